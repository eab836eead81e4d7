// Checks the weights on a roster against the home's proved credit and record (confirmation 9.1).
// A node proves only recent states, so the home bounds its weight by those before and after.
import { findRosterIndex, type Roster } from '../../../core/src/countersigning.js';
import { type VerificationRecord, weightOf } from '../../../core/src/draw.js';
import type { AccountId } from '../../../core/src/ids.js';

/** Full credit and a perfect record come close to this, in ppm. */
const MAX_WEIGHT = 1_000_000;

/** The home's credit and record in one proved state. */
export interface OwnRecord extends VerificationRecord {
  /** The number of periods that were settled by then. */
  readonly tallies: bigint;
}

export interface RecordsAround {
  /** Of the last state that the home saw before the roster; absent after a restart. */
  readonly before: OwnRecord | undefined;
  readonly after: OwnRecord;
  /** Every household on a roster has at least this credit. */
  readonly minCredit: number;
}

/** Weights are in ppm. */
export interface WrongWeight {
  readonly subject: 'own' | 'other';
  readonly found: number;
  /** The least for the home's own weight, and the most for another. */
  readonly limit: number;
}

/** The least weight that the rules can have given the home between the two states. */
export function computeLeastWeight({ before, after, minCredit }: RecordsAround): number {
  // Over two settlements, the credit can have fallen and risen again unseen.
  const isClose = before !== undefined && after.tallies - before.tallies <= 1n;
  const credit = isClose ? Math.min(before.credit, after.credit) : minCredit;
  // The day's first countersignature may have counted since the roster was fixed. If the record
  // shows none, it may have been lost when both counts were halved.
  const { correct, wrong } = after;
  const unsigned =
    correct > 0
      ? { credit, correct: correct - 1, wrong }
      : { credit, correct, wrong: wrong > 0 ? 2 * wrong + 1 : 0 };
  const earlier = before ? [{ credit, correct: before.correct, wrong: before.wrong }] : [];
  return Math.min(...[unsigned, ...earlier].map(weightOf));
}

export function findWrongWeight(
  roster: Roster,
  account: AccountId,
  records: RecordsAround,
): WrongWeight | undefined {
  const found = roster.candidates[findRosterIndex(roster, account)]?.weight;
  const limit = computeLeastWeight(records);
  if (found !== undefined && found < limit) return { subject: 'own', found, limit };
  const heaviest = Math.max(...roster.candidates.map(({ weight }) => weight));
  return heaviest > MAX_WEIGHT
    ? { subject: 'other', found: heaviest, limit: MAX_WEIGHT }
    : undefined;
}
