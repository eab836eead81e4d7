// Damage to a block that no start looks at is found while the node runs, told once, and shown.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { present } from '../../core/src/assert.js';
import { linksOf, refusedAs, toyBatch } from '../../test/compliance/store.js';
import { createTempFolder } from '../../test/support/tempFolder.js';
import { viewOf } from '../src/query/nodeView.js';
import type { Timers } from '../src/ports.js';
import { checkStore } from '../src/store/check.js';
import { heightKey, SPACE } from '../src/store/keys.js';
import { MemoryKv } from './memoryStore.js';
import { BlockStore } from '../src/store/store.js';
import { StoreWatch } from '../src/store/watch.js';
import { Cluster } from './cluster.js';

const fatal = (error: Error): void => assert.fail(error.message);

/** Timers that fire when told to. */
class Hand implements Timers {
  readonly waits: { readonly ms: number; readonly action: () => void }[] = [];
  after(ms: number, action: () => void) {
    this.waits.push({ ms, action });
    return () => undefined;
  }
  fire(): number {
    const { ms, action } = present(this.waits.shift(), 'a timer');
    action();
    return ms;
  }
}

async function watched(blocks: bigint) {
  const kv = new MemoryKv();
  const written = new BlockStore(kv, fatal);
  for (let h = 0n; h < blocks; h++) await written.commitBlock(toyBatch(h));
  await checkStore(written, { linksOf });
  const told: object[] = [];
  const timers = new Hand();
  const store = new BlockStore(kv, fatal);
  const log = { error: (data: object) => void told.push(data), warn: () => assert.fail() };
  const watch = new StoreWatch({ store, linksOf, timers, log, dataDir: createTempFolder('watch') });
  watch.start();
  return { kv, store, watch, timers, told };
}

test('a whole store is looked through again and again, also what is new', async () => {
  const { kv, store, watch, timers, told } = await watched(20n);
  for (let i = 0; i < 21; i++) assert.equal(timers.fire(), 1000);
  await store.commitBlock(toyBatch(20n));
  kv.rot(heightKey(SPACE.receipts, 20n), 12);
  timers.fire();
  assert.equal(watch.damage?.code, 'STORE_DAMAGED');
  for (let i = 0; i < 50; i++) timers.fire();
  assert.equal(told.length, 1);
});

for (const part of ['block', 'certificate', 'receipts'] as const)
  test(`a damaged or missing ${part} of long ago is found, and never read as absent`, async () => {
    for (const isGone of [false, true]) {
      const { kv, store, watch, timers } = await watched(1100n);
      const key = heightKey(SPACE[part], 3n);
      if (isGone) await kv.write([{ key }]);
      else kv.rot(key, 12);
      assert.throws(() => store[part](3n), refusedAs('STORE_DAMAGED'));
      while (timers.waits.length > 0 && watch.damage === undefined) timers.fire();
      assert.equal(watch.damage?.code, 'STORE_DAMAGED');
    }
  });

test('a long chain is looked through in a day, a very long one without haste', () => {
  const pauseOf = (height: bigint): number => {
    const timers = new Hand();
    const store = { tip: () => ({ base: 1n, height }) } as BlockStore;
    const log = { error: () => undefined, warn: () => undefined };
    new StoreWatch({ store, linksOf, timers, log, dataDir: '' }).start();
    return present(timers.waits[0], 'a timer').ms;
  };
  assert.equal(pauseOf(2_100_000n), 41);
  assert.equal(pauseOf(100_000_000n), 10);
});

for (const [validators, name, advice] of [
  [1, 'v1', /Delete nothing\. This is the only validator: restore its backup \S+$/],
  [4, 'centre', /Delete nothing\. A centre keeps .* restore its backup.* Only without a backup/],
  [4, 'v1', /Delete nothing\. Stop the node, rename the folder \S+\/v1\/store to [^:]+: [^:]+$/],
] as const)
  test(`${name} of ${validators} goes on with a damaged block, and advises by role`, async () => {
    const cluster = new Cluster({ validators });
    try {
      await cluster.startAll();
      assert.ok(await cluster.reach(2n));
      const parts = present(cluster.nodes.get(name), 'a node');
      const view = viewOf(parts, { name, roles: [], version: '0', addressOf: () => '' });
      assert.deepEqual(view.degraded(), []);
      parts.store.block = () => undefined;
      assert.ok(await cluster.until(() => view.degraded().length > 0));
      assert.deepEqual(view.degraded(), ['STORE_DAMAGED']);
      const cause = view.why().causes.find(({ code }) => code === 'STORE_DAMAGED');
      assert.match(cause?.detail ?? '', /^block \d+: /);
      assert.match(cause?.detail ?? '', advice);
      assert.ok(await cluster.reach(cluster.height(name) + 2n));
    } finally {
      await cluster.close();
    }
  });
