// Checks that a chain has kept its least notice (consensus 8.5q). Whatever a home finds changed was
// approved after its last snapshot, so it cannot apply before that time plus the notice. No date of
// approval is needed, and a centre could forge one anyway.
import { least } from '../../../core/src/amount.js';
import { canCostMoney, findEarliestStartMs } from '../../../core/src/leastNotice.js';
import type { Leaves } from '../../../rpc/src/methods/read.js';
import { readLeastNotice } from '../../../state/src/changes/leastNotice.js';
import type { Difference } from '../audit/difference.js';
import {
  concerns,
  findSchedule,
  findTerms,
  listTurningPoints,
  readSchedules,
  type Schedule,
  type TermsSnapshot,
} from './snapshot.js';

/** What the home had proved at `seenMs`, while its meter was in `market`. */
export interface NoticeInput extends Pick<TermsSnapshot, 'market' | 'schedules' | 'notice'> {
  readonly seenMs: bigint;
}

/** What was to apply at `timeMs`, and what a withdrawal since `seenMs` could have left in force. */
const listAllowed = (old: Schedule, seenMs: bigint, timeMs: bigint) => [
  findTerms(old, least(seenMs, timeMs)),
  ...old.filter(({ fromMs }) => fromMs > seenMs && fromMs <= timeMs),
];

export function checkNotice(leaves: Leaves, known: NoticeInput): Difference[] {
  const { read, chain, timeMs: nowMs } = leaves;
  const { seenMs } = known;
  const promisedMs = findEarliestStartMs(known.notice, seenMs);
  // A chain without a notice has promised nothing, and after a clock repair no date compares.
  if (promisedMs === seenMs || nowMs < seenMs) return [];

  const schedules = readSchedules(leaves);
  const surprises = known.schedules
    .filter(([{ market }]) => concerns(market, known.market))
    .flatMap((old) => {
      const next = findSchedule(schedules, old[0].market.id) ?? old;
      const isSurprise = (timeMs: bigint): boolean =>
        listAllowed(old, seenMs, timeMs).every(({ market }) =>
          canCostMoney(market, findTerms(next, timeMs).market),
        );
      return listTurningPoints(old, next, nowMs).filter((ms) => ms < promisedMs && isSurprise(ms));
    });
  const earliestMs = findEarliestStartMs(readLeastNotice({ world: { get: read }, chain }), nowMs);
  if (earliestMs < promisedMs) surprises.push(earliestMs);

  const [startMs] = surprises;
  if (startMs === undefined) return [];
  const found = BigInt(surprises.length);
  return [{ subject: 'shortNotice', expected: 0n, found, startMs, isByOwnNotes: true }];
}
