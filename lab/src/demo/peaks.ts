// The highest power that a street draws from the grid and feeds into it (papers/003, 2.1).
import { largest, least, sumOf } from '../../../core/src/amount.js';
import { powerOf } from '../../../client/src/agent/devices/slot.js';
import type { Flows, Profiles } from './profiles.js';

/** The mean power of the highest period. */
export interface Peak {
  readonly importW: bigint;
  readonly exportW: bigint;
}

export interface Peaks {
  readonly withMarket: Peak;
  readonly withoutMarket: Peak;
}

export const listNetWh = ({ importWh, exportWh }: Flows): readonly bigint[] =>
  importWh.map((wh, i) => wh - (exportWh[i] ?? 0n));

export function computePeaks(metered: Profiles, alone: readonly Flows[], periodMs: number): Peaks {
  const findPeak = (flows: readonly (readonly bigint[])[]): Peak => {
    const street = Array.from({ length: metered.periods }, (_, i) =>
      powerOf(sumOf(flows.map((home) => home[i] ?? 0n)), periodMs),
    );
    return { importW: street.reduce(largest, 0n), exportW: -street.reduce(least, 0n) };
  };
  return {
    withMarket: findPeak(metered.homes.map(listNetWh)),
    withoutMarket: findPeak(alone.map(listNetWh)),
  };
}
