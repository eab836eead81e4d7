// What a Loadshape makes of a load or a generator in a part of the day. Value i (from 1) holds for
// the i-th interval, and after the last the first comes again (meters-and-grid "Co-simulation").

export interface Shape {
  readonly intervalMinutes: number;
  readonly p: readonly number[];
  /** Absent: reactive power follows the active. */
  readonly q?: readonly number[] | undefined;
  /** The values are kW and kvar, not factors. */
  readonly isActual: boolean;
}

export interface Span {
  readonly fromMinute: number;
  readonly minutes: number;
}

function meanOf(values: readonly number[], interval: number, span: Span): number {
  const [from, to] = [span.fromMinute / interval, (span.fromMinute + span.minutes) / interval];
  let sum = 0;
  for (let i = Math.floor(from); i < to; i++)
    sum += (values[i % values.length] ?? 0) * (Math.min(to, i + 1) - Math.max(from, i));
  return sum / (to - from);
}

/** The mean over the span. */
export function powerIn(
  { kw, kvar, shape }: { kw: number; kvar: number; shape?: Shape | undefined },
  span: Span,
): { readonly kw: number; readonly kvar: number } {
  if (shape === undefined) return { kw, kvar };
  const p = meanOf(shape.p, shape.intervalMinutes, span);
  const q = shape.q && meanOf(shape.q, shape.intervalMinutes, span);
  if (!shape.isActual) return { kw: kw * p, kvar: kvar * (q ?? p) };
  return { kw: p, kvar: q ?? (kw === 0 ? 0 : (p * kvar) / kw) };
}
