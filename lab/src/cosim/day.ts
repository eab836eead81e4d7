// The day of a co-simulation: what each customer uses, generates and charges in each step of five
// minutes when nobody trades (papers/003). Loads are the feeder's; PV and cars are
// stand-ins, from a seed or a file. It knows neither a market nor a power flow.
import { ProtocolError } from '../../../core/src/errors.js';
import { parseJson } from '../../../core/src/jsonText.js';
import type { Customer } from '../powerFlow/feeder.js';
import { powerIn, type Span } from '../powerFlow/shape.js';
import { bell, between, chance } from '../../../client/src/agent/draw.js';
import { readText } from '../../../formats/src/files/read.js';

export const STEP_MINUTES = 5;
export const STEP_HOURS = STEP_MINUTES / 60;
export const STEPS_PER_DAY = 288;
export const CHARGER_KW = 3;

/** What stands at a home beside its load. */
export interface Equipment {
  readonly pvRatingKw: number;
  /** What its car charges in a day; 0: it has none. */
  readonly carKwh: number;
  /** Step of the whole day, from 0, in which the car arrives. */
  readonly carFirstStep: number;
}

/** Each list has a mean power for each step of the Day. PV is above 0 where it generates. */
export interface HomeDay extends Equipment {
  readonly name: string;
  readonly loadKw: readonly number[];
  readonly loadKvar: readonly number[];
  readonly pvKw: readonly number[];
  readonly carKw: readonly number[];
}

/** Some steps of a day. */
export interface Part {
  /** From 0, which begins at midnight. */
  readonly firstStep: number;
  readonly steps: number;
}

export interface Day extends Part {
  /** In the order of the feeder's customers. One without supply has nothing, all day. */
  readonly homes: readonly HomeDay[];
}

export const spanOf = (stepOfDay: number): Span => ({
  fromMinute: stepOfDay * STEP_MINUTES,
  minutes: STEP_MINUTES,
});

const SKY = { sunriseH: 6, lightH: 14, peak: 0.726, steepness: 1.4 };

/** Part of its rating that every roof gives under a clear sky. */
function sunIn(step: number): number {
  const part = ((step + 0.5) * STEP_HOURS - SKY.sunriseH) / SKY.lightH;
  return part <= 0 || part >= 1 ? 0 : SKY.peak * Math.sin(Math.PI * part) ** SKY.steepness;
}

/** At full power from its arrival on; what is left at midnight is charged in the early morning. */
function carIn(step: number, { carKwh, carFirstStep }: Equipment): number {
  const before = (step - carFirstStep + STEPS_PER_DAY) % STEPS_PER_DAY;
  return Math.max(0, Math.min(CHARGER_KW, carKwh / STEP_HOURS - before * CHARGER_KW));
}

const NOTHING: Equipment = { pvRatingKw: 0, carKwh: 0, carFirstStep: 0 };

export function dayOf(
  customers: readonly Customer[],
  equipment: readonly Equipment[],
  { firstStep, steps }: Part,
): Day {
  const all = Array.from({ length: steps }, (_, i) => firstStep + i);
  const homes = customers.map((customer, i): HomeDay => {
    const own = (customer.isSupplied ? equipment[i] : undefined) ?? NOTHING;
    const profile = customer.isSupplied ? customer : { kw: 0, kvar: 0 };
    const loads = all.map((step) => powerIn(profile, spanOf(step)));
    return {
      ...{ name: customer.name, ...own },
      ...{ loadKw: loads.map(({ kw }) => kw), loadKvar: loads.map(({ kvar }) => kvar) },
      pvKw: all.map((step) => own.pvRatingKw * sunIn(step)),
      carKw: all.map((step) => carIn(step, own)),
    };
  });
  return { firstStep, steps, homes };
}

export interface StandIns {
  readonly seed: number;
  /** How many homes have one; absent: all, as in papers/003. */
  readonly pv?: number | undefined;
  readonly cars?: number | undefined;
  /** The mean rating over all homes, if each had PV; absent: as the seed draws them. */
  readonly meanPvKw?: number | undefined;
}

/** Table 1 of papers/003, in tenths of a kW. */
const PV_TENTHS = { least: 16, most: 40 };

/** Moves the ratings by 0.1 kW each in turn, within the paper's range, until they have the mean. */
function drawPvRatings(homes: number, { seed, meanPvKw }: StandIns): number[] {
  const { least, most } = PV_TENTHS;
  // Many roofs are at the 4 kW that are allowed.
  const tenths = Array.from({ length: homes }, (_, i) =>
    Math.min(most, Math.round(10 * between(1.6, 5.4, chance(seed, 'roof', i)))),
  );
  const drawn = tenths.reduce((sum, one) => sum + one, 0);
  let missing = meanPvKw === undefined ? 0 : Math.round(10 * meanPvKw * homes) - drawn;
  for (let pass = least; pass < most; pass++)
    for (const [i, before] of tenths.entries()) {
      const after = Math.max(least, Math.min(most, before + Math.sign(missing)));
      tenths[i] = after;
      missing -= after - before;
    }
  return tenths.map((one) => one / 10);
}

/** In the ranges of papers/003. With more roofs or cars, those of fewer stay. Throws USAGE. */
export function standInEquipment(homes: number, standIns: StandIns): Equipment[] {
  const { seed, pv, cars } = standIns;
  const all = Array.from({ length: homes }, (_, i) => i);
  const owners = (option: string, count = homes): ReadonlySet<number> => {
    if (count > homes)
      throw new ProtocolError('USAGE', `${option} ${count}: the feeder has ${homes} customers`);
    const lots = all.map((home) => ({ home, lot: chance(seed, option, home) }));
    const drawn = lots.sort((a, b) => a.lot - b.lot).slice(0, count);
    return new Set(drawn.map(({ home }) => home));
  };
  const [roofs, drivers] = [owners('--pv', pv), owners('--cars', cars)];
  return drawPvRatings(homes, standIns).map((ratingKw, i) => {
    return {
      pvRatingKw: roofs.has(i) ? ratingKw : 0,
      carKwh: drivers.has(i) ? between(4.2, 12.4, chance(seed, 'car', i)) : 0,
      carFirstStep: Math.round((17.5 + 1.5 * bell(seed, 'arrival', i)) / STEP_HOURS),
    };
  });
}

const MAX_FILE_BYTES = 4_000_000;
const MAX_PV_KW = 100_000;

/** Three lists with an entry for each customer; other fields are not read. Throws FILE_FORMAT. */
export function equipmentIn(file: string, homes: number): Equipment[] {
  const refuse = (why: string): never => {
    throw new ProtocolError('FILE_FORMAT', `${file}: ${why}`, { file });
  };
  const fields = parseJson(readText(file, MAX_FILE_BYTES), file) as Record<string, unknown> | null;
  const list = (name: string, max: number, isWhole = false): readonly number[] => {
    const values = fields?.[name];
    if (!Array.isArray(values) || values.length !== homes)
      return refuse(`${name}: expected a list of ${homes} numbers, one for each customer`);
    const fits = (value: unknown): boolean =>
      typeof value === 'number' && value >= 0 && value <= max && !(isWhole && value % 1 !== 0);
    const wrong = values.findIndex((value) => !fits(value));
    const wanted = `expected a ${isWhole ? 'whole ' : ''}number from 0 to ${max}`;
    return wrong < 0 ? values : refuse(`${name}[${wrong}]: ${wanted}`);
  };
  const ratings = list('pv_rating_kw', MAX_PV_KW);
  const energies = list('ev_kwh', 24 * CHARGER_KW);
  const arrivals = list('ev_first_step', STEPS_PER_DAY - 1, true);
  return ratings.map((pvRatingKw, i) => ({
    pvRatingKw,
    carKwh: energies[i] ?? 0,
    carFirstStep: arrivals[i] ?? 0,
  }));
}
