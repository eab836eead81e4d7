// Recomputes a bill's `as-delivered` shares from the public sums (docs/households/sharing-bill.md).
// DSOs allocate by `dynamic` or `static` and round, so their figures can usually be checked too.
import { largest, least, magnitude, PPM } from '../../../core/src/amount.js';
import {
  computeExpectedShare,
  DSO_ROUNDING_MICRO_KWH,
} from '../../../market/src/sharing/allocate.js';
import { formatInterval } from '../../../market/src/sharing/dates.js';
import {
  computeReferenceTolerance,
  expandReference,
} from '../../../market/src/sharing/references.js';
import type { BookDay, BookPoint } from './books.js';

type DsoKey = 'dynamic' | 'static';

/** One point's delivered shares beside those of one key. */
export interface RecomputedShares {
  readonly point: BookPoint;
  readonly key: DsoKey;
  billedMicroKwh: bigint;
  expectedMicroKwh: bigint;
  /** How many intervals differ by more than the DSO's rounding, and the first of them. */
  differing: number;
  first: string;
}

function recomputeShare(
  { sums }: BookDay,
  { point, key }: Pick<RecomputedShares, 'point' | 'key'>,
  at: number,
): bigint {
  const read = (values: readonly bigint[]): bigint => values[at] as bigint;
  const [consumption, generation] = [
    read(sums.consumption.measured),
    read(sums.generation.measured),
  ];
  // Under `as-delivered`, validators do not check that all usable energy was shared.
  const shared = key === 'dynamic' ? least(consumption, generation) : read(sums.generation.shared);
  const { direction, fractionPpm } = point;
  const own = { direction, fractionPpm, measured: read(point.measured) };
  const reference = point.references.get(at);
  const totals = reference
    ? expandReference(direction, reference)
    : { consumption, generation, shared };
  return computeExpectedShare(key, own, totals) as bigint;
}

/** On a rounded day, each value in the sums can be up to a step above the one that the DSO used. */
function computeTolerance({ sums }: BookDay, point: BookPoint, at: number): bigint {
  const measured = point.measured[at] as bigint;
  const isWithheld = point.references.has(at);
  const rounding = DSO_ROUNDING_MICRO_KWH + (isWithheld ? computeReferenceTolerance(measured) : 0n);
  if (point.resolution === undefined) return rounding;
  const step = largest(point.resolution, DSO_ROUNDING_MICRO_KWH);
  const total = largest(isWithheld ? measured : (sums[point.direction].measured[at] as bigint), 1n);
  const partPpm = largest((measured * PPM) / total, point.fractionPpm);
  const count = BigInt(sums.consumption.count + sums.generation.count);
  return rounding + step + (step * count * partPpm) / PPM;
}

function recomputePoint(days: readonly BookDay[], point: BookPoint, key: DsoKey): RecomputedShares {
  const result = { point, key, billedMicroKwh: 0n, expectedMicroKwh: 0n, differing: 0, first: '' };
  for (const day of days) {
    const own = day.points.find((one) => isSamePoint(one, point));
    if (own === undefined) continue;
    const subject = { point: own, key };
    for (const [at, billed] of own.shared.entries()) {
      const expected = recomputeShare(day, subject, at);
      result.billedMicroKwh += billed;
      result.expectedMicroKwh += expected;
      if (magnitude(billed - expected) <= computeTolerance(day, own, at)) continue;
      result.differing++;
      result.first ||= formatInterval(day.calendar, at);
    }
  }
  return result;
}

/** A changed fraction starts a result of its own, so that a note can name the fraction. */
const isSamePoint = (a: BookPoint, b: BookPoint): boolean =>
  a.id === b.id && a.direction === b.direction && a.fractionPpm === b.fractionPpm;

/** For each point with `as-delivered` days, the result of the key that fits it best. */
export function recomputeDeliveredShares(all: readonly BookDay[]): RecomputedShares[] {
  const days = all.filter(({ sums }) => sums.key === 'as-delivered');
  const points = days
    .flatMap((day) => day.points)
    .filter((point, i, list) => list.findIndex((one) => isSamePoint(one, point)) === i);
  return points.map((point) => {
    const dynamic = recomputePoint(days, point, 'dynamic');
    // Without a fraction, `static` would confirm a consumer who was given nothing.
    const canBeStatic = point.direction === 'generation' || point.fractionPpm > 0n;
    if (dynamic.differing === 0 || !canBeStatic) return dynamic;
    const fixed = recomputePoint(days, point, 'static');
    return fixed.differing < dynamic.differing ? fixed : dynamic;
  });
}
