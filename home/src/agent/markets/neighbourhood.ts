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
    if (news.auctions !== undefined) publishAuctions(work, news.auctions);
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

/** All that is over is offered: a meter does not tell what a home could use more of. */
export const internalPrice: Habit = saying({
  ...{ kind: 'flex', phase: 'flex', replaces: () => true },
  txOf({ market: { id, params }, period }, { side, energyWh }) {
    const energy = energyWh as WattHour;
    const isSeller = side === 'sell';
    const body = {
      ...{ market: id, period, emin: NONE, emax: NONE },
      g: isSeller ? energy : NONE,
      k: (isSeller ? params.feedIn * params.e1Wh : 0n) as Money,
      demand: isSeller ? NONE : energy,
    };
    return { kind: 'flex', body };
  },
});
