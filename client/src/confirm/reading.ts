// One node's state under one verified header: it proves leaves once, fetches what a check needs
// beside them, and keeps all of it for a file of evidence.
import {
  MAX_TALLY_ROWS_PER_PAGE,
  TALLY_ROW_ITEMS,
} from '../../../core/src/countersigningLimits.js';
import { asHash, type Hash } from '../../../core/src/hash.js';
import type { Header } from '../../../core/src/header.js';
import type { TallyPart } from '../../../core/src/tally.js';
import type { AncestorProof, BlockId } from '../../../light/src/history.js';
import { type GivenLeaf, nameOf as nameLeaf, type ProvedValues } from '../../../light/src/prove.js';
import { type Asked, fetchHistoryProof, givenBytes } from '../../../rpc/src/client/given.js';
import type { Leaves } from '../../../rpc/src/methods/read.js';
import type { Chain } from '../../../state/src/chain.js';
import { ROSTERS, type RosterId, type Tally } from '../../../state/src/confirmation/tables.js';
import type { Report } from '../audit/difference.js';
import { createLeafSource, proven } from '../verify/proven.js';
import { type CheckInput, runCheck } from './check.js';
import { type OwnPart, refuseData, type WholeParts } from './items.js';

export interface VerifiedBlock {
  readonly header: Header;
  readonly trusted: BlockId;
}

/** A check with all that is needed to repeat it. */
export interface Checked {
  readonly input: CheckInput;
  readonly leaves: readonly GivenLeaf[];
  readonly report: Report;
}

export class StateReader {
  readonly node: Asked;
  readonly block: VerifiedBlock;
  readonly #chain: Chain;
  readonly #leaves = new Map<string, GivenLeaf>();
  readonly #known: ProvedValues = new Map();

  constructor(node: Asked, chain: Chain, block: VerifiedBlock) {
    this.node = node;
    this.#chain = chain;
    this.block = block;
  }

  prove<T>(question: (leaves: Leaves) => T): Promise<T> {
    const state = { chain: this.#chain, header: this.block.header, known: this.#known };
    const source = createLeafSource(this.node, (leaf) => this.#leaves.set(nameLeaf(leaf), leaf));
    return proven(question, state, source);
  }

  async check(input: CheckInput): Promise<Checked> {
    const report = await this.prove((leaves) => runCheck(leaves, this.block.header, input));
    return { input, report, leaves: [...this.#leaves.values()] };
  }

  async fetchAncestor(height: bigint): Promise<AncestorProof> {
    const proof = await fetchHistoryProof(this.node, height, this.block.trusted);
    return proof ? { header: proof.header, path: proof.path } : refuseData('the history');
  }

  /** Undefined: the state no longer has the roster. */
  async fetchRoster({ number }: RosterId): Promise<Uint8Array | undefined> {
    const roster = await this.prove(({ read }) => read(ROSTERS, number));
    const name = nameLeaf({ kind: ROSTERS.kind, key: ROSTERS.keyBytes(number) });
    const bytes = this.#leaves.get(name)?.value;
    this.#leaves.delete(name);
    this.#known.delete(name);
    return roster && (bytes ?? undefined);
  }

  async fetchOwnItems(account: string, number: bigint): Promise<OwnPart[]> {
    const { parts } = await this.node.call('tally_get', { account, number: `${number}` });
    return parts.map(({ part, secret, items }) => ({
      part,
      secret: asHash(givenBytes(secret)),
      items: items.map(({ index, bytes, path }) => ({
        index: Number(index),
        bytes: givenBytes(bytes),
        path: path.map((hex) => givenBytes<Hash>(hex)),
      })),
    }));
  }

  async fetchWhole(account: string, number: bigint, { parts }: Tally): Promise<WholeParts> {
    const whole: Partial<Record<TallyPart, Uint8Array[]>> = {};
    for (const { part, count } of parts.filter((one) => one.part !== 'withheld')) {
      const items: Uint8Array[] = [];
      for (let page = 0; page * MAX_TALLY_ROWS_PER_PAGE * TALLY_ROW_ITEMS < count; page++) {
        const asked = { account, part, number: `${number}`, page: `${page}` };
        for (const hex of (await this.node.call('tally_items', asked)).items)
          items.push(givenBytes(hex));
      }
      whole[part] = items;
    }
    return whole;
  }
}
