// What the community is expected to feed in and draw in an hour, from its published sums of the
// same hour on past days, and from the weather where that is known. This file has no I/O.
import { DAY_MS } from '../../../core/src/time.js';

/** The sums over all members in one hour of the clock. */
export interface CommunityHour {
  readonly startMs: number;
  readonly supplyWh: number;
  readonly demandWh: number;
  readonly sharedWh: number;
}

export interface CommunityPast {
  readonly homes: number;
  readonly hours: readonly CommunityHour[];
}

export interface ExpectedHour {
  /** The part of a drawn kWh that comes from neighbours, 0 to 1. */
  readonly boughtPart: number;
  /** The same for a member who switches on a car's charger. */
  readonly chargedPart: number;
  /** The part of a kWh fed in that neighbours take. */
  readonly soldPart: number;
  /** What is fed in beyond the demand. */
  readonly spareW: number;
}

/** The mean irradiance in W/m2 of the hour that begins then; undefined where it is not known. */
export type FindSun = (startMs: number) => number | undefined;

/** Whoever adds a car's load to the demand gets a smaller part from neighbours. */
const CHARGER_W = 11_000;
/** A cheap slot attracts others too: this part of the homes is taken to charge in it. */
const CHARGING_PART = 0.1;
/** Below this mean irradiance, what is fed in does not come from the sun. */
const MIN_SUN_WM2 = 20;
/** A few dull days say little about a bright one. */
const MAX_SUN_RATIO = 3;

type Sample = Pick<CommunityHour, 'supplyWh' | 'demandWh'>;

const computeMean = <T>(all: readonly T[], read: (one: T) => number): number =>
  all.reduce((sum, one) => sum + read(one), 0) / all.length;

/** Bids, static keys and price limits leave a part of what could be shared unshared. */
function computeYield(hours: readonly CommunityHour[]): number {
  const possibleWh = computeMean(hours, (one) => Math.min(one.supplyWh, one.demandWh));
  return possibleWh > 0 ? Math.min(1, computeMean(hours, (one) => one.sharedWh) / possibleWh) : 1;
}

/** With a weather forecast, one outcome replaces the range of the past days. */
function applyWeather(
  alike: readonly CommunityHour[],
  startMs: number,
  findSun: FindSun,
): readonly Sample[] {
  const known = alike.filter((one) => findSun(one.startMs) !== undefined);
  const usualSun = computeMean(known, (one) => findSun(one.startMs) ?? 0);
  const sun = findSun(startMs);
  if (sun === undefined || known.length === 0 || usualSun < MIN_SUN_WM2) return alike;
  const ratio = Math.min(MAX_SUN_RATIO, sun / usualSun);
  const supplyWh = ratio * computeMean(known, (one) => one.supplyWh);
  return [{ supplyWh, demandWh: computeMean(known, (one) => one.demandWh) }];
}

/** By the start of an hour; undefined for an hour of the day of which nothing is published. */
export function createCommunityForecast(
  { homes, hours }: CommunityPast,
  findSun: FindSun,
): (startMs: number) => ExpectedHour | undefined {
  const sharedYield = computeYield(hours);
  const chargersW = CHARGER_W * Math.max(1, CHARGING_PART * homes);
  const computePart = (offeredWh: number, wantedWh: number): number =>
    sharedYield * Math.min(1, offeredWh / Math.max(1, wantedWh));
  const byHourOfDay = new Map<number, CommunityHour[]>();
  for (const hour of hours) {
    const key = hour.startMs % DAY_MS;
    byHourOfDay.set(key, [...(byHourOfDay.get(key) ?? []), hour]);
  }
  return (startMs) => {
    const alike = byHourOfDay.get(startMs % DAY_MS);
    if (alike === undefined) return undefined;
    const samples = applyWeather(alike, startMs, findSun);
    return {
      boughtPart: computeMean(samples, (one) => computePart(one.supplyWh, one.demandWh)),
      chargedPart: computeMean(samples, (one) =>
        computePart(one.supplyWh, one.demandWh + chargersW),
      ),
      soldPart: computeMean(samples, (one) => computePart(one.demandWh, one.supplyWh)),
      spareW: Math.max(
        0,
        computeMean(samples, (one) => one.supplyWh - one.demandWh),
      ),
    };
  };
}
