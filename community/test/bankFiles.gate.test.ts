// References, the files for the bank, and the journal.
import assert from 'node:assert/strict';
import { changeSettings } from '../src/register/settingTable.js';
import { test } from 'node:test';
import { strFromU8, unzipSync } from 'fflate';
import { formatDay, parseDay } from '../../bills/src/sharing/calendar.js';
import { findBankDay } from '../src/bank/bankDays.js';
import { cancelBatch, confirmBatch, listBatches, loadBankFile } from '../src/bank/batches.js';
import { bookByHand, undoByHand } from '../src/bank/manual.js';
import { isBic, isCreditorId, readIban } from '../../formats/src/bank/iban.js';
import { createJournal, writeJournalCsv, writeJournalXlsx } from '../src/bank/journal.js';
import { createReference, findReferences } from '../../formats/src/bank/reference.js';
import { createDebitFile, createPayoutFile } from '../src/bank/sepa.js';
import { listBookings } from '../src/bank/bookings.js';
import { summariseBank } from '../src/bank/summary.js';
import { completeDrafts } from '../src/invoices/issue.js';
import { readCommunity, writeCommunity } from '../src/register/community.js';
import { addDocument, addPayer, BankAccount, listTexts } from './bankAccount.js';
import { createDocument, createLine } from './printables.js';
import { NO_VALIDATOR, validatePain } from './validatePain.js';

const MARKUP = '=1+1 <b>&"Müller';

test('every document number has a valid reference of its own', () => {
  assert.equal(createReference('539007547034'), 'RF18539007547034');
  const numbers = ['1-0012', '10-012', '1X0012', '10012', '1-0012-C', 'X', '0X', '-X'];
  const references = [...numbers, 'X'.repeat(20), 'Z'.repeat(20), `${'Z'.repeat(19)}X`].map(
    createReference,
  );
  assert.equal(new Set(references).size, references.length);
  for (const reference of references) {
    assert.match(reference, /^RF\d\d[0-9A-Z]{1,21}$/);
    const typed = `paid${reference.toLowerCase().replace(/.{4}/g, '$& ')}thanks`;
    assert.ok(findReferences(typed).includes(reference));
  }
});

test('identifiers are checked by their country and check digits', () => {
  assert.equal(readIban('de89 3704 0044 0532 0130 00'), 'DE89370400440532013000');
  assert.equal(readIban('DE5137040044053201300'), undefined, 'right check digits, one digit short');
  const ids = ['de98 zzz 09999999999', 'DE97ZZZ09999999999', ''];
  assert.deepEqual(ids.map(isCreditorId), [true, false, false]);
  assert.deepEqual(['bkau atww', 'BKAUATW'].map(isBic), [true, false]);
});

test('bank days leave out weekends and the holidays of T2', () => {
  const days = ['2025-04-18', '2026-04-03', '2038-04-23', '2026-05-01', '2025-12-25', '2025-05-06'];
  assert.deepEqual(
    days.map((day) => formatDay(findBankDay(parseDay(day)))),
    ['2025-04-22', '2026-04-07', '2038-04-27', '2026-05-04', '2025-12-29', '2025-05-06'],
  );
});

function billMembers(bank: BankAccount): void {
  bank.bill(1, 1010n, { name: MARKUP });
  bank.bill(2, 20n, { name: '成员二' });
  bank.bill(3, 300n, { iban: '' });
  bank.bill(4, 400n, { mandate: 'a//b' });
  bank.bill(5, -1281n, { mandate: '', name: 'Å'.repeat(100) });
  bank.bill(6, -600n, { iban: '' });
}

test('a document is in one file, until that file is cancelled', (t) => {
  const bank = new BankAccount(t);
  const { register } = bank;
  billMembers(bank);
  assert.throws(() => createDebitFile(register, { date: '2025-05-16' }), /from 2025-05-19 on/);
  const file = createDebitFile(register, { run: 1 });
  assert.deepEqual(listTexts(file.xml, 'InstdAmt'), ['10.10', '0.20']);
  assert.deepEqual(listTexts(file.xml, 'Nm').slice(2), ['1+1 b + Mueller', 'Member M2']);
  assert.deepEqual(listTexts(file.xml, 'ReqdColltnDt'), ['2025-05-19']);
  assert.deepEqual(
    file.leftOut.map(({ hindrance }) => hindrance),
    ['iban', 'mandate'],
  );
  assert.throws(() => createDebitFile(register), { code: 'NOT_FOUND' });
  assert.throws(() => bookByHand(register, { number: '1-0001', kind: 'cash' }), {
    code: 'CONFLICT',
  });
  writeCommunity(register, { name: 'Another name' });
  bank.nowMs += 60_000;
  assert.equal(loadBankFile(register, file.id).xml, file.xml);
  const { inFile, toCollect, toPayOut, byTransfer } = summariseBank(register, 1);
  assert.deepEqual(
    [inFile.cents, toCollect.count, toPayOut.cents, byTransfer.count],
    [1030n, 0, 1281n, 3],
  );

  cancelBatch(register, file.id);
  assert.throws(() => loadBankFile(register, file.id), { code: 'CONFLICT' });
  const again = createDebitFile(register, { date: '2025-05-24' });
  assert.deepEqual(listTexts(again.xml, 'EndToEndId'), ['1-0001.2', '1-0002.2']);
  assert.equal(again.date, '2025-05-26');
  confirmBatch(register, again.id, true);
  assert.deepEqual(bank.listOpen('1-0001', '1-0002'), [0n, 0n]);
  assert.throws(() => cancelBatch(register, again.id), { code: 'CONFLICT' });
  confirmBatch(register, again.id, false);
  assert.deepEqual(
    listBatches(register, 1).map(({ state }) => state),
    ['pending', 'cancelled'],
  );
});

test('debits need euros, a creditor identifier, and an invoice that announced them', (t) => {
  const { register } = new BankAccount(t);
  const member = addPayer(register, 1);
  addDocument(register, member, { number: '1-0001', cents: 100n, currency: 'CHF' });
  assert.throws(() => createDebitFile(register), { code: 'NOT_ALLOWED', message: /CHF/ });
  addDocument(register, { ...member, mandate: '' }, { number: '1-0002', cents: 100n });
  assert.throws(() => createDebitFile(register, { run: 2 }), { code: 'NOT_FOUND' });
  assert.equal(summariseBank(register).toCollect.count, 0);
  writeCommunity(register, { creditorId: '' });
  const options = { includesTransfers: true };
  assert.throws(() => createDebitFile(register, options), { code: 'NOT_READY' });
  writeCommunity(register, { creditorId: 'DE98ZZZ09999999999' });
  assert.equal(createDebitFile(register, options).count, 1);
});

test('an invoice announces only a debit that a file can hold', (t) => {
  const { register } = new BankAccount(t);
  const day = parseDay('2025-05-05');
  const issuing = { register, community: readCommunity(register), run: 1, day, currency: 'EUR' };
  const others = [{ mandate: 'M_2' }, { iban: 'TR330006100519786457841326' }];
  const means = [{}, ...others].map((details, n) => {
    const who = { member: addPayer(register, n, details), isCorrection: false };
    return completeDrafts(issuing, who, [createDocument({})])[0]?.payment.means;
  });
  assert.deepEqual(means, ['debit', 'transfer', 'transfer']);
});

test('a credit note for an unpaid invoice is set off, and not paid out', (t) => {
  const bank = new BankAccount(t);
  const { register } = bank;
  changeSettings(register, { netsDocuments: false });
  const { member, number } = bank.bill(1, 500n, { mandate: '' });
  const corrects = [{ number, date: '2025-05-05' }];
  addDocument(register, member, { number: '2-0001', run: 2, cents: -800n, corrects });
  assert.deepEqual(bank.listOpen(number, '2-0001'), [0n, -300n]);
  assert.equal(summariseBank(register).toPayOut.cents, 300n);
  addDocument(register, member, { number: '3-0001', run: 3, cents: 200n });
  const offset = { number: '2-0001', kind: 'offset' } as const;
  assert.throws(() => bookByHand(register, offset), /cover only 2\.00/);
  bookByHand(register, { ...offset, cents: 200n });
  assert.deepEqual(bank.listOpen('3-0001', '2-0001'), [0n, -100n]);
  const [booking, other] = listBookings(register, '');
  assert.deepEqual([booking?.cents, other], [200n, undefined]);
  undoByHand(register, String(booking?.id));
  assert.deepEqual(bank.listOpen('3-0001', '2-0001'), [200n, -300n]);
});

test('the files pass the official schemas and equal the documents', { skip: NO_VALIDATOR }, (t) => {
  const bank = new BankAccount(t);
  writeCommunity(bank.register, { name: MARKUP, bic: 'BKAUATWW' });
  billMembers(bank);
  bank.register.transact(() => {
    for (let n = 101; n <= 600; n++) bank.bill(n, BigInt(n * 7));
  });
  const debits = validatePain('pain.008.001.08', createDebitFile(bank.register).xml);
  assert.equal(debits, '12277.80 12277.80 12277.80');
  assert.equal(
    validatePain('pain.001.001.09', createPayoutFile(bank.register).xml),
    '12.81 12.81 12.81',
  );
});

test('the journal has VAT by rate and the payments, and names stay text', async (t) => {
  const bank = new BankAccount(t);
  const { register } = bank;
  const lines = [createLine({ netCents: 1000n }), createLine({ netCents: 500n, vatPpm: 100_000n })];
  addDocument(register, addPayer(register, 1, { name: MARKUP }), {
    number: '1-0001',
    cents: 1n,
    lines,
  });
  createDebitFile(register);
  bank.read([
    { amount: '17.50', endToEndId: '1-0001.1' },
    { amount: '-20.50', endToEndId: '1-0001.1', returnCode: 'AM04', date: '2025-05-21' },
  ]);
  bookByHand(register, { number: '1-0001', kind: 'writeOff' });
  const options = {
    from: '2025-01-01',
    to: '2025-12-31',
    language: 'en',
    currency: 'EUR',
  } as const;
  const rows = createJournal(register, options);
  const who = `1-0001,M1,"'=1+1 <b>&""Müller",,,EUR`;
  // The columns up to Payment are those of release 0.7.0; ledger.gate.test.ts has the others.
  const paid = rows.filter((row) => row[1] !== 'Bank statement').map((row) => row.slice(0, 16));
  assert.deepEqual(Buffer.from(writeJournalCsv(paid, 'en')).toString().trim().split('\r\n'), [
    'Date,Kind,Number,Member,Name,VAT ID,Corrects,Currency,Net,Net 10 %,VAT 10 %,Net 20 %,' +
      'VAT 20 %,Gross,Prepaid,Payment',
    `2025-05-05,Invoice,${who},15.00,5.00,0.50,10.00,2.00,17.50,0.00,`,
    `2025-05-19,Debit or payout,${who},,,,,,,,17.50`,
    `2025-05-21,Return,${who},,,,,,,,-17.50`,
    `2025-05-21,Bank charge,${who},,,,,,,,-3.00`,
    `2025-06-20,Write-off,${who},,,,,,,,17.50`,
  ]);
  const parts = Object.values(unzipSync(await writeJournalXlsx(rows))).map((part) =>
    strFromU8(part),
  );
  assert.ok(parts.some((part) => /<t[^>]*>=1\+1 &lt;b&gt;&amp;/.test(part)));
  assert.ok(parts.every((part) => !/<f[ >]/.test(part)));
  assert.ok(parts.some((part) => part.includes('<v>-17.5</v>')));
});
