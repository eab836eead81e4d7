// Takes the boundary steps that are due at the time of a block, in order, up to the limits of a
// block (consensus 5a.1, 5a.2). The result is a function of the state, the time and the round.
import type { ChainMs } from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import type { Receipt } from '../../../core/src/block.js';
import { type Hash, sha256 } from '../../../core/src/hash.js';
import { encodeSystemTx, type SystemTx } from '../../../core/src/systemTx.js';
import { equalBytes } from '../../../core/src/bytes.js';
import { SHEETS_BOUNDARY_WORK } from '../../../core/src/limits.js';
import { supports } from '../../../core/src/rules.js';
import { type Chain, marketOf } from '../chain.js';
import { tallyArrivals } from '../confirmation/arrivals.js';
import { storePendingPool } from '../confirmation/itemise.js';
import { numberTally } from '../confirmation/tallies.js';
import { Ledger } from '../ledger/ledger.js';
import { CURSOR } from '../schema.js';
import { findLayout } from '../sheets/layout.js';
import { storeNextResults } from '../settlement/batches.js';
import { correctPeriod } from '../settlement/correct.js';
import type { World } from '../world.js';
import { hasPassed, nextDue } from './cursor.js';
import { expire } from './expire.js';
import { CHAIN } from '../mechanisms.js';
import { drawHouseholds } from '../verification/drawHouseholds.js';
import { AFTER_DELIVERY, beginVerifying, countVerified } from '../verification/deliveries.js';
import { markReading } from './marks.js';
import { dropUnopenedPeriod } from '../meters/unopened.js';
import {
  done,
  type Due,
  periodKey,
  type StepContext,
  stepNumber,
  type StepResult,
} from './step.js';
import { catchFault, Fault } from '../containment/fault.js';
import { collectLines, type Supervisor } from '../containment/supervisor.js';
import { isParked } from '../parking/hold.js';
import { advanceRetry, computeRetryTerms, parkPeriod } from '../parking/park.js';
import { PARKED, UNWOUND } from '../parking/tables.js';
import { correctUnwound, unwindPeriod } from '../parking/unwind.js';

export interface BoundaryRun {
  /** Canonical bytes of each system transaction, in order. */
  readonly systemTxs: readonly Uint8Array[];
  readonly receipts: readonly Receipt[];
  /** Steps are left over: the block carries no ordinary transactions. */
  readonly leftOver: boolean;
  /** The steps that the block parks. */
  readonly parked: readonly ParkedStep[];
}

export interface ParkedStep {
  readonly due: Due;
  /** What the step threw on this node; undefined where it succeeded here, or was not tried. */
  readonly fault: Fault | undefined;
  /** The step was tried on this node and did not fail. */
  readonly succeedsHere: boolean;
}

export interface BoundaryLimits {
  readonly maxSteps: number;
  readonly maxWork: number;
}

export interface BoundaryRequest {
  /** The beacon of the parent block. */
  readonly beacon: Hash;
  readonly parentMs: ChainMs;
  readonly timeMs: ChainMs;
  readonly limits: BoundaryLimits;
  /** System transactions of a received block, whose marks are obeyed. Absent: a block is built. */
  readonly given?: readonly Uint8Array[] | undefined;
  /** Tries the steps that are marked as parked, to learn whether they fail on this node. */
  readonly triesMarked?: boolean | undefined;
}

/** Work of a parked step, the same on every node however far the step got. */
const PARKED_WORK = 1;

export function runBoundaries(
  supervisor: Supervisor,
  chain: Chain,
  request: BoundaryRequest,
): BoundaryRun {
  const { parentMs, timeMs, limits } = request;
  const systemTxs: Uint8Array[] = [];
  const receipts: Receipt[] = [];
  const parked: ParkedStep[] = [];
  // With sheets a block ends after the step that reaches a lower limit, so none is done twice.
  const isShort =
    limits.maxWork > SHEETS_BOUNDARY_WORK && findLayout(supervisor.world) === 'sheets';
  const maxWork = isShort ? SHEETS_BOUNDARY_WORK : limits.maxWork;
  let work = 0;
  for (;;) {
    const due = nextDue(supervisor.world, chain, { parentMs, upTo: timeMs });
    if (due === undefined) return { systemTxs, receipts, parked, leftOver: false };
    const index = systemTxs.length;
    const room = index === 0 || isShort ? undefined : maxWork - work;
    const isFull = index >= limits.maxSteps || work >= maxWork;
    const at = { supervisor, chain, due, timeMs, beacon: request.beacon };
    const taken = isFull ? undefined : takeOrPark(at, request, { index, room });
    if (taken === undefined) return { systemTxs, receipts, parked, leftOver: true };
    systemTxs.push(taken.bytes);
    work += taken.work;
    if (taken.receipt !== undefined) receipts.push(taken.receipt);
    if (taken.parked !== undefined) parked.push(taken.parked);
  }
}

interface StepAt {
  readonly supervisor: Supervisor;
  readonly chain: Chain;
  readonly due: Due;
  readonly timeMs: ChainMs;
  readonly beacon: Hash;
}

interface Taken {
  readonly bytes: Uint8Array;
  readonly work: number;
  readonly receipt: Receipt | undefined;
  readonly parked?: ParkedStep;
}

/** The proposer parks a step that throws; other nodes obey the block's mark (consensus 5b.3). */
function takeOrPark(
  at: StepAt,
  { given, triesMarked }: BoundaryRequest,
  { index, room }: { readonly index: number; readonly room: number | undefined },
): Taken | undefined {
  const mayPark = supports(at.chain.version, 'parksSteps');
  const bytes = given?.[index];
  if (mayPark && bytes !== undefined && equalBytes(bytes, encodeStep(at, 'parked'))) {
    const fault = triesMarked === true ? simulateStep(at) : undefined;
    return park(at, { fault, succeedsHere: triesMarked === true && fault === undefined });
  }
  try {
    return tryStep(at, room);
  } catch (cause) {
    const parks = mayPark && given === undefined && at.supervisor.options.checksUnits;
    if (parks && cause instanceof Fault) return park(at, { fault: cause, succeedsHere: false });
    throw cause;
  }
}

/** Runs a step with all checks and undoes it; returns its fault, if it has one. */
function simulateStep(at: StepAt): Fault | undefined {
  const { supervisor, due } = at;
  return catchFault(() =>
    supervisor.world.attempt(() => {
      supervisor.run({ kind: 'step', due }, () => takeStep(at), true);
      return false;
    }),
  );
}

function park(at: StepAt, outcome: Omit<ParkedStep, 'due'>): Taken {
  const { world } = at.supervisor;
  if (!isParked(world, at.due)) moveCursor(world, at.due, false);
  parkPeriod(world, at);
  const bytes = encodeStep(at, 'parked');
  const receipt = { id: sha256(bytes), code: 'PERIOD_PARKED', lines: [] };
  return { bytes, work: PARKED_WORK, receipt, parked: { due: at.due, ...outcome } };
}

/**
 * The step, or undefined where its work would pass the room that is left: only its execution tells
 * how much it is. The first step of a block has no limit.
 */
function tryStep(at: StepAt, room: number | undefined): Taken | undefined {
  const { supervisor, due } = at;
  let taken: Taken | undefined;
  const fits = supervisor.world.attempt(() => {
    const { checksUnits } = supervisor.options;
    taken = supervisor.run({ kind: 'step', due }, () => takeStep(at), checksUnits);
    return room === undefined || taken.work <= room;
  });
  return fits ? taken : undefined;
}

function encodeStep({ chain, due }: StepAt, tag: SystemTx['tag']): Uint8Array {
  const { market, period, part } = due;
  const step = stepNumber(due.step, due.biddingRound);
  return encodeSystemTx({ tag, chainId: chain.chainId, market, period, step, part });
}

function moveCursor(world: World, due: Due, unfinished: boolean): void {
  const { timeMs, market, period, part } = due;
  const step = stepNumber(due.step, due.biddingRound);
  world.set(CURSOR, '', { timeMs, market, period, step, part, unfinished });
}

function takeStep(at: StepAt): Taken {
  const { supervisor, chain, due, timeMs } = at;
  const { world } = supervisor;
  const bytes = encodeStep(at, 'system');
  const id = sha256(bytes);
  const ledger = new Ledger(world, chain, { market: due.market, period: due.period, id });
  const context: StepContext = { world, chain, ledger, due, timeMs };
  const parked = world.get(PARKED, periodKey(context));
  let result: StepResult;
  if (parked === undefined) {
    result = perform(context, at.beacon);
    moveCursor(world, due, result.unfinished);
  } else if (due.step === 'unwind') result = unwindPeriod(context, parked);
  else {
    const retried = { ...context, ...computeRetryTerms(parked, due), retriedMs: timeMs };
    result = perform(retried, at.beacon);
    advanceRetry(context, result);
    // Otherwise the step would be due once more after the period is released.
    if (!hasPassed(world, due)) moveCursor(world, due, false);
  }
  const silent = due.step === 'markReading' || due.step === 'markReveal';
  const lines = collectLines(ledger);
  return { bytes, work: result.work, receipt: silent ? undefined : { id, code: 'OK', lines } };
}

function perform(context: StepContext, beacon: Hash): StepResult {
  const { due, chain } = context;
  if (due.step === 'expire') return expire(context);
  if (dropUnopenedPeriod(context)) return done(1);
  const market = present(marketOf(chain, due.market, due.period), 'a due step has its market');
  const step = { market, ...context };
  if (due.step === 'markReading')
    return done(markReading(step).work + drawHouseholds(step, beacon));
  const { steps, settle, again } = CHAIN[market.mechanism];
  if (due.step === 'correct' && step.world.get(UNWOUND, periodKey(step)) !== undefined)
    return correctUnwound(step);
  if (due.step === 'correct') return correctPeriod(step, again);
  if (due.step === 'reviewed' && due.biddingRound === AFTER_DELIVERY) return countVerified(step);
  if (due.step !== 'settle')
    return present(steps[due.step], 'a due step is one of its mechanism')(step);
  const result = storePendingPool(step) ?? storeNextResults(step) ?? settle(step);
  if (result.unfinished) return result;
  beginVerifying(step);
  const work = result.work + tallyArrivals(step);
  numberTally(step);
  return { ...result, work };
}
