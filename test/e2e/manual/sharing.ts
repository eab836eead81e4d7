// A `sharing` community bills a month, and then has each accident of a single machine.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { formatToday, setClock, waitForCode } from '../../../community/test/wrongClock.js';
import { DAY_MS } from '../../../core/src/time.js';
import { findState, writeState } from '../../../node/src/backup/state.js';
import { connectTo } from '../../../operator/src/connection/client.js';
import { until } from '../../support/until.js';
import { Computer } from './computer.js';

const INTERVAL_MS = 900_000;
const POINTS = [
  'AT0099990000000000000000000000001,consumption',
  'AT0099990000000000000000000000002,generation',
];

/** Each check proposes another retention, so that it is a new transaction. */
let keptDays = 400;

function createValues(month: string): string {
  const rows = ['ts,point,direction,kwh'];
  for (
    let ms = Date.parse(month);
    new Date(ms).toISOString().startsWith(month);
    ms += INTERVAL_MS
  ) {
    const kwh = new Date(ms).getUTCHours() === 12 ? '0.500' : '0.000';
    for (const point of POINTS) rows.push(`${new Date(ms).toISOString()},${point},${kwh}`);
  }
  return `${rows.join('\n')}\n`;
}

export function damageStore({ dir }: Computer): void {
  writeFileSync(join(dir, 'data', 'store', 'CURRENT'), 'damaged');
}

/** The console has the invoices of `billMonth`, and a block of today takes a transaction. */
export async function checkWorking(centre: Computer): Promise<void> {
  await centre.openConsole();
  assert.equal((await centre.site.call('billing_documents', { run: 1 })).length, 2);
  const sinceMs = Date.now();
  await centre.type('terminal: retention propose', /^final /m, {
    add: `--yes --wait --centre-days ${++keptDays}`,
  });
  await until('a block of today', async () => {
    const time = Number((await centre.client.call('node_status', {})).time);
    return time >= sinceMs && time <= Date.now();
  });
}

export async function billMonth(centre: Computer): Promise<void> {
  const month = new Date(Date.now() - 40 * DAY_MS).toISOString().slice(0, 7);
  const members = POINTS.map((point, i) => `Member ${i + 1},"Road 1, 1234 Town",${point}\n`);
  centre.write('members.csv', `name,address,point,direction\n${members.join('')}`);
  for (const file of ['may/values.csv', 'my-download.csv']) centre.write(file, createValues(month));
  await centre.site.call('settings_save', { address: 'Road 2\n1234 Town' });
  const doctor = centre.begin('troubleshooting: doctor');
  await centre.type('terminal: members import', /2 new/);
  await centre.type('terminal: import may', /0 missing/);
  await centre.type('terminal: sharing status', RegExp(month));
  await centre.type('terminal: sharing close', /[Rr]un 1/, { fill: { '2026-05': month } });
  await centre.type('terminal: sharing bills', /bills/);
  assert.ok(readdirSync(join(centre.home, 'bills')).length >= 2);
  await centre.type('register: members retention', /36/);
  const [{ number } = assert.fail()] = await centre.site.call('billing_documents', { run: 1 });
  const pdf = await centre.site.download('billing_pdf', { number });
  for (const file of ['invoice.pdf', 'last-invoice.pdf']) centre.write(file, pdf);
  centre.write('genesis.json', centre.read('busbar/community/genesis.json'));
  await centre.type('verifier: --against', /^compared +AT/m);
  const { url, token } = centre.rpc;
  await centre.type('verifier: --rpc', /has it too/, { fill: { URL: url, TOKEN: token } });
  assert.match(await doctor.finish(), /^centre runs/m);
  await centre.type('troubleshooting: why', /blocks are being made/);
  await centre.type('monitoring: busbar token', /^$/);
  const monitor = connectTo({
    url,
    token: readFileSync(join(centre.home, 'token'), 'utf8').trim(),
  });
  await assert.rejects(monitor.call('session_get', {}), /lacks the scope read/);
}

export async function losePassword(centre: Computer): Promise<void> {
  const { token } = centre.site;
  await centre.openConsole('passwordLink');
  await assert.rejects(centre.site.call('backups_list', {}, token), { code: 'RPC_TOKEN' });
  await centre.type('terminal: busbar console', /choose a name and a password/);
}

/** A limit on the size of files makes the process's writes fail, as a full disk does. */
export async function fillDisk(centre: Computer): Promise<void> {
  execFileSync('prlimit', [`--pid=${centre.launcher.pid}`, '--fsize=0']);
  const write = centre.begin('terminal: retention propose', { add: '--yes --centre-days 999' });
  assert.equal(await until('the end of Busbar', () => centre.launcher.exitCode), 74);
  await centre.launcher.waitForLog(/the disk is full/);
  await write.interrupt();
  await centre.type('terminal: busbar console', /not running.*busbar run/);
  await centre.start();
  await checkWorking(centre);
}

export async function restoreDamagedStore(centre: Computer): Promise<void> {
  await centre.stop();
  damageStore(centre);
  // As if the newest blocks had not reached the backup. Otherwise a start would rebuild the store.
  const dataDir = join(centre.dir, 'data');
  const log = findState(dataDir, 'log') ?? assert.fail();
  writeState(dataDir, 'log', { ...log, height: `${BigInt(log.height) + 10n}` });
  await centre.type('backup: community.set-aside', /^$/, { cwd: 'busbar' });
  await centre.start('waiting');
  const { setAside } = await centre.press('state');
  // The page's own way must lead to the same place.
  await centre.press('putBack', { isSure: true });
  await centre.launcher.waitForStatus('failed');
  assert.match((await centre.press('state')).problem.message, /Delete nothing.*restore its backup/);
  await centre.press('setAside', { isSure: true });
  assert.deepEqual((await centre.press('state')).setAside, setAside);
  await centre.press('restoreCommunity', { path: setAside.backups, isOldMachineOff: true });
  await centre.finishChoice();
  await checkWorking(centre);
}

export async function loseBackupDisk(centre: Computer, code: string): Promise<void> {
  const [disk, next] = [join(centre.home, 'disk'), join(centre.home, 'next-disk')];
  for (const folder of [disk, next]) mkdirSync(folder);
  await centre.site.call('backups_setFolder', { folder: disk, code });
  renameSync(disk, `${disk}-unplugged`);
  await assert.rejects(centre.site.call('backups_create', {}), /under Settings, Backups/);
  await centre.site.call('backups_setFolder', { folder: next });
  await checkWorking(centre);
}

async function moveByDownload(old: Computer, name: string, recoveryCode: string) {
  const backup = await old.site.download('backups_download', {});
  await old.stop();
  // The other computer has none of this one's disks.
  renameSync(old.home, `${old.home}-off`);
  const next = new Computer(name);
  await next.start('waiting');
  await next.press('uploadBackup', backup);
  await next.press('restoreCommunity', { recoveryCode, isOldMachineOff: true });
  await next.finishChoice('without-neighbours');
  await next.press('tryAgain', { withoutNeighbours: true });
  await next.finishChoice();
  return next;
}

/** It takes the add-on's way, to a computer with a terminal, and returns that computer. */
export async function repairClock(centre: Computer, code: string): Promise<Computer> {
  const fillToday = () => ({ fill: { 'YYYY-MM-DD': formatToday() } });
  setClock(100);
  await waitForCode(centre.dir, 'CLOCK_UNCONFIRMED');
  await centre.type('terminal: clock confirm', /Confirmed/, fillToday());
  await until('a block with the wrong date', async () => {
    return Number((await centre.client.call('node_status', {})).time) > Date.now() - DAY_MS;
  });
  setClock(0);
  await waitForCode(centre.dir, 'CHAIN_AHEAD');
  await centre.type('troubleshooting: why', /CHAIN_AHEAD.*clock repair/s, { status: 1 });
  await centre.openConsole();
  await centre.site.call('backups_setEncryption', { code });
  const laptop = await moveByDownload(centre, 'laptop', code);
  await laptop.stop();
  await laptop.type('clock: clock repair', /Annulled.*again with busbar run/s, fillToday());
  await laptop.start();
  await checkWorking(laptop);
  return laptop;
}
