// A `sharing` community of `busbar setup` whose machine has a wrong clock, on real processes.
import assert from 'node:assert/strict';
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { cp } from 'node:fs/promises';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { findBill, verifyBill } from '../../bills/src/sharing/verify.js';
import { knownGenesis } from '../../bills/src/statement/known.js';
import { findDirection, formatRows } from '../../cli/test/sharingCommunity.js';
import { DAY_MS } from '../../core/src/time.js';
import { restoreBackup } from '../../node/src/backup/restore.js';
import { loadOptions } from '../../node/src/config.js';
import { readGenesisFile } from '../../node/src/process/process.js';
import { repairChain } from '../../node/src/repair/repair.js';
import { archiveSome } from '../../node/src/store/archiving.js';
import { withStore } from '../../node/src/store/stopped.js';
import { openClient } from '../../operator/src/connection/client.js';
import { backUpCommunity } from '../src/backups/backUp.js';
import { type Attention, listAttention } from '../src/console/attention.js';
import { importData } from '../src/importing/importData.js';
import { addMember } from '../src/register/members.js';
import { savePoint } from '../src/register/points.js';
import { isDateTrusted } from '../src/register/trustedDate.js';
import { writeBills } from '../src/sharing/bills.js';
import { openBooks } from '../src/sharing/books.js';
import { closeRun } from '../src/sharing/close.js';
import { startTestConsole, type TestConsole } from './console.js';
import {
  clock,
  FAST_BLOCKS,
  folder,
  formatToday,
  Machine,
  mockTimedatectl,
  readStatus,
  runBusbar,
  setClock,
  waitForBlock,
  waitForCode,
} from './wrongClock.js';

const POINTS = ['P1', 'P2G'];
const neighbour = new Machine('neighbour');
let site: TestConsole;
/** How far the right time is ahead of the real one. */
let trueDays = 0;

before(async () => {
  site = await startTestConsole({ intervalMinutes: 60, consensus: FAST_BLOCKS });
});
after(() => site.stop());

async function readReady(): Promise<{ status: string; why?: string }> {
  const { port } = loadOptions(site.dir).rpc;
  return (await fetch(`http://127.0.0.1:${port}/ready`)).json() as never;
}

/** What the overview reports about the node, beside its question about the date. */
const listNodeAlerts = async (): Promise<readonly Attention[]> =>
  (await site.useOffice(listAttention)).filter(({ kind }) => /halted|degraded/.test(kind));

const closeDay = (day: string) =>
  site.useOffice(async ({ register, openCentre }) => {
    const rows = POINTS.map((point) => ({ day, point, kwh: { 12: '1' } }));
    const file = join(folder, `${day}.csv`);
    writeFileSync(file, formatRows(rows, 3_600_000));
    assert.deepEqual(importData(register, [file]).refused, []);
    await closeRun(register, await openCentre(), { to: day, allowNoAddress: true });
  });

/** Writes a bill of a run with a new proof, and returns its text. */
const readBill = (run: number): Promise<string> =>
  site.useOffice(async ({ register, client }) => {
    const out = join(folder, `bills-${Date.now()}`);
    const { bills } = await writeBills(await openBooks(register, client), { out, run });
    return readFileSync(bills[0]?.file ?? '', 'utf8');
  });

test('consensus 5.4a: a start in a wrong year signs, dates and deletes nothing', async () => {
  await site.halt();
  // The host is synchronised, but this process sees another time, as under faketime.
  mockTimedatectl(true, 0);
  setClock(12 * 365);
  assert.equal(await site.useOffice(({ register }) => isDateTrusted(register)), false);
  await site.start();
  await waitForCode(site.dir, 'CLOCK_UNCONFIRMED');
  assert.match((await readReady()).why ?? '', /CLOCK_UNCONFIRMED/);
  assert.match(await runBusbar(site.dir, 'why'), /busbar clock confirm/);
  assert.equal((await site.call('clock_get', {})).isUnconfirmed, true);
  assert.deepEqual(await listNodeAlerts(), []);
  await assert.rejects(site.call('bank_file_create', { kind: 'debit' }), {
    code: 'CLOCK_UNCONFIRMED',
  });
  assert.match(await runBusbar(site.dir, 'clock', 'confirm', '2001-01-01'), /clock shows/);
  const oldest = await site.useOffice(({ register }) =>
    register.get<{ ms: number }>('SELECT min(timeMs) AS ms FROM audit_log'),
  );
  assert.ok(Number(oldest?.ms) < Date.now() - 11 * 365 * DAY_MS, 'retention has not run');
  const report = await runBusbar(site.dir, 'setup', '--no-service', '--no-open');
  assert.match(report, /no block can become final yet.\n {2}! this machine's clock shows/);

  setClock(0);
  await waitForBlock(site.dir);
  assert.equal((await readReady()).status, 'ready');
});

test('consensus 5.4a: a boot in 1970 waits, and goes on by itself', async () => {
  await site.halt();
  clock.setAhead(60_000 - Date.now());
  await site.start();
  await waitForCode(site.dir, 'CHAIN_AHEAD');
  assert.deepEqual(await listNodeAlerts(), []);
  const { height } = await readStatus(site.dir);
  assert.equal((await readReady()).status, 'not ready');
  assert.match(await runBusbar(site.dir, 'why'), /1970-01-01.*continues by itself/s);
  assert.deepEqual((await readStatus(site.dir)).height, height);
  setClock(0);
  await waitForBlock(site.dir);
});

test('consensus 5.4a: a month passes unasked; more needs any one second source', async () => {
  trueDays += 31;
  setClock(trueDays);
  await waitForBlock(site.dir);
  const sources = [
    () => runBusbar(site.dir, 'clock', 'confirm', formatToday()),
    async () => {
      await site.signUp();
      await site.call('clock_confirm', { day: (await site.call('clock_get', {})).today });
    },
    () => mockTimedatectl(true, trueDays),
  ];
  for (const confirm of sources) {
    trueDays += 46;
    setClock(trueDays);
    await waitForCode(site.dir, 'CLOCK_UNCONFIRMED');
    // The operator's own programs share the machine's clock.
    await openClient({ dir: site.dir }).call('node_compareClock', { time: `${Date.now()}` });
    assert.ok(Number((await readStatus(site.dir)).time) < Date.now() - 45 * DAY_MS);
    assert.equal((await readReady()).status, 'not ready');
    await confirm();
    assert.deepEqual(await listNodeAlerts(), []);
    await waitForBlock(site.dir);
    assert.equal(await site.useOffice(({ register }) => isDateTrusted(register)), true);
  }
});

test('consensus 5.4a: a full node defers a future block, and confirms a date', async () => {
  await site.signUp();
  const { address } = await site.call('neighbours_list', {});
  const { text } = await site.call('neighbours_invite', { name: 'Neighbour', ...address });
  neighbour.setClock(trueDays);
  void neighbour.start('setup', '--join', text, '--port', '0', '--no-service');
  await neighbour.waitForLog(/now keeps a copy/);
  await waitForBlock(neighbour.dir);

  setClock(trueDays + 10);
  const { time } = await waitForCode(neighbour.dir, 'CHAIN_AHEAD');
  assert.ok(Number(time) < Date.now() - 9 * DAY_MS);
  trueDays += 10;
  neighbour.setClock(trueDays);
  await waitForBlock(neighbour.dir);
  assert.doesNotMatch(neighbour.log, /invalid|rejected/);

  trueDays += 46;
  setClock(trueDays);
  await waitForCode(site.dir, 'CLOCK_UNCONFIRMED');
  neighbour.setClock(trueDays);
  await waitForBlock(site.dir);
});

/** Archiving keeps the receipts of annulled blocks. */
async function checkArchiving(dataDir: string, height: bigint): Promise<void> {
  await withStore(dataDir, async (blocks) => {
    const read = () => [...Array(Number(height)).keys()].map((i) => blocks.receipts(BigInt(i + 1)));
    const receipts = read().map((bytes) => Buffer.from(bytes ?? []));
    const archiving = { keepMs: 0n, least: 0n, most: Number(height) };
    assert.equal(await archiveSome(blocks, archiving), Number(height));
    assert.deepEqual(
      (await blocks.archive.read(read)).map((bytes) => Buffer.from(bytes ?? [])),
      receipts,
    );
  });
}

test('consensus 5.4b: a repair keeps runs and invoices, and signs no height again', async () => {
  const [options, genesisFile] = [loadOptions(site.dir), join(site.dir, 'genesis.json')];
  const firstGenesis = readGenesisFile(genesisFile);
  const findFaults = (text: string) =>
    verifyBill(findBill(text) ?? assert.fail(), knownGenesis(firstGenesis, BigInt(Date.now())))
      .faults;
  await site.useOffice(({ register }) =>
    register.transact(() => {
      for (const [index, id] of POINTS.entries()) {
        const member = addMember(register, { name: `Member ${index + 1}` }).id;
        savePoint(register, { id, member, direction: findDirection(id) });
      }
    }),
  );
  await closeDay('2025-03-03');
  const saved = await readBill(1);
  // A jump below the limit passes, and the next run is closed with that date.
  setClock(trueDays + 40);
  await waitForBlock(site.dir);
  await closeDay('2025-03-04');
  setClock(trueDays);
  await waitForCode(site.dir, 'CHAIN_AHEAD');
  const ahead = await readBill(1);
  assert.throws(() => findFaults(ahead), { code: 'FROM_FUTURE' });
  await assert.rejects(closeDay('2025-03-05'), { code: 'CHAIN_AHEAD' });
  await assert.rejects(repairChain(options), { code: 'STORE_LOCKED' });
  const last = await readStatus(site.dir);
  await site.halt();

  assert.match(await runBusbar(site.dir, 'clock', 'repair'), /blocks \d+ to \d+ .* --today/s);
  const interrupt = (): never => assert.fail('interrupted');
  await assert.rejects(repairChain(options, { onProgress: interrupt }), /interrupted/);
  assert.equal(readGenesisFile(genesisFile).annulled, undefined);
  const { oldFolder = '', transactions = [] } = (await repairChain(options)) ?? {};
  assert.deepEqual([...new Set(transactions.map(({ code }) => code))], ['OK']);
  // The folder as a kill leaves it after the genesis file was replaced.
  const [store, work] = [join(options.dataDir, 'store'), join(options.dataDir, 'repair')];
  await cp(genesisFile, join(work, 'genesis.json'));
  renameSync(store, join(work, 'store'));
  renameSync(join(oldFolder, 'store'), store);
  assert.match(await runBusbar(site.dir, 'start'), /not repaired yet/);
  const report = await runBusbar(site.dir, 'clock', 'repair', '--today', formatToday());
  assert.ok(existsSync(join(oldFolder, 'store')), report);

  await site.start();
  await waitForBlock(site.dir);
  const client = openClient({ dir: site.dir });
  assert.equal(
    (await client.call('chain_header', { height: last.height.final })).hash,
    last.finalHash,
  );
  await closeDay('2025-03-05');
  for (const text of [saved, await readBill(1), await readBill(2), await readBill(3)])
    assert.deepEqual(findFaults(text), []);

  await neighbour.stop();
  await neighbour.start('clock', 'repair', '--blocks', /--blocks (\S+)/.exec(report)?.[1] ?? '');
  void neighbour.start('start');
  await waitForBlock(neighbour.dir);

  await site.useOffice(backUpCommunity);
  const { height: repaired } = await readStatus(site.dir);
  await site.halt();
  const noSnapshot = (): never => assert.fail('the backup has blocks');
  await restoreBackup(join(site.dir, 'backups'), join(folder, 'restored'), noSnapshot, (_, found) =>
    assert.ok(found.height >= BigInt(repaired.final), 'the backup has the repaired chain'),
  );
  await checkArchiving(options.dataDir, BigInt(last.height.final));
});
