// How the energy at a meter follows the sun at one time of day (docs/research/forecasts.md). It is
// learned from the meter, so nobody has to describe a roof's size, direction or shade.
import { DAY_MS, HOUR_MS } from '../../../core/src/time.js';
import { type ForecastQuery, netOf } from './past.js';
import { findMean, type Series } from './series.js';

/** Periods within this time of the same time of day are compared. */
const AROUND_MS = 1.5 * HOUR_MS;
const MIN_DAYS = 4;
/** Each day counts for this part of the day after it. */
const FADING = 0.95;
/** Irradiance that varies by less than this from day to day explains little, as at dusk. */
const NOISE_WM2 = 15;

export interface Sunshine {
  /** How much more is fed in, or less is drawn, in the period for each W/m². */
  readonly whPerWm2: number;
  readonly expectedWm2: number;
}

interface Sample {
  readonly wm2: number;
  readonly wh: number;
  readonly weight: number;
}

/** A mean over the hour around a shorter period interpolates between hourly values. */
export function findIrradiance(
  irradiance: Series,
  startMs: number,
  periodMs: number,
): number | undefined {
  const marginMs = Math.max(0, HOUR_MS - periodMs) / 2;
  return findMean(irradiance, startMs - marginMs, startMs + periodMs + marginMs);
}

/** By their distance from the time of day that is asked for, in ms. */
function groupSamples(query: ForecastQuery, irradiance: Series): Map<number, Sample[]> {
  const { startMs, periodMs, past } = query;
  const newestMs = past.at(-1)?.startMs ?? 0;
  const groups = new Map<number, Sample[]>();
  for (const counted of past) {
    const agoMs = startMs - counted.startMs;
    const offsetMs = agoMs - Math.round(agoMs / DAY_MS) * DAY_MS;
    if (Math.abs(offsetMs) > AROUND_MS) continue;
    const wm2 = findIrradiance(irradiance, counted.startMs, periodMs);
    if (wm2 === undefined) continue;
    const group = groups.get(offsetMs) ?? [];
    group.push({
      wm2,
      wh: netOf(counted),
      weight: FADING ** ((newestMs - counted.startMs) / DAY_MS),
    });
    groups.set(offsetMs, group);
  }
  return groups;
}

function computeMean(samples: readonly Sample[], field: 'wm2' | 'wh'): number {
  const weights = samples.reduce((sum, { weight }) => sum + weight, 0);
  return samples.reduce((sum, one) => sum + one[field] * one.weight, 0) / weights;
}

/** Undefined without irradiance for the period, or for enough days of the past. */
export function fitSunshine(query: ForecastQuery): Sunshine | undefined {
  const { irradiance = [], startMs, periodMs } = query;
  const expectedWm2 = findIrradiance(irradiance, startMs, periodMs);
  if (expectedWm2 === undefined) return undefined;
  const groups = groupSamples(query, irradiance);
  if ((groups.get(0)?.length ?? 0) < MIN_DAYS) return undefined;
  // Least squares within each time of day, so that a household's habits do not pass for sunshine.
  let [squares, products] = [0, 0];
  for (const group of groups.values()) {
    const [meanWm2, meanWh] = [computeMean(group, 'wm2'), computeMean(group, 'wh')];
    for (const { wm2, wh, weight } of group) {
      squares += weight * ((wm2 - meanWm2) ** 2 + NOISE_WM2 ** 2);
      products += weight * (wm2 - meanWm2) * (wh - meanWh);
    }
  }
  return { whPerWm2: Math.max(0, products / squares), expectedWm2 };
}
