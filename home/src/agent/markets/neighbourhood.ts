// A neighbourhood: sealed bids; with one internal price an open offer
// instead. Whoever declares something else than its meter then counts is flagged, and bids no more
// after some flags: so a home says what it really expects where that is far from its bid.
import { largest, type Money, PPM, type WattHour } from '../../../../core/src/amount.js';
import { guessOf } from '../decide.js';
import type { PeriodWork } from '../periodWork.js';
import type { Habit } from '../habit.js';
import type { Promised } from '../promises.js';
import { publishAuctions } from './auctioneer.js';
import { saying } from './said.js';
import { sealed } from './sealed.js';

export const auction: Habit = {
  ...sealed,
  follow(work, bid, news) {
    sealed.follow?.(work, bid, news);
    if (news.phase === 'reveal' || news.phase === 'activate') declare(work, bid);
    // A node that lies could earn it one flag after the other, until it may bid no more.
    if (news.auctions !== undefined && news.isFlagged !== true)
      publishAuctions(work, news.auctions);
  },
};

function declare(work: PeriodWork, { side, energyWh }: Promised): void {
  if (!work.once('forecast')) return;
  const guess = guessOf(work);
  if (guess === undefined) return;
  const netWh = BigInt(-Math.round(guess.likely));
  const declared = side === 'buy' ? energyWh : -energyWh;
  const { mismatchAtPpm, mismatchMinWh } = work.market.params;
  const off = netWh > declared ? netWh - declared : declared - netWh;
  // Half of what is flagged: the meter will be off the forecast, too.
  if (2n * off * PPM <= mismatchAtPpm * largest(energyWh, mismatchMinWh)) return;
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

export const internalPrice: Habit = saying({
  ...{ kind: 'flex', phase: 'flex', replaces: () => true },
  txOf({ home, market: { id, params }, period, startMs }, { side, energyWh }) {
    const at = { market: id, period };
    if (side === 'buy')
      return { kind: 'flex', body: { ...at, ...NO_OFFER, demand: energyWh as WattHour } };
    // A meter does not tell what a home could do without.
    const flexibleWh = home.flexibleWh?.(startMs) ?? 0n;
    const offer = offerOf({ overWh: energyWh, flexibleWh }, params);
    return { kind: 'flex', body: { ...at, ...offer, demand: NONE } };
  },
});
