// The day of a co-simulation as the homes of a demo live it, in periods of their market; and back,
// what they then drew in each step.
import { ProtocolError } from '../../../core/src/errors.js';
import { DAY_MS, HOUR_MS } from '../../../core/src/time.js';
import { MemoryKeep } from '../../../home/src/agent/keep.js';
import { equipmentOf } from '../../../home/src/devices/equipment.js';
import { DemoDevices } from '../demo/devices.js';
import { equip } from '../demo/equip.js';
import { GENERATED_START_MS } from '../demo/generate.js';
import { meterHome, type Profiles, wholeWh } from '../demo/profiles.js';
import { type Day, type HomeDay, STEP_HOURS } from './day.js';
import type { Drawn } from './marketSide.js';
import { RAW_DECIMALS } from '../../../operator/src/data/quantity.js';

const STEP_MS = STEP_HOURS * HOUR_MS;
const MIDNIGHT_MS = Math.floor(GENERATED_START_MS / DAY_MS) * DAY_MS;

export interface Living {
  readonly periodMs: number;
  readonly batteries: number;
  /** Sellers without a battery use less where the internal price is good. */
  readonly isFlexible: boolean;
}

const stepsIn = (periodMs: number): number => Math.round(periodMs / STEP_MS);

/** Throws USAGE where the part of the day is no whole periods, or there are too many batteries. */
export function profilesOf(day: Day, { periodMs, batteries, isFlexible }: Living): Profiles {
  const each = stepsIn(periodMs);
  if (day.firstStep % each !== 0 || day.steps % each !== 0) {
    const why = `a period of this market spans ${each} steps of 5 minutes`;
    const how = `--periods has to be a multiple of ${each}, and --from one more than a multiple`;
    throw new ProtocolError('USAGE', `${why}: ${how}`);
  }
  const periods = day.steps / each;
  const raw = (kwIn: (step: number) => number): bigint[] =>
    Array.from({ length: periods }, (_, period) => {
      let kWh = 0;
      for (let i = 0; i < each; i++) kWh += Math.max(0, kwIn(period * each + i)) * STEP_HOURS;
      return BigInt(Math.round(kWh * 10 ** RAW_DECIMALS));
    });
  const homes = day.homes.map(({ name, loadKw, pvKw, carKw }) => {
    const own = (step: number): number => loadKw[step] ?? 0;
    // A load below 0 is generation.
    const load = raw((step) => Math.max(0, own(step)) + (carKw[step] ?? 0));
    const pv = raw((step) => Math.max(0, -own(step)) + (pvKw[step] ?? 0));
    return {
      ...meterHome({ name, load, pv }),
      flexibleWh: isFlexible ? wholeWh(raw(own)) : undefined,
    };
  });
  const startMs = MIDNIGHT_MS + day.firstStep * STEP_MS;
  return equip({ source: 'the feeder', startMs, periods, homes }, { batteries, cars: 0 });
}

/** What a home did differently in each period, Wh. */
export interface Changes {
  readonly devices: Pick<DemoDevices, 'periods'> | undefined;
  readonly givenUpWh?: readonly bigint[];
}

/** Within a period, evenly. */
export function drawnBy(home: HomeDay, { devices, givenUpWh }: Changes, periodMs: number): Drawn {
  const kw = (wh = 0n): number => (Number(wh) / 1000) * (HOUR_MS / periodMs);
  const periodOf = (step: number): number => Math.floor(step / stepsIn(periodMs));
  return {
    ...home,
    loadKw: home.loadKw.map(
      (own, step) => own - Math.min(Math.max(0, own), kw(givenUpWh?.[periodOf(step)])),
    ),
    batteryKw:
      devices && home.loadKw.map((_, step) => kw(devices.periods[periodOf(step)]?.batteryWh)),
  };
}

/** No price is read where nobody plans. */
const PRICE_DECIMALS = 3;

/** Scenario 1 with batteries: each holds the meter of its home at 0, as far as it can. */
export function byThemselves(day: Day, living: Living): readonly Drawn[] {
  const { periodMs } = living;
  const profiles = profilesOf(day, living);
  return day.homes.map((home, i) => {
    const profile = profiles.homes[i];
    if (profile?.devices === undefined) return home;
    const equipment = equipmentOf(profile.devices, PRICE_DECIMALS);
    const keep = new MemoryKeep();
    const devices = new DemoDevices({ equipment, profile, profiles, periodMs, keep });
    devices.countersAt(profiles.periods);
    return drawnBy(home, { devices }, periodMs);
  });
}
