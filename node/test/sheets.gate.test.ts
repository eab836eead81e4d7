// Decision 0049 on real LevelDB: rows survive restarts, checkpoints, snapshots and pruning; old
// pages leave memory; and a page that is missing or altered never gives another result.
import assert from 'node:assert/strict';
import {
  appendFileSync,
  cpSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test, type TestContext } from 'node:test';
import type { PeriodIndex } from '../../core/src/amount.js';
import { present } from '../../core/src/assert.js';
import type { Block } from '../../core/src/block.js';
import { concatBytes, u32be } from '../../core/src/bytes.js';
import { PROOF_HEIGHTS } from '../../core/src/limits.js';
import { decodeTx, type Tx } from '../../core/src/tx.js';
import { periodGroup, SETTLEMENTS } from '../../state/src/schema.js';
import type { Sheet } from '../../state/src/sheets/sheet.js';
import type { AnyTable } from '../../state/src/table.js';
import {
  HOUR,
  PERIOD,
  person,
  QUICK,
  readOnce,
  TestChain,
  testGenesis,
} from '../../state/test/harness.js';
import { readingOf, transferOf } from '../../state/test/trade.js';
import { installFastCrypto } from '../../state/test/whole/fastCrypto.js';
import { encodeTrailer, loadState, readTrailer } from '../src/faults/replayFile.js';
import { saveImage } from '../src/image/image.js';
import { decodeHead, encodeHead } from '../src/snapshot/form.js';
import { loadSnapshot } from '../src/snapshot/load.js';
import { saveSnapshot } from '../src/snapshot/save.js';
import { readSealed, seal } from '../src/store/envelope.js';
import { rangeOf, SPACE, type Space } from '../src/store/keys.js';
import type { Kv, KvWrite } from '../src/store/kv.js';
import { openLevel } from '../src/store/level.js';
import { decodePage, encodeColumns } from '../src/store/pageFormat.js';
import { startPageWatch } from '../src/store/pageWatch.js';
import { pruneBelow } from '../src/store/prune.js';
import { formatIndexKey, formatPageKey } from '../src/store/sheetRecords.js';
import { BlockStore } from '../src/store/store.js';
import { MemoryKv } from './memoryStore.js';
import { listRows, SheetNode } from './sheetNode.js';

installFastCrypto();
const root = mkdtempSync(join(tmpdir(), 'busbar-sheets-'));
after(() => rmSync(root, { recursive: true }));

/** Two pages of homes. The last one misses readings, and its late one corrects settled periods. */
const HOMES = Array.from({ length: 130 }, (_, i) => `home ${i}`);
const LATE = 'home 129';
const SPOT = {
  id: 'spot',
  mechanism: 'call',
  params: { feedIn: '0.08', retail: '0.30', correctionDays: 1 },
  offsets: { close: 300_000, clear: 600_000, pay: 780_000 },
};
const FILE = testGenesis(HOMES, { markets: [SPOT], layout: 'sheets' });
const genesis = readOnce(FILE);
const DAMAGED = { code: 'STORE_DAMAGED' };
const CORRECTED = { market: 'spot', period: 1n as PeriodIndex };

/** Made by a chain that has no store. */
function makeHistory() {
  const chain = new TestChain(FILE, QUICK);
  const add = (blocks: Block[], timeMs: bigint, txs: readonly Tx[] = []): Block => {
    const { block, refused } = chain.block(timeMs, txs);
    assert.deepEqual(refused, []);
    blocks.push(block);
    return block;
  };
  const read = (home: string, period: bigint): Tx =>
    readingOf(chain, home, { end: period * PERIOD, imp: period * 100n, exp: 0n });
  const [settled, correcting, expiring]: [Block[], Block[], Block[]] = [[], [], []];
  for (let period = 1n; period <= 4n; period++) {
    const homes = [...HOMES.slice(0, 3), 'home 128', ...(period === 1n ? [LATE] : [])];
    add(
      settled,
      period * PERIOD,
      homes.map((home) => read(home, period)),
    );
    add(settled, period * PERIOD + 600_000n);
  }
  const settledRows = listRows(chain.at);
  add(correcting, 5n * PERIOD, [readingOf(chain, LATE, { end: 5n * PERIOD, imp: 3000n, exp: 0n })]);
  add(correcting, 5n * PERIOD + 600_000n);
  add(correcting, 6n * PERIOD);
  const correctedRows = listRows(chain.at);
  assert.notDeepEqual(correctedRows, settledRows);
  const to = chain.id(person(LATE));
  const day = 3n * 24n * HOUR;
  add(expiring, day);
  add(expiring, day + 1n, [transferOf(chain, { from: person('home 0'), to, amount: 1n })]);
  for (let i = 1n; i <= PROOF_HEIGHTS + 4; i++) add(expiring, day + 3n * HOUR + i * 10_000n);
  const late = { kind: SETTLEMENTS.kind, key: SETTLEMENTS.keyBytes({ ...CORRECTED, account: to }) };
  return {
    settled,
    settledRows,
    correcting,
    correctedRows,
    expiring,
    late,
    lateId: to,
    end: chain.at,
  };
}
const history = makeHistory();

async function openNode(t: TestContext, dataDir = mkdtempSync(join(root, 'node-'))) {
  mkdirSync(join(dataDir, 'store'), { recursive: true });
  const kv = await openLevel(join(dataDir, 'store'));
  t.after(() => kv.close());
  return SheetNode.start({ genesis, kv, dataDir });
}

async function commitAll(node: SheetNode, blocks: readonly Block[]): Promise<SheetNode> {
  for (const block of blocks) await node.commit(block);
  return node;
}

const openSettled = async (t: TestContext) => commitAll(await openNode(t), history.settled);

const findSettled = ({ sheets }: SheetNode, period = CORRECTED): Sheet =>
  present(sheets.listSheets(SETTLEMENTS as AnyTable, periodGroup(period))[0], 'a sheet');

async function countRecords(kv: Kv, space: Space, prefix?: Uint8Array): Promise<number> {
  let count = 0;
  for await (const page of kv.pages(rangeOf(space, prefix))) count += page.length;
  return count;
}

test('a restart at every height gives the same rows, also from a state checkpoint', async (t) => {
  let node = await openNode(t);
  const { dataDir = '' } = node.options;
  for (const [i, block] of [...history.settled, ...history.correcting].entries()) {
    await node.commit(block);
    if (i === 5) await saveImage({ store: node.store, dataDir }, node.executor.at);
    node = await SheetNode.start(node.options);
    assert.equal(node.store.changes.count !== undefined, i >= 5, 'it starts from the checkpoint');
    // Reading a row checks it against the root in the block's header.
    const rows = listRows(node.executor.at);
    if (block === history.settled.at(-1)) assert.deepEqual(rows, history.settledRows);
  }
  assert.deepEqual(listRows(node.executor.at), history.correctedRows);
});

test('pages of a settled period leave memory, and a correction reads them back', async (t) => {
  const node = await openSettled(t);
  const sheet = findSettled(node);
  const { root: before } = sheet.leaf;
  assert.deepEqual([...sheet.listLoaded()], []);
  assert.ok((await countRecords(node.options.kv, SPACE.rowLog)) <= 2, 'the log stays short');
  await commitAll(node, history.correcting);
  assert.notDeepEqual(sheet.leaf.root, before);
  assert.deepEqual(listRows(node.executor.at), history.correctedRows);
});

type Damage = (kv: Kv, serial: number) => KvWrite;
const DAMAGES: Readonly<Record<string, Damage>> = {
  'a missing page': (_, serial) => ({ key: formatPageKey(serial, 1) }),
  'a missing index': (_, serial) => ({ key: formatIndexKey(serial) }),
  'a wrong checksum': (_, serial) => ({ key: formatPageKey(serial, 1), value: new Uint8Array(40) }),
  'a page that does not decode': (_, serial) =>
    seal(formatPageKey(serial, 1), 1n, Uint8Array.of(1, 0, 0, 0, 1, 255)),
  'an altered row'(kv, serial) {
    const key = formatPageKey(serial, 1);
    const rows = present(decodePage(present(readSealed(kv, key), 'a page').payload, 1), 'rows');
    return seal(
      key,
      1n,
      encodeColumns({ ...rows, bytes: rows.bytes.map((b, i) => (i ? b : b ^ 1)) }),
    );
  },
};

test('damage stops the node that needs the page, and parks nothing', async (t) => {
  const { options } = await openSettled(t);
  const { kv } = options;
  for (const [name, damage] of Object.entries(DAMAGES)) {
    // The same records in memory, so that each damage meets the same store.
    const copy = new MemoryKv();
    const all = { from: Uint8Array.of(0), to: Uint8Array.of(255) };
    for await (const page of kv.pages(all))
      await copy.write(page.map(([key, value]) => ({ key, value: new Uint8Array(value) })));
    const node = await SheetNode.start({ genesis, kv: copy });
    await copy.write([damage(copy, findSettled(node).leaf.serial)]);
    assert.throws(() => node.checkPages(), DAMAGED, name);
    await assert.rejects(saveSnapshot(node.store, join(root, 'damaged')), DAMAGED, name);
    assert.equal(node.fatal.length, 0, 'a check does not stop the node');

    assert.throws(() => node.prove(history.settled.at(-1) as Block, history.late), DAMAGED, name);
    assert.equal(node.fatal.length, 1, 'a proof does');
    await assert.rejects(commitAll(node, history.correcting), DAMAGED, name);
    const next = history.correcting.find(
      ({ head }) => head.height > node.executor.at.parent.height,
    );
    const { time: timeMs, proposer } = present(next, 'a block that needs the page').head;
    const candidates = next?.txs.flatMap((bytes) => decodeTx(genesis.chainId, bytes) ?? []) ?? [];
    const wish = { round: 0, timeMs, proposer, parentCertificate: new Uint8Array(0), candidates };
    assert.throws(() => node.executor.build(wish), DAMAGED, name);
    assert.equal(node.fatal.length, 3);
  }
});

test('a start refuses a store that lacks a page below the log', async (t) => {
  const node = await commitAll(await openSettled(t), history.correcting.slice(0, 1));
  const { kv } = node.options;
  const [logged] = [...node.sheets.residency.unstored].filter(
    ([, { sheet }]) => sheet.leaf.rows > 128,
  );
  const [page, { sheet }] = present(logged, 'a stored page with rows in the log');
  await kv.write([{ key: formatPageKey(sheet.leaf.serial, page.number) }], false);
  await assert.rejects(SheetNode.start(node.options), DAMAGED);
});

test('the watch finds a missing page in the background, while blocks go on', async (t) => {
  const node = await openNode(t);
  const waiting: (() => void)[] = [];
  const found: Error[] = [];
  const timers = {
    after(_: number, fire: () => void) {
      waiting.push(fire);
      return () => undefined;
    },
  };
  startPageWatch({ ...node, timers, onDamage: (error) => found.push(error) });
  const fire = (times: number): void => {
    for (let i = 0; i < times; i++) waiting.pop()?.();
  };
  for (const block of history.settled) {
    const stored = node.commit(block);
    fire(5);
    await stored;
    fire(6);
  }
  fire(200);
  assert.equal(found.length, 0);
  await node.options.kv.write([{ key: formatPageKey(findSettled(node).leaf.serial, 1) }], false);
  fire(200);
  assert.match(found.join(), /page 1 of sheet \d+ is missing or damaged$/);
  // It goes on, because the backup's check may repair the page.
  assert.deepEqual([waiting.length, node.fatal], [1, []]);
});

test('an expired sheet stays provable for the recent heights, and is then deleted', async (t) => {
  let node = await commitAll(await openSettled(t), history.correcting);
  const { kv } = node.options;
  // No step reads or writes this period again, so its pages are in the store alone.
  const period = { market: 'spot', period: 0n as PeriodIndex };
  const { serial } = findSettled(node, period).leaf;
  const key = {
    ...history.late,
    key: SETTLEMENTS.keyBytes({ ...period, account: history.lateId }),
  };
  let last = history.correcting.at(-1) as Block;
  for (const block of history.expiring) {
    await node.commit(block);
    if (node.sheets.bySerial.has(serial)) last = block;
    if (block.head.height !== last.head.height + BigInt(PROOF_HEIGHTS - 1)) continue;
    assert.ok(node.prove(last, key));
    assert.equal(node.prove(block, key), undefined);
    node = await SheetNode.start(node.options);
  }
  for (const space of [SPACE.sheetPage, SPACE.sheetIndex])
    assert.equal(await countRecords(kv, space, u32be(serial)), 0);
  assert.equal(await countRecords(kv, SPACE.sheetRemoved), 0);
  assert.deepEqual(listRows(node.executor.at), listRows(history.end));
});

test('a pruned store and a copy of its files keep every page', async (t) => {
  const node = await openSettled(t);
  await pruneBelow(node.store, genesis.chainId, node.store.tip()?.height ?? 0n);
  assert.equal(node.store.block(1n), undefined);
  await node.store.compact(true);
  const copy = join(root, 'copy');
  cpSync(node.options.dataDir as string, copy, {
    recursive: true,
    filter: (name) => !name.endsWith('LOCK'),
  });
  const restored = await openNode(t, copy);
  restored.checkPages();
  await commitAll(restored, history.correcting);
});

const load = (file: string, store: BlockStore) =>
  loadSnapshot(file, store, { genesis, believe: () => undefined });

test('a snapshot has the rows of its block, whatever is stored while it is saved', async (t) => {
  const { settled, correcting, expiring } = history;
  const node = await openSettled(t);
  const { store } = node;
  const [file, { stateNow }] = [join(root, 'steady'), store];
  store.stateNow = async (some) => {
    store.stateNow = stateNow;
    const now = await store.stateNow(some);
    await commitAll(node, [...correcting, ...expiring]);
    return now;
  };
  const saved = await saveSnapshot(store, file);
  assert.deepEqual(
    [saved.height, saved.bytes],
    [BigInt(settled.length), readFileSync(file).length],
  );
  const empty = await openNode(t);
  await load(file, empty.store);
  const joined = await SheetNode.start(empty.options);
  assert.deepEqual(listRows(joined.executor.at), history.settledRows);
  await commitAll(joined, correcting);

  appendFileSync(file, encodeTrailer({ genesis: '', timeMs: '0', program: '1' }));
  const replayed = loadState(file, readTrailer(file).snapshotBytes, genesis);
  assert.deepEqual(listRows(replayed), history.settledRows, 'a replay file has them too');
});

test('a snapshot with altered, missing or surplus sheets is refused', async (t) => {
  const file = join(root, 'altered');
  await saveSnapshot((await commitAll(await openNode(t), history.settled.slice(0, 2))).store, file);
  const good = readFileSync(file);
  const end = good.length - 4 - good.readUInt32BE(good.length - 4);
  const head = present(decodeHead(good.subarray(end, -4)), 'a head');
  const start = end - Number(head.sheetBytes);
  const assertRefused = async (sheets: Uint8Array | undefined, message: RegExp): Promise<void> => {
    const bytes = encodeHead({ ...head, sheetBytes: sheets && BigInt(sheets.length) });
    const body = concatBytes(good.subarray(0, start), sheets ?? new Uint8Array(0));
    writeFileSync(file, concatBytes(body, bytes, u32be(bytes.length)));
    const store = new BlockStore(new MemoryKv(), assert.fail);
    await assert.rejects(load(file, store), { code: 'BAD_PROOF', message });
    assert.equal(store.tip(), undefined);
  };
  const sheets = new Uint8Array(good.subarray(start, end));
  // The length and a root of the first index, then the length, form, count and rows of its page.
  const page = 4 + good.readUInt32BE(start);
  for (const at of [0, 3, 40, page, page + 3, page + 4, page + 8, page + 400])
    await assertRefused(
      sheets.map((byte, i) => (i === at ? byte ^ 4 : byte)),
      /sheet \d+ is damaged/,
    );
  await assertRefused(sheets.subarray(0, -1), /sheet \d+ is damaged/);
  await assertRefused(new Uint8Array(0), /sheet \d+ is damaged/);
  await assertRefused(concatBytes(sheets, u32be(0)), /the end of the sheets/);
  await assertRefused(undefined, /the list of parts/);
});
