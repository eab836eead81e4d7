// No accepted set of trades exceeds a line: random feeders and books through the clearing that
// ships, with flows counted here by the papers' sensitivities, 1 below a line and 0 elsewhere. The
// count uses nothing of market/src/grid. In full: `npm run bench -- lines`.
import type { Money, Price } from '../../core/src/amount.js';
import { securityGate } from '../../market/src/grid/flow.js';
import { type Grid, gridOf } from '../../market/src/grid/tree.js';
import { AUCTION_RULES } from '../../market/src/neighbourhood/auction.js';
import { clearNeighbourhood } from '../../market/src/neighbourhood/clear.js';
import { auctionTree, LONE_AUCTIONEER } from '../../market/src/neighbourhood/graph.js';
import { clearReputation } from '../../market/src/reputation/clear.js';
import type { Grade } from '../../market/src/reputation/reputation.js';
import { mill, wh } from '../../market/test/books.js';
import { rulesOf } from '../../market/test/reputationChecks.js';
import { createPrng, type Prng } from '../../lab/src/discreteEvents/prng.js';
import { person } from './harness.js';
import { Run } from './reputationRun.js';
import { dealsOf, MARKET, timesOf } from './reputationTrade.js';

/** Line i leads to node i + 1; node 0 is the root. */
export interface Line {
  readonly from: number;
  readonly capacityWh: number;
  readonly baseWh: number;
}

interface Order {
  readonly node: number;
  readonly side: 'sell' | 'buy';
  readonly energyWh: number;
  readonly price: number;
}

export interface LineCase {
  readonly lines: readonly Line[];
  readonly orders: readonly Order[];
}

export interface Accepted {
  readonly sellNode: number;
  readonly buyNode: number;
  readonly energyWh: number;
  /** Its contract was not signed: it counts until this bidding round ends. */
  readonly endsAfter?: number;
  readonly biddingRound: number;
}

/** What shows that the cases try the rule. */
export interface Seen {
  trades: number;
  /** Pairs that the check took away. */
  refused: number;
  /** Trades after the first bidding round, that left a line just full, that eased a full one. */
  later: number;
  justFull: number;
  eased: number;
}
export const nothingSeen = (): Seen => ({ trades: 0, refused: 0, later: 0, justFull: 0, eased: 0 });

/** After each trade each line is within its capacity, or was above it and has not got fuller. */
export function overload(
  lines: readonly Line[],
  trades: readonly Accepted[],
  seen = nothingSeen(),
): string | undefined {
  const below = (node: number, line: number): number =>
    node === line + 1 ? 1 : node === 0 ? 0 : below(lines[node - 1]?.from ?? 0, line);
  const adds = ({ sellNode, buyNode, energyWh }: Accepted, line: number): number =>
    energyWh * (below(buyNode, line) - below(sellNode, line));
  for (const [line, { capacityWh, baseWh }] of lines.entries())
    for (const [i, trade] of trades.entries()) {
      const added = adds(trade, line);
      if (added === 0) continue;
      const before = trades
        .slice(0, i)
        .filter(({ endsAfter = Infinity }) => endsAfter >= trade.biddingRound)
        .reduce((flow, one) => flow + adds(one, line), baseWh);
      const after = Math.abs(before + added);
      if (after > Math.max(capacityWh, Math.abs(before)))
        return `trade ${i} puts ${after} Wh on line ${line}, which carries ${capacityWh}`;
      if (after === capacityWh) seen.justFull++;
      if (Math.abs(before) > capacityWh) seen.eased++;
    }
  seen.trades += trades.length;
  seen.later += trades.filter(({ biddingRound }) => biddingRound > 1).length;
  return undefined;
}

const [FEED_IN, RETAIL] = [80, 300];

/** Stars, paths and all between; coarse energies, so that lines get just full, and fine ones. */
function anyCase(prng: Prng, mostOrders: number): LineCase {
  const count = prng.between(1, prng.pick([3, 12, 40]));
  const reach = prng.pick([1, 3, count]);
  const step = prng.pick([1, 100, 500]);
  const upTo = (most: number): number => step * prng.between(0, Math.floor(most / step));
  const [widest, based] = [prng.pick([1500, 4000, 12_000]), prng.pick([0, 0.3, 1])];
  const lines = Array.from({ length: count }, (_, i) => ({
    from: prng.between(Math.max(0, i + 1 - reach), i),
    capacityWh: upTo(widest),
    baseWh: prng.chance(based) ? upTo(widest) - upTo(widest) : 0,
  }));
  const orders = Array.from({ length: prng.between(2, mostOrders) }, (): Order => {
    const side = prng.pick(['sell', 'buy'] as const);
    const price = side === 'sell' ? prng.between(FEED_IN, 220) : prng.between(160, RETAIL);
    return { node: prng.below(count + 1), side, energyWh: Math.max(10, upTo(3000)), price };
  });
  return { lines, orders };
}

const named = (lines: readonly Line[]) =>
  lines.map(({ from }, i) => ({ id: `L${i}`, from: `N${from}`, to: `N${i + 1}` }));

function networkOf({ lines }: LineCase) {
  const grid = gridOf(
    named(lines).map((line, i) => ({ ...line, capacityWh: wh(lines[i]?.capacityWh ?? 0) })),
  ) as Grid;
  const at = (node = 0): number => grid.nodes.get(`N${node}`) as number;
  return { grid, at, baseWh: lines.map(({ baseWh }) => BigInt(baseWh)) };
}

type Pair = { sell: number; buy: number; energyWh: bigint; biddingRound: number };

const acceptedOf = ({ orders }: LineCase, pairs: readonly Pair[]): readonly Accepted[] =>
  pairs.map(({ sell, buy, energyWh, biddingRound }) => ({
    ...{ sellNode: orders[sell]?.node ?? 0, buyNode: orders[buy]?.node ?? 0 },
    ...{ energyWh: Number(energyWh), biddingRound },
  }));

type Clearing = (of: LineCase, prng: Prng, seen: Seen) => readonly Accepted[];

/** Up to five bidding rounds, in which quotes move, and homes name partners or offer less. */
const reputation: Clearing = (of, prng, seen) => {
  const { grid, baseWh, at } = networkOf(of);
  const biddingRounds = prng.between(1, 5);
  const byRound = <T>(make: (n: number) => T): T[] =>
    Array.from({ length: biddingRounds }, (_, n) => make(n));
  const orders = of.orders.map(({ node, side, energyWh, price }) => ({
    ...{ side, energyWh: wh(energyWh), node: at(node), grade: prng.pick<Grade>([10, 30, 60, 100]) },
    prices: byRound((n) => mill(price + (side === 'buy' ? 10 : -10) * n)),
    reserve: mill(side === 'buy' ? 2 * RETAIL : 0),
    choices: byRound(() => {
      if (prng.chance(0.2)) return { energyWh: wh(prng.between(1, energyWh)) };
      return prng.chance(0.1) ? { partners: [prng.below(of.orders.length)] } : undefined;
    }),
  }));
  const network = { grid, baseWh, flagAtPpm: 900_000n, cUp: mill(80), cDown: mill(0) };
  const { trades, rounds } = clearReputation(orders, rulesOf({ network, biddingRounds }));
  seen.refused += rounds.flatMap(({ matches }) => matches).length - trades.length;
  return acceptedOf(of, trades);
};

/** Under each rule; the auctioneers are the nodes of the feeder, or there is one. */
const neighbourhood: Clearing = (of, prng, seen) => {
  const { grid, baseWh, at } = networkOf(of);
  const edges = of.lines.map(({ from }, i) => [from, i + 1] as const);
  const tree = prng.chance(0.7) ? auctionTree(edges.length + 1, edges) : undefined;
  const requests = of.orders.map(({ node, side, energyWh, price }) => {
    return { side, energyWh: wh(energyWh), price: mill(price), node: tree ? node : 0 };
  });
  const gate = securityGate(grid, baseWh);
  const { trades } = clearNeighbourhood(requests, tree ?? LONE_AUCTIONEER, {
    ...{ rule: prng.pick(AUCTION_RULES), feedIn: mill(FEED_IN), retail: mill(RETAIL), tick: 1n },
    log: false,
    mayTrade({ sell, buy, energyWh }) {
      const [sellNode, buyNode] = [at(of.orders[sell]?.node), at(of.orders[buy]?.node)];
      const passes = gate({ sellNode, buyNode, energyWh });
      if (!passes) seen.refused++;
      return passes;
    },
  });
  return acceptedOf(of, trades);
};

/** The first period for which the grid company can publish. */
const PERIOD = 2n;

/** Reputation by transactions and blocks: base flows are published, and not all is signed. */
const chain: Clearing = ({ lines, orders }, prng, seen) => {
  const homes = orders.map((_, i) => `home ${i}`);
  const feeder = {
    nodes: ['N0', ...named(lines).map(({ to }) => to)],
    lines: named(lines).map((line, i) => {
      return { ...line, capacity: String((lines[i]?.capacityWh ?? 0) / 1000) };
    }),
  };
  const nodes = Object.fromEntries(homes.map((name, i) => [name, `N${orders[i]?.node}`]));
  const run = new Run(homes, { feeder, nodes, params: { cUp: '0.08' } });
  const none = 0n as Price;
  const prices = { c1: none, c2: none, c3: none, cUp: mill(80), cDown: none, subsidy: none };
  const baseWh = lines.map((line) => BigInt(line.baseWh));
  const body = { market: MARKET, baseWh, budget: 0n as Money, ...prices };
  run.block(1000n, [run.chain.tx(person('grid'), 'gridData', body)]);
  const bids = orders.map(({ side, energyWh, price }, i) => ({
    ...{ who: person(homes[i] ?? ''), side, period: PERIOD },
    ...{ wh: BigInt(energyWh), price: BigInt(price) },
  }));
  run.block(timesOf(PERIOD, 1).start);
  run.quote(bids, { period: PERIOD });
  const who = new Map(bids.map((bid) => [`${run.chain.id(bid.who)}`, bid.who]));
  for (let n = 1; n <= 3; n++) {
    const { closeOrders, mark, board, clear, signed } = timesOf(PERIOD, n);
    for (const at of n === 1 ? [] : [closeOrders, mark, board]) run.block(at);
    const { receipts } = run.block(clear);
    seen.refused += receipts.flatMap((one) => one.lines).filter(isLineLimit).length / 2;
    const proposed = dealsOf(run.chain, PERIOD).filter((one) => one.contract.state === 'PROPOSED');
    const signing = proposed.map(({ contract: { number, seller, buyer } }) => {
      const parties = [seller, buyer].flatMap((id) => who.get(`${id}`) ?? []);
      return [Number(number), parties.slice(prng.chance(0.15) ? 1 : 0)] as const;
    });
    run.sign(PERIOD, signing);
    run.block(signed);
  }
  return dealsOf(run.chain, PERIOD).map(({ contract: { biddingRound, state, ...contract } }) => ({
    ...{ sellNode: +contract.sellNode.slice(1), buyNode: +contract.buyNode.slice(1) },
    ...{ energyWh: Number(contract.energyWh), biddingRound },
    ...(state === 'CANCELLED' && { endsAfter: biddingRound }),
  }));
};

const isLineLimit = (line: Uint8Array): boolean => Buffer.from(line).includes('LINE_LIMIT');

export const CLEARINGS = { reputation, neighbourhood, chain };
export type Through = keyof typeof CLEARINGS;

/** Case `number` of a seed; the first fault in words, with the case. */
export function caseFault(
  through: Through,
  { seed, number }: { readonly seed: number; readonly number: number },
  seen: Seen,
): string | undefined {
  const prng = createPrng(Math.imul(seed, 0x9e3779b1) + number);
  const of = anyCase(prng, through === 'chain' ? 12 : prng.pick([6, 20, 60]));
  const fault = overload(of.lines, CLEARINGS[through](of, prng, seen), seen);
  return fault && `${through}, seed ${seed}, case ${number}: ${fault}\n${JSON.stringify(of)}`;
}
