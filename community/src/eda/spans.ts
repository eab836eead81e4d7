// Spans of days on which a metering point takes part with one factor. Both the register's holds and
// the grid operator's periods are such spans.
import type { Direction } from '../../../market/src/sharing/model.js';

/** They stand for an open first and last day, and survive JSON. */
export const [BEGINNING, END] = [-(2 ** 31), 2 ** 31];
export const PPM_PER_PERCENT = 10_000;

export interface Span {
  /** Both are inclusive. */
  readonly first: number;
  readonly last: number;
  readonly direction: Direction;
  readonly factorPpm: number;
}

export const covers = ({ first, last }: Pick<Span, 'first' | 'last'>, day: number): boolean =>
  first <= day && day <= last;

export const clip = <One extends Span>(spans: readonly One[], first: number, last: number): One[] =>
  spans
    .map((one) => ({ ...one, first: Math.max(one.first, first), last: Math.min(one.last, last) }))
    .filter((one) => one.first <= one.last);

/** Sorts the spans, and joins neighbours that agree in everything else. */
export function mergeSpans<One extends Span>(spans: readonly One[]): One[] {
  const merged: One[] = [];
  for (const span of spans.toSorted((a, b) => a.first - b.first)) {
    const index = merged.findIndex(
      (one) =>
        one.last + 1 === span.first &&
        Object.entries(one).every(
          ([key, value]) => key === 'first' || key === 'last' || span[key as keyof One] === value,
        ),
    );
    if (index < 0) merged.push(span);
    else merged[index] = { ...(merged[index] as One), last: span.last };
  }
  return merged;
}

/** From `day` on, replaces the factor that holds on that day. A later, different one stays. */
export function changeFactor<One extends Span>(
  spans: readonly One[],
  day: number,
  factorPpm: number,
): One[] {
  const old = spans.find((one) => covers(one, day))?.factorPpm;
  const later = clip(spans, day, END).map((one) =>
    one.factorPpm === old ? { ...one, factorPpm } : one,
  );
  return mergeSpans([...clip(spans, BEGINNING, day - 1), ...later]);
}
