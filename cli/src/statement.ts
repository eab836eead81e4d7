// The statement of a bank account, as the bank exports it to CSV: who paid in for which home. Banks
// differ in their columns, so these are found by their names, and the reference of a home
// (home/src/money/reference.ts) wherever it stands in its row.
import { referencesIn } from '../../home/src/money/reference.js';
import { ibanIn } from '../../home/src/money/transfer.js';
import { ProtocolError } from '../../core/src/errors.js';
import { words } from './data/names.js';
import { isNumber, Quantities } from './data/quantity.js';
import { type CsvText, eachRow, firstRows, type Row, SEPARATORS } from './data/table.js';
import { decodeText } from './data/text.js';
import { readBytes } from './read.js';

export interface Payment {
  readonly line: number;
  /** As the chain keeps it: the day in the order year, month, day where that is certain. */
  readonly day: string;
  /** The earliest that the day can mean, UTC ms. */
  readonly fromMs: number;
  /** 10^-9 of the currency. */
  readonly amount: bigint;
  readonly references: readonly string[];
  /** Numbers of bank accounts in the row: the payer's, and often that of the community. */
  readonly ibans: readonly string[];
}

export interface ColumnNames {
  readonly amountColumn?: string;
  readonly dateColumn?: string;
}

/** The first that a file has. */
const AMOUNTS = words(
  'betrag, umsatz, amount, montant, bedrag, importe, importo, kwota, gutschrift, haben, eingang, ' +
    'credit, paid in, money in, crédit, 金额, 收入',
);
const DATES = words(
  'buchungstag, buchungsdatum, buchung, booking date, date, datum, date comptable, boekdatum, ' +
    'completed date, fecha, data, 交易日期, 日期, valuta, wertstellung',
);
/** What stands in a cell of its own where money went out, or has not come yet. */
const NOT_IN =
  /^(s|soll|d|dr|dbit|debit|débit|af|vorgemerkt|umsatz vorgemerkt|pending|ausstehend)$/i;
const MAX_FILE_BYTES = 16 * 1024 * 1024;
/** Banks write about the account first. */
const HEAD_ROWS = 30;

const plain = (cell: string): string =>
  cell
    .normalize('NFC')
    .toLowerCase()
    .replace(/\(.*\)|\b(eur|chf|in)\b|€/g, '')
    .replace(/[\s_]+/g, ' ')
    .trim();

interface Head {
  readonly line: number;
  readonly amount: number;
  readonly date: number;
}

function columnIn(cells: readonly string[], names: readonly string[]): number {
  const found = names.find((name) => cells.includes(name));
  return found === undefined ? -1 : cells.indexOf(found);
}

function headIn(csv: CsvText, { amountColumn, dateColumn }: ColumnNames): Head | undefined {
  for (const { line, cells } of firstRows(csv, HEAD_ROWS)) {
    const own = cells.map(plain);
    const amount = columnIn(own, amountColumn === undefined ? AMOUNTS : [plain(amountColumn)]);
    const date = columnIn(own, dateColumn === undefined ? DATES : [plain(dateColumn)]);
    if (amount >= 0 && date >= 0) return { line, amount, date };
  }
  return undefined;
}

/** Money that came in, in the order of the file. Throws NOT_FOUND, FILE_FORMAT. */
export function readStatement(file: string, names: ColumnNames): readonly Payment[] {
  const text = decodeText(readBytes(file, MAX_FILE_BYTES), file).text.replace(/^\uFEFF/, '');
  for (const separator of SEPARATORS) {
    const csv = { file, text, separator };
    const head = headIn(csv, names);
    if (head !== undefined) return paymentsIn(csv, head);
  }
  throw new ProtocolError(
    'FILE_FORMAT',
    `${file}: no columns with amount and date were found: name them with --amount-column and ` +
      '--date-column',
    { file },
  );
}

function paymentsIn(csv: CsvText, head: Head): readonly Payment[] {
  const quantities = new Quantities(csv.file);
  const payments: Payment[] = [];
  eachRow(csv, (row) => {
    const { line, cells } = row;
    const cell = (cells[head.amount] ?? '').replace(/\s*(€|\b[A-Z]{3}\b)\s*/g, '');
    if (line <= head.line || !isNumber(cell) || cells.some((one) => NOT_IN.test(one))) return;
    const amount = quantities.read(cell, line, 'amount');
    // A mark between cells keeps references of two cells apart.
    const references = [...new Set(cells.flatMap(referencesIn))];
    const ibans = cells.flatMap((one) => ibanIn(one) ?? []);
    const day = dayIn(csv.file, row, head);
    if (amount > 0n) payments.push({ line, amount, references, ibans, ...day });
  });
  return payments;
}

/** From which bank account each home paid, by its reference; without those that leave a doubt. */
export function payersIn(payments: readonly Payment[]): ReadonlyMap<string, string> {
  const named = new Map<string, Set<string>>();
  for (const { references, ibans } of payments)
    for (const iban of ibans)
      named.set(iban, (named.get(iban) ?? new Set()).add(references.join(' ')));
  const payers = new Map<string, Set<string>>();
  // A number that stands beside several homes, or beside none, is not that of a home.
  for (const [iban, homes] of named)
    for (const home of homes.size === 1 ? homes : [])
      payers.set(home, (payers.get(home) ?? new Set()).add(iban));
  const sure = [...payers].filter(([, ibans]) => ibans.size === 1);
  return new Map(sure.map(([home, [iban = '']]) => [home, iban]));
}

const DAY = /^(\d{1,4})([-./年]?)(\d{1,2})[-./月]?(\d{2,4}|\d)(?!\d)/;

function dayIn(
  file: string,
  { line, cells }: Row,
  { date }: Head,
): Pick<Payment, 'day' | 'fromMs'> {
  const cell = cells[date] ?? '';
  const [, a = '', mark, b = '', c = ''] = /^\d{8}$/.test(cell)
    ? [cell, cell.slice(0, 4), '-', cell.slice(4, 6), cell.slice(6)]
    : (DAY.exec(cell) ?? []);
  const full = (year: string): string => (year.length === 2 ? `20${year}` : year);
  const two = (text: string): string => text.padStart(2, '0');
  const iso = (year: string, month: string, day: string): string =>
    `${full(year)}-${two(month)}-${two(day)}`;
  const readings = a.length === 4 ? [iso(a, b, c)] : [iso(c, b, a), iso(c, a, b)];
  const times = readings.map((text) => Date.parse(`${text}T00:00:00Z`)).filter(Number.isFinite);
  if (times.length === 0)
    throw new ProtocolError('FILE_FORMAT', `${file}:${line}: not a date: ${cell.slice(0, 20)}`, {
      line,
    });
  // "05/06" is May or June: the text itself is as good a name, and never changes its meaning.
  const isCertain = a.length === 4 || mark === '.';
  const day = isCertain ? (readings[0] ?? '') : `${two(a)}/${two(b)}/${full(c)}`;
  return { day, fromMs: Math.min(...times) };
}
