// Finds the row with the names of a table's columns, below any titles.
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import { createFileError } from '../files/fileError.js';
import { type ColumnName, type Role, readName, type Unit, unitOf } from './names.js';
import type { Columns } from './options.js';
import { isNothing, isNumber, mayBeValue } from '../table/quantity.js';
import { isDated, readStamp } from '../table/stamp.js';
import type { Table } from '../table/open.js';
import type { Row } from '../table/table.js';

const LOOK_AHEAD = 4;

export interface Head {
  readonly table: Table;
  readonly header: Row;
  readonly titles: readonly Row[];
  readonly names: readonly ColumnName[];
  readonly units: readonly (Unit | undefined)[];
  /** The first rows of data. */
  readonly data: readonly Row[];
  /** The columns of a table with longer intervals that stands beside the one that is read. */
  readonly beside: ReadonlySet<number>;
}

/** In the order in which they are preferred as the time of a row. */
export const TIME_ROLES: readonly (Role | undefined)[] = [
  'stamp',
  'start',
  'date',
  'time',
  undefined,
  'end',
];

export const isTime = (role: Role | undefined): boolean =>
  role !== undefined && TIME_ROLES.includes(role);

/** `tables` are one sheet, or one text with each separator. Throws FILE_FORMAT. */
export function findHead(tables: readonly Table[], columns: Columns): Head {
  let best: Head | undefined;
  for (const table of tables) {
    const head = chooseHead(listHeads(table, columns));
    if (head !== undefined && head.names.length > (best?.names.length ?? 1)) best = head;
  }
  if (best !== undefined) return { ...best, beside: findCoarserColumns(best) };
  const { file, head, separator = ',' } = tables[0] as Table;
  const lines = head.map(({ cells }) => cells.join(separator));
  throw createFileError({ file, line: head[0]?.line ?? 1 }, explainNoHead(lines, columns));
}

/** Says what the file looks like in place of what is wanted. */
function explainNoHead([first, ...rest]: readonly string[], columns: Columns): Explanation {
  if (first === undefined) return explain('errors.portal.empty');
  const text = [first, ...rest].join('\n');
  const missing = [...columns.values()].find((name) => !text.includes(name));
  if (missing !== undefined) return explain('errors.portal.noSuchColumn', { name: missing });
  if (!rest.some((line) => /[0-9]/.test(line))) return explain('errors.portal.noRows');
  if (/^["']?[2-6][0-9]{4}(\.[0-9]+)?["']?[,;\t]/m.test(text))
    return explain('errors.portal.excelDays');
  return explain('errors.portal.noHead', { start: first.slice(0, 60) });
}

function listHeads(table: Table, columns: Columns): readonly Head[] {
  const rows = table.head;
  return rows.flatMap((header, i): Head[] => {
    const { cells } = header;
    const below = rows[i + 1];
    if (cells.length < 2 || isUnits(cells) || below === undefined) return [];
    const hasUnits = isUnits(below.cells);
    const from = hasUnits ? i + 2 : i + 1;
    const data = rows.slice(from, from + LOOK_AHEAD);
    if (!isHead(cells, data)) return [];
    const units = hasUnits ? below.cells.map(unitOf) : [];
    const titles =
      table.sheet === undefined ? cells : cells.map((cell) => cell.replace(/\s+/g, ' '));
    const names = readNames(titles, columns);
    return [{ table, header, titles: rows.slice(0, i), names, units, data, beside: new Set() }];
  });
}

const findDated = (data: readonly Row[]): number => data[0]?.cells.findIndex(isDated) ?? -1;

/** A title above "Begin;18.03.2025" looks like a head too, but few dates follow it. */
function chooseHead(heads: readonly Head[]): Head | undefined {
  const isNamed = ({ names, data }: Head): boolean => isTime(names[findDated(data)]?.role);
  const [first] = heads;
  if (first === undefined) return undefined;
  const dated = findDated(first.data);
  const isTable =
    !isNumber(first.names[dated]?.text ?? '') &&
    first.data.every(({ cells }) => isDated(cells[dated] ?? ''));
  return isTable ? first : (heads.find(isNamed) ?? first);
}

/** A row of units, or of dashes, between names and data. */
export const isUnits = (cells: readonly string[]): boolean =>
  cells.every((cell) => isNothing(cell) || unitOf(cell) !== undefined);

/** Names stand above a date and above a number or nothing, and are no dates themselves. */
function isHead(cells: readonly string[], data: readonly Row[]): boolean {
  const [first] = data;
  if (first === undefined || first.cells.length < 2) return false;
  if (cells.some((cell) => isDated(cell) && !/^[0-9]+$/.test(cell))) return false;
  const dated = findDated(data);
  if (dated < 0 || dated >= cells.length) return false;
  return first.cells.some((cell, i) => i !== dated && mayBeValue(cell));
}

/** --columns goes before what a name says by itself; "A+B" names two columns that are added. */
function readNames(cells: readonly string[], columns: Columns): readonly ColumnName[] {
  const names = cells.map(readName);
  const exists = (text: string): boolean => names.some((name) => name.text === text);
  const said = new Map<string, Pick<ColumnName, 'role' | 'part'>>();
  for (const [kind, text] of columns) {
    const role = kind === 'time' ? 'stamp' : kind;
    const terms = text.split('+').map((term) => term.trim());
    if (exists(text) || !terms.every(exists)) said.set(text, { role });
    else for (const term of terms) said.set(term, { role, part: 'tariff' });
  }
  const roles = new Set([...said.values()].map(({ role }) => role));
  return names.map((name) => {
    const meant = said.get(name.text);
    if (meant !== undefined) return { text: name.text, unit: name.unit, rest: '', ...meant };
    return roles.has(name.role) ? { ...name, role: 'other' } : name;
  });
}

/** Tables side by side repeat the name of their time; the one with the shortest interval counts. */
function findCoarserColumns({ names, data }: Head): ReadonlySet<number> {
  const timeName = names[findDated(data)]?.text;
  const starts = names.flatMap(({ text }, i) => (text === timeName && text !== '' ? [i] : []));
  const steps = starts.map((start) => {
    const [a, b] = data.map(({ cells }) => readStamp(cells[start] ?? '', 'dmy')?.localMs);
    return a === undefined || b === undefined ? Number.POSITIVE_INFINITY : Math.abs(b - a);
  });
  const finest = Math.min(...steps);
  const isCoarser = (column: number): boolean =>
    (steps[starts.findLastIndex((start) => start <= column)] ?? finest) > finest;
  return new Set([...names.keys()].filter(isCoarser));
}
