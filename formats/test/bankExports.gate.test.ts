// Bank exports: every profile with arbitrary text in its free cells, and layouts without a profile.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { formatDay } from '../../bills/src/sharing/calendar.js';
import { printFixed } from '../../core/src/decimal.js';
import { assertProperty } from '../../test/property.js';
import { readCsvEntries } from '../src/bank/csvEntries.js';
import { FREE_ROLES, listBankProfiles, type MappingDraft } from '../src/bank/mapping.js';
import { openExport } from '../src/bank/openExport.js';
import { INCOMING, NOT_BOOKED, OUTGOING, REVERSAL_STEMS } from '../src/bank/vocabulary.js';
import { locateProfiles } from '../src/table/profiles.js';

function read(text: string, mapping?: MappingDraft, currency = 'EUR') {
  const table = openExport('bank.csv', Buffer.from(text), { mapping });
  const found = readCsvEntries(table, table.mapping, {
    currency,
    nowMs: Date.UTC(2026, 11),
    ibans: [],
  });
  const payments = found.transactions.map(
    ({ day, cents }) => `${formatDay(day)} ${printFixed(cents, 2)}`,
  );
  return { ...found, table, payments, reasons: found.leftOut.map(({ reason }) => reason) };
}

const readSample = (id: string): string =>
  readFileSync(join(locateProfiles('banks'), `${id}.csv`), 'utf8');

const freeText = fc
  .array(
    fc.oneof(
      fc.string({ unit: 'grapheme' }),
      fc.constantFrom(...INCOMING, ...OUTGOING, ...NOT_BOOKED, ...REVERSAL_STEMS),
      fc.constantFrom('USD', 'Summe', '-1,00', '01.02.2026', '"', ';', ',', '\t', '\n', '#'),
      fc.constantFrom(...listBankProfiles().map(({ id }) => `\n${readSample(id)}`)),
    ),
    { maxLength: 3 },
  )
  .map((parts) => parts.join(' '));

for (const { id, name, country, sample } of listBankProfiles())
  test(`${id} reads its sample, whatever the free cells say`, async () => {
    const currency = country === 'CN' ? 'CNY' : 'EUR';
    const { table, payments, transactions, reasons, unbalancedLines } = read(
      readSample(id),
      undefined,
      currency,
    );
    const named = payments.map((one, at) => `${one} ${transactions[at]?.name}`.trim());
    assert.deepEqual([table.profile, named, unbalancedLines], [name, sample, []]);
    assert.ok(reasons.every((one) => one === 'noPayment' || one === 'notBooked'));
    const { columns, separator } = table.mapping;
    const property = fc.property(fc.iterator(freeText, { minLength: Infinity }), (texts) => {
      const lines = [...table.preamble, table.header, ...table.rows]
        .filter(({ line }) => line > 0)
        .map(({ line, cells }) =>
          cells
            .map((cell, at): string =>
              line > table.header.line &&
              FREE_ROLES.some((role) => role === columns[at]) &&
              !isFixed(id, at)
                ? (texts.next().value as string)
                : cell,
            )
            .map((cell) => `"${cell.replaceAll('"', '""')}"`)
            .join(separator),
        );
      const changed = read(lines.join('\n'), undefined, currency);
      assert.deepEqual(
        [changed.table.profile, changed.payments, changed.reasons],
        [name, payments, reasons],
      );
    });
    await assertProperty(property, { numRuns: 25 });
  });

/** A file without titles is known by cells that the bank writes, such as the value date. */
function isFixed(id: string, index: number): boolean {
  return listBankProfiles().find((one) => one.id === id)?.columns[index]?.cell !== undefined;
}

/** Each has 31.00 coming in on 8 June, and 4.90 going out on the 9th. */
const LAYOUTS: Record<string, [text: string, mapping?: MappingDraft, leftOut?: string]> = {
  'a keyword as the purpose': [
    'Buchungstag;Verwendungszweck;Betrag\n08.06.2026;Auszahlung;31,00\n09.06.2026;Storno;-4,90',
  ],
  'no header': [
    '"06/08/2026","31.00","*","","a"\n"06/09/2026","-4.90","*","","b"',
    { dateOrder: 'mdy' },
  ],
  'unknown titles between a preamble and a footer': [
    'Aika;01.06.2026\n\nPäivä;Viesti;Määrä\n8.6.2026;a;31,00\n9.6.2026;b;-4,90\nLoppu;;26,10',
    {},
    '6 noPayment',
  ],
  'two columns': [
    'Date,Paid out,Paid in,Balance\n8 Jun 2026,0.00,31.00,31.00\n9 Jun 2026,4.90,,26.10',
  ],
  'a refund among the debits': [
    'Date,Debit,Credit\n2026-06-08,-31,\n2026-06-09,4.90,',
    { debitSign: 'plus' },
  ],
  'a direction': [
    'Datum;Af Bij;Bedrag (EUR)\n20260608;Bij;31,00\n20260609;Af;4,90\n20260609;?;1',
    {},
    '4 direction',
  ],
  'signs that contradict the direction': [
    'Datum;S/H;Betrag\n08.6.2026;H;+31,00\n09.6.2026;S;-4,90\n09.6.2026;S;+500,00\n09.6.2026;H;-1',
    {},
    '4 contradiction,5 contradiction',
  ],
  'dated balances at the end': [
    `Buchungstag;Valuta;Text;Betrag
     08.06.2026;08.06.2026;a;31,00
     09.06.2026;09.06.2026;Endsaldo;-4,90
     09.06.2026;;Endsaldo;26,10`,
    {},
    '4 noPayment',
  ],
  'a closing balance that no sum explains': [
    `Buchungstag;Valuta;Text;Betrag
     08.06.2026;08.06.2026;a;31,00
     09.06.2026;09.06.2026;Endsaldo;-4,90
     09.06.2026;;Endsaldo;526,10`,
    {},
    '4 chosen',
  ],
  'two untitled columns and a balance': ['2026-06-08,,31.00,31.00\n2026-06-09,4.90,,26.10'],
  'the signs of a card': [
    'Date,Amount\n080626,-31.00\n090626,4.90',
    { isInverted: true, dateOrder: 'dmy' },
  ],
  'a status, a fee and currencies': [
    `Date,Amount,Fee,Currency,State,Balance
     2026-06-08,31.00,0.00,EUR,COMPLETED,31.00
     2026-06-09,0.00,4.90,EUR,COMPLETED,26.10
     2026-06-09,7.00,0.00,EUR,PENDING,
     2026-06-09,7.00,0.00,USD,COMPLETED,
     2026-06-09,7.00,0.00,EUR,HELD,`,
    {},
    '4 notBooked,5 otherCurrency,6 status',
  ],
  'a balance row and a shifted one': [
    'Date,Text,Amount\n2026-06-01,Start,500\n2026-06-08,a,31\n2026-06-09,b,-4.9\n2026-06-09,c,99,1',
    { skipLines: [2] },
    '2 chosen,5 width',
  ],
};

for (const [name, [text, mapping, leftOut = '']] of Object.entries(LAYOUTS))
  test(`an export with ${name}`, () => {
    const found = read(text, mapping);
    assert.deepEqual(
      [
        found.payments,
        found.leftOut.map(({ line, reason }) => `${line} ${reason}`).join(),
        found.unbalancedLines,
      ],
      [['2026-06-08 31.00', '2026-06-09 -4.90'], leftOut, []],
    );
  });

test('an ambiguous row is left out, and a wrong sign shows in the balance', () => {
  assert.deepEqual(read('Date;Amount\n05/06/2026;1\n2026-06-08;1.000').reasons, [
    'dateOrder',
    'decimalMark',
  ]);
  assert.deepEqual(
    read('Date;Amount;Balance\n2026-06-08;5;5\n2026-06-09;2;3', {
      columns: ['date', 'amount', 'balance'],
    }).unbalancedLines,
    [3],
  );
});

test('neither a balance nor one of two sides is proposed as the amount', () => {
  const propose = (text: string): string => read(text).table.mapping.columns.join();
  assert.equal(
    propose('2026-06-08;9.00;31.00\n2026-06-09;40.00;-4.90\n2026-06-10;35.10;1.00'),
    'date,balanceBefore,amount',
  );
  assert.equal(propose('2026-06-08;31.50;0\n2026-06-09;0;4'), 'date,text,text');
});
