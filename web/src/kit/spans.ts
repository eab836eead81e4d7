// A day, week, month or year by the clocks of a time zone, and the bars that it is drawn with.
import { findBounds, listDayStarts } from '../../../bills/src/calendar.js';

export const SPAN_KINDS = ['day', 'week', 'month', 'year'] as const;
export type SpanKind = (typeof SPAN_KINDS)[number];

export interface Span {
  readonly kind: SpanKind;
  readonly fromMs: number;
  /** Exclusive. */
  readonly toMs: number;
  readonly timeZone: string;
}

/** The span that contains a moment. */
export const findSpan = (kind: SpanKind, atMs: number, timeZone: string): Span => ({
  kind,
  ...findBounds(timeZone, kind, atMs),
  timeZone,
});

export const findPreviousSpan = ({ kind, fromMs, timeZone }: Span): Span =>
  findSpan(kind, fromMs - 1, timeZone);

export const findNextSpan = ({ kind, toMs, timeZone }: Span): Span =>
  findSpan(kind, toMs, timeZone);

/** Where the bars of a span begin, followed by its end: periods of a day, days, or months. */
export function listEdges(span: Span, periodMs: number): readonly number[] {
  const { kind, fromMs, toMs, timeZone } = span;
  if (kind === 'week' || kind === 'month') return listDayStarts(timeZone, fromMs, toMs);
  const findNext = (ms: number): number =>
    kind === 'year'
      ? findSpan('month', ms, timeZone).toMs
      : Math.min(toMs, (Math.floor(ms / periodMs) + 1) * periodMs);
  const edges = [fromMs];
  for (let at = fromMs; at < toMs; edges.push(at)) at = findNext(at);
  return edges;
}
