// Finds the markets that netted import against export in the days of the books. A grid operator
// that bills each direction then charges for energy that no home was billed for (market-metered 4).
import type { Caller } from '../../../bills/src/statement/build.js';
import { edgesOf } from '../../../bills/src/statement/compose.js';
import { rowsOf } from '../../../bills/src/statement/span.js';
import { largest } from '../../../core/src/amount.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { hasNetting } from '../../../core/src/gridOnly.js';
import type { Parameters } from '../../../operator/src/connection/client.js';
import type { Books } from './collect.js';

type Market = Parameters['markets'][number];

/** Lists the ids of the books' markets that net today, or netted when the span began. */
export async function listNettedMarkets(
  client: Caller,
  books: Books,
  { markets }: Parameters,
): Promise<readonly string[]> {
  const used = new Set(
    books.members.flatMap((member) => member.markets.map(({ market }) => market)),
  );
  const startMs = largest(edgesOf(rowsOf(books.span), books.community)[0] ?? 0n, 0n);
  const netted: string[] = [];
  for (const market of markets) {
    if (!used.has(market.id)) continue;
    if (hasNetting(market) || (await hadNetting(client, market, startMs))) netted.push(market.id);
  }
  return netted;
}

async function hadNetting(client: Caller, market: Market, timeMs: bigint): Promise<boolean> {
  const period = String(timeMs / BigInt(market.periodMs));
  try {
    return hasNetting(
      (await client.call('market_period', { market: market.id, period })).parameters,
    );
  } catch (error) {
    // The node has forgotten that period, or the market opened later.
    const codes = ['HISTORY_PRUNED', 'UNKNOWN_MARKET'];
    if (error instanceof ProtocolError && codes.includes(error.code)) return false;
    throw error;
  }
}

/** Explains a difference between the books and the grid operator's bill by netting. */
export const explainNetting = (markets: readonly string[]): string =>
  `netting is the likely cause: in ${markets.join(', ')} a home's import and export of one ` +
  'period offset each other, so nobody pays for that energy. If the grid operator bills each ' +
  `direction, turn it off with busbar market propose ${markets[0]} --param netting=off ` +
  '(rules version 6)';
