// How each of the newest periods of a meter was counted: by a reading of its own, or by something
// in its place.
import type { ResultOf } from '../../../../rpc/src/client/typedClient.js';
import { findStalls } from '../../../../rpc/src/methods/stalls.js';

type Readings = ResultOf<'meter_readings'>;

export type Quality =
  | 'counted'
  /** The sum of a gap, spread over its periods. */
  | 'spread'
  | 'corrected'
  /** The registers stood still and then leapt. */
  | 'stalled'
  /** Settled without a reading. */
  | 'substitute'
  /** Over, neither read nor settled. */
  | 'missing';

export interface Counted {
  /** End of the period, chain ms. */
  readonly endMs: number;
  readonly quality: Quality;
}

type Known = Pick<Readings, 'readings' | 'periods'>;

/**
 * Oldest first, from the first reading that is known. A period that ended after `readUntilMs` may
 * still be read.
 */
export function qualitiesOf(
  { readings, periods }: Known,
  { periodMs, readUntilMs }: { readonly periodMs: number; readonly readUntilMs: number },
): readonly Counted[] {
  const read = new Map(readings.map((one) => [Number(one.endMs), one]));
  const settled = new Map(periods.map((one) => [Number(one.endMs), one.quality]));
  const ends = [...read.keys(), ...settled.keys()];
  if (ends.length === 0) return [];
  const counted: Counted[] = [];
  const lastMs = Math.max(...ends, Math.floor(readUntilMs / periodMs) * periodMs);
  for (let endMs = Math.min(...ends); endMs <= lastMs; endMs += periodMs) {
    const how = settled.get(endMs);
    const reading = read.get(endMs);
    const quality =
      how === 'substitute'
        ? 'substitute'
        : reading?.spread === true
          ? 'spread'
          : how === 'corrected'
            ? 'corrected'
            : reading === undefined && how === undefined
              ? 'missing'
              : 'counted';
    counted.push({ endMs, quality });
  }
  return markStalls(counted, periods);
}

function markStalls(counted: readonly Counted[], periods: Known['periods']): readonly Counted[] {
  const energies = new Map(
    periods.map(({ endMs, quality, importWh, exportWh }) => [
      Number(endMs),
      { quality, importWh: BigInt(importWh), exportWh: BigInt(exportWh) },
    ]),
  );
  const stalls = findStalls(counted.map(({ endMs }) => energies.get(endMs)));
  return counted.map((one, index) =>
    one.quality === 'counted' && stalls.some(({ first, last }) => first <= index && index <= last)
      ? { ...one, quality: 'stalled' }
      : one,
  );
}

export interface Span extends Counted {
  /** Start of its first period, chain ms. */
  readonly startMs: number;
}

/** Periods without a reading of their own; those in a row that were counted alike are one. */
export function exceptionsIn(all: readonly Counted[], periodMs: number): readonly Span[] {
  const spans: Span[] = [];
  for (const { endMs, quality } of all) {
    const last = spans.at(-1);
    if (quality === 'counted') continue;
    const startMs = endMs - periodMs;
    const goesOn = last?.quality === quality && last.endMs === startMs;
    if (goesOn) spans.pop();
    spans.push({ startMs: goesOn ? last.startMs : startMs, endMs, quality });
  }
  return spans;
}
