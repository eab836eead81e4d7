// Reads a club's own list of members. Every filled cell is either used or counted as omitted, and
// every cell that cannot be read is named with its line.
import { ProtocolError } from '../../../core/src/errors.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import { parseDay } from '../../../bills/src/sharing/calendar.js';
import { createDateReader, type DateOrder } from '../../../formats/src/table/date.js';
import { createFileError } from '../../../formats/src/files/fileError.js';
import type { Row } from '../../../formats/src/table/table.js';
import { type Community, readCommunity } from '../register/community.js';
import type { Register } from '../register/database.js';
import {
  type ListColumn,
  listSavedMappings,
  type Mapping,
  nameColumn,
  type SavedMapping,
} from './listColumns.js';
import { listDoubts } from './listDoubts.js';
import {
  ACCOUNT,
  createHolderReader,
  createPartReader,
  DIRECTIONS,
  FIELDS,
  type Field,
  type FieldReader,
  HOLDER_COLUMNS,
  HOLDER_PARTS,
  type HolderPart,
  IBAN,
  LANGUAGE,
  MAIL,
  PERCENT_SIGN,
  POINT,
  POINT_COLUMNS,
  RANK,
  TEXT,
  VAT,
} from '../register/memberFields.js';
import type { MemberDetails } from '../register/members.js';
import { type MemberTable, openMemberTable } from './memberTable.js';
import {
  explainInLine,
  explainOmission,
  listLeftOut,
  type Omission,
  type OmissionReason,
  Omissions,
} from './omissions.js';
import type { NewPoint } from '../register/points.js';

export type ListedPoint = Omit<NewPoint, 'member' | 'row'>;
export type ListedHolder = Partial<Record<HolderPart, string>>;

/** One row. It has only the fields whose cells are filled. */
export interface ListEntry {
  readonly line: number;
  readonly details: Partial<MemberDetails>;
  /** Of the bank account. */
  readonly holder: ListedHolder;
  readonly points: readonly ListedPoint[];
  /** The filled cells of which the address is made. */
  readonly addressCells: ReadonlyMap<ListColumn, string>;
}

export interface Findings {
  /** What is left out or assumed; the operator may accept it. */
  readonly warnings: Explanation[];
  /** What would make a bill wrong; nothing is imported. */
  readonly errors: Explanation[];
}

export interface MemberList extends Findings, Mapping {
  /** The first rows, with a cell for each of `columns`. These are the used and the filled ones. */
  readonly firstRows: readonly Row[];
  /** The first filled cell of each column. */
  readonly samples: readonly string[];
  readonly entries: readonly ListEntry[];
  /** What is not read, as expected. It stops no import. */
  readonly notes: readonly Explanation[];
  readonly omitted: readonly Omission[];
}

/** What the register knows that bears on a list. */
interface ListContext {
  readonly saved?: readonly SavedMapping[];
  readonly community?: Pick<Community, 'country' | 'language'>;
}

export interface ListOptions extends ListContext {
  /** Pairs such as `Kunde=name`, or `Notiz=` to leave a column out. */
  readonly column?: readonly string[];
  readonly dates?: DateOrder;
  /** Returns a list without a column of names with an error, so that one can be chosen. */
  readonly allowsNoNames?: boolean;
}

export const readListContext = (register: Register): ListContext => ({
  saved: listSavedMappings(register),
  community: readCommunity(register),
});

const POINT_SETTINGS = ['direction', 'from', 'to', 'factor', 'fraction', 'rank'] as const;
const ADDRESS_FIELDS = ['address', 'houseNumber', 'postcode', 'city', 'country'] as const;
const PERSON_FIELDS = ['firstName', 'name'] as const;
const SHOWN_ROWS = 3;
const MAX_SHOWN_CHARS = 100;

/** Drops the fields that are undefined or empty. */
export const dropEmpty = <Fields extends object>(fields: Fields) =>
  Object.fromEntries(
    Object.entries(fields).filter(([, value]) => value !== undefined && value !== ''),
  ) as { [Name in keyof Fields]?: Exclude<Fields[Name], undefined> };

function parseColumnOptions(pairs: readonly string[]): Map<string, Field | null> {
  return new Map(
    pairs.map((pair) => {
      const [, title, name] = /^(.+)=(\w*)$/s.exec(pair) ?? [];
      const field = name === '' ? null : FIELDS.find((one) => one === name);
      if (title !== undefined && field !== undefined) return [title.trim().toLowerCase(), field];
      const form = `TITLE=FIELD with one of ${FIELDS.join(', ')}`;
      throw new ProtocolError('USAGE', `--column ${pair}: expected ${form}`);
    }),
  );
}

class RowReader implements Findings {
  readonly warnings: Explanation[] = [];
  readonly errors: Explanation[] = [];
  readonly omissions = new Omissions();
  readonly #table: MemberTable;
  readonly #day: FieldReader<string>;
  readonly #parts: Readonly<Record<'factor' | 'fraction', FieldReader<bigint>>>;
  pointsWithoutDirection = 0;

  constructor(table: MemberTable, dates?: DateOrder) {
    this.#table = table;
    const listCells = (...fields: Field[]): string[] =>
      table.rows.flatMap((row) => fields.map((field) => table.getCell(row, field))).filter(Boolean);
    const readDates = createDateReader(listCells('from', 'to', 'mandateDate'), dates);
    this.#day = {
      expected: explain('errors.members.aClearDate'),
      read(text) {
        const [day = '', other] = readDates(text);
        return other === undefined && day >= '1970' ? day : undefined;
      },
    };
    this.#parts = {
      factor: this.#choosePartReader('factor', listCells('factor')),
      fraction: this.#choosePartReader('fraction', listCells('fraction')),
    };
  }

  readEntry(row: Row): ListEntry {
    const text = (field: Field) => this.#read(row, field, TEXT, this.errors);
    const join = (mark: string, ...parts: (string | undefined)[]) =>
      parts.filter(Boolean).join(mark);
    const person = join(' ', text('firstName'), text('name'));
    const company = text('company');
    const details = dropEmpty({
      number: text('number'),
      name: (company ?? person).replace(/\s+/g, ' '),
      address: join(
        '\n',
        company && person,
        join(' ', text('address'), text('houseNumber')),
        join(' ', text('postcode'), text('city')),
        text('country'),
      ),
      mail: this.#read(row, 'mail', MAIL, this.warnings),
      iban: this.#read(row, 'iban', IBAN, this.warnings),
      mandate: text('mandate'),
      mandateDate: this.#read(row, 'mandateDate', this.#day, this.warnings),
      vat: this.#read(row, 'vat', VAT, this.errors),
      vatId: text('vatId'),
      group: text('group'),
      account: this.#read(row, 'account', ACCOUNT, this.warnings),
      language: this.#read(row, 'language', LANGUAGE, this.warnings),
    });
    const parts: readonly Field[] = [...ADDRESS_FIELDS, ...(company ? PERSON_FIELDS : [])];
    const addressCells = new Map(
      parts.flatMap((field) => {
        const cell = this.#table.getCell(row, field);
        return cell === '' ? [] : [[this.#findColumn(field), cell] as const];
      }),
    );
    const holder = this.#readHolder(row);
    return { line: row.line, details, holder, points: this.#readPoints(row), addressCells };
  }

  #readHolder(row: Row): ListedHolder {
    const read = (part: HolderPart): string | undefined =>
      part === 'name'
        ? this.#read(row, 'holder', TEXT, this.errors)?.replace(/\s+/g, ' ')
        : this.#read(row, HOLDER_COLUMNS[part], createHolderReader(part), this.warnings);
    return dropEmpty(Object.fromEntries(HOLDER_PARTS.map((part) => [part, read(part)])));
  }

  #readPoints(row: Row): ListedPoint[] {
    const [id, consumption, generation] = POINT_COLUMNS.map((field) =>
      this.#read(row, field, POINT, this.errors),
    );
    if (POINT_COLUMNS.every((field) => this.#table.getCell(row, field) === ''))
      for (const field of POINT_SETTINGS) this.#omit(row, field, 'noPoint');
    if ((id ?? consumption ?? generation) === undefined) return [];
    const [firstDay, lastDay] = (['from', 'to'] as const).map((field) => {
      const day = this.#read(row, field, this.#day, this.errors);
      return day === undefined ? undefined : parseDay(day);
    });
    const settings = dropEmpty({
      firstDay,
      lastDay,
      rank: this.#read(row, 'rank', RANK, this.errors),
      factorPpm: this.#read(row, 'factor', this.#parts.factor, this.errors),
    });
    // The static key divides the generation among consumers.
    const fractionPpm = this.#read(row, 'fraction', this.#parts.fraction, this.errors);
    const directions = this.#read(row, 'direction', DIRECTIONS, this.errors);
    if (id !== undefined && this.#table.getCell(row, 'direction') === '')
      this.pointsWithoutDirection++;
    if (id === undefined) this.#omit(row, 'direction', 'fixedDirection');
    const named = [
      ...(directions ?? ['consumption']).map((direction) => ({ id, direction })),
      { id: consumption, direction: 'consumption' },
      { id: generation, direction: 'generation' },
    ] as const;
    const points = named.flatMap(({ id, direction }) => {
      const fraction = direction === 'consumption' ? dropEmpty({ fractionPpm }) : {};
      return id === undefined ? [] : [{ id, direction, ...settings, ...fraction }];
    });
    if (fractionPpm && points.every(({ direction }) => direction === 'generation'))
      this.#omit(row, 'fraction', 'generation');
    return points;
  }

  #omit(row: Row, field: Field, reason: OmissionReason): void {
    if (this.#table.getCell(row, field) !== '')
      this.omissions.add(this.#findColumn(field), reason, row.line);
  }

  #read<Value>(row: Row, field: Field, reader: FieldReader<Value>, findings: Explanation[]) {
    const cell = this.#table.getCell(row, field);
    const value = cell === '' ? undefined : reader.read(cell);
    if (cell !== '' && value === undefined) {
      const why = explain('errors.members.badCell', {
        title: nameColumn(this.#findColumn(field)),
        cell: cell.slice(0, 60),
        expected: reader.expected,
        isLeftOut: findings === this.warnings,
      });
      findings.push(explainInLine(row.line, why));
      this.#omit(row, field, 'invalid');
    }
    return value;
  }

  #findColumn(field: Field): ListColumn {
    return this.#table.findColumn(field) ?? { index: -1, title: field, field, isDecided: false };
  }

  /** A workbook stores 50% as 0.5, and people also write it as 50. */
  #choosePartReader(field: Field, cells: readonly string[]): FieldReader<bigint> {
    const column = this.#findColumn(field);
    const bare = cells.map((cell) => cell.normalize('NFKC')).filter((cell) => !cell.includes('%'));
    const isSmall = bare.every((cell) => !(Number(cell.replace(',', '.')) > 1));
    const namesPercent = PERCENT_SIGN.test(column.title) || bare.length < cells.length;
    if (isSmall && namesPercent && bare.some((cell) => /[1-9]/.test(cell)))
      this.warnings.push(explain('errors.members.partsOfOne', { title: nameColumn(column) }));
    return createPartReader(!isSmall);
  }
}

/** Throws as `readMemberList`. */
function openList(file: string, options: ListOptions): MemberTable {
  const chosen = parseColumnOptions(options.column ?? []);
  const table = openMemberTable(file, { chosen, saved: options.saved, hint: options.community });
  if (table === undefined) throw createFileError({ file }, explain('errors.members.listEmpty'));
  const titles = table.columns.map(({ title }) => title);
  if (!table.hasNames && !(options.allowsNoNames && table.rows.length > 0)) {
    const first = titles.slice(0, 12).join(', ').slice(0, 200);
    throw createFileError({ file }, explain('errors.members.noNameColumn', { titles: first }));
  }
  if (table.rows.length === 0) throw createFileError({ file }, explain('errors.members.listEmpty'));
  for (const title of chosen.keys())
    if (!titles.some((one) => one.toLowerCase() === title))
      throw new ExplainedError('USAGE', explain('errors.members.noSuchColumn', { title }));
  return table;
}

/** Throws NOT_FOUND, FILE_FORMAT, TOO_LARGE, USAGE. */
export function readMemberList(file: string, options: ListOptions = {}): MemberList {
  const table = openList(file, options);
  const { rows, hasNames, profile, header, isRemembered } = table;
  const reader = new RowReader(table, options.dates);
  const entries = hasNames ? rows.map((row) => reader.readEntry(row)) : [];
  const unread = table.columns.filter(({ field }) => field === null);
  const leftOut = listLeftOut(unread, rows);
  const isDecided = ({ column }: Omission): boolean =>
    table.columns[column.index]?.isDecided === true;
  const omitted = reader.omissions.list();
  const explainOmitted = (...reasons: OmissionReason[]): Explanation[] =>
    omitted.filter(({ reason }) => reasons.includes(reason)).map(explainOmission);
  const count = reader.pointsWithoutDirection;
  const filled = new Set(leftOut.map(({ column }) => column.index));
  const columns = table.columns.filter(({ field, index }) => field !== null || filled.has(index));
  const showCell = (row: Row | undefined, { index }: ListColumn): string =>
    row?.cells[index]?.slice(0, MAX_SHOWN_CHARS) ?? '';
  const findFilled = ({ index }: ListColumn): Row | undefined =>
    rows.find(({ cells }) => cells[index]);
  return {
    columns,
    profile,
    header,
    isRemembered,
    firstRows: rows
      .slice(0, SHOWN_ROWS)
      .map((row) => ({ line: row.line, cells: columns.map((column) => showCell(row, column)) })),
    samples: columns.map((column) => showCell(findFilled(column), column)),
    entries,
    errors: hasNames ? reader.errors : [explain('errors.members.chooseNameColumn')],
    warnings: [
      ...table.warnings,
      ...leftOut.filter((one) => !isDecided(one)).map(explainOmission),
      ...(count > 0 ? [explain('errors.members.noDirection', { count })] : []),
      ...reader.warnings,
      ...explainOmitted('generation'),
      ...listDoubts(table, entries, options.community?.country),
    ],
    notes: [
      ...table.notes,
      ...leftOut.filter(isDecided).map(explainOmission),
      ...explainOmitted('noPoint', 'fixedDirection'),
    ],
    omitted: [...leftOut, ...omitted],
  };
}
