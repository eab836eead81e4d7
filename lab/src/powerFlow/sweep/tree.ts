// The order in which the source reaches the links of a network, and from which end. A node is one
// phase of one bus; each is fed once, or the feeder has a loop. What is not reached has no supply.
import { type Link, type Network, type Series, type Terminal, unsupported } from '../network.js';

/** Three nodes, one for each conductor; NOWHERE for those that an element lacks. */
export type Nodes = readonly [number, number, number];

export interface Fed {
  /** Place among the links. */
  readonly index: number;
  readonly link: Link;
  /** Which of its ends is nearer to the source. */
  readonly from: 0 | 1;
  readonly near: Nodes;
  readonly far: Nodes;
  readonly series: Series;
}

/** Nodes of no bus come first: one that stays at 0 V, and the three behind the source. */
export const NOWHERE = 0;
export const IDEAL: Nodes = [1, 2, 3];
export const FIRST_NODE = 4;

export class Tree {
  /** Bus i has the nodes from FIRST_NODE + 3 i on. */
  readonly buses: readonly string[];
  /** Each after the one that feeds it. */
  readonly fed: Fed[] = [];
  /** How many nodes there are: those of open ends follow the buses'. */
  size: number;
  readonly #places = new Map<string, number>();
  readonly #live = new Set<number>();

  /** Throws FEEDER_UNSUPPORTED. */
  constructor({ source, links, capacitors, loads, generators }: Network) {
    const ends = links.flatMap((link) => link.ends);
    for (const { bus } of [source, ...ends, ...capacitors, ...loads, ...generators])
      if (!this.#places.has(bus)) this.#places.set(bus, this.#places.size);
    this.buses = [...this.#places.keys()];
    this.size = FIRST_NODE + 3 * this.buses.length;
    for (const node of real(this.nodesOf(source))) this.#live.add(node);
    this.#grow(links);
  }

  nodesOf({ bus, phases }: Terminal): Nodes {
    return nodesFrom(FIRST_NODE + 3 * (this.#places.get(bus) ?? 0), phases);
  }

  readonly isLive = (node: number): boolean => this.#live.has(node);

  /** An open end is a bus of its own: the line still charges from the other one. */
  #endsOf({ ends }: Link): readonly [Nodes, Nodes] {
    return ends.map((end) => {
      if (!end.isOpen) return this.nodesOf(end);
      this.size += 3;
      return nodesFrom(this.size - 3, end.phases);
    }) as [Nodes, Nodes];
  }

  #grow(links: readonly Link[]): void {
    const all = links.map((link, index) => ({ link, index, ends: this.#endsOf(link) }));
    const waiting = new Set(all);
    const at: (typeof all)[] = Array.from({ length: this.size }, () => []);
    for (const one of all) for (const node of real(one.ends.flat())) at[node]?.push(one);
    // A set goes on to what is added to it meanwhile.
    for (const node of this.#live)
      for (const one of at[node] ?? []) {
        const { link, index, ends } = one;
        const from = ([0, 1] as const).find((end) => real(ends[end]).every(this.isLive));
        if (from === undefined || !waiting.delete(one)) continue;
        const [near, far] = from === 0 ? ends : [ends[1], ends[0]];
        if (far.some(this.isLive)) unsupported(link.place, 'the loop that it closes');
        for (const reached of real(far)) this.#live.add(reached);
        this.fed.push({ index, link, from, near, far, series: link.fedFrom(from) });
      }
    for (const { link, ends } of waiting)
      if (ends.flat().some(this.isLive))
        unsupported(link.place, 'a branch of which only some phases have supply');
  }
}

export const real = (nodes: readonly number[]): number[] => nodes.filter((one) => one !== NOWHERE);

function nodesFrom(first: number, phases: readonly number[]): Nodes {
  const [a = NOWHERE, b = NOWHERE, c = NOWHERE] = phases.map((phase) => first + phase - 1);
  return [a, b, c];
}
