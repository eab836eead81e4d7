// The part of the audit that recomputes the shares of a day on which members have been erased.
// Their values are gone, so the others' shares are recomputed from what the sums leave for them.
import { least, magnitude, sumOf } from '../../../core/src/amount.js';
import { DIRECTIONS } from '../../../core/src/sharing.js';
import { allocateShares, computeExpectedShare } from '../../../market/src/sharing/allocate.js';
import type { Direction } from '../../../market/src/sharing/model.js';
import type { FrozenPoint, FrozenSums } from './frozen.js';
import { createStandIns } from './standIns.js';

const sumAt = (points: readonly FrozenPoint[], field: 'measured' | 'shared', at: number): bigint =>
  sumOf(points.map((point) => point[field][at] ?? 0n));

/** What the remaining points of one direction must have shared together in each interval. */
function listTotals(sums: FrozenSums, side: readonly FrozenPoint[], direction: Direction) {
  const isWhole = side.length === sums[direction].count;
  return sums.consumption.shared.map((shared, at) => {
    const generated = sums.generation.measured[at] ?? 0n;
    // While generation is left over, no consumer's share is cut.
    if (direction === 'consumption' && shared < generated) return generated;
    return isWhole ? shared : sumAt(side, 'shared', at);
  });
}

/** Divides those totals among the remaining points by the key, with one point opposite them. */
function divideTotals(sums: FrozenSums, side: readonly FrozenPoint[]): (readonly bigint[])[] {
  const [first] = side;
  if (first === undefined) return [];
  const isUse = first.direction === 'consumption';
  // The sums give the rank of a single erased consumer.
  const isRanked = isUse && sums.key === 'priority' && side.length + 1 === sums.consumption.count;
  const totals = isRanked ? sums.generation.measured : listTotals(sums, side, first.direction);
  const plain = { ...first, id: '', factorPpm: 1_000_000n, resolution: undefined };
  const direction: Direction = isUse ? 'generation' : 'consumption';
  const others: FrozenPoint[] = [{ ...plain, direction, metered: totals, delivered: totals }];
  if (isRanked) others.push(...createStandIns(first.day, sums, side).slice(0, 1));
  // The DSO's figures are cut only where they exceed all consumption, that of the erased included.
  if (isUse && sums.key === 'as-delivered')
    others.push({ ...plain, metered: sums.consumption.measured, delivered: undefined });
  return allocateShares(sums.key, [...side, ...others]).map(({ shared }) => shared);
}

function listFalseOfSide(sums: FrozenSums, side: readonly FrozenPoint[]): FrozenPoint[] {
  const { key, consumption, generation } = sums;
  const needsOthers = key === 'priority' || key === 'as-delivered';
  const cut = side.map((point) => ({
    ...point,
    delivered: point.delivered?.map((figure, at) => least(figure, point.measured[at] ?? 0n)),
  }));
  const variants = needsOthers ? [side, cut].map((points) => divideTotals(sums, points)) : [];
  // Each point's rounding may have moved a unit to an erased one.
  const tolerance = BigInt(consumption.count + generation.count);
  const isRight = (point: FrozenPoint, i: number, at: number): boolean => {
    const shared = point.shared[at] ?? 0n;
    if (needsOthers)
      return variants.some((shares) => magnitude(shared - (shares[i]?.[at] ?? 0n)) <= tolerance);
    const expected = computeExpectedShare(
      key,
      { ...point, measured: point.measured[at] ?? 0n },
      {
        consumption: consumption.measured[at] ?? 0n,
        shared: consumption.shared[at] ?? 0n,
        generation: generation.measured[at] ?? 0n,
      },
    );
    return shared === expected || shared - 1n === expected;
  };
  return side.filter((point, i) => !point.shared.every((_, at) => isRight(point, i, at)));
}

/** The remaining points whose shares do not follow from the key. */
export const listFalseShares = (sums: FrozenSums, points: readonly FrozenPoint[]): FrozenPoint[] =>
  DIRECTIONS.flatMap((direction) =>
    listFalseOfSide(
      sums,
      points.filter((point) => point.direction === direction),
    ),
  );

/** Whether the remaining points exceed the sums, which would hide a negative value. */
export const exceedsSums = (sums: FrozenSums, points: readonly FrozenPoint[]): boolean =>
  DIRECTIONS.some((direction) => {
    const side = points.filter((point) => point.direction === direction);
    return (['measured', 'shared'] as const).some((field) =>
      sums[direction][field].some((sum, at) => sumAt(side, field, at) > sum),
    );
  });
