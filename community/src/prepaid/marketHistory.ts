// The prices and volumes of the last days in each market in which homes trade or share.
import { hasTrait } from '../../../core/src/mechanismTraits.js';
import { DAY_MS } from '../../../core/src/time.js';
import { toldBy } from '../../../bills/src/statement/known.js';
import type { ResultOf, RpcClient } from '../../../rpc/src/client/typedClient.js';

type Prices = ResultOf<'market_prices'>;

export interface MarketHistory {
  readonly market: ResultOf<'market_list'>['markets'][number];
  /** Whether homes bid; otherwise the market shares at one price. */
  readonly hasBids: boolean;
  /** How far wall clocks are ahead of chain time. */
  readonly aheadMs: number;
  readonly prices: Prices;
}

const MAX_PERIODS = 3000;
/** The node reads about 20 ms of trades for an answer, and remembers them for the next. */
const MAX_REQUESTS = 25;

async function fetchPrices(client: RpcClient, market: string, periods: number): Promise<Prices> {
  for (let asked = 1; ; asked++) {
    const prices = await client.call('market_prices', { market, periods: String(periods) });
    const isWhole = prices.cursor === undefined || prices.prices.length >= periods;
    if (isWhole || asked === MAX_REQUESTS) return prices;
  }
}

export async function fetchMarketHistory(
  client: RpcClient,
  days: number,
): Promise<MarketHistory[]> {
  const aheadMs = Number(toldBy(await client.call('chain_parameters', {})).community.aheadMs);
  const all: MarketHistory[] = [];
  for (const market of (await client.call('market_list', {})).markets) {
    if (hasTrait(market.mechanism, 'publishesBooks') || market.terms[0]?.closed) continue;
    const periods = Math.min(MAX_PERIODS, Math.ceil((days * DAY_MS) / Number(market.periodMs)));
    const hasBids = !hasTrait(market.mechanism, 'sharesByMeter');
    all.push({ market, hasBids, aheadMs, prices: await fetchPrices(client, market.id, periods) });
  }
  return all;
}
