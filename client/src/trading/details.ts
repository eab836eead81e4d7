// What single leaves do not tell of a period: lists of contracts, quotes and rights. A node tells
// it; what is proven stands above it, and own trades count only where their sums are the proven
// ones.
import { idOf } from '../agent/periodWork.js';
import { fetchPeriod, type PeriodNews, type Trade } from '../agent/news.js';
import { parseAccount } from '../../../core/src/ids.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { ALONE } from './period.js';
import type { Nodes } from '../nodes.js';

/** Where what was bought may be sold on, trades are wanted one by one. */
const isWhole = ({ mechanism, params }: MarketConfig, { trades }: PeriodNews): boolean =>
  ALONE.has(mechanism) && (trades === undefined || params.payment === 'contract');

const sumOf = (trades: readonly Trade[] = []): bigint =>
  trades.reduce((sum, { energyWh }) => sum + energyWh, 0n);

/** Of ids and accounts the agent makes transactions: a node may have made them up. */
function sound(news: PeriodNews): PeriodNews {
  const { contracts = [], rights = [], sellers = [], buyers = [] } = news;
  for (const { id } of [...contracts, ...rights]) idOf(id);
  for (const { account } of [...sellers, ...buyers]) parseAccount(account);
  return news;
}

/** `proven` with what a node tells besides. */
export async function detailed(
  nodes: Pick<Nodes, 'ask'>,
  market: MarketConfig,
  { proven, account }: { readonly proven: PeriodNews; readonly account: string },
): Promise<PeriodNews> {
  if (isWhole(market, proven)) return proven;
  const { period, phase, isVoid, unopened, trades, sealedHash, isFlagged, lastPrices } = proven;
  const asked = { market: market.id, period, account };
  const fetched = await nodes.ask(async (link) => sound(await fetchPeriod(link, asked)));
  const told = { ...fetched, order: proven.order };
  if (!ALONE.has(market.mechanism)) return { ...told, phase, sealedHash, isFlagged, lastPrices };
  const isSame = sumOf(told.trades) === sumOf(trades);
  return { ...told, phase, sealedHash, isVoid, unopened, trades: isSame ? told.trades : trades };
}
