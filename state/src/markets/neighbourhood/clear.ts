// clear of a neighbourhood market (market-neighbourhood 1.3, 1.7): forfeits what was not opened,
// runs all rounds of the distributed auction or the internal-price game, and turns locks into those
// of contracts at their price. A void interval gives all back (consensus 5a.6d).
import {
  type Money,
  NO_ENERGY,
  NO_MONEY,
  type Price,
  type WattHour,
} from '../../../../core/src/amount.js';
import { present } from '../../../../core/src/assert.js';
import { keyText } from '../../../../core/src/bytes.js';
import type { AccountId } from '../../../../core/src/ids.js';
import { playGame } from '../../../../market/src/internalPrice/game.js';
import { listGreenContracts } from '../../../../market/src/internalPrice/green.js';
import { done, type MarketStep, periodKey, type StepResult } from '../../boundary/step.js';
import { offsetOf } from '../../boundary/schedule.js';
import { periodTimes } from '../../boundary/timing.js';
import { changePeriod } from '../../tx/orders.js';
import { findGreenRole, selectPeriod } from '../../sources/lookUp.js';
import { payArrears } from '../../ledger/arrears.js';
import { ACCOUNTS, type OrderKey, periodGroup, PERIODS } from '../../schema.js';
import { returnBond, sellerLockOf } from '../../tx/locks.js';
import {
  type Bid,
  isRevealMissed,
  keepLocks,
  keepUnrevealed,
  returnBids,
  splitBond,
  storeDeals,
} from '../sealed.js';
import { runAuctions } from './auctions.js';
import { type AuctionDeal, contractId } from './contracts.js';
import { sellerPerWh } from './flex.js';
import { linesOf, sayLineLimits } from './lines.js';
import { type Flex, FLEXES, REQUESTS, type SealedRequest, TERMS } from './tables.js';
import { computeForfeit, measureTurnout } from '../bonds.js';

/** Executed in the last quarter of the activation or later: the interval is void. */
function isLate({ market, due, timeMs }: MarketStep): boolean {
  const { opens, deliveryStart } = periodTimes(market, due.period);
  const from = opens + offsetOf(market, 'clear');
  return timeMs >= from + ((deliveryStart - from) * 3n) / 4n;
}

export function clear(step: MarketStep): StepResult {
  const { world, market } = step;
  const period = present(world.get(PERIODS, periodKey(step)), 'clear is due where a record is');
  const isInternal = market.params.pricing === 'internal';
  const isVoid = period.void || isLate(step) || (!isInternal && isRevealMissed(step, period));
  const { deals, orders } = isInternal ? clearGame(step, isVoid) : clearRequests(step, isVoid);
  const trades = deals.length;
  changePeriod(world, step.due, () => ({ status: 'cleared', void: isVoid, trades }));
  payArrears(step.ledger);
  return done(orders);
}

interface Cleared {
  readonly deals: readonly AuctionDeal[];
  /** How many bids there were. */
  readonly orders: number;
}

function clearRequests(step: MarketStep, isVoid: boolean): Cleared {
  const { world, ledger } = step;
  const requests = world.entries(REQUESTS, periodGroup(periodKey(step)));
  const bids: (Bid & SealedRequest)[] = [];
  const opened = requests.map(({ value }) => value).filter(({ revealed }) => revealed);
  const turnout = measureTurnout({ sealed: requests.length, revealed: opened.length }, opened);
  for (const { key, value } of requests) {
    const { id, side, bond, declared } = value;
    if (side !== undefined) bids.push({ key, ...value, side });
    else {
      const forfeited = isVoid ? NO_MONEY : computeForfeit(step.market, value, turnout);
      if (isVoid) returnBond(ledger, key.account, bond);
      else splitBond(step, key.account, { bond, forfeited });
      if (declared !== undefined)
        keepUnrevealed(step, { key, id, side: declared.side, energyWh: NO_ENERGY }, forfeited);
    }
    world.delete(REQUESTS, key);
  }
  if (isVoid) {
    returnBids(step, bids);
    return { deals: [], orders: requests.length };
  }
  const deals = auction(step, bids);
  const active = new Map(bids.map(({ key, activate }) => [keyText(key.account), activate]));
  storeContracts(step, deals, (account) => active.get(keyText(account)) === true);
  keepLocks(step, bids, { deals, sellerLock: (wh) => sellerLockOf(step.market, wh) });
  return { deals, orders: requests.length };
}

/** Bids come in ascending id of their accounts: that decides ties. */
function auction(step: MarketStep, bids: readonly (Bid & SealedRequest)[]): readonly AuctionDeal[] {
  const { world, market } = step;
  const opened = bids.map(({ key: { account }, side, energyWh, price }) => {
    const { node } = present(world.get(ACCOUNTS, account), 'a request has its account');
    const greenRole = findGreenRole(selectPeriod(step), account, side);
    return { account, node, side, energyWh, price, greenRole };
  });
  const lines = linesOf(step, step.due.period);
  const { deals, limited } = runAuctions(market, opened, lines);
  sayLineLimits(step, limited);
  return deals;
}

function clearGame(step: MarketStep, isVoid: boolean): Cleared {
  const { world, market } = step;
  const flexes = world.entries(FLEXES, periodGroup(periodKey(step)));
  for (const { key } of flexes) world.delete(FLEXES, key);
  const bidOf = (key: OrderKey, flex: Flex, energyWh: WattHour): Bid => ({
    ...flex,
    key,
    energyWh,
  });
  if (isVoid) {
    returnBids(
      step,
      flexes.map(({ key, value }) => bidOf(key, value, NO_ENERGY)),
    );
    return { deals: [], orders: flexes.length };
  }
  const sellers = flexes.filter(({ value }) => value.side === 'sell');
  const buyers = flexes.filter(({ value }) => value.side === 'buy');
  const { feedIn, retail, tick, e1Wh } = market.params;
  const result = playGame(
    { sellers: sellers.map((s) => s.value), demand: buyers.map((b) => b.value.demand) },
    { feedIn: feedIn as Price, retail: retail as Price, tick, e1: e1Wh as WattHour },
  );
  const listRoles = (players: typeof flexes) =>
    players.map(({ key, value }) => findGreenRole(selectPeriod(step), key.account, value.side));
  const demand = buyers.map(({ value }) => value.demand);
  const players = { demand, sellers: listRoles(sellers), buyers: listRoles(buyers) };
  const deals = listGreenContracts(result, players).map(({ seller, buyer, energyWh }) => ({
    seller: present(sellers[seller], 'a contract names players').key.account,
    buyer: present(buyers[buyer], 'a contract names players').key.account,
    energyWh,
    buyPrice: result.price,
    sellPrice: result.price,
    biddingRound: 1,
    auctioneer: '',
  }));
  // Nothing is activated: whoever plays is bound (market-neighbourhood 1.7).
  storeContracts(step, deals, () => true);
  const bids = [
    ...sellers.map(({ key, value }, i) => bidOf(key, value, result.sale[i] ?? NO_ENERGY)),
    ...buyers.map(({ key, value }) => bidOf(key, value, value.demand)),
  ];
  keepLocks(step, bids, { deals, sellerLock: (wh) => (wh * sellerPerWh(market)) as Money });
  return { deals, orders: flexes.length };
}

/** Trades and their terms. */
function storeContracts(
  step: MarketStep,
  deals: readonly AuctionDeal[],
  isActive: (account: AccountId) => boolean,
): void {
  const key = periodKey(step);
  const state = step.market.params.pricing === 'internal' ? 'ACTIVE' : 'CREATED';
  storeDeals(step, deals);
  deals.forEach((deal, i) => {
    const number = BigInt(i);
    const [sellerActivated, buyerActivated] = [isActive(deal.seller), isActive(deal.buyer)];
    const terms = { number, state, sellerActivated, buyerActivated, ...deal } as const;
    step.world.set(TERMS, { ...key, id: contractId(step.chain, key, number) }, terms);
  });
}
