// How far the money of a parked period had moved when its step failed (consensus 5b.7). Unwinding
// leaves that part as it is and replaces the rest.
import { compareBytes } from '../../../core/src/bytes.js';
import type { AccountId } from '../../../core/src/ids.js';
import { type MarketStep, periodKey, STEPS } from '../boundary/step.js';
import { CLOSED, PERIODS, SETTLING } from '../schema.js';
import type { Parked } from './tables.js';

export interface Paid {
  /** The buyer has paid the trade with this index. */
  readonly isTradePaid: (index: bigint, buyer: AccountId) => boolean;
  /** The buyer has paid the pair of shared energy with this index. */
  readonly isPairPaid: (index: bigint) => boolean;
  /** The grid's bill in the home's settlement is booked. */
  readonly isBilled: (home: AccountId) => boolean;
  /** The home's settlement is in a receipt and in its totals. */
  readonly isReported: (home: AccountId) => boolean;
}

/** Barriers of a settlement (settlement 5). Without a pool, a call begins with the bills. */
const TRADES_BARRIER = 1;
const BILLS_BARRIER = { contract: 0, delivered: 2 } as const;
const BILLS_TO_REPORTS = 2;

export const PAID_IN_FULL: Paid = {
  isTradePaid: () => true,
  isPairPaid: () => true,
  isBilled: () => true,
  isReported: () => true,
};

export function findPaid(step: MarketStep, parked: Parked): Paid {
  const { world, market } = step;
  const key = periodKey(step);
  if (world.get(CLOSED, key) !== undefined) return PAID_IN_FULL;
  const progress = world.get(SETTLING, key);
  const isDone = (account: AccountId): boolean =>
    progress?.after !== undefined && compareBytes(account, progress.after) <= 0;
  // Other long steps keep their progress in the same leaf.
  const barrier = parked.step === STEPS.settle ? (progress?.barrier ?? -1) : -1;
  const hasPassed = (limit: number, account: AccountId): boolean =>
    barrier > limit || (barrier === limit && isDone(account));
  const byContract = market.params.payment === 'contract';
  const bills =
    BILLS_BARRIER[byContract && !market.params.residualSharing ? 'contract' : 'delivered'];
  const isPaid = world.get(PERIODS, key)?.status === 'paid';
  const isPairPaid = (index: bigint): boolean =>
    barrier >= bills || (barrier === TRADES_BARRIER && index < (progress?.trade ?? 0n));
  return {
    isTradePaid: (index, buyer) =>
      byContract ? isPaid || (parked.step === STEPS.pay && isDone(buyer)) : isPairPaid(index),
    isPairPaid,
    isBilled: (home) => hasPassed(bills, home),
    isReported: (home) => hasPassed(bills + BILLS_TO_REPORTS, home),
  };
}
