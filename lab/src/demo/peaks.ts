// The highest power that a street draws from the grid and feeds into it (papers/003, 2.1).
import { largest, least, sumOf } from '../../../core/src/amount.js';
import { energyOf, powerOf } from '../../../client/src/agent/devices/slot.js';
import { MemoryKeep } from '../../../client/src/agent/keep.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { DemoDevices } from './devices.js';
import type { Home, Homes } from './homes.js';
import type { HomeProfile, Profiles } from './profiles.js';

/** The mean power of the highest period. */
export interface Peak {
  readonly importW: bigint;
  readonly exportW: bigint;
}

export interface Peaks {
  readonly withMarket: Peak;
  /** Batteries and generators serve their own home, and loads run as soon as they may. */
  readonly withoutMarket: Peak;
}

const listNetWh = ({ importWh, exportWh }: HomeProfile): readonly bigint[] =>
  importWh.map((wh, i) => wh - (exportWh[i] ?? 0n));

function listUnplannedWh(home: Home, profiles: Profiles, market: MarketConfig): readonly bigint[] {
  const { profile, devices } = home;
  if (devices === undefined) return listNetWh(profile);
  const [{ equipment }, periodMs] = [devices, Number(market.periodMs)];
  const alone = new DemoDevices({ equipment, profile, profiles, periodMs, keep: new MemoryKeep() });
  alone.countersAt(profiles.periods);
  const { mostW = 0n, cost = 0n } = equipment.generator ?? {};
  const generatedWh = cost < market.params.retail ? energyOf(mostW, periodMs) : 0n;
  return alone.periods.map(
    ({ importWh, exportWh }) => importWh - exportWh - least(importWh, generatedWh),
  );
}

export function computePeaks(homes: Homes, market: MarketConfig): Peaks {
  const { metered } = homes;
  const findPeak = (flows: readonly (readonly bigint[])[]): Peak => {
    const street = Array.from({ length: metered.periods }, (_, i) =>
      powerOf(sumOf(flows.map((home) => home[i] ?? 0n)), Number(market.periodMs)),
    );
    return { importW: street.reduce(largest, 0n), exportW: -street.reduce(least, 0n) };
  };
  return {
    withMarket: findPeak(metered.homes.map(listNetWh)),
    withoutMarket: findPeak(homes.all.map((home) => listUnplannedWh(home, metered, market))),
  };
}
