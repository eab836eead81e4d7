// Finds out why a bid took no part in its auction. Some markets keep no record of an unrevealed
// bid, and older rules none of its forfeit, so both are read from the account's journal. That is a
// node's word: it decides what the owner is told, while the audit checks the money.
import { type PeriodIndex, sumOf } from '../../../core/src/amount.js';
import { ignorePruned } from '../../../core/src/errors.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';
import { DAY_MS } from '../../../core/src/time.js';
import { windowOf } from '../../../state/src/boundary/timing.js';
import type { PeriodView } from './agent.js';
import type { BidResult } from './bid.js';
import type { Caller, PeriodNews } from './news.js';
import { isCleared } from './outcome.js';
import { BID } from './promises.js';

export interface Bidder {
  readonly ask: <T>(query: (client: Caller) => Promise<T>) => Promise<T>;
  readonly account: string;
  readonly market: MarketConfig;
  readonly view: PeriodView;
}

const MAX_PAGES = 20;

/** Returns what the bid forfeited; undefined: no bond of the period ended within that span. */
async function fetchForfeit(
  { ask, account, market }: Bidder,
  period: bigint,
  [fromMs, toMs]: readonly [bigint, bigint],
): Promise<bigint | undefined> {
  const span = { account, from: String(fromMs), to: String(toMs) };
  const amounts: bigint[] = [];
  let cursor: string | undefined;
  for (let pages = 0; pages < MAX_PAGES; pages++) {
    const params = { ...span, ...(cursor !== undefined && { cursor }) };
    const page = await ask((client) => client.call('account_journal', params));
    for (const entry of Array.isArray(page?.entries) ? page.entries : []) {
      if (entry?.market !== market.id || entry.period !== String(period)) continue;
      if (entry.type === 'bond-return') amounts.push(0n);
      if (entry.type === 'forfeit' && /^-\d{1,20}$/.test(entry.locked))
        amounts.push(-BigInt(entry.locked));
    }
    cursor = page?.cursor;
    if (cursor === undefined) break;
  }
  return amounts.length === 0 ? undefined : sumOf(amounts);
}

async function fetchMiss(news: PeriodNews, bidder: Bidder): Promise<BidResult> {
  const { market } = bidder;
  const isAbsent = news.order?.state === 'none';
  const reveal = windowOf(market, news.period as PeriodIndex, 'reveal');
  // Where the side is declared, every sealed bid leaves a position.
  if (reveal === undefined || (isAbsent && hasTrait(market.mechanism, 'declaresSide')))
    return { outcome: 'notSent' };
  const startMs = news.period * market.periodMs;
  let forfeited: bigint | undefined;
  try {
    // Only after an outage is a period cleared once its delivery has begun.
    forfeited =
      (await fetchForfeit(bidder, news.period, [reveal.startMs, startMs])) ??
      (await fetchForfeit(bidder, news.period, [startMs, startMs + BigInt(DAY_MS)]));
  } catch (error) {
    ignorePruned(error);
  }
  if (isAbsent && forfeited === undefined) return { outcome: 'notSent' };
  return forfeited === 0n ? { outcome: 'void' } : { outcome: 'forfeited', forfeited };
}

/** Adds `missed` to the bidder's own news of a period. The node is queried only for such a bid. */
export async function addMissedBid(news: PeriodNews, bidder: Bidder): Promise<PeriodNews> {
  const { promises, isSaidOnce } = bidder.view;
  const isOpen = promises.some(({ name, isOver }) => name === BID && !isOver);
  const isMissing = news.order?.state === 'none' || news.order?.state === 'forfeited';
  // An offer in a bilateral market is no order on the chain.
  if (!isOpen || !isMissing || isSaidOnce || !isCleared(news)) return news;
  return { ...news, missed: await fetchMiss(news, bidder) };
}
