// Files that wait in the inbox, what ends their wait, and the approval of mailed statements.
import assert from 'node:assert/strict';
import { mkdirSync, readdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { trustDate } from '../../cli/test/registerFolder.js';
import { referenceOf } from '../../bills/src/payment/reference.js';
import { createCommunity, formatCurve, formatExport } from '../../cli/test/importCommunity.js';
import { parseAccount } from '../../core/src/ids.js';
import { DOVECOT_SKIP, startDovecot } from '../../test/support/dovecot.js';
import { createTempFolder } from '../../test/support/tempFolder.js';
import { listImports } from '../src/bank/imports.js';
import { withdrawImport } from '../src/bank/withdrawImport.js';
import { dismissFiles, listWaiting, loadCopy, readInbox } from '../src/inbox/waiting.js';
import { readBalance } from '../src/ledger/balances.js';
import { applyRetention } from '../src/office/retention.js';
import { writeCommunity } from '../src/register/community.js';
import { locateRegister, type Register } from '../src/register/database.js';
import { addMember } from '../src/register/members.js';
import { savePoint } from '../src/register/points.js';
import { listSources } from '../src/register/sources.js';
import { withdrawImports } from '../src/sharing/withdrawImports.js';
import { BankAccount, createIban, writeCamt } from './bankAccount.js';
import { connectMailbox, describeMailbox, mailFiles, SENDER } from './inboxSources.js';
import { PrepaidSite } from './prepaidSite.js';
import { COMMUNITY } from './printables.js';

const skip = DOVECOT_SKIP;

/** 9,600 Wh. */
const formatDay = (point: string): string =>
  formatCurve({ day: '2026-06-10', point, kwh: () => 0.1 });
const listReasons = (register: Register) =>
  listWaiting(register).map(({ reason }) => reason?.reason.replace('errors.inbox.', ''));
const countCopies = ({ dir }: Register): number => readdirSync(locateRegister(dir).inbox).length;

function assignPoint(register: Register, id: string): void {
  const member = addMember(register, { name: `Holder of ${id}` }).id;
  savePoint(register, { id, direction: 'consumption', member });
}

async function openBank(t: TestContext) {
  const books = new BankAccount(t);
  books.nowMs = Date.parse('2025-06-20T10:00Z');
  return { books, register: books.register, ...(await connectMailbox(t, books.register)) };
}

test('a file with a question waits until it is imported by hand', { skip }, async (t) => {
  const { register, sumWh, importText } = createCommunity(t);
  const { mail, fetchNew, fetchAll } = await connectMailbox(t, register);
  mail({ 'export.csv': formatExport('Zeit;Verbrauch (kWh)', '0,25') });
  assert.deepEqual([await fetchNew(), listReasons(register)], [[0, 1], ['questioned']]);
  const { bytes } = loadCopy(register, listWaiting(register)[0]?.id ?? 0);
  importText(Buffer.from(bytes).toString(), { point: 'P1', accept: ['stamps'] });
  assert.deepEqual([sumWh('P1'), listReasons(register)], [1000, []]);
  await fetchAll();
  assert.deepEqual([sumWh('P1'), listReasons(register)], [1000, []]);
});

test('values follow once their point is assigned, unless dismissed', { skip }, async (t) => {
  const { register, sumWh } = createCommunity(t);
  const { mail, fetchNew, fetchAll } = await connectMailbox(t, register);
  mail({ 'a.csv': formatDay('P3') + formatDay('P1').replace(/.*\n/, '') });
  mail({ 'b.csv': formatDay('P4') });
  assert.deepEqual([await fetchNew(), sumWh('P1')], [[0, 2], 9600]);
  const id = listWaiting(register)[0]?.id ?? 0;
  dismissFiles(register, id, true);
  for (const point of ['P3', 'P4']) assignPoint(register, point);
  assert.deepEqual([await fetchAll(), sumWh('P3'), sumWh('P4')], [[1, 0], 9600, 0]);
  assert.deepEqual([listReasons(register), readInbox(register).dismissed[0]?.id], [[], id]);
  dismissFiles(register, id, false);
  assert.deepEqual([await fetchNew(), sumWh('P4'), countCopies(register)], [[1, 0], 9600, 0]);
});

test('equal files both count if their names state different points', { skip }, async (t) => {
  const points = ['1', '2', '3'].map((digit) => `AT${digit.repeat(31)}`);
  const { register, sumWh, importText } = createCommunity(t, { points });
  const { mail, fetchNew, fetchAll } = await connectMailbox(t, register);
  const [titles, cells] = ['Zeit von;Verbrauch (kWh)', '0,25'];
  importText(formatExport(titles, cells, '14.06.2026'), { point: points[2], saveProfile: 'grid' });
  for (const point of points.slice(0, 2)) mail({ [`${point}.csv`]: formatExport(titles, cells) });
  assert.deepEqual([await fetchNew(), await fetchAll()].flat(), [2, 0, 0, 0]);
  assert.deepEqual(
    points.map((point) => sumWh(point)),
    [1000, 1000, 1000],
  );
});

test('withdrawn values stay withdrawn, also those of a waiting file', { skip }, async (t) => {
  const { register, sumWh } = createCommunity(t);
  const { mail, fetchNew, fetchAll } = await connectMailbox(t, register);
  mail({
    'a.csv': formatDay('P1'),
    'b.csv': formatDay('P2') + formatDay('P3').replace(/.*\n/, ''),
  });
  assert.deepEqual([await fetchNew(), sumWh('P1'), sumWh('P2')], [[1, 1], 9600, 9600]);
  withdrawImports(
    register,
    listSources(register).map(({ id }) => id),
  );
  assignPoint(register, 'P3');
  mail({ 'renamed.csv': formatDay('P1') });
  await fetchAll();
  assert.deepEqual([sumWh('P1'), sumWh('P2'), sumWh('P3')], [0, 0, 0]);
});

test('bank exports follow once their layout is confirmed', { skip }, async (t) => {
  const { books, register, mail, fetchNew } = await openBank(t);
  const [first = '', second = ''] = ['03/20/2025,7.00', '03/21/2025,8.00'].map(
    (row) => `Booking date,Amount\n${row}`,
  );
  mail({ 'first.csv': first, 'second.csv': second });
  assert.deepEqual([await fetchNew(), listReasons(register)], [[0, 2], ['unknownExport']]);
  assert.equal(readBalance(register, 'bank:1'), 0n);
  books.readFile(first, {});
  await fetchNew();
  assert.deepEqual([readBalance(register, 'bank:1'), listReasons(register)], [1500n, []]);
});

test('a withdrawn statement stays withdrawn', { skip }, async (t) => {
  const { books, register, mail, fetchNew, fetchAll } = await openBank(t);
  const { number, reference } = books.bill(1, 3100n, { mandate: '' });
  mail({ 'statement.xml': writeCamt([{ id: 'A', amount: '31.00', text: reference }]) });
  assert.deepEqual([await fetchNew(), books.listOpen(number)], [[1, 0], [0n]]);
  withdrawImport(register, listImports(register)[0]?.id ?? 0, books.homes);
  assert.deepEqual([await fetchAll(), books.listOpen(number)], [[0, 0], [3100n]]);
});

test('a waiting copy is kept for three whole months', { skip }, async (t) => {
  const { books, register, mail, fetchNew } = await openBank(t);
  mail({ 'notes.txt': 'No data' });
  assert.deepEqual(await fetchNew(), [0, 1]);
  for (const [day, count] of [
    ['2025-09-30', 1],
    ['2025-10-01', 0],
  ] as const) {
    books.nowMs = Date.parse(day);
    trustDate(register);
    applyRetention(register);
    assert.deepEqual([countCopies(register), listWaiting(register).length], [count, count]);
  }
});

test('only a mailed statement needs approval for top-ups and payouts', { skip }, async (t) => {
  const server = await startDovecot();
  const site = await PrepaidSite.start({ day: '2025-05-20' });
  t.after(() => Promise.all([server.stop(), site.stop()]));
  writeCommunity(site.office.register, { iban: COMMUNITY.iban });
  const member = await site.addHome('Ann', { iban: createIban(1) });
  const text = referenceOf(parseAccount(site.homes.get(member)?.account ?? ''));
  const path = createTempFolder('statements');
  writeFileSync(join(path, 'a.xml'), writeCamt([{ id: 'A', amount: '20.00', text }]));
  await site.call('inbox_saveSource', { settings: { kind: 'folder', path } });
  assert.equal(await site.call('bank_topups_issue', {}), 1);
  site.requestPayout(member, 500n);
  await site.call('bank_requests_accept', {});

  mailFiles(server, { 'b.xml': writeCamt([{ id: 'B', amount: '30.00', text }]) });
  const form = { settings: describeMailbox(server), password: server.password };
  await site.call('inbox_saveSource', form);
  assert.equal(readBalance(site.office.register, 'bank:1'), 5000n);
  const payout = { kind: 'payout', acceptsObstacles: true } as const;
  await assert.rejects(site.call('bank_topups_issue', {}), /came by mail/);
  await assert.rejects(site.call('bank_file_create', payout), /came by mail/);
  const { statements } = await site.call('inbox_statements', {});
  assert.deepEqual(
    statements.map(({ name, sender, incomingCents }) => [name, sender, incomingCents]),
    [['b.xml', SENDER, 3000n]],
  );
  await site.call('inbox_approveStatements', { ids: statements.map(({ id }) => id) });
  assert.equal(await site.call('bank_topups_issue', {}), 1);
  await site.call('bank_file_create', payout);
});

test("a local folder reaches none of Busbar's own files, also not by a link", async (t) => {
  const site = await PrepaidSite.start({ day: '2025-05-20' });
  t.after(() => site.stop());
  const [{ register }, path] = [site.office, createTempFolder('incoming')];
  const save = (folder: string) =>
    site.call('inbox_saveSource', { settings: { kind: 'folder', path: folder } });
  const keys = join(register.dir, 'keys');
  mkdirSync(keys, { recursive: true });
  writeFileSync(join(keys, 'secret.json'), 'a secret');
  await assert.rejects(save(keys), /Busbar’s own/);
  writeFileSync(join(path, '.hidden'), 'no known format');
  symlinkSync(join(path, '.hidden'), join(path, 'inside.csv'));
  symlinkSync(join(keys, 'secret.json'), join(path, 'file.csv'));
  symlinkSync(keys, join(path, 'folder'));
  // A link to itself cannot be resolved, and must not hide the files after it.
  symlinkSync('circle.csv', join(path, 'circle.csv'));
  await save(path);
  const links = listWaiting(register).filter(({ reason }) =>
    reason?.reason.endsWith('linkOutside'),
  );
  assert.equal(
    links.reduce((sum, { count }) => sum + count, 0),
    2,
  );
  assert.equal(countCopies(register), 1, 'only the link within the folder is read');
});
