// The trading graph of a neighbourhood market in the genesis file (market-neighbourhood 1.3.1):
// pairs of nodes that make one connected graph.
import {
  MAX_AUCTION_WORK,
  MAX_CHECK_WORK,
  MAX_EDGES,
  MAX_ORDERS_PER_MARKET,
} from '../../../core/src/limits.js';
import type { MarketConfig, MarketParams, TradingEdge } from '../../../core/src/markets.js';
import type { Grid } from '../../../market/src/grid/tree.js';
import { auctionGraph } from '../../../market/src/neighbourhood/graph.js';
import type { FeederLine } from '../markets/reputation/tables.js';
import { gridsOf } from '../markets/reputation/network.js';
import type { Fields } from './fields.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';

const MAX_NODE_CHARS = 32;
const NODE = /^[\x21-\x7e]+$/;

const isNode = (name: unknown): name is string =>
  typeof name === 'string' && name.length <= MAX_NODE_CHARS && NODE.test(name);

export function readEdges(f: Fields, name: string): readonly TradingEdge[] {
  const edges = f.list(name, MAX_EDGES).map(({ value }, i): TradingEdge => {
    const [from, to, ...others] = Array.isArray(value) ? (value as readonly unknown[]) : [];
    if (!isNode(from) || !isNode(to) || others.length > 0)
      return f.refuse(`${name}[${i}]`, 'expected two node names');
    return from === to ? f.refuse(`${name}[${i}]`, `${from} is connected to itself`) : { from, to };
  });
  if (auctionGraph(edges) === undefined) f.refuse(name, 'the graph is not connected');
  return edges;
}

/** Every request may travel to the root: a long graph takes fewer of them. */
const mostOrders = (height: number): number => Math.floor(MAX_AUCTION_WORK / Math.max(height, 2));

export const computeGraphOrders = (edges: readonly TradingEdge[]): number =>
  mostOrders(auctionGraph(edges)?.tree.height ?? 0);

/** The same of a market that no file has: one that opens while the chain runs. */
export function isAuctionSound({ edges, maxOrders }: MarketParams): boolean {
  if (edges.length === 0) return true;
  const areNodes = edges.every(({ from, to }) => isNode(from) && isNode(to) && from !== to);
  const graph = areNodes ? auctionGraph(edges) : undefined;
  return graph !== undefined && maxOrders <= mostOrders(graph.tree.height);
}

export function checkAuctionWork(f: Fields, { edges, maxOrders }: MarketParams): void {
  if (edges.length === 0) return;
  const height = auctionGraph(edges)?.tree.height ?? 0;
  const most = mostOrders(height);
  if (maxOrders > most)
    f.refuse('maxOrders', `must be at most ${most} with a graph of height ${height}`);
}

/** Where every pair is asked of the lines between them, a deep feeder takes fewer orders. */
function computeMostChecked({ mechanism, params }: MarketConfig, grid: Grid | undefined): number {
  if (!hasTrait(mechanism, 'hasAuctioneers') || !params.security) return Number.POSITIVE_INFINITY;
  const hops = Math.max(auctionGraph(params.edges)?.tree.height ?? 0, 2);
  const path = 2 * Math.max(1, ...(grid?.depth ?? []));
  let most = 0;
  // So many orders make a quarter of their square in pairs.
  while ((most + 1) * (most + 1) * hops * path <= 4 * MAX_CHECK_WORK) most += 1;
  return most;
}

export function checkLinesWork(
  top: Fields,
  markets: readonly MarketConfig[],
  lines: readonly FeederLine[],
): void {
  const [grid] = gridsOf(lines, markets).values();
  for (const market of markets) {
    const most = computeMostChecked(market, grid);
    if (market.params.maxOrders > most)
      top.refuse('maxOrders', `must be at most ${most} when lines are checked on this feeder`);
  }
}

/** The largest `maxOrders` that a genesis file could give the market on this feeder. */
export function computeMostOrders(market: MarketConfig, grid: Grid | undefined): number {
  const { edges } = market.params;
  const ofGraph = edges.length === 0 ? [] : [computeGraphOrders(edges)];
  return Math.min(MAX_ORDERS_PER_MARKET, computeMostChecked(market, grid), ...ofGraph);
}
