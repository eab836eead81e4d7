// A household's mandate, and an aggregator's bids under it. Such a bid is judged and written by the
// rule for the household's own bids, so no market knows about aggregators (aggregators 2).
import { least, type Price } from '../../../core/src/amount.js';
import { equalBytes } from '../../../core/src/bytes.js';
import type { ErrorCode } from '../../../core/src/errors.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';
import type { BodyOf, Side, TxKind, TxOf } from '../../../core/src/tx.js';
import { marketOf } from '../chain.js';
import { hasOpenOrders } from '../markets/openBook/openOrders.js';
import { order } from '../markets/openBook/order.js';
import { BOOK, ORDERS, POSITIONS } from '../schema.js';
import { revealBid, sealBid } from '../tx/bids.js';
import {
  accountOf,
  type CheckContext,
  isSuspended,
  type TxRule,
  type Writes,
} from '../tx/context.js';
import { checkFunds } from '../tx/standing.js';
import { readerOf } from '../world.js';
import { findMandate, MANDATED_SEALS, MANDATES } from './tables.js';
import { collateralOf } from '../tx/locks.js';

/** Other markets need a household's answers after the bid, or take no bids at all. */
export const takesMandates = (market: MarketConfig): boolean =>
  hasOpenOrders(market) || hasTrait(market.mechanism, 'declaresSide');

export const selectLimit = <T>(limits: { sellFrom: T; buyUpTo: T }, side: Side): T =>
  side === 'sell' ? limits.sellFrom : limits.buyUpTo;

const isWithin = (limit: Price, { side, price }: { side: Side; price: Price }): boolean =>
  side === 'sell' ? price >= limit : price <= limit;

export const mandate: TxRule<'mandate'> = (context, { body, sender }) => {
  const { world, chain, timeMs } = context;
  const { aggregator } = body;
  if (context.sender.role !== 'prosumer') return 'NOT_ALLOWED';
  if (aggregator === undefined)
    return world.get(MANDATES, sender) ? () => world.delete(MANDATES, sender) : 'NO_MANDATE';
  const market = marketOf(chain, body.market);
  if (market === undefined) return 'UNKNOWN_MARKET';
  if (!takesMandates(market)) return 'WRONG_MECHANISM';
  const role = accountOf(context, aggregator)?.role;
  if (role === undefined) return 'UNKNOWN_ACCOUNT';
  if (role === 'meter' || equalBytes(aggregator, sender)) return 'NOT_ALLOWED';
  if (body.untilMs <= timeMs) return 'EXPIRED';
  if (body.energyWh === 0n || body.energyWh < market.params.minOrderWh) return 'DUST';
  return () => world.set(MANDATES, sender, { ...body, aggregator });
};

type NewBid = TxOf<'orderFor'> | TxOf<'sealFor'>;

/** Returns the price limit for a new bid, or why the mandate does not cover it. */
function checkNewBid(context: CheckContext, { body, sender }: NewBid): Price | ErrorCode {
  const { world, chain, timeMs } = context;
  const given = findMandate(readerOf(world), body.account, timeMs);
  if (given?.market !== body.market || !equalBytes(given.aggregator, sender)) return 'NO_MANDATE';
  const household = accountOf(context, body.account);
  if (household === undefined || isSuspended(household, timeMs)) return 'SUSPENDED';
  const market = marketOf(chain, body.market, body.period);
  if (market === undefined) return 'UNKNOWN_MARKET';
  const limit = selectLimit(given, body.side);
  if (limit === undefined || body.energyWh > given.energyWh) return 'BEYOND_MANDATE';
  // One bid a period: it cannot replace the household's own, and bids cannot add up past the limit.
  const key = { market: body.market, period: body.period, account: body.account };
  const earlier = world.get(ORDERS, key) ?? world.get(BOOK, key) ?? world.get(POSITIONS, key);
  return earlier === undefined ? limit : 'DUPLICATE_ORDER';
}

/** Applies a rule as if the household had signed `body`, under the id of `tx`. */
function actFor<K extends TxKind>(
  context: CheckContext,
  tx: NewBid | TxOf<'revealFor'>,
  own: { readonly kind: K; readonly rule: TxRule<K>; readonly body: BodyOf<K> },
): Writes | ErrorCode {
  const { account } = tx.body;
  const sender = accountOf(context, account);
  if (sender === undefined) return 'UNKNOWN_ACCOUNT';
  const { kind, rule, body } = own;
  const writes = rule({ ...context, sender }, { ...tx, kind, sender: account, body });
  return typeof writes === 'string' ? writes : (applying) => writes({ ...applying, sender });
}

export const orderFor: TxRule<'orderFor'> = (context, tx) => {
  const limit = checkNewBid(context, tx);
  if (typeof limit === 'string') return limit;
  if (!isWithin(limit, tx.body)) return 'BEYOND_MANDATE';
  const body = { ...tx.body, type: '', reserve: undefined, right: undefined };
  return actFor(context, tx, { kind: 'order', rule: order, body });
};

/** The aggregator cannot see the household's money, and a failed reveal would cost the bond. */
function checkCover(context: CheckContext, { body }: NewBid, limit: Price): ErrorCode | undefined {
  const market = marketOf(context.chain, body.market, body.period);
  if (market === undefined) return 'UNKNOWN_MARKET';
  const lock =
    body.side === 'buy'
      ? body.energyWh * least(limit, market.params.retail)
      : collateralOf(market, body.energyWh);
  return checkFunds(context.world, body.account, { lock });
}

export const sealFor: TxRule<'sealFor'> = (context, tx) => {
  const limit = checkNewBid(context, tx);
  if (typeof limit === 'string') return limit;
  const body = { ...tx.body, biddingRound: 1 };
  const writes = actFor(context, tx, { kind: 'sealBid', rule: sealBid, body });
  if (typeof writes === 'string') return writes;
  const uncovered = checkCover(context, tx, limit);
  if (uncovered !== undefined) return uncovered;
  const { market, period, account, hash } = body;
  return (applying) => {
    writes(applying);
    applying.world.set(MANDATED_SEALS, account, {
      aggregator: tx.sender,
      market,
      period,
      hash,
      limit,
    });
  };
};

/** It no longer depends on the mandate: a revocation must not cost the household its bond. */
export const revealFor: TxRule<'revealFor'> = (context, tx) => {
  const { world } = context;
  const { market, period, account } = tx.body;
  const sealed = world.get(MANDATED_SEALS, account);
  if (sealed?.market !== market || sealed.period !== period) return 'NO_ORDER';
  if (!equalBytes(sealed.aggregator, tx.sender)) return 'NO_MANDATE';
  const live = world.get(ORDERS, { market, period, account });
  if (live === undefined || !equalBytes(live.hash, sealed.hash)) return 'NO_ORDER';
  if (!isWithin(sealed.limit, tx.body)) return 'BEYOND_MANDATE';
  const body = { ...tx.body, biddingRound: 1, activate: false };
  const writes = actFor(context, tx, { kind: 'revealBid', rule: revealBid, body });
  if (typeof writes === 'string') return writes;
  return (applying) => {
    writes(applying);
    world.delete(MANDATED_SEALS, account);
  };
};
