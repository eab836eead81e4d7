// Finds what is implausible in a member list, although it can be imported as it stands.
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import {
  findPointFault,
  hasFixedPointForm,
  hasPointForm,
} from '../../../formats/src/table/pointNumber.js';
import { matchesTitle } from '../../../formats/src/table/titles.js';
import { isSerialTitle } from './listColumns.js';
import { POINT, POINT_COLUMNS } from '../register/memberFields.js';
import type { MemberDetails } from '../register/members.js';
import type { MemberTable } from './memberTable.js';
import { explainInLine } from './omissions.js';

interface Entry {
  readonly line: number;
  readonly details: Partial<MemberDetails>;
}

const MAX_NAMED_DOUBTS = 20;

function shorten(doubts: readonly Explanation[]): Explanation[] {
  const count = doubts.length - MAX_NAMED_DOUBTS;
  const rest = count > 0 ? [explain('errors.members.moreDoubts', { count })] : [];
  return [...doubts.slice(0, MAX_NAMED_DOUBTS), ...rest];
}

function listPointDoubts(table: MemberTable, country: string | undefined): Explanation[] {
  const cells = table.rows.flatMap((row) =>
    POINT_COLUMNS.flatMap((field) => {
      const id = POINT.read(table.getCell(row, field));
      if (id === undefined) return [];
      // A meter's serial number follows no country's form.
      const where = isSerialTitle(table.findColumn(field)?.title ?? '') ? undefined : country;
      const fault = findPointFault(id, where);
      const isNumber = fault !== undefined || hasPointForm(id);
      return [{ line: row.line, id, fault, isNumber, isFixed: hasFixedPointForm(where) }];
    }),
  );
  const numbers = cells.filter(({ isNumber }) => isNumber).length;
  return cells.flatMap(({ line, id, fault, isNumber, isFixed }) => {
    const isOdd = isFixed || numbers * 2 > cells.length || (numbers > 0 && !/\d/.test(id));
    const why = !isNumber && isOdd ? explain('errors.members.noPointNumber', { id }) : fault;
    return why === undefined ? [] : [explainInLine(line, why)];
  });
}

function listStatusDoubts({ profile, columns, rows }: MemberTable): Explanation[] {
  return Object.entries(profile?.expected ?? {}).flatMap(([title, usual]) => {
    const index = columns.findIndex((column) => matchesTitle(title, column.title));
    return rows.flatMap(({ line, cells: { [index]: cell } }) =>
      !cell || matchesTitle(usual, cell)
        ? []
        : [explainInLine(line, explain('errors.members.oddStatus', { title, cell }))],
    );
  });
}

/** A workbook may store 50% as 0.5 in one row, and as 50 in the next. */
function listFactorDoubts({ rows, getCell }: MemberTable): Explanation[] {
  const readBare = (cell: string): number => Number(cell.replace(',', '.'));
  const cells = rows.map((row) => ({ line: row.line, cell: getCell(row, 'factor') }));
  if (!cells.some(({ cell }) => readBare(cell) > 1)) return [];
  return cells
    .filter(({ cell }) => readBare(cell) > 0 && readBare(cell) <= 1)
    .map(({ line, cell }) => explainInLine(line, explain('errors.members.smallFactor', { cell })));
}

/** Lists for eegfaktura often number the rows, because it joins them by name. */
function listNumberDoubts(entries: readonly Entry[]): Explanation[] {
  const seen = new Map<string, Entry>();
  return entries.flatMap((entry) => {
    const { number, name, mail, address } = entry.details;
    if (!number || !name || !(mail ?? address)) return [];
    const key = `${name}\n${mail ?? address}`;
    const first = seen.get(key) ?? entry;
    seen.set(key, entry);
    const lines = { first: first.line, line: entry.line };
    return first.details.number === number ? [] : [explain('errors.members.twoNumbers', lines)];
  });
}

export const listDoubts = (
  table: MemberTable,
  entries: readonly Entry[],
  country: string | undefined,
): Explanation[] =>
  [
    listPointDoubts(table, country),
    listStatusDoubts(table),
    listFactorDoubts(table),
    listNumberDoubts(entries),
  ].flatMap(shorten);
