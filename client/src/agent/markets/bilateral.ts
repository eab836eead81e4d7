// Contracts that two homes agree on (market-bilateral L2-L4). A home says what it would sell or buy
// before the last listings of a period; a while later all see the same offers, and so the same
// pairs. The buyer signs, the seller lists, and both confirm what the committee let pass.
import type { Price, WattHour } from '../../../../core/src/amount.js';
import { ZERO_HASH } from '../../../../core/src/hash.js';
import { parseAccount } from '../../../../core/src/ids.js';
import type { ListingTerms } from '../../../../core/src/listing.js';
import { pairsOf } from '../../../../market/src/offerPairs.js';
import { offsetOf } from '../../../../state/src/boundary/schedule.js';
import { type PeriodWork, idOf } from '../periodWork.js';
import { describeOffer, mustAvoidOthers } from '../green.js';
import type { Habit } from '../habit.js';
import { tradeRights } from '../rights.js';
import { meetsMs } from '../meeting.js';
import { DEAL, dealWith, type Promised } from '../promises.js';

export const bilateral: Habit = {
  phase: 'listing',
  ahead: ({ market }) => offsetOf(market, 'review') + 1n,
  changesUntilMs: meetsMs,
  isOpenTo: ({ meeting }) => meeting !== undefined,

  isSaidOnce: true,

  say(work, { side, energyWh, price }) {
    const { home, market, period, nowMs } = work;
    // Later on the others may have met already. Who wants nothing any more agrees with nobody.
    if (nowMs >= meetsMs(market, period) || energyWh === 0n) return;
    const { account } = home.wallet;
    const offer = { account, side, energyWh, price, ...describeOffer(home.account(), side) };
    home.meeting?.put({ market: market.id, period }, offer);
  },

  go(work, bid) {
    // After a restart the others have a turn to say again what they said.
    if (work.nowMs < meetsMs(work.market, work.period) || work.once('wait')) return;
    if (!bid.isOver) agree(work, bid);
    for (const deal of dealsOf(work)) talk(work, deal);
  },

  follow(work, { isWish }, news) {
    if (news.phase !== 'confirm') return;
    // What its owner wants by hand is not traded on.
    if (isWish !== true) tradeRights(work, news);
    for (const { note } of dealsOf(work)) {
      if (note === undefined || !work.once(`confirm/${note}`)) continue;
      const within = work.window('confirm');
      const body = { market: work.market.id, period: work.period, listing: idOf(note) };
      const tx = { kind: 'confirmListing' as const, body, name: note };
      const valid = { from: within.startMs, until: within.endMs };
      work.send({ kind: 'confirmListing', tx, within, valid });
    }
  },
};

const dealsOf = ({ promises, market, period }: PeriodWork): readonly Promised[] =>
  promises.of(market.id, period).filter(({ name, isOver }) => name.startsWith(DEAL) && !isOver);

/** What the home would do becomes what it agrees on with each partner; both are written down. */
function agree({ home, promises, market, period }: PeriodWork, bid: Promised): void {
  const { account } = home.wallet;
  const offers = home.meeting?.offers({ market: market.id, period });
  if (offers === undefined) return;
  const onlyGreen = mustAvoidOthers(home.terms(), home.account());
  const isWanted = (seller: string) => !onlyGreen || home.isGreen?.(seller) === true;
  const { tick, sources } = market.params;
  let restWh = bid.energyWh;
  for (const { seller, buyer, energyWh, price } of pairsOf(offers, tick, sources)) {
    if ((seller !== account && buyer !== account) || energyWh > restWh) continue;
    if (buyer === account && !isWanted(seller)) continue;
    restWh -= energyWh;
    const partner = seller === account ? buyer : seller;
    promises.make({ ...bid, name: dealWith(partner), energyWh, price });
  }
  promises.end(bid, { energyWh: 0n, price: bid.price });
}

function termsOf({ home, market, period }: PeriodWork, deal: Promised): ListingTerms {
  const own = home.wallet.id;
  const partner = parseAccount(deal.name.slice(DEAL.length));
  const [seller, buyer] = deal.side === 'sell' ? [own, partner] : [partner, own];
  return {
    ...{ market: market.id, period, seller, buyer, count: 1 },
    energyWh: deal.energyWh as WattHour,
    price: deal.price as Price,
    ...{ replaces: undefined, noteHash: ZERO_HASH },
  };
}

function talk(work: PeriodWork, deal: Promised): void {
  const { meeting, wallet } = work.home;
  if (meeting === undefined || deal.note !== undefined) return;
  const terms = termsOf(work, deal);
  if (deal.side === 'buy') {
    if (work.once(deal.name)) meeting.hand(terms, wallet.countersign(terms));
    const listing = meeting.listingOf(terms);
    if (listing !== undefined) work.promises.make({ ...deal, note: listing });
    return;
  }
  const signature = meeting.signatureOf(terms);
  if (signature === undefined) return;
  const within = work.window('listing');
  const valid = { from: within.endMs - work.market.periodMs, until: within.endMs };
  const tx = { kind: 'list' as const, body: { ...terms, signature }, name: deal.name };
  const sent = work.send({ kind: 'list', tx, within, valid });
  if (sent === undefined) return;
  work.promises.make({ ...deal, note: sent.id });
  meeting.listed(terms, sent.id);
}
