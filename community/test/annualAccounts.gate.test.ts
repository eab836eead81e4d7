// The annual accounts and the journal by account, across the turn of a year. hledger reads the
// journal of a fixed year. test/books/annualAccounts.ts checks random years.
import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { trustDate } from '../../cli/test/registerFolder.js';
import { formatDay, parseDay } from '../../bills/src/sharing/calendar.js';
import { printFixed } from '../../core/src/decimal.js';
import { tablesMessages } from '../../messages/generated/all/tables.js';
import { createAccountJournal } from '../src/bank/accountJournal.js';
import { confirmBatch } from '../src/bank/batches.js';
import { listBookings } from '../src/bank/bookings.js';
import { assignEntries, splitEntry, type Target, undoEntry } from '../src/bank/decisions.js';
import { writeJournalCsv } from '../src/bank/journal.js';
import { bookByHand } from '../src/bank/manual.js';
import { createDebitFile, createPayoutFile } from '../src/bank/sepa.js';
import { listUnmatched } from '../src/bank/suggestions.js';
import { listBalances } from '../src/ledger/report.js';
import { createLineNamer } from '../src/ledger/statement.js';
import { applyRetention } from '../src/office/retention.js';
import { writeCommunity } from '../src/register/community.js';
import { findMonth } from '../src/reports/energyStore.js';
import { createReport } from '../src/reports/report.js';
import { createStatement } from '../src/reports/statement.js';
import { addDocument, addPayer, BankAccount } from './bankAccount.js';
import { MockBank } from './mockBank.js';
import { COMMUNITY, createLine } from './printables.js';

const YEAR = { from: '2026-01-01', to: '2026-12-31' };
const NEXT_YEAR = { from: '2027-01-01', to: '2027-12-31' };
const INSURANCE = { cents: -8900n, name: 'Sample Insurance', text: 'Liability 2026' };
const noHledger = spawnSync('hledger', ['--version']).status !== 0 && 'hledger is not installed';

/** A member with a mandate, one who pays by transfer, and a producer who is liable for VAT. */
function openBooks(t: TestContext, today: string) {
  const books = new BankAccount(t);
  const { register } = books;
  const bank = new MockBank(COMMUNITY.iban, today, 50_000n);
  const [debtor, payer] = [addPayer(register, 1), addPayer(register, 2, { mandate: '' })];
  const producer = addPayer(register, 3);
  const goTo = (day: string): void => {
    [bank.today, books.nowMs] = [day, Date.parse(`${day}T10:00Z`)];
  };
  /** Sells for 16.00 and 4.00, buys for 10.00 and 20 % VAT, and charges a fee if one is given. */
  const bill = (month: string, { vatPpm = 0n, feeCents = 0n } = {}): void => {
    const [from, to] = [`${month}-01`, formatDay(findMonth(parseDay(`${month}-01`)).lastDay)];
    const days = { from, to, date: bank.today, dueDate: bank.today };
    const tax = { vatPpm, vatCategory: vatPpm === 0n ? 'O' : 'S' } as const;
    const fee = createLine({ netCents: feeCents, unit: 'month', ...tax });
    const sell = (netCents: bigint) => createLine({ netCents, ...tax });
    for (const [member, lines] of [
      [debtor, [sell(1600n), fee]],
      [payer, [sell(400n)]],
      [producer, [createLine({ netCents: -1000n })]],
    ] as const) {
      const [number, cents] = [`R${month}-${member.id}`, lines[0].netCents];
      addDocument(register, member, { number, cents, lines, ...days });
    }
  };
  const findEntry = (cents: bigint): number =>
    listUnmatched(register).find((one) => one.cents === cents)?.id ?? assert.fail(`${cents}`);
  const assign = (cents: bigint, target: Target): number => {
    const id = findEntry(cents);
    assignEntries(register, [id], target);
    return id;
  };
  const report = ({ from, to } = YEAR, by: 'delivery' | 'booking' = 'delivery') => {
    const all = createReport(register, { firstDay: parseDay(from), lastDay: parseDay(to), by });
    const { openingCents, broughtInCents, closingCents, rows } = all.assets;
    assert.equal(openingCents + broughtInCents + all.money.resultCents, closingCents);
    const closing = Object.fromEntries(rows.map((row) => [row.position, row.closingCents]));
    return { ...all, closing };
  };
  const exportJournal = (span = YEAR, caveats: string[] = []): string => {
    const options = { ...span, language: 'en', currency: 'EUR', by: 'delivery', caveats } as const;
    return Buffer.from(writeJournalCsv(createAccountJournal(register, options), 'en')).toString();
  };
  goTo(today);
  const people = { debtor, payer, producer };
  return { ...people, books, register, bank, goTo, bill, findEntry, assign, report, exportJournal };
}

/** November is billed, and December's statement is read on 8 January. */
function readDecember(t: TestContext) {
  const all = openBooks(t, '2026-12-03');
  const { books, bank, goTo, bill } = all;
  bill('2026-11');
  goTo('2026-12-15');
  bank.book({ cents: 400n, name: 'A relative', text: 'power' });
  goTo('2026-12-22');
  bank.book(INSURANCE);
  const statement = bank.writeStatement();
  goTo('2027-01-08');
  books.readFile(statement);
  return all;
}

test("treasurer-year-end-assignment: a payment counts on the bank's day", (t) => {
  const { register, debtor, payer, goTo, bill, assign, report } = readDecember(t);
  assert.deepEqual([report().money.resultCents, report().closing.unassigned], [800n, 8500n]);
  undoEntry(register, assign(400n, { kind: 'member', member: debtor.id }));
  undoEntry(register, assign(-8900n, { kind: 'charges' }));
  goTo('2027-01-09');
  assign(400n, { kind: 'member', member: payer.id });
  assign(-8900n, { kind: 'ignore' });
  const { money, closing, openItems, assets } = report();
  assert.deepEqual([money.resultCents, assets.broughtInCents], [-8100n, 50_000n]);
  assert.deepEqual(closing, { bank: 41_500n, receivable: 1600n, payable: -1200n });
  assert.deepEqual(
    openItems.map(({ item }) => item),
    ['R2026-11-1', 'R2026-11-3'],
  );
  assert.equal(report(NEXT_YEAR).money.resultCents, 0n);
  const balances = listBalances(register, parseDay(YEAR.to));
  assert.ok(balances.every(({ account }) => account !== 'unassigned'));
  const span = { firstDay: parseDay(YEAR.from), lastDay: parseDay(YEAR.to) };
  const { lines, closingCents } = createStatement(register, payer, span);
  assert.deepEqual([lines.at(-1)?.date, closingCents], ['2026-12-15', 0n]);
  assert.equal(createStatement(register, debtor, span).lines.length, 1);

  bill('2026-12');
  const read = (by: 'delivery' | 'booking') => {
    const own = report(YEAR, by);
    return [own.money.resultCents, own.closing.receivable, report(NEXT_YEAR, by).money.resultCents];
  };
  assert.deepEqual(read('delivery'), [-7300n, 3600n, 0n]);
  assert.deepEqual(read('booking'), [-8100n, 1600n, 800n]);
});

test("a payment for a written-off invoice reduces the write-off on the bank's day", (t) => {
  const { register, payer, goTo, assign, report } = readDecember(t);
  goTo('2026-12-10');
  bookByHand(register, { number: 'R2026-11-2', kind: 'writeOff' });
  goTo('2027-01-08');
  assign(400n, { kind: 'member', member: payer.id });
  const writeOffs = ['2026-12-14', '2026-12-15'].map(
    (to) => report({ ...YEAR, to }).money.writeOffCents,
  );
  assert.deepEqual(writeOffs, [400n, 0n]);
  assert.ok(report().openItems.every(({ member }) => member !== payer.id));
});

test('a file that is marked as executed counts on its own day, and is named', (t) => {
  const { register, debtor, producer, goTo, bill, report } = openBooks(t, '2026-12-03');
  bill('2026-11');
  const files = [createDebitFile(register), createPayoutFile(register)];
  goTo('2027-01-08');
  for (const { id } of files) confirmBatch(register, id, true);
  assert.deepEqual(report().closing, { bank: 0n, transit: 400n, receivable: 400n });
  const span = { firstDay: parseDay(YEAR.from), lastDay: parseDay(YEAR.to) };
  const names = [debtor, producer].flatMap((member) => {
    const { lines } = createStatement(register, member, span);
    return lines.map(createLineNamer(tablesMessages.en.journal, lines));
  });
  assert.deepEqual(names, ['Invoice', 'Direct debit', 'Self-billing note', 'Payout']);
});

test('treasurer-input-vat: a community deducts VAT only once it charges some', (t) => {
  const { register, goTo, bill, report } = openBooks(t, '2026-12-03');
  const read = (span = YEAR) => {
    const { money, closing } = report(span);
    return [money.resultCents, money.undeductedVatCents, closing.vat];
  };
  bill('2026-11');
  assert.deepEqual(read(), [800n, 200n, undefined]);
  writeCommunity(register, { inputVatFrom: '2026-11-01' });
  assert.deepEqual(read(), [1000n, 0n, 200n]);
  writeCommunity(register, { inputVatFrom: '' });
  goTo('2027-02-03');
  bill('2026-12', { vatPpm: 200_000n });
  bill('2027-01');
  assert.deepEqual(read(), [1800n, 200n, -200n]);
  assert.deepEqual(read(NEXT_YEAR), [800n, 200n, -200n]);

  register.afterWrite = () => {};
  for (const day of ['2037-06-01', '2040-06-01']) {
    goTo(day);
    applyRetention(register);
    assert.equal(report({ ...YEAR, to: day }).closing.vat, -200n);
  }
});

test('VAT on an invoice that ends in the next year leaves this year alone', (t) => {
  const { register, debtor, goTo, bill, report } = openBooks(t, '2026-12-03');
  bill('2026-11');
  goTo('2027-01-05');
  const lines = [createLine({ netCents: 1200n, vatPpm: 200_000n, vatCategory: 'S' })];
  const days = { from: '2026-11-01', to: '2027-10-31', date: '2027-01-05', dueDate: '2027-01-05' };
  addDocument(register, debtor, { number: 'R-FEE', cents: 1200n, lines, ...days });
  assert.equal(report().money.undeductedVatCents, 200n);
});

test('treasurer-journal: an expense has one row, and an invoice one for each account', (t) => {
  const { register, goTo, bill, assign, exportJournal } = readDecember(t);
  undoEntry(register, assign(-8900n, { kind: 'ignore' }));
  assign(-8900n, { kind: 'ignore', category: 'insurance' });
  bill('2026-12', { feeCents: 250n });
  const listRows = (): string[] =>
    exportJournal({ ...YEAR, from: '2026-12-15' })
      .trim()
      .split('\r\n')
      .slice(1)
      .map((row) => row.split(',').toSpliced(6, 7).join());
  const rows = [
    '2026-12-15,Bank statement,,,A relative,power,Bank,Unassigned money,4.00',
    '2026-12-22,Other bank entry,,,Sample Insurance,Liability 2026,Insurance,Bank,89.00',
    '2026-12-31,Invoice,R2026-12-1,M1,Member 1,,Member,Sales,16.00',
    '2026-12-31,Invoice,R2026-12-1,M1,Member 1,,Member,Fees,2.50',
    '2026-12-31,Invoice,R2026-12-2,M2,Member 2,,Member,Sales,4.00',
    '2026-12-31,Self-billing note,R2026-12-3,M3,Member 3,,Purchases,Member,12.00',
  ];
  assert.deepEqual(listRows(), rows);
  const [{ name, text, category } = assert.fail()] = listBookings(register, 'liability');
  assert.deepEqual([name, text, category], [INSURANCE.name, INSURANCE.text, 'insurance']);

  // The expense is part of the books, and so is kept for as long as invoices are.
  register.afterWrite = () => {};
  goTo('2036-06-01');
  trustDate(register);
  applyRetention(register);
  assert.deepEqual(listRows(), rows);
  goTo('2037-06-01');
  trustDate(register);
  applyRetention(register);
  assert.deepEqual(listBookings(register, 'Sample'), []);
});

/** Bills 2026 month by month, with VAT from July. Returns the bank's closing balances. */
function playYear(all: ReturnType<typeof openBooks>): Map<string, bigint> {
  const { books, register, bank, payer, goTo, bill, assign, findEntry } = all;
  const balances = new Map<string, bigint>();
  for (let month = 1; month <= 12; month++) {
    const billed = `2026-${String(month).padStart(2, '0')}`;
    const next = month === 12 ? '2027-01' : `2026-${String(month + 1).padStart(2, '0')}`;
    goTo(`${next}-03`);
    bill(billed, { vatPpm: month > 6 ? 200_000n : 0n, feeCents: 250n });
    const [debit = assert.fail()] = bank.submit(createDebitFile(register).xml);
    bank.submit(createPayoutFile(register).xml);
    goTo(`${next}-20`);
    bank.execute();
    if (month === 3) bank.sendBack(debit, 'AM04', { chargeCents: 300n });
    if (month === 9) bank.book({ cents: -500n, name: 'Tax office', text: 'VAT' });
    if (month === 11) bank.book(INSURANCE);
    if (month === 11) bank.book({ cents: 7000n, name: 'Town', text: 'Grant, and "power"' });
    balances.set(bank.today, bank.balanceCents);
    books.readFile(bank.writeStatement());
    if (month === 5) bookByHand(register, { number: 'R2026-01-2', kind: 'writeOff' });
  }
  assign(-500n, { kind: 'ignore', category: 'vatSettled' });
  assign(-8900n, { kind: 'ignore', category: 'insurance' });
  splitEntry(register, findEntry(7000n), [6000n, 1000n]);
  assign(6000n, { kind: 'ignore', category: 'grants' });
  assign(1000n, { kind: 'member', member: payer.id });
  return balances;
}

test("hledger accepts the bank's balances, and finds the same result", { skip: noHledger }, (t) => {
  const all = openBooks(t, '2026-01-02');
  const balances = playYear(all);
  const { money, assets } = all.report();
  // Sales and fees, purchases, VAT until June, the return, the write-off, insurance and the grant.
  const result = 12n * (2250n - 1000n) - 6n * 200n - 300n - 400n - 8900n + 6000n;
  assert.equal(money.resultCents, result);
  const run = (input: string, ...args: string[]): string =>
    execFileSync('hledger', args, {
      input,
      encoding: 'utf8',
      stdio: 'pipe',
      env: { ...process.env, LC_ALL: 'C.UTF-8' },
    });
  const file = join(all.register.dir, 'journal.csv');
  writeFileSync(file, all.exportJournal({ from: '2025-01-01', to: '2027-12-31' }, ['A note.']));
  const journal = run('', '-f', file, '--rules-file', 'examples/books/journal.rules', 'print');
  const sum = (accounts: string, errorCents = 0n): string | undefined => {
    const assertions = [...balances].map(
      ([day, cents]) => `${day}\n  assets:Bank  0 = ${printFixed(cents + errorCents, 2)}\n`,
    );
    const args = ['-f-', 'balance', '--end=2027-01-01', '--output-format=csv', accounts];
    return /"total","(.*)"/.exec(run([journal, ...assertions].join('\n'), ...args))?.[1];
  };
  assert.equal(sum('^(income|expenses):'), printFixed(-money.resultCents, 2));
  assert.equal(sum('^assets:'), printFixed(assets.closingCents, 2));
  assert.throws(() => sum('^assets:', 1n), /balance assertion/);
});
