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
  id: hash('id of its transaction').optional(),
  hash: hash('commitment of a sealed bid that is not opened').optional(),
  side: side.optional(),
  energyWh: integer('what was ordered; of an open order what still stands').optional(),
  price: integer('once it is revealed and until it is cleared').optional(),
  bond: integer('held until it is opened').optional(),
  lock: integer('money that is held for it').optional(),
  tradedWh: integer('what was traded').optional(),
  tradedPrice: integer('of its trades, on average').optional(),
  amount: integer('money of its trades').optional(),
});

const question = z.strictObject(periodsOf);

export const orderMethods = {
  account_orders: method({
    scope: 'read',
    household: true,
    summary: 'Orders of an account and their results, newest period first.',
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
