// Erased members still count in the others' shares of a closed day (docs/operators/sharing.md). For
// each direction, one stand-in takes what the day's sums hold beyond the remaining points. It
// exists only in memory.
import { largest, least, PPM, sumOf } from '../../../core/src/amount.js';
import { DIRECTIONS } from '../../../core/src/sharing.js';
import { COARSEST_RESOLUTION, computeMeasured } from '../../../market/src/sharing/allocate.js';
import type { Direction } from '../../../market/src/sharing/model.js';
import type { FrozenPoint, FrozenSums } from './frozen.js';

/** `remaining` are the points of that version of the day. */
export function createStandIns(
  day: number,
  sums: FrozenSums,
  remaining: readonly FrozenPoint[],
): FrozenPoint[] {
  return DIRECTIONS.flatMap((direction) => {
    const side = remaining.filter((point) => point.direction === direction);
    const all = sums[direction];
    const count = all.count - side.length;
    if (count <= 0) return [];
    const subtract = (field: 'measured' | 'shared'): bigint[] =>
      all[field].map((sum, i) => largest(sum - sumOf(side.map((one) => one[field][i] ?? 0n)), 0n));
    const measured = subtract('measured');
    const ranks = Number(all.rank) - side.reduce((sum, { rank }) => sum + rank, 0);
    return {
      id: '',
      member: 0,
      day,
      direction,
      key: sums.key,
      group: 0,
      factorPpm: PPM,
      fractionPpm: all.fractionPpm - sumOf(side.map((one) => one.fractionPpm)),
      rank: Math.round(ranks / count),
      metered: measured,
      measured,
      shared: subtract('shared'),
      blinding: new Uint8Array(0),
    };
  });
}

/** One direction of one interval. */
interface Side {
  /** Of the remaining points. */
  readonly measured: bigint;
  readonly delivered: bigint;
  /** What the stand-in measured, and its share so far. */
  readonly erased: { readonly measured: bigint; readonly shared: bigint } | undefined;
}

type Interval = Readonly<Record<Direction, Side>>;

function openSide(points: readonly FrozenPoint[], direction: Direction): (at: number) => Side {
  const side = points.filter((point) => point.direction === direction);
  const standIn = side.find(({ member }) => member === 0);
  const remaining = side.flatMap((point) =>
    point === standIn ? [] : { ...point, measured: computeMeasured(point, 'as-delivered') },
  );
  return (at) => ({
    measured: sumOf(remaining.map(({ measured }) => measured[at] ?? 0n)),
    delivered: sumOf(
      remaining.map(({ measured, delivered }) =>
        direction === 'generation'
          ? least(delivered?.[at] ?? 0n, measured[at] ?? 0n)
          : (delivered?.[at] ?? 0n),
      ),
    ),
    erased: standIn && { measured: standIn.measured[at] ?? 0n, shared: standIn.shared[at] ?? 0n },
  });
}

/** Both directions share the same energy, so the erased consumers got what the others did not. */
function deriveErasedUse({ consumption, generation }: Interval): bigint {
  const left = generation.delivered - consumption.delivered;
  const withErased = left + (generation.erased?.shared ?? 0n);
  return largest(0n, largest(left, least(withErased, consumption.erased?.measured ?? 0n)));
}

/**
 * Without figures for the producers, the DSO is taken to go on as the billed sums show: it shares
 * all that can be shared, or else gives each consumer a fixed part of the generation.
 */
function estimateErasedUse({ consumption, generation }: Interval, sums: FrozenSums, at: number) {
  const { measured = 0n, shared = 0n } = consumption.erased ?? {};
  const generated = generation.measured + (generation.erased?.measured ?? 0n);
  const left = largest(0n, generated - consumption.delivered);
  const [billedUse = 0n, billedGeneration = 0n] = DIRECTIONS.map((one) => sums[one].measured[at]);
  const rounding = COARSEST_RESOLUTION * BigInt(sums.consumption.count);
  const unshared = least(billedUse, billedGeneration) - (sums.consumption.shared[at] ?? 0n);
  if (unshared > rounding)
    return least(left, least(measured, (shared * generated) / billedGeneration));
  const isScarce = consumption.measured - consumption.delivered > rounding;
  return isScarce ? left : least(left, measured);
}

/**
 * Under `as-delivered`, gives the stand-ins among `points` the figures with which those of the
 * others add up. A correction may have raised or lowered an erased member's share, and the register
 * keeps nothing of that. `sums` are those that stand billed.
 */
export function balanceStandIns(points: readonly FrozenPoint[], sums: FrozenSums): FrozenPoint[] {
  if (points.every(({ member }) => member !== 0)) return [...points];
  const hasFigures = points.every(
    ({ member, direction, delivered }) => member === 0 || direction === 'consumption' || delivered,
  );
  const [readUse, readGeneration] = [
    openSide(points, 'consumption'),
    openSide(points, 'generation'),
  ];
  const figures = sums.consumption.shared.map((_, at) => {
    const interval = { consumption: readUse(at), generation: readGeneration(at) };
    const use = hasFigures ? deriveErasedUse(interval) : estimateErasedUse(interval, sums, at);
    const consumption = interval.consumption.erased === undefined ? 0n : use;
    const covered = interval.generation[hasFigures ? 'delivered' : 'measured'];
    const generation = largest(0n, interval.consumption.delivered + consumption - covered);
    return { consumption, generation };
  });
  return points.map((point) => {
    if (point.member !== 0) return point;
    const shares = figures.map((figure) => figure[point.direction]);
    const metered = point.metered.map((value, at) => largest(value, shares[at] ?? 0n));
    // Producers without figures are credited pro rata, and so is their stand-in.
    const isProRata = point.direction === 'generation' && !hasFigures;
    return { ...point, metered, delivered: isProRata ? undefined : shares };
  });
}
