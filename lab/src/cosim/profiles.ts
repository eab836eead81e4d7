// The day of a co-simulation as the homes of a demo live it, in periods of their market; and back,
// what they then drew in each step.
import { present } from '../../../core/src/assert.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { DAY_MS, HOUR_MS } from '../../../core/src/time.js';
import { equip } from '../demo/equip.js';
import { GENERATED_START_MS } from '../demo/generate.js';
import { type HomeProfile, meterHome, type Profiles, wholeWh } from '../demo/profiles.js';
import { type Day, type HomeDay, STEP_HOURS, STEPS_PER_DAY } from './day.js';
import { type DeviceCounts, describeFlexibleCars, listDevices, type Taken } from './devices.js';
import type { Drawn } from './marketSide.js';
import { RAW_DECIMALS } from '../../../formats/src/table/quantity.js';

const STEP_MS = STEP_HOURS * HOUR_MS;
const MIDNIGHT_MS = Math.floor(GENERATED_START_MS / DAY_MS) * DAY_MS;

export interface Living extends DeviceCounts {
  readonly periodMs: number;
  /** Sellers without devices use less where the internal price is good. */
  readonly isFlexible: boolean;
}

const stepsIn = (periodMs: number): number => Math.round(periodMs / STEP_MS);

/** Throws USAGE where the part of the day is no whole periods, or there are too many devices. */
export function profilesOf(day: Day, living: Living): Profiles {
  const { periodMs, isFlexible, flexibleCars = 0 } = living;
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
  const cars = describeFlexibleCars(day, flexibleCars, periodMs);
  const homes = day.homes.map(({ name, loadKw, pvKw, carKw }, i) => {
    const own = (step: number): number => loadKw[step] ?? 0;
    // A load below 0 is generation.
    const load = raw((step) => Math.max(0, own(step)) + (cars.has(i) ? 0 : (carKw[step] ?? 0)));
    const pv = raw((step) => Math.max(0, -own(step)) + (pvKw[step] ?? 0));
    return {
      ...meterHome({ name, load, pv }),
      flexibleWh: isFlexible ? wholeWh(raw(own)) : undefined,
    };
  });
  const startMs = MIDNIGHT_MS + day.firstStep * STEP_MS;
  const all = equip({ source: 'the feeder', startMs, periods, homes }, { ...living, cars: 0 });
  const addCar = (home: HomeProfile, i: number): HomeProfile =>
    cars.has(i) ? { ...home, devices: { ...home.devices, car: cars.get(i) } } : home;
  return { ...all, homes: all.homes.map(addCar) };
}

/** What a home did differently in each period, Wh. */
export interface Changes {
  readonly taken: readonly Taken[] | undefined;
  readonly givenUpWh?: readonly bigint[];
}

/** Within a period, evenly. */
export function drawnBy(
  home: HomeDay,
  { taken, givenUpWh, devices }: Changes & Pick<HomeProfile, 'devices'>,
  periodMs: number,
): Drawn {
  const kw = (wh = 0n): number => (Number(wh) / 1000) * (HOUR_MS / periodMs);
  const periodOf = (step: number): number => Math.floor(step / stepsIn(periodMs));
  const listKw = (findWh: (period: Taken) => bigint): number[] =>
    home.loadKw.map((_, step) => kw(findWh(present(taken?.[periodOf(step)], 'each period'))));
  const { battery, car, heatPump, appliance, generator } = devices ?? {};
  return {
    loadKw: home.loadKw.map(
      (own, step) => own - Math.min(Math.max(0, own), kw(givenUpWh?.[periodOf(step)])),
    ),
    pvKw: home.pvKw,
    carKw: car === undefined ? home.carKw : listKw(({ carWh }) => carWh),
    batteryKw: battery && listKw(({ batteryWh }) => batteryWh),
    shiftableKw: (heatPump ?? appliance) && listKw((one) => one.heatPumpWh + one.applianceWh),
    generatorKw: generator && listKw(({ generatorWh }) => -generatorWh),
  };
}

/** A whole day with devices runs from 06:00 to 06:00, so that a night is not cut in two. */
const MORNING_STEP = 72;

/** The day as its homes live it, and the function that returns their values to its own order. */
export function rotateDay(day: Day, counts: DeviceCounts) {
  const by = day.steps === STEPS_PER_DAY && listDevices(counts).length > 0 ? MORNING_STEP : 0;
  const rotate = <T>(all: readonly T[], at = by): T[] => [...all.slice(at), ...all.slice(0, at)];
  const homes = day.homes.map((home) => ({
    ...home,
    ...{ loadKw: rotate(home.loadKw), loadKvar: rotate(home.loadKvar) },
    ...{ pvKw: rotate(home.pvKw), carKw: rotate(home.carKw) },
  }));
  const restore = <T>(all: readonly T[]): T[] => rotate(all, day.steps - by);
  const restoreHome = (drawn: Drawn): Drawn => ({
    ...{ loadKw: restore(drawn.loadKw), pvKw: restore(drawn.pvKw), carKw: restore(drawn.carKw) },
    batteryKw: drawn.batteryKw && restore(drawn.batteryKw),
    shiftableKw: drawn.shiftableKw && restore(drawn.shiftableKw),
    generatorKw: drawn.generatorKw && restore(drawn.generatorKw),
  });
  return { rotated: { ...day, firstStep: day.firstStep + by, homes }, restore, restoreHome };
}
