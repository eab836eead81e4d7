// The mapping that is proposed for a bank's export follows from its numbers.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { printFixed } from '../../core/src/decimal.js';
import { createRandom } from '../../state/test/whole/random.js';
import { listRuns } from '../../test/seed.js';
import { readCsvEntries } from '../src/bank/csvEntries.js';
import { type BankMapping, isComplete } from '../src/bank/mapping.js';
import { type ExportOptions, openExport } from '../src/bank/openExport.js';
import { createIban, createLayout, type Layout } from './bankLayouts.js';

const CONTEXT = { currency: 'EUR', nowMs: Date.UTC(2026, 11), ibans: [createIban(99)] };
const LAYOUTS = Number(process.env.BUSBAR_LAYOUTS ?? 200);

function read(text: string, options: ExportOptions = {}) {
  const table = openExport('bank.csv', Buffer.from(text), { ibans: CONTEXT.ibans, ...options });
  const found = isComplete(table.mapping)
    ? readCsvEntries(table, table.mapping, CONTEXT)
    : undefined;
  const transactions = found?.transactions ?? [];
  const amounts = transactions.map(({ cents }) => printFixed(cents, 2)).join(' ');
  return { ...found, table, transactions, amounts };
}

/** Reads `text` by the mapping that was confirmed for `earlier`, or saved by a release. */
function readAfter(earlier: string, text: string, mapping?: BankMapping) {
  const { table } = read(earlier);
  return read(text, { remembered: new Map([[table.layout, mapping ?? table.mapping]]) });
}

/** Judged from what was written, not from what is read: no second reading can fit as well. */
function hasOneReading({ payments, amounts, balances, isRound, hasIds }: Layout): boolean {
  // No balance checks the oldest or the newest row, so each side must show between them.
  const inner = payments.slice(1, -1);
  const hasSides = [1n, -1n].every((sign) => inner.some(({ cents }) => cents * sign > 0n));
  const hasFees = inner.filter(({ feeCents }) => feeCents !== 0n).length > 1;
  const isSpread = new Set(payments.map(({ day }) => day)).size > 1;
  if (isRound || !hasSides || !isSpread || (amounts === 'fee' && !hasFees)) return false;
  if (balances === 'after' || balances === 'before') return true;
  // Balances in rows take the direction's words or the columns of the amounts, in either sense.
  return balances !== 'none' && hasIds && amounts === 'signed';
}

test('where the numbers allow one reading it is confirmed, and no wrong one ever is', (t) => {
  for (const { seed, count, isFixed } of listRuns(LAYOUTS)) {
    const seen = { confirmed: 0, unconfirmed: 0, single: 0, parties: 0, openings: 0 };
    for (let run = 0; run < count; run++) {
      const layout = createLayout(createRandom(seed + run * 7919));
      const { transactions, balanceCheck, statement, table } = read(layout.text);
      const about = `seed ${seed}, run ${run}: ${JSON.stringify(table.mapping)}\n${layout.text}`;
      assert.notEqual(balanceCheck, 'contradicted', about);
      if (hasOneReading(layout)) assert.equal(balanceCheck, 'confirmed', about);
      seen.single += Number(hasOneReading(layout));
      seen[balanceCheck === 'confirmed' ? 'confirmed' : 'unconfirmed']++;
      if (balanceCheck !== 'confirmed') continue;
      const written = layout.payments.flatMap(({ day, cents, feeCents }) =>
        [cents, feeCents].flatMap((part) => (part === 0n ? [] : `${day} ${part}`)),
      );
      const found = transactions.map(({ day, cents }) => `${day} ${cents}`);
      assert.deepEqual(found.sort(), written.sort(), about);
      if (statement) assert.equal(statement.openingCents, layout.openingCents, about);
      seen.openings += Number(statement !== undefined);
      const ibans = layout.payments.map(({ iban }) => iban).sort();
      if (!layout.hasParties || new Set(ibans).size < 2) continue;
      assert.deepEqual(transactions.flatMap(({ iban }) => iban || []).sort(), ibans, about);
      const names = layout.payments.map(({ name }) => name).sort();
      assert.deepEqual(transactions.flatMap(({ name }) => name || []).sort(), names, about);
      seen.parties++;
    }
    t.diagnostic(JSON.stringify(seen));
    if (isFixed) assert.ok(Math.min(...Object.values(seen)) > count / 20, JSON.stringify(seen));
  }
});

const HEAD = 'Date;Purpose;Amount\n';
const writeRows = (...rows: string[]): string =>
  HEAD + rows.map((row, at) => `2026-05-1${at};${row}`).join('\n');
const MAY = writeRows('Qxa 30.4.;800.00', 'Ann;31.20', 'Fee;-1.50', 'Zjo 31.5.;829.70');

test('report-balance-rows: balances in rows are left out, and remembered', () => {
  const may = read(MAY);
  assert.deepEqual(
    [may.amounts, may.table.mapping.summaryRows],
    ['31.20 -1.50', ['Qxa *.', 'Zjo *.']],
  );
  const june = readAfter(MAY, writeRows('Qxa 31.5.;10', 'Ann;15', 'Zjo 30.6.;25'));
  assert.deepEqual(
    [june.amounts, june.table.source, june.balanceCheck, june.statement?.openingCents],
    ['15.00', 'remembered', 'confirmed', 1000n],
  );
  assert.equal(readAfter(MAY, writeRows('Qxa 1.7.;25', 'Zjo 2.7.;25')).amounts, '');
  assert.throws(() => readAfter(MAY, MAY.replace('31.20', '31.00')), /:2: .* do not add up/);
});

test('payments that add up by chance, or imitate a balance, are all read', () => {
  for (const [first, last] of [
    ['Ann', 'Cleo'],
    ['Saldo', 'Saldo'],
    ['Ann', 'Total'],
  ]) {
    const text = writeRows(`${first};10.00`, 'Ben;15.00', `${last};25.00`);
    for (const { amounts, balanceCheck } of [read(text), readAfter(MAY, text)])
      assert.deepEqual([amounts, balanceCheck], ['10.00 15.00 25.00', 'unconfirmed']);
  }
  const sides = `Date;Qq;Xx;Zz;Ww\n2026-05-14;Qxa;;1700.00;\n2026-05-14;a;;10.00;TX71
    2026-05-14;b;10.00;;TX72\n2026-05-14;c;;10.00;TX73\n2026-05-14;Zjo;;1710.00;`;
  assert.equal(read(sides).amounts, '10.00 -10.00 10.00');
  const imitated = writeRows('Qxa 1.;5.00', 'Qxa 1.;10.00', 'Zjo 2.;10.00', 'Zjo 2.;25.00');
  assert.equal(readAfter(MAY, imitated).amounts, '10.00 10.00');
});

test('a mapping without such rows reads as before, but a file with them is a question', () => {
  const saved: BankMapping = { columns: ['date', 'text', 'amount'] };
  const plain = readAfter(MAY, writeRows('Ann;31.20', 'Fee;-1.50'), saved);
  assert.deepEqual([plain.amounts, plain.table.source], ['31.20 -1.50', 'remembered']);
  assert.equal(readAfter(MAY, MAY, saved).table.source, 'guess');
  const refused = readAfter(MAY, MAY, { ...saved, summaryRows: [] });
  assert.deepEqual([refused.transactions.length, refused.table.source], [4, 'remembered']);
});

/** Each has 31.20 coming in, and 1.50 going out. */
const TABLES: Record<string, string> = {
  'balances and turnovers with a direction': `Data,Tekstas,Suma,D/K,Nr.,
    2026-05-01,Pradžia,800.00,K,,\n2026-05-04,a,31.20,K,20260001,\n2026-05-06,b,1.50,D,20260002,
    2026-05-31,Apyvarta,1.50,D,,\n2026-05-31,Apyvarta,31.20,K,,\n2026-05-31,Pabaiga,829.70,K,,`,
  'a gross amount, a fee and a title that misleads': `Date,Type,Qq,Fee,Net,Shipping Amount,Balance
    2026-05-20,,,,,,100.00\n2026-05-21,Web Sale,31.20,-1.50,29.70,2.00,129.70`,
  'the currencies of an exchange': `Date,Amount,Currency,From,To
    2026-05-21,31.20,EUR,CHF,EUR\n2026-05-22,-1.50,EUR,EUR,CHF`,
  'years of two digits': 'Date,Amount\n15/03/26,31.20\n28/03/26,-1.50',
  'dates of eight digits': 'Date,Amount\n15032026,31.20\n28032026,-1.50',
  'a foreign amount first': `Date,Card amount,Ccy,Booked amount,Ccy
    2026-05-21,31.20,EUR,31.20,EUR\n2026-05-22,-1.40,CHF,-1.50,EUR`,
  'compact times': 'a,20260514120000[0:GMT],31.20\nb,20260521120000.000[-5:EST],-1.50',
  'quotes inside quotes': `"Date","Name","Amount"\r\n"2026-05-14","UAB "Saulė"","31.20"\r
"2026-05-21","The "Big" Bank","-1.50"\r\n`,
  'a closing total and a trailing separator': `Text;Date;Amount
    a;2026-05-14;31,20;\nb;2026-05-21;-1,50;\n;;29,70;\nTotal;;32,70;`,
  'rows that state only a balance': `Date;Text;Out;In;Balance
    2026-05-01;Start;;;10.00\n2026-05-14;a;;31.20;41.20\n2026-05-21;b;1.50;;39.70`,
};

for (const [name, text] of Object.entries(TABLES))
  test(`report-bank-proposals: an export with ${name}`, () => {
    const { amounts, leftOut } = read(text);
    const unclear = leftOut?.filter(({ reason }) => reason !== 'noPayment');
    assert.deepEqual([amounts, unclear], ['31.20 -1.50', []]);
  });

test('a quote that would shift the cells of its row refuses the file', () => {
  const text = '"Date","Name","Amount"\n"2026-05-14","A "B","9" C","31.20"';
  assert.throws(() => read(text), /:2: .*quot/);
});

test('the IBANs that vary are those of the other party, on whichever side it stands', () => {
  const [own, ann, ben] = [99, 1, 2].map(createIban);
  const listParties = (text: string): string[] =>
    read(text).transactions.map(({ name, iban }) => `${name} ${iban}`);
  for (const text of [
    `Date;Qq;IBAN;Zz;Amount\n2026-05-14;${own};${ann};Ann;1\n2026-05-15;${own};${ben};Ben;-2`,
    `2026-05-14;Ann;${ann};1.00;${own};Us\n2026-05-15;Us;${own};-2.00;${ben};Ben`,
  ])
    assert.deepEqual(listParties(text), [`Ann ${ann}`, `Ben ${ben}`]);
});

test('no amount is proposed whose sign the balances refute', () => {
  const text = 'Date;Amount;Balance\n2026-06-08;5;5\n2026-06-09;2;3\n2026-06-10;4;7';
  assert.deepEqual(read(text).table.mapping.columns, ['date', 'text', 'balance']);
  const given = read(text, { mapping: { columns: ['date', 'amount', 'balance'] } });
  assert.deepEqual([given.balanceCheck, given.statement], ['contradicted', undefined]);
});

test('balances that run against the dates do not turn every sign', () => {
  const rows = [
    '2026-06-10;-6.10;1000.00',
    '2026-06-09;600.20;1600.20',
    '2026-06-08;-17.30;1582.90',
  ];
  const toPair = (row: string) => row.replace(/;-(.*?);|;(.*?);/, ';$2;$1;');
  for (const lines of [
    ['Date;Amount;Balance', ...rows],
    ['Date;Credit;Debit;Balance', ...rows.map(toPair)],
  ]) {
    const { amounts, balanceCheck } = read(lines.join('\n'));
    assert.deepEqual([amounts, balanceCheck], ['-6.10 600.20 -17.30', 'contradicted']);
  }
});
