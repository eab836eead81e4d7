// Compares the shares that the DSO booked with those that a run bills (docs/operators/sharing.md).
// A supplier bills whatever the DSO did not book as shared, so a member who is billed more than
// that pays twice.
import { largest, magnitude, sumOf } from '../../../core/src/amount.js';
import {
  allocateUnrounded,
  applyFactor,
  computeSumRounding,
  DSO_ROUNDING_MICRO_KWH,
} from '../../../market/src/sharing/allocate.js';
import { formatDay } from '../../../market/src/sharing/dates.js';
import type { PointShares, SharingKey } from '../../../market/src/sharing/model.js';
import type { Quantity } from '../../../formats/src/intervals/series.js';
import type { Member } from '../register/members.js';
import type { PointName } from '../register/points.js';
import type { DayValues } from '../register/values.js';
import type { DifferingShare, FrozenPoint, HeldPoint } from './frozen.js';
import type { DifferenceCause, ShareDifference } from '../invoices/rehearsal.js';

export type LookUpValues = (point: PointName, quantity: Quantity) => DayValues | undefined;

/** What the DSO booked for a point on one day. A producer's share can follow from its surplus. */
export function findBookedShares(
  point: Pick<HeldPoint, 'id' | 'direction' | 'factorPpm' | 'metered'>,
  lookUp: LookUpValues,
): DayValues | undefined {
  const shared = lookUp(point, 'shared');
  if (shared !== undefined || point.direction === 'consumption') return shared;
  const surplus = lookUp(point, 'surplus');
  if (surplus === undefined) return undefined;
  const microKwh = surplus.microKwh.map((left, at) =>
    largest(applyFactor(point.metered[at] ?? 0n, point.factorPpm) - left, 0n),
  );
  return { ...surplus, microKwh };
}

type Tally = { -readonly [Field in keyof ShareDifference]: ShareDifference[Field] };

export interface ComparedDay {
  /** With the shares that stand billed after the run. */
  readonly points: readonly FrozenPoint[];
  readonly lookUp: LookUpValues;
  /** The key of the run that bills the day. A point's key may be its fallback key. */
  readonly runKey: SharingKey;
  /** Present if an earlier run closed the day. */
  readonly closed?: {
    readonly erasedPoints: number;
    readonly listAccepted: (point: FrozenPoint) => readonly DifferingShare[];
  };
}

function findCause({ key }: FrozenPoint, { runKey, closed }: ComparedDay): DifferenceCause {
  if (key === 'as-delivered') return 'adjusted';
  if (runKey === 'as-delivered') return 'incomplete';
  if (closed === undefined) return 'otherKey';
  return closed.erasedPoints > 0 ? 'erased' : 'closedKey';
}

function removeAccepted(
  shares: readonly DifferingShare[],
  accepted: readonly DifferingShare[],
): DifferingShare[] {
  const known = new Set(accepted.map((share) => share.join()));
  return shares.filter((share) => !known.has(share.join()));
}

/**
 * Returns how far our rounding to the resolution has moved a point's share from what the key gives.
 * Without the erased members' values, only the sum of all steps bounds it.
 */
function measureRounding({ points, closed }: ComparedDay): (i: number, at: number) => bigint {
  const { key, resolution } = points[0] ?? {};
  if (key === undefined || key === 'as-delivered' || resolution === undefined) return () => 0n;
  if (closed !== undefined && closed.erasedPoints > 0) {
    const steps = sumOf(points.map((point) => point.resolution ?? 0n));
    return () => steps + BigInt(closed.erasedPoints) * resolution;
  }
  let exact: readonly PointShares[] | undefined;
  return (i, at) => {
    exact ??= allocateUnrounded(key, points);
    return magnitude((exact[i]?.shared[at] ?? 0n) - (points[i]?.shared[at] ?? 0n));
  };
}

/** Compares days in order of time. */
export class ShareComparison {
  readonly #members: ReadonlyMap<number, Member>;
  readonly #tallies = new Map<string, Tally>();

  constructor(members: ReadonlyMap<number, Member>) {
    this.#members = members;
  }

  /** Returns the differences of each point that has any, without those accepted earlier. */
  addDay(day: ComparedDay): Map<FrozenPoint, DifferingShare[]> {
    const { points, lookUp, closed } = day;
    const booked = points.map((point) => findBookedShares(point, lookUp));
    // The figures of erased members are gone, but their rounding is still part of the sums.
    const erased = Array.from({ length: closed?.erasedPoints ?? 0 }, () =>
      points[0]?.shared.map(() => DSO_ROUNDING_MICRO_KWH),
    );
    const sumRounding = computeSumRounding([...booked.map((one) => one?.microKwh), ...erased]);
    const findRounding = measureRounding(day);
    const found = new Map<FrozenPoint, DifferingShare[]>();
    for (const [i, point] of points.entries()) {
      const values = booked[i];
      if (values === undefined) continue;
      const dependsOnSum = point.direction === 'generation' || point.key === 'as-delivered';
      let [billedSum, bookedSum] = [0n, 0n];
      let differing: DifferingShare[] = [];
      for (const [at, bookedMicroKwh] of values.microKwh.entries()) {
        if (values.qualities[at] === undefined) continue;
        const billedMicroKwh = point.shared[at] ?? 0n;
        billedSum += billedMicroKwh;
        bookedSum += bookedMicroKwh;
        const rounding = dependsOnSum ? (sumRounding[at] as bigint) : DSO_ROUNDING_MICRO_KWH;
        const excess = magnitude(billedMicroKwh - bookedMicroKwh) - rounding;
        if (excess > 0n && excess > findRounding(i, at))
          differing.push([BigInt(at), billedMicroKwh, bookedMicroKwh]);
      }
      if (closed !== undefined && differing.length > 0)
        differing = removeAccepted(differing, closed.listAccepted(point));
      if (closed !== undefined && differing.length === 0) continue;
      const tally = this.#openTally(point, day);
      tally.billedMicroKwh += billedSum;
      tally.bookedMicroKwh += bookedSum;
      if (differing.length === 0) continue;
      tally.intervals += differing.length;
      tally.to = formatDay(point.day);
      tally.from ||= tally.to;
      found.set(point, differing);
    }
    return found;
  }

  /** The largest difference comes first. */
  list(): ShareDifference[] {
    const measure = (one: Tally): bigint => magnitude(one.billedMicroKwh - one.bookedMicroKwh);
    return [...this.#tallies.values()]
      .filter(({ intervals }) => intervals > 0)
      .sort((a, b) => Number(measure(b) - measure(a)));
  }

  #openTally(point: FrozenPoint, day: ComparedDay): Tally {
    const { member, direction } = point;
    const [cause, isClosed] = [findCause(point, day), day.closed !== undefined];
    const { number, name } = this.#members.get(member) as Member;
    const id = `${direction} ${member} ${cause} ${isClosed}`;
    const tally = this.#tallies.get(id) ?? {
      member: number,
      name,
      direction,
      cause,
      isClosed,
      billedMicroKwh: 0n,
      bookedMicroKwh: 0n,
      intervals: 0,
      from: '',
      to: '',
    };
    this.#tallies.set(id, tally);
    return tally;
  }
}
