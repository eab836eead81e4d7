// Paths from old headers to newer ones out of a real store: the same as over a list of all hashes,
// whether each block left its roots or an older version stored the first of them.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { toHex } from '../../core/src/bytes.js';
import { inclusionPath } from '../../core/src/merkle.js';
import { TestChain, testGenesis } from '../../state/test/harness.js';
import { HeaderHistory } from '../src/query/history.js';
import { MemoryKv } from './memoryStore.js';
import { BlockStore } from '../src/store/store.js';

const BLOCKS = 13;

/** A chain in a store; blocks below `since` are from a version that kept no roots. */
async function chainSince(since: number) {
  const chain = new TestChain(testGenesis(['ann']));
  const store = new BlockStore(new MemoryKv(), () => assert.fail('the store broke'));
  const history = new HeaderHistory(store);
  const hashes: Uint8Array[] = [];
  for (let height = 1; height <= BLOCKS; height++) {
    const roots = history.writesAfter(chain.at);
    const { block } = chain.block(1000n * BigInt(height));
    hashes.push(block.hash);
    await store.commitBlock({
      ...{ height: BigInt(height), hash: block.hash, stateRoot: block.head.stateRoot },
      ...{ blockBytes: block.bytes, certificateBytes: new Uint8Array(1), txIds: [] },
      ...{ receiptsBytes: new Uint8Array(1), stateWrites: [] },
      indexWrites: height < since ? [] : roots,
    });
  }
  return { history, hashes };
}

for (const since of [1, 6, BLOCKS + 1])
  test(`paths where roots are kept from block ${since} on`, async () => {
    const { history, hashes } = await chainSince(since);
    for (let count = 1; count < BLOCKS; count++)
      for (let height = 1; height <= count; height++) {
        const path = await history.path(BigInt(height), BigInt(count));
        const whole = inclusionPath(hashes.slice(0, count), height - 1);
        assert.deepEqual(path.map(toHex), whole.map(toHex), `${height} of ${count}`);
      }
  });
