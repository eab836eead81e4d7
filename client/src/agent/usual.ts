// What a meter usually counts at a time of day, how far each day was off it, and how much of that
// lasts: the statistics behind a home's forecast (forecast.ts). Floating point, as there.
import { DAY_MS, HOUR_MS } from '../../../core/src/time.js';
import { type ForecastQuery, netOf } from './past.js';

/** Days that are looked at; each counts for a little less than the one after it. */
const DAYS = 28;
const FADING = 0.93;
/** What is usual at a time is a mean over so long before and after it, too. */
const SMOOTHED_MS = 1.5 * HOUR_MS;
/** How much lasts is learned from times of day so near. */
const AROUND_MS = 3 * HOUR_MS;
/** How a day was off lately: over an hour, what is a quarter of an hour older counts for 0.4. */
const RECENT_MS = HOUR_MS;
const RECENT_FADING = 0.4;
const QUARTER_MS = HOUR_MS / 4;
/** Part of a difference that lasts, as long as nothing is learned. */
const LASTS = 0.7;
/** Samples that this counts for. */
const LASTS_WEIGHT = 5;

/** How days were off what is usual, Wh. A row for each day, today first; NaN: not known. */
export interface Differences {
  /** What is usual in the period that is asked for. */
  readonly usual: number;
  /** Days that it comes from. */
  readonly count: number;
  /** Place in the rows of the period that is asked for. */
  readonly place: number;
  /** Periods that are learned from, before and after it. */
  readonly around: number;
  readonly off: readonly Float64Array[];
  /** Over the last hour, what is newer for more. */
  readonly lately: readonly Float64Array[];
}

/** undefined: there is no day to compare with. */
export function differencesOf(asked: ForecastQuery, ahead: number): Differences | undefined {
  const { periodMs } = asked;
  if (ahead * periodMs > DAYS * DAY_MS) return undefined;
  const periodsIn = (ms: number): number => Math.max(1, Math.round(ms / periodMs));
  const [around, recent] = [periodsIn(AROUND_MS), periodsIn(RECENT_MS)];
  const place = around + ahead + recent - 1;
  const net = rowsOf(asked, place, place + around + 1);
  const usual = usualOf(net, Math.floor(SMOOTHED_MS / periodMs));
  const expected = usual[0]?.[place] ?? Number.NaN;
  if (Number.isNaN(expected)) return undefined;
  const off = createRows(net);
  for (const [day, row] of off.entries()) {
    const [own, others] = [net[day] as Float64Array, usual[day] as Float64Array];
    for (let i = 0; i < row.length; i++) row[i] = (own[i] as number) - (others[i] as number);
  }
  const fading = RECENT_FADING ** (periodMs / QUARTER_MS);
  const weights = Array.from({ length: recent }, (_, back) => fading ** back);
  const lately = createRows(off);
  for (const [day, row] of lately.entries())
    for (let i = 0; i < row.length; i++) row[i] = meanBefore(off[day] as Float64Array, i, weights);
  return {
    usual: expected,
    count: net.filter((row) => !Number.isNaN(row[place] as number)).length,
    place,
    around,
    off,
    lately,
  };
}

/** Rows of zeros in the shape of `rows`. They share a buffer, because allocating one is slow. */
function createRows(rows: readonly Float64Array[]): Float64Array[] {
  const slots = rows[0]?.length ?? 0;
  const all = new Float64Array(rows.length * slots);
  return rows.map((_, day) => all.subarray(day * slots, (day + 1) * slots));
}

/** Mean of the value at a place and those before it; the first weight is its own. */
function meanBefore(row: Float64Array, place: number, weights: readonly number[]): number {
  let sum = 0;
  let known = 0;
  for (let back = 0; back < weights.length && back <= place; back++) {
    const value = row[place - back] as number;
    if (Number.isNaN(value)) continue;
    const weight = weights[back] as number;
    sum += weight * value;
    known += weight;
  }
  return sum / known;
}

/** Net Wh, a row for each day, today first: `before` periods, the one that is asked for, others. */
function rowsOf({ startMs, periodMs, past }: ForecastQuery, before: number, slots: number) {
  const perDay = DAY_MS / periodMs;
  const all = new Float64Array(DAYS * perDay + slots).fill(Number.NaN);
  const firstMs = startMs - (DAYS * perDay + before) * periodMs;
  for (const counted of past)
    all[Math.round((counted.startMs - firstMs) / periodMs)] = netOf(counted);
  // Rows of one memory: longer than a day they show the same periods.
  return Array.from({ length: DAYS + 1 }, (_, day) => {
    const from = (DAYS - day) * perDay;
    return all.subarray(from, from + slots);
  });
}

/** For each day what the others had at that time and shortly before and after, newer for more. */
function usualOf(rows: readonly Float64Array[], near: number): readonly Float64Array[] {
  const slots = rows[0]?.length ?? 0;
  const [sums, weights] = [new Float64Array(slots), new Float64Array(slots)];
  const [ownSums, ownWeights] = [createRows(rows), createRows(rows)];
  const days = rows.map((row, day) => {
    const own = { sums: ownSums[day] as Float64Array, weights: ownWeights[day] as Float64Array };
    const fading = FADING ** day;
    for (let slot = 0; slot < slots; slot++) {
      let sum = 0;
      let known = 0;
      const last = Math.min(slots - 1, slot + near);
      for (let at = Math.max(0, slot - near); at <= last; at++) {
        const wh = row[at] as number;
        if (Number.isNaN(wh)) continue;
        const nearness = near + 1 - Math.abs(at - slot);
        const weight = fading * (nearness * nearness);
        sum += weight * wh;
        known += weight;
      }
      own.sums[slot] = sum;
      own.weights[slot] = known;
      sums[slot] = (sums[slot] as number) + sum;
      weights[slot] = (weights[slot] as number) + known;
    }
    return own;
  });
  return days.map((own) => {
    for (let slot = 0; slot < slots; slot++) {
      const weight = (weights[slot] as number) - (own.weights[slot] as number);
      const sum = (sums[slot] as number) - (own.sums[slot] as number);
      own.sums[slot] = weight < 1e-9 ? Number.NaN : sum / weight;
    }
    return own.sums;
  });
}

export interface Sample {
  readonly wh: number;
  readonly weight: number;
}

/** The part of a difference that is still there `ahead` periods later, and what is off then. */
export function lastingOf(
  { place, around, off, lately }: Differences,
  ahead: number,
): { readonly part: number; readonly rest: readonly Sample[] } {
  const pairs: { readonly then: number; readonly later: number; readonly weight: number }[] = [];
  let [squares, products, weights] = [0, 0, 0];
  for (let day = 1; day <= DAYS; day++) {
    const fading = FADING ** day;
    for (let slot = -around; slot <= around; slot++) {
      const then = lately[day]?.[place + slot - ahead] as number;
      const later = off[day]?.[place + slot] as number;
      if (Number.isNaN(then) || Number.isNaN(later)) continue;
      const weight = fading * (1 - Math.abs(slot) / (around + 1));
      pairs.push({ then, later, weight });
      squares += weight * then * then;
      products += weight * then * later;
      weights += weight;
    }
  }
  // Least squares, drawn to what is expected as if that many samples had shown it.
  const known = (LASTS_WEIGHT * squares) / weights;
  const part = squares > 0 ? (products + known * LASTS) / (squares + known) : LASTS;
  const rest = pairs.map(({ then, later, weight }) => ({ wh: later - part * then, weight }));
  return { part, rest };
}

export function weightedMean(samples: readonly Sample[]): number {
  const weights = samples.reduce((sum, { weight }) => sum + weight, 0);
  return samples.reduce((sum, { wh, weight }) => sum + wh * weight, 0) / weights;
}

/** The smallest value with at least that part of the weight up to it; 0 of none. */
export function weightedQuantile(sorted: readonly Sample[], part: number): number {
  const least = part * sorted.reduce((sum, { weight }) => sum + weight, 0);
  let weight = 0;
  for (const sample of sorted) {
    weight += sample.weight;
    if (weight >= least) return sample.wh;
  }
  return sorted.at(-1)?.wh ?? 0;
}
