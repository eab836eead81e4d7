// Compares the shares that the DSO booked with those that a run bills (docs/operators/sharing.md).
// A supplier bills whatever the DSO did not book as shared, so a member who is billed more than
// that pays twice.
import { largest, magnitude } from '../../../core/src/amount.js';
import {
  applyFactor,
  computeSumRounding,
  DSO_ROUNDING_MICRO_KWH,
} from '../../../market/src/sharing/allocate.js';
import { formatDay } from '../../../market/src/sharing/dates.js';
import type { Direction } from '../../../market/src/sharing/model.js';
import type { Quantity } from '../intervals/series.js';
import type { Member } from '../register/members.js';
import type { PointName } from '../register/points.js';
import type { DayValues } from '../register/values.js';
import type { FrozenPoint, HeldPoint } from './frozen.js';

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

/** One direction of a member who is billed other shares than the DSO booked. */
export interface ShareDifference {
  /** The member's number. */
  readonly member: string;
  readonly name: string;
  readonly direction: Direction;
  /** Both sums cover the run's intervals for which the DSO delivered a share. */
  readonly billedMicroKwh: bigint;
  readonly bookedMicroKwh: bigint;
  /** How many values differ by more than rounding, and the first and last day that has one. */
  readonly intervals: number;
  readonly from: string;
  readonly to: string;
  /** The DSO's shares were billed, but had to be adjusted because they do not add up. */
  readonly isAdjusted: boolean;
}

type Tally = { -readonly [Field in keyof ShareDifference]: ShareDifference[Field] };

/** Compares the days of a run in order of time. */
export class ShareComparison {
  readonly #members: ReadonlyMap<number, Member>;
  readonly #tallies = new Map<string, Tally>();

  constructor(members: ReadonlyMap<number, Member>) {
    this.#members = members;
  }

  addDay(points: readonly FrozenPoint[], lookUp: LookUpValues): void {
    const booked = points.map((point) => findBookedShares(point, lookUp));
    const sumRounding = computeSumRounding(booked.map((values) => values?.microKwh));
    for (const [i, point] of points.entries()) {
      const values = booked[i];
      if (values === undefined) continue;
      const tally = this.#openTally(point);
      const dependsOnSum = point.direction === 'generation' || point.key === 'as-delivered';
      for (const [at, bookedMicroKwh] of values.microKwh.entries()) {
        if (values.qualities[at] === undefined) continue;
        const billedMicroKwh = point.shared[at] ?? 0n;
        tally.billedMicroKwh += billedMicroKwh;
        tally.bookedMicroKwh += bookedMicroKwh;
        const rounding = dependsOnSum ? (sumRounding[at] as bigint) : DSO_ROUNDING_MICRO_KWH;
        if (magnitude(billedMicroKwh - bookedMicroKwh) <= rounding) continue;
        tally.intervals++;
        tally.isAdjusted = point.key === 'as-delivered';
        tally.to = formatDay(point.day);
        tally.from ||= tally.to;
      }
    }
  }

  /** The largest difference comes first. */
  list(): ShareDifference[] {
    const measure = (one: Tally): bigint => magnitude(one.billedMicroKwh - one.bookedMicroKwh);
    return [...this.#tallies.values()]
      .filter(({ intervals }) => intervals > 0)
      .sort((a, b) => Number(measure(b) - measure(a)));
  }

  #openTally({ member, direction }: FrozenPoint): Tally {
    const { number, name } = this.#members.get(member) as Member;
    const id = `${direction} ${member}`;
    const tally = this.#tallies.get(id) ?? {
      member: number,
      name,
      direction,
      billedMicroKwh: 0n,
      bookedMicroKwh: 0n,
      intervals: 0,
      from: '',
      to: '',
      isAdjusted: false,
    };
    this.#tallies.set(id, tally);
    return tally;
  }
}
