// A dropped file is previewed, read by a confirmed mapping, and can be withdrawn.
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { parseDay } from '../../bills/src/sharing/calendar.js';
import { assignEntries, splitEntry } from '../src/bank/decisions.js';
import { findDoubtfulMembers, listBankObstacles } from '../src/bank/doubts.js';
import { listImports } from '../src/bank/imports.js';
import { previewFile } from '../src/bank/previewFile.js';
import { listUnmatched } from '../src/bank/suggestions.js';
import { withdrawImport } from '../src/bank/withdrawImport.js';
import { memberAccount } from '../src/ledger/accounts.js';
import { readBalance } from '../src/ledger/balances.js';
import { BankAccount, createIban } from './bankAccount.js';
import { findRepeats } from '../src/bank/pairRepeats.js';
import { createTransaction } from '../../formats/src/bank/transaction.js';

function openBooks(t: TestContext) {
  const books = new BankAccount(t);
  const { register, homes } = books;
  return {
    books,
    register,
    previewLast: () =>
      previewFile(register, { file: join(register.dir, 'statement'), currency: 'EUR', homes }),
    withdrawLast: () => withdrawImport(register, listImports(register)[0]?.id ?? 0, homes),
  };
}

test('public-bank-words: no word drops a payment or turns its sign', (t) => {
  const { books, register } = openBooks(t);
  const { reference } = books.bill(1, 3100n, { mandate: '' });
  const rows = `02.06.2025;Stornegger ${reference} nicht angegeben;31,00\n03.06.2025;Pending;1,00`;
  assert.deepEqual(books.readFile(`Buchungstag;Buchungstext;Betrag\n${rows}`, {}), {
    booked: 1,
    unmatched: 1,
  });
  books.readFile('Buchungstag;Verwendungszweck;Betrag\n04.06.2025;Auszahlung;500,00', {});
  assert.equal(readBalance(register, 'bank:1'), 53_200n);
});

test('console-list-booked-as-money: open invoices are not payments', (t) => {
  const { books, previewLast } = openBooks(t);
  books.bill(1, 100n);
  const list = 'Rechnungsnummer;Mitglied;Betrag;Datum\nRE117;Member 1;35,00;31.12.2024';
  assert.throws(() => books.readFile(list), /list of opening balances/);
  assert.equal(previewLast().openings?.cents, 3500n);
});

for (const header of ['Date,Amount\n', ''])
  test(`a mapping is confirmed once, and goes with its files (titles: ${header !== ''})`, (t) => {
    const { books, register, previewLast, withdrawLast } = openBooks(t);
    const [first, second] = [`${header}03/20/2025,7.00`, `${header}04/05/2025,8.00`];
    assert.throws(() => books.readFile(first), /no known layout/);
    const { table, result } = previewLast();
    assert.deepEqual([result?.inCents, listImports(register)], [700n, []]);
    books.readFile(first, table?.mapping);
    books.readFile(second);
    assert.equal(listUnmatched(register)[1]?.date, '2025-04-05');
    assert.throws(() => books.readFile(second, { dateOrder: 'dmy' }), /withdraw that import first/);
    withdrawLast();
    withdrawLast();
    assert.throws(() => books.readFile(first), /no known layout/);
  });

test('a row that was left out is booked once its status is explained', (t) => {
  const { books } = openBooks(t);
  const file = 'Date,Amount,Status\n2025-05-06,1,Booked\n2025-05-06,2,Done';
  assert.deepEqual(books.readFile(file, {}), { unmatched: 1, unclear: 1 });
  assert.deepEqual(books.readFile(file, { booked: ['Booked', 'Done'] }), {
    unmatched: 1,
    known: 1,
  });
});

test('a withdrawn payout holds the next file, and counts once on each day when it is back', (t) => {
  const { books, register, withdrawLast } = openBooks(t);
  const [named, other] = [books.bill(1, -1000n), books.bill(2, -2000n)];
  const entries = [{ amount: '-10', text: named.reference }, { amount: '-15' }];
  books.read(entries);
  assignEntries(register, [listUnmatched(register)[0]?.id ?? 0], {
    kind: 'document',
    number: other.number,
  });
  assert.deepEqual(withdrawLast(), { removed: 2, assigned: 2, issuedCents: 0n });
  assert.equal(listBankObstacles(register)[0]?.reason, 'errors.bankFile.withdrawn');
  books.read(entries);
  assert.deepEqual(
    [listBankObstacles(register), [...findDoubtfulMembers(register)]],
    [[], [other.member.id]],
  );
  for (const day of [parseDay('2025-05-31'), undefined]) {
    assert.equal(readBalance(register, 'bank:1', day), -2500n);
    assert.equal(readBalance(register, memberAccount(named.member.id), day), 0n);
  }
});

test('a row that fits two payments, or only a name, is a question', (t) => {
  const { books, register } = openBooks(t);
  const iban = createIban(7);
  books.read(
    [
      { amount: '10', iban, text: 'Flat' },
      { amount: '10', iban, text: 'Shop' },
      { amount: '5', name: 'Club', text: 'Gift' },
    ],
    '054',
  );
  books.readFile(`Date;Amount;Name;Payer IBAN\n2025-05-19;10;;${iban}\n2025-05-19;5;Club;`, {});
  assert.equal(listUnmatched(register).filter(({ reason }) => reason === 'repeat').length, 2);
});

for (const dateOrder of ['dmy', 'mdy'] as const)
  test(`a split payment that is withdrawn and read as ${dateOrder} holds all its members`, (t) => {
    const { books, register, withdrawLast } = openBooks(t);
    const members = [books.bill(1, 1000n).member.id, books.bill(2, 2000n).member.id];
    const file = 'Date;Amount\n06/05/2025;30';
    const split = (): number[] =>
      splitEntry(register, listUnmatched(register)[0]?.id ?? 0, [1100n, 1900n]);
    books.readFile(file, { dateOrder: 'dmy' });
    for (const [at, part] of split().entries())
      assignEntries(register, [part], { kind: 'member', member: members[at] ?? 0 });
    withdrawLast();
    books.readFile(file, { dateOrder });
    assert.deepEqual(
      [findDoubtfulMembers(register), listBankObstacles(register)],
      [new Set(members), []],
    );
    split();
    assert.deepEqual(findDoubtfulMembers(register), new Set(members));
  });

test('a withdrawn payment is awaited while a new mapping leaves it out', (t) => {
  const { books, register, withdrawLast } = openBooks(t);
  const { reference } = books.bill(1, 1000n);
  const file = `Date;Amount;Purpose\n2025-05-06;10;${reference}\n2025-05-07;10;Gift`;
  books.readFile(file, {});
  withdrawLast();
  books.readFile(file, { skipLines: [2] });
  assert.equal(listBankObstacles(register)[0]?.reason, 'errors.bankFile.withdrawn');
  books.readFile(file, {});
  assert.deepEqual(listBankObstacles(register), []);
});

test("a payer's word does not make a receipt a return", (t) => {
  const { books } = openBooks(t);
  const { number, reference } = books.bill(1, 3100n, { mandate: '' });
  const file = `Buchungstag;Buchungstext;Betrag\n02.06.2025;Storno ${number} ${reference};31,00`;
  assert.deepEqual(books.readFile(file, {}), { booked: 1 });
});

test('a statement of equal fees is read again with one comparison for each', () => {
  const listFees = () =>
    Array.from({ length: 200 }, (_, i) => ({
      ...createTransaction('053', 5, 1200n),
      name: `Member ${i}`,
    }));
  let comparisons = 0;
  const pairing = { compare: () => ++comparisons, least: 1, takesFirst: false };
  const pairs = findRepeats(listFees(), listFees().reverse(), pairing);
  assert.equal([...pairs].filter(([a, b]) => a.name === b.name).length, 200);
  assert.equal(comparisons, 200);
});
