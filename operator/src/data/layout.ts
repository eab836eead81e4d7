// Finds the row with the names of the columns, and what each column holds: a row per home and time,
// a column per home, or a file of one home. Titles above the names, and columns that are of no use,
// are left out. What can be meant in two ways is refused, with the option that decides it.
import { ProtocolError } from '../../../core/src/errors.js';
import { type ColumnName, readName, type Role, type Unit, unitOf } from './names.js';
import { isNothing, isNumber, unitApart } from './quantity.js';
import { hasClock, isClock, isDated, isHour } from './stamp.js';
import { type CsvText, firstRows, isEmpty, type Row, SEPARATORS } from './table.js';

export type Kind = 'load' | 'pv' | 'net';

/** A column of energies. */
export interface Energies {
  readonly index: number;
  readonly name: string;
  readonly kind: Kind;
  readonly unit: Unit | undefined;
  /** Where each home has a column of its own. */
  readonly home: string | undefined;
}

export interface Layout {
  readonly csv: CsvText;
  /** Columns that have a name. */
  readonly width: number;
  /** Line of the first row of data. */
  readonly fromLine: number;
  readonly time: { readonly date: number; readonly clock?: number; readonly isEnd: boolean };
  readonly home: number | undefined;
  readonly energies: readonly Energies[];
  readonly notes: readonly string[];
}

/** What --columns says: names of columns by what they hold. */
export type Columns = ReadonlyMap<'time' | 'home' | Kind, string>;

const TITLE_ROWS = 60;
const LOOK_AHEAD = 4;

interface Head {
  readonly csv: CsvText;
  readonly names: readonly ColumnName[];
  readonly units: readonly (Unit | undefined)[];
  /** The first rows of data. */
  readonly data: readonly Row[];
}

/** Throws FILE_FORMAT. */
export function findLayout(file: string, text: string, columns: Columns): Layout {
  let best: Head | undefined;
  for (const separator of SEPARATORS) {
    const head = headOf({ file, text, separator }, columns);
    if (head !== undefined && head.names.length > (best?.names.length ?? 1)) best = head;
  }
  if (best === undefined) return refuseFile({ file, text, separator: ',' }, columns);
  const time = timeOf(best, columns);
  return { ...energiesOf(best, columns, time), csv: best.csv, width: best.names.length, time };
}

/** Says what the file looks like in place of what is wanted. */
function refuseFile(csv: CsvText, columns: Columns): never {
  const { file } = csv;
  const first = firstRows(csv, TITLE_ROWS).find((row) => !isEmpty(row));
  const isCount = csv.text.match(/^["']?[2-6][0-9]{4}(\.[0-9]+)?["']?[,;\t]/m) !== null;
  const missing = [...columns.values()].find((name) => !csv.text.includes(name));
  const why =
    first === undefined
      ? 'the file is empty'
      : missing !== undefined
        ? `--columns: there is no column "${missing}"`
        : !/\n[^\n]*[0-9]/.test(csv.text.trim())
          ? 'column names without any rows below them'
          : isCount
            ? 'times are Excel day numbers: format the column as date and time, and save again'
            : 'no header row followed by rows with a date and numbers; the file begins with ' +
              `"${first.cells.join(',').slice(0, 60)}"`;
  const line = first?.line ?? 1;
  throw new ProtocolError('FILE_FORMAT', `${file}:${line}: ${why}`, { file, line });
}

function headOf(csv: CsvText, columns: Columns): Head | undefined {
  const rows = firstRows(csv, TITLE_ROWS + LOOK_AHEAD).filter((row) => !isEmpty(row));
  for (const [i, { cells }] of rows.entries()) {
    if (cells.length < 2 || isUnits(cells)) continue;
    const below = rows[i + 1];
    if (below === undefined) return undefined;
    const hasUnits = isUnits(below.cells);
    const from = hasUnits ? i + 2 : i + 1;
    const head = {
      ...{ csv, names: namesOf(cells, columns), units: hasUnits ? below.cells.map(unitOf) : [] },
      data: rows.slice(from, from + LOOK_AHEAD),
    };
    if (isHead(head, cells)) return head;
  }
  return undefined;
}

/** A row of units, or of dashes, between names and data. */
const isUnits = (cells: readonly string[]): boolean =>
  cells.every((cell) => isNothing(cell) || unitOf(cell) !== undefined);

/** Names stand above a date and above a number or nothing, and are neither themselves. */
function isHead({ names, data }: Head, cells: readonly string[]): boolean {
  const [first] = data;
  if (first === undefined || first.cells.length < 2) return false;
  const dated = first.cells.findIndex((cell, i) => isDated(cell) && i < names.length);
  if (dated < 0 || cells.some((cell) => isDated(cell) && !/^[0-9]+$/.test(cell))) return false;
  return first.cells.some((cell, i) => i !== dated && (isNothing(cell) || isNumber(cell)));
}

const ROLES: Readonly<Record<string, Role>> = { time: 'stamp' };

/** --columns goes before what a name says by itself. */
function namesOf(cells: readonly string[], columns: Columns): readonly ColumnName[] {
  const names = cells.map(readName);
  if (columns.size === 0) return names;
  const said = new Map([...columns].map(([kind, name]) => [name, ROLES[kind] ?? (kind as Role)]));
  const roles = new Set(said.values());
  return names.map((name) => {
    const role = said.get(name.text);
    if (role !== undefined) return { ...name, role, rest: '' };
    return name.role !== undefined && roles.has(name.role) ? { ...name, role: 'other' } : name;
  });
}

const TIME_ROLES: readonly (Role | undefined)[] = [
  'stamp',
  'start',
  'date',
  'time',
  undefined,
  'end',
];

function timeOf({ names, data, csv }: Head, columns: Columns): Layout['time'] {
  const byRole = (is: (cell: string) => boolean): number => {
    for (const role of TIME_ROLES) {
      const index = names.findIndex(
        (name, i) => name.role === role && data.some(({ cells }) => is(cells[i] ?? '')),
      );
      if (index >= 0) return index;
    }
    // Whatever it is called.
    return names.findIndex((_, i) =>
      data.every(({ cells }) => is(cells[i] ?? '') && !isNumber(cells[i] ?? '')),
    );
  };
  const named = columns.get('time');
  const date = named === undefined ? byRole(isDated) : names.findIndex((n) => n.text === named);
  if (date < 0)
    throw new ProtocolError(
      'FILE_FORMAT',
      `${csv.file}: no time column found; name it with --columns time=`,
    );
  const isEnd = (index: number): boolean => names[index]?.role === 'end';
  if (data.some(({ cells }) => hasClock(cells[date] ?? ''))) return { date, isEnd: isEnd(date) };
  const hour = names.findIndex(
    ({ role }, i) => role === 'time' && data.every(({ cells }) => isHour(cells[i] ?? '')),
  );
  const clock = Math.max(byRole(isClock), hour);
  return clock < 0 ? { date, isEnd: isEnd(date) } : { date, clock, isEnd: isEnd(clock) };
}

const KIND: { readonly [role in Role]?: Kind } = {
  load: 'load',
  value: 'load',
  pv: 'pv',
  net: 'net',
};

function energiesOf(
  head: Head,
  columns: Columns,
  time: Layout['time'],
): Pick<Layout, 'fromLine' | 'home' | 'energies' | 'notes'> {
  const { names, data, units } = head;
  const home = names.findIndex(({ role }) => role === 'home');
  const taken = new Set([time.date, time.clock, home]);
  const all = names.flatMap((name, index) => {
    const holds = data.some(({ cells }) => isNumber(cells[index] ?? ''));
    const isEmptyCell = data.every(({ cells }) => isNothing(cells[index] ?? ''));
    if (taken.has(index) || (!holds && !isEmptyCell)) return [];
    const inCell = unitApart(data[0]?.cells[index] ?? '').unit;
    return [{ ...name, index, unit: units[index] ?? name.unit ?? unitOf(inCell ?? '') }];
  });
  const pure = all.filter(({ role, rest }) => role && KIND[role] && (rest === '' || home >= 0));
  const isWide = home < 0 && !pure.some(({ role }) => role !== 'pv');
  const chosen = isWide ? homesIn(head, all, pure) : oneOfEach(head, pure, columns);
  const used = new Set([...taken, ...chosen.map(({ index }) => index)]);
  const left = names.filter(({ text, role }, i) => !used.has(i) && text !== '' && !isTime(role));
  const notes = left.length === 0 ? [] : [`columns ignored: ${left.map((n) => n.text).join(', ')}`];
  if (!chosen.some(({ kind }) => kind !== 'load')) notes.push('no generation column');
  if (isWide) notes.push(`one column per home: ${new Set(chosen.map((c) => c.home)).size} homes`);
  return {
    fromLine: data[0]?.line ?? 1,
    home: home < 0 ? undefined : home,
    energies: chosen,
    notes,
  };
}

const isTime = (role: Role | undefined): boolean => role !== undefined && TIME_ROLES.includes(role);

type Candidate = ColumnName & { readonly index: number };

function oneOfEach({ csv }: Head, pure: readonly Candidate[], columns: Columns): Energies[] {
  const named = pure.some(({ role }) => role === 'load' || role === 'net');
  const kept = pure.filter(({ role }) => !(named && role === 'value'));
  const chosen = new Map<Kind, Candidate>();
  for (const candidate of kept) {
    const kind = KIND[candidate.role as Role] as Kind;
    const other = chosen.get(kind);
    if (other !== undefined && other.rest === '' && candidate.rest !== '') continue;
    if (other !== undefined && (other.rest === '') === (candidate.rest === ''))
      refuse(csv, `both "${other.text}" and "${candidate.text}" could be the ${kind}`, kind);
    chosen.set(kind, candidate);
  }
  // Load and generation say more than their difference; generation alone adds nothing to it.
  if (chosen.has('net')) chosen.delete(chosen.has('load') && !columns.has('net') ? 'net' : 'pv');
  if (chosen.has('net')) chosen.delete('load');
  if (!chosen.has('load') && !chosen.has('net')) refuse(csv, 'no load column found', 'load');
  return [...chosen].map(([kind, { index, text, unit }]) => ({
    ...{ index, name: text, kind, unit, home: undefined },
  }));
}

function homesIn({ csv }: Head, all: readonly Candidate[], pure: readonly Candidate[]): Energies[] {
  const [odd] = pure;
  if (odd !== undefined) refuse(csv, `"${odd.text}" found, but no load column`, 'load');
  const found = all
    .filter(({ rest, role }) => rest !== '' && role !== 'other')
    .map(({ index, text, role, unit, rest }) => ({
      ...{ index, name: text, kind: (role && KIND[role]) ?? ('load' as const), unit, home: rest },
    }));
  if (!found.some(({ kind }) => kind !== 'pv')) refuse(csv, 'no load column found', 'load');
  const seen = new Set<string>();
  for (const { home, kind, name } of found) {
    if (seen.has(`${kind} ${home}`)) refuse(csv, `duplicate column "${name}"`, 'load');
    seen.add(`${kind} ${home}`);
  }
  return found;
}

function refuse({ file }: CsvText, why: string, kind: Kind): never {
  const what = `${why}; name the right one with --columns ${kind}=NAME`;
  throw new ProtocolError('FILE_FORMAT', `${file}: ${what}`, { file });
}
