// What a node tells an auctioneer of an interval that was just cleared.
import type { ResultOf, RpcClient } from '../../../answers/src/client.js';
import { MAX_AMOUNT, type Price, type WattHour } from '../../../core/src/amount.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { parseAccount } from '../../../core/src/ids.js';
import { gridOf } from '../../../market/src/grid/tree.js';
import type { CheckedLines, OpenedBid } from '../../../state/src/markets/neighbourhood/auctions.js';

type Told = ResultOf<'market_auctions'>;

export interface AuctionNews {
  readonly auctions: Told['auctions'];
  readonly bids: readonly OpenedBid[];
  readonly lines: CheckedLines | undefined;
}

/**
 * undefined: the node does not tell, as those of earlier releases do not. The chain needs no
 * auctioneer, so the home goes on trading.
 */
export async function fetchAuctions(
  client: Pick<RpcClient, 'call'>,
  { market, period }: { readonly market: string; readonly period: string },
): Promise<AuctionNews | undefined> {
  try {
    const first = await client.call('market_auctions', { market, period });
    const openings = [...first.openings];
    for (let { cursor } = first; cursor !== undefined; ) {
      const page = await client.call('market_auctions', { market, period, cursor });
      openings.push(...page.openings);
      ({ cursor } = page);
    }
    return { auctions: first.auctions, bids: openings.map(bidOf), lines: linesOf(first.lines) };
  } catch (error) {
    if (error instanceof ProtocolError) return undefined;
    throw error;
  }
}

/** A node may have made it up: what no bid has never reaches the rules. */
function amountOf(text: string, least: bigint): bigint {
  const amount = /^\d{1,20}$/.test(text) ? BigInt(text) : -1n;
  if (amount >= least && amount <= MAX_AMOUNT) return amount;
  throw new ProtocolError('BAD_ENCODING', 'a node told of a bid that cannot be');
}

const bidOf = ({ account, node, side, energyWh, price }: Told['openings'][number]): OpenedBid => ({
  ...{ account: parseAccount(account), node: String(node) },
  side: side === 'sell' ? 'sell' : 'buy',
  energyWh: amountOf(energyWh, 1n) as WattHour,
  price: amountOf(price, 0n) as Price,
});

function linesOf(told: Told['lines']): CheckedLines | undefined {
  if (told.length === 0) return undefined;
  const grid = gridOf(
    told.map((one) => ({ ...one, capacityWh: BigInt(one.capacityWh) as WattHour })),
  );
  if (typeof grid === 'string') throw new ProtocolError('BAD_ENCODING', `a node told of ${grid}`);
  return { grid, baseWh: told.map(({ baseWh }) => BigInt(baseWh)) };
}
