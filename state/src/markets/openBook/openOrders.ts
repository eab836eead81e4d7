// Orders that stand open in the book (two-round, uniform, continuous), as transactions find and
// cancel them (settlement 2.5). What is taken as an order: order.ts; what becomes of it:
// book.ts.
import type { PeriodIndex, WattHour } from '../../../../core/src/amount.js';
import { equalBytes } from '../../../../core/src/bytes.js';
import type { ErrorCode } from '../../../../core/src/errors.js';
import type { MarketConfig } from '../../../../core/src/markets.js';
import type { TxOf } from '../../../../core/src/tx.js';
import { checkQuantity } from '../../../../market/src/order.js';
import { windowOf } from '../../boundary/timing.js';
import { recordRest } from '../../confirmation/arrivals.js';
import { BOOK, type OpenOrder, type PeriodKey } from '../../schema.js';
import type { ApplyContext, CheckContext } from '../../tx/context.js';
import { countLive, refusePhase } from '../../tx/orders.js';
import { type Connection, limitOf, openLockOf, releaseLock } from '../../tx/locks.js';
import { checkLock, checkPriceIn } from '../../tx/standing.js';
import type { Terms, TermsRule } from '../../tx/terms.js';
import { type BookAt, orderKeyOf, putOrder } from './book.js';
import type { MarketRule } from '../mechanism.js';

/** Whether the market takes open orders. */
export const hasOpenOrders = (market: MarketConfig): boolean =>
  windowOf(market, 0n as PeriodIndex, 'orders') !== undefined;

/** Size and price of an order. A right is bounded by its contract, not by the connection. */
export function checkSize(
  market: MarketConfig,
  bid: Terms,
  connection: Connection | undefined,
): ErrorCode | undefined {
  const minOrderWh = market.params.minOrderWh as WattHour;
  const pMaxWh = connection && limitOf(connection, market, bid.side);
  return checkQuantity(bid.energyWh, { minOrderWh, pMaxWh }) ?? checkPriceIn(market, bid.price);
}

export const terms: TermsRule = (market, bid, { connection, free }) =>
  checkSize(market, bid, connection) ?? checkLock(free, openLockOf(market, bid));

/** The book of a period as a transaction changes it. */
export function bookIn(
  { world, ledger }: ApplyContext,
  market: MarketConfig,
  { period }: Pick<PeriodKey, 'period'>,
): BookAt {
  return { world, ledger, market, key: { market: market.id, period } };
}

/** The order of the sender by its id, in its phase. */
export function ownOrder(
  { world, timeMs }: CheckContext,
  market: MarketConfig,
  { body, sender }: Pick<TxOf<'cancel'>, 'body' | 'sender'>,
): OpenOrder | ErrorCode {
  const phase = refusePhase(market, { period: body.period, timeMs }, 'orders');
  if (phase !== undefined) return phase;
  const orders = world.get(BOOK, { ...body, account: sender })?.orders ?? [];
  return orders.find(({ id }) => equalBytes(id, body.order)) ?? 'NO_ORDER';
}

export const cancel: MarketRule<'cancel'> = (context, market, tx) => {
  const found = ownOrder(context, market, tx);
  if (typeof found === 'string') return found;
  return (applying) => {
    const { sender } = tx;
    const at = bookIn(applying, market, tx.body);
    releaseLock(at.ledger, sender, found.lock);
    putOrder(at, { account: sender, order: found }, undefined);
    recordRest(at, { order: found }, 0n, applying.place);
    countLive(at.world, market, { key: orderKeyOf(at, sender), change: -1 });
  };
};
