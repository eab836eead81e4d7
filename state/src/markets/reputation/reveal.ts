// revealBid in a market of reputation (market-reputation 1.4, settlement 2.2): the first quote of
// the period stands with its lock, a later one replaces it. A bid at or below the floor price is
// opened without effect and its bond goes back: the floor may have come after the sealing.
import {
  addMoney,
  largest,
  least,
  type Money,
  NO_ENERGY,
  NO_MONEY,
  type Price,
  subMoney,
  type WattHour,
} from '../../../../core/src/amount.js';
import { present } from '../../../../core/src/assert.js';
import type { ErrorCode } from '../../../../core/src/errors.js';
import type { MarketConfig } from '../../../../core/src/markets.js';
import type { TxOf } from '../../../../core/src/tx.js';
import { checkFloor, checkLaterQuote } from '../../../../market/src/reputation/quote.js';
import type { ApplyContext, CheckContext } from '../../tx/context.js';
import { countRevealed, isOpening, refusePhase } from '../../tx/orders.js';
import { checkEnergy, checkLock, checkPriceIn, freeOf } from '../../tx/standing.js';
import type { Bidder, EarlierQuote, Terms, TermsRule } from '../../tx/terms.js';
import { moveLock, openBond } from '../../tx/locks.js';
import type { OrderKey } from '../../schema.js';
import type { MarketRule } from '../mechanism.js';
import { wheelingOf } from './network.js';
import { quoteLockOf } from './quotes.js';
import { PRICES, type Quote, QUOTES, type SealedQuote, SEALS } from './tables.js';
import { fitsDeclaration } from '../bonds.js';

type Body = TxOf<'revealBid'>['body'];

export const reveal: MarketRule<'revealBid'> = (context, market, tx) => {
  const { body, sender } = tx;
  const { world, chain, timeMs } = context;
  const { period, biddingRound } = body;
  if (biddingRound < 1 || biddingRound > market.params.biddingRounds) return 'BAD_ENCODING';
  const phase = refusePhase(market, { period, biddingRound, timeMs }, 'reveal');
  if (phase !== undefined) return phase;
  const key = { market: body.market, period, account: sender };
  const seal = world.get(SEALS, { ...key, biddingRound });
  if (seal === undefined) return 'NO_ORDER';
  if (seal.revealed) return 'ALREADY_REVEALED';
  if (!isOpening(chain, tx, seal.hash) || !fitsDeclaration(body, seal.declared))
    return 'COMMITMENT_MISMATCH';
  const quote = present(world.get(QUOTES, key), 'a seal has its quote');
  const bidder = bidderOf(context, market, { tx, quote });
  return (
    terms(market, body, bidder) ?? ((at) => open(at, market, { key, body, seal, quote, bidder }))
  );
};

/** What a bid that is opened is judged by. */
function bidderOf(
  { world, sender: connection }: CheckContext,
  market: MarketConfig,
  { tx, quote }: { readonly tx: TxOf<'revealBid'>; readonly quote: Quote },
): Bidder {
  const { body, sender } = tx;
  const { side, price, lock } = quote;
  // Nothing is left of a quote that has left the period.
  const restWh = quote.out ? NO_ENERGY : quote.restWh;
  return {
    connection,
    free: freeOf(world, sender) + lock + bondBack(quote, body),
    wheeling: wheelingOf(world, market, body.period),
    floor: world.get(PRICES, market.id)?.floor,
    earlier: side && { side, price, restWh },
  };
}

export const terms: TermsRule = (market, bid, bidder) => {
  const { connection, earlier, floor, free } = bidder;
  const refusal =
    checkEnergy(connection, market, bid) ??
    checkPriceIn(market, bid.price) ??
    (earlier && checkEarlier(bid, earlier));
  if (refusal !== undefined || checkFloor(bid, floor) !== undefined) return refusal;
  return checkLock(free, lockOf(market, bid, bidder));
};

function checkEarlier({ side, price }: Terms, earlier: EarlierQuote): ErrorCode | undefined {
  // The later bid is void.
  if (earlier.restWh === 0n) return 'NO_ORDER';
  if (earlier.side !== side) return 'WRONG_SIDE';
  return checkLaterQuote(side, earlier.price, price);
}

/** A later quote is of what is left. */
const energyOf = ({ energyWh }: Terms, { earlier }: Bidder): WattHour =>
  earlier === undefined ? energyWh : least(energyWh, earlier.restWh);

function lockOf(market: MarketConfig, bid: Terms, bidder: Bidder): Money {
  const { side, price } = bid;
  return quoteLockOf(market, { side, price, energyWh: energyOf(bid, bidder) }, bidder.wheeling);
}

/** The bond comes back with the first bid that is opened. */
const bondBack = ({ bond, bondRound }: Quote, { biddingRound }: Body): Money =>
  bondRound === biddingRound ? bond : NO_MONEY;

interface Opening {
  readonly key: OrderKey;
  readonly body: Body;
  readonly seal: SealedQuote;
  readonly quote: Quote;
  readonly bidder: Bidder;
}

function open({ world, ledger }: ApplyContext, market: MarketConfig, opening: Opening): void {
  const { key, body, seal, quote, bidder } = opening;
  const { account } = key;
  const { biddingRound } = body;
  const before = ledger.balance(account);
  const isDead = checkFloor(body, bidder.floor) !== undefined;
  const lock = isDead ? quote.lock : lockOf(market, body, bidder);
  const back = bondBack(quote, body);
  if (back > 0n) openBond(ledger, account, { bond: addMoney(back, quote.lock), lock });
  else moveLock(ledger, account, { from: quote.lock, to: lock });
  world.set(SEALS, { ...key, biddingRound }, { ...seal, revealed: true });
  const opened: Quote = {
    ...quote,
    bond: subMoney(quote.bond, back),
    bondRound: back > 0n ? 0 : quote.bondRound,
    bonded: true,
    seals: quote.seals - 1,
  };
  if (isDead) {
    const fields = [body.market, body.period, 'PRICE_BOUNDS', 0n];
    ledger.line({ kind: 'refused', account, fields, before });
    world.set(QUOTES, key, opened);
    return;
  }
  const restWh = energyOf(body, bidder);
  const declaredWh = largest(quote.declaredWh, restWh);
  const { side, price } = body;
  const next = { side, price: price as Price, restWh, declaredWh, lock, id: seal.id };
  world.set(QUOTES, key, { ...opened, ...next, revealedIn: biddingRound });
  if (quote.side === undefined) countRevealed(world, key);
}
