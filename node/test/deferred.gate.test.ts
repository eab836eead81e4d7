// consensus 8.1: blocks are written in batches of random length, between other reads and writes.
// Whatever a crash leaves is a store of whole blocks, from which a node goes on to the same state.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Block } from '../../core/src/block.js';
import { toHex } from '../../core/src/bytes.js';
import { createPrng } from '../../lab/src/discreteEvents/prng.js';
import { PERIOD, QUICK, readOnce, TestChain, testGenesis } from '../../state/test/harness.js';
import { readingOf } from '../../state/test/trade.js';
import { installFastCrypto } from '../../state/test/whole/fastCrypto.js';
import { SECOND_SEED } from '../../test/seed.js';
import { answerWhenDurable } from '../src/engine/durableOutput.js';
import type { KvWrite } from '../src/store/kv.js';
import { readTip } from '../src/store/tip.js';
import { MemoryKv } from './memoryStore.js';
import { listRows, SheetNode } from './sheetNode.js';

installFastCrypto();
const HOMES = ['ann', 'bob', 'cat'];
const FILE = testGenesis(HOMES);
const genesis = readOnce(FILE);
const chain = new TestChain(FILE, QUICK);
const blocks: Block[] = [];
for (let period = 1n; period <= 20n; period++) {
  const reading = { end: period * PERIOD, imp: period * 100n, exp: 0n };
  const readings = HOMES.map((home) => readingOf(chain, home, reading));
  blocks.push(chain.block(period * PERIOD, readings).block);
  blocks.push(chain.block(period * PERIOD + 700_000n).block);
}

/** A write takes a turn of the event loop. What each one leaves is kept, as a crash would. */
class Disk extends MemoryKv {
  readonly crashes: MemoryKv[] = [];
  writtenBytes = 0;

  override async write(writes: readonly KvWrite[]): Promise<void> {
    await new Promise((resolve) => setImmediate(resolve));
    await super.write(writes);
    for (const { key, value } of writes) this.writtenBytes += key.length + (value?.length ?? 0);
    this.crashes.push(this.copy());
  }

  get height(): bigint {
    return readTip(this)?.height ?? 0n;
  }
}

async function listRecords(kv: MemoryKv): Promise<readonly string[]> {
  const records: string[] = [];
  for await (const page of kv.pages({ from: Uint8Array.of(0), to: Uint8Array.of(0xff) }))
    for (const [key, value] of page) records.push(`${toHex(key)} ${toHex(value)}`);
  return records;
}

async function storeAll(mayDefer: boolean): Promise<Disk> {
  const kv = new Disk();
  const node = await SheetNode.start({ genesis, kv });
  for (const block of blocks) await node.commit(block, mayDefer);
  await node.store.flush();
  return kv;
}

test('one batch leaves the same records as one write a block, with fewer bytes', async () => {
  const [single, batched] = [await storeAll(false), await storeAll(true)];
  assert.deepEqual(await listRecords(batched), await listRecords(single));
  assert.deepEqual([single.crashes.length, batched.crashes.length], [blocks.length, 1]);
  assert.ok(batched.writtenBytes < 0.75 * single.writtenBytes);
});

test('a crash at any write loses only whole blocks that nobody was shown', async (t) => {
  t.diagnostic(`seed ${SECOND_SEED}`);
  const random = createPrng(SECOND_SEED);
  for (let run = 0; run < 3; run++) {
    const kv = new Disk();
    const node = await SheetNode.start({ genesis, kv });
    const { store } = node;
    const show = async (): Promise<void> => {
      const shown = await answerWhenDurable(store, () => node.executor.at.parent.height);
      assert.ok(shown <= kv.height, `block ${shown} was shown before it was durable`);
    };
    const scan = async (): Promise<void> => {
      const { tip, pages } = await store.stateNow({ from: new Uint8Array(0), limit: 1 });
      assert.ok(tip.height <= kv.height);
      for await (const _ of pages);
    };
    const journal = () => store.journalTxs([{ id: new Uint8Array(32), bytes: new Uint8Array(1) }]);
    const others: Promise<void>[] = [];
    for (const block of blocks) {
      await node.commit(block, random.below(10) > 0);
      assert.ok(store.findDurableHeight() <= kv.height);
      const other = [show, scan, journal][random.below(20)];
      if (other !== undefined) others.push(other());
    }
    await Promise.all([...others, store.flush()]);
    assert.equal(kv.height, BigInt(blocks.length));
    for (const crashed of kv.crashes) {
      const again = await SheetNode.start({ genesis, kv: crashed });
      again.checkPages();
      const rest = blocks.slice(Number(again.executor.at.parent.height));
      for (const block of rest) await again.commit(block, true);
      assert.deepEqual(listRows(again.executor.at), listRows(chain.at));
    }
  }
});

test('a batch that cannot be written stops the node, and its blocks are never shown', async () => {
  const kv = new Disk();
  const node = await SheetNode.start({ genesis, kv });
  for (const block of blocks.slice(0, 3)) await node.commit(block, true);
  kv.failNext = true;
  for (let i = 0; i < 2; i++)
    await assert.rejects(async () => answerWhenDurable(node.store, () => 3), {
      code: 'STORE_WRITE',
    });
  assert.deepEqual([node.fatal.length, kv.height, node.store.findDurableHeight()], [1, 0n, 0n]);
});
