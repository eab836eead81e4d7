// Where a day begins by the clocks of a place: bills and plots go by days that people have.
import { DAY_MS, HOUR_MS } from '../../../core/src/time.js';

const formats = new Map<string, Intl.DateTimeFormat>();

function formatOf(timeZone: string): Intl.DateTimeFormat {
  const made =
    formats.get(timeZone) ??
    new Intl.DateTimeFormat('en', {
      ...{ timeZone, hourCycle: 'h23' },
      ...{ hour: 'numeric', minute: 'numeric', second: 'numeric' },
    });
  formats.set(timeZone, made);
  return made;
}

/** Since midnight by the clocks, which twice a year is not what has passed. */
function sinceMidnight(ms: number, timeZone: string): number {
  const parts = formatOf(timeZone).formatToParts(ms);
  const at = (type: string): number => Number(parts.find((one) => one.type === type)?.value ?? 0);
  return ((at('hour') * 60 + at('minute')) * 60 + at('second')) * 1000 + (ms % 1000);
}

/** Start of the day that a moment is in. */
export function dayStart(ms: number, timeZone: string): number {
  const start = ms - sinceMidnight(ms, timeZone);
  // Clocks were changed since midnight.
  const off = sinceMidnight(start, timeZone);
  if (off === 0) return start;
  return off > 12 * HOUR_MS ? start + 24 * HOUR_MS - off : start - off;
}

/** Start of the month that a moment is in. */
export function monthStart(ms: number, timeZone: string): number {
  const day = Number(new Intl.DateTimeFormat('en', { timeZone, day: 'numeric' }).format(ms));
  // From noon to noon: days on which clocks are changed have other lengths.
  return dayStart(dayStart(ms, timeZone) + DAY_MS / 2 - (day - 1) * DAY_MS, timeZone);
}

/** Starts of the days that a span touches, and of the one after them. */
export function daysOf(fromMs: number, toMs: number, timeZone: string): readonly number[] {
  const starts = [dayStart(fromMs, timeZone)];
  for (let last = starts[0] as number; last < toMs; ) {
    last = dayStart(last + 36 * HOUR_MS, timeZone);
    starts.push(last);
  }
  return starts;
}
