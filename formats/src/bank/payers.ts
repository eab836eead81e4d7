// The bank account from which each home paid in, and its holder. Money is sent to what this file
// finds, so an IBAN that may be the community's own, or one of several, is left out.
import { ProtocolError } from '../../../core/src/errors.js';
import { ibanIn } from '../../../bills/src/payment/transfer.js';
import { requireColumn } from './columns.js';
import type { ReferencedRow } from './statement.js';
import { type BankTable, findColumn } from './table.js';
import { OWN_IBAN_COLUMNS, PAYER_IBAN_COLUMNS, PAYER_NAME_COLUMNS } from './vocabulary.js';

export interface PayerOptions {
  readonly ibanColumn?: string;
  readonly nameColumn?: string;
  readonly ownIban?: string;
}

/** A field is empty where the statement gives no value, or several. */
export interface Payer {
  readonly iban: string;
  readonly name: string;
}

const MAX_CELL_CHARS = 200;
const readIban = (cell = ''): string[] =>
  cell.length > MAX_CELL_CHARS ? [] : [ibanIn(cell) ?? []].flat();

/** Also inside a title, such as "Account DE89 3704 ... (current)". */
function findIbans(text: string): readonly string[] {
  const dense = text.slice(0, MAX_CELL_CHARS).replace(/\s+/g, '').toUpperCase();
  return [...dense.matchAll(/(?=([A-Z]{2}\d\d[0-9A-Z]{11,30}))/g)].flatMap(([, run = '']) =>
    [...run].flatMap((_, end) => readIban(run.slice(0, end + 1))),
  );
}

/** The IBANs that the file gives for its own account. Throws USAGE for an invalid `option`. */
function findOwnIbans(table: BankTable, payerIndex: number, option?: string): ReadonlySet<string> {
  const own = new Set(readIban(option));
  if (option !== undefined && own.size === 0)
    throw new ProtocolError('USAGE', '--own-iban: not a valid IBAN; check it for typing errors');
  for (const { cells } of table.preamble)
    for (const iban of cells.flatMap(findIbans)) own.add(iban);
  for (const [index, name] of table.names.entries())
    if (OWN_IBAN_COLUMNS.has(name) && index !== payerIndex)
      for (const { cells } of table.rows) for (const iban of readIban(cells[index])) own.add(iban);
  return own;
}

/** IBANs that stand beside several homes, or beside a home and in an unrelated row. */
function findSharedIbans(rows: readonly ReferencedRow[]): ReadonlySet<string> {
  const firstHomes = new Map<string, string>();
  const shared = new Set<string>();
  for (const { cells, references } of rows)
    for (const iban of cells.flatMap((cell) => readIban(cell))) {
      if (!firstHomes.has(iban)) firstHomes.set(iban, references.join());
      if (firstHomes.get(iban) !== references.join()) shared.add(iban);
    }
  return shared;
}

function pickOnly(values: readonly string[]): string {
  const filled = values.filter((value) => value !== '');
  return new Set(filled.map((value) => value.toUpperCase())).size === 1 ? (filled[0] ?? '') : '';
}

/** By the top-up reference of the home. Throws USAGE for an option that does not fit the file. */
export function findPayers(
  table: BankTable,
  received: readonly ReferencedRow[],
  { ibanColumn, nameColumn, ownIban }: PayerOptions,
): ReadonlyMap<string, Payer> {
  const holdsIbans = (index: number): boolean =>
    table.rows.some(({ cells }) => readIban(cells[index]).length > 0);
  const ibanIndex =
    ibanColumn === undefined
      ? table.names.findIndex((name, index) => PAYER_IBAN_COLUMNS.has(name) && holdsIbans(index))
      : requireColumn(table, '--iban-column', ibanColumn);
  const otherNames = table.names.map((name, index) => (index === ibanIndex ? '' : name));
  const nameIndex =
    nameColumn === undefined
      ? findColumn(otherNames, PAYER_NAME_COLUMNS)
      : requireColumn(table, '--name-column', nameColumn);
  const own = findOwnIbans(table, ibanIndex, ownIban);
  const shared = findSharedIbans(received);
  // A column named only "IBAN" can be either side. It is the payer's if our own IBAN is another.
  const listCandidates = ({ cells }: ReferencedRow): readonly string[] => {
    if (ibanIndex >= 0) return readIban(cells[ibanIndex]);
    const ibans = own.size === 0 ? [] : cells.flatMap((cell) => readIban(cell));
    return ibans.filter((iban) => !shared.has(iban));
  };
  const found = new Map<string, Payer[]>();
  for (const row of received) {
    const [reference, ...others] = row.references;
    if (reference === undefined || others.length > 0) continue;
    const ibans = listCandidates(row);
    // The holder of the community's own account is no payer either.
    if (ibanIndex >= 0 && ibans.some((iban) => own.has(iban))) continue;
    const name = (row.cells[nameIndex] ?? '').replace(/[\s\p{Cc}]+/gu, ' ').trim();
    const payers = found.get(reference) ?? [];
    payers.push({ iban: pickOnly(ibans.filter((iban) => !own.has(iban))), name });
    found.set(reference, payers);
  }
  return new Map([...found].map(([reference, payers]) => [reference, mergePayers(payers)]));
}

function mergePayers(payers: readonly Payer[]): Payer {
  const iban = pickOnly(payers.map((payer) => payer.iban));
  if (iban === '') return { iban, name: pickOnly(payers.map(({ name }) => name)) };
  // One account has one holder, however the bank spelled the name from month to month.
  return { iban, name: payers.find((payer) => payer.iban === iban && payer.name)?.name ?? '' };
}
