// How much of the possible gain a run achieved. The demo, experiments and benchmarks all use this
// one definition.
import { sumOf } from '../../../core/src/amount.js';
import { applyNetting, hasNetting } from '../../../core/src/gridOnly.js';
import { type MarketConfig, pricedAt } from '../../../core/src/markets.js';
import type { Profiles } from './profiles.js';

/** Money is in base units. */
export interface Gain {
  /** What all homes together saved against the grid alone. */
  readonly saved: bigint;
  readonly possible: bigint;
  /** `saved` as a share of `possible`; undefined if no gain was possible. */
  readonly percent: number | undefined;
  /** The number of homes that paid more than with the grid alone. */
  readonly worseOff: number;
}

/**
 * Computes what the homes would save if, in every period, all export that a neighbour could use
 * went to that neighbour without fees.
 */
export function computePossibleGain(
  { homes, startMs, periods }: Profiles,
  market: MarketConfig,
): bigint {
  const isNetted = hasNetting(market);
  let possible = 0n;
  for (let i = 0; i < periods; i++) {
    const flows = homes.map(({ importWh, exportWh }) =>
      applyNetting({ importWh: importWh[i] ?? 0n, exportWh: exportWh[i] ?? 0n }, isNetted),
    );
    const importWh = sumOf(flows.map((one) => one.importWh));
    const exportWh = sumOf(flows.map((one) => one.exportWh));
    const { params } = pricedAt(market, BigInt(startMs) + BigInt(i) * market.periodMs);
    possible += (importWh < exportWh ? importWh : exportWh) * (params.retail - params.feedIn);
  }
  return possible;
}

/** `savings` has each home's saving against the grid alone. */
export function summariseGain(savings: readonly bigint[], possible: bigint): Gain {
  const saved = sumOf(savings);
  const percent = possible > 0n ? (100 * Number(saved)) / Number(possible) : undefined;
  return { saved, possible, percent, worseOff: savings.filter((one) => one < 0n).length };
}
