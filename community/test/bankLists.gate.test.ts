// The lists of the Bank view: one state for each member, and pages that lose no row.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parseDay } from '../../bills/src/sharing/calendar.js';
import { listBatches } from '../src/bank/batches.js';
import { listBookings } from '../src/bank/bookings.js';
import { bookByHand } from '../src/bank/manual.js';
import { listMemberStates } from '../src/bank/memberStates.js';
import { searchOrders } from '../src/bank/orderMarks.js';
import { createDebitFile, createPayoutFile } from '../src/bank/sepa.js';
import { summariseBank } from '../src/bank/summary.js';
import { addOpeningItem } from '../src/ledger/opening.js';
import { addDocument, addPayer, BankAccount } from './bankAccount.js';
import { MockBank } from './mockBank.js';
import { COMMUNITY } from './printables.js';

const OLD = { label: 'OLD1', day: parseDay('2025-01-31') };
const IBAN = COMMUNITY.iban.replaceAll(' ', '');

test('each member has one state, and the most urgent come first', (t) => {
  const books = new BankAccount(t);
  const { register } = books;
  books.bill(1, 10_00n);
  books.bill(2, 20_00n);
  const file = createDebitFile(register);
  const bank = new MockBank(IBAN, file.date);
  const [first = assert.fail()] = bank.submit(file.xml);
  books.bill(3, 30_00n, { mandate: '', mandateDate: '', name: 'Member Müller' });
  books.bill(4, -40_00n);
  addPayer(register, 5);
  const { id: member } = addPayer(register, 6);
  addOpeningItem(register, { member, cents: 60_00n, ...OLD });
  const list = () =>
    listMemberStates(register).rows.map((row) => [row.member, row.state, row.cents, row.date]);
  assert.deepEqual(list(), [
    [6, 'overdue', 60_00n, '2025-01-31'],
    [3, 'open', 30_00n, '2025-05-19'],
    [4, 'credit', -40_00n, undefined],
    [1, 'atBank', 10_00n, file.date],
    [2, 'atBank', 20_00n, file.date],
    [5, 'settled', 0n, undefined],
  ]);

  const find = (search: string) => listMemberStates(register, { search }).rows.map((r) => r.member);
  assert.deepEqual(['muller mem', 'old1', '1-0002', '%'].map(find), [[3], [6], [2], []]);
  createPayoutFile(register);
  const waiting = listMemberStates(register, { state: 'atBank', offset: 1, limit: 1 });
  assert.deepEqual(
    [waiting.rows.map((row) => row.member), waiting.total, waiting.receivable, waiting.payable],
    [[2], 3, { count: 2, cents: 30_00n }, { count: 1, cents: 40_00n }],
  );
  assert.deepEqual(listMemberStates(register).receivable, summariseBank(register).receivable);

  bank.execute();
  bank.sendBack(first, 'AM04');
  books.readFile(bank.writeStatement());
  assert.deepEqual(list()[0], [1, 'returned', 10_00n, undefined]);
  assert.equal(listMemberStates(register, { member: 2 }).rows[0]?.state, 'settled');
});

test('a late debt that a larger credit will settle does not make its member overdue', (t) => {
  const { register } = new BankAccount(t);
  const member = addPayer(register, 1);
  addDocument(register, member, { number: '1-0001', cents: -50_00n });
  const debt = { member: member.id, cents: 20_00n, ...OLD };
  addOpeningItem(register, debt);
  const [{ state, cents } = assert.fail()] = listMemberStates(register).rows;
  assert.deepEqual([state, cents], ['credit', -30_00n]);
});

test('a file is missing once the statements reach five days past its day', (t) => {
  const books = new BankAccount(t);
  books.bill(1, 10_00n);
  const bank = new MockBank(IBAN, createDebitFile(books.register).date);
  const missing = ['2025-05-23', '2025-05-24'].map((day) => {
    bank.today = day;
    books.readFile(bank.writeStatement());
    return listBatches(books.register).map(({ date, isMissing }) => [date, isMissing]);
  });
  assert.deepEqual(missing, [[['2025-05-19', false]], [['2025-05-19', true]]]);
});

test('the pages of orders and bookings hold each row once, and name their total', (t) => {
  const books = new BankAccount(t);
  const { register } = books;
  const [members, limit] = [205, 50];
  for (let n = 1; n <= members; n++) books.bill(n, BigInt(n));
  bookByHand(register, { number: '1-0007', kind: 'cash', cents: 3n });
  const file = createDebitFile(register);
  const bank = new MockBank(IBAN, file.date);
  bank.submit(file.xml);
  bank.execute({ isSingly: true });
  books.readFile(bank.writeStatement());
  for (const [list, total, own] of [
    [searchOrders, members, [4n]],
    [listBookings, members + 1, [4n, 3n]],
  ] as const) {
    const rows = [0, 50, 100, 150, 200, 250].flatMap((offset) => [
      ...list(register, '', { offset, limit }),
    ]);
    assert.deepEqual(rows, list(register, '', { limit: 1000 }));
    assert.deepEqual([rows.length, ...new Set(rows.map((row) => row.total))], [total, total]);
    assert.equal(list(register, 'Member 20', { limit: 1 })[0]?.total, 7);
    assert.deepEqual(
      list(register, '', { member: 7 }).map(({ cents }) => cents),
      own,
    );
  }
});
