// Decision 0038: a store answers the same after its old blocks went into the archive, whatever is
// pruned before or after, and wherever it was cut off. Damage there is damage.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { present } from '../../core/src/assert.js';
import { toHex, u64be } from '../../core/src/bytes.js';
import { ZERO_HASH } from '../../core/src/hash.js';
import { person } from '../../state/test/harness.js';
import { transferOf } from '../../state/test/trade.js';
import { linksOf } from '../src/start.js';
import { Ageing } from '../src/store/ageing.js';
import { archiveSome } from '../src/store/archiving.js';
import { checkStore } from '../src/store/check.js';
import { heightKey, keyIn, SPACE } from '../src/store/keys.js';
import { DAY_MS, pruneBelow } from '../src/store/prune.js';
import { BlockStore } from '../src/store/store.js';
import { Both } from './kept.js';
import type { MemoryKv } from './memoryStore.js';

const NOW = { keepMs: 0n, least: 1n, most: 128 };
const DAMAGED = { code: 'STORE_DAMAGED' };
const TIP = 270n;

/** The rules whose transactions have index records of their own; newer ones: columns.test.ts. */
const RULES = 5;
const both = new Both(RULES);
const { chainId } = both.chain.at.chain;
for (let p = 1n; p <= 5n; p++) await both.period(p);
for (let height = 11n; height <= TIP; height++) {
  const { chain, whole } = both;
  const pay = (amount: bigint) =>
    transferOf(chain, { from: person('ann'), to: chain.id(person('bob')), amount });
  await both.block(
    chain.at.parent.timeMs + 1000n,
    [],
    height % 8n === 0n ? [pay(1n), pay(2n)] : [],
  );
  if (height % 3n === 0n) await whole.store.setCommitteeCertificate(height, u64be(height));
}
const { txIds } = both.whole;
const firstId = present(txIds[0], 'a transaction');

const open = (kv: MemoryKv): BlockStore => new BlockStore(kv, () => undefined);
const shortKey = (id: Uint8Array) => keyIn(SPACE.shortLocation, id.subarray(0, 5));
const checkAll = (store: BlockStore) =>
  checkStore(store, { linksOf, depth: Number.POSITIVE_INFINITY });

function told(store: BlockStore) {
  const names = ['block', 'header', 'certificate', 'committeeCertificate', 'receipts'] as const;
  const parts = Array.from({ length: Number(TIP) + 2 }, (_, height) =>
    names.map((name) => store[name](BigInt(height))).map((bytes) => bytes && toHex(bytes)),
  );
  return { parts, places: txIds.map((id) => store.locationOf(id)) };
}

async function archived(kv = both.whole.kv.copy()): Promise<MemoryKv> {
  const store = open(kv);
  while ((await archiveSome(store, NOW)) > 0);
  assert.equal(store.archive.end, 257n);
  return kv;
}

async function pruneTo(store: BlockStore, height: bigint): Promise<void> {
  await pruneBelow(store, chainId, height + 1n);
}

test('the same answers out of less than half the bytes', async () => {
  const kv = await archived();
  assert.deepEqual(told(open(kv)), told(both.whole.store));
  assert.ok(kv.size() < both.whole.kv.size() / 2);
  assert.equal(kv.get(keyIn(SPACE.locationOfTx, firstId)), undefined);
  await checkAll(open(kv));
});

test('consensus 8.2e: pruned before, after, and up to the middle of a bundle', async () => {
  const [kv, plain] = [both.whole.kv.copy(), open(both.whole.kv.copy())];
  await pruneTo(open(kv), 20n);
  const store = open(await archived(kv));
  const bundleBytes = () => kv.get(heightKey(SPACE.bundle, 129n))?.length ?? 0;
  const before = bundleBytes();
  for (const height of [20n, 100n, 128n, 200n, 265n]) {
    for (const one of [store, plain]) await pruneTo(one, height);
    for (const one of [store, open(kv)]) assert.deepEqual(told(one), told(plain), `${height}`);
  }
  assert.ok(bundleBytes() < before);
  await checkAll(open(kv));
});

test('consensus 8.2e: headers are there while pruning is on its way to the disk', async () => {
  const kv = both.whole.kv.copy();
  const [store, write] = [open(kv), kv.write.bind(kv)];
  let meanwhile: unknown;
  kv.write = (writes) => {
    meanwhile = told(store).parts;
    return write(writes);
  };
  await pruneTo(store, 20n);
  assert.deepEqual(meanwhile, told(store).parts);
});

test('cut off after any write, it has everything and goes on', async () => {
  const kv = both.whole.kv.copy();
  const [write, cuts] = [kv.write.bind(kv), [] as MemoryKv[]];
  kv.write = (writes) => write(writes).then(() => void cuts.push(kv.copy()));
  await archived(kv);
  assert.equal(cuts.length, 2);
  for (const cut of cuts) {
    assert.deepEqual(told(open(cut)), told(both.whole.store));
    assert.equal((await archived(cut)).size(), kv.size());
  }
});

test('a block on its way to the disk stays the tip', async () => {
  const kv = both.whole.kv.copy();
  const [store, write] = [open(kv), kv.write.bind(kv)];
  kv.write = async (writes) => {
    while (store.archive.end === 0n) await new Promise((resolve) => setImmediate(resolve));
    await write(writes);
  };
  const commit = (height: bigint) =>
    store.commitBlock({
      ...{ height, hash: ZERO_HASH, stateRoot: ZERO_HASH, blockBytes: ZERO_HASH },
      ...{ certificateBytes: ZERO_HASH, receiptsBytes: ZERO_HASH },
      ...{ stateWrites: [], txIds: [], indexWrites: [] },
    });
  await Promise.all([commit(TIP + 1n), archiveSome(store, NOW)]);
  assert.equal(open(kv).tip()?.height, TIP + 1n);
});

test('ids that begin alike are told apart', async () => {
  const alike = firstId.map((byte, i) => (i === 31 ? byte ^ 1 : byte));
  assert.equal(open(await archived()).locationOf(alike), undefined);
  const kv = both.whole.kv.copy();
  await kv.write([{ key: shortKey(firstId), value: u64be(200n) }]);
  const store = open(await archived(kv));
  assert.deepEqual(store.locationOf(firstId), { height: 1n, index: 0 });
  await pruneTo(store, 10n);
  assert.deepEqual(kv.get(shortKey(firstId)), u64be(200n), 'that of the other stays');
});

test('reliability D14: damage in the archive is never an answer', async () => {
  const kv = await archived();
  kv.rot(shortKey(firstId), 7);
  assert.throws(() => open(kv).locationOf(firstId), DAMAGED);
  await kv.write([{ key: heightKey(SPACE.bundle, 129n) }]);
  assert.throws(() => open(kv).block(130n), DAMAGED);
  await assert.rejects(checkAll(open(kv)), DAMAGED);
  kv.rot(heightKey(SPACE.bundle, 1n), 100);
  assert.throws(() => open(kv).receipts(5n), DAMAGED);
});

test('a running node archives after a week, but not the newest 1,000 blocks', async () => {
  const long = new Both(RULES);
  const { store } = long.whole;
  for (let height = 1n; height <= 1520n; height++) await long.block(height);
  const ends: bigint[] = [];
  for (const day of [6n, 8n, 30n]) {
    await long.block(day * DAY_MS);
    let look = (): void => undefined;
    const timers = { after: (_: number, action: () => void) => ((look = action), () => undefined) };
    const log = {
      info() {},
      warn() {},
      error: (data: object) => assert.fail(JSON.stringify(data)),
    };
    const ageing = new Ageing({ store, timers, log });
    ageing.start();
    look();
    await ageing.stop();
    ends.push(store.archive.end);
  }
  assert.deepEqual(ends, [0n, 513n, 513n]);
});
