// The part of a node that executes and stores blocks, on any database, for the tests of sheets.
import assert from 'node:assert/strict';
import { type Block, decodeBlock } from '../../core/src/block.js';
import { toHex } from '../../core/src/bytes.js';
import { encode } from '../../core/src/codec/codec.js';
import type { ProtocolError } from '../../core/src/errors.js';
import { ROW_FORMS } from '../../core/src/sheets.js';
import { PRECOMMIT } from '../../core/src/vote.js';
import { type LeafKey, verifyTreeProof } from '../../light/src/leaf.js';
import type { OnWrite } from '../../state/src/containment/supervisor.js';
import type { Genesis } from '../../state/src/genesis/genesis.js';
import { TABLE_BY_KIND } from '../../state/src/restore.js';
import { proveValue, readValue } from '../../state/src/sheets/prove.js';
import type { Sheets } from '../../state/src/sheets/sheets.js';
import type { StateAt } from '../../state/src/transition.js';
import { World } from '../../state/src/world.js';
import { ACCEPT_SIGNATURES } from '../../state/test/whole/fastCrypto.js';
import { Committer } from '../src/engine/commit.js';
import { Executor } from '../src/engine/executor.js';
import { Mempool } from '../src/mempool/mempool.js';
import { openStoredState } from '../src/start.js';
import type { Kv } from '../src/store/kv.js';
import { BlockStore } from '../src/store/store.js';

export const ROW_TABLES = [...ROW_FORMS.keys()].flatMap((kind) => TABLE_BY_KIND.get(kind) ?? []);

/** Everything that the rules can read of the tables with rows. */
export const listRows = ({ base }: StateAt): readonly string[] =>
  ROW_TABLES.flatMap((table) =>
    new World(base)
      .entries(table)
      .map(
        (one) => `${table.kind} ${toHex(one.keyBytes)} ${toHex(encode(table.value, one.value))}`,
      ),
  );

export interface SheetNodeOptions {
  readonly genesis: Genesis;
  readonly kv: Kv;
  /** Where a state checkpoint may be. */
  readonly dataDir?: string;
  /** Default: no page of a past period stays in memory, but the one read last. */
  readonly cacheBytes?: number;
}

export class SheetNode {
  readonly options: SheetNodeOptions;
  readonly store: BlockStore;
  /** The errors with which it would have stopped. */
  readonly fatal: ProtocolError[] = [];
  executor!: Executor;
  /** A bug of this node's program alone. */
  bug: OnWrite | undefined;
  #committer!: Committer;

  private constructor(options: SheetNodeOptions) {
    this.options = options;
    this.store = new BlockStore(options.kv, (error) => this.fatal.push(error));
  }

  /** Starts on what the database holds, as after a kill. */
  static async start(options: SheetNodeOptions): Promise<SheetNode> {
    const node = new SheetNode(options);
    const { genesis, dataDir, cacheBytes = 0 } = options;
    const { store } = node;
    const place = { log: { info: () => undefined }, ...(dataDir !== undefined && { dataDir }) };
    const { at, tip, genesisWrites } = await openStoredState(genesis, store, place);
    at.base.sheets.residency.cacheBytes = cacheBytes;
    const onWrite: OnWrite = (unit, write) => node.bug?.(unit, write);
    node.executor = new Executor(at, { ...ACCEPT_SIGNATURES, onWrite });
    if (tip !== undefined) node.executor.rememberTip(tip);
    node.#committer = new Committer({
      store,
      genesisWrites,
      executor: node.executor,
      mempool: new Mempool(genesis.consensus.senderQuota, genesis.chainId),
      clock: { monotonicMs: () => 0, chainNowMs: () => 0n },
      counters: { finalBlock: () => undefined, diskWrite: () => undefined },
    });
    return node;
  }

  get sheets(): Sheets {
    return this.executor.at.base.sheets;
  }

  /** Throws unless this node arrives at the roots in the block's header. */
  execute({ bytes }: Block): void {
    const block = decodeBlock(bytes);
    assert.ok(block);
    assert.deepEqual(this.executor.execute(block), { valid: true });
  }

  async commit(block: Block, mayDefer = false): Promise<void> {
    this.execute(block);
    const subject = { height: block.head.height, round: 0, blockHash: block.hash, step: PRECOMMIT };
    const certificate = { bitmap: new Uint8Array(1), signatures: [], ...subject };
    await this.#committer.commit(block, certificate, mayDefer);
  }

  /** The value of a key after a block, with its proof verified; false if the block is too old. */
  prove({ head }: Block, { kind, key }: LeafKey): Uint8Array | undefined | false {
    const state = this.executor.stateOf(head.height);
    if (state === undefined) return false;
    const claim = { root: head.stateRoot, kind, key, value: readValue(state, kind, key) };
    assert.ok(
      verifyTreeProof(claim, proveValue(state, kind, key)),
      `the proof of ${kind}/${toHex(key)} at height ${head.height} does not verify`,
    );
    return claim.value;
  }

  checkPages(): void {
    for (const _ of this.store.sheets.checkPages(this.sheets));
  }
}
