// The short index of transactions finds each one in its notes and runs, after any restart.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { txId } from '../../test/compliance/store.js';
import { rangeOf, SPACE } from '../src/store/keys.js';
import { TxIndex } from '../src/store/txIndex.js';
import { MemoryKv } from './memoryStore.js';

const LIMITS = { txs: 40, blocks: 8 };
const [FIRST, TIP] = [5n, 30n];
const withByte = (id: Uint8Array, at: number): Uint8Array =>
  id.map((byte, i) => (i === at ? byte ^ 1 : byte));

/** Block 9 ends a run by its size, and the last transaction of block 20 begins like one of 6. */
function listIds(height: bigint): readonly Uint8Array[] {
  const length = height === 9n ? 50 : Number(height % 4n);
  const ids = Array.from({ length }, (_, i) => txId(height, i));
  return height === 20n ? [...ids, withByte(txId(6n, 0), 31)] : ids;
}

function checkAll(index: TxIndex, tip: bigint, first = FIRST): void {
  for (let height = FIRST; height <= TIP; height++)
    listIds(height).forEach((id, i) => {
      const wanted = height >= first && height <= tip ? { height, index: i } : undefined;
      assert.deepEqual(index.find(id, first, listIds), wanted);
    });
}

async function build(onWritten?: (kv: MemoryKv, index: TxIndex, height: bigint) => void) {
  const kv = new MemoryKv();
  let index = new TxIndex(kv, 0n, LIMITS);
  for (let height = FIRST; height <= TIP; height++) {
    const { writes, finish } = index.prepare(height, listIds(height));
    await kv.write(writes);
    onWritten?.(kv, index, height);
    finish();
    if (height % 7n === 0n) index = new TxIndex(kv, height, LIMITS);
  }
  return { kv, index };
}

async function listKeys(kv: MemoryKv, space: (typeof SPACE)['txPage' | 'txNote']) {
  const keys: Uint8Array[] = [];
  for await (const page of kv.pages(rangeOf(space))) keys.push(...page.map(([key]) => key));
  return keys;
}

test('every transaction is found during a write, and after a crash that follows it', async () => {
  const { kv, index } = await build((written, running, height) => {
    checkAll(running, height - 1n);
    checkAll(new TxIndex(written, height, LIMITS), height);
  });
  checkAll(index, TIP);
  assert.equal((await listKeys(kv, SPACE.txPage)).length, 3 * 1024);
  assert.equal((await listKeys(kv, SPACE.txNote)).length, 4, 'a run replaces its notes');
});

test('an unknown id reads a block only if a known one begins alike', async () => {
  const { index } = await build();
  for (const id of [txId(6n, 1), txId(29n, 0)]) {
    assert.equal(index.find(withByte(id, 6), FIRST, listIds), undefined);
    const found = index.find(withByte(id, 5), FIRST, () => assert.fail('a block was read'));
    assert.equal(found, undefined);
  }
});

test('pruning deletes a run with its last block; any other missing page is damage', async () => {
  const { kv, index } = await build();
  for (let height = FIRST; height < 14n; height++) await kv.write(index.prune(height));
  checkAll(index, TIP, 14n);
  const pages = await listKeys(kv, SPACE.txPage);
  assert.equal(pages.length, 2 * 1024);
  await kv.write(pages.map((key) => ({ key })));
  assert.throws(() => index.find(txId(15n, 0), 14n, listIds), { code: 'STORE_DAMAGED' });
});
