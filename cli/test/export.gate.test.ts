// `busbar export --parquet` against a node behind a real server. The files are read back with
// hyparquet and compared with the node's running totals.
import assert from 'node:assert/strict';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { asyncBufferFromFile, parquetReadObjects } from 'hyparquet';
import { ProtocolError } from '../../core/src/errors.js';
import { EVENT_PAGE_LINES } from '../../core/src/limits.js';
import { backOf, TOTAL_NAMES } from '../../core/src/totals.js';
import { openClient } from '../../operator/src/connection/client.js';
import { retryWhenBusy } from '../../operator/src/connection/retryWhenBusy.js';
import { exportParquet } from '../../operator/src/export/exportParquet.js';
import { lockFolder } from '../../operator/src/export/folder.js';
import { TABLE_NAMES, TABLES } from '../../operator/src/export/tables.js';
import { chooseFormat, PERIOD, testGenesis } from '../../state/test/harness.js';
import { readingOf } from '../../state/test/trade.js';
import * as command from '../src/commands/export.js';
import { community, trade } from './community.js';
import { HOME_TOKEN, REGULATOR_TOKEN, TestNode } from './testNode.js';

type Rows = readonly Record<string, unknown>[];

const listFiles = (dir: string): string[] =>
  readdirSync(dir, { recursive: true, encoding: 'utf8' })
    .filter((name) => /part-/.test(name))
    .sort();

async function readTable(dir: string, table: string): Promise<Rows> {
  const rows: Record<string, unknown>[] = [];
  for (const name of listFiles(dir).filter((one) => one.startsWith(table))) {
    const file = await asyncBufferFromFile(join(dir, name));
    const month = /month=([\d-]+)/.exec(name)?.[1];
    for (const row of await parquetReadObjects({ file })) rows.push({ month, ...row });
  }
  return rows;
}

const readTables = (dir: string) => Promise.all(TABLE_NAMES.map((name) => readTable(dir, name)));
const sum = (rows: Rows, column: string): bigint =>
  rows.reduce((total, row) => total + (row[column] as bigint), 0n);
const pick = (rows: Rows, ...columns: string[]) => rows.map((row) => columns.map((c) => row[c]));

/** Period 4 is the first of February in UTC. */
const START_MS = Date.UTC(2026, 0, 31, 23);

async function startMetered(t: TestContext, more: object = {}) {
  const params = { feedIn: '0.08', retail: '0.30' };
  const genesis = {
    ...testGenesis(['roof', 'flat']),
    clock: { wallStartMs: START_MS, chainStartMs: 0, rate: 1 },
    markets: [{ id: 'spot', mechanism: 'metered', params }],
    ...more,
  };
  const node = await TestNode.start({ genesis, modules: [command], keys: [] });
  t.after(() => node.stop());
  const settle = (...ends: bigint[]): void => {
    for (const end of ends) {
      node.view.block(end * PERIOD + 1000n, [
        readingOf(node.view.test, 'roof', { end: end * PERIOD, imp: 0n, exp: 700n * end }),
        readingOf(node.view.test, 'flat', { end: end * PERIOD, imp: 500n * end, exp: 0n }),
      ]);
      for (const laterMs of [300_000n, 600_000n]) node.view.block(end * PERIOD + laterMs);
    }
  };
  return { node, settle, dir: node.file('out') };
}

test('bills add up to the running totals, and a correction counts once', async (t) => {
  const { node, run } = await community(t, [command], { modules: { penalty: true } });
  const dir = node.file('out');
  trade(run);
  await node.json('export', '--parquet', dir, '--zone', 'UTC');
  run.correct('shade', 4n, { imp: -10_000n });
  await node.json('export', '--parquet', dir);

  const [trades = [], readings = [], bills = []] = await readTables(dir);
  const [sun, shade] = [node.idOf('sun'), node.idOf('shade')];
  assert.deepEqual(pick(trades, 'period', 'seller', 'buyer', 'energy_wh'), [
    [1n, sun, shade, 100_000n],
    [4n, sun, shade, 50_000n],
  ]);
  assert.ok(readings.some((row) => row.account === sun && row.export_register_wh === 150_000n));
  const corrected = bills.filter(({ account, period }) => account === shade && period === 4n);
  assert.deepEqual(pick(corrected, 'kind', 'import_wh'), [
    ['settlement', 50_000n],
    ['correction', -10_000n],
  ]);
  for (const account of run.homes.map(node.idOf)) {
    const asked = { account, at: [String(10n * PERIOD)] };
    const { lines } = await openClient({ dir: node.dir }).call('account_totals', asked);
    const totals = lines[0] ?? assert.fail('a settled household');
    const own = bills.filter((row) => row.account === account);
    for (const name of TOTAL_NAMES) {
      const column = name.replace(/[A-Z]/g, '_$&').toLowerCase();
      const net = BigInt(totals[name]) - BigInt(totals[backOf(name)]);
      assert.equal(sum(own, column), net, `${name} of ${account}`);
    }
  }
});

test('rows fall in the months of the zone, with UTC timestamps', async (t) => {
  const { node, settle, dir } = await startMetered(t);
  settle(1n, 2n, 3n, 4n, 5n);
  const result = await node.json('export', '--parquet', dir, '--zone', 'UTC');
  assert.deepEqual(result.rows, { trades: 5, readings: 10, bills: 10 });
  const trades = await readTable(dir, 'trades');
  assert.deepEqual(pick(trades.slice(3), 'month', 'period_start', 'energy_wh', 'buyer_money'), [
    ['2026-01', new Date('2026-01-31T23:45Z'), 500n, 95_000n],
    ['2026-02', new Date('2026-02-01T00:00Z'), 500n, 95_000n],
  ]);
  const vienna = node.file('vienna');
  await node.json('export', '--parquet', vienna, '--zone', 'Europe/Vienna');
  assert.deepEqual(readdirSync(join(vienna, 'bills')), ['month=2026-02']);
  assert.equal(await node.refused('export', '--parquet', vienna, '--zone', 'UTC'), 'USAGE');
});

test('a run after an interrupted one gives the rows of a single run', async (t) => {
  const { node, settle, dir } = await startMetered(t);
  settle(1n, 2n);
  await node.json('export', '--parquet', dir, '--zone', 'UTC');
  const saved = readFileSync(join(dir, '_state.json'));
  settle(3n, 4n, 5n);
  await node.json('export', '--parquet', dir);
  // As if it was killed between publishing its files and saving the state, or amid a file.
  writeFileSync(join(dir, '_state.json'), saved);
  writeFileSync(join(dir, 'bills', 'month=2026-01', '.part-000003.draft'), 'PAR1');
  settle(6n);
  await node.json('export', '--parquet', dir);
  const files = listFiles(dir);
  const again = await node.json('export', '--parquet', dir);
  assert.deepEqual([again.rows, listFiles(dir)], [{ trades: 0, readings: 0, bills: 0 }, files]);

  await node.json('export', '--parquet', node.file('once'), '--zone', 'UTC');
  assert.deepEqual(await readTables(dir), await readTables(node.file('once')));
});

test('pages end inside a block, and a busy node is asked again', async (t) => {
  const { node, settle, dir } = await startMetered(t);
  settle(1n, 2n);
  await node.json('export', '--parquet', node.file('once'), '--zone', 'UTC');
  // Events of another kind fill a page after each receipt.
  const receiptsOf = node.view.receiptsOf.bind(node.view);
  const filler = Array<Uint8Array>(EVENT_PAGE_LINES).fill(Uint8Array.of(0x90, 4));
  node.view.receiptsOf = (height) =>
    receiptsOf(height)?.map((one) => ({ ...one, lines: [...one.lines, ...filler] }));
  const client = openClient({ dir: node.dir });
  let [calls, pages] = [0, 0];
  const busy = new ProtocolError('RPC_LIMIT', 'busy', { retryAfterMs: 1 });
  await exportParquet(
    retryWhenBusy({
      ...client,
      callAny: (method, params) =>
        calls++ === 2 ? Promise.reject(busy) : client.callAny(method, params),
    }),
    { dir, zone: 'UTC', onProgress: () => pages++ },
  );
  assert.ok(pages >= 6);
  assert.deepEqual(await readTables(dir), await readTables(node.file('once')));
});

test('a node without the first blocks names the height to start from', async (t) => {
  const { node, settle, dir } = await startMetered(t);
  settle(1n, 2n, 3n, 4n);
  node.view.blockBytes = () => undefined;
  node.view.prunedBelow = 7n;
  const { code, message } = await node.run(['export', '--parquet', dir, '--dir', node.dir]);
  assert.deepEqual([code, /--from-height 7$/.test(message)], ['HISTORY_PRUNED', true]);
  const { notes } = await node.json('export', '--parquet', dir, '--from-height', '7');
  assert.match(String(notes), /^2 settlements have no row/);
  const bills = await readTable(dir, 'bills');
  assert.deepEqual([bills.length, sum(bills, 'import_wh')], [2, 500n]);
  assert.equal(sum(await readTable(dir, 'trades'), 'energy_wh'), 1000n);
});

test('an export begins where the expired blocks end, and skips no later gap', async (t) => {
  const consensus = { centreRetentionDays: 400, nodeRetentionDays: 45 };
  const { node, settle, dir } = await startMetered(t, { consensus });
  settle(1n, 2n, 3n, 4n);
  node.view.firstEvents = 7n;
  const { notes } = await node.json('export', '--parquet', dir);
  assert.match(String(notes), /the tables begin with block 7 of 2026-/);
  node.view.firstEvents = node.view.tip().height;
  settle(5n);
  await node.json('export', '--parquet', dir);
  assert.equal((await readTable(dir, 'bills')).length, 4);
  settle(6n, 7n);
  node.view.firstEvents = node.view.tip().height;
  assert.equal(await node.refused('export', '--parquet', dir), 'HISTORY_PRUNED');
});

test('rules before running totals give trades and readings, and a note', async (t) => {
  const { node, settle, dir } = await startMetered(t, chooseFormat(3));
  settle(1n, 2n);
  const { rows, notes } = await node.json('export', '--parquet', dir);
  assert.deepEqual(rows, { trades: 2, readings: 4, bills: 0 });
  assert.match(String(notes), /^4 settlements have no row/);
});

test('what cannot be exported is refused with a code', async (t) => {
  const { node, settle, dir } = await startMetered(t);
  settle(1n);
  const refuse = (...more: string[]) => node.refused('export', '--parquet', dir, ...more);
  assert.equal(await refuse('--token', HOME_TOKEN), 'RPC_TOKEN');
  assert.equal(await refuse('--zone', 'Nowhere'), 'USAGE');
  assert.equal(await refuse('--from-height', '99'), 'USAGE');
  assert.equal(await refuse('--token', REGULATOR_TOKEN), undefined);
  const unlock = await lockFolder(dir);
  assert.equal(await refuse(), 'STORE_LOCKED');
  await unlock();
  assert.equal(await node.refused('export', '--parquet', node.dir), 'FILE_FORMAT');

  const fork = await startMetered(t);
  assert.equal(await fork.node.refused('export', '--parquet', dir), 'NOT_READY');
  fork.node.view.block(1n);
  fork.settle(1n);
  assert.equal(await fork.node.refused('export', '--parquet', dir), 'WRONG_CHAIN');
  const sharing = await startMetered(t, {
    accounts: [],
    markets: [{ id: 'share', mechanism: 'sharing' }],
  });
  assert.equal(await sharing.node.refused('export', '--parquet', dir), 'WRONG_MECHANISM');

  mkdirSync(node.file('damaged'));
  writeFileSync(join(node.file('damaged'), '_state.json'), '{');
  assert.equal(await node.refused('export', '--parquet', node.file('damaged')), 'FILE_FORMAT');
});

test('the manual describes every column', () => {
  const manual = readFileSync(join('docs', 'operators', 'export.md'), 'utf8');
  for (const [name] of Object.values(TABLES).flat())
    assert.ok(manual.includes(`\`${name}\``), name);
});
