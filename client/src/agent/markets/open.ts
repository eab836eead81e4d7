// Orders that everybody sees (uniform, continuous), and the agent's quotes of a second round
// (market-two-round 7): they go from the order towards the other side, never past what the owner
// allows. That limit is never sent.
import type { Price, WattHour } from '../../../../core/src/amount.js';
import { agentQuotes, quotesPerPrice } from '../../../../market/src/twoRound/adjust.js';
import { tradesAtOnce } from '../../../../state/src/markets/openBook/schedule.js';
import type { Bid } from '../bid.js';
import type { PeriodWork } from '../periodWork.js';
import type { Habit } from '../habit.js';
import { tradeRights } from '../rights.js';
import { tradedOf } from '../outcome.js';
import type { PeriodNews } from '../news.js';
import type { Promised } from '../promises.js';
import { saying } from './said.js';
import { computeConcessionLimits } from '../decide.js';

const orderOf = ({ market, period }: PeriodWork, { side, energyWh, price }: Bid) => ({
  kind: 'order' as const,
  body: {
    ...{ market: market.id, period, side, type: '', reserve: undefined, right: undefined },
    energyWh: energyWh as WattHour,
    price: price as Price,
  },
});

export const openOrder: Habit = {
  ...saying({
    ...{ kind: 'order', phase: 'orders', txOf: orderOf },
    // Where orders trade as they come, an account may have several.
    replaces: (market, before, now) => !tradesAtOnce(market) && before.side === now.side,
  }),
  follow(work, bid, news) {
    // What its owner wants by hand is not traded on.
    if (bid.isOver && bid.isWish !== true) tradeRights(work, news);
  },
  lastsMs: ({ startMs }) => startMs,
};

export const twoRound: Habit = {
  ...openOrder,
  follow(work, bid, news) {
    openOrder.follow?.(work, bid, news);
    if (news.phase !== 'adjust' || news.references === undefined || bid.isWish === true) return;
    if (tradedOf(work.home.wallet.account, news.trades).energyWh >= bid.energyWh) return;
    const prices = quotesOf(work, bid, news.references);
    if (prices === undefined || !work.once('adjust')) return;
    const body = { market: work.market.id, period: work.period, prices };
    work.send({ kind: 'adjust', tx: { kind: 'adjust', body }, within: work.window('adjust') });
  },
};

/** undefined: nobody of the own side has traded, so there is nothing to go towards. */
function quotesOf(
  work: PeriodWork,
  { side, price }: Promised,
  { askMax, bidMin }: NonNullable<PeriodNews['references']>,
): readonly bigint[] | undefined {
  const { home, market } = work;
  const reference = side === 'sell' ? askMax : bidMin;
  if (reference === undefined) return undefined;
  const perPrice = quotesPerPrice(home.chain.priceDecimals);
  const { sellFrom, buyUpTo } = computeConcessionLimits(work);
  const { betaPpm, maxSteps, mode } = market.params;
  const rule = { side, quote: price * perPrice, reference: reference * perPrice, betaPpm };
  const reserve = (side === 'sell' ? sellFrom : buyUpTo) * perPrice;
  return agentQuotes(rule, { reserve, maxSteps: mode === 'single' ? 1 : maxSteps });
}
