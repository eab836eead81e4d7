// Lays out a paper's table with each printed value beside the computed one. A reader sees both in
// one cell; JSON and CSV files have a column for each.
import { present } from '../../../core/src/assert.js';
import { isMisprint, type PaperCell } from '../conformance/tally.js';
import type { ResultTable, Value } from '../results/result.js';

/** A text is a label or an input of the paper. A cell is compared. */
export type Entry = string | PaperCell;

export interface Layout {
  readonly name: string;
  readonly title: string;
  /** Maps a column's name in files to its title. */
  readonly columns: Readonly<Record<string, string>>;
}

export const LEGEND =
  'Each pair is "printed in the paper / computed by Busbar"; * marks a misprint.';

/** Returns a function that finds a cell by its name, which must exist. */
export function indexCells(cells: readonly PaperCell[]): (name: string) => PaperCell {
  const byName = new Map(cells.map((cell) => [cell.cell, cell]));
  return (name) => present(byName.get(name), `the cell ${name}`);
}

const isNumber = (text: string): boolean => /^-?\d+(\.\d+)?$/.test(text);
const parseValue = (text: string): Value => (isNumber(text) ? Number(text) : text);

/** Aligns a column of numbers to the right, and any other to the left. */
function alignTexts(texts: readonly string[]): string[] {
  const width = Math.max(...texts.map(({ length }) => length));
  const isNumeric = texts.every((text) => isNumber(text.replace(/[* ]$/, '')));
  return texts.map((text) => (isNumeric ? text.padStart(width) : text.padEnd(width)));
}

function formatColumn(entries: readonly Entry[]): string[] {
  const cells = entries.filter((entry) => typeof entry !== 'string');
  if (cells.length === 0) return alignTexts(entries.map(String));
  const unmarked = cells.some(isMisprint) ? ' ' : '';
  const printed = alignTexts(cells.map((one) => one.printed + (isMisprint(one) ? '*' : unmarked)));
  const computed = alignTexts(cells.map((one) => one.computed));
  return cells.map((_, row) => `${printed[row]} / ${computed[row]}`);
}

/**
 * A compared column NAME becomes NAMEPrinted and NAMEComputed, and the last column, `misprints`,
 * names the misprinted columns of its row.
 */
export function createComparison(
  { name, title, columns }: Layout,
  rows: readonly (readonly Entry[])[],
): ResultTable {
  const names = Object.keys(columns);
  const dataNames = names.flatMap((column, i) =>
    typeof rows[0]?.[i] === 'string' ? [column] : [`${column}Printed`, `${column}Computed`],
  );
  const listValues = (row: readonly Entry[]): Value[] => [
    ...row
      .flatMap((entry) => (typeof entry === 'string' ? [entry] : [entry.printed, entry.computed]))
      .map(parseValue),
    names.filter((_, i) => typeof row[i] === 'object' && isMisprint(row[i])).join(' '),
  ];
  const texts = names.map((_, i) => formatColumn(rows.map((row) => row[i] ?? '')));
  return {
    name,
    title,
    columns: [...dataNames, 'misprints'].map((column) => ({ name: column, title: column })),
    rows: rows.map(listValues),
    shown: {
      columns: Object.entries(columns).map(([column, text]) => ({ name: column, title: text })),
      rows: rows.map((_, row) => texts.map((column) => column[row] ?? '')),
    },
  };
}
