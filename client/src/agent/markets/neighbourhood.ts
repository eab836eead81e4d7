// A neighbourhood: sealed bids; with one internal price an open offer
// instead. Whoever declares something else than its meter then counts is flagged, and bids no more
// after some flags: so a home says what it really expects where that is far from its bid.
import { largest, magnitude, type Money, PPM, type WattHour } from '../../../../core/src/amount.js';
import type { Bid } from '../bid.js';
import { guessOf } from '../decide.js';
import type { Habit } from '../habit.js';
import type { PeriodNews } from '../news.js';
import { isCleared, tradedOf } from '../outcome.js';
import type { PeriodWork } from '../periodWork.js';
import { computeFirmWh, type Promised } from '../promises.js';
import { publishAuctions } from './auctioneer.js';
import { saying } from './said.js';
import { sealed } from './sealed.js';

export const auction: Habit = {
  ...sealed,
  keepsPrice: true,
  follow(work, bid, news) {
    sealed.follow?.(work, bid, news);
    // What comes of flexible energy is known only after the clearing.
    const isKnown =
      bid.flexibleWh === undefined
        ? news.phase === 'reveal' || news.phase === 'activate'
        : isCleared(news);
    if (isKnown) declare(work, { bid, news, recordedWh: bid.wantedWh ?? bid.energyWh });
    // A node that lies could earn it one flag after the other, until it may bid no more.
    if (news.auctions !== undefined && news.isFlagged !== true)
      publishAuctions(work, news.auctions);
  },
};

interface Declaring {
  readonly bid: Promised;
  readonly news: PeriodNews;
  /** What the chain compares the meter with unless a forecast is sent; undefined: not known. */
  readonly recordedWh: bigint | undefined;
}

/** The net import that the home expects; after a flexible bid, what its devices will hold. */
function expectNetWh(work: PeriodWork, { bid, news }: Declaring): bigint | undefined {
  if (bid.flexibleWh === undefined) {
    const guess = guessOf(work);
    return guess && BigInt(-Math.round(guess.likely));
  }
  const tradedWh = tradedOf(work.home.wallet.account, news.trades).energyWh;
  const wh = largest(tradedWh, computeFirmWh(bid));
  return bid.side === 'buy' ? wh : -wh;
}

function declare(work: PeriodWork, declaring: Declaring): void {
  const { bid, recordedWh } = declaring;
  if (!work.once('forecast')) return;
  const netWh = expectNetWh(work, declaring);
  if (netWh === undefined) return;
  if (recordedWh !== undefined) {
    const { mismatchAtPpm, mismatchMinWh } = work.market.params;
    const offWh = magnitude(netWh - (bid.side === 'buy' ? recordedWh : -recordedWh));
    // Half of what is flagged: the meter will be off the forecast, too.
    if (2n * offWh * PPM <= mismatchAtPpm * largest(recordedWh, mismatchMinWh)) return;
  }
  const body = { market: work.market.id, period: work.period, netWh };
  work.send({ kind: 'forecast', tx: { kind: 'forecast', body }, within: work.window('forecast') });
}

const NONE = 0n as WattHour;
const NO_OFFER = { g: NONE, k: 0n as Money, emin: NONE, emax: NONE };

/**
 * What a seller puts into the game (market-neighbourhood 1.7): all that it has over, and as much of
 * its own use as it would give up. At feed-in it gives up none.
 */
export const offerOf = (
  { overWh, flexibleWh }: { readonly overWh: bigint; readonly flexibleWh: bigint },
  { feedIn, e1Wh }: { readonly feedIn: bigint; readonly e1Wh: bigint },
) => ({
  g: (overWh + flexibleWh) as WattHour,
  k: (feedIn * (e1Wh + flexibleWh)) as Money,
  ...{ emin: NONE, emax: flexibleWh as WattHour },
});

/** Such a part of a surplus is offered at any price, so plenty still means the feed-in price. */
const UNCONDITIONAL_PART = 4n;

/**
 * Buyers pay more than the feed-in price only for energy that they would not get otherwise. So a
 * seller declares most of its bid as own use, which it gives up from the bid's price on; what the
 * game leaves goes to its devices or to the grid (market-neighbourhood 1.7).
 */
function createOffer({ home, market }: PeriodWork, { energyWh, price, flexibleWh = 0n }: Bid) {
  const { feedIn, e1Wh } = market.params;
  const { sellFrom = feedIn } = home.terms();
  const partWh = sellFrom > feedIn ? 0n : (energyWh - flexibleWh) / UNCONDITIONAL_PART;
  // The game is not played unless something is offered at the feed-in price.
  const emax = (energyWh - largest(1n, partWh)) as WattHour;
  return { g: energyWh as WattHour, k: (price * (e1Wh + emax)) as Money, emin: NONE, emax };
}

export const internalPrice: Habit = {
  ...saying({
    ...{ kind: 'flex', phase: 'flex', replaces: () => true },
    txOf(work, bid) {
      const { home, market, period, startMs } = work;
      const at = { market: market.id, period };
      if (bid.side === 'buy')
        return { kind: 'flex', body: { ...at, ...NO_OFFER, demand: bid.energyWh as WattHour } };
      const flexibleWh = home.flexibleWh?.(startMs);
      const offer =
        flexibleWh === undefined
          ? createOffer(work, bid)
          : offerOf({ overWh: bid.energyWh, flexibleWh }, market.params);
      return { kind: 'flex', body: { ...at, ...offer, demand: NONE } };
    },
  }),
  keepsPrice: true,
  follow(work, bid, news) {
    if (!isCleared(news) || news.isVoid || work.home.flexibleWh !== undefined) return;
    const wantedWh = bid.wantedWh ?? bid.energyWh;
    // Of a seller the chain records what it offered at the internal price, which no trade shows.
    const isWhole =
      bid.side === 'buy' || tradedOf(work.home.wallet.account, news.trades).energyWh === wantedWh;
    if (wantedWh > 0n) declare(work, { bid, news, recordedWh: isWhole ? wantedWh : undefined });
  },
};
