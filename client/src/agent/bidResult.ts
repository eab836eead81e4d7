// Decides how a bid has ended. The agent stores that with the bid, and the log, the page and a
// program's order all report it from there.
import { wheelingOf } from '../../../core/src/markets.js';
import type { Side } from '../../../core/src/tx.js';
import type { BidResult } from './bid.js';
import type { PeriodNews } from './news.js';
import type { PeriodWork } from './periodWork.js';
import { estimatePool } from './pool.js';

function estimatePriceWithoutBid(
  { home, market, startMs }: PeriodWork,
  side: Side,
): bigint | undefined {
  const pool = estimatePool(home.pool, market, startMs);
  const { feedIn, retail } = market.params;
  if (pool === undefined) return side === 'sell' ? feedIn : retail - wheelingOf(market);
  return home.pool && BigInt(Math.round(side === 'sell' ? pool.sellPrice : pool.buyPrice));
}

interface Ending {
  readonly side: Side;
  readonly tradedWh: bigint;
  /** Whether it is the home's order in the market of `news`, and not a contract beside that. */
  readonly isOrder: boolean;
}

export function decideResult(
  work: PeriodWork,
  news: PeriodNews,
  { side, tradedWh, isOrder }: Ending,
): BidResult {
  if (tradedWh > 0n)
    return { outcome: 'filled', priceWithoutBid: estimatePriceWithoutBid(work, side) };
  if (isOrder && news.missed !== undefined) return news.missed;
  if (news.isVoid || (isOrder && news.order?.state === 'void')) return { outcome: 'void' };
  const isUnrevealed = isOrder && news.unopened.includes(work.home.wallet.account);
  return { outcome: isUnrevealed ? 'forfeited' : 'unmatched' };
}
