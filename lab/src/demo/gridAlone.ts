// How a home of a demo would have lived without neighbours: its battery and generator serve only
// the home, and its loads run as soon as they may.
import { least, sumOf } from '../../../core/src/amount.js';
import { energyOf } from '../../../client/src/agent/devices/slot.js';
import { MemoryKeep } from '../../../client/src/agent/keep.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { type DeviceLine, deviceLinesOf } from './deviceLines.js';
import { DemoDevices } from './devices.js';
import type { Home, Homes } from './homes.js';
import type { Flows, Profiles } from './profiles.js';

export interface Alone extends Flows {
  /** Absent: the home has no devices. */
  readonly devices?: Pick<DeviceLine, 'battery' | 'generator'>;
}

function liveAlone(home: Home, profiles: Profiles, market: MarketConfig): Alone {
  const { profile } = home;
  if (home.devices === undefined) return { importWh: profile.importWh, exportWh: profile.exportWh };
  const [{ equipment }, periodMs] = [home.devices, Number(market.periodMs)];
  const devices = new DemoDevices({
    equipment,
    profile,
    profiles,
    periodMs,
    keep: new MemoryKeep(),
  });
  const [line] = deviceLinesOf([{ ...home, devices }], { to: profiles.periods });
  const { mostW = 0n, cost = 0n } = equipment.generator ?? {};
  const mostWh = cost < market.params.retail ? energyOf(mostW, periodMs) : 0n;
  const generatedWh = devices.periods.map(({ importWh }) => least(importWh, mostWh));
  const givenWh = sumOf(generatedWh);
  return {
    importWh: devices.periods.map(({ importWh }, i) => importWh - (generatedWh[i] ?? 0n)),
    exportWh: devices.periods.map(({ exportWh }) => exportWh),
    devices: { ...line, generator: { givenWh, fuel: givenWh * cost } },
  };
}

export const simulateGridAlone = (
  { all, metered }: Homes,
  market: MarketConfig,
): readonly Alone[] => all.map((home) => liveAlone(home, metered, market));
