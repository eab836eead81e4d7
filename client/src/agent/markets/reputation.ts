// A home in a `reputation` market: it seals a quote and improves it in later bidding rounds, names
// partners where the owner wants only green energy, and asks for less where lines are full. It
// signs contracts, and confirms and rates them after delivery (market-reputation 1.6, 1.10, 1.16).
import { largest, type WattHour } from '../../../../core/src/amount.js';
import { parseAccount } from '../../../../core/src/ids.js';
import { MAX_PARTNERS } from '../../../../core/src/limits.js';
import { type PeriodWork, idOf } from '../periodWork.js';
import { acceptsSeller, mustAvoidOthers, rankSellers } from '../green.js';
import type { Habit } from '../habit.js';
import type { ContractNews, PeriodNews, QuoteNews } from '../news.js';
import type { Promised } from '../promises.js';
import { type Board, quoteAgain } from './laterQuotes.js';
import { ratePartners } from './ratings.js';
import { weighFees } from './gridPrices.js';
import { sealed } from './sealed.js';

/** An hour is enough to sign or confirm, and begins at a time that a second run finds again. */
const WINDOW_MS = 3_600_000n;

export const reputation: Habit = {
  ...sealed,
  follow(work, bid, news) {
    sealed.follow?.(work, bid, news);
    quoteAgain(work, { bid, news, ...readBoard(work, bid, news) });
    if (news.phase === 'choose') choose(work, bid, news);
    for (const contract of news.contracts ?? []) answer(work, contract);
    ratePartners(work, bid, news);
  },
  /** The receipt: until then a buyer may say what it got. */
  lastsMs: ({ startMs, market }) => startMs + Number(market.periodMs + market.params.receiptMs),
};

const isWanted = ({ home }: PeriodWork, seller: string): boolean =>
  !mustAvoidOthers(home.terms(), home.account()) || home.isGreen?.(seller) === true;

function readBoard(work: PeriodWork, { side }: Promised, news: PeriodNews): Board {
  const { sellers = [], buyers = [] } = news;
  const isOwn = ({ account }: QuoteNews): boolean => account === work.home.wallet.account;
  if (side === 'sell') return { own: sellers.find(isOwn), partners: buyers };
  const partners = sellers.filter((seller) => acceptsSeller(work.home, seller));
  return { own: buyers.find(isOwn), partners };
}

function choose(work: PeriodWork, bid: Promised, news: PeriodNews): void {
  const { timeMs, sellers = [], buyers = [], overloads = [], maxLossFee = 0n } = news;
  const within = work.windowAt('choose', timeMs);
  const own = buyers.find(({ account }) => account === work.home.wallet.account);
  if (bid.side !== 'buy' || within === undefined || own === undefined) return;
  const affordable = sellers.filter(({ price }) => price <= own.price);
  const weighed = weighFees(work, own, { sellers: affordable, maxLossFee });
  const named = rankSellers(work, weighed ?? affordable, weighed !== undefined);
  const wanted = named ?? affordable;
  const energyWh = wanted.length === 0 ? undefined : lessOf(own, overloads, within.biddingRound);
  if (named === undefined && energyWh === undefined) return;
  if (!work.once(`choose/${within.biddingRound}`)) return;
  const partners = (named ?? [])
    .slice(0, Math.min(own.range, MAX_PARTNERS))
    .map(({ account }) => parseAccount(account));
  const { period, market } = work;
  const body = {
    ...{ market: market.id, period, biddingRound: within.biddingRound, partners, energyWh },
    decline: named !== undefined && partners.length === 0,
  };
  const tx = { kind: 'choose' as const, body, name: String(within.biddingRound) };
  work.send({ kind: 'choose', tx, within });
}

/**
 * The check takes a pair whole or not at all (1.9 step 3), so silence would make the same void pair
 * again. While a line is too full, who is left over asks for half as much with each bidding round.
 * undefined: all that stands.
 */
function lessOf(
  { energyWh = 0n }: QuoteNews,
  overloads: readonly number[],
  biddingRound: number,
): WattHour | undefined {
  const before = overloads.filter((round) => round < biddingRound).length;
  const lessWh = energyWh >> BigInt(before);
  const isTooFull = before > 0 && overloads.includes(biddingRound);
  return isTooFull && lessWh > 0n ? (lessWh as WattHour) : undefined;
}

/** Signs what was matched, and confirms what was delivered; each is asked for once. */
function answer(
  work: PeriodWork,
  { id, seller, buyer, signed, waits, deadline }: ContractNews,
): void {
  const own = work.home.wallet.account;
  if (deadline === undefined || (waits !== 'sign' && waits !== 'confirm')) return;
  const isBuyer = buyer === own;
  if (!isBuyer && seller !== own) return;
  const isDone = waits === 'confirm' ? !isBuyer : isBuyer ? signed.buyer : signed.seller;
  if (isDone || (isBuyer && waits === 'sign' && !isWanted(work, seller))) return;
  if (!work.once(`${waits}/${id}`)) return;
  const body = { market: work.market.id, period: work.period, contracts: [idOf(id)] };
  const from = largest(0n, deadline - WINDOW_MS);
  work.send({
    kind: waits,
    tx: { kind: waits, body, name: id },
    within: { startMs: from, endMs: deadline },
    valid: { from, until: deadline },
  });
}
