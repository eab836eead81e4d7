// How much of the possible gain a run achieved. The demo, experiments and benchmarks all use this
// one definition.
import { least, sumOf } from '../../../core/src/amount.js';
import { applyNetting, type GridTerms } from '../../../core/src/gridOnly.js';
import type { Profiles } from './profiles.js';

/** Money is in base units. */
export interface Gain {
  /** What all homes together saved against the grid alone. */
  readonly saved: bigint;
  readonly possible: bigint;
  /**
   * `saved` as a share of `possible`; undefined if no gain was possible. Rewards do not count,
   * because somebody has to fund them.
   */
  readonly percent: number | undefined;
  /** The number of homes that paid more than with the grid alone. */
  readonly worseOff: number;
}

/**
 * Computes what the homes would save if, in every period, all export that a neighbour could use
 * went to that neighbour without fees.
 */
export function computePossibleGain(
  { homes, periods }: Profiles,
  findTerms: (index: number) => GridTerms,
): bigint {
  let possible = 0n;
  for (let i = 0; i < periods; i++) {
    const { retail, feedIn, isNetted = false } = findTerms(i);
    const flows = homes.map(({ importWh, exportWh }) =>
      applyNetting({ importWh: importWh[i] ?? 0n, exportWh: exportWh[i] ?? 0n }, isNetted),
    );
    const importWh = sumOf(flows.map((one) => one.importWh));
    const exportWh = sumOf(flows.map((one) => one.exportWh));
    possible += least(importWh, exportWh) * (retail - feedIn);
  }
  return possible;
}

/** `savings` has each home's saving against the grid alone. */
export function summariseGain(savings: readonly bigint[], possible: bigint, rewards: bigint): Gain {
  const saved = sumOf(savings);
  const percent = possible > 0n ? (100 * Number(saved - rewards)) / Number(possible) : undefined;
  return { saved, possible, percent, worseOff: savings.filter((one) => one < 0n).length };
}
