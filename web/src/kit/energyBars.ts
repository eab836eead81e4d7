// The figures behind the energy chart: readings added up into the bars of a span, their totals, and
// the comparison with the span before.
import { listEdges, type Span } from './spans.js';

export const SOURCES = ['roof', 'battery', 'neighbours', 'grid', 'unsettled'] as const;
export type Source = (typeof SOURCES)[number];

/** Wh, never negative. */
export type BySource = Readonly<Partial<Record<Source, number>>>;

/** A quarter of an hour, a day or a month: at most as long as a bar. */
export interface EnergyBucket {
  readonly startMs: number;
  /** Absent: measured. `estimated` also stands for a bucket that is only partly measured. */
  readonly state?: 'planned' | 'estimated' | 'missing' | undefined;
  /** What the home used, by where it came from. */
  readonly used: BySource;
  /** What the home gave, by where it went. */
  readonly given: BySource;
}

export interface Bar extends EnergyBucket {
  readonly endMs: number;
  /** Its place in the span, from 0. */
  readonly index: number;
}

export const sumSources = (wh: BySource): number =>
  SOURCES.reduce((sum, source) => sum + (wh[source] ?? 0), 0);

function addUp(buckets: readonly EnergyBucket[], side: 'used' | 'given'): BySource {
  const sum = (source: Source): number =>
    buckets.reduce((total, bucket) => total + (bucket[side][source] ?? 0), 0);
  return Object.fromEntries(SOURCES.map((source) => [source, sum(source)]));
}

const isCounted = ({ state }: EnergyBucket): boolean => state !== 'planned' && state !== 'missing';

/** Forecasts are in no total. */
export function computeTotals(
  buckets: readonly EnergyBucket[],
): Pick<EnergyBucket, 'used' | 'given'> {
  const counted = buckets.filter(isCounted);
  return { used: addUp(counted, 'used'), given: addUp(counted, 'given') };
}

/** A bar without any bucket is left out. */
export function createBars(
  buckets: readonly EnergyBucket[],
  span: Span,
  periodMs: number,
): readonly Bar[] {
  const edges = listEdges(span, periodMs);
  return edges.slice(1).flatMap((endMs, index): Bar[] => {
    const startMs = edges[index] as number;
    const all = buckets.filter((one) => one.startMs >= startMs && one.startMs < endMs);
    const past = all.filter(({ state }) => state !== 'planned');
    const parts = past.length > 0 ? past : all;
    const [first] = parts;
    if (first === undefined) return [];
    const state = parts.every((one) => one.state === first.state) ? first.state : 'estimated';
    const [used, given] = [addUp(parts, 'used'), addUp(parts, 'given')];
    return [{ startMs, endMs, index, state, used, given }];
  });
}

/**
 * The change of use against the span before, as a fraction. Only bars that are over and measured in
 * both spans count, so half a day is never compared with a whole one.
 */
export function compareUse(
  bars: readonly Bar[],
  previous: readonly Bar[],
  nowMs: number,
): number | undefined {
  const before = new Map(previous.filter(({ state }) => !state).map((bar) => [bar.index, bar]));
  let [nowWh, beforeWh] = [0, 0];
  for (const bar of bars) {
    const other = before.get(bar.index);
    if (other === undefined || bar.state !== undefined || bar.endMs > nowMs) continue;
    nowWh += sumSources(bar.used);
    beforeWh += sumSources(other.used);
  }
  return beforeWh > 0 ? nowWh / beforeWh - 1 : undefined;
}

/** Round values that cover a range with about five steps; 0 is among them if it is in the range. */
export function listTicks(low: number, high: number): readonly number[] {
  const rough = (high - low || 1) / 7;
  const power = 10 ** Math.floor(Math.log10(rough));
  const step = power * ([1, 2, 5].find((factor) => factor * power >= rough) ?? 10);
  const first = Math.floor(low / step);
  const count = Math.max(1, Math.ceil(high / step) - first);
  return Array.from({ length: count + 1 }, (_, i) => (first + i) * step);
}
