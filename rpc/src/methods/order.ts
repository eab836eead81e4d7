// account_orders: what an account has ordered and what came of it. The states are decided in
// state/src/orderNow.ts.
import { z } from 'zod';
import { ORDER_STATES, ordersNow } from '../../../state/src/orderNow.js';
import { CLOSED, type PeriodKey, PERIODS } from '../../../state/src/schema.js';
import { readerOf } from '../../../state/src/world.js';
import { hash, integer, list, marketId, paged, side } from './forms.js';
import { method } from './method.js';
import { newestFirst, pageOfPeriods, periodsOf } from './page.js';
import { atTip } from './read.js';
import type { NodeView } from './view.js';

export const order = z.object({
  market: marketId,
  period: integer('delivery period'),
  state: z.enum(ORDER_STATES),
  id: hash('transaction id').optional(),
  hash: hash('hash of a sealed bid that is not revealed yet').optional(),
  side: side.optional(),
  energyWh: integer('energy ordered; for an open order, the energy still open').optional(),
  price: integer('present from the reveal until clearing').optional(),
  bond: integer('bond locked until the bid is revealed').optional(),
  lock: integer('money locked for the order').optional(),
  tradedWh: integer('energy traded').optional(),
  tradedPrice: integer("average price of the order's trades").optional(),
  amount: integer("total value of the order's trades").optional(),
});

const question = z.strictObject(periodsOf);

export const orderMethods = {
  account_orders: method({
    scope: 'read',
    household: true,
    summary: "Lists an account's orders and their results, newest period first.",
    params: question,
    result: paged({ orders: list(order) }),
    run: ordersView,
    forHomes: 'same',
  }),
};

/** Periods that one call looks at; each is some look-ups: about 20 ms in all. */
const MAX_LOOKS = 1000;

/** Where somebody had an order there is a record of the period. All markets in one page. */
function ordersView(view: NodeView, { account: of, ...past }: z.output<typeof question>) {
  const world = view.world();
  const read = readerOf(world);
  const keys = view.chain.markets
    .flatMap(({ id }) => [...world.entries(PERIODS, id), ...world.entries(CLOSED, id)])
    .map(({ key }) => key);
  const ordersIn = (key: PeriodKey) =>
    ordersNow(read, { ...key, account: of }).filter(({ state }) => state !== 'none');
  const { page, ...next } = pageOfPeriods(newestFirst(keys, past), ordersIn, MAX_LOOKS);
  return { orders: page, ...next, at: atTip(view) };
}
