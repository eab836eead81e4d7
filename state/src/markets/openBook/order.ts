// order, reduce and adjust (settlement 2.5, 8; market-two-round 4.12): what two-round, uniform and
// continuous take. Sealed bids, and cancel: bids.ts.
import type { Money, WattHour } from '../../../../core/src/amount.js';
import { equalBytes } from '../../../../core/src/bytes.js';
import type { ErrorCode } from '../../../../core/src/errors.js';
import type { Hash } from '../../../../core/src/hash.js';
import type { AccountId } from '../../../../core/src/ids.js';
import { MAX_ORDERS_OF_ACCOUNT } from '../../../../core/src/limits.js';
import type { MarketConfig } from '../../../../core/src/markets.js';
import type { TxOf } from '../../../../core/src/tx.js';
import { checkQuantity } from '../../../../market/src/order.js';
import { checkStepQuotes, quotesPerPrice } from '../../../../market/src/twoRound/adjust.js';
import { marketOf } from '../../chain.js';
import { isFullOfChanges, recordRest } from '../../confirmation/arrivals.js';
import { claimsOtherSource } from '../../sources/lookUp.js';
import { applyLockPrice, putOrder } from './book.js';
import { onOfferWh, tradeOf } from '../bilateral/rights.js';
import { bookIn, checkSize, hasOpenOrders, ownOrder } from './openOrders.js';
import { arrive } from './continuous.js';
import { tradesAtOnce } from './schedule.js';
import { BOOK, type OpenOrder, type PeriodKey, POSITIONS, REFERENCES } from '../../schema.js';
import type { CheckContext, TxRule } from '../../tx/context.js';
import { countLive, refusePhase } from '../../tx/orders.js';
import { moveLock, openLockOf } from '../../tx/locks.js';
import { checkDebts, checkEnrolled, checkFunds, checkRoom } from '../../tx/standing.js';

/** A market that takes open orders. */
function openMarket(
  { chain }: CheckContext,
  { market: id, period }: PeriodKey,
): MarketConfig | ErrorCode {
  const market = marketOf(chain, id, period);
  if (market === undefined) return 'UNKNOWN_MARKET';
  return hasOpenOrders(market) ? market : 'WRONG_MECHANISM';
}

/** What trades as it comes may name the contract whose energy it sells on (settlement 7.4). */
function checkRight(
  context: CheckContext,
  market: MarketConfig,
  sale: TxOf<'order'>['body'] & { readonly right: Hash; readonly sender: AccountId },
): ErrorCode | undefined {
  if (!tradesAtOnce(market)) return 'WRONG_MECHANISM';
  if (sale.side !== 'sell') return 'WRONG_SIDE';
  const { world, chain, timeMs } = context;
  const found = tradeOf(world, chain, { market: sale.market, contract: sale.right });
  if (found === undefined) return 'NOT_FOUND';
  if (found.key.period !== sale.period) return 'WRONG_PERIOD';
  if (!equalBytes(found.trade.buyer, sale.sender)) return 'NOT_ALLOWED';
  const offered = onOfferWh(context, found, timeMs);
  return offered + sale.energyWh > found.trade.energyWh ? 'RIGHT_SOLD' : undefined;
}

/** The order that a new one takes the place of, where there is one per account. */
const replaced = (market: MarketConfig, orders: readonly OpenOrder[]): OpenOrder | undefined =>
  tradesAtOnce(market) ? undefined : orders[0];

export const order: TxRule<'order'> = (context, { id, body, sender }) => {
  const market = openMarket(context, body);
  if (typeof market === 'string') return market;
  const { world, timeMs } = context;
  const { period, side, energyWh, price, type, reserve, right } = body;
  if (context.sender.role !== 'prosumer') return 'NOT_ALLOWED';
  const refusal =
    refusePhase(market, { period, timeMs }, 'orders') ??
    checkEnrolled(context, market, body) ??
    checkSize(market, body, right ? undefined : context.sender);
  if (refusal !== undefined) return refusal;
  const isOwnSale = side === 'sell' && right === undefined;
  if (isOwnSale && claimsOtherSource({ world, market, period }, sender, type))
    return 'WRONG_SOURCE';
  const key = { market: body.market, period, account: sender };
  const orders = world.get(BOOK, key)?.orders ?? [];
  const old = replaced(market, orders);
  if (orders.length >= MAX_ORDERS_OF_ACCOUNT) return 'DUPLICATE_ORDER';
  // A seller's order is replaced by another one to sell: nobody stands on both sides.
  if (old !== undefined && old.side !== side) return 'DUPLICATE_ORDER';
  const room = checkRoom(world, market, { key, isNew: old === undefined });
  if (room !== undefined) return room;
  const unsold = right && checkRight(context, market, { ...body, right, sender });
  if (unsold !== undefined) return unsold;
  const position = world.get(POSITIONS, key);
  const other = position !== undefined && position.tradedWh > 0n && position.side !== side;
  if (other && right === undefined) return 'WRONG_SIDE';
  const lock = openLockOf(market, body);
  const unfunded =
    checkDebts(context, sender) ?? checkFunds(world, sender, { freed: old?.lock, lock });
  if (unfunded !== undefined) return unfunded;
  return (applying) => {
    const at = bookIn(applying, market, body);
    const { ledger, place } = applying;
    moveLock(ledger, sender, { from: old?.lock ?? (0n as Money), to: lock });
    const said = { id, side, energyWh, declaredWh: energyWh, price, type, reserve, right };
    const fresh: OpenOrder = { place, lock, quotes: [], ...said };
    if (old === undefined) countLive(world, market, { key, change: 1 });
    else putOrder(at, { account: sender, order: old }, undefined);
    const one = { account: sender, order: fresh };
    if (tradesAtOnce(market)) arrive(at, one);
    else putOrder(at, one, fresh);
  };
};

export const reduce: TxRule<'reduce'> = (context, tx) => {
  const market = openMarket(context, tx.body);
  if (typeof market === 'string') return market;
  const found = ownOrder(context, market, tx);
  if (typeof found === 'string') return found;
  const { energyWh } = tx.body;
  if (energyWh >= found.energyWh) return 'QUANTITY_LIMIT';
  const small = checkQuantity(energyWh, { minOrderWh: market.params.minOrderWh as WattHour });
  if (small !== undefined) return small;
  const at = { world: context.world, key: tx.body };
  if (isFullOfChanges(at, { order: found })) return 'QUOTA';
  return (applying) => {
    const lock = openLockOf(market, { ...found, energyWh });
    moveLock(applying.ledger, tx.sender, { from: found.lock, to: lock });
    // It keeps its time: whoever wants less does not go to the end of the queue.
    const next = { ...found, energyWh, lock };
    putOrder(bookIn(applying, market, tx.body), { account: tx.sender, order: found }, next);
    recordRest(at, { order: found }, energyWh, applying.place);
  };
};

export const adjust: TxRule<'adjust'> = (context, { body, sender }) => {
  const market = openMarket(context, body);
  if (typeof market === 'string') return market;
  const { period, prices } = body;
  const phase = refusePhase(market, { period, timeMs: context.timeMs }, 'adjust');
  if (phase !== undefined) return phase;
  const [found] = context.world.get(BOOK, { ...body, account: sender })?.orders ?? [];
  if (found === undefined) return 'NO_ORDER';
  const key = { market: body.market, period, type: found.type };
  const references = context.world.get(REFERENCES, key);
  const perPrice = quotesPerPrice(context.chain.priceDecimals);
  const reference = found.side === 'sell' ? references?.askMax : references?.bidMin;
  const refusal = checkStepQuotes(prices, {
    side: found.side,
    quote: found.price * perPrice,
    reference: reference === undefined ? undefined : reference * perPrice,
    betaPpm: market.params.betaPpm,
    maxSteps: market.params.mode === 'single' ? 1 : market.params.maxSteps,
  });
  if (refusal !== undefined) return refusal;
  const quoted = { ...found, quotes: prices };
  const lock = openLockOf(market, applyLockPrice({ chain: context.chain, market, period }, quoted));
  const unfunded = checkFunds(context.world, sender, { freed: found.lock, lock });
  if (unfunded !== undefined) return unfunded;
  return (applying) => {
    const one = { account: sender, order: found };
    moveLock(applying.ledger, sender, { from: found.lock, to: lock });
    putOrder(bookIn(applying, market, body), one, { ...quoted, lock });
  };
};
