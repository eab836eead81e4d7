// The flexible devices of a co-simulation: which homes have them, and what they do in scenario 1,
// where each home plans them against the grid's tariffs alone (meters-and-grid "Co-simulation").
import { parseDecimal } from '../../../core/src/decimal.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { DAY_MS, MINUTE_MS } from '../../../core/src/time.js';
import { planDevices } from '../../../client/src/agent/devices/plan.js';
import type { Slot } from '../../../client/src/agent/devices/slot.js';
import {
  type Car,
  isWithinHours,
  stayOf,
  utcMinuteAt,
} from '../../../client/src/agent/devices/stay.js';
import { type Described, equipmentOf } from '../../../home/src/devices/equipment.js';
import { priceDecimalsFor } from '../../../operator/src/genesis/prices.js';
import type { DevicePeriod } from '../demo/devices.js';
import type { HomeProfile } from '../demo/profiles.js';
import { clockOf } from '../powerFlow/feeder.js';
import { CHARGER_KW, type Day, STEP_HOURS, STEP_MINUTES, STEPS_PER_DAY } from './day.js';
import type { GridOptions } from './grid.js';
import type { Tariffs } from './internalPrice.js';
import { INTERNAL_PRICE } from './marketSide.js';

/** How many homes have each device. */
export interface DeviceCounts {
  readonly batteries: number;
  readonly heatPumps?: number | undefined;
  readonly appliances?: number | undefined;
  readonly generators?: number | undefined;
  /** Of the day's cars, those that the home program plans. */
  readonly flexibleCars?: number | undefined;
}

const LABELS: Readonly<Record<keyof DeviceCounts, string>> = {
  batteries: 'batteries of 10 kWh',
  heatPumps: 'heat pumps',
  appliances: 'appliances',
  generators: 'generators',
  flexibleCars: 'flexible cars',
};

/** Such as "heat pumps: 4", for each device that a home has. */
export const listDevices = (counts: DeviceCounts): readonly string[] =>
  (Object.keys(LABELS) as (keyof DeviceCounts)[])
    .filter((name) => (counts[name] ?? 0) > 0)
    .map((name) => `${LABELS[name]}: ${counts[name]}`);

/**
 * A mechanism moves no power unless homes have devices, so on the street `paper` it gets one of
 * each where no count is given. The internal price needs none, as its sellers consume less.
 */
export function addDefaultDevices<Options extends GridOptions & DeviceCounts & { market: string }>(
  options: Options,
): Options {
  const { feeder, street, market, cars, day } = options;
  if (feeder !== undefined || street !== 'paper' || market === INTERNAL_PRICE) return options;
  const flexibleCars = cars === 0 || day !== undefined ? 0 : 1;
  return { heatPumps: 1, appliances: 1, generators: 1, flexibleCars, ...options };
}

/** What the devices of a home took in one period; below 0 they gave. */
export type Taken = Pick<
  DevicePeriod,
  'batteryWh' | 'carWh' | 'heatPumpWh' | 'applianceWh' | 'generatorWh'
>;

/**
 * The cars of the first `count` homes that charge in this day, by home. Each needs what it would
 * have charged, from the period in which it would have begun until the run ends. Throws USAGE.
 */
export function describeFlexibleCars(
  day: Day,
  count: number,
  periodMs: number,
): ReadonlyMap<number, Described['car']> {
  const each = periodMs / (STEP_MINUTES * MINUTE_MS);
  const formatStep = (step: number): string =>
    clockOf(((day.firstStep + step) % STEPS_PER_DAY) * STEP_MINUTES);
  const owners = day.homes.filter(({ carKwh }) => carKwh > 0);
  if (count > owners.length)
    throw new ProtocolError(
      'USAGE',
      `--flexible-cars ${count}: the number of cars is ${owners.length}`,
    );
  const cars = new Map<number, Described['car']>();
  for (const home of owners.slice(0, count)) {
    const first = home.carKw.findIndex((kw) => kw > 0);
    if (first < 0) continue;
    cars.set(day.homes.indexOf(home), {
      pluggedFrom: formatStep(first - (first % each)),
      readyBy: formatStep(day.steps),
      needsKwh: home.carKw.reduce((sum, kw) => sum + kw * STEP_HOURS, 0),
      mostKw: CHARGER_KW,
    });
  }
  return cars;
}

export interface Horizon extends Tariffs {
  readonly startMs: number;
  readonly periodMs: number;
}

/** The home program's own plan with a perfect forecast and no market. Throws AMOUNT_GRAMMAR. */
export function planAlone(home: HomeProfile, horizon: Horizon): readonly Taken[] | undefined {
  if (home.devices === undefined) return undefined;
  const { startMs, periodMs, retail, feedIn } = horizon;
  const decimals = priceDecimalsFor({ '--retail': retail, '--feed-in': feedIn });
  const buy = parseDecimal(retail, { field: '--retail', decimals });
  const sell = parseDecimal(feedIn, { field: '--feed-in', decimals });
  // The home program also looks a day ahead, and expects nothing of the time after the run.
  const length = home.importWh.length + DAY_MS / periodMs;
  const slots = Array.from({ length }, (_, i): Slot => {
    const houseWh = (home.importWh[i] ?? 0n) - (home.exportWh[i] ?? 0n);
    const time = { startMs: startMs + i * periodMs, lengthMs: periodMs };
    return { ...time, houseWh, buy, sell, promised: {}, connection: {} };
  });
  const moment = { nowMs: startMs, bidUntilMs: startMs, minuteAt: utcMinuteAt };
  const findStay = (load: Car | undefined) =>
    load && stayOf(load, { isPlugged: isWithinHours(load, utcMinuteAt(startMs)) }, moment);
  const { battery, car, heatPump, appliance, generator } = equipmentOf(home.devices, decimals);
  const { steps } = planDevices({
    slots,
    generator,
    battery: battery && { storedWh: battery.reserveWh, ...battery },
    stay: findStay(car),
    heatPump: findStay(heatPump),
    appliance: findStay(appliance),
  });
  return steps.map((step) => ({
    batteryWh: step.battery?.wh ?? 0n,
    carWh: step.car?.wh ?? 0n,
    heatPumpWh: step.heatPump?.wh ?? 0n,
    applianceWh: step.appliance?.wh ?? 0n,
    generatorWh: step.generator?.wh ?? 0n,
  }));
}
