// Sealed bids that are opened and then cleared at once (call, neighbourhood): the steps before,
// what was not opened, and what becomes of the lock of each bid (settlement 2; consensus 5a.6).
import {
  type Money,
  NO_ENERGY,
  NO_MONEY,
  type Price,
  subMoney,
  type WattHour,
} from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import { keyText } from '../../../core/src/bytes.js';
import type { Hash } from '../../../core/src/hash.js';
import type { AccountId } from '../../../core/src/ids.js';
import { wheelingOf } from '../../../core/src/markets.js';
import { supports } from '../../../core/src/rules.js';
import type { Side } from '../../../core/src/tx.js';
import { done, type MarketStep, periodKey, type StepResult } from '../boundary/step.js';
import { revealLateOf } from '../boundary/timing.js';
import { available, locked } from '../ledger/ledger.js';
import { type OrderKey, PERIODS, POSITIONS, TRADES } from '../schema.js';
import { orderKey } from '../settlement/homes.js';
import { note } from '../totals/totals.js';
import { releaseLock, returnBond } from '../tx/locks.js';
import { findPeriodVersion } from '../versions/versions.js';
import { saleLines } from './deals.js';

export function closeOrders(step: MarketStep): StepResult {
  const key = periodKey(step);
  const period = step.world.get(PERIODS, key);
  if (period !== undefined) step.world.set(PERIODS, key, { ...period, status: 'reveal' });
  return done(1);
}

/** Executed in the last quarter of the reveal window or later: the period is void. */
export function markReveal(step: MarketStep): StepResult {
  const key = periodKey(step);
  const period = step.world.get(PERIODS, key);
  const late = step.timeMs >= revealLateOf(step.market, key.period);
  if (period !== undefined && late) step.world.set(PERIODS, key, { ...period, void: true });
  return done(1);
}

/**
 * Whether the reveal window failed for everyone: two or more bids were sealed and none was revealed
 * (consensus 5a.6g). Withholding gains nothing here, because no bid had a counterparty to trade
 * with, and a single reveal by anyone else makes the withholder forfeit.
 */
export function isRevealMissed(
  { chain, market, due }: MarketStep,
  bids: { readonly sealed: number; readonly revealed: number },
): boolean {
  const version = findPeriodVersion(chain, market, due.period);
  return bids.sealed >= 2 && bids.revealed === 0 && supports(version, 'voidsMissedReveal');
}

/** Not opened in the window: the bond goes to the reward pool. */
export function forfeit(step: MarketStep, account: AccountId, amount: Money): void {
  const { ledger, chain, due } = step;
  const before = ledger.balance(account);
  const to = available(chain.system.reward);
  ledger.post({ type: 'forfeit', from: locked(account), to, amount });
  const fields = [due.market, due.period, 'NOT_REVEALED', amount];
  ledger.line({ kind: 'refused', account, fields, before });
  note(ledger, orderKey(step, account), { forfeited: amount });
}

/** Forfeits that part of a bond and returns the rest (settlement 2.7b). */
export function splitBond(
  step: MarketStep,
  account: AccountId,
  { bond, forfeited }: { readonly bond: Money; readonly forfeited: Money },
): void {
  if (forfeited > 0n || !step.market.params.bondByBid) forfeit(step, account, forfeited);
  if (bond > forfeited) returnBond(step.ledger, account, subMoney(bond, forfeited));
}

/** With `bondByBid`, a bid that stayed sealed is void unless it has cost something. */
export function keepUnrevealed(step: MarketStep, bid: Omit<Bid, 'lock'>, forfeited: Money): void {
  keepBid(step, bid, forfeited > 0n ? { outcome: 'NOT_REVEALED', forfeited } : { outcome: 'VOID' });
}

/** A bid with the side, energy and lock that it has. */
export interface Bid {
  readonly key: OrderKey;
  readonly id: Hash;
  readonly side: Side;
  readonly energyWh: WattHour;
  readonly lock: Money;
}

export interface Deal {
  readonly seller: AccountId;
  readonly buyer: AccountId;
  readonly energyWh: WattHour;
  readonly buyPrice: Price;
  readonly sellPrice: Price;
  readonly biddingRound: number;
}

/** Trades in the order of matching, with a line for both sides. */
export function storeDeals(step: MarketStep, deals: readonly Deal[]): void {
  const key = periodKey(step);
  deals.forEach((deal, i) => {
    const { seller, buyer, energyWh, buyPrice, sellPrice, biddingRound } = deal;
    const trade = { seller, buyer, energyWh, price: buyPrice, biddingRound, green: false };
    step.world.set(TRADES, { market: key.market, period: key.period, index: BigInt(i) }, trade);
    saleLines({ ledger: step.ledger, key }, trade, sellPrice);
  });
}

/** The lock of each bid shrinks to that of its deals; the rest is released. */
export function keepLocks(
  step: MarketStep,
  bids: readonly Bid[],
  of: { readonly deals: readonly Deal[]; readonly sellerLock: (wh: bigint) => Money },
): void {
  const sums = new Map<string, { wh: bigint; amount: bigint }>();
  for (const { key } of bids) sums.set(keyText(key.account), { wh: 0n, amount: 0n });
  const add = (account: AccountId, energyWh: bigint, price: bigint): void => {
    const sum = present(sums.get(keyText(account)), 'a deal is between bidders');
    sum.wh += energyWh;
    sum.amount += energyWh * price;
  };
  for (const { seller, buyer, energyWh, buyPrice, sellPrice } of of.deals) {
    add(seller, energyWh, sellPrice);
    add(buyer, energyWh, buyPrice);
  }
  for (const bid of bids) {
    const { wh, amount } = present(sums.get(keyText(bid.key.account)), 'a sum per bid');
    keepLock(step, bid, { wh, amount, sellerLock: of.sellerLock(wh) });
  }
}

/** The same for one bid, by the energy and money of its deals. */
export function keepLock(
  step: MarketStep,
  bid: Bid,
  deals: { readonly wh: bigint; readonly amount: bigint; readonly sellerLock: Money },
): void {
  const { wh, amount, sellerLock } = deals;
  const fees = wh * wheelingOf(step.market);
  const lock = bid.side === 'sell' ? sellerLock : ((amount + fees) as Money);
  releaseLock(step.ledger, bid.key.account, subMoney(bid.lock, lock));
  const outcome = wh === 0n ? 'UNMATCHED' : wh === bid.energyWh ? 'TRADED' : 'PARTLY';
  keepBid(step, bid, { outcome, lock, tradedWh: wh as WattHour, amount: amount as Money });
}

/** The period is void: what was locked for bids goes back. */
export function returnBids(step: MarketStep, bids: readonly Bid[]): void {
  for (const bid of bids) {
    releaseLock(step.ledger, bid.key.account, bid.lock);
    keepBid(step, bid, { outcome: 'VOID' });
  }
}

/** What the position of an account tells of its bid. */
export function keepBid(
  { world }: MarketStep,
  { key, id, side, energyWh }: Omit<Bid, 'lock'>,
  rest: {
    readonly outcome: string;
    readonly lock?: Money;
    readonly tradedWh?: WattHour;
    readonly amount?: Money;
    readonly forfeited?: Money;
  },
): void {
  const { outcome, tradedWh = NO_ENERGY, amount = NO_MONEY, lock = NO_MONEY } = rest;
  const position = { side, order: id, declaredWh: energyWh, tradedWh, amount, lock, outcome };
  const { forfeited } = rest;
  world.set(POSITIONS, key, forfeited === undefined ? position : { forfeited, ...position });
}
