// Reports that overlap book each payment once, or ask the operator.
import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { formatDay, parseDay } from '../../bills/src/sharing/calendar.js';
import { createReference } from '../../formats/src/bank/reference.js';
import { createTransaction } from '../../formats/src/bank/transaction.js';
import { createPrng } from '../../lab/src/discreteEvents/prng.js';
import { listRuns } from '../../test/seed.js';
import { assignEntries } from '../src/bank/decisions.js';
import { listBankObstacles } from '../src/bank/doubts.js';
import { compareReports, type Report, SCORE } from '../src/bank/repeats.js';
import { createDebitFile } from '../src/bank/sepa.js';
import { listUnmatched } from '../src/bank/suggestions.js';
import { readBalance } from '../src/ledger/balances.js';
import { BankAccount } from './bankAccount.js';
import { MockBank } from './mockBank.js';
import { COMMUNITY } from './printables.js';

const NO_IDS = { hasIds: false };
const DEBT = 100_000n;

/** One member owes DEBT, and pays in parts. */
function openBooks(t: TestContext) {
  const books = new BankAccount(t);
  const { register } = books;
  const { number, reference } = books.bill(1, DEBT, { mandate: '' });
  const bank = new MockBank(COMMUNITY.iban.replaceAll(' ', ''), '2025-05-19', 5000n);
  const readPaid = (): bigint => DEBT - (books.listOpen(number)[0] ?? 0n);
  return {
    books,
    register,
    bank,
    readPaid,
    pay: (cents: bigint) => bank.book({ cents, text: reference }),
    read: (...files: readonly string[]) => files.map((file) => books.readFile(file, {})),
    writeRow: (date: string) => `Date;Amount;Purpose\n${date};10.00;${reference}\n`,
    wait(days = 1): void {
      bank.today = formatDay(parseDay(bank.today) + days);
    },
    listReasons: () => listUnmatched(register).map(({ reason }) => reason as string),
    assertAgreement(label?: string): void {
      assert.deepEqual(
        [readBalance(register, 'bank:1'), readPaid(), listBankObstacles(register)],
        [bank.balanceCents, bank.balanceCents - 5000n, []],
        label,
      );
      assert.deepEqual(listUnmatched(register), [], label);
    },
  };
}

test('the evidence makes two reports one payment, two payments or a question', () => {
  const [text, id] = [createReference('1-0001'), { entryId: 'BANK-0001' }];
  const csv = { format: 'csv', text: 'Transfer' } as const;
  const cases: [keyof typeof SCORE, Partial<Report>, Partial<Report>][] = [
    ['different', { ...id, iban: 'A' }, { ...id, iban: 'B' }],
    ['different', { text }, { text: createReference('1-0002') }],
    ['different', { text, entryId: '1' }, { text, entryId: '2' }],
    ['different', { text, entryId: '1', day: 11 }, { text, entryId: '1' }],
    ['different', { text, iban: 'A', statement: 1 }, { text: `${text} May`, order: '1-0001.1' }],
    ['different', { ...csv, iban: 'A', day: 16 }, { iban: 'A' }],
    ['sameById', { ...id, day: 15 }, { ...id, text }],
    ['same', { text: `${text} thanks` }, { text }],
    ['same', { ...csv, iban: 'A' }, { iban: 'A' }],
    ['same', { format: '053', statement: 1 }, { text }],
    ['ask', { iban: 'A', text: 'Flat' }, { iban: 'A', text: 'Shop' }],
    ['ask', { ...csv, name: 'Club' }, { name: 'Club' }],
    ['ask', { ...csv, iban: 'A', day: 15 }, { iban: 'A' }],
  ];
  const base = createTransaction('054', 10, 100n);
  for (const [outcome, a, b] of cases) {
    const score = compareReports({ ...base, ...a }, { ...base, ...b });
    assert.equal(Math.floor(score), SCORE[outcome], JSON.stringify([a, b]));
  }
});

/** The bank has a file with two debits of 20.00, which are due today. */
function openDebits(t: TestContext) {
  const books = new BankAccount(t);
  const bills = [1, 2].map((n) => books.bill(n, 2000n));
  const file = createDebitFile(books.register);
  const bank = new MockBank(COMMUNITY.iban.replaceAll(' ', ''), file.date);
  bank.submit(file.xml);
  return { books, bills, bank, listOpen: () => books.listOpen('1-0001', '1-0002') };
}

test("a file's sum that a CSV export dates otherwise waits, and is not booked twice", (t) => {
  const { books, bank, listOpen } = openDebits(t);
  const [sum = assert.fail()] = bank.execute();
  books.readFile(bank.writeCsv([{ ...sum, date: formatDay(parseDay(sum.date) + 1) }]), {});
  books.readFile(bank.writeStatement());
  assert.deepEqual(listOpen(), [0n, 0n]);
  bank.today = formatDay(parseDay(bank.today) + 1);
  books.readFile(bank.writeStatement());
  assert.deepEqual(
    [listOpen(), readBalance(books.register, 'bank:1'), listUnmatched(books.register)],
    [[0n, 0n], 4000n, []],
  );
});

test('transfers that add up to a sum do not replace its debits', (t) => {
  const { books, bills, bank, listOpen } = openDebits(t);
  bank.book({ cents: -100n, text: 'Charges' });
  books.readFile(bank.writeStatement(NO_IDS));
  bank.execute();
  const { member, reference } = bills[0] ?? assert.fail();
  for (const text of [reference, `${reference} again`])
    bank.book({ cents: 2000n, text, iban: member.iban });
  const details = bank.writeNotification(bank.bookings, NO_IDS);
  for (const file of [details, ...bank.writePages(1, NO_IDS)]) books.readFile(file);
  assert.deepEqual(listOpen(), [-4000n, 0n]);
});

for (const { seed, count } of listRuns(10))
  test(`paged exports without ids overlap, and book each entry once (seed ${seed})`, (t) => {
    for (let run = 0; run < count; run++) {
      const random = createPrng(seed * 1000 + run);
      const { bank, pay, read, wait, assertAgreement } = openBooks(t);
      const days: string[] = [];
      for (let day = 0; day < 3; day++, wait()) {
        days.push(bank.today);
        for (let n = random.between(2, 5); n > 0; n--) pay(random.pick([100n, 200n, 400n]));
      }
      wait(-1);
      const isNumbered = random.chance(0.5);
      const exports = [days[0], random.pick(days), random.pick(days)].map((first = '', place) => {
        const number = isNumbered ? place + 1 : 0;
        const pages = bank.exportPages(first, { size: random.between(1, 5), number, ...NO_IDS });
        return random.chance(0.3) ? random.shuffle(pages) : pages;
      });
      read(...random.shuffle(exports).flat());
      assertAgreement(`run ${run}`);
    }
  });

test('a page that may repeat another statement pays nothing until the pages are complete', (t) => {
  const { bank, pay, read, readPaid, listReasons, assertAgreement } = openBooks(t);
  for (const cents of [100n, 200n, 400n]) pay(cents);
  const [first = '', second = ''] = bank.writePages(2, NO_IDS);
  bank.bookings.reverse();
  read(bank.exportStatement(bank.today, NO_IDS), second);
  assert.deepEqual([readPaid(), listReasons()], [700n, ['repeat']]);
  read(first);
  assertAgreement();
});

test('an equal payment on a later page is money, also if an export showed only the first', (t) => {
  const { bank, pay, read, assertAgreement } = openBooks(t);
  pay(100n);
  const early = bank.exportStatement(bank.today, NO_IDS);
  pay(100n);
  pay(100n);
  const [first = '', second = '', third = ''] = bank.writePages(1, NO_IDS);
  read(early, first, third, second);
  assertAgreement();
});

test('a statement follows an export whose entries add up to 0', (t) => {
  const { register, bank, pay, read, wait, readPaid } = openBooks(t);
  const firstDate = bank.today;
  pay(700n);
  read(bank.writeStatement());
  wait(2);
  bank.book({ cents: -700n, text: 'Rent' });
  read(bank.writeStatement(), bank.exportStatement(firstDate));
  pay(810n);
  read(bank.writeStatement());
  assert.deepEqual(
    [readBalance(register, 'bank:1'), readPaid(), listBankObstacles(register)],
    [bank.balanceCents, 1510n, []],
  );
});

test('notifications that share only day and amount are not taken for one payment', (t) => {
  const { books, register, listReasons } = openBooks(t);
  books.read([{ amount: '10.00', name: 'Member 1' }], '054');
  assert.deepEqual(books.read([{ amount: '10.00', text: 'Gift' }], '054'), { unmatched: 1 });
  assert.deepEqual([readBalance(register, 'bank:1'), listReasons()[1]], [2000n, 'repeat']);
});

for (const order of ['CSV first', 'CSV between', 'CSV last'])
  for (const date of ['2025-05-20', '2025-05-23'])
    test(`a CSV row of ${date} is the payment of another day (${order})`, (t) => {
      const { register, bank, pay, read, writeRow, wait, assertAgreement, readPaid } = openBooks(t);
      const files = [bank.writeStatement()];
      wait(2);
      pay(1000n);
      files.push(bank.writeStatement());
      wait(3);
      files.push(bank.writeStatement());
      files.splice(['CSV first', '', 'CSV between', 'CSV last'].indexOf(order), 0, writeRow(date));
      for (const file of files) {
        read(file);
        assert.ok(readPaid() <= 1000n);
      }
      const refuted = listUnmatched(register).map(({ id }) => id);
      assert.equal(refuted.length, order === 'CSV last' || order === 'CSV between' ? 1 : 0);
      assignEntries(register, refuted, { kind: 'duplicate' });
      read(...files);
      assertAgreement();
      if (order === 'CSV first')
        assert.deepEqual(
          ['2025-05-20', '2025-05-21'].map((day) => readBalance(register, 'bank:1', parseDay(day))),
          [5000n, 6000n],
        );
    });

test('equal payments of two days are both booked once the statements show them', (t) => {
  const { bank, pay, read, wait, assertAgreement } = openBooks(t);
  pay(1000n);
  const first = bank.writeStatement();
  wait(2);
  read(bank.writeCsv([pay(1000n)]), first, bank.writeStatement());
  assertAgreement();
});

test('the operator says whether a CSV row before the first statement is its payment', (t) => {
  const { register, bank, pay, read, writeRow, listReasons, assertAgreement } = openBooks(t);
  pay(1000n);
  const files = [writeRow('2025-05-17'), bank.writeStatement(NO_IDS)];
  read(...files);
  assert.deepEqual(listReasons(), ['repeat']);
  assignEntries(register, [listUnmatched(register)[0]?.id ?? 0], { kind: 'duplicate' });
  read(...files);
  assertAgreement();
  assert.equal(readBalance(register, 'opening'), -5000n);
});
