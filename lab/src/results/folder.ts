// A result as files: a CSV file for each table, an SVG file for each chart, and a page with all.
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { type Cell, csvText } from '../../../operator/src/files/csvOut.js';
import { escapeHtml } from '../demo/plot.js';
import { writeText } from '../../../operator/src/files/write.js';
import { svgOf } from './chart.js';
import { claimFolder, MARK, PAGE } from './claim.js';
import { exactText, type Result, type ResultTable, shownValue, type Value } from './result.js';

const STYLE = `body { font: 16px/1.5 sans-serif; color: #222; max-width: 900px; margin: 2em auto }
img { max-width: 100% } table { border-collapse: collapse } .wide { overflow-x: auto }
th, td { padding: .2em .7em; border-bottom: 1px solid #ddd; text-align: right }
th:first-child, td:first-child { text-align: left }`;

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

function tableHtml({ name, title, columns, rows, isLong }: ResultTable): string {
  const link = `<a href="${name}.csv">${name}.csv</a>`;
  if (isLong === true) return `<p>${escapeHtml(title)}: ${link}</p>`;
  const head = columns.map((column) => `<th>${escapeHtml(column.title)}</th>`).join('');
  const lines = rows.map((row) => {
    const cells = columns.map((column, i) => escapeHtml(shownValue(row[i] ?? null, column)));
    return `<tr><td>${cells.join('</td><td>')}</td></tr>`;
  });
  const table = `<table><tr>${head}</tr>${lines.join('\n')}</table>`;
  return `<h2>${escapeHtml(title)}</h2><div class="wide">${table}</div><p>${link}</p>`;
}

function pageOf({ title, notes, tables, charts }: Result): string {
  const parts = [
    `<h1>${escapeHtml(title)}</h1>`,
    ...notes.map((note) => `<p>${escapeHtml(note)}</p>`),
    ...tables.filter(({ isLong }) => isLong !== true).map(tableHtml),
    ...charts.map((one) => `<p><img src="${one.name}.svg" alt="${escapeHtml(one.title)}"></p>`),
    ...tables.filter(({ isLong }) => isLong === true).map(tableHtml),
  ];
  return htmlOf(title, parts);
}

function htmlOf(title: string, parts: readonly string[]): string {
  const head = `<meta charset="utf-8"><title>${escapeHtml(title)}</title><style>${STYLE}</style>`;
  return `<!doctype html>\n<html lang="en">${head}${MARK}\n${parts.join('\n')}\n</html>\n`;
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
  writeText(join(dir, PAGE), htmlOf(title, [`<h1>${escapeHtml(title)}</h1>`, ...parts]));
}
