// What a home lacks between two moments, and how it is filled where somebody asks for it.
import { DAY_MS } from '../../../core/src/time.js';
import type { Fill } from './options.js';
import type { HomeSeries, Series } from './series.js';

export interface Span {
  /** ms of UTC; `toMs` is the end of the last interval. */
  readonly fromMs: number;
  readonly toMs: number;
  readonly stepMs: number;
}

export interface Gap {
  readonly home: string;
  readonly fromMs: number;
  readonly toMs: number;
}

/** Intervals without a load or, of a home with a roof, without its generation. */
export function gapsOf(home: HomeSeries, { fromMs, toMs, stepMs }: Span): readonly Gap[] {
  const gaps: { home: string; fromMs: number; toMs: number }[] = [];
  const add = (from: number, to: number): void => {
    const last = gaps.at(-1);
    if (last?.toMs === from) last.toMs = to;
    else gaps.push({ home: home.name, fromMs: from, toMs: to });
  };
  let next = fromMs;
  for (const [i, at] of home.atMs.entries()) {
    if (at < fromMs || at >= toMs) continue;
    if (at > next) add(next, at);
    if (home.load[i] === undefined || home.pv[i] === undefined) add(at, at + stepMs);
    next = at + stepMs;
  }
  if (next < toMs) add(next, toMs);
  return gaps;
}

/** The home without its gaps in a span; those of more than a day stay. */
export function filled(home: HomeSeries, span: Span, fill: Fill): HomeSeries {
  const missing = new Set<number>();
  for (const { fromMs, toMs } of gapsOf(home, span))
    if (toMs - fromMs <= DAY_MS)
      for (let ms = fromMs; ms < toMs; ms += span.stepMs) missing.add(ms);
  if (missing.size === 0) return home;
  const places = new Map(home.atMs.map((ms, i) => [ms, i]));
  const atMs = [...new Set([...home.atMs, ...missing])].sort((a, b) => a - b);
  const whole = (values: readonly (bigint | undefined)[]): (bigint | undefined)[] => {
    let last = values.find((value) => value !== undefined) ?? 0n;
    return atMs.map((ms) => {
      const value = values[places.get(ms) ?? -1];
      last = value ?? last;
      return value ?? (missing.has(ms) ? (fill === 'zero' ? 0n : last) : undefined);
    });
  };
  return { name: home.name, atMs, load: whole(home.load), pv: whole(home.pv) };
}

/** From the first interval of any home to the end of the last. */
export function spanOf({ homes, stepMs }: Pick<Series, 'homes' | 'stepMs'>): Span {
  let [fromMs, toMs] = [Number.POSITIVE_INFINITY, 0];
  for (const { atMs } of homes) {
    fromMs = Math.min(fromMs, atMs[0] ?? fromMs);
    toMs = Math.max(toMs, (atMs.at(-1) ?? 0) + stepMs);
  }
  return { fromMs, toMs, stepMs };
}
