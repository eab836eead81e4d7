// Rates the partners of a home's settled contracts (market-reputation 1.16). Without a rating, a
// short delivery counts against both parties; the home's own meter tells whose fault it was.
import { largest, least, type WattHour } from '../../../../core/src/amount.js';
import { MIN_RECEIPT_MS } from '../../../../core/src/markets.js';
import { HOUR_MS } from '../../../../core/src/time.js';
import { isGood } from '../../../../market/src/reputation/reputation.js';
import { periodTimes } from '../../../../state/src/boundary/timing.js';
import type { PeriodNews } from '../news.js';
import { netOf } from '../past.js';
import { idOf, type PeriodWork } from '../periodWork.js';
import type { Promised } from '../promises.js';

/** The regulator decides a disputed contract, and ratings of it do not count. */
const RATED_STATES: ReadonlySet<string> = new Set(['DELIVERED', 'SETTLED', 'REFUNDED']);

export function ratePartners(work: PeriodWork, { side }: Promised, news: PeriodNews): void {
  if (news.phase !== 'settled' || work.has('rate')) return;
  const { home, market, period, startMs } = work;
  const counted = home.past.of(Number(market.periodMs)).findLast((one) => one.startMs === startMs);
  if (counted === undefined) return;
  const own = (news.contracts ?? []).filter(({ seller, buyer }) =>
    [seller, buyer].includes(home.wallet.account),
  );
  // The phase is proven, but the contracts may come from a node that has not settled them yet.
  if (own.some(({ state }) => state === 'ACTIVE')) return;
  work.once('rate');
  const meteredWh = BigInt(Math.round(side === 'sell' ? netOf(counted) : -netOf(counted)));
  const totalWh = own.reduce((sum, { deliveredWh = 0n }) => sum + deliveredWh, 0n);
  const spareWh = largest(0n, meteredWh - totalWh);
  const from = periodTimes(market, period).settle;
  const until = from + least(BigInt(HOUR_MS), MIN_RECEIPT_MS + market.params.ratingMs);
  for (const { id, state, energyWh, deliveredWh } of own) {
    if (!RATED_STATES.has(state) || energyWh === 0n || deliveredWh === undefined) continue;
    // A partner is measured only against what the home itself could have given or taken.
    const contractWh = least(energyWh, deliveredWh + spareWh) as WattHour;
    const good = isGood(undefined, { deliveredWh: deliveredWh as WattHour, contractWh });
    const body = { market: market.id, period, contract: idOf(id), good };
    const sent = work.send({
      kind: 'rate',
      tx: { kind: 'rate', body, name: id },
      within: { startMs: from, endMs: until },
      valid: { from, until },
    });
    if (sent !== undefined && !good) work.tell({ what: 'badRating', energyWh, deliveredWh });
  }
}
