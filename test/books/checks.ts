// What must hold of the books. These checks read the register's tables with their own SQL.
import assert from 'node:assert/strict';
import { auditCommunity } from '../../community/src/billing/audit.js';
import type { MockOrder } from '../../community/test/mockBank.js';
import { type Books, OPENING_CENTS, type Payer } from './books.js';
import { exact } from './fraction.js';
import { formatDay } from './model.js';
import { findToday } from './site.js';

/** Members who were more than a cent a document from the model, by the rounding of many lines. */
export const rounding = { members: 0, beyond: 0 };

const sumCents = (rows: readonly { cents: bigint | number }[]): bigint =>
  rows.reduce((sum, { cents }) => sum + BigInt(cents), 0n);

const readSum = ({ site }: Books, from: string, ...values: (string | number)[]): bigint =>
  BigInt(
    site.register.get<{ cents?: number }>(`SELECT sum(cents) AS cents FROM ${from}`, ...values)
      ?.cents ?? 0,
  );

function checkLedger(books: Books): void {
  const { register } = books.site;
  const unbalanced = 'SELECT entry FROM ledger_lines GROUP BY entry HAVING sum(cents) != 0';
  assert.deepEqual(register.all(unbalanced), [], 'every entry balances');
  const all =
    'SELECT * FROM ledger_lines AS l JOIN ledger_entries ON id = entry ORDER BY entry, l.rowid';
  const lines = register.all(all).map((row) => JSON.stringify(row));
  assert.deepEqual(lines.slice(0, books.pastLines.length), books.pastLines, 'no entry changes');
  books.pastLines = lines;
  const shown = OPENING_CENTS + sumCents([...books.shown]);
  const posted = readSum(books, "ledger_lines WHERE account GLOB 'bank:*'");
  assert.equal(posted, shown, 'the bank account has all that the bank has shown, once');
}

function checkNumbers({ site, firstCounts }: Books): void {
  const last = new Map([...firstCounts].map(([stem, count]) => [stem, count - 1]));
  const rows = site.register.all<{ number: string }>(
    'SELECT number FROM documents ORDER BY number',
  );
  const parts = rows.flatMap(({ number }) => {
    const [, stem = '', count] = /^(.*-)(\d+)$/.exec(number) ?? [];
    if (count === undefined)
      assert.ok(
        rows.some((row) => `${row.number}-C` === number),
        number,
      );
    return count === undefined ? [] : [{ stem, count: Number(count) }];
  });
  for (const { stem, count } of parts.sort((a, b) => a.count - b.count)) {
    assert.equal(count, (last.get(stem) ?? 0) + 1, `the numbers ${stem} have no gap`);
    last.set(stem, count);
  }
}

export function checkStep(books: Books): void {
  checkLedger(books);
  if (!books.isRestored) checkNumbers(books);
}

/** The ledger's lines of adopted runs, which have no documents. */
const LOST = "ledger_lines JOIN ledger_entries ON id = entry WHERE source GLOB 'document LOST*'";

const readLost = (books: Books, { id }: Payer): bigint =>
  readSum(books, `${LOST} AND account = ?`, `member:${id}`);

/** What the member owes if nothing was written off. */
export const computeDebt = (books: Books, payer: Payer): bigint =>
  readSum(books, '(SELECT dueCents AS cents FROM documents WHERE member = ?)', payer.id) +
  readLost(books, payer) +
  payer.openingCents -
  payer.paidCents;

export const readWriteOffs = (books: Books, { id }: Payer): bigint =>
  readSum(
    books,
    `ledger_lines WHERE account = 'writeOffs'
     AND entry IN (SELECT entry FROM ledger_lines WHERE account = ?)`,
    `member:${id}`,
  );

/** The console knows all bookings. */
export async function checkAccounts(books: Books): Promise<void> {
  const [balance] = await books.site.call('bank_balances', {});
  const { bankCents, ledgerCents, differenceCents, gaps } = balance ?? assert.fail('no account');
  const cents = books.bank.balanceCents;
  assert.deepEqual([bankCents, ledgerCents, differenceCents, gaps], [cents, cents, 0n, []]);
  for (const account of ['unassigned', 'transit'])
    assert.equal(readSum(books, 'ledger_lines WHERE account = ?', account), 0n, account);
  const items = await books.site.call('bank_items', {});
  const balances = `(SELECT sum(cents) AS cents FROM ledger_lines
      WHERE account GLOB 'member:*' GROUP BY account)`;
  const { receivable } = await books.site.call('bank_summary', {});
  assert.equal(receivable.cents, readSum(books, `${balances} WHERE cents > 0`), 'what members owe');
  for (const payer of books.everybody) {
    const writtenOff = readWriteOffs(books, payer);
    const open = sumCents(items.filter(({ member }) => member === payer.id));
    assert.ok(writtenOff >= 0n, `the write-offs of ${payer.name}`);
    assert.equal(open, computeDebt(books, payer) - writtenOff, `the open items of ${payer.name}`);
  }
}

/** The orders are among the bank's waiting ones, and the console knows all bookings. */
export async function checkOrders(books: Books, orders: readonly MockOrder[], xml: string) {
  const { bank, byIban, site } = books;
  const listOwn = (all: readonly MockOrder[], payer: Payer) =>
    all.filter(({ iban }) => byIban.get(iban) === payer);
  const ibans = orders.filter(({ text }) => !text.includes('PAYOUT')).map(({ iban }) => iban);
  assert.equal(new Set(ibans).size, ibans.length, 'a file has one order for each member');
  for (const order of orders) {
    const payer = byIban.get(order.iban) ?? assert.fail(order.iban);
    assert.equal(order.iban, payer.iban, `${payer.name} has another account now`);
    const [waiting, debt] = [listOwn(bank.waiting, payer), computeDebt(books, payer)];
    const sells = site.register.get(
      "SELECT 1 FROM ledger_items WHERE member = ? AND kind IN ('selfBilling', 'payout')",
      payer.id,
    );
    // A member who also sells is paid and debited side by side.
    if (order.cents < 0n && sells === undefined)
      assert.ok(debt - sumCents(waiting) <= 0n, `${payer.name} is paid money that they never paid`);
    if (order.cents < 0n) continue;
    assert.ok(!payer.isBlocked, `${payer.name} is debited although that must fail`);
    if (sells === undefined)
      assert.ok(
        sumCents(waiting) <= debt || waiting.some(({ cents }) => cents < 0n),
        `${payer.name} is debited more than they owe`,
      );
    const last = listOwn(bank.executed, payer).findLast(({ cents }) => cents > 0n);
    const own = xml.split('<DrctDbtTxInf>').find((part) => part.includes(`>${order.endToEndId}<`));
    if (last !== undefined && last.iban !== order.iban)
      assert.match(own ?? '', /<AmdmntInd>true/, 'a new IBAN is an amendment');
  }
}

/** Right after a close, each member has been charged what one run over the final facts charges. */
export async function checkCharges(books: Books): Promise<void> {
  // A correction rounds each run by itself, and prints the like lines of all runs as one.
  const countAdded = (list: string) =>
    `max(0, json_array_length(value, '$.after.${list}') -
      json_array_length(value, '$.before.${list}'))`;
  const sql = `SELECT grossCents AS cents, json_array_length(data, '$.lines') AS lines,
    json_array_length(data, '$.vat') AS rates, 1 AS isDocument FROM documents WHERE member = ?1
    UNION ALL SELECT 0, 4, 1, 1 FROM ledger_items WHERE member = ?1 AND item GLOB 'LOST*'
    UNION ALL SELECT 0, ${countAdded('lines')}, ${countAdded('vatLines')}, 0
      FROM invoices, json_each(data, '$.revisions') WHERE member = ?1 AND key > 0`;
  for (const payer of books.members) {
    const documents = books.site.register.all<
      Record<'cents' | 'lines' | 'rates' | 'isDocument', number>
    >(sql, payer.id);
    const [billed, right] = [
      sumCents(documents) + readLost(books, payer),
      books.model.charge(payer),
    ];
    rounding.members++;
    const count = documents.filter(({ isDocument }) => isDocument).length;
    if (right.minus(billed).isWithin(Math.max(1, count))) continue;
    // Each line is rounded before its VAT of up to 20 %, and so is the VAT of each rate.
    const tenths = documents.reduce((sum, { lines, rates }) => sum + 6 * lines + 5 * rates, 0);
    const text = `${payer.name} (${payer.id}) was charged ${billed} cents instead of ${right}`;
    assert.ok(right.minus(billed).isWithin(exact(tenths).over(10)), text);
    rounding.beyond++;
  }
}

/** The audit finds no fault, and the report's sums are those of the documents. */
export async function checkReports(books: Books): Promise<void> {
  const { site } = books;
  const { faults, unchecked } = await auditCommunity(site.office);
  assert.deepEqual(faults, [], 'the audit');
  assert.doesNotMatch(unchecked.join(), /the node lacks/, 'every invoice keeps its proof');
  const { money } = await site.call('reports_get', {
    from: '2020-01-01',
    to: formatDay(findToday() + 400),
  });
  const billed = readSum(
    books,
    "(SELECT json_extract(data, '$.netCents.$n') AS cents FROM documents)",
  );
  const lost = -readSum(books, `${LOST} AND account IN ('sales', 'fees', 'purchases')`);
  assert.equal(
    money.salesCents + money.feesCents - money.purchasesCents + money.undeductedVatCents,
    billed + lost,
    'the report',
  );
}
