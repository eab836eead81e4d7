// What a billing run would issue, as each kind of market reports it to the preview.
import type { Direction } from '../../../market/src/sharing/model.js';
import type { FindingKind } from '../sharing/days.js';
import type { ShareDifference } from '../sharing/dsoShares.js';
import type { Issued } from './issue.js';

/** All that was found of one kind at one meter. */
export interface BillingFinding {
  /** `estimated` is of prepaid markets; docs/operators/sharing.md explains the others. */
  readonly kind: FindingKind | 'estimated';
  /** The holder's `id` and name. `exposed` has no holder and no point. */
  readonly member: number | undefined;
  readonly name: string;
  readonly point: string;
  readonly direction: Direction | undefined;
  /** The first and the last day concerned. */
  readonly from: string;
  readonly to: string;
  readonly intervals: number;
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
  /** These two are of `sharing` markets. */
  readonly differences?: readonly ShareDifference[];
  readonly stopsAtDifference?: boolean;
  /** The ids that the close would give to homes which are not in the register yet. */
  readonly newMembers: readonly number[];
}
