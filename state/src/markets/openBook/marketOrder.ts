// A market order takes what rests in the book and leaves nothing behind (market-uniform
// "continuous" 5). It is an order whose remainder is cancelled in the same transaction.
import type { Price } from '../../../../core/src/amount.js';
import type { MarketConfig } from '../../../../core/src/markets.js';
import type { Side } from '../../../../core/src/tx.js';
import { marketOf } from '../../chain.js';
import type { TxRule } from '../../tx/context.js';
import { cancel } from './openOrders.js';
import { order } from './order.js';
import { tradesAtOnce } from './schedule.js';

/** The last price on the tick that is no worse than the grid's. */
export function findGridLimit(
  { params: { feedIn, retail, tick } }: MarketConfig,
  side: Side,
): Price {
  const price = side === 'buy' ? retail : feedIn + tick - 1n;
  return (price - (price % tick)) as Price;
}

export const marketOrder: TxRule<'marketOrder'> = (context, tx) => {
  const { market: id, period, side } = tx.body;
  const market = marketOf(context.chain, id, period);
  if (market === undefined) return 'UNKNOWN_MARKET';
  if (!tradesAtOnce(market)) return 'WRONG_MECHANISM';
  const price = tx.body.price ?? findGridLimit(market, side);
  const body = { ...tx.body, price, reserve: undefined, right: undefined };
  const place = order(context, { ...tx, kind: 'order', body });
  if (typeof place === 'string') return place;
  return (applying) => {
    place(applying);
    const rest = { market: id, period, order: tx.id };
    // NO_ORDER where all of it has traded.
    const remove = cancel(applying, market, { ...tx, kind: 'cancel', body: rest });
    if (typeof remove !== 'string') remove(applying);
  };
};
