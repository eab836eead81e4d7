// Which hours, days or months a statement lists, in the local time of its reader, and when each
// begins. Time zones are those of the platform: nothing here knows their rules.
import { ProtocolError } from '../../../core/src/errors.js';
import { DAY_MS, HOUR_MS } from '../../../core/src/time.js';

/** From the first day to the last, both as 2026-12-31. */
export interface Span {
  readonly from: string;
  readonly to: string;
  /** As Europe/Berlin. */
  readonly zone: string;
}

export interface RowOf {
  /** 2026-12-07T14:00, 2026-12-07 or 2026-12: an hour, a day or a month. */
  readonly of: string;
  /** UTC ms. */
  readonly fromMs: number;
  readonly toMs: number;
}

/** A longer span is listed by month. */
const MOST_DAYS = 62;
export const MAX_SPAN_DAYS = 1100;

const refuse = (why: string): never => {
  throw new ProtocolError('USAGE', why);
};

const iso = (ms: number): string => new Date(ms).toISOString();
const dayText = (ms: number): string => iso(ms).slice(0, 10);

/** Midnight of a day as if it were in UTC. Throws USAGE. */
function dayOf(text: string): number {
  const ms = /^\d{4}-\d\d-\d\d$/.test(text) ? Date.parse(`${text}T00:00:00Z`) : Number.NaN;
  if (Number.isNaN(ms) || dayText(ms) !== text) refuse('expected a day such as 2026-12-22');
  return ms;
}

/** The days of a month such as 2026-12. Throws USAGE. */
export function monthOf(text: string): Pick<Span, 'from' | 'to'> {
  if (!/^\d{4}-(0[1-9]|1[0-2])$/.test(text)) refuse('expected a month such as 2026-12');
  const from = `${text}-01`;
  const next = new Date(dayOf(from));
  next.setUTCMonth(next.getUTCMonth() + 1);
  return { from, to: dayText(next.getTime() - DAY_MS) };
}

/** What clocks show in a zone at a moment (UTC ms), as if it were UTC. Throws USAGE. */
export function clockIn(zone: string): (ms: number) => number {
  let format: Intl.DateTimeFormat;
  try {
    const two = '2-digit';
    format = new Intl.DateTimeFormat('en-US', {
      ...{ timeZone: zone, hourCycle: 'h23', year: 'numeric', month: two, day: two },
      ...{ hour: two, minute: two, second: two },
    });
  } catch {
    return refuse(`unknown time zone ${zone.slice(0, 40)}: expected a name such as Europe/Berlin`);
  }
  return (ms) => {
    const part = Object.fromEntries(
      format.formatToParts(ms).map(({ type, value }) => [type, +value]),
    );
    const { year = 0, month = 0, day = 0, hour = 0, minute = 0, second = 0 } = part;
    return Date.UTC(year, month - 1, day, hour, minute, second);
  };
}

/** 2026-12-07T14:00, as clocks show it in the zone. */
export const localText = (zone: string, ms: number): string => iso(clockIn(zone)(ms)).slice(0, 16);

/** When clocks first show a time; where they leap over it, when they do. */
function momentOf(clock: (ms: number) => number, shown: number): number {
  const first = shown - (clock(shown) - shown);
  const second = shown - (clock(first) - first);
  const exact = [first, second].filter((ms) => clock(ms) === shown);
  return exact.length > 0 ? Math.min(...exact) : Math.max(first, second);
}

/** Throws USAGE. */
export function rowsOf({ from, to, zone }: Span): readonly RowOf[] {
  const clock = clockIn(zone);
  const [first, end] = [dayOf(from), dayOf(to) + DAY_MS];
  const days = (end - first) / DAY_MS;
  if (days < 1) refuse('the last day is before the first one');
  if (days > MAX_SPAN_DAYS) refuse(`a statement can cover at most ${MAX_SPAN_DAYS} days`);
  const at = (shown: number): number => momentOf(clock, shown);
  const rows: RowOf[] = [];
  if (days === 1) {
    for (let ms = at(first); ms < at(end); ms += HOUR_MS) {
      const toMs = Math.min(ms + HOUR_MS, at(end));
      rows.push({ of: iso(clock(ms)).slice(0, 16), fromMs: ms, toMs });
    }
    return rows;
  }
  for (let shown = first; shown < end; ) {
    const next = days > MOST_DAYS ? Math.min(nextMonth(shown), end) : shown + DAY_MS;
    const of = dayText(shown).slice(0, days > MOST_DAYS ? 7 : 10);
    rows.push({ of, fromMs: at(shown), toMs: at(next) });
    shown = next;
  }
  return rows;
}

function nextMonth(ms: number): number {
  const day = new Date(ms);
  return Date.UTC(day.getUTCFullYear(), day.getUTCMonth() + 1, 1);
}
