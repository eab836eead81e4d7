// Which boundary step is due next (consensus 5a.1): after the cursor, in the order (time, market,
// delivery period, step, part), up to a time. Periods where nothing is at stake are passed over by
// arithmetic: they have no record (consensus 5a.6f).
import { type ChainMs, largest, type PeriodIndex } from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { supports } from '../../../core/src/rules.js';
import { type Chain, marketOf } from '../chain.js';
import {
  CURSOR,
  type CursorRecord,
  ENROLLED,
  EXPIRE_EVERY_MS,
  type PeriodKey,
  type PeriodRecord,
  PERIODS,
  REPLAY,
} from '../schema.js';
import { CHANGES } from '../changes/tables.js';
import { verificationsDue } from '../verification/deliveries.js';
import { OFFER_ENDS } from '../points/tables.js';
import { listCorrections } from '../settlement/queue.js';
import type { Table } from '../table.js';
import { readerOf, type World } from '../world.js';
import { receiptsDue, waitsForReceipt } from '../markets/reputation/later.js';
import { limitRounds } from '../markets/reputation/rounds.js';
import { type Due, type StepName, stepNumber, stepOf } from './step.js';
import { periodTimes } from './timing.js';
import { isParked } from '../parking/hold.js';
import { PARKED, UNWOUND } from '../parking/tables.js';
import { scheduleOf } from '../schedules.js';
import { needsSettlement } from '../ties/retention.js';
import { readRetention } from '../retention/expiry.js';
import { CHAIN_DAY_MS } from '../../../core/src/time.js';

/** Periods back from now for which an outage moves the reading deadline (docs/decisions/0004). */
const OUTAGE_PERIODS = 96n;

/** Periods that `findNextInRun` tries before all records are searched. It changes no result. */
const RUN_LOOKAHEAD_PERIODS = 96n;

export const cursorOf = (world: World): CursorRecord =>
  present(world.get(CURSOR, ''), 'the cursor is there from genesis');

function compareDue(a: Due, b: Due): number {
  if (a.timeMs !== b.timeMs) return a.timeMs < b.timeMs ? -1 : 1;
  if (a.market !== b.market) return a.market < b.market ? -1 : 1;
  if (a.period !== b.period) return a.period < b.period ? -1 : 1;
  return stepNumber(a.step, a.biddingRound) - stepNumber(b.step, b.biddingRound);
}

/** Times between the block before and the one that is made. */
export interface BlockSpan {
  readonly parentMs: ChainMs;
  readonly upTo: ChainMs;
}

/** The next step with a time up to `upTo`, or undefined. */
export function nextDue(
  world: World,
  chain: Chain,
  { parentMs, upTo }: BlockSpan,
): Due | undefined {
  const cursor = cursorOf(world);
  const at = asDue(cursor);
  if (cursor.unfinished) return at && { ...at, part: cursor.part + 1 };
  const parked = world.entries(PARKED);
  let first: Due | undefined;
  const isHeld = (due: Due): boolean =>
    parked.length > 0 &&
    (due.step === 'expire' ? parked.some(({ key }) => key.market === '') : isParked(world, due));
  const isAhead = (due: Due): boolean =>
    due.timeMs >= cursor.timeMs && (at === undefined || compareDue(due, at) > 0);
  const consider = (due: Due | undefined): void => {
    if (due === undefined || due.timeMs > upTo || !isAhead(due) || isHeld(due)) return;
    if (first === undefined || compareDue(due, first) < 0) first = due;
  };
  const inRun = at && findNextInRun(world, { chain, at }, (due) => isAhead(due) && !isHeld(due));
  consider(inRun);
  for (const market of chain.markets) {
    for (const { key, value } of inRun === undefined ? world.entries(PERIODS, market.id) : []) {
      if (parked.length > 0 && isParked(world, key)) continue;
      for (const due of stepsOf(world, market, { key, record: value })) consider(due);
    }
    for (const due of receiptsDue(world, market)) consider(due);
    consider(nextMark(world, { chain, market }, { cursorMs: cursor.timeMs, upTo, isAhead }));
  }
  consider(nextExpire(world, cursor.timeMs, upTo));
  // Old periods must also leave the state when nobody sends a transaction (retention 3).
  if (supports(chain.version, 'retention') && readRetention({ world, chain }).nodeDays > 0)
    consider(createExpire((upTo - (upTo % CHAIN_DAY_MS)) / EXPIRE_EVERY_MS));
  consider(nextCorrection(world, parentMs));
  for (const due of verificationsDue(world)) consider(due);
  // Resumed steps come last, so that they can move the cursor without skipping another step.
  return first ?? findResumedStep(world, chain, upTo);
}

/**
 * The periods of a long silence are all settled at one late deadline. Steps of one time follow each
 * other by market and period, so after one of them the next is found by trying the periods behind
 * it. No other record can have an earlier step, and none needs to be read.
 */
function findNextInRun(
  world: World,
  { chain, at }: { readonly chain: Chain; readonly at: Due },
  mayRun: (due: Due) => boolean,
): Due | undefined {
  const market = at.step === 'settle' ? marketOf(chain, at.market) : undefined;
  if (market === undefined || at.timeMs <= periodTimes(market, at.period).settle) return undefined;
  for (let period: bigint = at.period; period <= at.period + RUN_LOOKAHEAD_PERIODS; period++) {
    const key = { market: market.id, period: period as PeriodIndex };
    const record = world.get(PERIODS, key);
    const [next] = (record === undefined ? [] : stepsOf(world, market, { key, record }))
      .filter((due) => due.timeMs === at.timeMs && mayRun(due))
      .sort(compareDue);
    if (next !== undefined) return next;
  }
  return undefined;
}

/** The next step of a parked period that the validators have voted on (consensus 5b.6, 5b.7). */
function findResumedStep(world: World, chain: Chain, upTo: ChainMs): Due | undefined {
  for (const { key, value } of world.entries(PARKED)) {
    const { status, part, dueMs: timeMs, unwinding } = value;
    if (status === 'retry')
      return { ...key, ...present(stepOf(value.step), 'a parked step'), part, timeMs };
    if (status !== 'unwind') continue;
    // Unwinding bills the registers, so it waits for the reading deadline.
    const market = marketOf(chain, key.market);
    const deadlineMs =
      world.get(PERIODS, key)?.settleAtMs ?? (market && periodTimes(market, key.period).settle);
    if ((deadlineMs ?? 0n) <= upTo)
      return { ...key, step: 'unwind', biddingRound: 1, part: unwinding?.part ?? 0, timeMs };
  }
  return undefined;
}

/** The first step of a parked period after `done` that is overdue at the time of a block. */
export function findMissedStep(
  {
    world,
    chain,
    timeMs,
  }: { readonly world: World; readonly chain: Chain; readonly timeMs: ChainMs },
  done: Due,
): Due | undefined {
  const key = { market: done.market, period: done.period };
  const market = marketOf(chain, key.market);
  if (market === undefined) return undefined;
  const record = world.get(PERIODS, key);
  const [missed] = [
    ...(record === undefined ? [] : stepsOf(world, market, { key, record })),
    ...receiptsDue(world, market),
    ...verificationsDue(world),
  ]
    .filter((due) => due.market === key.market && due.period === key.period)
    .filter((due) => compareDue(due, done) > 0 && due.timeMs <= timeMs)
    .sort(compareDue);
  return missed;
}

function asDue({ market, period, step, timeMs, part }: CursorRecord): Due | undefined {
  const named = stepOf(step);
  if (named === undefined) return undefined;
  return { market, period, step: named.step, biddingRound: named.biddingRound, timeMs, part };
}

/** Steps that a period with a record still has before it. */
function stepsOf(
  world: World,
  market: MarketConfig,
  { key, record: p }: { readonly key: PeriodKey; readonly record: PeriodRecord },
): readonly Due[] {
  const due = (step: StepName, timeMs: bigint, biddingRound = 1): Due => ({
    market: key.market,
    period: key.period,
    step,
    biddingRound,
    timeMs: timeMs as ChainMs,
    part: 0,
  });
  const steps = scheduleOf(limitRounds(readerOf(world), market, key.period), key.period)
    .steps.filter(({ isAtStake }) => isAtStake(p))
    .map(({ step, timeMs, biddingRound }) => due(step, timeMs, biddingRound));
  steps.push(due('markReading', periodTimes(market, key.period).markReading));
  // Orders are cleared in the period before delivery, so none is open when settle comes.
  if (needsSettlement(world, key, p)) steps.push(due('settle', p.settleAtMs));
  return steps;
}

/** Whether the cursor stands at the step or behind it. */
export function hasPassed(world: World, step: Omit<Due, 'part' | 'timeMs'> & { timeMs: bigint }) {
  const cursor = cursorOf(world);
  const at = asDue(cursor);
  const due: Due = { ...step, timeMs: step.timeMs as ChainMs, part: 0 };
  return at !== undefined && !cursor.unfinished && compareDue(due, at) <= 0;
}

interface Span {
  readonly cursorMs: ChainMs;
  readonly upTo: ChainMs;
  /** The cursor has not passed it. Steps of one time follow each other by market and period. */
  readonly isAhead: (due: Due) => boolean;
}

/** markReading of a period without a record, where a meter is enrolled. */
function nextMark(
  world: World,
  { chain, market }: { readonly chain: Chain; readonly market: MarketConfig },
  span: Span,
): Due | undefined {
  if ((world.get(ENROLLED, market.id)?.meters ?? 0) === 0) return undefined;
  const half = market.params.readingDeadlineMs / 2n;
  const newest = (span.upTo - half) / market.periodMs - 1n;
  const oldest = newest - OUTAGE_PERIODS + 1n;
  // One period earlier than the division says: the quotient of a negative number is cut upwards.
  const afterCursor = (span.cursorMs - half) / market.periodMs - 1n;
  for (let period = largest(largest(oldest, afterCursor), 0n); period <= newest; period++) {
    const key = { market: market.id, period: period as PeriodIndex };
    const timeMs = periodTimes(market, key.period).markReading as ChainMs;
    const due: Due = { step: 'markReading', biddingRound: 1, timeMs, part: 0, ...key };
    if (!span.isAhead(due) || world.get(PERIODS, key) !== undefined) continue;
    // Unwinding does not move the cursor, which may therefore still stand before this step.
    if (supports(chain.version, 'keepsUnwoundClosed') && world.get(UNWOUND, key)) continue;
    // Homes may have enrolled in a market that is still to open.
    if (marketOf(chain, market.id, key.period) !== undefined && !isParked(world, key)) return due;
  }
  return undefined;
}

/** correct, as soon as something waits that nothing holds (consensus 5a.1b). */
function nextCorrection(world: World, parentMs: ChainMs): Due | undefined {
  const timeMs = (parentMs + 1n) as ChainMs;
  for (const { market, period } of listCorrections(world)) {
    if (waitsForReceipt(world, { market, period }) || isParked(world, { market, period })) continue;
    return { market, period, step: 'correct', biddingRound: 1, timeMs, part: 0 };
  }
  return undefined;
}

/**
 * expire, where a transaction id has run out, or an offer of points or a change has ended. Quarter
 * hours without any are passed over.
 */
function nextExpire(world: World, cursorMs: ChainMs, upTo: ChainMs): Due | undefined {
  const now = upTo / EXPIRE_EVERY_MS;
  const [first, ...others] = [REPLAY, OFFER_ENDS, CHANGES].flatMap(
    (table) => world.oldGroups(table as Table<unknown, unknown>, now)[0] ?? [],
  );
  if (first === undefined) return undefined;
  const oldest = others.reduce((least, one) => (one < least ? one : least), first);
  return createExpire(largest(oldest, cursorMs / EXPIRE_EVERY_MS) + 1n);
}

function createExpire(period: bigint): Due {
  const timeMs = (period * EXPIRE_EVERY_MS) as ChainMs;
  return {
    market: '',
    period: period as PeriodIndex,
    step: 'expire',
    biddingRound: 1,
    timeMs,
    part: 0,
  };
}
