// A day, week, month or year by the clocks of a time zone, and the bars that it is drawn with.
import { DAY_MS } from '../../../core/src/time.js';
import { dayStart, daysOf, monthStart } from '../../../home/src/my/days.js';

export const SPAN_KINDS = ['day', 'week', 'month', 'year'] as const;
export type SpanKind = (typeof SPAN_KINDS)[number];

export interface Span {
  readonly kind: SpanKind;
  readonly fromMs: number;
  /** Exclusive. */
  readonly toMs: number;
  readonly timeZone: string;
}

const WEEKDAYS = ['Mon', 'Tue', 'Wed', 'Thu', 'Fri', 'Sat', 'Sun'];

/** The span that contains a moment. Weeks begin on Monday. */
export function findSpan(kind: SpanKind, atMs: number, timeZone: string): Span {
  const print = (options: Intl.DateTimeFormatOptions): string =>
    new Intl.DateTimeFormat('en', { timeZone, ...options }).format(atMs);
  // Steps go from noon to noon, because a day on which the clocks change has 23 or 25 hours.
  const addDays = (ms: number, days: number): number =>
    dayStart(ms + (days + 0.5) * DAY_MS, timeZone);
  const addMonths = (ms: number, months: number): number =>
    monthStart(ms + (months + 0.5) * 30.4 * DAY_MS, timeZone);
  const span = (fromMs: number, toMs: number): Span => ({ kind, fromMs, toMs, timeZone });
  const today = dayStart(atMs, timeZone);
  if (kind === 'day') return span(today, addDays(today, 1));
  if (kind === 'week') {
    const monday = addDays(today, -WEEKDAYS.indexOf(print({ weekday: 'short' })));
    return span(monday, addDays(monday, 7));
  }
  const first = monthStart(atMs, timeZone);
  if (kind === 'month') return span(first, addMonths(first, 1));
  const january = addMonths(first, 1 - Number(print({ month: 'numeric' })));
  return span(january, addMonths(january, 12));
}

export const findPreviousSpan = ({ kind, fromMs, timeZone }: Span): Span =>
  findSpan(kind, fromMs - 1, timeZone);

export const findNextSpan = ({ kind, toMs, timeZone }: Span): Span =>
  findSpan(kind, toMs, timeZone);

/** Where the bars of a span begin, followed by its end: periods of a day, days, or months. */
export function listEdges(span: Span, periodMs: number): readonly number[] {
  const { kind, fromMs, toMs, timeZone } = span;
  if (kind === 'week' || kind === 'month') return daysOf(fromMs, toMs, timeZone);
  const findNext = (ms: number): number =>
    kind === 'year'
      ? findSpan('month', ms, timeZone).toMs
      : Math.min(toMs, (Math.floor(ms / periodMs) + 1) * periodMs);
  const edges = [fromMs];
  for (let at = fromMs; at < toMs; edges.push(at)) at = findNext(at);
  return edges;
}
