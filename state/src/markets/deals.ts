// What every market does with energy that it has matched: a line for both sides, and what each of
// them has under contract with its lock (settlement 2). Who is matched with whom, the market says.
import {
  addMoney,
  type Money,
  NO_ENERGY,
  NO_MONEY,
  subMoney,
  type WattHour,
} from '../../../core/src/amount.js';
import { assert, present } from '../../../core/src/assert.js';
import type { Hash } from '../../../core/src/hash.js';
import type { Side } from '../../../core/src/tx.js';
import type { Ledger } from '../ledger/ledger.js';
import { type OrderKey, type PeriodKey, POSITIONS, type Trade } from '../schema.js';
import type { World } from '../world.js';

interface At {
  readonly ledger: Ledger;
  readonly key: PeriodKey;
}

/** One line for each side of a sale; the seller's price may be another than the buyer's. */
export function saleLines({ ledger, key }: At, sale: Trade, sellPrice: bigint = sale.price): void {
  const { seller, buyer, energyWh, price, biddingRound } = sale;
  const sold = [key.market, key.period, 'sell', buyer, energyWh, sellPrice, biddingRound];
  ledger.line({ kind: 'trade', account: seller, fields: sold });
  const bought = [key.market, key.period, 'buy', seller, energyWh, price, biddingRound];
  ledger.line({ kind: 'trade', account: buyer, fields: bought });
}

interface More {
  readonly side: Side;
  readonly id: Hash;
  readonly energyWh: WattHour;
  readonly amount: Money;
  readonly lock: Money;
}

/** A party has more under contract; its lock is in its locked balance already. */
export function growPosition(world: World, key: OrderKey, more: More): void {
  const { side, id, energyWh, amount, lock } = more;
  const before = world.get(POSITIONS, key);
  assert(before === undefined || before.side === side || before.tradedWh === 0n, 'one side');
  world.set(POSITIONS, key, {
    side,
    order: before?.order ?? id,
    declaredWh: ((before?.declaredWh ?? NO_ENERGY) + energyWh) as WattHour,
    tradedWh: ((before?.tradedWh ?? NO_ENERGY) + energyWh) as WattHour,
    amount: addMoney(before?.amount ?? NO_MONEY, amount),
    lock: addMoney(before?.lock ?? NO_MONEY, lock),
    outcome: 'TRADED',
  });
}

/** A party has less under contract, and less locked for it. */
export function shrinkPosition(world: World, key: OrderKey, less: Omit<More, 'side' | 'id'>): void {
  const before = present(world.get(POSITIONS, key), 'a party has its position');
  world.set(POSITIONS, key, {
    ...before,
    declaredWh: (before.declaredWh - less.energyWh) as WattHour,
    tradedWh: (before.tradedWh - less.energyWh) as WattHour,
    amount: subMoney(before.amount, less.amount),
    lock: subMoney(before.lock, less.lock),
  });
}
