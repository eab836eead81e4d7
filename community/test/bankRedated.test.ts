// Two exports without ids that give one payment different days.
import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { listUnmatched } from '../src/bank/suggestions.js';
import { BankAccount } from './bankAccount.js';

type Row = readonly [day: number, text: string, euros: number];

function openBooks(t: TestContext, hasBalances: boolean) {
  const books = new BankAccount(t);
  /** `opening` is the balance before the first row. */
  const drop = (opening: number, ...rows: Row[]) => {
    let balance = opening;
    const lines = rows.map(([day, text, euros]) => {
      balance += euros;
      const cells = [`2025-06-${`${day}`.padStart(2, '0')}`, text, euros.toFixed(2)];
      return [...cells, ...(hasBalances ? [balance.toFixed(2)] : [])].join(';');
    });
    const header = `Date;Purpose;Amount${hasBalances ? ';Balance' : ''}`;
    return books.readFile([header, ...lines].join('\n'), {});
  };
  const listQuestions = () =>
    listUnmatched(books.register).flatMap(({ reason, cents }) =>
      reason === 'repeat' ? cents : [],
    );
  return { books, drop, listQuestions };
}

const SHIFTS = [
  ['inside both', 11, 12],
  ['by more than five days', 10, 17],
  ['past the end of the first', 18, 19],
  ['from before the start of the second', 7, 8],
] as const;

for (const hasBalances of [false, true]) {
  for (const [name, first, second] of SHIFTS)
    test(`a payment that moves ${name} is a question (balances: ${hasBalances})`, (t) => {
      const { books, drop, listQuestions } = openBooks(t, hasBalances);
      const { reference, number } = books.bill(1, 9000n, { mandate: '' });
      const sort = (...rows: Row[]) => rows.sort(([a], [b]) => a - b);
      const shared: Row[] = [
        [8, 'Postage', -1],
        [18, 'Paper', -2],
      ];
      drop(500, ...sort([2, 'Stamps', -3], ...shared, [first, reference, 30]));
      assert.deepEqual(books.listOpen(number), [6000n]);
      drop(497, ...sort(...shared, [second, reference, 30], [20, 'Ink', -4]));
      assert.deepEqual(books.listOpen(number), [6000n]);
      assert.ok(listQuestions().includes(3000n));
    });

  test(`a daily fee in exports that follow each other is no question (${hasBalances})`, (t) => {
    const { drop, listQuestions } = openBooks(t, hasBalances);
    const listFees = (...days: number[]) => days.map((day): Row => [day, 'Fee', -1]);
    drop(500, ...listFees(1, 2, 3));
    assert.deepEqual(drop(498, ...listFees(3, 4, 5)), { known: 1, unmatched: 2 });
    assert.deepEqual(drop(495, ...listFees(6, 7)), { unmatched: 2 });
    assert.deepEqual(listQuestions(), []);
  });
}
