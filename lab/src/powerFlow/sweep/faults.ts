// The fault levels of a radial feeder (meters-and-grid "Fault levels"). The Thevenin impedance of
// a bus is that of the bus before it, referred through any transformer, plus that of the branch.
import type { FaultLevel } from '../feeder.js';
import type { Series, Source } from '../network.js';
import { FIRST_NODE, IDEAL, type Nodes, NOWHERE, type Tree } from './tree.js';

type Complex = readonly [re: number, im: number];

const ZERO: Complex = [0, 0];
const add = ([a, b]: Complex, [c, d]: Complex): Complex => [a + c, b + d];
const multiply = ([a, b]: Complex, [c, d]: Complex): Complex => [a * c - b * d, a * d + b * c];
const scale = ([a, b]: Complex, factor: number): Complex => [a * factor, b * factor];
const measure = ([a, b]: Complex): number => Math.hypot(a, b);

const CONDUCTORS = [0, 1, 2] as const;

interface Feed {
  readonly near: Nodes;
  readonly far: Nodes;
  readonly series: Series;
}

/** The voltage drop at one node for each ampere drawn at another, in ohms. */
class Impedances {
  /** For each node: the branch that feeds it, the conductor, and the branch's distance order. */
  readonly #feeds = new Map<number, { feed: Feed; row: number; order: number }>();
  readonly #known = new Map<string, Complex>();

  /** Each branch comes after the one that feeds it. */
  constructor(feeds: readonly Feed[]) {
    for (const [order, feed] of feeds.entries()) {
      const nodes = feed.far.filter((node) => node !== NOWHERE);
      for (const [row, node] of nodes.entries()) this.#feeds.set(node, { feed, row, order });
      // Filling the cache from the source outwards keeps the recursion shallow.
      for (const a of nodes) for (const b of nodes) this.between(a, b);
    }
  }

  between(a: number, b: number): Complex {
    const key = a < b ? `${a} ${b}` : `${b} ${a}`;
    const ohms = this.#known.get(key) ?? this.#compute(a, b);
    this.#known.set(key, ohms);
    return ohms;
  }

  #compute(a: number, b: number): Complex {
    const [first, second] = [this.#feeds.get(a), this.#feeds.get(b)];
    if (first === undefined || second === undefined) return ZERO;
    if (first.order < second.order) return this.#compute(b, a);
    if (first.order > second.order) return this.#refer(first, (node) => this.between(node, b));
    const { r, x } = first.feed.series;
    const at = 3 * first.row + second.row;
    const before = this.#refer(first, (one) =>
      this.#refer(second, (two) => this.between(one, two)),
    );
    return add(before, [r[at] ?? 0, x[at] ?? 0]);
  }

  /** Refers a quantity from the near end of a branch to one conductor of its far end. */
  #refer({ feed, row }: { feed: Feed; row: number }, find: (node: number) => Complex): Complex {
    const { ratio } = feed.series;
    if (ratio === undefined) return find(feed.near[row] ?? NOWHERE);
    return feed.near.map((node, i) => scale(find(node), ratio[3 * row + i] ?? 0)).reduce(add);
  }
}

function computeDeterminant(find: (row: number, column: number) => Complex): Complex {
  return CONDUCTORS.map((i) => {
    const [j, k] = [(i + 1) % 3, (i + 2) % 3];
    const minor = add(
      multiply(find(1, j), find(2, k)),
      scale(multiply(find(1, k), find(2, j)), -1),
    );
    return multiply(find(0, i), minor);
  }).reduce(add);
}

/** `unloaded`: the voltage of each node without load, as pairs of real and imaginary part. */
export function computeFaultLevels(
  tree: Tree,
  source: Source,
  unloaded: Float64Array,
): readonly FaultLevel[] {
  const head = { near: IDEAL, far: tree.nodesOf(source), series: source };
  const ohms = new Impedances([head, ...tree.fed]);
  const findVolts = (node: number): Complex => [
    unloaded[2 * node] ?? 0,
    unloaded[2 * node + 1] ?? 0,
  ];
  return tree.buses.flatMap((bus, index): FaultLevel[] => {
    const first = FIRST_NODE + 3 * index;
    const nodes = CONDUCTORS.map((i) => first + i).filter(tree.isLive);
    if (nodes.length === 0) return [];
    // By Cramer's rule: the impedance matrix, with the voltages in place of one column.
    const measureWith = (replaced?: number): number =>
      measure(
        computeDeterminant((row, column) =>
          column === replaced ? findVolts(first + row) : ohms.between(first + row, first + column),
        ),
      );
    const threePhaseAmps =
      nodes.length === 3 ? Math.max(...CONDUCTORS.map(measureWith)) / measureWith() : undefined;
    const amps = nodes.map((node) => measure(findVolts(node)) / measure(ohms.between(node, node)));
    const volts = Math.max(...nodes.map((node) => measure(findVolts(node))));
    return [{ bus, volts, threePhaseAmps, singlePhaseAmps: Math.min(...amps) }];
  });
}
