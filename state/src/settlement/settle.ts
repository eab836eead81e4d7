// settle: one delivery period, in the order of settlement 5, a barrier after each phase:
//   0 readings fixed; the whole period judged: what is due to everybody, credits (batches.ts)
//   1 contracts in the order of matching: energy money, wheeling and penalties out of the locks;
//     then the pairs of residual sharing
//   2 homes in ascending id: feed-in and shares of penalties, then the grid's bill and the fine;
//     labels made
//   3 trades: labels of clean energy moved, grants (left out where both are off)
//   4 homes: rewards out of the pool, locks released, arrears paid, the settlement line
// Markets differ in what they judge by, and what they pay for it. A call, whose energy is paid by
// contract, has the first two only with residual sharing (markets/call/settle.ts). Penalties
// rest in pool:reserve between 1 and 2; what nobody may share stays there (G7).
import { present } from '../../../core/src/assert.js';
import type { AccountId } from '../../../core/src/ids.js';
import { supports } from '../../../core/src/rules.js';
import { finishPart, settlingOf } from '../boundary/progress.js';
import { type MarketStep, PART_ACCOUNTS, periodKey, type StepResult } from '../boundary/step.js';
import type { MeteredAccount, Results } from '../boundary/tables.js';
import { hasCleanStep, produce } from '../certificates/clean.js';
import { payArrears, payOrOwe } from '../ledger/arrears.js';
import { CLOSED, PERIODS, type Settlement, SETTLEMENTS, type Settling } from '../schema.js';
import { findPeriodVersion } from '../versions/versions.js';
import { fixReadings, storeResults } from './batches.js';
import {
  charge,
  type Home,
  lineOf,
  nextHomes,
  noteBilledImport,
  orderKey,
  releasePosition,
  type Unpaid,
} from './homes.js';
import { moveClean } from './moveClean.js';
import { chargeFine, countDue, payReward, poolAtBarrier } from './rewards.js';
import { listUnpaidResidual } from './residual.js';

const BARRIER = { judge: 0, trades: 1, bills: 2 } as const;

/** How a market settles its periods. */
export interface SettleRules {
  readonly settle: (step: MarketStep) => StepResult;
  /**
   * One home again by its new registers (settlement 3.5); gives the work: accounts and contracts
   * touched.
   */
  readonly again: (step: MarketStep, account: AccountId, line: Settlement) => number;
}

interface Closing {
  /** All of a home is settled. */
  readonly closed?: ((step: MarketStep, account: AccountId) => void) | undefined;
}

export interface Contracts extends Closing {
  /** Moves credits, and returns what is due to every home and contract. */
  judge(step: MarketStep, homes: readonly MeteredAccount[]): Results;
  /** Those from an index on, in the order of matching: all, or more than a part takes. */
  unpaid(step: MarketStep, from: bigint): readonly Unpaid[];
  /** Default: `billHome`. */
  readonly bill?: Bills['bill'];
  readonly billed?: Bills['billed'];
}

/** Of a market that pays for what was delivered (settlement 4.1). */
export function settleContracts(step: MarketStep, contracts: Contracts): StepResult {
  const progress = settlingOf(step);
  if (progress.barrier === BARRIER.judge) {
    const fixed = fixReadings(step);
    if (fixed === undefined) return { work: step.chain.batchSize, unfinished: true };
    const results = contracts.judge({ ...step, timeMs: fixed.timeMs }, fixed.homes);
    storeResults(step, results);
    const work = results.homes.length + results.deliveries.length + results.pairs.length;
    return finishPart(step, work, { ...progress, barrier: BARRIER.trades });
  }
  if (progress.barrier !== BARRIER.trades)
    return settleHomes(step, {
      first: BARRIER.bills,
      bill: contracts.bill ?? billHome,
      billed: contracts.billed,
      closed: contracts.closed,
    });
  const unpaid = contracts.unpaid(step, progress.trade);
  const hasRoom = step.market.params.residualSharing && unpaid.length <= PART_ACCOUNTS;
  const rest = hasRoom ? [...unpaid, ...listUnpaidResidual(step, progress.trade)] : unpaid;
  const part = rest.slice(0, PART_ACCOUNTS);
  for (const { pay } of part) pay();
  // Gains pay arrears when everything of the period is booked (settlement 3.2).
  step.ledger.takeGainers();
  const isDone = rest.length <= part.length;
  const next = isDone
    ? { barrier: BARRIER.bills }
    : { trade: present(part.at(-1), 'a part has contracts').next };
  return finishPart(step, part.length, { ...progress, ...next });
}

export interface Bills extends Closing {
  /** Barrier of the bills: labels come at the next one, the end at the one after that. */
  readonly first: number;
  /** Income before bills (settlement 3.2); gives the reward that is due (a fine is paid). */
  bill(step: MarketStep, home: Home): bigint;
  /** All are billed, and labels are to be moved: says by what; gives the work. */
  readonly billed?: ((step: MarketStep) => number) | undefined;
}

/** Barriers from the bills on. */
export function settleHomes(step: MarketStep, bills: Bills): StepResult {
  const progress = settlingOf(step);
  const { barrier, after } = progress;
  const [clean, close] = [bills.first + 1, bills.first + 2];
  if (barrier === clean) return moveClean(step, progress, close);
  const rest = nextHomes(step, after);
  const part = rest.slice(0, PART_ACCOUNTS);
  const next =
    barrier === close
      ? closeHomes(step, part, progress)
      : part.reduce((so, home) => countDue(so, bills.bill(step, home)), progress);
  if (barrier === close) for (const { account } of part) bills.closed?.(step, account);
  if (rest.length > part.length)
    return finishPart(step, part.length, { ...next, after: part.at(-1)?.account });
  if (barrier === close) {
    const key = periodKey(step);
    const record = present(step.world.get(PERIODS, key), 'a settled period has its record');
    step.world.delete(PERIODS, key);
    step.world.set(CLOSED, key, { ...record, status: 'settled' });
    return finishPart(step, part.length);
  }
  const isClean = hasCleanStep(step.chain, step.market, step.due.period);
  const work = part.length + (isClean ? (bills.billed?.(step) ?? 0) : 0);
  const reached = { after: undefined, trade: 0n, barrier: isClean ? clean : close };
  return finishPart(step, work, { ...next, ...reached, poolAtBarrier: poolAtBarrier(step) });
}

export function billHome(step: MarketStep, { account, meterId }: Home): bigint {
  const { world, ledger, chain } = step;
  const { grid, reserve } = chain.system;
  const line = present(world.get(SETTLEMENTS, orderKey(step, account)), 'barrier 0 wrote it');
  const { gridCredit, penaltyShare, gridCharge, rewardDue, exportWh } = line;
  payOrOwe(ledger, { type: 'feed-in', from: grid, to: account, amount: gridCredit });
  payOrOwe(ledger, { type: 'penalty-share', from: reserve, to: account, amount: penaltyShare });
  charge(step, { account, creditor: grid, amount: gridCharge, type: 'grid-purchase' });
  chargeFine(step, account, rewardDue);
  noteBilledImport(step, meterId, line);
  produce(step, { account, meterId, period: step.due.period, exportWh });
  ledger.takeGainers();
  return rewardDue;
}

function closeHomes(step: MarketStep, part: readonly Home[], progress: Settling): Settling {
  const { ledger, chain, market } = step;
  let next = progress;
  const before = part.map(({ account }) => ledger.balance(account));
  for (const { account } of part) {
    next = payReward(step, account, next);
    releasePosition(step, account);
    ledger.noteGain(account);
  }
  ledger.noteGain(chain.system.grid);
  ledger.noteGain(chain.system.pool);
  if (market.params.payment === 'delivered') ledger.noteGain(chain.system.reserve);
  // Each home still gets its settlement line, and a line of totals where the period keeps them.
  const hasTotals = supports(findPeriodVersion(chain, market, step.due.period), 'keepsTotals');
  // Residual sharing adds an event to each of the two.
  const events = (hasTotals ? 2 : 1) * (market.params.residualSharing ? 2 : 1);
  payArrears(ledger, part.length * events);
  part.forEach(({ account }, i) => {
    lineOf(step, account, { before: present(before[i], 'a balance per home') });
  });
  return next;
}
