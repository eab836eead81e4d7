// Each kind of table, saved in every form, gives the same result.
import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import iconv from 'iconv-lite';
import Papa from 'papaparse';
import writeXlsxFile from 'write-excel-file/node';
import { readCsvEntries } from '../../formats/src/bank/csvEntries.js';
import { openExport } from '../../formats/src/bank/openExport.js';
import { previewOpeningList } from '../../community/src/ledger/openingList.js';
import { readMembers } from '../../community/src/members/memberFile.js';
import { readCompanyFile } from '../../community/src/meterChecks/companyFile.js';
import { readMemberList } from '../../community/src/importing/memberList.js';
import { addPayer, BankAccount } from '../../community/test/bankAccount.js';
import { readIntervalBytes } from '../../formats/src/intervals/read.js';
import { readPriceSeries } from '../../formats/src/prices/priceSeries.js';
import { readOrders } from '../../formats/src/table/orders.js';
import { readPointTable, SHARES } from '../../lab/src/data/sharingTables.js';

type Cell = string | number | Date;
type Rows = readonly (readonly Cell[])[];

const folder = mkdtempSync(join(tmpdir(), 'busbar-forms-'));
test.after(() => rmSync(folder, { recursive: true }));

const NAME = 'Größenweg Cœur';
const POINT = 'AT0099990000000000000000000000001';
const DAY = new Date('2025-01-05');
const TITLES: Rows = [['Export für Jänner; Stand: heute, früh'], [], ['Bitte nicht ändern']];

interface CsvForm {
  readonly separator?: string;
  readonly page?: string;
  readonly top?: string;
  readonly date?: string;
}

function writeCsv(rows: Rows, { separator = ';', page = 'utf8', top = '', date }: CsvForm): Buffer {
  const format = (cell: Cell): string => {
    if (cell instanceof Date) return date ?? cell.toISOString().slice(0, 10);
    return separator === ';' && typeof cell === 'number' ? `${cell}`.replace('.', ',') : `${cell}`;
  };
  const cells = rows.map((row) => row.map(format));
  return iconv.encode(`${top}${Papa.unparse(cells, { delimiter: separator })}\r\n`, page);
}

function writeXlsx(...sheets: readonly Rows[]): Promise<Buffer> {
  const convert = (value: Cell) =>
    value instanceof Date ? { value, format: 'dd.mm.yyyy' } : value === '' ? null : { value };
  return writeXlsxFile(
    sheets.map((rows, at) => ({ sheet: `S${at + 1}`, data: rows.map((row) => row.map(convert)) })),
  ).toBuffer();
}

async function listForms(rows: Rows): Promise<(readonly [string, Buffer])[]> {
  const csvForms: readonly CsvForm[] = [
    ...[',', ';', '\t', '|'].map((separator) => ({ separator })),
    ...['windows-1252', 'macintosh', 'utf-16', 'utf-16be'].map((page) => ({ page })),
    ...['\uFEFF', 'sep=;\r\n', '\uFEFFsep=;\n', 'April\n\n'].map((top) => ({ top })),
    ...['5 Jan 2025', '5. Jänner 2025', '5 gen 2025', '5. 1. 2025'].map((date) => ({ date })),
  ];
  return [
    ...csvForms.map((form) => [JSON.stringify(form), writeCsv(rows, form)] as const),
    ['titles', writeCsv([...TITLES, ...rows], { separator: ',' })],
    [
      'empty first column',
      writeCsv(
        rows.map((row) => ['', ...row]),
        {},
      ),
    ],
    ['XLSX', await writeXlsx(rows)],
    ['XLSX with titles and a cover', await writeXlsx([['Read me']], [...TITLES, ...rows])],
  ];
}

function save(bytes: Buffer): string {
  const file = join(folder, bytes.subarray(0, 2).toString() === 'PK' ? 'a.xlsx' : 'a.csv');
  writeFileSync(file, bytes);
  return file;
}

interface Kind {
  readonly rows: Rows;
  readonly expected: unknown;
  read(file: string, t: TestContext): unknown;
}

const registers = new WeakMap<TestContext, BankAccount['register']>();

function openRegister(t: TestContext): BankAccount['register'] {
  const register = registers.get(t) ?? new BankAccount(t).register;
  if (!registers.has(t)) addPayer(register, 1, { name: NAME });
  registers.set(t, register);
  return register;
}

const KINDS = {
  'meter data': {
    rows: [
      ['Zählpunkt', 'Datum', 'Uhrzeit', 'Verbrauch (kWh)'],
      ...['00:00', '00:15', '00:30'].map((time) => [POINT, DAY, time, 0.25]),
    ],
    read: (file) =>
      readIntervalBytes(file, readFileSync(file), { timezone: 'UTC' }).series.map(
        ({ point, direction, values }) => [
          point,
          direction,
          values[0]?.startMs,
          values.map(({ microKwh }) => microKwh),
        ],
      ),
    expected: [[POINT, 'consumption', DAY.getTime(), [250_000n, 250_000n, 250_000n]]],
  },
  members: {
    rows: [
      ['number', 'name', 'point'],
      [7, NAME, POINT],
    ],
    read: (file) => [
      readMemberList(file).entries.map(({ points }) => points.map(({ id }) => id)),
      readMembers(file).map(({ name, number }) => [name, number]),
    ],
    expected: [[[POINT]], [[NAME, POINT]]],
  },
  prices: {
    rows: [
      ['ts', 'eur_per_mwh'],
      ['2026-04-01T00:00Z', 50.25],
      ['2026-04-01T01:00Z', -6],
    ],
    read: (file) =>
      readPriceSeries(file, 'spot', { currency: 'EUR' }).parts.map(({ startMs, prices }) => [
        startMs,
        prices,
      ]),
    expected: [[Date.UTC(2026, 3), [5025n, -600n]]],
  },
  shares: {
    rows: [
      ['point', 'share'],
      [NAME, 0.25],
      [POINT, '12,5 %'],
    ],
    read: (file) => [...readPointTable(file, SHARES, { ids: [NAME, POINT], note: assert.fail })],
    expected: [
      [NAME, 250_000n],
      [POINT, 125_000n],
    ],
  },
  orders: {
    rows: [
      ['id', 'side', 'energy', 'price', 'green'],
      [NAME, 'sell', 3, 0.12, 'true'],
      ['bakery', 'buy', 2.125, 0.24, ''],
    ],
    read: (file) => readOrders(file).orders,
    expected: [
      { id: NAME, side: 'sell', energy: '3', price: '0.12', green: true },
      { id: 'bakery', side: 'buy', energy: '2.125', price: '0.24' },
    ],
  },
  'bank statement': {
    rows: [
      ['Buchungstag', 'Name', 'Betrag', 'Verwendungszweck'],
      [DAY, NAME, 1234.5, 'Strom; Jänner, 5 €'],
      [DAY, 'Bank', -0.07, ''],
    ],
    read(file) {
      const table = openExport(file, readFileSync(file), {});
      const context = { currency: 'EUR', nowMs: Date.UTC(2026, 1), ibans: [] };
      return readCsvEntries(table, table.mapping, context).transactions.map(
        ({ day, name, cents }) => [day, name, cents],
      );
    },
    expected: [
      [20_093, NAME, 123_450n],
      [20_093, 'Bank', -7n],
    ],
  },
  'meter compare': {
    rows: [
      ['Zählernummer', 'Bezug', 'Einspeisung'],
      ['000000000001', 180.4, 12],
      ['000000000002', 7, ''],
    ],
    read: (file) => [...readCompanyFile(file).values()],
    expected: [
      { importWh: 180_400n, exportWh: 12_000n },
      { importWh: 7000n, exportWh: undefined },
    ],
  },
  'opening balances': {
    rows: [
      ['Rechnungsnr.', 'Mitglied', 'Datum', 'Betrag'],
      ['RE1', NAME, DAY, 1035.5],
      ['G2', NAME, DAY, -5],
    ],
    read: (file, t) => previewOpeningList(openRegister(t), file),
    expected: { count: 2, cents: 103_050n, known: 0, errors: [] },
  },
} satisfies Record<string, Kind>;

for (const [name, { rows, read, expected }] of Object.entries<Kind>(KINDS))
  test(`${name}: every form gives the same result`, async (t) => {
    for (const [form, bytes] of await listForms(rows)) {
      let result: unknown;
      assert.doesNotThrow(() => (result = read(save(bytes), t)), form);
      assert.deepEqual({ form, result }, { form, result: expected });
    }
  });

test('a hint below the header is skipped, unless it names another unit', () => {
  const { rows, read, expected } = KINDS['meter compare'];
  const insert = (hint: readonly string[]): string =>
    save(writeCsv([...rows.slice(0, 1), hint, ...rows.slice(1)], {}));
  assert.deepEqual(read(insert(['# one row for each of the 2 meters'])), expected);
  assert.deepEqual(read(insert(['', '[kWh]', '[kWh]'])), expected);
  assert.throws(() => read(insert(['', '[MWh]', '[MWh]'])), /a.csv:2: meter number/);
});

test('a row of totals, full-width digits and a separate accent change nothing', () => {
  for (const { rows, read, expected } of [KINDS.shares, KINDS.orders]) {
    const total = rows[0]?.map((_, at) => (at === 0 ? 'Total' : '')) ?? [];
    const text = writeCsv([...rows, total], {})
      .toString()
      .replace('0,2', '０，２');
    const isShares = read === KINDS.shares.read;
    assert.deepEqual(read(save(Buffer.from(isShares ? text.normalize('NFD') : text))), expected);
  }
});

test('a statement that comes as CSV and again as XLSX is booked once', async (t) => {
  const { rows } = KINDS['bank statement'];
  const bank = new BankAccount(t);
  bank.readFile(writeCsv(rows, {}), {});
  assert.deepEqual(bank.readFile(await writeXlsx(rows), {}), { known: 2 });
});

test('a second sheet of bank entries is not dropped in silence', async () => {
  const { rows, read } = KINDS['bank statement'];
  const file = save(await writeXlsx(rows, rows));
  assert.throws(() => read(file), /the sheets "S1" and "S2"/);
});

test('1.234 is clear in a numeric cell, and ambiguous as text', async () => {
  const { read } = KINDS['meter compare'];
  const write = async (cell: Cell): Promise<string> =>
    save(
      await writeXlsx([
        ['meter', 'import'],
        ['1', cell],
      ]),
    );
  assert.deepEqual(read(await write(1.234)), [{ importWh: 1234n, exportWh: undefined }]);
  const file = await write('1.234');
  assert.throws(() => read(file), { code: 'FILE_FORMAT' });
});

test('the cents of an opening balance are not lost to a comma between cells', (t) => {
  const { read } = KINDS['opening balances'];
  const write = (end: string): string =>
    save(Buffer.from(`Invoice,Member,Date,Amount\nRE1,${NAME},2025-01-05,35,${end}\n`));
  assert.throws(() => read(write('50'), t), /a.csv:2: the row has more cells/);
  assert.equal(read(write('reminded'), t).cents, 3500n);
});
