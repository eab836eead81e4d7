// Names the columns of amounts that a reading leaves out, whoever chose its mapping.
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import { isNumber, mayBeValue } from '../table/quantity.js';
import { isDated } from '../table/stamp.js';
import { suggestsIdentifier, suggestsPoint, suggestUnit } from './hints.js';
import { listBelow, type Match } from './match.js';
import { readName } from './names.js';
import { respellStamp } from './timeSpellings.js';

const MAX_NAMED = 20;
const MAX_TITLE_CHARS = 60;

/** The notes that say which columns or rows of a file are not read. */
export const isAboutLeftOut = ({ reason }: Explanation): boolean =>
  reason === 'errors.portal.amountsIgnored' ||
  reason === 'errors.portal.columnsIgnored' ||
  reason === 'errors.portal.rowsIgnored' ||
  reason === 'errors.intervals.columnLeftOut';

const omitCurrency = (cell: string): string => cell.replace(/ ?[€$£] ?/, '');

/** Without a unit, a long whole number identifies something or is a time. */
function isAmount(cell: string, hasUnit: boolean): boolean {
  if (!/^[^\p{L}]*[1-9]/u.test(cell) || !isNumber(omitCurrency(cell))) return false;
  return hasUnit || !(/^\D*\d{7,}"?$/.test(cell) || isDated(respellStamp(cell)));
}

function mayHoldAmounts(match: Match, index: number): boolean {
  const title = match.header.cells[index] ?? '';
  if (suggestUnit(title) !== undefined) return true;
  if (suggestsIdentifier(title) || suggestsPoint(title)) return false;
  if (/^(stamp|date|time|start|end|home)$/.test(readName(title).role ?? '')) return false;
  const cells = listBelow(match).map((row) => row.cells[index] ?? '');
  const isCounter = cells.every((cell, i) => Number(cell) === Number(cells[0]) + i);
  const texts = cells.filter((cell) => !mayBeValue(omitCurrency(cell)));
  return !(isCounter && cells.length > 1) && 2 * texts.length <= cells.length;
}

/** Leaves out the columns that `notes` name. Every row counts, as a fee may stand in only one. */
export function describeLeftOut(match: Match, notes: readonly Explanation[]): Explanation[] {
  const { table, header, entries } = match;
  const named = new Set(
    notes.flatMap(({ reason, values }) =>
      reason === 'errors.portal.columnsIgnored' ? String(values.names).split(', ') : [],
    ),
  );
  const columns = [...entries.keys()]
    .filter((index) => (entries[index]?.holds ?? 'ignored') === 'ignored')
    .map((index) => ({ index, title: header.cells[index] || `#${index + 1}` }))
    .filter(({ title }) => !named.has(title) && !named.has(readName(title).text))
    .filter(({ index }) => mayHoldAmounts(match, index))
    .map((column) => ({ hasUnit: !!suggestUnit(column.title), isFound: false, ...column }));
  const find = (cells: readonly string[]): void => {
    for (const one of columns) one.isFound ||= isAmount(cells[one.index] ?? '', one.hasUnit);
  };
  for (const { cells } of listBelow(match)) find(cells);
  if (columns.some(({ isFound }) => !isFound))
    table.visitRows(({ line, cells }) => line > header.line && find(cells));
  const titles = columns.flatMap(({ isFound, title }) =>
    isFound ? title.slice(0, MAX_TITLE_CHARS) : [],
  );
  const names = titles.slice(0, MAX_NAMED).join(', ') + (titles.length > MAX_NAMED ? ', …' : '');
  return titles.length === 0 ? [] : [explain('errors.portal.amountsIgnored', { names })];
}
