// How every experiment ends: its tables on the terminal or as JSON, and all of it in a folder.
import { join, resolve } from 'node:path';
import { printJson, printLine, printTable } from '../../../platform/src/print.js';
import { claimFolder, PAGE } from './claim.js';
import { type Result, type ResultTable, rowsOf, shownValue, type Value } from './result.js';

export interface ResultOptions {
  readonly out: string;
  readonly json?: boolean;
}

/** Before long work: a folder that cannot be used is told at once. Throws USAGE, FILE_FORMAT. */
export const prepareFolder = ({ out }: ResultOptions): void => claimFolder(resolve(out));

/** What --json prints of a result; long tables are in their files alone. */
export const documentOf = ({ title, notes, tables }: Result) => ({
  ...{ title, notes },
  tables: Object.fromEntries(shortOf(tables).map((table) => [table.name, rowsOf(table)])),
});

/** Throws FILE_FORMAT. */
export async function showResult(result: Result, { out, json }: ResultOptions): Promise<void> {
  // The library that draws is large: only who has a result loads it.
  const { writeResult } = await import('./folder.js');
  const folder = resolve(out);
  const files = writeResult(folder, result);
  if (json === true) printJson({ ...documentOf(result), folder, files });
  else {
    printResult(result);
    printLine(`Plots and CSV files: ${join(folder, PAGE)}`);
  }
}

const shortOf = (tables: readonly ResultTable[]) => tables.filter(({ isLong }) => isLong !== true);

export function printResult({ title, notes, tables }: Result): void {
  printLine(title);
  printLine();
  for (const table of shortOf(tables)) {
    const shown = table.shown ?? table;
    const columns = shown.columns.map((column, i) => ({
      title: column.title,
      of: (row: readonly Value[]) => shownValue(row[i] ?? null, column),
      right: shown.rows.every((row) => typeof row[i] !== 'string'),
    }));
    printTable(table.title, shown.rows, columns);
  }
  for (const note of notes) printLine(note);
}
