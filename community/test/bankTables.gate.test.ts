// A table with balances is a statement: it opens the account, and shows that another is missing.
import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { formatDay, parseDay } from '../../bills/src/sharing/calendar.js';
import { printFixed } from '../../core/src/decimal.js';
import { createRandom, type Random } from '../../state/test/whole/random.js';
import { listRuns } from '../../test/seed.js';
import { type AccountBalance, listAccountBalances } from '../src/bank/agreement.js';
import { listBankObstacles } from '../src/bank/doubts.js';
import { listImports } from '../src/bank/imports.js';
import { acceptGap } from '../src/bank/postEntries.js';
import { listUnmatched } from '../src/bank/suggestions.js';
import { withdrawImport } from '../src/bank/withdrawImport.js';
import { BankAccount, createIban } from './bankAccount.js';
import { MockBank } from './mockBank.js';
import { COMMUNITY } from './printables.js';

function openBooks(t: TestContext) {
  const books = new BankAccount(t);
  const { register } = books;
  const readBalance = (): AccountBalance => listAccountBalances(register)[0] ?? assert.fail();
  return {
    books,
    register,
    readBalance,
    drop: (...rows: string[]) =>
      books.readFile(`Date;Purpose;Amount;Balance\n${rows.join('\n')}`, {}),
    withdrawLast: () => withdrawImport(register, listImports(register)[0]?.id ?? 0, books.homes),
    /** The ledger's balance, the gaps, and the difference that they do not explain. */
    describe(): string {
      const { ledgerCents, gaps, unexplainedCents } = readBalance();
      return `${ledgerCents} [${gaps.map(({ cents }) => cents)}] ${unexplainedCents}`;
    },
  };
}

const FIRST = ['2025-05-06;Fee;-4.50;495.50', '2025-05-07;Postage;-1.00;494.50'];
const THIRD = ['2025-06-04;Fee;-4.50;494.00', '2025-06-05;Postage;-1.00;493.00'];

test('treasurer-csv-gap: a skipped table is named, and closes its gap when it comes', (t) => {
  const { books, register, drop, describe, withdrawLast, readBalance } = openBooks(t);
  const { number, reference } = books.bill(1, 400n, { mandate: '' });
  drop(...THIRD);
  drop(...FIRST);
  assert.equal(describe(), '48900 [400] 0');
  assert.equal(listBankObstacles(register)[0]?.reason, 'errors.bank.statementMissing');
  acceptGap(register, readBalance().gaps[0]?.statement ?? 0, true);
  assert.deepEqual(drop(`2025-05-15;${reference};4.00;498.50`), { booked: 1 });
  assert.deepEqual(
    [describe(), listBankObstacles(register), books.listOpen(number)],
    ['49300 [] 0', [], [0n]],
  );
  for (const expected of ['48900 [400] 0', '49300 [] 0', '0 [] 0']) {
    withdrawLast();
    assert.equal(describe(), expected);
  }
});

test('tables that were read without their balances leave no gap', (t) => {
  const { books, drop, describe } = openBooks(t);
  // As an earlier release has stored them.
  const rows = [...FIRST, '2025-05-15;Gift;4.00;498.50', THIRD[0] ?? ''];
  books.readFile(
    ['Date;Purpose;Amount', ...rows.map((row) => row.replace(/;[^;]*$/, ''))].join('\n'),
    {},
  );
  assert.equal(describe(), '-600 [] 0');
  drop('2025-06-04;Stamp;-0.50;493.50', '2025-06-05;Postage;-0.50;493.00');
  assert.equal(describe(), '49300 [] 0');
  assert.deepEqual(drop(...FIRST), { known: 2 });
  assert.equal(describe(), '49300 [] 0');
});

test('a month without payments has only its balances, and is a statement', (t) => {
  const { books, describe, readBalance } = openBooks(t);
  const read = (...rows: string[]) =>
    books.readFile(['Date;Purpose;Amount', ...rows].join('\n'), {});
  read(
    '2025-04-01;Start;500.13',
    '2025-04-06;Fee;-4.50',
    '2025-04-09;Gift;7.21',
    '2025-04-30;End;502.84',
  );
  read('2025-05-01;Start;502.84', '2025-05-31;End;502.84');
  assert.deepEqual([describe(), readBalance().date], ['50284 [] 0', '2025-05-31']);
});

test('a table takes back no payment that it lacks', (t) => {
  const { books, drop, describe } = openBooks(t);
  const { number, reference } = books.bill(1, 400n, { mandate: '' });
  drop(...FIRST);
  assert.deepEqual(books.read([{ amount: '4', date: '2025-05-07', text: reference }], '054'), {
    booked: 1,
  });
  assert.equal(describe(), '49850 [] 0');
  drop('2025-05-09;Fee;-4.50;490.00');
  assert.deepEqual([describe(), books.listOpen(number)], ['49400 [] 400', [0n]]);
});

test('the balances of another account open nothing', (t) => {
  const { books, describe } = openBooks(t);
  books.readFile(`Account ${createIban(7)}\nDate;Purpose;Amount;Balance\n${FIRST.join('\n')}`, {});
  assert.equal(describe(), '-550 [] 0');
});

for (const isTableFirst of [true, false])
  test(`a camt.053 is the record, not a table (table first: ${isTableFirst})`, (t) => {
    const { books, drop, describe, register } = openBooks(t);
    const { reference } = books.bill(1, 400n, { mandate: '' });
    const bank = new MockBank(COMMUNITY.iban, '2025-05-08', 50_000n);
    bank.book({ cents: 400n, name: 'Member 1', text: reference });
    const [statement = ''] = bank.writePages(Infinity, {});
    const steps = [
      () => drop(`2025-05-07;${reference};4.00;504.00`),
      () => books.readFile(statement),
    ];
    for (const step of isTableFirst ? steps : steps.toReversed()) step();
    assert.equal(describe(), '50400 [] 0');
    assert.deepEqual(
      listUnmatched(register).map(({ reason }) => reason),
      ['repeat'],
    );
  });

interface Booking {
  readonly date: string;
  readonly cents: bigint;
  readonly balanceCents: bigint;
  readonly text: string;
}

function writeTable(random: Random, bookings: readonly Booking[], hasColumn: boolean): string {
  const [first, last] = [bookings[0] as Booking, bookings.at(-1) as Booking];
  const opening = { ...first, text: 'Saldo alt', cents: first.balanceCents - first.cents };
  const closing = { ...last, text: 'Saldo neu', cents: last.balanceCents };
  const rows = (hasColumn ? bookings : [opening, ...bookings, closing]).map(
    ({ date, text, cents, balanceCents }) =>
      [date, text, printFixed(cents, 2), hasColumn ? printFixed(balanceCents, 2) : ''].join(';'),
  );
  return ['Date;Purpose;Amount;Balance', ...(random.chance(0.5) ? rows : rows.reverse())].join(
    '\n',
  );
}

test('exports that overlap and come in any order book each payment once', (t) => {
  for (const { seed, count, isFixed } of listRuns(Number(process.env.BUSBAR_EXPORTS ?? 8))) {
    let gaps = 0;
    for (let run = 0; run < count; run++) {
      const random = createRandom(seed + run * 7919);
      const { books, register, readBalance, describe, withdrawLast } = openBooks(t);
      let [day, balanceCents] = [parseDay('2025-05-13'), 123_456n];
      const bookings = Array.from({ length: 12 }, (): Booking => {
        const cents = random.pick([1000n, 1000n, -450n, random.amount(1n, 9000n)]);
        [day, balanceCents] = [day + random.pick([0, 0, 1, 2]), balanceCents + cents];
        return { date: formatDay(day), cents, balanceCents, text: random.pick(['Ann', 'Ben']) };
      });
      const hasColumn = random.chance(0.6);
      // An export may end in the middle of a day. The next repeats that day, and perhaps more.
      const files = [0, 3, 6, 9].map((from) => {
        const { date } = bookings[Math.max(0, from - random.pick([0, 0, 2]))] as Booking;
        const start = bookings.findIndex((one) => one.date === date);
        return writeTable(random, bookings.slice(start, from + 3), hasColumn);
      });
      const trace = [`seed ${seed}, run ${run}`];
      while (files.length > 0) {
        const [file = ''] = files.splice(random.below(files.length), 1);
        trace.push(file);
        books.readFile(file, {});
        assert.equal(readBalance().unexplainedCents, 0n, trace.join('\n\n'));
        gaps += readBalance().gaps.length;
      }
      const waiting = listUnmatched(register).filter(({ reason }) => reason !== 'repeat');
      assert.deepEqual(
        [describe(), waiting.length],
        [`${balanceCents} [] 0`, 12],
        trace.join('\n\n'),
      );
      while (listImports(register).length > 0) {
        withdrawLast();
        assert.equal(readBalance().unexplainedCents, 0n, trace.join('\n\n'));
      }
      assert.equal(describe(), '0 [] 0');
    }
    if (isFixed) assert.ok(gaps > 0);
  }
});
