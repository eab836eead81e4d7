// What a node tells an auctioneer of an interval that was just cleared.
import type { ResultOf, RpcClient } from '../../../rpc/src/client/typedClient.js';
import { MAX_AMOUNT, type Price, type WattHour } from '../../../core/src/amount.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { parseAccount } from '../../../core/src/ids.js';
import { MAX_ORDERS_PER_MARKET, RPC_PAGE } from '../../../core/src/limits.js';
import { gridOf } from '../../../market/src/grid/tree.js';
import type { CheckedLines, OpenedBid } from '../../../state/src/markets/neighbourhood/auctions.js';

type Told = ResultOf<'market_auctions'>;

export interface AuctionNews {
  readonly auctions: Told['auctions'];
  readonly bids: readonly OpenedBid[];
  readonly lines: CheckedLines | undefined;
}

/**
 * undefined: the node refuses, or sends invalid data. The chain needs no
 * auctioneer, so the home goes on trading.
 */
export async function fetchAuctions(
  client: Pick<RpcClient, 'call'>,
  { market, period }: { readonly market: string; readonly period: string },
): Promise<AuctionNews | undefined> {
  try {
    const first = await client.call('market_auctions', { market, period });
    const openings = [...listOf(first.openings)];
    let pages = 0;
    for (let { cursor } = first; cursor !== undefined;) {
      const page = await client.call('market_auctions', { market, period, cursor });
      for (const one of listOf(page.openings)) openings.push(one);
      // Each page but the last is full, so the bound on bids is one on questions.
      if (openings.length > MAX_ORDERS_PER_MARKET || openings.length <= ++pages * RPC_PAGE)
        refuse('too many pages');
      ({ cursor } = page);
    }
    const [auctions, lines] = [listOf(first.auctions), linesOf(listOf(first.lines))];
    return { auctions, bids: openings.map(bidOf), lines };
  } catch (error) {
    if (error instanceof ProtocolError) return undefined;
    throw error;
  }
}

function refuse(what: string): never {
  throw new ProtocolError('BAD_ENCODING', `a node sent invalid auction data: ${what}`);
}

const listOf = <T>(told: readonly T[]): readonly T[] =>
  Array.isArray(told) && told.every((one) => typeof one === 'object' && one !== null)
    ? told
    : refuse('a malformed list');

/** A node may have made it up: what no bid or line has never reaches the rules. */
function amountOf(text: string, least: bigint): bigint {
  const amount = /^-?\d{1,20}$/.test(text) ? BigInt(text) : least - 1n;
  if (amount >= least && amount <= MAX_AMOUNT) return amount;
  return refuse('an amount that is out of range');
}

const bidOf = ({
  account,
  node,
  side,
  energyWh,
  price,
  greenRole,
}: Told['openings'][number]): OpenedBid => ({
  ...{ account: parseAccount(account), node: String(node) },
  side: side === 'sell' ? 'sell' : 'buy',
  energyWh: amountOf(energyWh, 1n) as WattHour,
  price: amountOf(price, 0n) as Price,
  ...(greenRole && { greenRole }),
});

function linesOf(told: Told['lines']): CheckedLines | undefined {
  if (told.length === 0) return undefined;
  const grid = gridOf(
    told.map((one) => ({ ...one, capacityWh: amountOf(one.capacityWh, 0n) as WattHour })),
  );
  if (typeof grid === 'string') refuse(grid);
  return { grid, baseWh: told.map(({ baseWh }) => amountOf(baseWh, -MAX_AMOUNT)) };
}
