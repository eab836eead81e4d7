// Records the orders of `continuous` as they arrive, trade and change, and writes them into the
// tally at settlement (confirmation 4.1). Each function does nothing for an order without a record.
import type { WattHour } from '../../../core/src/amount.js';
import { keyText } from '../../../core/src/bytes.js';
import { MAX_ORDER_CHANGES } from '../../../core/src/countersigningLimits.js';
import type { GreenRole } from '../../../market/src/green.js';
import type { TallyOrder } from '../../../market/src/tally/items.js';
import type { MarketStep } from '../boundary/step.js';
import type { BookAt, BookOrder } from '../markets/openBook/book.js';
import { periodGroup } from '../schema.js';
import { describeOrder, storeOrders } from './itemise.js';
import { ARRIVALS, TALLIES } from './tables.js';
import { isItemised, readTally } from './tallies.js';

type At = Pick<BookAt, 'world' | 'key'>;

const findKey = ({ key: { market, period } }: At, { order }: Pick<BookOrder, 'order'>) => ({
  market,
  period,
  place: order.place,
});

const findLastRole = ({ changes, greenRole }: TallyOrder): GreenRole | undefined =>
  changes.length === 0 ? greenRole : changes.at(-1)?.greenRole;

export function recordArrival(at: BookAt, one: BookOrder, greenRole: GreenRole | undefined): void {
  const { world, market, key } = at;
  if (!isItemised(world, market, key.period)) return;
  const order = describeOrder({ greenRole, ...one.order });
  world.set(ARRIVALS, findKey(at, one), { account: one.account, order });
  // The records expire with the tally, should the period never be settled.
  if (world.get(TALLIES, key) === undefined) world.set(TALLIES, key, readTally(world, key));
}

function update(
  at: At,
  one: Pick<BookOrder, 'order'>,
  change: (old: TallyOrder) => Partial<TallyOrder>,
): void {
  const old = at.world.get(ARRIVALS, findKey(at, one));
  if (old === undefined) return;
  at.world.set(ARRIVALS, findKey(at, one), {
    ...old,
    order: { ...old.order, ...change(old.order) },
  });
}

export function recordFill(at: At, one: BookOrder, energyWh: bigint, price: bigint): void {
  update(at, one, ({ tradedWh, amount }) => ({
    tradedWh: tradedWh + energyWh,
    amount: amount + energyWh * price,
  }));
}

/** The transaction at `place` has left so much of a resting order. */
export function recordRest(
  at: At,
  one: Pick<BookOrder, 'order'>,
  energyWh: bigint,
  place: bigint,
): void {
  update(at, one, (old) => ({
    changes: [
      ...old.changes,
      { before: place + 1n, energyWh: energyWh as WattHour, greenRole: findLastRole(old) },
    ],
  }));
}

/** The last change is kept free for the order's end. */
export const isFullOfChanges = (at: At, one: Pick<BookOrder, 'order'>): boolean =>
  (at.world.get(ARRIVALS, findKey(at, one))?.order.changes.length ?? 0) >= MAX_ORDER_CHANGES - 1;

/** Returns the role with which a resting order meets the one that arrives at `place`. */
export function recordRole(
  at: At,
  one: BookOrder,
  { greenRole, place }: { readonly greenRole: GreenRole | undefined; readonly place: bigint },
): GreenRole | undefined {
  const old = at.world.get(ARRIVALS, findKey(at, one))?.order;
  if (old === undefined || findLastRole(old) === greenRole) return greenRole;
  if (isFullOfChanges(at, one)) return findLastRole(old);
  const change = { before: place, energyWh: one.order.energyWh, greenRole };
  update(at, one, ({ changes }) => ({ changes: [...changes, change] }));
  return greenRole;
}

function countBelow(ascending: readonly bigint[], limit: bigint): number {
  let [low, high] = [0, ascending.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((ascending[middle] ?? limit) < limit) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Returns the number of orders. The gate cannot do this: it is skipped when no order rests. */
export function tallyArrivals(step: MarketStep): number {
  const { world, market, due } = step;
  const arrivals = world.entries(ARRIVALS, periodGroup(due));
  if (arrivals.length === 0) return 0;
  for (const { key } of arrivals) world.delete(ARRIVALS, key);
  if (!isItemised(world, market, due.period)) return arrivals.length;
  const places = arrivals.map(({ key }) => key.place);
  const owners = new Map<string, number>();
  const orders = arrivals.map(({ value: { account, order } }, index) => {
    const owner = owners.get(keyText(account)) ?? index;
    owners.set(keyText(account), owner);
    const changes = order.changes.map((one) => ({
      ...one,
      before: BigInt(countBelow(places, one.before)),
    }));
    return { account, value: { ...order, owner, changes } };
  });
  storeOrders(step, 'book', orders);
  return arrivals.length;
}
