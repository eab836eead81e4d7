// A spreadsheet of people to invite: a name, and what the operator knows of the house.
// Columns are found by their names, in English, German, French, Dutch or Chinese; a plain list of
// names will do.
import { ProtocolError } from '../../../core/src/errors.js';
import { MAX_INVITATIONS } from '../../../core/src/limits.js';
import { words } from '../data/names.js';
import { Quantities, unclearWhy } from '../data/quantity.js';
import type { Row } from '../data/table.js';
import { findField } from '../register/memberFields.js';
import { isSum, readMemberSheet } from './sheet.js';

export interface Member {
  readonly name: string;
  /** Watts. */
  readonly maxImportW?: bigint;
  readonly maxExportW?: bigint;
  readonly green?: boolean;
  readonly gridNode?: string;
  /** 12 digits. */
  readonly number?: string;
  readonly market?: string;
  /** Decimal. */
  readonly money?: string;
}

/** As nodes count them. */
export const isName = (text: string): boolean => text.length > 0 && text.length <= 64;

const MAX_FILE_BYTES = 1024 * 1024;

export const METER_COLUMNS = words(
  'meter number, number, meter, zählernummer, zähler, compteur, meternummer, 电表号',
);
const COLUMNS: Readonly<Record<keyof Member, readonly string[]>> = {
  name: words(
    'name, household, home, member, haushalt, mitglied, teilnehmer, nom, membre, foyer, ' +
      'naam, lid, 姓名, 户名, 用户',
  ),
  maxImportW: words(
    'max import, maximportw, import, max bezug, bezug, soutirage, afname, 最大用电',
  ),
  maxExportW: words(
    'max export, maxexportw, export, max einspeisung, einspeisung, injection, teruglevering, 最大上网',
  ),
  green: words('green, solar, pv, grün, solaire, groen, 光伏'),
  gridNode: words('grid node, gridnode, node, knoten, noeud, knooppunt, 节点'),
  number: METER_COLUMNS,
  market: words('market, markt, marché, 市场'),
  money: words('money, balance, guthaben, startguthaben, solde, saldo, 余额'),
};

const plain = (cell: string): string =>
  cell
    .normalize('NFC')
    .toLowerCase()
    .replace(/\(?\s*\bkw\b\s*\)?/g, '')
    .replace(/[\s_.-]+/g, ' ')
    .trim();

type Column = keyof Member | 'firstName';

const columnOf = (cell: string): Column | undefined =>
  findField(cell) === 'firstName'
    ? 'firstName'
    : (Object.keys(COLUMNS) as (keyof Member)[]).find((name) =>
        COLUMNS[name].includes(plain(cell)),
      );

/** `onNote` hears of each column that is left out or unlikely. Throws NOT_FOUND, FILE_FORMAT. */
export function readMembers(file: string, onNote?: (note: string) => void): readonly Member[] {
  const isHead = ({ cells }: Row): boolean => cells.map(columnOf).includes('name');
  const { head, rows, notes } = readMemberSheet(file, MAX_FILE_BYTES, isHead);
  if (head === undefined && rows.some(({ cells }) => cells.length > 1))
    throw refuse(file, rows[0], 'the file has no column called "name"');
  const titles = head?.cells ?? ['name'];
  const columns = titles.map(columnOf);
  const reader = new MemberReader(file, columns);
  const members = rows.filter((row) => !reader.isSum(row)).map((row) => reader.read(row));
  reader.checkMoney();
  if (members.length === 0) throw refuse(file, head, 'the file lists no households');
  if (members.length > MAX_INVITATIONS)
    throw refuse(
      file,
      rows[MAX_INVITATIONS],
      `the file lists more than ${MAX_INVITATIONS} households`,
    );
  const doubts = titles.flatMap((title, i) => {
    const cells = rows.map((row) => row.cells[i] ?? '').filter(Boolean);
    const doubt = findDoubt(
      columns.indexOf(columns[i]) === i ? columns[i] : undefined,
      cells,
      members,
    );
    return cells.length > 0 && doubt !== undefined ? [`column "${title}" ${doubt}`] : [];
  });
  for (const note of [...notes, ...doubts]) onNote?.(`${file}: ${note}`);
  return members;
}

const refuse = (file: string, row: { readonly line: number } | undefined, why: string) =>
  new ProtocolError('FILE_FORMAT', `${file}:${row?.line ?? 1}: ${why}`, { file });

/** A larger connection is more likely a year's kWh. */
const MAX_LIKELY_W = 500_000n;

function findDoubt(
  column: Column | undefined,
  cells: readonly string[],
  members: readonly Member[],
): string | undefined {
  if (column === undefined) return 'is left out';
  if (column === 'green' && cells.some((cell) => isPositive(cell) && cell !== '1'))
    return 'holds numbers: every home with more than 0 is green';
  if (column !== 'maxImportW' && column !== 'maxExportW') return undefined;
  if (!members.some((member) => (member[column] ?? 0n) > MAX_LIKELY_W)) return undefined;
  return `is read as kW, and more than ${MAX_LIKELY_W / 1000n} kW is unlikely: if it holds kWh, remove it`;
}

const isPositive = (cell: string): boolean => Number(cell.replace(',', '.')) > 0;

/** Of the units of a file of loads. */
const PER_WATT = 1_000_000n;
const YES = new Set(words('yes, y, true, 1, x, ja, oui, 是'));

class MemberReader {
  readonly #file: string;
  readonly #columns: readonly (Column | undefined)[];
  readonly #watts: Quantities;
  /** Apart: that 17,5 kW has a decimal comma says nothing of 1,000 euros. */
  readonly #money: Quantities;

  constructor(file: string, columns: readonly (Column | undefined)[]) {
    this.#file = file;
    this.#columns = columns;
    this.#watts = new Quantities(file);
    this.#money = new Quantities(file);
  }

  /** After the last row. Throws FILE_FORMAT where 1,000 may be one or a thousand. */
  checkMoney(): void {
    const { unclear } = this.#money;
    if (unclear !== undefined)
      throw refuse(this.#file, unclear, `money: ${unclearWhy(unclear.cell)}`);
  }

  #cell({ cells }: Row, name: Column): string {
    // Digits and letters of a Chinese keyboard may be wide.
    return (cells[this.#columns.indexOf(name)] ?? '').normalize('NFKC').trim();
  }

  isSum(row: Row): boolean {
    return isSum(this.#cell(row, 'name'));
  }

  read(row: Row): Member {
    const cell = (name: Column): string => this.#cell(row, name);
    const name = `${cell('firstName')} ${cell('name')}`.trim();
    if (!isName(name)) throw refuse(this.#file, row, 'name: expected 1 to 64 characters');
    const number = cell('number').replace(/\s/g, '');
    if (number !== '' && !/^[0-9]{1,12}$/.test(number))
      throw refuse(this.#file, row, `meter number: expected 12 digits, not ${number.slice(0, 20)}`);
    const [maxImportW, maxExportW] = (['maxImportW', 'maxExportW'] as const).map((which) =>
      cell(which) === '' ? undefined : this.#readWatts(row, cell(which), which),
    );
    return {
      name,
      ...(maxImportW !== undefined && { maxImportW }),
      ...(maxExportW !== undefined && { maxExportW }),
      ...(cell('green') !== '' && {
        green: YES.has(cell('green').toLowerCase()) || isPositive(cell('green')),
      }),
      ...(cell('gridNode') !== '' && { gridNode: cell('gridNode') }),
      // A spreadsheet drops the zeros in front.
      ...(number !== '' && { number: number.padStart(12, '0') }),
      ...(cell('market') !== '' && { market: cell('market') }),
      ...(cell('money') !== '' && { money: this.#readMoney(row, cell('money')) }),
    };
  }

  #readWatts({ line }: Row, text: string, column: string): bigint {
    return this.#watts.read(text.replace(/\s*kw$/i, ''), line, column) / PER_WATT;
  }

  #readMoney(row: Row, text: string): string {
    const units = this.#money.read(text, row.line, 'money');
    if (units < 0n) throw refuse(this.#file, row, 'money: must not be negative');
    const digits = units.toString().padStart(10, '0');
    const fraction = digits.slice(-9).replace(/0+$/, '');
    return `${digits.slice(0, -9)}${fraction === '' ? '' : `.${fraction}`}`;
  }
}
