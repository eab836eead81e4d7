// A chain whose blocks go into a store, with what a node keeps beside them, and from a moment on
// into a second one that began with a snapshot.
import assert from 'node:assert/strict';
import { type Block, receiptsField } from '../../core/src/block.js';
import { concatBytes, toHex } from '../../core/src/bytes.js';
import { encode } from '../../core/src/codec/codec.js';
import type { Tx } from '../../core/src/tx.js';
import { readGenesis } from '../../state/src/genesis/genesis.js';
import type { Built } from '../../state/src/transition.js';
import { PERIOD, QUICK, TestChain, testGenesis } from '../../state/test/harness.js';
import { readingOf } from '../../state/test/trade.js';
import { Forgotten } from '../src/query/forgotten.js';
import { HeaderHistory } from '../src/query/history.js';
import { loadSnapshot, type LoadOptions } from '../src/snapshot/load.js';
import { saveSnapshot } from '../src/snapshot/save.js';
import { MemoryKv } from './memoryStore.js';
import { BlockStore } from '../src/store/store.js';
import { TotalLines } from '../src/query/totalLines.js';

const HOMES = ['ann', 'bob', 'cat'];
const SPOT = {
  id: 'spot',
  mechanism: 'call',
  // The state forgets soon.
  params: { feedIn: '0.08', retail: '0.30', correctionDays: 1 },
  offsets: { close: 300_000, clear: 600_000, pay: 780_000 },
};
/** These stores hold only leaves; sheets.gate.test.ts has those with sheets. */
const JSON_FILE = testGenesis(HOMES, { markets: [SPOT], layout: 'tree' });
export const GENESIS = readGenesis(JSON_FILE);
/** Who has signed is tested with real nodes. */
export const BELIEVE: LoadOptions = { genesis: GENESIS, believe: () => undefined };

/** A store with what a node keeps beside its blocks. */
export class Kept {
  readonly kv = new MemoryKv();
  readonly store = new BlockStore(this.kv, (error) => assert.fail(error));
  readonly txIds: Uint8Array[] = [];
  readonly history = new HeaderHistory(this.store);
  readonly totals = new TotalLines(this.store);
  readonly forgotten = new Forgotten(this.store);

  async take(built: Built, roots: ReturnType<HeaderHistory['writesAfter']>): Promise<void> {
    const { block, receipts, writes, txs } = built;
    const { height, stateRoot } = block.head;
    this.txIds.push(...txs.map(({ id }) => id));
    await this.store.commitBlock({
      ...{ height, hash: block.hash, stateRoot, blockBytes: block.bytes },
      certificateBytes: Uint8Array.of(1),
      receiptsBytes: encode(receiptsField, receipts),
      stateWrites: writes.map(({ kind, key, value }) => ({
        key: concatBytes(Uint8Array.of(kind), key),
        value,
      })),
      txIds: txs.map(({ id }) => id),
      indexWrites: [
        ...roots,
        ...this.totals.notesOf(block.head, receipts),
        ...this.forgotten.notesOf(writes),
      ],
    });
  }
}

/** A chain whose blocks go into one store, and from a moment on into a second. */
export class Both {
  readonly chain: TestChain;
  readonly whole = new Kept();
  late: Kept | undefined;
  readonly blocks: Block[] = [];

  /** `format`: the rules version; that of GENESIS unless given. */
  constructor(format?: number) {
    this.chain = new TestChain({ ...JSON_FILE, ...(format && { format }) }, QUICK);
  }

  async block(
    timeMs: bigint,
    readings: readonly Parameters<typeof readingOf>[2][] = [],
    txs: readonly Tx[] = [],
  ): Promise<Block> {
    const { chain, whole, late } = this;
    const first = [...chain.leaves.values()];
    const roots = whole.history.writesAfter(chain.at);
    const sent = readings.flatMap((r) => HOMES.map((home) => readingOf(chain, home, r)));
    const built = chain.block(timeMs, [...sent, ...txs]);
    assert.deepEqual(built.refused, []);
    // The leaves of genesis go to the disk with block 1.
    const changed = new Set(built.writes.map(({ kind, key }) => `${kind}/${toHex(key)}`));
    const more =
      built.block.head.height === 1n
        ? first.filter(({ kind, key }) => !changed.has(`${kind}/${toHex(key)}`))
        : [];
    const all = { ...built, writes: [...more, ...built.writes] };
    await whole.take(all, roots);
    await late?.take(all, roots);
    this.blocks.push(built.block);
    return built.block;
  }

  /** Everybody's meter is read, and the period before is settled. */
  async period(period: bigint): Promise<void> {
    const end = period * PERIOD;
    await this.block(end, [{ end, imp: period * 100n, exp: 0n }]);
    await this.block(end + 600_000n);
  }

  /** Begins the second with a snapshot in a file. */
  async join(file: string): Promise<void> {
    const saved = await saveSnapshot(this.whole.store, file);
    const late = new Kept();
    const loaded = await loadSnapshot(file, late.store, BELIEVE);
    assert.deepEqual(loaded.hash, saved.hash);
    assert.deepEqual(late.store.tip(), { ...this.whole.store.tip(), base: loaded.height });
    this.late = late;
  }
}
