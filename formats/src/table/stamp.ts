// Points in time as files write them: ISO with or without offset, day-month-year, a clock of
// twelve hours, seconds since 1970. What the clock on the wall showed, and the offset where it is
// there; which moment that was is for ./calendar.ts.
import { MINUTE_MS } from '../../../core/src/time.js';

export interface Stamp {
  /** The digits as if they were UTC, ms. */
  readonly localMs: number;
  /** Ahead of UTC, ms; undefined: not written. */
  readonly offsetMs: number | undefined;
}

/** Order of day and month where slashes or dashes leave it open; points have the day first. */
export type DateOrder = 'dmy' | 'mdy';

const YEAR_FIRST = /^([0-9]{4})(?:[-/.]|年)([0-9]{1,2})(?:[-/.]|月)([0-9]{1,2})日?(?:[T ]+(.*))?$/;
const YEAR_LAST = /^([0-9]{1,2})([./-])([0-9]{1,2})\2([0-9]{4}|[0-9]{2})(?:[T ,]+(.*))?$/;
const COMPACT = /^([0-9]{4})([0-9]{2})([0-9]{2})(?:[T ]?([0-9]{2})([0-9]{2}))?$/;
const MONTH_NAMED =
  /^([0-9]{1,2})[-. ]+([^\s\d.,-]{3,9})[-., ]+([0-9]{4}|[0-9]{2})(?:[T ,]+(.*))?$/;
const MONTH_FIRST = /^([^\s\d.,-]{3,9})[-. ]+([0-9]{1,2}),? +([0-9]{4})(?:[T ,]+(.*))?$/;
/** English, German, French and Dutch, by their first letters. */
const MONTHS = [
  ...[/^jan/, /^f[eé]b|^f[eé]v/, /^mar|^mär|^mrz|^maa|^mrt/, /^apr|^avr/, /^ma[iy]|^mei/],
  ...[/^jun|^juin/, /^jul|^juil/, /^aug|^ao[uû]/, /^sep/, /^o[ck]t/, /^nov/, /^d[eé][cz]/],
];
const CLOCK = new RegExp(
  /^([0-9]{1,2}):([0-9]{2})(?::([0-9]{2})(?:[.,]([0-9]{1,9}))?)?/.source +
    /\s*([AaPp]\.?[Mm]\.?)?\s*(Z|UTC|GMT|[+-][0-9]{2}:?(?:[0-9]{2})?)?$/.source,
);
const SINCE_1970 = /^([0-9]{10})(?:\.0*)?$|^([0-9]{13})$/;

/** A time of day alone. */
export const isClock = (text: string): boolean => CLOCK.test(text);
/** The hour alone, beside a date. */
export const isHour = (text: string): boolean => /^([01]?[0-9]|2[0-4])$/.test(text);
/** A date, with a time of day or without. */
export const isDated = (text: string): boolean =>
  (readStamp(text, 'dmy') ?? readStamp(text, 'mdy')) !== undefined;
export const hasClock = (text: string): boolean =>
  SINCE_1970.test(text) || COMPACT.exec(text)?.[4] !== undefined || /[0-9]:[0-9]{2}/.test(text);

/** What a date with slashes or dashes says about their order; undefined: nothing. */
export function orderIn(text: string): DateOrder | 'open' | undefined {
  const [, first, mark, second] = YEAR_LAST.exec(text) ?? [];
  if (mark === undefined || mark === '.' || first === second) return undefined;
  if (Number(first) > 12) return 'dmy';
  return Number(second) > 12 ? 'mdy' : 'open';
}

/** undefined: no date. */
export function readStamp(text: string, order: DateOrder): Stamp | undefined {
  const since = SINCE_1970.exec(text);
  if (since !== null)
    return { localMs: since[1] ? Number(since[1]) * 1000 : Number(since[2]), offsetMs: 0 };
  const year = YEAR_FIRST.exec(text);
  if (year !== null) return joined([year[1], year[2], year[3]], year[4]);
  const packed = COMPACT.exec(text);
  if (packed !== null) {
    const [, y, m, d, hour, minute] = packed;
    return joined([y, m, d], hour && `${hour}:${minute}`);
  }
  const [, first, mark, second, last = '', clock] = YEAR_LAST.exec(text) ?? [];
  if (mark === undefined) return readNamed(text);
  const [day, month] = mark !== '.' && order === 'mdy' ? [second, first] : [first, second];
  return joined([last.length === 2 ? `20${last}` : last, month, day], clock);
}

function readNamed(text: string): Stamp | undefined {
  const [, day, name, year = '', clock] = MONTH_NAMED.exec(text) ?? [];
  const [, nameFirst, second, after, late] = MONTH_FIRST.exec(text) ?? [];
  const month = 1 + MONTHS.findIndex((is) => is.test((name ?? nameFirst ?? '').toLowerCase()));
  if (month === 0) return undefined;
  if (name === undefined) return joined([after, String(month), second], late);
  return joined([year.length === 2 ? `20${year}` : year, String(month), day], clock);
}

function joined(date: readonly (string | undefined)[], clock: string | undefined) {
  const [year = 0, month = 0, day = 0] = date.map(Number);
  const midnight = Date.UTC(year, month - 1, day);
  const at = new Date(midnight);
  if (at.getUTCMonth() !== month - 1 || at.getUTCDate() !== day) return undefined;
  if (clock === undefined || clock === '') return { localMs: midnight, offsetMs: undefined };
  const found = CLOCK.exec(clock);
  const ms = found === null ? undefined : msOfDay(found);
  return ms === undefined ? undefined : { localMs: midnight + ms, offsetMs: offsetOf(found?.[6]) };
}

/** Rounded to seconds: spreadsheets save 00:14:59.999. 24:00 is the end of the day. */
function msOfDay([, hour, minute, second = '0', part = '0', half]: RegExpExecArray) {
  let hours = Number(hour);
  if (half !== undefined) {
    if (hours < 1 || hours > 12) return undefined;
    hours = (hours % 12) + (/^p/i.test(half) ? 12 : 0);
  }
  const seconds = Number(second) + Math.round(Number(`0.${part}`));
  const ms = ((hours * 60 + Number(minute)) * 60 + seconds) * 1000;
  const isTime = Number(minute) < 60 && Number(second) < 60 && ms <= 24 * 60 * MINUTE_MS;
  return isTime ? ms : undefined;
}

function offsetOf(text: string | undefined): number | undefined {
  if (text === undefined) return undefined;
  const [, sign, hours, minutes = '0'] = /^([+-])([0-9]{2}):?([0-9]{2})?$/.exec(text) ?? [];
  if (sign === undefined) return 0;
  const ms = (Number(hours) * 60 + Number(minutes)) * MINUTE_MS;
  return sign === '-' ? -ms : ms;
}
