// Two months arrive at a real node, one by mail and one over FTPS. Whatever goes wrong on the way,
// the invoices equal those of an import by hand. Each test continues the one before.
// Needs its own process: it replaces the clock.
import assert from 'node:assert/strict';
import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { gzipSync } from 'node:zlib';
import { zipSync } from 'fflate';
import { formatDay, parseDay } from '../../bills/src/sharing/calendar.js';
import { DAY_MS, MINUTE_MS } from '../../core/src/time.js';
import { finishRestore, restoreCommunity } from '../../launcher/src/setup/restore.js';
import { loadOptions } from '../../node/src/config.js';
import { Site, startSharing } from '../../test/books/site.js';
import { DOVECOT_SKIP, type Dovecot, startDovecot } from '../../test/support/dovecot.js';
import { searchFiles } from '../../test/support/searchFiles.js';
import { SharedClock } from '../../test/support/sharedClock.js';
import { createTempFolder } from '../../test/support/tempFolder.js';
import { until } from '../../test/support/until.js';
import { startVsftpd, VSFTPD_SKIP, type Vsftpd } from '../../test/support/vsftpd.js';
import { importData } from '../src/importing/importData.js';
import { listDocuments } from '../src/invoices/documents.js';
import { formatLocalUrl } from '../src/office/open.js';
import { openRegister } from '../src/office/openRegister.js';
import type { Register } from '../src/register/database.js';
import { addMember } from '../src/register/members.js';
import { savePoint } from '../src/register/points.js';
import { startTestConsole, TestConsole } from './console.js';
import { createConsumptionRecord, createSdatE31, createSdatE66 } from './deliveries.js';
import { describeFtps, describeMailbox, type Files, mailFiles } from './inboxSources.js';
import { keepBackup } from './wholeBackup.js';

const clock = new SharedClock(Date.now() - Date.parse('2025-06-10T08:00Z'));
const POINTS = (['generation', 'consumption', 'consumption'] as const).map((direction, i) => ({
  point: `AT009999000000000000000000000000${i + 1}`,
  direction,
}));
const [APRIL, MAY, JUNE] = [parseDay('2025-04-01'), parseDay('2025-05-01'), parseDay('2025-06-01')];
const GAP = APRIL + 11;
const [MAILBOX, FTPS] = ['source 1', 'source 2'];

/** Each version of a day has other values. */
const createValues = (index: number, day: number, version: number): number[] =>
  Array.from({ length: 24 }, (_, hour) => {
    const wh = 200 + ((day * 37 + hour * 53 + index * 101) % 400) + 40 * version;
    return index > 0 ? wh : hour >= 9 && hour < 16 ? 2 * wh : 0;
  });

const createDay = (day: number, version = 0): Files =>
  Object.fromEntries(
    POINTS.map((point, i) => [
      `${formatDay(day)}-${i}-v${version}.xml`,
      createConsumptionRecord({
        ...point,
        day: formatDay(day),
        values: createValues(i, day, version),
        createdMs: (day + 2 + version) * DAY_MS,
        intervalMinutes: 60,
      }),
    ]),
  );

/** Five days of one point each, or with `isTotal` the totals that accompany them. */
function createWindow(first: number, isTotal = false): Files {
  const days = [0, 1, 2, 3, 4].map((i) => first + i).filter((day) => day < JUNE);
  const entries = POINTS.slice(0, isTotal ? 2 : undefined).map((point, i) => {
    const values = days.flatMap((day) => createValues(i, day, first + 5 - day));
    const options = { ...point, values, firstDay: formatDay(first), intervalMinutes: 60 };
    const create = isTotal ? createSdatE31 : createSdatE66;
    const xml = create({ ...options, createdMs: (first + 6) * DAY_MS });
    return [`${formatDay(first)}_${isTotal ? 'E31' : 'E66'}_${i}.xml.gz`, gzipSync(xml)];
  });
  return Object.fromEntries(entries);
}

function writeFiles(folder: string, files: Files): void {
  for (const [name, content] of Object.entries(files)) writeFileSync(join(folder, name), content);
}

function addMembers(register: Register): void {
  for (const [i, { point: id, direction }] of POINTS.entries()) {
    const member = addMember(register, { name: `Member ${i + 1}`, address: 'Street 1\nTown' }).id;
    savePoint(register, { id, direction, member });
  }
}

const listInvoices = (register: Register) =>
  listDocuments(register).map(({ member, document: { lines, grossCents } }) => ({
    member,
    lines,
    grossCents,
  }));

let [site, mailbox, ftps] = [] as unknown as [TestConsole, Dovecot, Vsftpd];
const sites: TestConsole[] = [];
/** Each meter file once, for the import by hand. */
const originals = createTempFolder('originals');
const backup = join(createTempFolder('backup'), 'april.backup');
const passwords: string[] = [];

function mailDay(day: number, version = 0): void {
  writeFiles(originals, createDay(day, version));
  mailFiles(mailbox, createDay(day, version));
}

function read<Result>(work: (register: Register) => Result): Result {
  const register = openRegister(site.dir, { skipsUpkeep: true });
  try {
    return work(register);
  } finally {
    register.close();
  }
}

const countRows = (from: string): number =>
  read((register) => register.get<{ n: number }>(`SELECT count(*) AS n FROM ${from}`)?.n ?? 0);

function assertEachImportedOnce(): void {
  const counts = [countRows("inbox_files WHERE state = 'imported'"), countRows('sources')];
  assert.deepEqual(counts, Array(2).fill(readdirSync(originals).length));
}

const findJob = async (name: string) =>
  (await site.call('jobs_list', {})).jobs.find((job) => job.name === name) ?? assert.fail(name);

/** A slow machine needs several slices. */
const fetchAll = (name: string): Promise<boolean> =>
  until(`${name} has fetched everything`, async () => {
    await site.call('jobs_run', { name });
    return (await findJob(name)).result?.values?.hasMore === false;
  });

/** A trigger holds the intake inside a transaction on `table`, so it cannot end before the kill. */
async function killDuringIntake(table: string, start: () => Promise<unknown>): Promise<void> {
  const count = countRows('inbox_files') + 8;
  const endless = 'WITH RECURSIVE n AS (SELECT 1 UNION ALL SELECT 1 FROM n) SELECT count(*) FROM n';
  read((register) =>
    register.exec(`CREATE TRIGGER stall BEFORE INSERT ON ${table}
      WHEN (SELECT count(*) FROM inbox_files) >= ${count} BEGIN SELECT (${endless}); END`),
  );
  const request = start().catch(() => undefined);
  await until('the intake has begun', async () => countRows('inbox_files') >= count);
  await site.halt('SIGKILL');
  await request;
  assert.equal(countRows('inbox_files'), count);
  read((register) => register.exec('DROP TRIGGER stall'));
  await site.start();
}

/** The FTPS server allows one login a minute, and a refusal soon after one has its own words. */
const forgetLogin = (): void => clock.jumpTo(Date.now() + 4 * MINUTE_MS);

function saveMailbox(id?: number) {
  passwords.push(mailbox.password);
  const form = { settings: describeMailbox(mailbox), password: mailbox.password };
  return site.call('inbox_saveSource', { ...form, ...(id && { id }) });
}

function saveFtps(id?: number) {
  passwords.push(ftps.password);
  const form = { settings: describeFtps(ftps), password: ftps.password };
  return site.call('inbox_saveSource', { ...form, ...(id && { id }) });
}

async function assertRefusedLogin(name: string): Promise<void> {
  const error = await site.call('jobs_run', { name }).catch((cause: Error) => cause);
  assert.match(String(error), /has refused the user name or password/);
  const job = await findJob(name);
  assert.deepEqual([job.result?.values?.cause, job.failingSinceMs], ['login', job.lastMs]);
  let shown = `${error} ${site.log}`;
  for (const route of ['jobs_list', 'inbox_get', 'attention', 'audit_list'])
    shown += await (await site.request(route, {})).text();
  for (const password of passwords) assert.ok(!shown.includes(password));
}

async function closeMonths(community: Pick<TestConsole, 'call'> | Site): Promise<void> {
  for (const month of ['2025-04', '2025-05']) await community.call('billing_close', { month });
}

const skip = DOVECOT_SKIP || VSFTPD_SKIP;

before(async () => {
  if (skip) return;
  [mailbox, ftps] = [await startDovecot(), await startVsftpd()];
  site = await startTestConsole({ intervalMinutes: 60, consensus: { minBlockMs: 50 } });
  sites.push(site);
  read(addMembers);
});
after(async () => {
  if (skip) return;
  for (const one of sites.toReversed()) await one.stop();
  await Promise.all([mailbox.stop(), ftps.stop()]);
});

test('daily mails count once, also when repeated, renamed or packed', { skip }, async () => {
  for (let day = APRIL; day < GAP; day++) mailDay(day);
  const [first = '', second = ''] = Object.values(createDay(APRIL));
  mailFiles(mailbox, createDay(APRIL + 1));
  mailFiles(mailbox, { 'renamed.xml': first, 'all.zip': zipSync({ a: Buffer.from(second) }) });
  await saveMailbox();
  await saveFtps();
  await fetchAll(MAILBOX);
  assertEachImportedOnce();
});

test('a restore asks for the passwords, and then fetching goes on', { skip }, async () => {
  await keepBackup(site.dir, backup);
  mailDay(GAP + 1);
  await fetchAll(MAILBOX);
  await site.halt('SIGKILL');
  const [lost, dir] = [site.dir, join(site.dir, '..', 'restored')];
  await restoreCommunity(backup, dir);
  await finishRestore(dir, true);
  const needles = { password: passwords.map((text) => Buffer.from(text)) };
  assert.deepEqual(searchFiles(lost, needles), ['password in register/passwords.json ']);
  for (const folder of [dir, join(backup, '..')])
    assert.deepEqual(searchFiles(folder, needles), []);
  site = new TestConsole(dir, formatLocalUrl(loadOptions(join(dir, 'node.toml'))));
  sites.push(site);
  await site.start();
  const countLocked = async () =>
    (await site.call('attention', {})).find(({ kind }) => kind === 'sourcePasswords')?.count;
  assert.equal(await countLocked(), 2);
  await saveMailbox(1);
  forgetLogin();
  await saveFtps(2);
  assert.equal(await countLocked(), undefined);
  await fetchAll(MAILBOX);
  assertEachImportedOnce();
});

test("a kill loses no mail and no job's state, and the schedule goes on", { skip }, async () => {
  for (let day = GAP + 2; day < MAY; day++) mailDay(day);
  const before = await findJob(FTPS);
  assert.ok(before.lastMs);
  await killDuringIntake('inbox_files', () => site.call('jobs_run', { name: MAILBOX }));
  assert.deepEqual(await findJob(FTPS), before);
  const all = readdirSync(originals).length;
  await until('the schedule has fetched', async () => countRows('sources') === all);
  await fetchAll(MAILBOX);
  // The next round comes by the clock, and ends before the next test changes the password.
  clock.jumpTo(Date.now() + 16 * MINUTE_MS);
  await site.signIn();
  const jumpedMs = Date.now() - MINUTE_MS;
  await until('the next round', async () => ((await findJob(MAILBOX)).lastMs ?? 0) > jumpedMs);
  assertEachImportedOnce();
});

test('a changed password shows as a failure, and never as text', { skip }, async () => {
  await mailbox.setPassword('another mailbox secret');
  await assertRefusedLogin(MAILBOX);
  mailDay(APRIL + 3, 2);
  await saveMailbox(1);
  assert.equal((await findJob(MAILBOX)).failingSinceMs, undefined);
  assertEachImportedOnce();
});

test('overlapping Swiss files arrive despite a kill and a changed password', { skip }, async () => {
  const publish = (first: number): void => {
    for (const folder of [originals, ftps.folder]) writeFiles(folder, createWindow(first));
    writeFiles(ftps.folder, createWindow(first, true));
  };
  for (let first = MAY; first < JUNE; first += 3) if (first !== MAY + 9) publish(first);
  forgetLogin();
  await killDuringIntake('inbox_marks', () => site.call('jobs_run', { name: FTPS }));
  // The restart has resumed the fetch, which must not meet the new password first.
  await fetchAll(FTPS);
  ftps.setPassword('another folder secret');
  forgetLogin();
  await assertRefusedLogin(FTPS);
  publish(MAY + 9);
  writeFiles(ftps.folder, { 'again.xml.gz': Object.values(createWindow(MAY))[0] ?? '' });
  await saveFtps(2);
  await fetchAll(FTPS);
  assertEachImportedOnce();
  assert.equal(countRows("inbox_files WHERE state = 'ignored' AND reason IS NULL"), 22);
  assert.equal(countRows("inbox_files WHERE reason LIKE '%inbox.repeated%'"), 3);
  assert.deepEqual((await site.call('inbox_get', {})).waiting, []);
});

test('after a reset of the ids, a late day and an outdated correction arrive', {
  skip,
}, async () => {
  mailbox.resetIds();
  mailDay(GAP);
  mailDay(APRIL + 3, 1);
  await fetchAll(MAILBOX);
  assertEachImportedOnce();
});

test('the invoices equal those of an import by hand', { skip }, async (t) => {
  const byHand = new Site(await startSharing());
  t.after(() => byHand.stop());
  addMembers(byHand.register);
  const { refused, questioned } = importData(byHand.register, [originals]);
  assert.deepEqual([refused, questioned], [[], []]);
  await closeMonths(byHand);
  const expected = listInvoices(byHand.register);
  assert.equal(expected.filter(({ grossCents }) => grossCents !== 0n).length, 6);
  await closeMonths(site);
  assert.deepEqual(read(listInvoices), expected);

  assert.equal(readdirSync(ftps.folder).length, 56);
  assert.equal(mailbox.listMails().filter((name) => name.endsWith(':2,')).length, 34);
});
