// A chain inside this process, for experiments: the rules and the answers of a node, without
// consensus, disk or clock. A block is made when it is asked for. Signatures are not checked, since
// nobody here can lie.
import { METHODS } from '../../../rpc/src/methods/table.js';
import type { NodeView } from '../../../rpc/src/methods/view.js';
import type { ChainMs } from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import { toHex } from '../../../core/src/bytes.js';
import { decodeTx, type Tx } from '../../../core/src/tx.js';
import type { Caller } from '../../../client/src/agent/news.js';
import type { Submitted } from '../../../client/src/agent/outbox.js';
import { bytesIn, toJson } from '../../../rpc/src/protocol/encode.js';
import type { Genesis } from '../../../state/src/genesis/genesis.js';
import { genesisState } from '../../../state/src/genesis/start.js';
import { buildBlock, type Built, nextAt, type StateAt } from '../../../state/src/transition.js';
import { computeStateRoot } from '../../../state/src/sheets/prove.js';
import { checkTx } from '../../../state/src/kinds.js';
import { World } from '../../../state/src/world.js';

/** What the questions of agents read of a node. */
type Asked = Pick<
  NodeView,
  'chain' | 'tip' | 'world' | 'forgotten' | 'blockBytes' | 'headerBytes' | 'stateOf'
>;

/** More than are made while a period is traded. */
const KEPT_BLOCKS = 500n;
const NO_BYTES = new Uint8Array(0);
const verify = (): boolean => true;

export class LoneChain {
  readonly genesis: Genesis;
  readonly #view: Asked;
  readonly #pending = new Map<string, Tx>();
  readonly #blocks = new Map<bigint, Built['block']>();
  readonly #skipsRoots: boolean;
  #at: StateAt;

  constructor(genesis: Genesis, { skipsRoots }: { readonly skipsRoots: boolean }) {
    this.genesis = genesis;
    this.#skipsRoots = skipsRoots;
    this.#at = genesisState(genesis);
    this.#view = {
      chain: this.#at.chain,
      tip: () => ({ stateRoot: computeStateRoot(this.#at.tree), ...this.#at.parent }),
      world: () => this.world(),
      forgotten: { newest: () => undefined },
      blockBytes: (height) => this.#blocks.get(height)?.bytes,
      headerBytes: (height) => this.#blocks.get(height)?.header,
      stateOf: () => undefined,
    };
  }

  get hasPending(): boolean {
    return this.#pending.size > 0 || this.#at.hasLeftOver === true;
  }

  get chain(): StateAt['chain'] {
    return this.#at.chain;
  }

  world(): World {
    return new World(this.#at.base);
  }

  /** A node's answers as a client gets them. */
  readonly client = {
    call: async (name: string, asked: object): Promise<unknown> => {
      const { params, run } = present(METHODS[name], `the method ${name}`);
      const view = this.#view as NodeView;
      return toJson(await run(view, params.parse(asked) as never, undefined as never));
    },
  } as Caller;

  /** `bytes`: hex. What is accepted waits for the next block. */
  submit(bytes: string, nowMs: number): Submitted {
    const { chain } = this.#at;
    const tx = present(
      decodeTx(chain.chainId, present(bytesIn(bytes), 'hex of a wallet')),
      'a transaction of a wallet',
    );
    const timeMs = BigInt(nowMs) as ChainMs;
    const code = checkTx({ world: this.world(), chain, timeMs, verify }, tx);
    if (code !== undefined) return { status: 'rejected', code };
    this.#pending.set(toHex(tx.id), tx);
    return { status: 'accepted' };
  }

  /** A final block with what waits; gives the ids of its transactions, hex. */
  block(timeMs: number): readonly string[] {
    const built = buildBlock(this.#at, {
      round: 0,
      timeMs: BigInt(timeMs) as ChainMs,
      parentCertificate: NO_BYTES,
      verify,
      skipsRoots: this.#skipsRoots,
      proposer: present(this.genesis.centres[0], 'a centre').publicKey,
      candidates: this.#pending.values(),
    });
    this.#at = nextAt(this.#at, built);
    const { height } = built.block.head;
    this.#blocks.set(height, built.block);
    this.#blocks.delete(height - KEPT_BLOCKS);
    const ids = built.txs.map(({ id }) => toHex(id));
    for (const id of [...ids, ...built.refused.map(({ tx }) => toHex(tx.id))])
      this.#pending.delete(id);
    return ids;
  }
}
