// The days of a billing run: their dates as text, and the intervals of each.
import { ProtocolError } from '../../../core/src/errors.js';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../../core/src/time.js';
import type { LocalDay } from '../../../market/src/sharing/model.js';
import { findDayStart, readClock } from '../calendar.js';

export { formatDay } from '../../../market/src/sharing/dates.js';
// Released templates import it from here.
export { findLocalDay } from '../calendar.js';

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
