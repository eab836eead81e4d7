// The documents of a `sharing` run: amounts, numbers, corrections, the preview, and personal data.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { z } from 'zod';
import { listProvedDays } from '../../bills/src/document/chart.js';
import { sumOf } from '../../core/src/amount.js';
import { parseDay } from '../../bills/src/sharing/calendar.js';
import { listDocuments } from '../src/invoices/documents.js';
import { bookByHand } from '../src/bank/manual.js';
import { splitBill } from '../../bills/src/document/fromBill.js';
import { listDocumentRows } from '../src/invoices/overview.js';
import { openPrinter } from '../src/billing/printable.js';
import {
  closeBilling,
  previewBilling,
  previewDocument,
  readBillingStatus,
} from '../src/billing/runs.js';
import { isSealDue } from '../src/billing/seals.js';
import type { OperatorContext } from '../src/console/route.js';
import { reissueRoutes } from '../src/console/routes/reissue.js';
import { DOCUMENT_TABLES } from '../src/invoices/tables.js';
import { defineMeta, type Register } from '../src/register/database.js';
import { eraseMember } from '../src/office/erase.js';
import { exportMember } from '../src/office/exportMember.js';
import { findMember, type Member } from '../src/register/members.js';
import { openRegister } from '../src/office/openRegister.js';
import { listInvoices } from '../src/sharing/invoices.js';
import { createDay, startCommunity } from './billedCommunity.js';
import { formatEnglish } from '../../messages/src/explainedError.js';

const [DAY_1, DAY_2] = ['2025-03-30', '2025-03-31'];
const LATER = '2025-07-01T00:00:00Z';

const listIssued = (register: Register, run: number) =>
  listDocuments(register, { run }).map(({ document }) => document);

test('a bill becomes an invoice and a credit note, with VAT by status', async (t) => {
  const { community, register, edit } = await startCommunity(t);
  edit(1, { vat: 'liable', vatId: 'ATU87654321' });
  community.import(...createDay(DAY_1));
  await community.close(DAY_1);
  const documents = listIssued(register, 1);
  assert.deepEqual(
    documents.map((one) => [one.number, one.side, one.netCents, one.grossCents, one.payment.means]),
    [
      ['1-0001', 'charges', 10n, 12n, 'none'],
      ['1-0001-C', 'credits', -100n, -120n, 'payout'],
      ['1-0002', 'charges', 110n, 132n, 'transfer'],
      ['1-0003', 'charges', 110n, 132n, 'transfer'],
    ],
  );
  const bills = listInvoices(register, {}).map(({ data }) => data);
  assert.equal(
    sumOf(documents.map(({ grossCents }) => grossCents)),
    sumOf(bills.map(({ totalCents }) => BigInt(totalCents))),
  );
  assert.throws(() => register.run("UPDATE documents SET data = '{}'"), /never changes/);

  const roof = bills[0] ?? assert.fail();
  const untaxed = { ...roof, vatLines: [], lines: roof.lines.map((l) => ({ ...l, vatPpm: '0' })) };
  const listCategories = (vat: string, vatId: string): string =>
    splitBill({
      ...untaxed,
      issuer: { ...roof.issuer, vatId },
      member: { ...roof.member, vat, vatId },
    })
      .flatMap((part) => part.vat.map(({ category }) => category))
      .join();
  assert.equal(listCategories('private', 'ATU1'), 'E,O');
  assert.equal(listCategories('exempt', 'ATU1'), 'E,E');
  assert.equal(listCategories('exempt', ''), 'O,O');
  assert.equal(listCategories('reverse-charge', 'ATU1'), 'E,AE');
});

test('a correction names what it corrects, and arrears are shown but not added', async (t) => {
  const { community, register, office, edit } = await startCommunity(t);
  edit(3, { language: 'de' });
  community.import(...createDay(DAY_1), ...createDay(DAY_2));
  await community.close(DAY_1);
  bookByHand(register, { number: '1-0003', kind: 'cash', cents: 132n });
  community.import(...createDay(DAY_1, '30').map((rows) => ({ ...rows, version: LATER })));
  await community.close(DAY_2);
  const documents = listIssued(register, 2);
  assert.deepEqual(
    documents.map(({ number, dueCents, arrearsCents }) => `${number} ${dueCents} ${arrearsCents}`),
    [
      '2-0001 12 0',
      '2-0001-C -100 0',
      '2-0002 132 132',
      '2-0003 132 0',
      '2-0004 60 0',
      '2-0005 -60 0',
    ],
  );
  const { corrects, from, remarks, lines } = documents.at(-1) ?? assert.fail();
  assert.deepEqual([corrects, from], [[{ number: '1-0003', date: '2026-01-15' }], DAY_1]);
  assert.match(remarks.join(), /^Korrigiert 1-0003 \(30\. März 2025\)/);
  assert.deepEqual([lines[0]?.microUnits, lines[0]?.detail], [-2_500_000n, 'Zählpunkt shopC']);
  assert.deepEqual(
    listDocumentRows(register, { run: 1 }).map(
      ({ state, correctedBy }) => `${state} ${correctedBy}`,
    ),
    ['paid ', 'closed ', 'closed 2-0004', 'corrected 2-0005'],
  );
  const { runs, next } = await readBillingStatus(office);
  assert.deepEqual([runs[1]?.toCollectCents, runs[1]?.toPayOutCents], [132n, 76n]);
  assert.deepEqual(next, { month: '2025-04', from: '2025-04-01', to: '2025-04-30', isOver: true });
});

test('a preview works in the middle of a month, with gaps, and changes nothing', async (t) => {
  const { community, register, office, edit } = await startCommunity(t);
  edit(3, { name: '' });
  const today = createDay('2026-01-15').map((rows) => ({
    ...rows,
    kwh: { ...rows.kwh, 23: null },
  }));
  community.import(...createDay('2026-01-14'), ...today);
  const dump = () =>
    register
      .all<{ name: string }>("SELECT name FROM sqlite_master WHERE type = 'table'")
      .map(({ name }) => register.all(`SELECT * FROM ${name}`));
  const before = dump();
  const month = { month: '2026-01' };
  const { to, rows, findings, obstacles, sums } = await previewBilling(office, month);
  assert.deepEqual([to, obstacles], ['2026-01-15', ['notOver', 'noName', 'gap']]);
  assert.deepEqual([rows[0]?.warnings, sums.boughtWh], [['noAddress', 'noIban'], 20_000]);
  const gap = findings.find(({ kind, point }) => kind === 'gap' && point === 'flatC');
  // The zeros for the hours to come are no measurements.
  assert.deepEqual([gap?.name, gap?.from, gap?.intervals], ['Member 2', '2026-01-15', 11]);
  const { document, days, proof } = await previewDocument(office, {
    ...month,
    member: 1,
    place: 1,
  });
  assert.deepEqual(
    [document.number, document.side, days.length, proof],
    ['', 'credits', 2, undefined],
  );
  await assert.rejects(closeBilling(office, month), { code: 'USAGE', message: /not over/ });
  await assert.rejects(
    closeBilling(office, { to: '2026-01-14', allowNoAddress: true }),
    /have no name: M3/,
  );
  assert.deepEqual(dump(), before);
});

test('a preview with corrections shows what the close then issues', async (t) => {
  const { community, register, office } = await startCommunity(t);
  community.import(...createDay(DAY_1));
  await community.close(DAY_1);
  community.import(...createDay(DAY_1, '30'), ...createDay(DAY_2));
  const { rows } = await previewBilling(office, { to: DAY_2 });
  await community.close(DAY_2);
  const issued = listDocumentRows(register, { run: 2 });
  assert.ok(issued.some(({ corrects }) => corrects.length > 0));
  assert.deepEqual(
    rows.flatMap(({ documents }) => documents.map(({ grossCents }) => grossCents)).sort(),
    issued.map(({ grossCents }) => grossCents).sort(),
  );
});

test('others can write to the register during a preview', async (t) => {
  const { community, register, office } = await startCommunity(t);
  community.import(...createDay(DAY_1));
  const other = openRegister(register.dir);
  t.after(() => other.close());
  other.exec('PRAGMA busy_timeout = 0');
  const onProgress = (step: string) =>
    other.transact(() => other.writeMeta(defineMeta('step', z.string()), step));
  await previewBilling({ ...office, onProgress }, { to: DAY_1 });
  assert.equal(register.readMeta(defineMeta('step', z.string())), 'computing invoices');
});

test('a run whose backup failed is closed, and nobody gets its documents', async (t) => {
  const { community, register, office } = await startCommunity(t);
  community.import(...createDay(DAY_1));
  const { stage, documents, backupError } = await closeBilling(office, {
    to: DAY_1,
    allowNoAddress: true,
  });
  assert.deepEqual([stage, documents], ['closed', 4]);
  assert.match(backupError ? formatEnglish(backupError) : '', /node\.toml/);
  assert.deepEqual(listDocuments(register), []);
  await assert.rejects(openPrinter(office, 1), { code: 'NOT_READY', message: /backup/ });
  assert.equal(isSealDue(register), false, 'the backup that releases the run has its seal');
  assert.equal((await closeBilling(office, {})).outcome, 'unchanged');
  const wish = { run: 1, reason: 'Wrong address' };
  await reissueRoutes.billing_reissue.run(office as OperatorContext as never, wish);
  assert.equal(isSealDue(register), false);
});

test('documents are exported, outlive an erasure without their proof, and expire', async (t) => {
  const { community, register, office } = await startCommunity(t);
  community.import(...createDay(DAY_1));
  await community.close(DAY_1);
  const member = findMember(register, 2) as Member;
  const exported = JSON.stringify(exportMember(register, member));
  assert.match(exported, /"documents":\[\{"number":"1-0002"/);
  assert.doesNotMatch(exported, /Member [13]/);
  const stored = listDocuments(register, { member: 2 })[0] ?? assert.fail();
  const load = async () => (await openPrinter(office, 1)).load(stored);
  assert.equal(listProvedDays(await load())[0]?.sharedImportWh, 5000);
  assert.throws(() => eraseMember(register, member), /document 1-0002 is open/);
  assert.match(
    eraseMember(register, member, true).retained.join(),
    /document 1-0002 .*1\.32 \w+ are open/,
  );
  const { days, proof } = await load();
  assert.deepEqual([days, proof, listDocuments(register).length], [[], undefined, 4]);
  const limits = { valuesBeforeDay: 0, invoicesBeforeDay: parseDay('2027-01-01') };
  const expire = (): string[] => {
    register.transact(() => DOCUMENT_TABLES.applyRetention?.(register, limits));
    return listDocuments(register).map(({ document }) => document.number);
  };
  const settle = ({ document }: typeof stored): void =>
    bookByHand(register, { number: document.number, kind: 'cash' });
  // The roof's invoice is set off against its credit note.
  for (const other of listDocuments(register))
    if (other.member !== 2 && other.document.payment.means !== 'none') settle(other);
  assert.deepEqual(expire(), ['1-0002'], 'an open invoice stays');
  settle(stored);
  assert.deepEqual(expire(), []);
});
