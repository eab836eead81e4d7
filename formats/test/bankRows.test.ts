// Which rows of a bank's export count as money received, in the layouts and notations that banks
// and spreadsheets write.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { referenceOf, referencesIn } from '../../bills/src/payment/reference.js';
import { formatDay } from '../../bills/src/sharing/calendar.js';
import type { AccountId } from '../../core/src/ids.js';
import { assertProperty } from '../../test/property.js';
import { readCsvEntries } from '../src/bank/csvEntries.js';
import { selectCurrency } from '../src/bank/currency.js';
import type { MappingDraft } from '../src/bank/mapping.js';
import { openExport } from '../src/bank/openExport.js';
import { formatPayoutReference, hasPayoutReference } from '../src/bank/payoutReference.js';

const REF = referenceOf(new Uint8Array(20).fill(1) as AccountId);
const NOW_MS = Date.UTC(2025, 11, 30);

function open(lines: readonly string[], mapping?: MappingDraft, currency = 'EUR') {
  const bytes = Buffer.from(lines.join('\r\n').replaceAll('@', REF));
  const table = openExport('statement.csv', bytes, { mapping });
  return readCsvEntries(table, table.mapping, { currency, nowMs: NOW_MS, ibans: [] });
}

/** For each row its cents, "return", or why it is left out. "@" stands for a top-up reference. */
function read(...args: Parameters<typeof open>): readonly string[] {
  const { transactions, leftOut } = open(...args);
  const payments = transactions.map((one) => ({
    line: one.line,
    reason: one.isReturn ? 'return' : String(one.cents),
  }));
  return [...payments, ...leftOut].sort((a, b) => a.line - b.line).map(({ reason }) => reason);
}

/** A file with one more column, and 5.00 in each row. */
const readWith = (name: string, values: readonly string[], mapping?: MappingDraft) =>
  read([`Date;Text;Amount;${name}`, ...values.map((one) => `2025-03-04;@;5.00;${one}`)], mapping);
const readAmounts = (cells: readonly string[], mapping?: MappingDraft, currency?: string) =>
  read(['Date;Text;Amount', ...cells.map((cell) => `2025-03-04;@;${cell}`)], mapping, currency);
const readDays = (cells: readonly string[], mapping?: MappingDraft) =>
  open(['Date;Text;Amount', ...cells.map((cell) => `${cell};@;5`)], mapping).transactions.map(
    ({ day }) => formatDay(day),
  );

test('only rows known to be incoming are payments', () => {
  for (const [name, incoming, outgoing] of [
    ['Debet/Credit', 'Credit', 'Debet'],
    ['Af Bij', 'Bij', 'Af'],
    ['收/支', '收入', '支出'],
    ['Direction', 'IN', 'OUT'],
    ['D/C', '+', '-'],
    ['', 'H', 'S'],
    ['Type', 'SEPA-Gutschrift', 'Withdrawal'],
  ] as const)
    assert.deepEqual(readWith(name, [incoming, outgoing, 'Q', '']), [
      '500',
      '-500',
      'direction',
      'direction',
    ]);
  const split = ['Date,Text,Paid out,Paid in', '2025-03-04,@,,5', '2025-03-04,@,6,'];
  assert.deepEqual(read(split), ['500', '-600']);
});

test('a direction in an unknown language is settled by the mapping', () => {
  assert.deepEqual(readWith('Tulo/Meno', ['Tulo', 'Meno']), ['direction', 'direction']);
  const mapping = { incoming: ['Tulo'], outgoing: ['Meno'] };
  assert.deepEqual(readWith('Tulo/Meno', ['Tulo', 'Meno'], mapping), ['500', '-500']);
  const signed = ['Date;Type;Amount', '2025-03-04;Transfer;5', '2025-03-04;Transfer;-6'];
  assert.deepEqual(read(signed), ['500', '-600']);
});

test('only booked rows are payments, and a top-up without a date is no total', () => {
  const states = ['COMPLETED', 'CANCELLED', 'Pending', 'On hold', ''];
  assert.deepEqual(readWith('Status', states), [
    '500',
    'notBooked',
    'notBooked',
    'status',
    'status',
  ]);
  const rows = [';@;-5', '2026-01-15;@;5', ';@;5', '2025-03-04;@;5'];
  assert.deepEqual(read(['Date;Text;Amount', ...rows]), ['date', 'notBooked', 'date', '500']);
});

test('another currency is refused wherever the file states it', () => {
  const other = 'otherCurrency';
  assert.deepEqual(readWith('Currency', ['EUR', 'HUF', 'Ft']), ['500', other, other]);
  assert.deepEqual(readWith('Pénznem', ['EUR', 'HUF']), ['500', other]);
  assert.deepEqual(readAmounts(['€5', '5 EUR', '£5', '5 CHF']), ['500', '500', other, other]);
  assert.deepEqual(readAmounts(['£5', '€5'], {}, 'GBP'), ['500', other]);
  assert.deepEqual(readAmounts(['￥5', '5元'], {}, 'CNY'), ['500', '500']);
  for (const head of [
    ['Date;Text;Amount (CHF)'],
    ['Date;Text;Amount in CHF'],
    ['Currency:;CHF', 'Date;Text;Amount'],
    ['Balance;120.00 CHF', 'Date;Text;Amount'],
  ])
    assert.deepEqual(read([...head, '2025-03-04;@;5']), [other], head[0]);
  assert.deepEqual(readAmounts(['5 EUR'], {}, 'points'), [other]);
  assert.deepEqual(readAmounts(['5 EUR'], {}, selectCurrency('points', 'eur')), ['500']);
  const ofDefault = selectCurrency('CNY', 'EUR');
  assert.deepEqual(readAmounts(['5 EUR', '5 CNY'], {}, ofDefault), ['500', other]);
  assert.throws(() => selectCurrency('EUR', 'HUF'), { code: 'USAGE' });
});

test('an amount has one reading, or is not understood', () => {
  const spellings = ['1234.5', '1.234,50', '1,234.50', "1'234.50", '1\u202f234,5', '+1234,50 €'];
  for (const cell of [...spellings, '1234.50 CR', '1234.50+', '1234,50 H'])
    assert.deepEqual(readAmounts([cell]), ['123450'], cell);
  for (const cell of ['-5', '5-', '(5.00)', '\u22125', '5.00 DR', '-€5', '€-5', '5,00 S'])
    assert.deepEqual(readAmounts([cell]), ['-500'], cell);
  for (const cell of ['1.000', '1,000']) assert.deepEqual(readAmounts([cell]), ['decimalMark']);
  for (const cell of ['5E+3', '1.2.3', '5 5', '', '0.001', '9'.repeat(30)])
    assert.deepEqual(readAmounts([cell]), ['amount'], cell);
  assert.deepEqual(readAmounts(['50,-']), ['5000']);
  assert.deepEqual(readAmounts(['1.000', '20,50']), ['100000', '2050']);
  assert.deepEqual(readAmounts(['1.000', '20.50']), ['decimalMark', '2050']);
  assert.deepEqual(readAmounts(['1.000'], { decimalMark: 'comma' }), ['100000']);
  assert.deepEqual(readAmounts(['1.000'], { decimalMark: 'point' }), ['100']);
});

test('a date has one reading, or is not understood', () => {
  for (const cell of [
    ...['2025-03-04', '2025/3/4 23:59', '20250304', '2025年3月4日', '4.3.25', '04.03.2025'],
    ...['4 Mar 2025', '04-Mar-25', 'March 4, 2025', '4. März 2025', '2025-03-04T23:30:00-05:00'],
  ])
    assert.deepEqual(readDays([cell]), ['2025-03-04'], cell);
  for (const cell of ['04/03/2025', '04-03-2025', '24/03/25', '45720', '2025-02-31', '4/3'])
    assert.deepEqual(readDays([cell]), [], cell);
  assert.deepEqual(readDays(['4/3/2025', '13/3/2025']), ['2025-03-04', '2025-03-13']);
  assert.deepEqual(readDays(['4/3/2025', '4/13/2025']), ['2025-04-03', '2025-04-13']);
  assert.deepEqual(readDays(['4/3/2025', '13/3/2025', '4/13/2025']), ['2025-03-13', '2025-04-13']);
  assert.deepEqual(readDays(['4/3/2025'], { dateOrder: 'mdy' }), ['2025-04-03']);
});

test('a damaged or repeated row is named, and a file of another kind is refused', () => {
  assert.deepEqual(read(['Date,Text,Amount', '2025-03-04,@,70,50']), ['width']);
  assert.deepEqual(read(['2025-03-04,@,70', 'Date,Text,Amount']), ['aboveHeader']);
  assert.deepEqual(readWith('ID', ['17', '18', '17']), ['500', '500', 'repeated']);
  const one = ['Date,Text,Amount', '2025-03-04,@,70'];
  assert.throws(() => read([...one, ...one]), /:3: the file has a second header row/);
  assert.throws(() => read(['OFXHEADER:100']), /OFX.*export the bank statement as camt/);
});

test('a payout reference is never read as a top-up', async () => {
  await assertProperty(
    fc.property(fc.uint8Array({ minLength: 32, maxLength: 32 }), (id) => {
      const reference = formatPayoutReference(id);
      assert.deepEqual(referencesIn(reference), []);
      assert.ok(hasPayoutReference(reference.toLowerCase().replace(/.{9}/, '$& ')));
    }),
  );
  const reference = formatPayoutReference(new Uint8Array(32));
  assert.deepEqual(readWith('Note', [`Return ${reference}`]), ['return']);
});

test('a remark in brackets after a known status or direction is not ignored', () => {
  const statuses = ['Completed (refunded)', 'Gebucht (storniert)', 'Booked (04.03.2025)'];
  assert.deepEqual(readWith('Status', statuses), ['status', 'status', '500']);
  assert.deepEqual(readWith('Direction', ['Credit (reversed)', 'Credit (CR)']), [
    'direction',
    '500',
  ]);
});

test("words for a cancelled or returned booking count in the bank's columns only", () => {
  const reversed = [
    ...['Umsatz storniert', 'Gutschrift storniert', 'Storno Gutschrift', 'nicht gebucht'],
    ...['RUECKLASTSCHRIFT', 'RUECKUEBERWEISUNG', 'Rücküberweisung', 'Gutschrift (Storno)'],
    ...['Returned credit', 'Payment declined'],
  ];
  const usual = ['Umsatz gebucht', 'GUTSCHR. UEBERWEISUNG', 'Dauerauftrag', ''];
  const fill = (cells: readonly string[], state: string) => cells.map(() => state);
  for (const name of ['Info', 'Buchungstext']) {
    assert.deepEqual(readWith(name, reversed), fill(reversed, 'return'), name);
    assert.deepEqual(readWith(name, usual), fill(usual, '500'), name);
  }
  for (const name of ['Umsatzart', 'Vorgang', 'Status', 'Richtung'])
    assert.ok(!readWith(name, reversed).includes('500'), name);
  for (const name of ['Name', 'Verwendungszweck'])
    assert.deepEqual(readWith(name, reversed), fill(reversed, '500'), name);
  const mixed = ['Gutschrift Storni @ nicht vergessen', 'Storno Gutschrift @'];
  assert.deepEqual(readWith('Buchungstext', mixed), ['500', 'return']);
  assert.deepEqual(readWith('Zustand', ['ok', 'pending']), ['500', 'return']);
});
