// What a billing run would issue, as each kind of market reports it to the preview.
import type { Direction } from '../../../market/src/sharing/model.js';
import type { Explanation } from '../../../messages/src/explanation.js';
import type { Issued } from './issue.js';

export type FindingKind =
  'gap' | 'provisional' | 'partial' | 'exposed' | 'finer' | 'unreconciled' | 'recomputed';

/**
 * `adjusted`: the DSO's shares do not add up. `incomplete`: the fallback key stands in for them.
 * `otherKey`, `closedKey`: the key is not the DSO's, on open days and on closed ones.
 * `erased`: as `closedKey`, on days that count an erased member's values as they were billed.
 */
export type DifferenceCause = 'adjusted' | 'incomplete' | 'otherKey' | 'closedKey' | 'erased';

/** One direction of a member who is billed other shares than the DSO booked. */
export interface ShareDifference {
  /** The member's number. */
  readonly member: string;
  readonly name: string;
  readonly direction: Direction;
  readonly cause: DifferenceCause;
  /** Whether it concerns days of earlier runs. */
  readonly isClosed: boolean;
  /** Both sums cover the intervals with a booked share; of closed days, only days that differ. */
  readonly billedMicroKwh: bigint;
  readonly bookedMicroKwh: bigint;
  /** How many values differ by more than rounding, and the first and last day that has one. */
  readonly intervals: number;
  readonly from: string;
  readonly to: string;
}

/** All that was found of one kind at one meter. */
export interface BillingFinding {
  /** `estimated` is of prepaid markets; docs/operators/sharing.md explains the others. */
  readonly kind: FindingKind | 'estimated' | 'zero' | 'totals' | 'unvalidated';
  /** The holder's `id` and name. `exposed`, `totals` and `unvalidated` have no holder or point. */
  readonly member: number | undefined;
  readonly name: string;
  readonly point: string;
  readonly direction: Direction | undefined;
  /** The first and the last day concerned. */
  readonly from: string;
  readonly to: string;
  readonly intervals: number;
  /** The details of `zero`, `totals` and `unvalidated`. */
  readonly text?: Explanation;
}

export interface Rehearsal {
  readonly firstDay: number;
  /** Earlier than the day asked for while that day is still to come. */
  readonly lastDay: number;
  /** Whether the days asked for have ended, and in a prepaid market are settled. */
  readonly isOver: boolean;
  readonly currency: string;
  readonly issued: readonly Issued[];
  readonly findings: readonly BillingFinding[];
  /** These three are of `sharing` markets. `doubts` name prices that look mistyped. */
  readonly doubts?: readonly Explanation[];
  readonly differences?: readonly ShareDifference[];
  /** The ids that the close would give to homes which are not in the register yet. */
  readonly newMembers: readonly number[];
}
