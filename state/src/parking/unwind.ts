// The step `unwind`: ends a parked period without its market (consensus 5b.7). It runs in parts:
// first the releases, then the homes in ascending id.
import { present } from '../../../core/src/assert.js';
import type { AccountId } from '../../../core/src/ids.js';
import {
  done,
  type MarketStep,
  PART_ACCOUNTS,
  periodKey,
  type StepContext,
  type StepResult,
} from '../boundary/step.js';
import { READING_BATCHES, RESULT_BATCHES } from '../boundary/tables.js';
import { marketOf } from '../chain.js';
import { heightIn } from '../changes/height.js';
import { payArrears } from '../ledger/arrears.js';
import { SHARES } from '../markets/metered/tables.js';
import { CONTRACTS, DELIVERY_PERIODS } from '../markets/reputation/tables.js';
import {
  CLOSED,
  CORRECTIONS,
  METERS,
  periodGroup,
  type PeriodKey,
  PERIODS,
  SETTLING,
  TRADES,
} from '../schema.js';
import { nextHomes } from '../settlement/homes.js';
import { openPeriod } from '../tx/orders.js';
import { BALLOT_DEADLINES } from '../verification/dutyTables.js';
import { VERIFYING } from '../verification/tables.js';
import { billAtGridPrices, readPendingEnergy, sumPaidContracts } from './gridBill.js';
import { findPaid, PAID_IN_FULL } from './paid.js';
import { listReleases } from './release.js';
import { PARKED, type Parked, UNWOUND } from './tables.js';
import type { Table } from '../table.js';
import { peekCorrections } from '../settlement/queue.js';
import { endDisputes } from '../verification/disputes.js';
import { takeAllBatches } from '../boundary/batches.js';

export function unwindPeriod(context: StepContext, parked: Parked): StepResult {
  const { world, chain, ledger, due } = context;
  const key = periodKey(context);
  // A market that was not open in the period has no prices for it, and no homes to bill.
  const open = marketOf(chain, due.market, due.period);
  const market = open ?? present(marketOf(chain, due.market), 'a parked period has its market');
  const step = { ...context, market };
  const continueAfter = (work: number, after: AccountId | undefined): StepResult => {
    payArrears(ledger);
    world.set(PARKED, key, { ...parked, unwinding: { part: due.part + 1, after } });
    return { work, unfinished: true };
  };
  const paid = findPaid(step, parked);
  const after = parked.unwinding?.after;
  let work = 0;
  for (const release of after === undefined ? listReleases(step, parked, paid) : []) {
    if (work >= PART_ACCOUNTS) return continueAfter(work, undefined);
    release();
    work += 1;
  }
  const homes = open === undefined ? [] : nextHomes(step, after);
  const part = homes.slice(0, PART_ACCOUNTS);
  const contracts = sumPaidContracts(step);
  const pending = readPendingEnergy(step);
  for (const home of part) billAtGridPrices(step, home, { paid, contracts, pending });
  work += part.length;
  if (homes.length > part.length) return continueAfter(work, part.at(-1)?.account);
  // The bills of every part have read these batches.
  takeAllBatches(world, READING_BATCHES, key);
  takeAllBatches(world, RESULT_BATCHES, key);
  const { grid, reserve, reward, pool } = chain.system;
  for (const account of [grid, reserve, reward, pool]) ledger.noteGain(account);
  payArrears(ledger);
  if (open !== undefined) closePeriod(step);
  for (const table of [PERIODS, SETTLING, VERIFYING, BALLOT_DEADLINES, DELIVERY_PERIODS, PARKED])
    world.delete(table as Table<PeriodKey, unknown>, key);
  return done(work);
}

function closePeriod(step: MarketStep): void {
  const { world, market } = step;
  const key = periodKey(step);
  const group = periodGroup(key);
  const record = world.get(CLOSED, key) ?? openPeriod(world, market, key);
  const signed = world.entries(CONTRACTS, group).filter(({ value }) => value.state !== 'CANCELLED');
  const pairs = market.params.residualSharing ? 0 : world.entries(SHARES, group).length;
  const trades = signed.length + world.entries(TRADES, group).length + pairs;
  world.set(CLOSED, key, { ...record, status: 'settled', live: 0, trades });
  world.set(UNWOUND, key, { height: heightIn(world) });
}

/** The step `correct` for a period that was unwound: one meter a part, at grid prices. */
export function correctUnwound(step: MarketStep): StepResult {
  const { world, ledger, due } = step;
  const waiting = peekCorrections(world, due);
  const key = present(waiting[0], 'a correction is queued');
  world.delete(CORRECTIONS, key);
  const { participant } = present(world.get(METERS, key.meter), 'a bound meter');
  const contracts = sumPaidContracts(step);
  const home = { account: participant, meterId: key.meter };
  billAtGridPrices(step, home, { paid: PAID_IN_FULL, contracts });
  endDisputes(step, periodKey(step), participant);
  payArrears(ledger);
  return { work: 1 + contracts.size, unfinished: waiting.length > 1 };
}
