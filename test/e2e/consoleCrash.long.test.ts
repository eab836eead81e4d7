// What a console does and says after kill -9, on a full disk, and under a web host's mail quota.
import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import {
  cpSync,
  mkdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import type { Browser } from 'playwright-core';
import { sourceSettings } from '../../community/src/inbox/sources.js';
import { locateRegister, Register } from '../../community/src/register/database.js';
import { storePassword } from '../../community/src/register/passwords.js';
import { startTestConsole, type TestConsole } from '../../community/test/console.js';
import * as files from '../../community/test/monthFiles.js';
import { refuseOverQuota, startProvider } from '../../community/test/provider.js';
import { formatEnglish } from '../../messages/src/explainedError.js';
import { noBrowser, openBrowser } from '../browser.js';
import { until } from '../support/until.js';
import { ConsolePage } from './consolePage.js';

const { YEAR, MEMBERS } = files;
const NO_ROOT = process.getuid?.() !== 0 && 'only root can mount a disk';
const provider = await startProvider({ after }, Date.now);
let [site, browser] = [{} as TestConsole, {} as Browser];
let mounted: string | undefined;
const ui = new ConsolePage(() => site.log);
const { goTo, press, see, step } = ui;

before(async () => {
  if (noBrowser) return;
  [site, browser] = await Promise.all([startTestConsole({ intervalMinutes: 60 }), openBrowser()]);
  await site.call('settings_save', files.COMMUNITY);
  const upload = await site.upload('members.csv', files.formatMemberList());
  await site.call('members_importList', { upload, mayChangePayment: true });
  const report = await site.upload('april.csv', files.formatReport(`${YEAR}-04-28`, 3));
  await site.call('data_import', { uploads: [report] });
  await site.call('mail_setSettings', provider.settings);
  ui.page = await ui.open(browser, `${site.url}console/`);
});
after(async () => {
  await browser.close?.();
  if (mounted !== undefined) spawnSync('umount', ['--lazy', mounted]);
  await site.stop?.();
});

const locate = (name: 'database' | 'folder' | 'jobs') =>
  site.useOffice(({ register }) => locateRegister(register.dir)[name]);
const readStatus = () => site.call('approval_status', {});
const findJob = async (kind: string) =>
  (await site.call('jobs_list', {})).jobs.findLast((job) => job.kind === kind) ?? assert.fail(kind);

async function approve(day: number): Promise<unknown> {
  const to = `${YEAR}-04-${day}`;
  return site.call('approval_give', {
    to,
    hash: (await site.call('approval_preview', { to })).hash,
  });
}

async function killAndRestart(): Promise<void> {
  await site.halt('SIGKILL');
  await site.start();
}

async function openView(name: string, tab?: string): Promise<void> {
  await ui.page.evaluate(() => localStorage.clear());
  await ui.page.reload();
  await ui.signIn();
  await goTo(name, tab);
}

/** A trigger lets `write` never end, so the kill comes between the entry `meta` and it. */
async function killApproval(meta: string, write: string): Promise<void> {
  const endless = 'WITH RECURSIVE n AS (SELECT 1 UNION ALL SELECT 1 FROM n) SELECT count(*) FROM n';
  const register = new Register(await locate('database'), Date.now);
  register.exec(`CREATE TRIGGER stall BEFORE INSERT ON ${write} BEGIN SELECT (${endless}); END`);
  const given = approve(28).catch(() => 'cut off');
  const sql = "SELECT 1 FROM meta WHERE name = ? AND value != 'null'";
  await until('the start of the approval', () => register.get(sql, meta));
  await site.halt('SIGKILL');
  assert.equal(await given, 'cut off');
  register.exec('DROP TRIGGER stall');
  register.close();
  await site.start();
}

step('an approval that was cut off before its close says so, and can be given again', async () => {
  for (const [meta, write] of [
    ['approval', 'document_runs'],
    ['approvalBegun', "meta WHEN new.name = 'approval'"],
  ] as const) {
    await site.call('mail_stop', {});
    assert.deepEqual((await readStatus()).failures, []);
    await killApproval(meta, write);
    const isReported = async (): Promise<boolean> => {
      const { isUnderWay, failures } = await readStatus();
      return (
        !isUnderWay && /04-28 was cut off.*approve again/.test(`${failures.map(formatEnglish)}`)
      );
    };
    await until('the report', isReported, 60_000);
    assert.deepEqual((await site.call('billing_runs', {})).runs, []);
  }
  assert.ok((await site.call('attention', {})).some(({ kind }) => kind === 'jobs'));
  await openView('Invoices');
  await see(/was cut off/);
  await approve(28);
  await until('the letters', async () => !(await readStatus()).isUnderWay);
  assert.deepEqual([(await readStatus()).failures, provider.got.length], [[], MEMBERS]);
});

step('a quota with a permanent code holds the bank files until the queue is resumed', async () => {
  provider.accepted.length = provider.attempts = 0;
  Object.assign(provider, { perHour: 3, limitsAt: 'DATA', overLimit: refuseOverQuota });
  const before = await site.call('bank_files', {});
  await approve(29);
  await until('the pause', async () => (await readStatus()).queue.pause !== undefined);
  const { queue, isUnderWay } = await readStatus();
  assert.deepEqual([queue.waiting, isUnderWay, provider.attempts], [MEMBERS - 3, true, 6]);
  assert.deepEqual(await site.call('bank_files', {}), before);
  await openView('Invoices');
  await see(/without blaming an address/);
  await ui.checkFit('a paused mail queue');
  provider.perHour = Infinity;
  await press('Try again now');
  await until('the letters', async () => !(await readStatus()).isUnderWay);
  assert.equal(provider.accepted.length, MEMBERS);
  const audit = await site.call('audit_list', {});
  assert.ok(audit.some(({ sentence }) => sentence.reason === 'errors.audit.mail_resume'));
  const [debits, earlier] = (await site.call('bank_files', {})).filter(
    (one) => one.kind === 'debit',
  );
  assert.equal(debits?.count, earlier?.count ?? assert.fail());
});

step('after a kill in the middle of a mail, the other letters leave at once', async () => {
  provider.accepted.length = provider.attempts = 0;
  const reached = Promise.withResolvers<void>();
  provider.scan = async () => {
    if (provider.attempts === 2) await new Promise(() => reached.resolve());
  };
  const given = approve(30).catch(() => 'cut off');
  await reached.promise;
  await killAndRestart();
  assert.equal(await given, 'cut off');
  await until('the letters', async () => !(await readStatus()).isUnderWay, 90_000);
  const addresses = provider.accepted.map(({ address }) => address);
  assert.deepEqual([addresses.length, new Set(addresses).size], [MEMBERS - 1, MEMBERS - 1]);
});

step("the treasurer's mail that a kill has cut off comes on the next day", async () => {
  const reached = Promise.withResolvers<void>();
  const database = await locate('database');
  provider.scan = () => new Promise(() => reached.resolve());
  await site.call('mail_setSettings', { ...provider.settings, treasurer: 'me@example.org' });
  await reached.promise;
  provider.scan = async () => undefined;
  await site.halt('SIGKILL');
  const register = new Register(database, Date.now);
  register.exec(`UPDATE meta SET value = json_set(value, '$.day', (value ->> 'day') - 1)
    WHERE name = 'treasurerMail'`);
  register.close();
  await site.start();
  await until('the mail', () => provider.accepted.at(-1)?.address === 'me@example.org');
});

step('a fetch is repeated after a kill, until it seems to be the cause', async () => {
  let connections = 0;
  const silent = createServer((socket) => {
    connections++;
    socket.on('error', () => undefined);
  });
  await once(silent.listen(0, '127.0.0.1').unref(), 'listening');
  const { port } = silent.address() as AddressInfo;
  // The console would test the source before it saves it.
  const login = { host: '127.0.0.1', user: 'office' };
  const settings = sourceSettings.parse({ kind: 'mailbox', ...login, port, senders: [] });
  await site.useOffice(({ register }) => {
    storePassword(register, 'source 1', { ...login, password: 'secret' });
    register.run('INSERT INTO inbox_sources VALUES (1, ?)', JSON.stringify(settings));
  });
  for (const count of [1, 2, 3]) {
    await until(`connection ${count}`, () => connections === count, 60_000);
    await killAndRestart();
  }
  await until('the report', async () => (await findJob('source')).failingSinceMs !== undefined);
  const { result, nextMs } = await findJob('source');
  assert.match(formatEnglish(result ?? assert.fail()), /cut off 3 times/);
  assert.deepEqual([nextMs > Date.now(), connections], [true, 3]);
  await site.call('inbox_removeSource', { id: 1 });
  silent.close();
});

test('a job that fails on a full disk is shown as failing, and goes on once there is room', {
  skip: noBrowser || NO_ROOT,
}, async () => {
  const [incoming, folder, jobs] = [
    join(site.dir, '..', 'incoming'),
    await locate('folder'),
    await locate('jobs'),
  ];
  mkdirSync(incoming);
  await site.call('inbox_saveSource', { settings: { kind: 'folder', path: incoming } });
  await site.halt();
  renameSync(folder, `${folder}.old`);
  mkdirSync(folder);
  execFileSync('mount', ['-t', 'tmpfs', '-o', 'size=32m', 'tmpfs', folder]);
  mounted = folder;
  cpSync(`${folder}.old`, folder, { recursive: true });
  await site.start();
  await openView('Meter data', 'Inbox');
  writeFileSync(join(incoming, 'may.csv'), files.formatReport(`${YEAR}-05-01`, 31));
  await site.useOffice(({ register }) => register.exec('PRAGMA wal_checkpoint(TRUNCATE)'));
  const filler = join(folder, 'filler');
  // This keeps the jobs' file unwritable even if a temporary file leaves a block free.
  mkdirSync(`${jobs}.next`);
  assert.throws(() => writeFileSync(filler, Buffer.alloc(32 << 20)), { code: 'ENOSPC' });
  // Without its record, the job is due. The file keeps its block on the disk.
  writeFileSync(jobs, '{}'.padEnd(statSync(jobs).size), { flag: 'r+' });
  await until(
    'the failure',
    async () => (await findJob('source')).failingSinceMs !== undefined,
    60_000,
  );
  assert.doesNotMatch(readFileSync(jobs, 'utf8'), /failing/, 'the failure could not be saved');
  assert.ok((await site.call('attention', {})).some(({ kind }) => kind === 'jobs'));
  await see(/disk is full/, ui.page.locator('[data-job^=source] .alarm'));
  for (const path of [filler, `${jobs}.next`]) rmSync(path, { recursive: true });
  await until('the import', async () => (await findJob('source')).failingSinceMs === undefined);
  await see('One file was imported');
  assert.match(readFileSync(jobs, 'utf8'), /errors.jobs.fetched/);
});
