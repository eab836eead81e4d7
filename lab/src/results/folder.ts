// A result as files: a CSV file for each table, an SVG file for each chart, and a page with all.
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { type Cell, csvText } from '../../../formats/src/files/csvOut.js';
import { writeText } from '../../../formats/src/files/write.js';
import { svgOf } from './chart.js';
import { claimFolder, MARK, PAGE } from './claim.js';
import { escapeHtml, renderPage, renderTable } from './html.js';
import { exactText, type Result, type ResultTable, shownValue, type Value } from './result.js';

/** The names of its files. Others in the folder stay. Throws USAGE, FILE_FORMAT. */
export function writeResult(dir: string, result: Result): readonly string[] {
  claimFolder(dir);
  const files: (readonly [name: string, text: () => string])[] = [
    ...result.tables.map((table) => [`${table.name}.csv`, () => csvOf(table)] as const),
    ...result.charts.map((chart) => [`${chart.name}.svg`, () => svgOf(chart)] as const),
    [PAGE, () => pageOf(result)],
  ];
  // The page first: it tells whose the others are, if the writing is cut off.
  for (const [name, text] of files.toReversed()) writeText(join(dir, name), text());
  return files.map(([name]) => name);
}

const cellOf = (value: Value): Cell =>
  typeof value === 'number' ? { decimal: exactText(value) } : (value ?? '');

const csvOf = ({ columns, rows }: ResultTable): string =>
  csvText([columns.map(({ name }) => name), ...rows.map((row) => row.map(cellOf))], 'en');

function tableHtml({ name, title, isLong, shown, ...data }: ResultTable): string {
  const { columns, rows } = shown ?? data;
  const link = `<a href="${name}.csv">${name}.csv</a>`;
  if (isLong === true) return `<p>${escapeHtml(title)}: ${link}</p>`;
  const table = renderTable(
    columns.map((column) => column.title),
    rows.map((row) => columns.map((column, i) => shownValue(row[i] ?? null, column))),
  );
  return `<h2>${escapeHtml(title)}</h2>${table}<p>${link}</p>`;
}

function pageOf({ title, notes, tables, charts }: Result): string {
  const parts = [
    ...notes.map((note) => `<p>${escapeHtml(note)}</p>`),
    ...tables.filter(({ isLong }) => isLong !== true).map(tableHtml),
    ...charts.map((one) => `<p><img src="${one.name}.svg" alt="${escapeHtml(one.title)}"></p>`),
    ...tables.filter(({ isLong }) => isLong === true).map(tableHtml),
  ];
  return renderPage(title, parts, MARK);
}

/** A page with the plots of those results that are in folders below it. Throws FILE_FORMAT. */
export function writeIndex(
  dir: string,
  title: string,
  results: readonly { readonly folder: string; readonly title: string }[],
): void {
  const parts = results
    .filter(({ folder }) => existsSync(join(dir, folder, PAGE)))
    .flatMap(({ folder, title: shown }) => [
      `<h2><a href="${folder}/${PAGE}">${folder}</a> ${escapeHtml(shown)}</h2>`,
      ...readdirSync(join(dir, folder))
        .filter((name) => /^[a-z0-9-]+\.svg$/.test(name))
        .map((name) => `<p><img src="${folder}/${name}" alt="${escapeHtml(shown)}"></p>`),
    ]);
  writeText(join(dir, PAGE), renderPage(title, parts, MARK));
}
