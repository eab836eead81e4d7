// Returns and rejections that meet a second attempt, a cancelled file, or a restored register.
import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { parseDay } from '../../bills/src/sharing/calendar.js';
import { createReference } from '../../formats/src/bank/reference.js';
import { cancelBatch, confirmBatch } from '../src/bank/batches.js';
import { assignEntries } from '../src/bank/decisions.js';
import { createJournal } from '../src/bank/journal.js';
import { countMissingOrders, markOrder, searchOrders } from '../src/bank/orderMarks.js';
import { createDebitFile, createPayoutFile, planFile } from '../src/bank/sepa.js';
import { readBalance, readOpenCents } from '../src/ledger/balances.js';
import { addOpeningItem } from '../src/ledger/opening.js';
import { findMandate } from '../src/mandates/mandate.js';
import { eraseMember } from '../src/office/erase.js';
import { writeCommunity } from '../src/register/community.js';
import { editMember } from '../src/office/editMember.js';
import { listUnmatched } from '../src/bank/suggestions.js';
import { listAccountLines } from '../src/ledger/statement.js';
import { changeSettings } from '../src/register/settingTable.js';
import { addDocument, addPayer, BankAccount, createIban, listTexts } from './bankAccount.js';
import { MockBank } from './mockBank.js';
import { COMMUNITY } from './printables.js';

/** The bank has a file with the one document 1-0001. */
function submitFile(t: TestContext, cents: bigint) {
  const books = new BankAccount(t);
  const { register } = books;
  const bill = books.bill(1, cents);
  const file = (cents > 0n ? createDebitFile : createPayoutFile)(register);
  const bank = new MockBank(COMMUNITY.iban.replaceAll(' ', ''), file.date);
  const [order = assert.fail()] = bank.submit(file.xml);
  const read = () => books.readFile(bank.writeStatement());
  return { ...bill, books, register, file, bank, order, read };
}

for (const [cents, level] of [
  [3000n, 'file'],
  [-3000n, 'order'],
] as const)
  test(`a rejected ${level} that the bank executes after all is not ordered again`, (t) => {
    const { books, register, bank, order, read } = submitFile(t, cents);
    books.readFile(bank.reject([order], 'AM04', level));
    bank.waiting.push(order);
    bank.execute();
    read();
    assert.deepEqual([books.listOpen('1-0001'), readBalance(register, 'transit')], [[0n], 0n]);
    bank.sendBack(order, 'MS03');
    read();
    assert.deepEqual(books.listOpen('1-0001'), [cents]);
  });

test("a return without an id belongs to the marked attempt, and not to the item's next", (t) => {
  const { books, register, bank, order, read } = submitFile(t, 3000n);
  bank.execute();
  read();
  markOrder(register, { endToEndId: order.endToEndId, isReturned: true });
  const retry = createDebitFile(register);
  bank.submit(retry.xml);
  bank.today = retry.date;
  bank.execute();
  bank.book({ ...order, endToEndId: '', cents: -3000n, returnCode: 'AM04' });
  books.nowMs = Date.parse(retry.date);
  read();
  assert.deepEqual(books.listOpen('1-0001'), [0n]);
});

test('the return of a larger payment is not taken for that of a debit, with a charge', (t) => {
  const { books, bank, order, read } = submitFile(t, 3000n);
  bank.execute();
  bank.book({ ...order, endToEndId: 'FORMER-17', text: '', cents: -6000n, returnCode: 'MD06' });
  assert.deepEqual(read(), { booked: 1, unmatched: 1 });
  const reversal = { amount: '-45.00', iban: createIban(1), isReversal: true, date: '2025-05-21' };
  assert.deepEqual(books.read([reversal], '054'), { unmatched: 1 });
  assert.deepEqual(books.listOpen('1-0001'), [0n]);
});

/** One debit of 50.00 for the documents 1-0001 and 2-0001. */
function orderJointly(t: TestContext) {
  const books = new BankAccount(t);
  const { register } = books;
  const { member } = books.bill(1, 3000n);
  addDocument(register, member, { number: '2-0001', cents: 2000n });
  const { date } = createDebitFile(register);
  const assignFirst = (): void => {
    const [entry = assert.fail()] = listUnmatched(register);
    assignEntries(register, [entry.id], entry.suggestions[0]?.target ?? assert.fail());
  };
  return { books, register, member, date, assignFirst };
}

test('an unmarked return of an order is listed as one, whichever documents it names', (t) => {
  for (const numbers of [['1-0001'], ['2-0001', '1-0001']])
    for (const isCollected of [false, true]) {
      const { books, register, date } = orderJointly(t);
      const text = numbers.map(createReference).join(' / ');
      const collection = isCollected ? [{ amount: '50.00', date, endToEndId: '2-0001.1' }] : [];
      books.read([...collection, { amount: '-50.00', date, text }]);
      assert.equal(listUnmatched(register)[0]?.reason, 'reversal');
    }
});

test("a member's account has the bank's day of a debit that was assigned later", (t) => {
  const { books, register, member, date, assignFirst } = orderJointly(t);
  books.read([{ amount: '50.00', date }]);
  assignFirst();
  const line = listAccountLines(register, member.id).at(-1);
  assert.deepEqual([line?.bankDate, line?.date], [date, '2025-06-20']);
});

test("a transfer of all that a member owes is proposed for the member's account", (t) => {
  const { books, register, member } = orderJointly(t);
  books.read([{ amount: '50.00', iban: createIban(1) }]);
  const target = listUnmatched(register)[0]?.suggestions[0]?.target;
  assert.deepEqual(target, { kind: 'member', member: member.id });
});

test('the journal names every document of a returned order, also beside its charge', (t) => {
  const { books, register, date } = orderJointly(t);
  books.read([{ amount: '-53.00', date, endToEndId: '2-0001.1', returnCode: 'AM04' }]);
  const rows = createJournal(register, { from: date, to: date, language: 'en', currency: 'EUR' });
  assert.deepEqual(
    rows.slice(-2).map((row) => row[2]),
    ['1-0001 2-0001', '1-0001 2-0001'],
  );
});

test('a debit that was booked as a transfer is owed again when it returns', (t) => {
  const { books, register, bank, order, file, member, reference, read } = submitFile(t, 3000n);
  bank.book({ cents: 3000n, text: reference });
  read();
  cancelBatch(register, file.id);
  bank.book({ ...order, cents: -3300n, chargeCents: 300n, returnCode: 'AC04' });
  read();
  assert.deepEqual(
    [books.listOpen('1-0001'), readBalance(register, 'bankCharges')],
    [[3000n], 300n],
  );
  assert.equal(findMandate(register, member.id)?.state, 'suspended');
});

for (const way of ['reference', 'hand', 'return first', 'confirmed'])
  test(`so is one whose file still waits (${way})`, (t) => {
    const { books, register, bank, order, file, member, reference, read } = submitFile(t, 3000n);
    if (way === 'confirmed') confirmBatch(register, file.id, true);
    bank.book({ cents: 3000n, text: way === 'hand' ? '' : reference });
    const first = bank.writeStatement();
    if (way !== 'return first') books.readFile(first);
    if (way === 'hand') assignEntries(register, [1], { kind: 'member', member: member.id });
    bank.book({ ...order, cents: -3000n, returnCode: 'AM04' });
    read();
    books.readFile(first);
    const readState = () => [books.listOpen('1-0001')[0], readBalance(register, 'transit')];
    assert.deepEqual(readState(), [3000n, 0n]);
    assert.equal(planFile(register, 'debit').items[0]?.state, 'returned');
    // It was a transfer after all.
    bank.execute();
    read();
    assert.deepEqual(readState(), [0n, 0n]);
  });

test('what was confirmed before the first statement is part of its opening balance', (t) => {
  const { books, register, bank, order, file, read } = submitFile(t, 3000n);
  const listBalances = () => [readBalance(register, 'transit'), readBalance(register, 'opening')];
  confirmBatch(register, file.id, true);
  bank.execute();
  const earlier = bank.writeStatement();
  bank.today = '2025-06-02';
  read();
  assert.deepEqual([listBalances(), countMissingOrders(register)], [[0n, 0n], 0]);
  confirmBatch(register, file.id, false);
  assert.deepEqual(listBalances(), [0n, -3000n]);
  bank.sendBack(order, 'AM04');
  read();
  assert.deepEqual([listBalances(), books.listOpen('1-0001')], [[0n, 0n], [3000n]]);
  books.readFile(earlier);
  assert.deepEqual([listBalances(), books.listOpen('1-0001')], [[0n, 0n], [3000n]]);
});

test('so is what was confirmed for a former account', (t) => {
  const { books, register, file } = submitFile(t, 3000n);
  confirmBatch(register, file.id, true);
  writeCommunity(register, { iban: createIban(998) });
  books.readFile(new MockBank(createIban(998), '2025-06-02', 3000n).writeStatement());
  assert.deepEqual([readBalance(register, 'transit'), readBalance(register, 'opening')], [0n, 0n]);
});

test('a confirmed file that the statements of its days lack is raised', (t) => {
  const { books, register, bank, order, file, read } = submitFile(t, 3000n);
  confirmBatch(register, file.id, true);
  read();
  assert.equal(countMissingOrders(register), 0);
  bank.today = '2025-06-02';
  read();
  assert.deepEqual([countMissingOrders(register), readBalance(register, 'transit')], [1, 3000n]);
  markOrder(register, { endToEndId: order.endToEndId, isReturned: true });
  assert.deepEqual([books.listOpen('1-0001'), readBalance(register, 'transit')], [[3000n], 0n]);
});

test("books-transfer-beside-debit: the journal's payments are the bank's, assigned or not", (t) => {
  const { register, bank, order, member, read } = submitFile(t, 3000n);
  const sumPayments = (to: string): number => {
    const options = { from: '2025-05-01', to, language: 'en', currency: 'EUR' } as const;
    const [titles = [], ...rows] = createJournal(register, options);
    const cells = rows.map((row) => row[titles.indexOf('Payment')] ?? '');
    return cells.reduce((sum, cell) => sum + (typeof cell === 'string' ? 0 : +cell.decimal), 0);
  };
  bank.book({ cents: 700n });
  bank.book({ ...order, cents: -3000n, returnCode: 'AM04' });
  read();
  assert.equal(sumPayments('2025-12-31'), -23);
  assignEntries(register, [1], { kind: 'member', member: member.id });
  assert.deepEqual(['2025-05-31', '2025-12-31'].map(sumPayments), [-23, -23]);
});

test('the next attempt follows one that a restored register has only from a statement', (t) => {
  const books = new BankAccount(t);
  books.bill(1, 3000n);
  books.read([
    { amount: '30.00', endToEndId: '1-0001.2' },
    { amount: '-30.00', endToEndId: '1-0001.2', returnCode: 'AM04' },
  ]);
  assert.equal(searchOrders(books.register, '')[0]?.state, 'returned');
  assert.deepEqual(listTexts(createDebitFile(books.register).xml, 'EndToEndId'), ['1-0001.3']);
});

for (const [cents, code] of [
  [3000n, 'AC07'],
  [-3000n, 'AC05'],
] as const)
  test(`${code} about the community's own account holds nothing of the member`, (t) => {
    const { books, register, bank, order } = submitFile(t, cents);
    books.readFile(bank.reject([order], code));
    assert.equal(planFile(register, cents > 0n ? 'debit' : 'payout').items.length, 1);
  });

test("a debit that the member's list of creditors refuses is not tried again", (t) => {
  const { books, register, bank, order, member } = submitFile(t, 3000n);
  books.readFile(bank.reject([order], 'SL11'));
  assert.equal(findMandate(register, member.id)?.state, 'suspended');
});

test('a debit that lacked an address is tried again with one', (t) => {
  const { books, register, bank, order, member, file } = submitFile(t, 3000n);
  assert.doesNotMatch(file.xml, /PstlAdr/);
  books.readFile(bank.reject([order], 'RR02'));
  assert.equal(planFile(register, 'debit').leftOut[0]?.hindrance, 'address');
  editMember(register, { member, pairs: ['address=Long Road 12a, 1010 Town'] });
  const debtor = /<Dbtr>.*<\/Dbtr>/.exec(createDebitFile(register).xml)?.[0] ?? '';
  assert.deepEqual(
    ['StrtNm', 'BldgNb', 'PstCd', 'TwnNm', 'Ctry'].flatMap((name) => listTexts(debtor, name)),
    ['Long Road', '12a', '1010', 'Town', 'AT'],
  );
});

test('the reference that a reminder gives for an opening item is matched', (t) => {
  const books = new BankAccount(t);
  const { id: member } = addPayer(books.register, 1);
  const day = parseDay('2025-01-31');
  addOpeningItem(books.register, { member, label: '2025/117', cents: 4200n, day });
  books.read([{ amount: '42.00', text: createReference('2025-117') }]);
  assert.equal(readOpenCents(books.register, '2025-117'), 0n);
});

test("erasure reaches an unassigned entry from the member's former account", (t) => {
  const books = new BankAccount(t);
  const { register } = books;
  const before = addPayer(register, 1);
  books.read([{ amount: '5.00', name: 'Joint holder', iban: before.iban }]);
  const member = editMember(register, { member: before, pairs: [`iban=${createIban(41)}`] });
  eraseMember(register, member, true);
  assert.doesNotMatch(JSON.stringify(register.all('SELECT * FROM bank_entries')), /Joint|AT\d\d/);
});

test('the return of an unknown debit does not take a set-off for its payment', (t) => {
  const books = new BankAccount(t);
  const { register } = books;
  changeSettings(register, { netsDocuments: true });
  const { member, number, reference } = books.bill(1, 1230n);
  addDocument(register, member, { number: '1-0001-C', cents: -140n });
  assert.deepEqual(books.listOpen(number), [1090n]);
  const counts = books.read([{ amount: '-15.30', text: reference, returnCode: 'AM04' }]);
  assert.deepEqual([counts, readBalance(register, 'bankCharges')], [{ unmatched: 1 }, 0n]);
});

test('a sum that lacks a rejected debit does not leave out an equal one that was returned', (t) => {
  const books = new BankAccount(t);
  const numbers = [1, 2, 3].map((n) => books.bill(n, n < 3 ? 1000n : 2000n).number);
  const file = createDebitFile(books.register);
  const bank = new MockBank(COMMUNITY.iban.replaceAll(' ', ''), file.date);
  const [rejected = assert.fail(), returned = assert.fail()] = bank.submit(file.xml);
  const report = bank.reject([rejected], 'AM04');
  bank.execute();
  const sum = bank.writeStatement({ hasDetails: false });
  bank.sendBack(returned, 'AM04');
  books.readFile(bank.writeStatement());
  assert.deepEqual(books.readFile(sum), { unmatched: 1 });
  books.readFile(report);
  assert.deepEqual(books.listOpen(...numbers), [1000n, 1000n, 0n]);
  assert.equal(readBalance(books.register, 'transit'), 0n);
});
