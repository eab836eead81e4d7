// Finds the row in which a half-written export ends (docs/spec/bank.md, "Half-written exports").
import type { CsvEntries } from '../../../formats/src/bank/csvEntries.js';
import { AMOUNT_ROLES, type Role } from '../../../formats/src/bank/mapping.js';
import type { BankExport } from '../../../formats/src/bank/openExport.js';
import type { Transaction } from '../../../formats/src/bank/transaction.js';
import {
  beginsAlike,
  hasCents,
  lacksCells,
  lacksDigits,
} from '../../../formats/src/table/cutRow.js';
import type { Register } from '../register/database.js';
import { type Entry, listEntries } from './entries.js';

const MONEY_ROLES: readonly Role[] = [...AMOUNT_ROLES, 'fee', 'balance', 'balanceBefore'];
const DATE_DIGITS = 8;

const readDigits = (text: string): string => text.replace(/\D/g, '');

/** The cell in which a file without a final line break ends. */
function findOpenEnd({ isUnterminated, rows, mapping }: BankExport) {
  const row = isUnterminated ? rows.at(-1) : undefined;
  if (row === undefined) return undefined;
  const role = mapping.columns[row.cells.length - 1] ?? 'ignore';
  return { row, role, cell: row.cells.at(-1) ?? '', isMoney: MONEY_ROLES.includes(role) };
}

type OpenEnd = NonNullable<ReturnType<typeof findOpenEnd>>;

export const formatPayment = ({ day, cents, name, iban, text }: Transaction): string =>
  [day, cents, name, iban, text].join('\n');

/** Removes one of `rest` for each of `own`, and returns those of `own` that have none. */
export function takePairs<Own extends Transaction>(
  own: readonly Own[],
  rest: Set<Transaction>,
  formatKey: (one: Transaction) => string,
): Own[] {
  const groups = Map.groupBy(rest, formatKey);
  return own.filter((one) => {
    const other = groups.get(formatKey(one))?.pop();
    return other === undefined || !rest.delete(other);
  });
}

/** Whether the row is what a cut leaves of that payment. */
function isBeginning(own: Transaction, known: Entry, { role, cell, isMoney }: OpenEnd): boolean {
  if (own.cents !== known.cents) {
    const digits = String(known.cents).replace('-', '').padStart(3, '0');
    const isShorter = !hasCents(cell) && digits.startsWith(readDigits(cell));
    return isMoney && own.text === known.text && (isShorter || own.cents === -known.cents);
  }
  if (own.day !== known.day) return own.text === known.text;
  if (/iban$/i.test(role)) return own.text === known.text && own.iban === '';
  // An export with a further column has a longer text, but the same cell.
  if (cell !== '' && known.text.startsWith(`${own.text} / `)) return false;
  // A cut inside a character changes how the file's other letters are decoded.
  const [start, whole] = [own.text.replace(/[^ -~]/g, ''), known.text.replace(/[^ -~]/g, '')];
  return start !== whole && whole.startsWith(start);
}

/** The whole export may have come first. Its payments show a cut that the file alone does not. */
function beginsKnownPayment(register: Register, read: CsvEntries, end: OpenEnd): boolean {
  const own = read.transactions.find(({ line }) => line === end.row.line);
  if (own === undefined) return false;
  const mayLackYear = end.role === 'date' && readDigits(end.cell).length < DATE_DIGITS;
  const where = `format = 'csv' AND parent IS NULL AND day ${mayLackYear ? '>=' : '='} ?`;
  const known = listEntries(register, where, own.day);
  const others = takePairs(known, new Set<Transaction>(read.transactions), formatPayment);
  const copies = known.filter((one) => formatPayment(one) === formatPayment(own));
  if (copies.length === 0) return others.some((one) => isBeginning(own, one, end));
  // Only further rows could contradict a balance that is cut.
  const opening = read.transactions.length === 1 ? read.statement?.openingCents : undefined;
  return (
    end.role === 'balance' &&
    opening !== undefined &&
    copies.every(({ priorCents }) => priorCents !== undefined && BigInt(priorCents) !== opening)
  );
}

/** `read` takes the last row as whole. Undefined if nothing speaks against that. */
export function findCutLine(
  register: Register,
  table: BankExport,
  read: CsvEntries,
): number | undefined {
  const end = findOpenEnd(table);
  if (end === undefined) return undefined;
  const { row, role, cell, isMoney } = end;
  const lines = new Set(read.transactions.map(({ line }) => line));
  const others = table.rows.filter(({ line }) => line !== row.line && lines.has(line));
  const reason = read.leftOut.find(({ line }) => line === row.line)?.reason;
  if (reason === 'chosen' || reason === 'notBooked') return undefined;
  // UTF-16 that ends inside a character.
  if (cell.endsWith('\ufffd')) return row.line;
  const isShort = lacksCells(row, others.length > 0 ? others : [table.header]);
  if (reason === 'noPayment') {
    const isBegun = row.cells.length === 1 && others.some((other) => beginsAlike(row, other));
    // A row that has lost its amount passes for one that only states the balance.
    const isBalance =
      others.length === 0
        ? read.statement !== undefined
        : role === 'date' && lacksDigits(row, others);
    return isShort && (isBegun || isBalance) ? row.line : undefined;
  }
  const isProved = read.balanceCheck === 'confirmed' && lines.has(row.line);
  const isCut =
    isShort ||
    (role === 'amount' && cell === '') ||
    ((role === 'date' || (isMoney && !isProved)) && lacksDigits(row, others)) ||
    beginsKnownPayment(register, read, end);
  return isCut ? row.line : undefined;
}

/** Its only row ends in an amount without cents. That may be right, so the operator decides. */
export function mayBeCut(table: BankExport): boolean {
  const end = table.rows.length === 1 ? findOpenEnd(table) : undefined;
  return end?.isMoney === true && end.cell !== '' && !hasCents(end.cell);
}
