// Decision 0038 from rules version 6: a store gives the same answers from its columns, through
// pruning and retention, and after a crash at any write.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { setImmediate as pause } from 'node:timers/promises';
import type { PeriodIndex } from '../../core/src/amount.js';
import { present } from '../../core/src/assert.js';
import { decodeBlock, decodeReceipts, txRootOf } from '../../core/src/block.js';
import { toHex, u64be } from '../../core/src/bytes.js';
import { encode } from '../../core/src/codec/codec.js';
import { receiptRootOf } from '../../core/src/receipt.js';
import { served } from '../../rpc/src/methods/serve.js';
import type { NodeView } from '../../rpc/src/methods/view.js';
import { Budget, Share } from '../../rpc/src/server/budget.js';
import { PERIOD, person } from '../../state/test/harness.js';
import { type Bid, revealOf, sealOf } from '../../state/test/trade.js';
import { syncRequest } from '../src/net/wire.js';
import { TotalLines } from '../src/query/totalLines.js';
import { linksOf } from '../src/start.js';
import { repack } from '../src/store/archive.js';
import { archiveSome } from '../src/store/archiving.js';
import { checkStore } from '../src/store/check.js';
import { unseal } from '../src/store/envelope.js';
import { openBundle } from '../src/store/formats.js';
import { heightKey, keyIn, SPACE } from '../src/store/keys.js';
import { DAY_MS, pruneBelow } from '../src/store/prune.js';
import { BlockStore } from '../src/store/store.js';
import { Sync, type SyncNeeds } from '../src/sync/sync.js';
import { Both, GENESIS } from './kept.js';
import type { MemoryKv } from './memoryStore.js';
import { dropBills, dropEvents, hasBills } from './pruned.js';

const both = new Both();
const { chain, whole } = both;
for (let p = 1n; p <= 4n; p++) {
  const start = p * PERIOD;
  const bids: readonly Bid[] = [
    { who: person('ann'), side: 'sell', wh: 90n + p, price: 100n, period: p + 1n },
    { who: person('bob'), side: 'buy', wh: 80n * p, price: 200n, period: p + 1n },
    { who: person('cat'), side: 'buy', wh: 70n, price: 210n, period: p + 1n },
  ];
  const seals = bids.map((bid) => sealOf(chain, bid));
  await both.block(start, [{ end: start, imp: p * 100n, exp: p * 30n }], seals);
  // Cat reveals no bid, so her hashes cannot be derived.
  const reveals = bids.slice(0, 2).map((bid) => revealOf(chain, bid));
  await both.block(start + 300_000n, [], reveals);
  for (const offset of [450_000n, 600_000n, 780_000n]) await both.block(start + offset);
  await whole.store.setCommitteeCertificate(3n * p, u64be(p));
}
await both.block(3n * DAY_MS);
const TIP = BigInt(both.blocks.length);
const HEIGHTS = Array.from({ length: Number(TIP) + 2 }, (_, height) => BigInt(height));
/** Two bundles, and three blocks outside them. */
const ARCHIVE = { keepMs: 0n, least: 1n, most: 9 };
const END = 19n;

const open = (kv: MemoryKv): BlockStore => new BlockStore(kv, () => undefined);
const checkAll = (store: BlockStore) => checkStore(store, { linksOf, depth: Infinity });

function readAll(store: BlockStore) {
  const read = (name: 'block' | 'header' | 'certificate' | 'committeeCertificate' | 'receipts') =>
    HEIGHTS.map((height) => store[name](height)).map((bytes) => bytes && toHex(bytes));
  return {
    receipts: read('receipts'),
    rest: [read('block'), read('header'), read('certificate'), read('committeeCertificate')],
    places: whole.txIds.map((id) => store.locationOf(id)),
  };
}

async function archive(store: BlockStore): Promise<BlockStore> {
  while ((await archiveSome(store, ARCHIVE)) > 0);
  assert.equal(store.archive.end, END);
  return store;
}

const pruneTo = (store: BlockStore, height: bigint): Promise<void> =>
  pruneBelow(store, GENESIS.chainId, height + 1n);

const findTotal = (store: BlockStore) =>
  new TotalLines(store).newest({
    market: 'spot',
    account: chain.id(person('ann')),
    period: 1n as PeriodIndex,
  });

test('the archive gives the same answers, and no transaction has a record of its own', async () => {
  const kv = whole.kv.copy();
  await archive(open(kv));
  const answers = readAll(open(kv));
  assert.deepEqual(answers, readAll(whole.store));
  assert.ok(answers.places.every((place) => place !== undefined));
  for (const id of whole.txIds)
    assert.equal(whole.kv.get(keyIn(SPACE.locationOfTx, id)), undefined);
  await checkAll(open(kv));
  kv.rot(heightKey(SPACE.bundle, 1n), 100);
  await assert.rejects(checkAll(open(kv)), { code: 'STORE_DAMAGED' });
});

/** An archive of six bundles, more than stay open, none of which is unpacked. */
async function openCold(): Promise<BlockStore> {
  const kv = whole.kv.copy();
  const store = open(kv);
  while ((await archiveSome(store, { ...ARCHIVE, most: 3 })) > 0);
  return open(kv);
}

/** Counts the turns of the event loop until the work is done. */
async function countTurns(work: unknown): Promise<number> {
  let [turns, isDone] = [0, false];
  const done = Promise.resolve(work).finally(() => {
    isDone = true;
  });
  for (; !isDone; turns++) await Promise.race([done, pause()]);
  return turns;
}

test('queries give way while bundles are unpacked, and end although they need many', async () => {
  const store = await openCold();
  const answers = Promise.all([
    store.archive.read(() => readAll(store)),
    store.archive.read(async () => readAll(store), new Budget(new Share())),
  ]);
  assert.ok((await countTurns(answers)) > 6);
  assert.deepEqual(await answers, [readAll(whole.store), readAll(whole.store)]);
  await store.archive.read(() => store.block(2n));
  assert.ok(store.archive.read(() => store.block(2n)) instanceof Uint8Array, 'now without a wait');
});

test('a damaged bundle fails its query, and not the next one', async () => {
  const kv = whole.kv.copy();
  await archive(open(kv));
  kv.rot(heightKey(SPACE.bundle, 1n), 100);
  const store = open(kv);
  const read = async (height: bigint) => store.archive.read(() => store.block(height));
  await assert.rejects(read(1n), { code: 'STORE_DAMAGED' });
  assert.deepEqual(await read(10n), whole.store.block(10n));
});

test('a peer that syncs gets archived blocks, and consensus a turn for each bundle', async () => {
  const executor = { at: { parent: { height: TIP } } };
  const serve = (store: BlockStore) =>
    new Sync({ store, executor } as SyncNeeds).serve(encode(syncRequest, { from: 1n, count: 18 }));
  const answer = serve(await openCold());
  assert.ok((await countTurns(answer)) >= 6);
  assert.deepEqual(await answer, await serve(whole.store));
});

test('RPC methods and subscriptions wait for archived blocks', async () => {
  const createView = (store: BlockStore) =>
    ({
      chain: chain.at.chain,
      tip: () => ({ height: TIP }),
      stateOf: () => undefined,
      blockBytes: (height: bigint) => store.block(height),
      headerBytes: (height: bigint) => store.header(height),
      receiptsOf: (height: bigint) => decodeReceipts(present(store.receipts(height), 'receipts')),
      readArchived: <T>(query: () => T) => store.archive.read(query),
      scanBlocks: <T>(step: () => T | undefined) => store.archive.scan(step),
    }) as unknown as NodeView;
  const [cold, plain] = [served(createView(await openCold())), served(createView(whole.store))];
  const caller = { session: { scopes: new Set(['read', 'operate']) } } as never;
  const answer = cold.methods.chain_events?.call(caller, { kinds: ['total'] });
  assert.ok((await countTurns(answer)) > 6);
  const expected = plain.methods.chain_events?.call(caller, { kinds: ['total'] });
  assert.deepEqual(await answer, await expected);
  const unpacking = cold.port.unpackEvents?.(2n, 'account', new Budget(new Share()));
  assert.ok(unpacking instanceof Promise);
  await unpacking;
  assert.deepEqual(cold.port.events(2n)?.upTo('account'), plain.port.events(2n)?.upTo('account'));
});

test('consensus 8.2e: pruned before, after, and up to the middle of a bundle', async () => {
  const [kv, plain] = [whole.kv.copy(), open(whole.kv.copy())];
  await pruneTo(open(kv), 2n);
  const store = await archive(open(kv));
  for (const height of [2n, 9n, 12n, 19n]) {
    for (const one of [store, plain]) await pruneTo(one, height);
    for (const one of [store, open(kv)]) assert.deepEqual(readAll(one), readAll(plain));
  }
});

test('consensus 8.2e: without old events, a store proves bills until they expire', async () => {
  const kv = whole.kv.copy();
  await pruneTo(await archive(open(kv)), END);
  const before = readAll(open(kv));
  await dropEvents(kv, END);
  const store = open(kv);
  const expectReceipts = async (isKept: (height: bigint) => boolean): Promise<void> => {
    const receipts = HEIGHTS.map((h, i) =>
      h >= END || isKept(h) ? before.receipts[i] : undefined,
    );
    for (const one of [store, open(kv)]) assert.deepEqual(readAll(one), { ...before, receipts });
    await checkAll(open(kv));
  };
  await expectReceipts((height) => hasBills(whole.store.receipts(height)));
  assert.deepEqual(await findTotal(store), present(await findTotal(whole.store), 'a total line'));
  await dropBills(store);
  await expectReceipts(() => false);
  await assert.rejects(findTotal(store), { code: 'HISTORY_PRUNED' });
});

test('cut off after any write, the store is whole and reaches the same end', async () => {
  const age = async (kv: MemoryKv) => {
    const store = await archive(open(kv));
    await pruneTo(store, END);
    await dropBills(store);
    return readAll(open(kv));
  };
  const kv = whole.kv.copy();
  const [write, cuts] = [kv.write.bind(kv), [] as MemoryKv[]];
  kv.write = (writes) => write(writes).then(() => void cuts.push(kv.copy()));
  const end = await age(kv);
  assert.equal(cuts.length, 5);
  for (const cut of cuts) {
    await checkAll(open(cut));
    assert.deepEqual(await age(cut), end);
  }
});

// Releases made these files. Never make them again: archives hold the like.
for (const [format, length] of Object.entries({ columns: 30, whole: 8 }))
  test(`a stored bundle in the format ${format} gives what its headers name`, async () => {
    const file = new URL(`../../../test/vectors/archive/${format}.bundle`, import.meta.url);
    const bundle = openBundle(readFileSync(file));
    assert.equal(bundle.length, length);
    for (let place = 0; place < bundle.length; place++) {
      const block = present(decodeBlock(present(bundle.part(place, 'block'), 'bytes')), 'a block');
      const receipts = decodeReceipts(present(bundle.part(place, 'receipts'), 'bytes'));
      assert.equal(toHex(txRootOf(block)), toHex(block.head.txRoot));
      assert.equal(toHex(receiptRootOf(receipts ?? [])), toHex(block.head.receiptRoot));
    }
    const { key, value } = await repack({ first: 1n, bundle }, () => undefined);
    const expired = openBundle(unseal(key, present(value, 'a record')).payload);
    assert.deepEqual(expired.part(length - 1, 'header'), bundle.part(length - 1, 'header'));
  });
