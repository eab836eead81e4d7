// What the grid charges and pays by season and time of day (parameters 3.2). Local time is that of
// a fixed offset to UTC, one hour more in summer where the parameter says so: no table of time
// zones that nodes could disagree about.
import { list, record, u32, u64, type ValueOf } from './codec/codec.js';
import { MAX_TARIFF_BANDS } from './limits.js';
import { DAY_MS, HOUR_MS, MINUTE_MS } from './time.js';

const bandField = record('tariff band', {
  /** First day of its season: month x 100 + day. */
  season: u32,
  /** Minute of the local day from which on it holds. */
  fromMinute: u32,
  retail: u64,
  feedIn: u64,
});
/** Prices from a time of day on, until the next band of the same season. */
export type TariffBand = ValueOf<typeof bandField>;
export const tariffsField = list(bandField, MAX_TARIFF_BANDS);

export const SUMMER_TIMES = ['none', 'eu'] as const;
const OFFSET = /^([+-])(0[0-9]|1[0-4]):([0-5][0-9])$/;

/** Minutes east of UTC; undefined: the text is no offset like "+01:00". */
export function offsetMinutes(text: string): number | undefined {
  const [, sign, hours, minutes] = OFFSET.exec(text) ?? [];
  if (sign === undefined) return undefined;
  return (sign === '-' ? -1 : 1) * (Number(hours) * 60 + Number(minutes));
}

/** Two numbers with a sign between: "04-01" is 401, with 100 of the second in one of the first. */
function pairOf(text: string, between: string, each: number): number | undefined {
  const [, first, sign, second] = /^([0-9]{2})([-:])([0-9]{2})$/.exec(text) ?? [];
  if (first === undefined || sign !== between || Number(second) >= each) return undefined;
  return Number(first) * each + Number(second);
}
/** "04-01" as the season of a band. */
export const seasonOf = (text: string): number | undefined => pairOf(text, '-', 100);
/** "06:30" as the minute of a day. */
export const minuteOf = (text: string): number | undefined => pairOf(text, ':', 60);

const MARCH = 2;
const OCTOBER = 9;

/** Summer begins and ends on the last Sunday of March and October, at 01:00 UTC. */
function changeOf(year: number, month: number): number {
  const last = Date.UTC(year, month + 1, 0);
  return last - new Date(last).getUTCDay() * DAY_MS + HOUR_MS;
}

function isEuSummer(ms: number): boolean {
  const year = new Date(ms).getUTCFullYear();
  return ms >= changeOf(year, MARCH) && ms < changeOf(year, OCTOBER);
}

export interface Tariffs {
  readonly tariffs: readonly TariffBand[];
  readonly utcOffset: string;
  readonly summerTime: string;
}

/** The last one that has begun, or else the last of all: days and years go round. */
const lastBegun = <T>(all: readonly T[], hasBegun: (one: T) => boolean): T | undefined =>
  all.filter(hasBegun).at(-1) ?? all.at(-1);

/** The band of a moment; undefined where there are none. Bands are in ascending order. */
export function bandAt(of: Tariffs, atMs: bigint): TariffBand | undefined {
  const { tariffs, utcOffset, summerTime } = of;
  if (tariffs.length === 0) return undefined;
  const utcMs = Number(atMs);
  const summerMs = summerTime === 'eu' && isEuSummer(utcMs) ? HOUR_MS : 0;
  const local = new Date(utcMs + (offsetMinutes(utcOffset) ?? 0) * MINUTE_MS + summerMs);
  const day = (local.getUTCMonth() + 1) * 100 + local.getUTCDate();
  const minute = local.getUTCHours() * 60 + local.getUTCMinutes();
  const season = lastBegun(tariffs, (band) => band.season <= day)?.season;
  const own = tariffs.filter((band) => band.season === season);
  return lastBegun(own, (band) => band.fromMinute <= minute);
}

const LONGEST_MONTHS = [31, 29, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31];

/** Why the bands are none, or undefined. */
export function faultOf({ tariffs, utcOffset }: Tariffs): string | undefined {
  if (offsetMinutes(utcOffset) === undefined) return 'utcOffset: expected an offset like +01:00';
  for (const [i, { season, fromMinute, retail, feedIn }] of tariffs.entries()) {
    const days = LONGEST_MONTHS[Math.floor(season / 100) - 1] ?? 0;
    if (season % 100 < 1 || season % 100 > days)
      return `tariffs[${i}]: not a valid day of the year`;
    if (fromMinute >= 1440) return `tariffs[${i}]: not a valid time of day`;
    if (feedIn > retail) return `tariffs[${i}]: feedIn must not exceed retail`;
    const before = tariffs[i - 1];
    const isLater =
      before === undefined ||
      season > before.season ||
      (season === before.season && fromMinute > before.fromMinute);
    if (!isLater) return `tariffs[${i}]: must start later than the previous band`;
  }
  return undefined;
}
