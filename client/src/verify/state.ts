// What the home knows of the state of the chain: the functions that a node answers with, run over
// leaves with proofs under a believed header (light-clients 4.3). Nothing of it is a node's word.
import { createLeafSource, proven } from './proven.js';
import type { Leaves } from '../../../rpc/src/methods/read.js';
import type { Header } from '../../../core/src/header.js';
import type { Chain } from '../../../state/src/chain.js';
import type { Nodes } from '../nodes.js';

export interface Proven<T> {
  readonly value: T;
  readonly height: bigint;
  /** Of the state, chain ms. */
  readonly timeMs: bigint;
}

export interface ProvenStateOptions {
  /** The newest header that is believed, or one that is at most so old, wall ms. */
  readonly belief: { newest(maxAgeMs?: number): Promise<{ readonly header: Header }> };
  readonly nodes: Pick<Nodes, 'ask'>;
  /** Its markets may change while it runs. */
  readonly home: { readonly chain: Chain };
}

export class ProvenState {
  readonly #options: ProvenStateOptions;

  constructor(options: ProvenStateOptions) {
    this.#options = options;
  }

  get chain(): Chain {
    return this.#options.home.chain;
  }

  /**
   * What the question answers in the newest state, or in one that is at most so old, wall ms. What
   * the question throws, it throws.
   */
  async ask<T>(question: (leaves: Leaves) => T, maxAgeMs = 0): Promise<Proven<T>> {
    const { belief, nodes, home } = this.#options;
    const { chain } = home;
    const newest = await belief.newest(maxAgeMs);
    const { header } = newest;
    const answer = await nodes.ask((link) =>
      proven(triedOut(question), { chain, header }, createLeafSource(link)),
    );
    const { height, time: timeMs } = header;
    return { value: answer(), height, timeMs };
  }
}

/** What the question throws is as proven as an answer, and no fault of the node. */
const triedOut =
  <T>(question: (leaves: Leaves) => T) =>
  (leaves: Leaves): (() => T) => {
    try {
      const value = question(leaves);
      return () => value;
    } catch (cause) {
      return () => {
        throw cause;
      };
    }
  };
