// sharingPoints and sharingDay: the commitments of a day, and the sums that they must add up to
// (market-sharing 3.4, 3.5).
import { least } from '../../../../core/src/amount.js';
import { equalBytes } from '../../../../core/src/bytes.js';
import type { ErrorCode } from '../../../../core/src/errors.js';
import {
  MAX_INTERVAL_MICRO_KWH,
  MAX_RUN_DAYS,
  MAX_SHARING_DAY,
  MAX_SHARING_PARTS,
} from '../../../../core/src/limits.js';
import { countParts, type DaySums, DIRECTIONS } from '../../../../core/src/sharing.js';
import {
  commitDaySums,
  isBlinding,
  sumCommitments,
} from '../../../../core/src/sharingCommitments.js';
import { CHAIN_HOUR_MS } from '../../../../core/src/time.js';
import type { BodyOf } from '../../../../core/src/tx.js';
import {
  type BooksContext,
  collectParts,
  createSharingRule,
  isAscending,
  limitWork,
} from './books.js';
import { formatPointGroup, SHARING_BOOKS, SHARING_DAYS, SHARING_POINTS } from './tables.js';

type Day = BodyOf<'sharingDay'>;

/** Until its day is accepted, a part replaces the one that was sent before. */
export const sharingPoints = createSharingRule<'sharingPoints'>((context, body) => {
  const { world } = context;
  const { market, run, day, direction, part, commitments } = body;
  if (day > MAX_SHARING_DAY || part >= MAX_SHARING_PARTS) return 'PARAM_RANGE';
  if (world.get(SHARING_DAYS, { market, day }) !== undefined) return 'ALREADY_PUBLISHED';
  if (commitments.length === 0 || !isAscending(commitments)) return 'BAD_PARTS';
  return limitWork(context, commitments.length, () => {
    const sum = sumCommitments(commitments);
    if (sum === undefined) return 'BAD_ENCODING';
    return () =>
      world.set(SHARING_POINTS, { market, day, direction, part }, { run, commitments, sum });
  });
});

/** Clock changes make a day up to two hours shorter or longer. */
const [SHORTEST_DAY_MS, LONGEST_DAY_MS] = [22n * CHAIN_HOUR_MS, 26n * CHAIN_HOUR_MS];

/** Every committed value stays below 2^63, far from the order of the group. */
const isInRange = (sums: DaySums): boolean =>
  [...sums.measured, ...sums.shared].every((sum) => sum <= MAX_INTERVAL_MICRO_KWH) &&
  [sums.fractionPpm, sums.rank, sums.factorPpm, sums.group].every((sum) => sum < 1n << 63n);

function checkForm({ market }: BooksContext, body: Day): ErrorCode | undefined {
  const sides = [body.consumption, body.generation];
  const intervals = body.consumption.measured.length;
  const dayMs = BigInt(intervals) * market.periodMs;
  if (body.day > MAX_SHARING_DAY || dayMs < SHORTEST_DAY_MS || dayMs > LONGEST_DAY_MS)
    return 'PARAM_RANGE';
  if (sides.some((side) => side.measured.length !== intervals || side.shared.length !== intervals))
    return 'PARAM_RANGE';
  if (!sides.every(({ blinding }) => isBlinding(blinding))) return 'BAD_ENCODING';
  return sides.every(isInRange) ? undefined : 'AMOUNT_RANGE';
}

const isBalanced = ({ key, consumption, generation }: Day): boolean =>
  consumption.shared.every((shared, i) => {
    const most = least(consumption.measured[i] ?? 0n, generation.measured[i] ?? 0n);
    return (
      shared === generation.shared[i] && (key === 'dynamic' ? shared === most : shared <= most)
    );
  });

/** The open run with this day. Its span must stay free, or the run could never be closed. */
function extendOpenRun({ world, books }: BooksContext, { market, run, day, consumption }: Day) {
  const open = books.open ?? { firstDay: day, lastDay: day, days: 0, sharedMicroKwh: 0n };
  const [firstDay, lastDay] = [Math.min(open.firstDay, day), Math.max(open.lastDay, day)];
  if (lastDay - firstDay >= MAX_RUN_DAYS) return undefined;
  for (let one = firstDay; one <= lastDay; one++)
    if ((world.get(SHARING_DAYS, { market, day: one })?.run ?? run) !== run) return undefined;
  const sharedMicroKwh = consumption.shared.reduce((sum, one) => sum + one, open.sharedMicroKwh);
  return { firstDay, lastDay, days: open.days + 1, sharedMicroKwh };
}

/** The sums of the parts of each direction; undefined unless the parts are complete and sorted. */
function collectPartSums({ world }: BooksContext, body: Day) {
  const { market, run, day } = body;
  const sides = [];
  for (const direction of DIRECTIONS) {
    const parts = collectParts(
      body[direction].count,
      (part) => world.get(SHARING_POINTS, { market, day, direction, part }),
      ({ commitments }) => commitments,
    );
    if (parts === undefined || parts.some((part) => part.run !== run)) return undefined;
    if (!isAscending(parts.flatMap(({ commitments }) => commitments))) return undefined;
    sides.push({ direction, sums: parts.map(({ sum }) => sum) });
  }
  return sides;
}

export const sharingDay = createSharingRule<'sharingDay'>((context, body) => {
  const { world, books } = context;
  const { market, run, day, key, consumption, generation } = body;
  if (world.get(SHARING_DAYS, { market, day }) !== undefined) return 'ALREADY_PUBLISHED';
  const refusal = checkForm(context, body);
  if (refusal !== undefined) return refusal;
  if (!isBalanced(body)) return 'NOT_BALANCED';
  const open = extendOpenRun(context, body);
  if (open === undefined) return 'OUT_OF_ORDER';
  const sides = collectPartSums(context, body);
  if (sides === undefined) return 'BAD_PARTS';
  const work = sides.reduce((sum, { sums }) => sum + sums.length, 4 * consumption.shared.length);
  return limitWork(context, work, () => {
    for (const { direction, sums } of sides) {
      const sum = sumCommitments(sums);
      const expected = commitDaySums({ day, direction, key }, body[direction]);
      if (sum === undefined || !equalBytes(sum, expected)) return 'SUM_MISMATCH';
    }
    return () => {
      // Left-over parts would otherwise pass for commitments that the sums include.
      for (const { key: at } of world.entries(SHARING_POINTS, formatPointGroup(body)))
        if (at.part >= countParts(body[at.direction].count)) world.delete(SHARING_POINTS, at);
      world.set(SHARING_DAYS, { market, day }, { run, key, consumption, generation });
      world.set(SHARING_BOOKS, market, { ...books, open });
    };
  });
});
