// sealBid and cancel in a market of reputation (settlement 2.2): a hash per bidding round, with the
// bond at the first bid of the period. Bids of all rounds may come from the start of the period.
import { largest, type Money, NO_MONEY } from '../../../../core/src/amount.js';
import { present } from '../../../../core/src/assert.js';
import { equalBytes } from '../../../../core/src/bytes.js';
import type { MarketConfig } from '../../../../core/src/markets.js';
import type { OrderKey } from '../../schema.js';
import { moveBond, returnBond } from '../../tx/locks.js';
import { countLive, refusePhase } from '../../tx/orders.js';
import { checkDebts, checkEnrolled, checkFunds, checkRoom } from '../../tx/standing.js';
import { readerOf, type World } from '../../world.js';
import type { MarketRule } from '../mechanism.js';
import { deliveryPeriod } from './contracts.js';
import { checkNode } from './network.js';
import { newQuote, sealsOf } from './quotes.js';
import { findRounds } from './rounds.js';
import { DELIVERY_PERIODS, PERIOD_ROUNDS, type Quote, QUOTES, SEALS } from './tables.js';
import { computeBond, readDeclaration } from '../bonds.js';

export const seal: MarketRule<'sealBid'> = (context, market, { id, body, sender }) => {
  const { world, timeMs } = context;
  const { period, biddingRound, hash } = body;
  if (context.sender.role !== 'prosumer') return 'NOT_ALLOWED';
  if (biddingRound < 1 || biddingRound > market.params.biddingRounds) return 'BAD_ENCODING';
  const declared = readDeclaration(market, body);
  if (typeof declared === 'string') return declared;
  const unfit =
    refusePhase(market, { period, biddingRound, timeMs }, 'declare') ??
    checkEnrolled(context, market, body) ??
    checkNode(context, market, period);
  if (unfit !== undefined) return unfit;
  if (biddingRound > findRounds(readerOf(world), market, period)) return 'WRONG_PHASE';
  const key = { market: body.market, period, account: sender };
  const before = world.get(QUOTES, key);
  if (before?.out === true) return 'NO_ORDER';
  const held = before?.bond ?? NO_MONEY;
  const needed = computeBond(market, context.sender, declared);
  let bond: Money = isBondDue(before) ? needed : held;
  // One bond secures whichever bid is revealed first, so it covers the largest of them.
  if (market.params.bondByBid && before?.bonded === false)
    bond = sealsOf(world, market, key)
      .filter((other) => other.key.biddingRound !== biddingRound)
      .map((other) => computeBond(market, context.sender, other.seal.declared))
      .reduce(largest, needed);
  const refusal =
    checkRoom(world, market, { key, isNew: before === undefined }) ??
    checkDebts(context, sender) ??
    checkFunds(world, sender, { freed: held, lock: bond });
  if (refusal !== undefined) return refusal;
  return ({ ledger, place }) => {
    const quote = before ?? newQuote(id, context.sender.node);
    const old = world.get(SEALS, { ...key, biddingRound });
    world.set(
      SEALS,
      { ...key, biddingRound },
      { id, hash, place, revealed: false, ...(declared && { declared }) },
    );
    if (bond !== held) moveBond(ledger, sender, { from: held, to: bond });
    let bondRound = isBondDue(before) ? biddingRound : quote.bondRound;
    // The bond is at stake with the earliest bidding round that is sealed.
    if (bondRound !== 0 && biddingRound < bondRound) bondRound = biddingRound;
    const seals = quote.seals + (old === undefined ? 1 : 0);
    world.set(QUOTES, key, { ...quote, bond, bondRound, seals });
    if (before === undefined) countBidder(world, market, { key, change: 1 });
  };
};

const isBondDue = (quote: Quote | undefined): boolean =>
  quote === undefined || (!quote.bonded && quote.bondRound === 0);

function countBidder(
  world: World,
  market: MarketConfig,
  { key, change }: { readonly key: OrderKey; readonly change: 1 | -1 },
): void {
  const at = { market: key.market, period: key.period };
  const period = countLive(world, market, { key, change });
  if (period === undefined) world.delete(DELIVERY_PERIODS, at);
  else world.set(DELIVERY_PERIODS, at, deliveryPeriod(world, at));
  if (!market.params.adaptiveRounds) return;
  if (period === undefined) world.delete(PERIOD_ROUNDS, at);
  else world.set(PERIOD_ROUNDS, at, { rounds: findRounds(readerOf(world), market, at.period) });
}

/** While the commit of the sealed bid is open. */
export const cancel: MarketRule<'cancel'> = ({ world, timeMs }, market, { body, sender }) => {
  const { period } = body;
  const key = { market: body.market, period, account: sender };
  const own = sealsOf(world, market, key).find(({ seal: one }) => equalBytes(one.id, body.order));
  const at = { period, timeMs, biddingRound: own?.key.biddingRound ?? 1 };
  const phase = refusePhase(market, at, 'declare');
  if (phase !== undefined) return phase;
  if (own === undefined) return 'NO_ORDER';
  return ({ ledger }) => {
    const quote = present(world.get(QUOTES, key), 'a seal has its quote');
    world.delete(SEALS, own.key);
    const seals = quote.seals - 1;
    if (seals > 0) {
      const bondRound = quote.bondRound === 0 ? 0 : earliestSeal(world, market, key);
      world.set(QUOTES, key, { ...quote, seals, bondRound });
      return;
    }
    returnBond(ledger, sender, quote.bond);
    if (quote.bonded || quote.unrevealed !== undefined)
      world.set(QUOTES, key, { ...quote, seals, bond: NO_MONEY, bondRound: 0 });
    else {
      world.delete(QUOTES, key);
      countBidder(world, market, { key, change: -1 });
    }
  };
};

const earliestSeal = (world: World, market: MarketConfig, key: OrderKey): number =>
  sealsOf(world, market, key).find(({ seal: one }) => !one.revealed)?.key.biddingRound ?? 0;
