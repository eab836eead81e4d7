// Recognises the format of one file by its content, and hands it to that format's reader.
import { ProtocolError } from '../../../core/src/errors.js';
import type { DataOptions } from '../portal/options.js';
import { Collector, type FileContent } from './collector.js';
import { isDatadis, readDatadis } from './datadis.js';
import { isEdaReport, readEdaReport } from './edaReport.js';
import { readEdaXml } from './edaXml.js';
import { isEnedis, readEnedis } from './enedis.js';
import { shorten } from './fields.js';
import { isFluvius, readFluvius } from './fluvius.js';
import { isGreenButton, readGreenButton } from './greenButton.js';
import { parseJson } from './json.js';
import { isEdifact, readMscons } from './mscons.js';
import { isNem12, readNem12 } from './nem12.js';
import { isPlainTable, readPlainTable } from './plain.js';
import { isSdat, readSdatBlock, SDAT_VALUES } from './sdat.js';
import { readTableSeries } from './readTable.js';
import type { IntervalFile } from './series.js';
import { listTables, type OpenText, openText, type Table } from '../table/open.js';
import { parseXml } from '../table/xml.js';
import { isZip } from '../table/zip.js';
import { explain } from '../../../messages/src/explanation.js';

interface Format<Input> {
  readonly name: string;
  matches(input: Input): boolean;
  read(into: Collector, input: Input, options: DataOptions): void;
}

const EDA_SHEET = 'Energiedaten';
const TABLE_FORMATS: readonly Format<Table>[] = [
  { name: 'EDA report', matches: isEdaReport, read: readEdaReport },
  { name: 'NEM12', matches: isNem12, read: readNem12 },
  { name: 'plain table', matches: isPlainTable, read: readPlainTable },
];
const JSON_FORMATS: readonly Format<unknown>[] = [
  { name: 'Enedis', matches: isEnedis, read: readEnedis },
  { name: 'Datadis', matches: isDatadis, read: readDatadis },
  { name: 'Fluvius', matches: isFluvius, read: readFluvius },
];

/** `bytes` are text or a workbook. Throws FILE_FORMAT, TOO_LARGE, USAGE. */
export function readContent(
  file: string,
  bytes: Uint8Array,
  options: DataOptions,
): Omit<IntervalFile, 'name' | 'bytes'> {
  const into = new Collector(file, options.latestMs);
  const text = isZip(bytes) ? undefined : openText(file, bytes);
  const markup = text && readMarkup(into, text, options);
  if (markup !== undefined) return checkPoint(into, into.finish(markup), options);
  const tables = text?.listTables() ?? listTables(file, bytes);
  const content = text ? readSeparated(into, tables, options) : readWorkbook(file, tables, options);
  return content ? checkPoint(into, content, options) : readTableSeries(file, tables, options);
}

/** Whether the file is a table in no fixed format, so that a mapping applies to it. */
export function isOtherTable(file: string, bytes: Uint8Array): boolean {
  try {
    const text = isZip(bytes) ? undefined : openText(file, bytes);
    if (text && readMarkup(new Collector(file), text, {}) !== undefined) return false;
    const tables = text?.listTables() ?? listTables(file, bytes);
    return !tables.some((table) => TABLE_FORMATS.some(({ matches }) => matches(table)));
  } catch (error) {
    if (error instanceof ProtocolError) return false;
    throw error;
  }
}

/** The formats of DSOs name their own points. */
function checkPoint(
  into: Collector,
  content: FileContent,
  { point: given }: DataOptions,
): FileContent {
  const stated = content.series.find(({ point }) => point !== given)?.point;
  if (given === undefined || stated === undefined) return content;
  return into.refuse(explain('errors.portal.otherPoint', { stated, given }));
}

/** Where edited copies contradict the EDA portal's own sheet, only that sheet is read. */
function readWorkbook(
  file: string,
  sheets: readonly Table[],
  options: DataOptions,
): FileContent | undefined {
  const into = new Collector(file, options.latestMs);
  const format = readSheets(into, sheets, options);
  if (format === undefined) return undefined;
  try {
    return into.finish(format);
  } catch (error) {
    const own = sheets.filter(({ sheet }) => sheet === EDA_SHEET);
    const hasCopies = sheets.some(
      ({ sheet }) => sheet !== EDA_SHEET && sheet?.startsWith(EDA_SHEET),
    );
    if (!(error instanceof ProtocolError) || own.length === 0 || !hasCopies) throw error;
    const alone = new Collector(file, options.latestMs);
    alone.note(explain('errors.intervals.sheetsContradict', { sheet: EDA_SHEET }));
    return alone.finish(readSheets(alone, own, options) ?? format);
  }
}

function readSeparated(
  into: Collector,
  tables: readonly Table[],
  options: DataOptions,
): FileContent | undefined {
  for (const table of tables) {
    const format = TABLE_FORMATS.find(({ matches }) => matches(table));
    if (format === undefined) continue;
    format.read(into, table, options);
    return into.finish(format.name);
  }
  return undefined;
}

/** This function and those below return the name of the format that they have read. */
function readSheets(
  into: Collector,
  sheets: readonly Table[],
  options: DataOptions,
): string | undefined {
  let name: string | undefined;
  for (const table of sheets) {
    const format = TABLE_FORMATS.find(({ matches }) => matches(table));
    format?.read(into, table, options);
    name ??= format?.name;
    if (format === undefined && table.head.length > 0)
      into.note(explain('errors.intervals.sheetLeftOut', { sheet: shorten(table.sheet) }));
  }
  return name;
}

function readMarkup(into: Collector, text: OpenText, options: DataOptions): string | undefined {
  if (/^\s*<[?!\w]/.test(text.start)) return readXml(into, text.decodeAll());
  if (/^\s*(\{\s*["}]|\[\s*[{\]])/.test(text.start))
    return readJson(into, text.decodeAll(), options);
  if (!isEdifact(text.start)) return undefined;
  readMscons(into, text.decodeAll(), options.asReleased);
  return 'MSCONS';
}

function readXml(into: Collector, text: string): string {
  const root = parseXml(into.file, text, (element, [top]) => {
    if (element.name !== 'MeteringData' || top === undefined || !isSdat(top)) return false;
    readSdatBlock(into, element, top);
    return true;
  });
  if (isSdat(root)) return SDAT_VALUES;
  if (/^AggregatedMeteredData/.test(root.name)) into.refuse(explain('errors.intervals.onlyTotals'));
  if (root.name === 'ConsumptionRecord') {
    readEdaXml(into, root);
    return 'EDA XML';
  }
  if (!isGreenButton(root))
    into.refuse(explain('errors.intervals.unknownXml', { root: shorten(root.name) }));
  readGreenButton(into, root);
  return 'Green Button';
}

function readJson(into: Collector, text: string, options: DataOptions): string {
  const json = parseJson(into, text);
  const format = JSON_FORMATS.find(({ matches }) => matches(json));
  if (format === undefined) into.refuse(explain('errors.intervals.unknownJson'));
  format.read(into, json, options);
  return format.name;
}
