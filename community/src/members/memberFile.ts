// Turns a member list into households to invite: a name, and what the operator knows of the house.
// A plain list of names is accepted too.
import { ProtocolError } from '../../../core/src/errors.js';
import { MAX_INVITATIONS } from '../../../core/src/limits.js';
import {
  METER_NUMBER_FORM,
  normaliseMeterNumber,
  parseMeterNumber,
} from '../../../core/src/meterNumber.js';
import { words } from '../../../formats/src/table/wordList.js';
import { Quantities, unclearWhy } from '../../../formats/src/table/quantity.js';
import type { Row } from '../../../formats/src/table/table.js';
import { formatEnglish } from '../../../messages/src/explainedError.js';
import { isSum } from '../../../formats/src/table/cell.js';
import type { Field } from '../register/memberFields.js';
import { type MemberTable, openMemberTable } from '../importing/memberTable.js';
import { explainOmission, listLeftOut } from '../importing/omissions.js';

export interface Member {
  readonly name: string;
  /** Watts. */
  readonly maxImportW?: bigint;
  readonly maxExportW?: bigint;
  readonly green?: boolean;
  readonly gridNode?: string;
  /** Of the meter, as printed. */
  readonly number?: string;
  readonly market?: string;
  /** Decimal. */
  readonly money?: string;
}

/** As nodes count them. */
export const isName = (text: string): boolean => text.length > 0 && text.length <= 64;

export const METER_COLUMNS = words(
  'meter number, number, meter, zählernummer, zähler, compteur, meternummer, 电表号',
);

/** `bareNumber` is a column called "number", which may hold meters or member numbers. */
type OwnField = Exclude<keyof Member, 'number'> | 'meter' | 'bareNumber';
type InviteeField = Field | OwnField;

/** The register knows further titles for the name and the metering point. */
const COLUMNS: Readonly<Record<OwnField, readonly string[]>> = {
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
  bareNumber: ['number'],
  meter: METER_COLUMNS,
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

const findOwnField = (title: string): OwnField | undefined =>
  (Object.keys(COLUMNS) as OwnField[]).find((one) => COLUMNS[one].includes(plain(title)));

/**
 * `onNote` gets one sentence for each column or cell that is left out or implausible. Throws
 * NOT_FOUND, and FILE_FORMAT with the line.
 */
export function readMembers(
  file: string,
  onNote: (note: string) => void = () => {},
): readonly Member[] {
  const table = openMemberTable(file, { findOwnField, allowsBareNames: true });
  if (table === undefined) throw refuse(file, undefined, 'the file lists no households');
  if (!table.hasNames) throw refuse(file, table.head, 'the file has no column called "name"');
  const { head, rows } = table;
  const say = (note: string): void => onNote(`${file}: ${note}`);
  for (const note of [...table.warnings, ...table.notes]) say(formatEnglish(note));
  const reader = new MemberReader(file, table, say);
  for (const { line } of rows.filter((row) => reader.isSum(row)))
    say(`line ${line} is a sum, and is not read`);
  const people = rows.filter((row) => !reader.isSum(row));
  if (people.length === 0) throw refuse(file, head, 'the file lists no households');
  if (people.length > MAX_INVITATIONS) {
    const why = `the file lists more than ${MAX_INVITATIONS} households`;
    throw refuse(file, people[MAX_INVITATIONS], why);
  }
  reader.checkColumns(people);
  const members = people.map((row) => reader.read(row));
  reader.checkMoney();
  return members;
}

const refuse = (file: string, row: { readonly line: number } | undefined, why: string) =>
  new ProtocolError('FILE_FORMAT', `${file}:${row?.line || 1}: ${why}`, { file });

/** Of the units of a file of loads. */
const PER_WATT = 1_000_000n;
const YES = new Set(words('yes, y, true, 1, x, ja, oui, 是'));

const NO = new Set(words('no, n, false, 0, nein, non, nee, 否'));
/** Few connections in a neighbourhood are larger, and few homes use fewer kWh in a year. */
const MAX_USUAL_W = 250_000n;

const HOUSE_FIELDS = ['maxImportW', 'maxExportW', 'green', 'gridNode', 'market', 'money'] as const;

class MemberReader {
  readonly #file: string;
  readonly #table: MemberTable<OwnField>;
  /** The fields that are read. */
  readonly #used: Set<InviteeField>;
  readonly #numberField: InviteeField;
  readonly #note: (note: string) => void;
  readonly #watts: Quantities;
  /** Apart: that 17,5 kW has a decimal comma says nothing of 1,000 euros. */
  readonly #money: Quantities;
  readonly #numbers = new Set<string>();

  constructor(file: string, table: MemberTable<OwnField>, note: (note: string) => void) {
    this.#file = file;
    this.#table = table;
    this.#note = note;
    this.#watts = new Quantities(file);
    this.#money = new Quantities(file);
    const has = (field: InviteeField): boolean => table.findColumn(field) !== undefined;
    const beside = has('bareNumber') ? (['consumptionPoint', 'bareNumber'] as const) : [];
    this.#numberField = (['meter', 'point', ...beside] as const).find(has) ?? 'meter';
    const names: InviteeField[] =
      has('name') || !has('company') ? ['firstName', 'name'] : ['company'];
    this.#used = new Set([...names, this.#numberField, ...HOUSE_FIELDS]);
  }

  /** Before the first row: names the columns that are left out. */
  checkColumns(rows: readonly Row[]): void {
    const unread = this.#table.columns.filter(({ field }) => !field || !this.#used.has(field));
    for (const omission of listLeftOut(unread, rows))
      this.#note(formatEnglish(explainOmission(omission)));
    this.#checkPower(rows, 'maxImportW');
    this.#checkPower(rows, 'maxExportW');
  }

  /** A club's column "import" often holds a year's energy, and a connection is set for good. */
  #checkPower(rows: readonly Row[], field: 'maxImportW' | 'maxExportW'): void {
    const large = rows.find((row) => (this.#readWatts(row, field) ?? 0n) > MAX_USUAL_W);
    if (large === undefined) return;
    const title = this.#findTitle(field);
    const value = this.#cell(large, field);
    const doubt = `${value} in line ${large.line} is unlikely as a connection in kW`;
    if (/max|kw|最大/i.test(title)) {
      this.#note(`column "${title}": ${doubt}`);
      return;
    }
    this.#used.delete(field);
    this.#note(
      `column "${title}" is left out: ${doubt}, and may be kWh a year. If it is kW, call the ` +
        `column "${title} (kW)"`,
    );
  }

  #findTitle(field: InviteeField): string {
    return this.#table.findColumn(field)?.title ?? field;
  }

  /** After the last row. Throws FILE_FORMAT where 1,000 may be one or a thousand. */
  checkMoney(): void {
    const { unclear } = this.#money;
    if (unclear !== undefined)
      throw refuse(this.#file, unclear, `money: ${formatEnglish(unclearWhy(unclear.cell))}`);
  }

  #cell(row: Row, field: InviteeField): string {
    // Digits and letters of a Chinese keyboard may be wide.
    return this.#used.has(field) ? this.#table.getCell(row, field).normalize('NFKC').trim() : '';
  }

  isSum(row: Row): boolean {
    return (['name', 'firstName'] as const).some((one) => isSum(this.#cell(row, one)));
  }

  read(row: Row): Member {
    const cell = (field: InviteeField): string => this.#cell(row, field);
    const [first, last] = [cell('firstName'), cell('name') || cell('company')];
    // Some lists have the first name in both columns.
    const name = last.startsWith(`${first} `) ? last : `${first} ${last}`.trim();
    if (!isName(name)) throw refuse(this.#file, row, 'name: expected 1 to 64 characters');
    const number = this.#readNumber(row);
    const maxImportW = this.#readWatts(row, 'maxImportW');
    const maxExportW = this.#readWatts(row, 'maxExportW');
    return {
      name,
      ...(maxImportW !== undefined && { maxImportW }),
      ...(maxExportW !== undefined && { maxExportW }),
      ...(cell('green') !== '' && { green: this.#readGreen(row) }),
      ...(cell('gridNode') !== '' && { gridNode: cell('gridNode') }),
      ...(number !== undefined && { number }),
      ...(cell('market') !== '' && { market: cell('market') }),
      ...(cell('money') !== '' && { money: this.#readMoney(row, cell('money')) }),
    };
  }

  #readNumber(row: Row): string | undefined {
    const text = this.#cell(row, this.#numberField);
    if (text === '') return undefined;
    const number = parseMeterNumber(text);
    if (number === undefined) {
      const why = `meter number: expected ${METER_NUMBER_FORM}, not ${text.slice(0, 40)}`;
      throw refuse(this.#file, row, why);
    }
    const key = normaliseMeterNumber(number);
    if (this.#numbers.has(key))
      this.#note(`line ${row.line}: meter ${number} is listed twice, and can be bound only once`);
    this.#numbers.add(key);
    return number;
  }

  /** A number is the size of a solar roof. */
  #readGreen(row: Row): boolean {
    const text = this.#cell(row, 'green').toLowerCase();
    if (YES.has(text) || NO.has(text)) return YES.has(text);
    const isGreen = /^[0-9.,]*[1-9][0-9.,]* ?(kwp?)?$/.test(text);
    const cell = `"${text.slice(0, 40)}" in column "${this.#findTitle('green')}"`;
    this.#note(`line ${row.line}: ${cell} is read as ${isGreen ? '' : 'no '}green generation`);
    return isGreen;
  }

  #readWatts(row: Row, field: InviteeField): bigint | undefined {
    const text = this.#cell(row, field);
    if (text === '') return undefined;
    return this.#watts.read(text.replace(/\s*kw$/i, ''), row.line, field) / PER_WATT;
  }

  #readMoney(row: Row, text: string): string {
    const units = this.#money.read(text, row.line, 'money');
    if (units < 0n) throw refuse(this.#file, row, 'money: must not be negative');
    const digits = units.toString().padStart(10, '0');
    const fraction = digits.slice(-9).replace(/0+$/, '');
    return `${digits.slice(0, -9)}${fraction === '' ? '' : `.${fraction}`}`;
  }
}
