// What the grid charges and pays by season, weekday and time of day (parameters 3.2). Local time is
// that of a fixed offset to UTC, one hour more in summer where the parameter says so: no table of
// time zones that nodes could disagree about.
import { type Field, list, MISFIT, record, u32, u64, type ValueOf } from './codec/codec.js';
import { MAX_TARIFF_BANDS } from './limits.js';
import { DAY_MS, HOUR_MS, MINUTE_MS } from './time.js';
import { ALL_WEEKDAYS } from './weekdays.js';

const BAND_FIELDS = {
  /** First day of its season: month x 100 + day. */
  season: u32,
  /** Minute of the local day from which on it holds. */
  fromMinute: u32,
  retail: u64,
  feedIn: u64,
};
const dailyBand = record('tariff band', BAND_FIELDS);
const weekdayBand = record('tariff band', { ...BAND_FIELDS, weekdays: u32 });

/** Prices from a time of day on, until the next band of the same season and weekdays. */
export type TariffBand = ValueOf<typeof dailyBand> & {
  /** Bit 0 is Monday. A band without them holds on the days that no other band names. */
  readonly weekdays?: number;
};

export const hasWeekdays = (band: TariffBand): band is ValueOf<typeof weekdayBand> =>
  band.weekdays !== undefined;

/**
 * A band without weekdays keeps the four fields, and so the bytes, of rules version 5. The
 * reference lists those four; parameters 3.2 specifies the fifth.
 */
const bandField: Field<TariffBand> = {
  ...dailyBand,
  toWire: (band) => (hasWeekdays(band) ? weekdayBand.toWire(band) : dailyBand.toWire(band)),
  fromWire(wire) {
    const daily = dailyBand.fromWire(wire);
    return daily === MISFIT ? weekdayBand.fromWire(wire) : daily;
  },
};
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

export function isEuSummer(ms: number): boolean {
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
  const weekday = 1 << ((local.getUTCDay() + 6) % 7);
  const named = own.filter(({ weekdays = 0 }) => (weekdays & weekday) !== 0);
  const ofDay = named.length > 0 ? named : own.filter((band) => !hasWeekdays(band));
  return lastBegun(ofDay, (band) => band.fromMinute <= minute);
}

/** Whether every day of the week has a band in that season. */
export const coversWeek = (tariffs: readonly TariffBand[], season: number): boolean =>
  tariffs
    .filter((band) => band.season === season)
    .reduce((days, { weekdays = ALL_WEEKDAYS }) => days | weekdays, 0) === ALL_WEEKDAYS;

/** The end of a refusal of prices that only energy sharing can bill. */
export const SHARING_TAKES_IT =
  'the mechanism "sharing" takes such prices (docs/markets/sharing.md)';

function findOrderFault(band: TariffBand, earlier: readonly TariffBand[]): string | undefined {
  const { season, fromMinute, weekdays } = band;
  const own = earlier.filter((other) => other.season === season);
  const before = own.filter((other) => other.weekdays === weekdays).at(-1);
  if (season < (earlier.at(-1)?.season ?? 0) || fromMinute <= (before?.fromMinute ?? -1))
    return 'must start later than the previous band';
  if (weekdays === undefined) return undefined;
  if (weekdays < 1 || weekdays > ALL_WEEKDAYS) return 'not a valid set of weekdays';
  if (own.some(({ weekdays: other = 0 }) => other !== weekdays && (other & weekdays) !== 0))
    return 'its weekdays must be those of an earlier band, or have none in common with them';
  return undefined;
}

const LONGEST_MONTHS = [31, 29, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31];

/** Why the bands are none, or undefined. */
export function faultOf({ tariffs, utcOffset }: Tariffs): string | undefined {
  if (offsetMinutes(utcOffset) === undefined) return 'utcOffset: expected an offset like +01:00';
  for (const [i, band] of tariffs.entries()) {
    const { season, fromMinute, retail, feedIn } = band;
    const days = LONGEST_MONTHS[Math.floor(season / 100) - 1] ?? 0;
    if (season % 100 < 1 || season % 100 > days)
      return `tariffs[${i}]: not a valid day of the year`;
    if (fromMinute >= 1440) return `tariffs[${i}]: not a valid time of day`;
    if (feedIn > retail) return `tariffs[${i}]: feedIn must not exceed retail; ${SHARING_TAKES_IT}`;
    const fault = findOrderFault(band, tariffs.slice(0, i));
    if (fault !== undefined) return `tariffs[${i}]: ${fault}`;
    if (!coversWeek(tariffs, season)) return `tariffs[${i}]: a weekday of its season has no band`;
  }
  return undefined;
}
