// settle in a market of reputation (market-reputation 1.10, settlement 5): what was delivered is
// fixed and balanced with the grid, contracts become DELIVERED or REFUNDED, and each buyer's lock
// falls to the invoice of what was delivered. Energy, wheeling and congestion are paid with the
// receipt (receipt.ts). Barriers as everywhere (settlement/settle.ts).
import { largest, type Money } from '../../../../core/src/amount.js';
import { present } from '../../../../core/src/assert.js';
import type { AccountId } from '../../../../core/src/ids.js';
import { MIN_RECEIPT_MS } from '../../../../core/src/markets.js';
import { available, locked } from '../../ledger/ledger.js';
import { releaseLock } from '../../tx/locks.js';
import { charge, type Unpaid } from '../../settlement/homes.js';
import { judgePeriod } from '../../settlement/judge.js';
import { type Contracts, settleContracts } from '../../settlement/settle.js';
import { type MarketStep, periodKey, type StepResult } from '../../boundary/step.js';
import { periodTimes } from '../../boundary/timing.js';
import { DELIVERIES, type Delivery } from '../../schema.js';
import {
  type ContractEntry,
  contractsOf,
  countContracts,
  putContract,
  stateAfter,
} from './contracts.js';
import { judgingOf } from './judged.js';
import { type Contract, DELIVERY_PERIODS } from './tables.js';

export function settle(step: MarketStep): StepResult {
  const result = settleContracts(step, { judge, unpaid });
  if (!result.unfinished) waitForReceipt(step);
  return result;
}

const judge: Contracts['judge'] = (step, homes) => judgePeriod(step, homes, judgingOf(step));

/** What remains ACTIVE is not done yet. */
const unpaid = (step: MarketStep): readonly Unpaid[] =>
  contractsOf(step.world, step.due)
    .filter(({ contract }) => contract.state === 'ACTIVE')
    .map((entry) => ({ next: 0n, pay: () => deliver(step, entry) }));

/** Energy, wheeling and congestion of what was delivered: the invoice that the buyer pays. */
const invoiceOf = ({ congestion }: Contract, delivery: Delivery): Money =>
  (delivery.energyMoney + delivery.wheeling + delivery.deliveredWh * congestion) as Money;

function deliver(step: MarketStep, { key, contract }: ContractEntry): void {
  const { world } = step;
  const at = { ...periodKey(step), index: contract.number };
  const delivery = present(world.get(DELIVERIES, at), 'barrier 0 wrote every contract');
  const { deliveredWh, penaltyBuyer, penaltySeller } = delivery;
  const { buyer, seller, lock, sellerLock } = contract;
  const keep = invoiceOf(contract, delivery);
  returnLock(step, { account: buyer, from: lock, keep, penalty: penaltyBuyer });
  returnLock(step, {
    account: seller,
    from: sellerLock,
    keep: 0n as Money,
    penalty: penaltySeller,
  });
  const state = stateAfter(contract, { kind: 'meter', delivered: deliveredWh > 0n });
  const sellerless = { lock: keep, sellerLock: 0n as Money };
  putContract(step, key, { ...contract, ...sellerless, deliveredWh, state });
  if (state === 'DELIVERED') countContracts(world, key, { waiting: 1 });
}

interface Returning {
  readonly account: AccountId;
  readonly from: Money;
  readonly keep: Money;
  readonly penalty: Money;
}

/** A penalty is paid out of the lock first; what is left of it comes back. */
function returnLock(step: MarketStep, { account, from, keep, penalty }: Returning): void {
  const { ledger, chain } = step;
  const free = largest(from - keep, 0n);
  const paid = (penalty < free ? penalty : free) as Money;
  const creditor = chain.system.reserve;
  ledger.post({ type: 'penalty', from: locked(account), to: available(creditor), amount: paid });
  releaseLock(ledger, account, (free - paid) as Money);
  charge(step, { account, creditor, amount: (penalty - paid) as Money, type: 'penalty' });
}

/** Receipt from the end of delivery, but never soon after the settlement. */
function waitForReceipt(step: MarketStep): void {
  const { world, market, due } = step;
  const timeMs = step.retriedMs ?? step.timeMs;
  const key = periodKey(step);
  const period = world.get(DELIVERY_PERIODS, key);
  if (period === undefined) return;
  const { receiptMs, ratingMs } = market.params;
  const at = largest(
    periodTimes(market, due.period).deliveryEnd + receiptMs,
    timeMs + MIN_RECEIPT_MS,
  );
  world.set(DELIVERY_PERIODS, key, {
    ...period,
    receiptMs: at as typeof period.receiptMs,
    ratingsEndMs: (at + ratingMs) as typeof period.receiptMs,
  });
}
