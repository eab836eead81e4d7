// A statement of archived days opens no bundle. A real node builds the index of a signed chain,
// and the tests then ask copies of its store.
import assert from 'node:assert/strict';
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { after, before, type TestContext, test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { buildStatement } from '../../bills/src/statement/build.js';
import { checkStatement } from '../../bills/src/statement/check.js';
import { knownGenesis } from '../../bills/src/statement/known.js';
import { localText } from '../../bills/src/statement/span.js';
import { present } from '../../core/src/assert.js';
import { fromHex, readU64be } from '../../core/src/bytes.js';
import { type AccountId, printAccount } from '../../core/src/ids.js';
import { CHAIN_DAY_MS, DAY_MS } from '../../core/src/time.js';
import { clientOf } from '../../rpc/test/methods/statements.js';
import { type Genesis, readGenesis } from '../../state/src/genesis/genesis.js';
import { BillIndexer } from '../src/billIndex/indexer.js';
import { type CommitNeeds, Committer } from '../src/engine/commit.js';
import { Executor } from '../src/engine/executor.js';
import type { NodeParts } from '../src/parts.js';
import { type ViewOptions, viewOf } from '../src/query/nodeView.js';
import { openStoredState } from '../src/start.js';
import { archiveSome } from '../src/store/archiving.js';
import { SPACE, type Space } from '../src/store/keys.js';
import { openStore } from '../src/store/open.js';
import { openLevel } from '../src/store/level.js';
import { pruneBelow } from '../src/store/prune.js';
import { withStore } from '../src/store/stopped.js';
import { dropBills, dropEvents } from './pruned.js';
import type { BlockStore } from '../src/store/store.js';

// The index follows the hours of the machine's zone.
process.env.TZ = 'UTC';
const root = mkdtempSync(join(tmpdir(), 'busbar-bills-'));
const centre = join(root, 'centre');
let chain: { height: number; startMs: number; endMs: number; accounts: string[] };
let genesis: Genesis;

const locate = (path: string): string => fileURLToPath(new URL(path, import.meta.url));
const readJson = (name: string) => JSON.parse(readFileSync(join(root, name), 'utf8'));

/** The node builds no index on a nearly full disk. */
const EMPTY_DISK = `
  import fs from 'node:fs';
  import { syncBuiltinESMExports } from 'node:module';
  const { statfsSync } = fs;
  fs.statfsSync = (...given) => {
    const found = statfsSync(...given);
    const blocks = given[1]?.bigint ? 2n ** 32n : 2 ** 32;
    return { ...found, blocks, bavail: blocks };
  };
  syncBuiltinESMExports();`;

async function runUntilIndexed(): Promise<void> {
  const files = [
    '--config',
    join(centre, 'node.toml'),
    '--password-file',
    join(centre, 'password'),
  ];
  const preload = `--import=data:text/javascript,${encodeURIComponent(EMPTY_DISK)}`;
  const args = [preload, locate('../../../bin/busbar.js'), 'start', ...files];
  const node = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'inherit'] });
  const awaited = new Set(['node is up', 'the bill index is complete']);
  createInterface({ input: node.stdout }).on('line', (line) => {
    for (const message of awaited) if (line.includes(message)) awaited.delete(message);
    const hasFailed = /indexing bills stopped|bill index waits/.test(line);
    if ((awaited.size === 0 || hasFailed) && !node.killed) node.kill('SIGTERM');
  });
  await once(node, 'close');
  assert.deepEqual([...awaited], []);
}

before(async () => {
  const size = ['--dir', root, '--homes', '6', '--days', '3'];
  await promisify(execFile)(process.execPath, [locate('../../tools/bench/chain.js'), ...size]);
  chain = readJson('chain.json');
  genesis = readGenesis(readJson('genesis.json'));
  const store = await openStore(join(centre, 'data'), assert.fail);
  while ((await archiveSome(store, { keepMs: CHAIN_DAY_MS })) > 0);
  await store.close();
  await runUntilIndexed();
});
after(() => rmSync(root, { recursive: true }));

function copyData(): string {
  const dataDir = mkdtempSync(join(root, 'data-'));
  cpSync(join(centre, 'data'), dataDir, { recursive: true });
  return dataDir;
}

/** The readers of a node, whose index is loaded by the first call of `index`. */
async function openReader(t: TestContext, dataDir = copyData(), minFreeBytes = 0) {
  const store = await openStore(dataDir, assert.fail);
  t.after(() => store.close());
  const stored = await openStoredState(genesis, store, { log: console });
  const executor = new Executor(stored.at, { verify: () => true });
  executor.rememberTip(present(stored.tip, 'a tip'));
  const committer = new Committer({ store, executor } as CommitNeeds);
  const options = { genesis, dataDir, clock: {} };
  const parts = { store, executor, committer, upgrades: {}, options };
  const client = clientOf(viewOf(parts as NodeParts, {} as ViewOptions));
  const warnings: string[] = [];
  const indexer = new BillIndexer({
    dataDir,
    minFreeBytes,
    store,
    genesis,
    bills: committer.bills,
    findChain: () => executor.at.chain,
    timers: { after: () => assert.fail('the test takes each step') },
    log: { info: () => undefined, warn: (_, message) => warnings.push(message) },
  });
  const reads = t.mock.method(store.archive, 'part');
  const account = printAccount(fromHex(chain.accounts[1] ?? '') as AccountId);
  return {
    store,
    warnings,
    async index(): Promise<void> {
      while (await indexer.indexSome());
    },
    indexOne: () => indexer.indexSome(0),
    /** Counts the reads of the archive since it was last called. */
    countReads(): number {
      const count = reads.mock.calls.filter((call) => call.arguments[0] < store.archive.end).length;
      reads.mock.resetCalls();
      return count;
    },
    build(zone: string, [first, last] = [0, 1], withBalance = false) {
      const findDay = (day = 0): string =>
        localText(zone, chain.startMs + day * DAY_MS).slice(0, 10);
      const span = { from: findDay(first), to: findDay(last), zone };
      return buildStatement(client, { account, span, withNeighbours: true, withBalance });
    },
  };
}

async function listHeights(store: BlockStore, space: Space): Promise<bigint[]> {
  const heights = [];
  for await (const { key } of store.bills.list(space)) heights.push(readU64be(key, 1));
  return heights;
}

test('consensus 8.2k: an old statement is the same without reading the archive', async (t) => {
  const [slow, fast] = [await openReader(t), await openReader(t)];
  await fast.index();
  assert.equal(fast.countReads(), 0, 'the index resumes where the node has left it');
  assert.deepEqual(fast.warnings, []);
  const spans = [
    ['Europe/Berlin', [0, 1]],
    ['America/Los_Angeles', [1, 1]],
  ] as const;
  for (const [zone, [first, last]] of spans) {
    const statement = await fast.build(zone, [first, last]);
    assert.equal(fast.countReads(), 0);
    assert.deepEqual(statement, await slow.build(zone, [first, last]));
    assert.ok(slow.countReads() > 100);
    assert.ok(statement.neighbours.length > 0);
    const known = knownGenesis(genesis, BigInt(chain.endMs + DAY_MS));
    assert.deepEqual(checkStatement(statement, known).faults, []);
  }
  const withBalance = await fast.build('Europe/Berlin', [1, 1], true);
  assert.equal(fast.countReads(), 0, 'a day without a top-up, payout or transfer stays packed');
  assert.equal(Number(withBalance.balance?.other), 0);
  // Its days begin in the middle of an hour, so only their ends come from the archive.
  assert.deepEqual(await fast.build('Asia/Kolkata'), await slow.build('Asia/Kolkata'));
  assert.ok(fast.countReads() < slow.countReads() / 10);
});

test('a lost record is damage, and not a household without entries', async (t) => {
  const wanted = await (await openReader(t)).build('UTC');
  for (const name of ['billPlaces', 'billTrades', 'billAccountNumber', 'billAccount'] as const) {
    const reader = await openReader(t);
    const lost = [];
    for await (const { key } of reader.store.bills.list(SPACE[name])) lost.push({ key });
    await reader.store.bills.write(lost, { sync: false });
    await reader.indexOne();
    assert.deepEqual(await reader.build('UTC'), wanted, name);
    await reader.indexOne();
    assert.deepEqual(reader.warnings, ['the bill index is damaged; building it again'], name);
  }
});

test('a record that is lost while the node runs changes no answer', async (t) => {
  const wanted = await (await openReader(t)).build('UTC');
  const reader = await openReader(t);
  await reader.indexOne();
  const lost = [];
  for await (const { key } of reader.store.bills.list(SPACE.billAccountNumber)) lost.push({ key });
  await reader.store.bills.write(lost, { sync: false });
  assert.deepEqual(await reader.build('UTC'), wanted);
});

test('a nearly full disk keeps the index from being built', async (t) => {
  const reader = await openReader(t, copyData(), Number.POSITIVE_INFINITY);
  await reader.store.bills.clear();
  await reader.index();
  await reader.index();
  assert.deepEqual(await listHeights(reader.store, SPACE.billExcerpt), []);
  assert.deepEqual(reader.warnings, ['the bill index waits for disk space']);
});

test('consensus 8.2e: the index of a pruned store lacks only what the store lacks', async (t) => {
  const dataDir = copyData();
  const end = await withStore(dataDir, async (store) => {
    await pruneBelow(store, genesis.chainId, store.archive.end);
    return store.archive.end;
  });
  const findLowest = async (store: BlockStore, space: Space): Promise<bigint> =>
    (await listHeights(store, space))[0] ?? BigInt(chain.height);

  const kv = await openLevel(join(dataDir, 'store'));
  await dropEvents(kv, end).finally(() => kv.close());
  await withStore(dataDir, (store) => store.bills.trim());
  const first = await openReader(t, dataDir);
  const eventsFrom = first.store.retention.findFirst('events');
  assert.ok(eventsFrom > 1n && (await findLowest(first.store, SPACE.billTrades)) >= eventsFrom);
  await first.index();
  const statement = await first.build('UTC');
  assert.deepEqual(statement.neighbours, []);
  assert.ok(statement.proof.marks.length > 0);
  await first.store.close();

  await withStore(dataDir, (store) => dropBills(store).then(() => store.bills.trim()));
  const second = await openReader(t, dataDir);
  const billsFrom = second.store.retention.findFirst('bills');
  for (const space of [SPACE.billPlaces, SPACE.billExcerpt])
    assert.ok(billsFrom > 1n && (await findLowest(second.store, space)) >= billsFrom);
  await second.index();
  await assert.rejects(second.build('UTC', [1, 1]), { code: 'HISTORY_PRUNED' });
});
