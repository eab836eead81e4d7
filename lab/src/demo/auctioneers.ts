// What each auctioneer of a neighbourhood did in a run (market-neighbourhood 1.3): a bid travels a
// way that the graph fixes, so opened bids and trades tell what was matched and handed on where.
import { present } from '../../../core/src/assert.js';
import type { TradingEdge } from '../../../core/src/markets.js';
import { auctionGraph, nodeIn } from '../../../market/src/neighbourhood/graph.js';
import type { Deal, Places } from './places.js';
import type { OpenedBid, PublishedResult } from './watch.js';

export interface Auctioneer {
  readonly node: string;
  /** To whom it hands on; undefined: to the grid. */
  readonly parent: string | undefined;
  readonly homes: readonly string[];
  /** That it held. */
  bids: number;
  trades: number;
  matchedWh: bigint;
  /** What was left of the bids of each side. */
  readonly handedOnWh: { sell: bigint; buy: bigint };
  /** Results that its homes published, against those of the chain. */
  agreed: number;
  differed: number;
}

export interface AuctionsRun {
  readonly edges: readonly TradingEdge[];
  readonly places: Places;
  /** By the periods of the run in which auctions ran. */
  readonly deals: ReadonlyMap<bigint, readonly Deal[]>;
  readonly bids: readonly OpenedBid[];
  readonly results: readonly PublishedResult[];
}

/** The root first, and each before those that hand on to it; none without a graph. */
export function auctioneersOf(run: AuctionsRun): readonly Auctioneer[] {
  const { edges, places, deals } = run;
  if (edges.length === 0) return [];
  const graph = present(auctionGraph(edges), 'genesis refuses a graph that is not connected');
  const { names, tree } = graph;
  const all = names.map(
    (node, i): Auctioneer => ({
      ...{ node, parent: names[tree.parent[i] ?? -1], homes: places.homes.get(node) ?? [] },
      ...{ bids: 0, trades: 0, matchedWh: 0n, handedOnWh: { sell: 0n, buy: 0n } },
      ...{ agreed: 0, differed: 0 },
    }),
  );
  const at = (node: string): Auctioneer => present(all[nodeIn(graph, node)], 'a node');
  const matched = new Map<string, bigint>();
  for (const [period, made] of deals)
    for (const { seller, buyer, energyWh, auctioneer = '', biddingRound } of made) {
      at(auctioneer).trades += 1;
      at(auctioneer).matchedWh += energyWh;
      for (const name of [seller, buyer].map((party) => `${period}/${biddingRound}/${party}`))
        matched.set(name, (matched.get(name) ?? 0n) + energyWh);
    }
  for (const { account, period, side, energyWh } of run.bids) {
    if (!deals.has(period)) continue;
    let holder = all[tree.first[nodeIn(graph, places.nodeOf(account))] ?? -1];
    for (let [round, restWh] = [1, energyWh]; holder !== undefined && restWh > 0n; round++) {
      restWh -= matched.get(`${period}/${round}/${account}`) ?? 0n;
      holder.bids += 1;
      holder.handedOnWh[side] += restWh;
      holder = holder.parent === undefined ? undefined : at(holder.parent);
    }
  }
  for (const { account, period, differs } of run.results)
    if (deals.has(period)) at(places.nodeOf(account))[differs ? 'differed' : 'agreed'] += 1;
  const from = (parent: string | undefined): readonly Auctioneer[] =>
    all.filter((one) => one.parent === parent).flatMap((one) => [one, ...from(one.node)]);
  return from(undefined);
}
