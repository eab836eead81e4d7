// Local calendar days in a real time zone. Browsers run this file too, so it uses only Intl.
import { ProtocolError } from '../../../core/src/errors.js';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../../core/src/time.js';
import type { LocalDay } from '../../../market/src/sharing/model.js';

export { formatDay } from '../../../market/src/sharing/dates.js';

const formats = new Map<string, Intl.DateTimeFormat>();

function findFormat(timeZone: string): Intl.DateTimeFormat {
  const known = formats.get(timeZone);
  if (known !== undefined) return known;
  try {
    const format = new Intl.DateTimeFormat('en-US', {
      timeZone,
      hourCycle: 'h23',
      year: 'numeric',
      month: 'numeric',
      day: 'numeric',
      hour: 'numeric',
      minute: 'numeric',
    });
    formats.set(timeZone, format);
    return format;
  } catch {
    const why = `unknown time zone "${timeZone}"; expected a name such as Europe/Vienna`;
    throw new ProtocolError('USAGE', why);
  }
}

/** What a local clock shows at a moment, to the minute, in ms since its 1970-01-01 00:00. */
function readClock(zone: string, ms: number): number {
  const parts = findFormat(zone).formatToParts(ms);
  const read = (type: string): number => Number(parts.find((part) => part.type === type)?.value);
  return Date.UTC(read('year'), read('month') - 1, read('day'), read('hour'), read('minute'));
}

/** The local day of a moment, in days since 1970-01-01. */
export const findLocalDay = (zone: string, ms: number): number =>
  Math.floor(readClock(zone, ms) / DAY_MS);

const QUARTER_MS = 15 * MINUTE_MS;

/** The first moment of a local day. Every zone's offset is a whole number of quarter hours. */
function findDayStart(zone: string, day: number): number {
  let before = (day * DAY_MS - 16 * HOUR_MS) / QUARTER_MS;
  let within = (day * DAY_MS + 16 * HOUR_MS) / QUARTER_MS;
  while (within - before > 1) {
    const middle = Math.floor((before + within) / 2);
    if (findLocalDay(zone, middle * QUARTER_MS) < day) before = middle;
    else within = middle;
  }
  return within * QUARTER_MS;
}

/** Throws USAGE for an unknown zone, or an interval that does not divide the day. */
export function createLocalDay(zone: string, day: number, intervalMs: number): LocalDay {
  const startMs = findDayStart(zone, day);
  const lengthMs = findDayStart(zone, day + 1) - startMs;
  if (intervalMs <= 0 || lengthMs % intervalMs !== 0) {
    const what = `a day of ${lengthMs / HOUR_MS} hours in ${zone}`;
    throw new ProtocolError('USAGE', `intervals of ${intervalMs} ms do not divide ${what}`);
  }
  const clockMinutes = Array.from({ length: lengthMs / intervalMs }, (_, i) => {
    const sinceMs = i * intervalMs;
    const shownMs = lengthMs === DAY_MS ? sinceMs : readClock(zone, startMs + sinceMs) % DAY_MS;
    return Math.floor(shownMs / MINUTE_MS);
  });
  return { day, startMs, intervalMs, clockMinutes };
}

/** "2026-04-01" in days since 1970-01-01. Throws USAGE for any other text. */
export function parseDay(text: string): number {
  const ms = /^\d{4}-\d{2}-\d{2}$/.test(text) ? Date.parse(`${text}T00:00:00Z`) : Number.NaN;
  if (ms >= 0 && new Date(ms).toISOString().startsWith(text)) return ms / DAY_MS;
  throw new ProtocolError('USAGE', `"${text}" is not a date; expected one such as 2026-04-01`);
}
