// New quotes in later bidding rounds for the energy that earlier rounds left
// (market-reputation 1.16). Their prices are saved before they are sealed, like the first bid.
import { largest, least, type Price, type WattHour } from '../../../../core/src/amount.js';
import { sealBody } from '../../../../core/src/seal.js';
import { adviceOf } from '../../../../market/src/reputation/cep.js';
import type { Window } from '../../../../state/src/boundary/schedule.js';
import type { PeriodNews, QuoteNews } from '../news.js';
import type { PeriodWork } from '../periodWork.js';
import type { Promised } from '../promises.js';
import { ownStrategy } from '../strategy.js';
import { passOnSubsidy } from './gridPrices.js';
import { computeConcessionLimits } from '../decide.js';

export interface Board {
  /** The home's quote, while some of its energy is unmatched. */
  readonly own: QuoteNews | undefined;
  /** The quotes of the other side with which the home would trade. */
  readonly partners: readonly QuoteNews[];
}

interface Bidding extends Board {
  readonly bid: Promised;
  readonly news: PeriodNews;
}

/** Seals a quote for the next bidding round, or reveals that of the current one. */
export function quoteAgain(work: PeriodWork, bidding: Bidding): void {
  const { bid, news, own } = bidding;
  if (own === undefined || bid.isOver) return;
  if (news.phase === 'reveal') reveal(work, bid, work.windowAt('reveal', news.timeMs));
  // A round's matches are known from its signing on, and cancellations once the next has begun.
  if (news.phase !== 'sign' && news.phase !== 'declare') return;
  const within = work.windowAt('declare', news.timeMs);
  if (within === undefined || within.biddingRound > (news.biddingRounds ?? 1)) return;
  const { biddingRound } = within;
  if (biddingRound === 1 || work.has(`seal/${biddingRound}`)) return;
  const saved = bid.laterPrices?.[biddingRound];
  const price = saved === undefined ? choosePrice(work, { ...bidding, own }, biddingRound) : saved;
  if (price === undefined) return;
  if (saved === undefined) {
    const laterPrices = { ...bid.laterPrices, [biddingRound]: String(price) };
    work.promises.make({ ...bid, laterPrices });
    const energyWh = own.energyWh ?? bid.energyWh;
    work.tell({ what: 'quote', biddingRound, side: bid.side, energyWh, price: BigInt(price) });
  }
  work.once(`seal/${biddingRound}`);
  const { home, market } = work;
  const opening = createOpening(work, { ...bid, price: BigInt(price) }, biddingRound);
  const whole = { ...opening, chainId: home.chain.chainId, account: home.wallet.id };
  const tx = { kind: 'sealBid' as const, body: sealBody(market.mechanism, whole, market.params) };
  work.send({ kind: 'seal', tx: { ...tx, name: `round/${biddingRound}` }, within });
}

function reveal(work: PeriodWork, bid: Promised, within: Window | undefined): void {
  const price = within && bid.laterPrices?.[within.biddingRound];
  if (within === undefined || price === undefined) return;
  const { biddingRound } = within;
  if (!work.once(`reveal/${biddingRound}`)) return;
  const opening = createOpening(work, { ...bid, price: BigInt(price) }, biddingRound);
  const tx = { kind: 'revealBid' as const, body: { ...opening, activate: true } };
  work.send({ kind: 'reveal', tx: { ...tx, name: `round/${biddingRound}` }, within });
}

/** The chain reduces the energy of a later quote to what is still unmatched. */
const createOpening = (
  { home, market, period }: PeriodWork,
  { side, energyWh, price }: Promised,
  biddingRound: number,
) => ({
  market: market.id,
  period,
  biddingRound,
  side,
  energyWh: energyWh as WattHour,
  price: price as Price,
  nonce: home.wallet.nonce(`${market.id}/${period}/round/${biddingRound}`),
});

/** Returns undefined if the quote stays as it is. */
function choosePrice(
  work: PeriodWork,
  { bid, news, own, partners }: Bidding & { readonly own: QuoteNews },
  biddingRound: number,
): bigint | undefined {
  const { home } = work;
  const [terms, account] = [home.terms(), home.account()];
  // A price that the owner set, by hand or with a strategy of their own, is a limit.
  if (bid.isWish === true || home.strategy !== ownStrategy || partners.length === 0)
    return undefined;
  if (terms.paused || account === undefined || account.barred !== undefined) return undefined;
  const { side } = bid;
  const { sellFrom, buyUpTo } = computeConcessionLimits(work);
  const limit = side === 'sell' ? passOnSubsidy(work, sellFrom) : buyUpTo;
  const hasTime = biddingRound === 2 && biddingRound !== news.biddingRounds;
  const cep = hasTime ? work.lastPrices?.cep : undefined;
  const price = adviceOf({
    side,
    limit: limit as Price,
    previous: own.price as Price,
    equilibrium: (cep ?? findMeetingPrice(side, limit, partners)) as Price,
  });
  if (price === own.price) return undefined;
  // A higher bid locks more money; a lower ask does not.
  const moreLocked = (own.energyWh ?? bid.energyWh) * (price - own.price);
  return side === 'sell' || moreLocked <= account.available - terms.reserve ? price : undefined;
}

/** The price that reaches every partner within the limit, or the limit if there is none. */
function findMeetingPrice(
  side: Promised['side'],
  limit: bigint,
  partners: readonly QuoteNews[],
): bigint {
  const prices = partners
    .map(({ price }) => price)
    .filter((price) => (side === 'sell' ? price >= limit : price <= limit));
  return prices.length === 0 ? limit : prices.reduce(side === 'sell' ? least : largest);
}
