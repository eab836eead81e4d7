// Judges each transaction that a block holds by docs/spec/ties.md and by what really happened at
// the other end, and enters it in the simulator's records. It calls none of the rules.
import { least } from '../../../../core/src/amount.js';
import { equalBytes } from '../../../../core/src/bytes.js';
import { isDeepStrictEqual } from 'node:util';
import {
  computeContractId,
  encodeQuote,
  type PeerProof,
  type TieContract,
  type TieSide,
} from '../../../../core/src/ties.js';
import type { Tx, TxOf } from '../../../../core/src/tx.js';
import { BALANCES, CLOSED, POSITIONS } from '../../../../state/src/schema.js';
import type { World } from '../../../../state/src/world.js';
import { isSealOf } from '../town/people.js';
import {
  CONNECTION_WH,
  check,
  type Deal,
  type End,
  type Home,
  isLocal,
  listEnds,
  listHomes,
  type Offer,
  PERIOD_HOURS,
  PERIOD_MS,
  type Scene,
  type Site,
  sumOver,
  type Terms,
  UNITS,
} from './scene.js';

export interface Judging {
  readonly scene: Scene;
  readonly site: Site;
  readonly timeMs: bigint;
  /** The states before and after the block. */
  readonly before: World;
  readonly after: World;
}

export const isBought = ({ lock }: Deal): boolean => lock === 'committed';
export const isSold = ({ sale }: Deal): boolean => sale !== 'none';
export const isLocked = ({ lock }: Deal): boolean => lock === 'open';
const isHeld = (deal: Deal): boolean => isBought(deal) || isLocked(deal);

export const sumEnergy = (deals: readonly Deal[], period?: bigint): bigint =>
  sumOver(deals, ({ contract }) =>
    period === undefined || contract.period === period ? contract.energyWh : 0n,
  );

export const sumAmounts = (deals: readonly Deal[]): bigint =>
  sumOver(deals, ({ amount }) => amount);

/** The energy of a household's contracts and undecided locks on one side. */
export const sumTiedWh = (home: Home, side: TieSide, period: bigint): bigint =>
  sumEnergy(
    home.deals.filter((deal) =>
      side === 'sell' ? deal.seller === home : deal.buyer === home && isHeld(deal),
    ),
    period,
  );

function checkOpen({ timeMs }: Judging, end: End, period: bigint): Terms {
  check(end.terms !== undefined && !end.isClosed, 'ties 6.2: a closed end takes nothing new');
  check(!end.isFrozen, 'ties 3.3: a frozen end takes nothing new');
  check(!end.isPaused, 'ties 3.4: a paused end takes nothing new');
  check(period === timeMs / PERIOD_MS + 1n, 'ties 4.1: only the next period is traded');
  return end.terms;
}

function checkOneSide(home: Home, side: TieSide, period: bigint): void {
  const otherWh = sumTiedWh(home, side === 'buy' ? 'sell' : 'buy', period);
  check(otherWh === 0n, 'ties 4.2: a household trades on one side');
}

function judgeOffer(at: Judging, end: End, { body, sender }: TxOf<'tieOffer'>): void {
  const { period, side, quote, signature } = body;
  const { fee } = checkOpen(at, end, period);
  const home = end.region.homes.find(({ account }) => equalBytes(account, sender));
  check(home !== undefined, 'ties 4.1: only households of the region offer');
  check(quote.deadlineMs > at.timeMs, 'ties 4.1: the deadline is ahead');
  check(quote.deadlineMs <= period * PERIOD_MS, 'ties 4.1: the deadline is before delivery');
  check(quote.price + (side === 'buy' ? fee : 0n) <= end.region.retail, 'ties 4.1: price');
  check(quote.energyWh <= CONNECTION_WH, 'ties 4.1: an offer fits the connection');
  checkOneSide(home, side, period);
  check(findOffer(end, period, quote.key) === undefined, 'ties 4.1: a key is used once');
  for (const old of end.offers)
    if (old.home === home && old.period === period) old.isReplaced = true;
  end.offers.push({ home, period, side, quote, signature, fee, isReplaced: false });
}

const findOffer = (end: End, period: bigint, key: Uint8Array): Offer | undefined =>
  end.offers.find(
    (one) => one.period === period && !one.isReplaced && equalBytes(one.quote.key, key),
  );

function checkParty(at: Judging, { home, side, quote }: Offer, contract: TieContract): void {
  const { period, energyWh, sell, buy } = contract;
  const { account, region } = home;
  check(at.timeMs < least(sell.deadlineMs, buy.deadlineMs), 'ties 5: before the deadline');
  check(sell.price <= buy.price, 'ties 5.1: the ask does not exceed the bid');
  checkOneSide(home, side, period);
  const tiedWh = sumTiedWh(home, side, period) + energyWh;
  check(energyWh > 0n && tiedWh <= quote.energyWh, 'ties 4.2: contracts stay within the offer');
  const local = at.before.get(POSITIONS, { market: region.at.market, period, account });
  const localWh = local?.side === side ? local.tradedWh : 0n;
  check(tiedWh + localWh <= CONNECTION_WH, 'ties 5: trades fit the connection');
  check(!home.isSuspended, 'ties 5: a party is not suspended');
  // Only steps make arrears, and they come before the transactions of their block.
  check(at.after.get(BALANCES, account)?.arrears === 0n, 'ties 5: a party is not in arrears');
}

export function createDeal(contract: TieContract, buyer?: Offer): Deal {
  const { energyWh, sell, buy } = contract;
  return {
    id: computeContractId(contract),
    contract,
    buyer: buyer?.home,
    seller: undefined,
    amount: (energyWh * (sell.price + buy.price)) / 2n,
    fee: energyWh * (buyer?.fee ?? 0n),
    deadlineMs: least(sell.deadlineMs, buy.deadlineMs),
    lock: buyer === undefined ? 'invented' : 'open',
    sale: 'none',
    isLie: false,
  };
}

/** The fields that tie a contract to the end that buys. */
export const nameParties = ({ tie, region, peer }: End) => ({
  tie,
  sellerChain: peer.region.at.chainId,
  sellerMarket: peer.region.at.market,
  buyerChain: region.at.chainId,
  buyerMarket: region.at.market,
  units: UNITS,
});

function judgeLock(at: Judging, end: End, { body, sender }: TxOf<'tieLock'>): void {
  const { period, energyWh, sell } = body;
  const terms = checkOpen(at, end, period);
  const isHousehold = listHomes(at.site).some(({ account }) => equalBytes(account, sender));
  check(!isHousehold, 'ties 5.1: households cannot lock');
  const offer = findOffer(end, period, body.buyerKey);
  check(offer?.side === 'buy', "ties 5.1: a lock needs the buyer's offer");
  const seller = { tie: end.tie, own: end.peer.region.at, peer: end.region.at, period };
  const signed = encodeQuote({ ...seller, side: 'sell' }, sell);
  check(isSealOf(sell.key, signed, body.signature), 'ties 5.1: the seller signed its quote');
  check(energyWh <= sell.energyWh, 'ties 5: the energy is within both quotes');
  const sequence = BigInt(end.purchases.filter(({ buyer }) => buyer !== undefined).length);
  const contract = { ...nameParties(end), sequence, period, energyWh, sell, buy: offer.quote };
  checkParty(at, offer, contract);
  const deal = createDeal(contract, offer);
  end.purchases.push(deal);
  offer.home.deals.push(deal);
  offer.home.eventsDue += 1;
  const importWh = sumEnergy(end.purchases.filter(isHeld), period);
  check(importWh <= terms.importW * PERIOD_HOURS, 'ties 5.1: imports stay within the capacity');
  const owed = end.balance + sumAmounts(end.purchases.filter(isLocked));
  check(owed <= terms.limit, 'ties 5.1: the balance with the locks stays within the limit');
}

/** Whether a proof may stand under a header of a second history, which can say anything. */
function mayLie(end: End, proof: PeerProof | undefined): boolean {
  check(!end.isFrozen, 'ties 3.3: a frozen end accepts no proof');
  return proof !== undefined && proof.height === end.peer.region.site.fork?.head.height;
}

const findDeal = (buyer: End, id: Uint8Array): Deal | undefined =>
  buyer.purchases.find((deal) => equalBytes(deal.id, id));

function judgeAccept(at: Judging, end: End, { body }: TxOf<'tieAccept'>): void {
  const { contract, period } = body;
  const terms = checkOpen(at, end, period);
  const deal = findDeal(end.peer, computeContractId(contract));
  check(deal !== undefined, 'ties 5.2: only a lock is accepted');
  deal.isLie ||= deal.lock === 'invented';
  check(deal.lock !== 'invented' || mayLie(end, body.proof), 'ties 5.2: the lock is proved');
  check(deal.sale === 'none', 'ties 5.4: a lock is accepted once');
  const named = { ...contract, ...nameParties(end.peer), period };
  check(equalBytes(computeContractId(named), deal.id), 'ties 2.2: the contract is of this tie');
  const offer = findOffer(end, period, contract.sell.key);
  check(offer?.side === 'sell', "ties 5.2: an acceptance needs the seller's offer");
  check(isDeepStrictEqual(offer.quote, contract.sell), 'ties 5.2: exactly that quote');
  checkParty(at, offer, contract);
  deal.sale = 'accepted';
  deal.seller = offer.home;
  offer.home.deals.push(deal);
  offer.home.eventsDue += 1;
  end.balance -= deal.amount;
  const exportWh = sumEnergy(end.peer.purchases.filter(isSold), period);
  check(exportWh <= terms.exportW * PERIOD_HOURS, 'ties 5.2: exports stay within the capacity');
  check(end.balance >= -terms.limit, 'ties 5.2: the balance stays within the limit');
}

/** The time of the other end, which a chain that lags has not reached. */
const findPeerTime = (at: Judging, end: End): bigint =>
  isLocal(end) ? at.timeMs : end.peer.region.site.chain.tip.head.time;

function endLock(deal: Deal, outcome: Deal['lock']): void {
  deal.lock = outcome;
  if (deal.buyer !== undefined) deal.buyer.eventsDue += 1;
}

function judgeDecision(at: Judging, end: End, tx: TxOf<'tieCommit'> | TxOf<'tieRefund'>): void {
  const deal = findDeal(end, tx.body.contract);
  check(deal?.lock === 'open', 'ties 5.3: a lock is decided once');
  check(deal.contract.period === tx.body.period, 'ties 5.3: a decision names its period');
  const isCommit = tx.kind === 'tieCommit';
  const isTrue = isCommit
    ? isSold(deal)
    : !isSold(deal) && findPeerTime(at, end) >= deal.deadlineMs;
  check(mayLie(end, tx.body.proof) || isTrue, `ties 5.3: ${tx.kind} follows the seller's chain`);
  deal.isLie ||= !isTrue;
  endLock(deal, isCommit ? 'committed' : 'refunded');
  if (!isCommit) return;
  end.balance += deal.amount;
  const { period } = deal.contract;
  const key = { market: end.region.at.market, period };
  if (deal.buyer?.bills.has(period) !== true) return;
  const isKept = at.after.get(CLOSED, key) !== undefined;
  at.scene.coverage.count(isKept ? 'commit after settlement' : 'commit after correctionDays');
}

function judgeReceipt(at: Judging, end: End, { body }: TxOf<'tieReceipt'>): void {
  const deal = findDeal(end.peer, body.contract);
  check(deal?.sale === 'accepted', 'ties 5.4: a receipt needs its acceptance');
  check(at.timeMs >= deal.deadlineMs, 'ties 5.4: an acceptance stays until the deadline');
  const isTrue = !isLocked(deal) && findPeerTime(at, end) >= deal.deadlineMs;
  check(mayLie(end, body.proof) || isTrue, 'ties 5.4: an acceptance stays until its lock is gone');
  deal.isLie ||= !isTrue;
  deal.sale = 'receipted';
}

function judgeWriteOff({ timeMs }: Judging, end: End): void {
  // A header earlier in this block may have frozen the end.
  check(end.isClosed || end.isFrozen || end.mustFreeze, 'ties 6.3: an open end writes nothing off');
  for (const deal of end.purchases)
    if (isLocked(deal) && deal.deadlineMs <= timeMs) endLock(deal, 'writtenOff');
}

function enterTerms(end: End, { body }: TxOf<'tie'>): void {
  check(
    !end.isFrozen || body.checkpoint !== undefined,
    'ties 2.3: a frozen end needs a checkpoint',
  );
  end.terms = body;
  end.isClosed = false;
  if (body.limit > end.highestLimit) end.highestLimit = body.limit;
  if (body.checkpoint === undefined) return;
  end.isFrozen = false;
  end.isPaused = false;
  end.sawNewerRules = false;
}

function enterPoints(site: Site, { kind, body }: TxOf<'issue'> | TxOf<'redeem'>): void {
  const amount = kind === 'issue' ? body.amount : -body.amount;
  const home = listHomes(site).find(({ account }) => equalBytes(account, body.account));
  if (home !== undefined) home.startMoney += amount;
  const end = listEnds(site).find(({ account }) => equalBytes(account, body.account));
  if (end === undefined) return;
  end.balance += amount;
  (kind === 'issue' ? end : end.peer).incoming -= amount;
  const owed = end.balance + sumAmounts(end.purchases.filter(isLocked));
  check(
    kind === 'redeem' || owed <= (end.terms?.limit ?? 0n),
    'ties 6.1: squaring keeps the limit',
  );
}

/** `tx` is an ordinary transaction, or a proposal at the place of its deciding vote. */
export function judgeTx(at: Judging, tx: Tx): void {
  if (tx.kind === 'issue' || tx.kind === 'redeem') enterPoints(at.site, tx);
  if (tx.kind === 'suspend')
    for (const home of listHomes(at.site))
      home.isSuspended ||= equalBytes(home.account, tx.body.account);
  const name = tx.kind === 'tieAccept' ? tx.body.contract.tie : 'tie' in tx.body && tx.body.tie;
  if (name === false) return;
  const end = listEnds(at.site).find(
    ({ tie, region }) => tie === name && region.at.market === tx.body.market,
  );
  check(end !== undefined, 'ties 1.1: a transaction names an end');
  if (tx.kind === 'tieOffer') judgeOffer(at, end, tx);
  else if (tx.kind === 'tieLock') judgeLock(at, end, tx);
  else if (tx.kind === 'tieAccept') judgeAccept(at, end, tx);
  else if (tx.kind === 'tieCommit' || tx.kind === 'tieRefund') judgeDecision(at, end, tx);
  else if (tx.kind === 'tieReceipt') judgeReceipt(at, end, tx);
  else if (tx.kind === 'tieHeader') check(!end.isFrozen, 'ties 3.3: a frozen end takes no header');
  else if (tx.kind === 'writeOffTie') judgeWriteOff(at, end);
  else if (tx.kind === 'closeTie') end.isClosed = true;
  else if (tx.kind === 'tie') enterTerms(end, tx);
  at.scene.onAccepted(end, tx);
}
