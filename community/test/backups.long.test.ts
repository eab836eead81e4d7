// Backups of a running community, and `busbar setup --restore` on a new machine.
import assert from 'node:assert/strict';
import { copyFileSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { after, test } from 'node:test';
import { toHex } from '../../core/src/bytes.js';
import { keyFileOf, loadOptions } from '../../node/src/config.js';
import { SIGN_STATE_FILE } from '../../node/src/signer/signer.js';
import { createLocalDay, parseDay } from '../../bills/src/sharing/calendar.js';
import { until } from '../../test/support/until.js';
import { selectSurplus } from '../src/backups/rotation.js';
import { openClient } from '../../operator/src/connection/client.js';
import type { Office } from '../src/register/office.js';
import { listOpenInvitations } from '../src/neighbours/invitations.js';
import { openOffice } from '../src/office/open.js';
import { importData } from '../src/importing/importData.js';
import { addMember } from '../src/register/members.js';
import { savePoint } from '../src/register/points.js';
import { createCommunity } from '../../launcher/src/setup/create.js';
import { editNodeFile } from '../src/office/nodeFile.js';
import { ANY_PORTS, findFreePorts } from '../../launcher/src/setup/ports.js';
import { finishRestore, restoreCommunity } from '../../launcher/src/setup/restore.js';
import { auditBooks } from '../src/sharing/audit.js';
import { openBooks } from '../src/sharing/books.js';
import { closeRun } from '../src/sharing/close.js';
import { publicKeyIn } from '../../operator/src/keys/keyInfo.js';
import { startTestConsole } from './console.js';
import { root, startBusbar, startSetUp } from './setupRun.js';
import { keepBackup } from './wholeBackup.js';

const DAY_MS = 86_400_000;
const DAYS = ['2025-05-01', '2025-05-02'] as const;
const site = await startTestConsole({ intervalMinutes: 60, consensus: { minBlockMs: 50 } });
after(() => site.stop());

function enterData({ register }: Office): void {
  const rows = ['generation', 'consumption', 'consumption'].flatMap((side, i) => {
    const direction = side as 'generation' | 'consumption';
    register.transact(() => {
      const member = addMember(register, { name: `Member ${i + 1}` }).id;
      savePoint(register, { id: `P${i}`, member, direction });
    });
    const { startMs } = createLocalDay('Europe/Vienna', parseDay(DAYS[0]), 3_600_000);
    return Array.from({ length: 48 }, (_, hour) =>
      [new Date(startMs + hour * 3_600_000).toISOString(), `P${i}`, side, i + 1, 60].join(),
    );
  });
  const file = join(root, 'values.csv');
  writeFileSync(file, `ts,point,direction,kwh,minutes\n${rows.join('\n')}\n`);
  assert.deepEqual(importData(register, [file], { accept: ['night'] }).refused, []);
}

const close = async (office: Office, to: string) =>
  closeRun(office.register, await office.openCentre(), { to, allowNoAddress: true });

const backUp = (office: Office): Promise<string> =>
  keepBackup(office.register.dir, join(root, `${basename(office.register.dir)}.backup`));

async function runBusbar(...args: readonly string[]): Promise<string> {
  const { status, out, err } = await startBusbar(args).ended;
  assert.equal(status, 0, err);
  return out;
}

test('the newest backups are kept, and the last of recent days and months', () => {
  const endMs = Date.UTC(2026, 11, 20, 18);
  const all = Array.from({ length: 1600 }, (_, i) => ({ madeMs: endMs - (i * DAY_MS) / 4 }));
  const surplus = new Set(selectSurplus(all));
  assert.deepEqual(
    all.flatMap((one) =>
      surplus.has(one) ? [] : [new Date(one.madeMs).toISOString().slice(5, 13)],
    ),
    [
      ...['12-20T18', '12-20T12', '12-20T06', '12-19T18', '12-18T18', '12-17T18', '12-16T18'],
      ...['11-30T18', '10-31T18', '09-30T18', '08-31T18', '07-31T18'],
    ],
  );
});

test('a restore on a new machine has the same books and blocks, and goes on billing', async () => {
  const first = await site.useOffice((office) => {
    enterData(office);
    return close(office, DAYS[0]);
  });
  const { address } = await site.call('neighbours_list', {});
  await site.call('neighbours_invite', { name: 'Machine 2', ...address });
  const { name } = await site.call('backups_create', {});
  const { folder, backups, isOnSameDisk } = await site.call('backups_list', {});
  assert.ok(isOnSameDisk && backups.some((one) => one.name === name));
  assert.equal((await site.call('backups_reach', {})).kind, 'local');
  const [file, dir] = [join(folder, name), join(root, 'restored')];
  const readBlock = async ({ client }: Office) =>
    (await client.call('chain_block', { height: '1' })).hash;
  const block = await site.useOffice(readBlock);

  const unconfirmed = await startBusbar(['setup', '--restore', file, '--dir', dir]).ended;
  assert.match(unconfirmed.err, /USAGE: --old-machine-off is missing/);
  await assert.rejects(restoreCommunity(file, dir), { code: 'CONFLICT', message: /still runs/ });
  await site.halt('SIGKILL');
  const cut = join(root, 'cut.backup');
  writeFileSync(cut, readFileSync(await site.useOffice(backUp)).subarray(0, -20));
  await assert.rejects(restoreCommunity(cut, dir), { code: 'FILE_FORMAT' });
  assert.ok(!existsSync(dir));

  const run = await startSetUp(['--restore', file, '--dir', dir, '--old-machine-off']);
  assert.deepEqual([run.report.origin, run.report.isSignUp], ['restored', false]);
  await openOffice({ dir }, async (office) => {
    assert.deepEqual(await readBlock(office), block);
    assert.equal(listOpenInvitations(office).length, 1);
    const again = await close(office, DAYS[0]);
    assert.deepEqual([again.outcome, again.invoices], ['unchanged', first.invoices]);
    assert.equal((await close(office, DAYS[1])).run, 2);
    const books = await openBooks(office.register, office.client);
    assert.deepEqual((await auditBooks(books, () => undefined)).faults, []);
  });
  await run.stop('SIGKILL');
});

const neighbour = join(root, 'neighbour');

function startNeighbour(centreDir: string) {
  const centre = loadOptions(centreDir);
  const peer = { publicKey: toHex(publicKeyIn(keyFileOf(centre))), address: centre.listen };
  editNodeFile(join(neighbour, 'node.toml'), (file) => {
    delete file.console;
    Object.assign(file, { role: 'full', peers: [peer] });
  });
  return startBusbar(['start', '--dir', neighbour]);
}

test("a restore takes a neighbour's blocks, and never vouches beside a validator", async () => {
  await site.start();
  // The folder of a second community gives the neighbour a key, a token and free ports.
  await createCommunity({
    dir: neighbour,
    name: 'Neighbour',
    country: 'AT',
    zone: 'UTC',
    market: 'sharing',
    price: '0',
    ports: await findFreePorts(ANY_PORTS),
    host: '127.0.0.1',
  });
  copyFileSync(join(site.dir, 'genesis.json'), join(neighbour, 'genesis.json'));
  const key = join(neighbour, 'keys', 'node.json');
  await runBusbar('admit', '--key-of', key, '--role', 'full', '--wait', '--dir', site.dir);
  const older = await site.useOffice(backUp);
  const apply = ['validator', 'apply', '--name', 'neighbour', '--key', key, '--wait', '--json'];
  const { id, height } = JSON.parse(await runBusbar(...apply, '--dir', site.dir));
  let node = startNeighbour(site.dir);
  const client = openClient({ dir: neighbour });
  await until(`block ${height}`, () => client.call('chain_block', { height }).catch(() => false));
  await Promise.all([site.halt('SIGKILL'), node.stop('SIGTERM')]);

  const [sole, beside] = [join(root, 'sole'), join(root, 'beside')];
  await restoreCommunity(older, sole);
  await assert.rejects(finishRestore(sole, false, { waitMs: 0 }), {
    code: 'NOT_READY',
    message: /^1 of 1 /,
  });
  node = startNeighbour(sole);
  const centre = await startSetUp(['--dir', sole]);
  // Only the neighbour's blocks have this proposal.
  await runBusbar('approve', id, '--yes', '--wait', '--dir', sole);
  const hasTwo = async () => (await client.call('chain_validators', {})).validators.length === 2;
  await until('two validators', () => hasTwo().catch(() => false));
  const newer = await openOffice({ dir: sole }, backUp);
  await Promise.all([centre.stop('SIGKILL'), node.stop('SIGKILL')]);

  await restoreCommunity(newer, beside);
  assert.equal(await finishRestore(beside, true), false);
  assert.ok(!existsSync(join(beside, 'data', SIGN_STATE_FILE)));
});
