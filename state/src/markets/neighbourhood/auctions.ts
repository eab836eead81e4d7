// All auctions of an interval, from its opened bids (market-neighbourhood 1.3). It reads no state:
// the chain runs it at `clear`, and a home that is auctioneer runs it again from what is public.
import type { Price, WattHour } from '../../../../core/src/amount.js';
import { present } from '../../../../core/src/assert.js';
import type { AccountId } from '../../../../core/src/ids.js';
import type { MarketConfig } from '../../../../core/src/markets.js';
import type { Side } from '../../../../core/src/tx.js';
import type { WithGreenRole } from '../../../../market/src/green.js';
import { type Flows, securityGate } from '../../../../market/src/grid/flow.js';
import type { Grid } from '../../../../market/src/grid/tree.js';
import type { AuctionPair, AuctionRule } from '../../../../market/src/neighbourhood/auction.js';
import { clearNeighbourhood } from '../../../../market/src/neighbourhood/clear.js';
import { auctionGraph, nodeIn } from '../../../../market/src/neighbourhood/graph.js';
import type { AuctionDeal } from './contracts.js';

export interface OpenedBid extends WithGreenRole {
  readonly account: AccountId;
  /** Where the account sits. */
  readonly node: string;
  readonly side: Side;
  readonly energyWh: WattHour;
  readonly price: Price;
}

/** What pairs are checked against (1.3.6). */
export interface CheckedLines {
  readonly grid: Grid;
  readonly baseWh: Flows;
}

/** Who has something left, of which a line did not carry a pair. */
export interface Limited {
  readonly account: AccountId;
  readonly leftWh: bigint;
}

/** Bids come in ascending id of their accounts: that decides ties. */
export function runAuctions(
  { params }: MarketConfig,
  bids: readonly OpenedBid[],
  lines: CheckedLines | undefined,
): { readonly deals: readonly AuctionDeal[]; readonly limited: readonly Limited[] } {
  const { rule, feedIn, retail, tick, edges } = params;
  const graph = present(auctionGraph(edges), 'genesis refuses a graph that is not connected');
  const requests = bids.map(({ side, energyWh, price, node, greenRole }) => {
    return { side, energyWh, price, greenRole, node: nodeIn(graph, node) };
  });
  const gate = lines && lineGate(lines, bids);
  const { trades, remainingWh } = clearNeighbourhood(requests, graph.tree, {
    rule: rule as AuctionRule,
    feedIn: feedIn as Price,
    retail: retail as Price,
    tick,
    log: false,
    mayTrade: gate?.mayTrade,
  });
  const deals = trades.map((trade) => ({
    seller: present(bids[trade.sell], 'a trade names requests').account,
    buyer: present(bids[trade.buy], 'a trade names requests').account,
    energyWh: trade.energyWh,
    buyPrice: trade.price,
    sellPrice: trade.sellPrice,
    biddingRound: trade.biddingRound,
    auctioneer: graph.names[trade.auctioneer] ?? '',
  }));
  const limited = bids.flatMap(({ account }, i) => {
    const leftWh = present(remainingWh[i], 'a rest per request');
    return gate?.skipped.has(i) === true && leftWh > 0n ? [{ account, leftWh }] : [];
  });
  return { deals, limited };
}

/** A pair that breaks the limit of a line is skipped, and its bids travel on. */
function lineGate({ grid, baseWh }: CheckedLines, bids: readonly OpenedBid[]) {
  const gate = securityGate(grid, baseWh);
  const skipped = new Set<number>();
  const nodeOf = (bid: number): number | undefined =>
    grid.nodes.get(present(bids[bid], 'a pair names requests').node);
  const mayTrade = ({ sell, buy, energyWh }: AuctionPair): boolean => {
    const [sellNode, buyNode] = [nodeOf(sell), nodeOf(buy)];
    // A home that has moved since it bid, to where no line leads, is carried by none.
    const isKnown = sellNode !== undefined && buyNode !== undefined;
    const isCarried = isKnown && gate({ sellNode, buyNode, energyWh });
    if (!isCarried) for (const bid of [sell, buy]) skipped.add(bid);
    return isCarried;
  };
  return { skipped, mayTrade };
}
