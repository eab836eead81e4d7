// The most reads and writes that one transaction or step may make (consensus 5b.2). The bound ends
// runaway loops; it is not a fee.
import type { PeriodIndex } from '../../../core/src/amount.js';
import {
  BASE_STATE_OPERATIONS,
  STATE_OPERATIONS_PER_ITEM,
  STATE_OPERATIONS_PER_RECORD,
} from '../../../core/src/limits.js';
import { keepMs } from '../boundary/timing.js';
import type { Chain } from '../chain.js';
import { PARKED } from '../parking/tables.js';
import { ACCOUNTS, CLOSED, PERIODS, SUPPLY } from '../schema.js';
import type { World } from '../world.js';

/** `world` is the state before the block, so that a runaway unit cannot raise its own bound. */
export function computeWorkBound(
  world: World,
  chain: Chain,
  { market, period }: { readonly market: string; readonly period: bigint },
): bigint {
  const key = { market, period: period as PeriodIndex };
  const record = world.get(PERIODS, key) ?? world.get(CLOSED, key);
  const items = world.entries(ACCOUNTS).length + (record?.sealed ?? 0) + (record?.trades ?? 0);
  const spans = chain.markets.reduce((sum, one) => sum + keepMs(one) / one.periodMs, 0n);
  const debts = world.get(SUPPLY, '')?.nextArrear ?? 0n;
  const records = spans + debts + BigInt(world.entries(PARKED).length);
  return (
    BigInt(BASE_STATE_OPERATIONS) +
    BigInt(STATE_OPERATIONS_PER_ITEM * items) +
    BigInt(STATE_OPERATIONS_PER_RECORD) * records
  );
}
