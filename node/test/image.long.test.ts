// Decision 0039: a start from the image of the state comes to what a start from all leaves does.
// No fault of the image costs more than time, and damage to the store is still found.
import assert from 'node:assert/strict';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { test, type TestContext } from 'node:test';
import { concatBytes, toHex } from '../../core/src/bytes.js';
import { encode } from '../../core/src/codec/codec.js';
import { treePath } from '../../core/src/treeProof.js';
import { TABLE_BY_KIND } from '../../state/src/restore.js';
import { BALANCES, KEYS } from '../../state/src/schema.js';
import type { StateAt } from '../../state/src/transition.js';
import { findLeaf } from '../../state/src/tree/tree.js';
import { World } from '../../state/src/world.js';
import { person } from '../../state/test/harness.js';
import { createTempFolder } from '../../test/support/tempFolder.js';
import { imageIn } from '../src/image/file.js';
import { saveImage } from '../src/image/image.js';
import { ImageKeeper, writesFor } from '../src/image/keeper.js';
import { openStoredState } from '../src/start.js';
import { seal } from '../src/store/envelope.js';
import { heightKey, keyIn, SPACE } from '../src/store/keys.js';
import { StateWatch, type StateWatchNeeds } from '../src/store/stateWatch.js';
import { BlockStore } from '../src/store/store.js';
import { Cluster } from './cluster.js';
import { Both, GENESIS } from './kept.js';

const DAMAGED = { code: 'STORE_DAMAGED' };
const leafKey = (kind: number, key: Uint8Array) =>
  keyIn(SPACE.state, concatBytes(Uint8Array.of(kind), key));

const leavesOf = ({ base }: StateAt) =>
  [...TABLE_BY_KIND.values()].map((table) =>
    new World(base)
      .entries(table)
      .map(({ keyBytes, value }) => `${toHex(keyBytes)} ${toHex(encode(table.value, value))}`),
  );

const compareLeaves = (needs: Pick<StateWatchNeeds, 'store' | 'executor'>, told: string[]) =>
  new StateWatch({
    ...needs,
    dataDir: createTempFolder('leaves'),
    timers: { after: () => assert.fail() },
    onRepaired: (leaves) => told.push(`${leaves} repaired`),
    onDamage: () => told.push('damage'),
  }).check();

/** A chain with an image after some periods, and so many more while it is written and after. */
async function imaged(t: TestContext, before = 2n, after = 2n) {
  const dataDir = mkdtempSync(join(tmpdir(), 'busbar-image-'));
  t.after(() => rmSync(dataDir, { recursive: true }));
  const [both, path] = [new Both(), imageIn(dataDir)];
  const { kv, store } = both.whole;
  mkdirSync(dirname(path));
  for (let p = 1n; p <= before; p++) await both.period(p);
  const saved = saveImage({ store, dataDir }, both.chain.at);
  for (let p = before + 1n; p <= before + after; p++) await both.period(p);
  await saved;
  /** As after a kill: nothing was closed. */
  async function start(leastBytes = 0) {
    const again = new BlockStore(kv, (error) => assert.fail(error));
    const told: string[] = [];
    const log = { info: () => told.push('all leaves'), warn: () => told.push('no image') };
    const { at } = await openStoredState(GENESIS, again, { log, dataDir });
    assert.deepEqual(leavesOf(at), leavesOf(both.chain.at));
    const clock = { ms: 0, monotonicMs: () => clock.ms };
    const needs = { store: again, dataDir, executor: { at }, clock, log };
    if (again.changes.count !== undefined) await compareLeaves(needs, told);
    const keeper = new ImageKeeper(needs, leastBytes);
    keeper.final();
    await keeper.work;
    return { at, told, keeper, clock, changes: again.changes };
  }
  return { both, kv, path, start };
}

test('the same state, with periods that came and went since, and the chain goes on', async (t) => {
  const { both, start } = await imaged(t, 90n, 20n);
  const { at, told, changes } = await start();
  assert.deepEqual([told, changes.count], [[], both.whole.store.changes.count]);
  both.chain.at = at;
  for (let p = 111n; p < 115n; p++) await both.period(p);
  await openStoredState(GENESIS, both.whole.store, { log: console });
});

test('an image that is damaged or cut short is replaced', async (t) => {
  const { path, start } = await imaged(t);
  const spoilers = [0, 8, 100, 2000, -40, -1].flatMap((at) => [
    (bytes: Uint8Array) => bytes.subarray(0, at),
    (bytes: Uint8Array) => bytes.map((b, i) => (i === at || i === bytes.length + at ? b ^ 64 : b)),
  ]);
  for (const spoil of spoilers) {
    writeFileSync(path, spoil(readFileSync(path)));
    assert.deepEqual((await start()).told, ['all leaves']);
  }
  assert.deepEqual((await start()).told, []);
});

test('so is one that an older program has left behind; a small state gets none', async (t) => {
  const { both, kv, path, start } = await imaged(t);
  both.whole.store.changes.count = undefined;
  await both.period(5n);
  assert.deepEqual((await start(2 ** 20)).told, ['all leaves']);
  assert.deepEqual([existsSync(path), kv.get(heightKey(SPACE.changes, 6n))], [false, undefined]);
});

test('reliability D17: a leaf written since the image is missed at the start', async (t) => {
  const { both, kv, start } = await imaged(t);
  await kv.write([{ key: leafKey(BALANCES.kind, both.chain.id(person('ann'))) }]);
  await assert.rejects(start(), DAMAGED);
});

for (const fault of ['rotten', 'missing', 'another'])
  test(`reliability D17: an older leaf that is ${fault} is repaired after it`, async (t) => {
    const { kv, start } = await imaged(t);
    const key = leafKey(KEYS.kind, person('ann').key);
    if (fault === 'rotten') kv.rot(key, 12);
    else await kv.write([fault === 'missing' ? { key } : seal(key, 1n, Uint8Array.of(1))]);
    assert.deepEqual((await start()).told, ['1 repaired']);
    await openStoredState(GENESIS, new BlockStore(kv, assert.fail), { log: console });
  });

test('reliability D31: a stray leaf is deleted, and a failing repair is reported', async (t) => {
  const { kv, start } = await imaged(t);
  const key = leafKey(KEYS.kind, person('nobody').key);
  await kv.write([seal(key, 1n, Uint8Array.of(1))]);
  const write = kv.write;
  kv.write = async () => undefined;
  assert.deepEqual((await start()).told, ['damage']);
  kv.write = write;
  assert.deepEqual([(await start()).told, kv.get(key)], [['1 repaired'], undefined]);
});

test('reliability D31: a leaf that is damaged in memory is not written to the store', async (t) => {
  const { both, kv } = await imaged(t);
  const { key } = person('ann');
  const stored = kv.get(leafKey(KEYS.kind, key));
  const value = findLeaf(both.chain.at.tree, treePath(KEYS.kind, key))?.value ?? assert.fail();
  value.set([(value.at(-1) ?? 0) ^ 1], value.length - 1);
  const told: string[] = [];
  await compareLeaves({ store: both.whole.store, executor: both.chain }, told);
  assert.deepEqual([told, kv.get(leafKey(KEYS.kind, key))], [['damage'], stored]);
});

for (const isWhole of [true, false])
  test(`leaves are compared in short reads between blocks, whole: ${isWhole}`, async (t) => {
    const { both, kv } = await imaged(t, 100n, 1n);
    if (!isWhole) await kv.write([{ key: leafKey(KEYS.kind, person('ann').key) }]);
    const pages = kv.pages.bind(kv);
    let [period, reads] = [102n, 0];
    kv.pages = async function* (range) {
      yield* pages(range);
      if (range.from[0] !== SPACE.state) return;
      reads += 1;
      for (let i = 0; i < 5; i++) await both.period(period++);
    };
    const told: string[] = [];
    await compareLeaves({ store: both.whole.store, executor: both.chain }, told);
    assert.deepEqual(told, isWhole ? [] : ['1 repaired']);
    assert.ok(reads > 2, `${reads} reads`);
  });

test('a new one after enough writes and a pause; a failure is only told', async (t) => {
  const { kv, path, start } = await imaged(t);
  const { keeper, changes, clock, told } = await start();
  const after = async (writes: number) => {
    changes.count = writes;
    keeper.final();
    await keeper.work;
    return changes.count;
  };
  const due = writesFor(0);
  assert.deepEqual([await after(due - 1), await after(due), await after(due)], [due - 1, 0, due]);
  assert.equal(kv.get(heightKey(SPACE.changes, 8n)), undefined);
  clock.ms += 3_600_000;
  mkdirSync(`${path}.part`);
  assert.deepEqual([await after(due), told, existsSync(path)], [undefined, ['no image'], false]);
});

test('stopped or killed while it writes one, a node starts from an image', async (t) => {
  const { both, kv, path, start } = await imaged(t);
  const [{ keeper, changes }, old] = [await start(), readFileSync(path)];
  changes.count = writesFor(0);
  keeper.final();
  await keeper.stop();
  assert.deepEqual(readFileSync(path), old);
  writeFileSync(`${path}.part`, old.subarray(0, 100));
  assert.deepEqual((await start()).told, []);
  assert.ok(!existsSync(`${path}.part`), 'it would hold the space that the next one needs');
  // The new one has its name, and the notes for the old one are still there.
  const elsewhere = new BlockStore(kv.copy(), () => undefined);
  await saveImage({ store: elsewhere, dataDir: dirname(dirname(path)) }, both.chain.at);
  assert.deepEqual((await start()).told, []);
});

test('a node of a network makes an image, starts from it, and goes on', async (t) => {
  const cluster = new Cluster({ validators: 1 });
  t.after(() => cluster.close());
  for (const name of ['centre', 'standby']) await cluster.start(name);
  (await cluster.start('v1')).store.changes.count = writesFor(0);
  assert.ok(await cluster.until(() => existsSync(imageIn(join(cluster.dir, 'v1')))));
  assert.ok(await cluster.reach(cluster.height('v1') + 1n));
  await cluster.stop('v1');
  const { store, storeWatch } = await cluster.start('v1');
  assert.ok(await cluster.reach(cluster.height('v1') + 1n));
  assert.ok((store.changes.count ?? 0) > 0);
  assert.equal(storeWatch.damage, undefined);
});
