// Opens a bank's CSV or XLSX export, and finds its mapping: the operator's, a remembered one, a
// profile's, or else a proposal.
import { createHash } from 'node:crypto';
import { explain } from '../../../messages/src/explanation.js';
import { createFileError } from '../files/fileError.js';
import { findHeader, type HeadedTable, listRows, listTables, type Table } from '../table/open.js';
import type { Row } from '../table/table.js';
import { compilePatterns, normaliseTitle } from '../table/titles.js';
import { isAmountCell, isDataRow, isDateCell } from './columnForms.js';
import {
  type BankMapping,
  type BankProfile,
  type BankRows,
  isComplete,
  listBankProfiles,
  MAX_VALUES,
  type MappingDraft,
  NO_HEADER,
  type Role,
} from './mapping.js';
import {
  completeMapping,
  proposeMapping,
  proposeSkippedLines,
  proposeSummaryRows,
} from './propose.js';
import { hasSummaryLabel, listSummaryRows, looksLikePayment } from './summaryRows.js';
import { hasKnownTitles, refuseOtherFormats } from './table.js';

export interface BankExport extends BankRows {
  readonly mapping: BankMapping;
  /** `titles` is a proposal whose date and amount have known titles; `guess` is any other. */
  readonly source: 'given' | 'remembered' | 'profile' | 'titles' | 'guess';
  /** The name of the bank. */
  readonly profile: string | undefined;
  /** Equal for all exports with these columns. */
  readonly layout: string;
  readonly sheets: readonly string[];
  readonly isUnterminated: boolean;
}

export interface ExportOptions {
  readonly mapping?: MappingDraft | undefined;
  /** Confirmed mappings by their `layout`. */
  readonly remembered?: ReadonlyMap<string, BankMapping>;
  /** The community's. */
  readonly ibans?: readonly string[];
}

interface Match extends HeadedTable, Pick<BankExport, 'source'> {
  readonly mapping?: BankMapping;
  readonly profile?: string;
}

/** Without titles, a layout is the number of cells and the place of the first date. */
function computeLayout({ table, header }: HeadedTable): string {
  const { cells } = table.head.find(isDataRow) ?? table.head[0] ?? NO_HEADER;
  const form = [table.separator, cells.length, cells.findIndex(isDateCell)];
  const layout = header.line > 0 ? header.cells.map(normaliseTitle) : form;
  return createHash('sha256').update(JSON.stringify(layout)).digest('hex');
}

/** A title that the profile lacks might be a status or a direction, so the profile does not fit. */
function matchColumns(
  { columns }: BankProfile,
  { table, header }: HeadedTable,
): Role[] | undefined {
  if (columns.every(({ title }) => title === undefined)) {
    const { cells } = table.head[0] ?? NO_HEADER;
    const fits =
      header.line === 0 &&
      !cells.slice(columns.length).some(Boolean) &&
      columns.every(({ cell }, at) => !cell || new RegExp(`^(${cell})$`).test(cells[at] ?? ''));
    return fits ? columns.map(({ holds }) => holds) : undefined;
  }
  const missing = new Set(columns.filter(({ optional }) => !optional));
  if (header.cells.length < missing.size) return undefined;
  const roles: Role[] = [];
  for (const cell of header.cells.slice(0, header.cells.findLastIndex(Boolean) + 1)) {
    const text = normaliseTitle(cell);
    const column = columns.find(({ title = [] }) => compilePatterns(title)(text));
    if (column === undefined) return undefined;
    missing.delete(column);
    roles.push(column.holds);
  }
  return missing.size === 0 ? roles : undefined;
}

/** Of the widest rows with a date and an amount, the first has the header above it, if any. */
function guessHeader(table: Table): Row {
  const countCells = ({ cells }: Row): number => cells.filter(Boolean).length;
  const data = table.head.filter(isDataRow);
  const usual = data.map(countCells).sort((a, b) => a - b)[data.length >> 1] ?? 2;
  const lastLine = data[data.length >> 1]?.line ?? Infinity;
  const rows = table.head
    .filter((row) => row.line < lastLine && countCells(row) >= Math.max(2, usual - 1))
    .filter(({ cells }) => !cells.some((cell) => isDateCell(cell) || isAmountCell(cell)));
  return rows.sort((a, b) => countCells(b) - countCells(a) || b.line - a.line)[0] ?? NO_HEADER;
}

function findKnown(found: HeadedTable, { remembered }: ExportOptions): Match | undefined {
  const mapping = remembered?.get(computeLayout(found));
  if (mapping !== undefined && (found.header.line > 0 || guessHeader(found.table).line === 0))
    return { ...found, mapping, source: 'remembered' };
  for (const profile of listBankProfiles()) {
    const columns = matchColumns(profile, found);
    if (columns === undefined) continue;
    const { id: _id, country: _country, tried: _tried, sample: _sample, name, ...rest } = profile;
    return { ...found, mapping: { ...rest, columns }, source: 'profile', profile: name };
  }
  return undefined;
}

/** The right separator gives the most cells that are a date or an amount. */
function rateTable({ head }: Table): number {
  const cells = head.flatMap((row) => (row.cells.length > 1 ? row.cells : []));
  const dates = cells.filter((cell) => isDateCell(cell) && !/[;|\t]/.test(cell));
  return 100 * dates.length + cells.filter(isAmountCell).length;
}

function findMatch(tables: readonly Table[], options: ExportOptions): Match | undefined {
  const line = options.mapping?.headerLine;
  const isWanted = (row: Row): boolean => (line ?? row.line) === row.line;
  const titled = findHeader(tables, (row) => Number(isWanted(row) && hasKnownTitles(row)));
  // The earliest header counts, because a payer's text further down can imitate one.
  const candidates = tables
    .flatMap((table) => [NO_HEADER, ...table.head].map((header) => ({ table, header })))
    .filter(({ header }) => isWanted(header))
    .sort((a, b) => a.header.line - b.header.line);
  const [best] = tables.toSorted((a, b) => rateTable(b) - rateTable(a));
  for (const found of candidates) {
    const match = findKnown(found, options);
    const isInText =
      titled && titled.table !== found.table && titled.header.line < found.header.line;
    if (match !== undefined && !isInText) return match;
  }
  if (titled !== undefined) return { ...titled, source: 'titles' };
  if (best === undefined) return undefined;
  const header = line === undefined ? guessHeader(best) : best.head.find(isWanted);
  return { table: best, header: header ?? NO_HEADER, source: 'guess' };
}

type Reading = Pick<BankExport, 'mapping' | 'source' | 'isAmbiguous'>;

/** Adds the rows of balances or totals that the mapping does not name yet. */
function addSummaryRows(reading: Reading, rows: readonly Row[], maySkip: boolean): Reading {
  const { mapping, source } = reading;
  const summary = proposeSummaryRows(mapping, rows);
  const skipLines = mapping.skipLines ?? (maySkip ? proposeSkippedLines(rows) : undefined);
  const isNamed = (row: Row): boolean =>
    hasSummaryLabel(mapping, row) || (source === 'remembered' && !!skipLines?.includes(row.line));
  if (summary === undefined || summary.labels.length === 0)
    return { ...reading, mapping: { ...mapping, skipLines } };
  if (listSummaryRows(summary).every((row) => !looksLikePayment(row) || isNamed(row)))
    return mapping.summaryRows ? reading : { ...reading, mapping: { ...mapping, skipLines } };
  const labels = [...new Set([...(mapping.summaryRows ?? []), ...summary.labels])];
  return {
    mapping: { ...mapping, summaryRows: labels.slice(-MAX_VALUES) },
    // Nobody has confirmed that these rows are no payments.
    source: !summary.isCertain ? 'guess' : source === 'remembered' ? 'titles' : source,
    isAmbiguous: reading.isAmbiguous || !summary.isCertain,
  };
}

/** What the operator gives overrules the known or proposed mapping. */
function findReading(found: BankRows, match: Match, options: ExportOptions): Reading {
  const { mapping: given, ibans = [] } = options;
  const base = given?.columns ? undefined : match.mapping;
  const columns = given?.columns ?? base?.columns;
  const proposal = columns
    ? { mapping: { ...base, columns }, isAmbiguous: false }
    : proposeMapping(found, ibans);
  const chosen = { ...proposal.mapping, ...given, columns: proposal.mapping.columns };
  const mapping = base ? chosen : completeMapping(chosen, found.rows);
  const reading = { ...proposal, mapping, source: match.source };
  const isSettled = given?.summaryRows !== undefined || mapping.summaryRows?.length === 0;
  if (isSettled || (base && match.profile) || !isComplete(mapping)) return reading;
  return addSummaryRows(reading, found.rows, !given?.columns);
}

function openTables(file: string, bytes: Uint8Array): Table[] {
  refuseOtherFormats(file, bytes);
  return listTables(file, bytes).filter(({ head }) => head.length > 0);
}

/** Proposes no mapping, which takes long for a wide table. Throws FILE_FORMAT, TOO_LARGE. */
export const hasRememberedLayout = (
  file: string,
  bytes: Uint8Array,
  remembered: ReadonlyMap<string, BankMapping>,
): boolean =>
  remembered.size > 0 &&
  findMatch(openTables(file, bytes), { remembered })?.source === 'remembered';

/** Throws FILE_FORMAT, TOO_LARGE. */
export function openExport(file: string, bytes: Uint8Array, options: ExportOptions): BankExport {
  const given = options.mapping;
  const all = openTables(file, bytes);
  const tables = all.filter(({ sheet, separator }) =>
    sheet === undefined
      ? (given?.separator ?? separator) === separator
      : (given?.sheet ?? sheet) === sheet,
  );
  const match = findMatch(tables, options);
  if (match === undefined) throw createFileError({ file }, explain('errors.bankFile.noTable'));
  const { table, header, profile } = match;
  const preamble = table.head.filter(({ line }) => line < header.line);
  const found = { file, preamble, header, rows: listRows(match) };
  const { mapping, source, isAmbiguous } = findReading(found, match, options);
  const rival = tables.find(
    (other) =>
      other.sheet !== table.sheet &&
      other.head
        .slice(0, -1)
        .some((row) => hasKnownTitles(row) || `${row.cells}` === `${header.cells}`),
  );
  const sheet = rival ? undefined : table.sheet;
  const place = { headerLine: header.line, separator: table.separator, sheet };
  return {
    ...found,
    rivals: rival && { first: table.sheet ?? '', second: rival.sheet ?? '' },
    mapping: { ...mapping, ...place },
    source: given ? 'given' : source,
    isAmbiguous,
    profile: given ? undefined : profile,
    layout: computeLayout(match),
    isUnterminated: table.isUnterminated,
    sheets: all.flatMap(({ sheet }) => sheet ?? []),
  };
}
