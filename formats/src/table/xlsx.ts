// The rows of an XLSX workbook as text, one at a time. A month of 500 metering points is a sheet of
// nine million cells. The usual XLSX libraries either hold all of them in memory or stream only
// asynchronously, while the reader of interval data is synchronous; so the sheet goes through
// fflate and saxes (`npm run bench -- intervals`).
import { posix } from 'node:path';
import { MAX_INFLATED_BYTES, MAX_INTERVAL_FILE_BYTES } from '../../../core/src/limits.js';
import { DAY_MS } from '../../../core/src/time.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import { createFileError, explainInFile } from '../files/fileError.js';
import type { Row } from './table.js';
import { createXmlStream, findElement, listChildren, parseXml, type XmlElement } from './xml.js';
import { isZip, listZipEntries, type ZipEntry } from './zip.js';

export interface Sheet {
  readonly name: string;
  /**
   * Rows that have a value, without their trailing empty cells. A number has a decimal point and no
   * thousands separators, a date is `2026-04-01 00:15:00` or `2026-04-01`, a time is `00:15:00`,
   * and a formula is its stored result. Each call reads the sheet again.
   */
  readRows(): Iterable<Row>;
}

type CellFormat = 'number' | 'date' | 'time' | 'dateTime';

interface Workbook {
  readonly file: string;
  readonly strings: readonly string[];
  /** By the index of a cell's style. */
  readonly formats: readonly CellFormat[];
  /** The moment of day number 0. */
  readonly epochMs: number;
}

const WORKBOOK_PART = 'xl/workbook.xml';
/** The last column of a sheet is XFD. */
const COLUMNS = 16_384;
const TEXT_NUMBER = /^\W{0,3}[1-9]\d{0,2}[.,]\d{3}(?![\d.,])/;

/** Throws FILE_FORMAT for a damaged ZIP file. */
export const isWorkbook = (file: string, bytes: Uint8Array): boolean =>
  isZip(bytes) && listZipEntries(file, bytes).some(({ name }) => name === WORKBOOK_PART);

/** The sheets in the order of their tabs. Throws FILE_FORMAT, TOO_LARGE. */
export function openWorkbook(file: string, bytes: Uint8Array): Sheet[] {
  const entries = listZipEntries(file, bytes);
  if (entries.reduce((sum, { size }) => sum + size, 0) > MAX_INFLATED_BYTES) {
    const why = explain('errors.table.workbookTooLarge', { maxBytes: MAX_INFLATED_BYTES });
    throw createFileError({ file }, why, 'TOO_LARGE');
  }
  const parts = new Map(entries.map((entry) => [entry.name, entry]));
  const readPart = (name: string, consume?: (element: XmlElement) => boolean) => {
    const entry = parts.get(name);
    return entry && parseXml(`${file}/${name}`, readPartText(file, entry), consume);
  };
  const root = readPart(WORKBOOK_PART);
  const relations = listChildren(readPart('xl/_rels/workbook.xml.rels'), 'Relationship');
  const is1904 = /^(1|true)$/.test(findElement(root, 'workbookPr')?.attributes.date1904 ?? '');
  const workbook: Workbook = {
    file,
    strings: readStrings(file, parts.get('xl/sharedStrings.xml')),
    formats: listFormats(readPart('xl/styles.xml')),
    epochMs: is1904 ? Date.UTC(1904, 0, 1) : Date.UTC(1899, 11, 30),
  };
  return listChildren(findElement(root, 'sheets'), 'sheet').map(({ attributes }) => {
    const id = Object.entries(attributes).find(([key]) => key.endsWith(':id'))?.[1];
    const target = relations.find((one) => one.attributes.Id === id)?.attributes.Target ?? '';
    const entry = parts.get(posix.resolve('/xl', target).slice(1));
    const { name = '' } = attributes;
    if (entry === undefined)
      throw createFileError({ file }, explain('errors.table.sheetMissing', { name }));
    return { name, readRows: () => readSheet(workbook, entry) };
  });
}

function readPartText(file: string, entry: ZipEntry): string {
  if (entry.size > MAX_INTERVAL_FILE_BYTES) {
    const why = explain('errors.table.partTooLarge', { maxBytes: MAX_INTERVAL_FILE_BYTES });
    throw new ExplainedError('TOO_LARGE', explainInFile({ file: `${file}/${entry.name}` }, why), {
      file,
    });
  }
  return new TextDecoder().decode(Buffer.concat([...entry.inflate()]));
}

function readStrings(file: string, entry: ZipEntry | undefined): string[] {
  const strings: string[] = [];
  if (entry === undefined) return strings;
  let text = '';
  let isPhonetic = false;
  const stream = createXmlStream(`${file}/${entry.name}`, {
    open(name) {
      if (name === 'rPh') isPhonetic = true;
    },
    close(name, content) {
      if (name === 't' && !isPhonetic) text += content;
      else if (name === 'rPh') isPhonetic = false;
      else if (name === 'si') {
        strings.push(text.trim());
        text = '';
      }
    },
  });
  stream.write(readPartText(file, entry));
  stream.end();
  return strings;
}

function listFormats(styles: XmlElement | undefined): CellFormat[] {
  const custom = listChildren(findElement(styles, 'numFmts'), 'numFmt');
  const codes = new Map(custom.map(({ attributes: a }) => [Number(a.numFmtId), a.formatCode]));
  return listChildren(findElement(styles, 'cellXfs'), 'xf').map(({ attributes }) => {
    const id = Number(attributes.numFmtId);
    const code = codes.get(id)?.replace(/"[^"]*"|[\\_*].|\[(?!h+\])[^\]]*\]/gi, '');
    const hasDate = code === undefined ? (id >= 14 && id <= 17) || id === 22 : /[dy]/i.test(code);
    const hasTime =
      code === undefined ? (id >= 18 && id <= 22) || (id >= 45 && id <= 47) : /h|ss/i.test(code);
    if (hasDate) return hasTime ? 'dateTime' : 'date';
    return hasTime ? 'time' : 'number';
  });
}

function* readSheet(workbook: Workbook, entry: ZipEntry): Generator<Row> {
  const { file, strings, formats, epochMs } = workbook;
  const rows: Row[] = [];
  let cells: string[] = [];
  let line = 0;
  let column = -1;
  let type: string | undefined;
  let style: string | undefined;
  let value = '';
  let hasTextNumber = false;
  const refuse = (why: Explanation): never => {
    throw createFileError({ file, line }, why);
  };
  const formatCell = (): string => {
    if (type === 's')
      return strings[Number(value)] ?? refuse(explain('errors.table.cellTextMissing'));
    if (type === 'b') return value === '1' ? 'TRUE' : 'FALSE';
    if (type !== undefined && type !== 'n') return value.trim();
    const format = (style !== undefined && formats[Number(style)]) || 'number';
    return format === 'number' ? formatNumber(value) : formatDate(value, format, epochMs);
  };
  const stream = createXmlStream(`${file}/${entry.name}`, {
    open(name, attributes) {
      if (name === 'c') {
        column = attributes.r === undefined ? column + 1 : parseColumn(attributes.r);
        type = attributes.t;
        style = attributes.s;
        value = '';
      } else if (name === 'row') {
        line = Number(attributes.r) || line + 1;
        column = -1;
        cells = [];
        hasTextNumber = false;
      }
    },
    close(name, text) {
      if (name === 'v' || name === 't') value += text;
      else if (name === 'c' && value !== '') {
        if (column < cells.length || column >= COLUMNS) refuse(explain('errors.table.cellAddress'));
        while (cells.length < column) cells.push('');
        const cell = formatCell();
        hasTextNumber ||= type !== undefined && type !== 'n' && TEXT_NUMBER.test(cell);
        cells.push(cell);
      } else if (name === 'row' && cells.length > 0)
        rows.push(hasTextNumber ? { line, cells, hasTextNumber } : { line, cells });
    },
  });
  const decoder = new TextDecoder();
  for (const piece of entry.inflate()) {
    stream.write(decoder.decode(piece, { stream: true }));
    yield* rows.splice(0);
  }
  stream.end();
}

/** `AB12` is column 27, counted from 0. */
function parseColumn(address: string): number {
  let column = 0;
  for (let at = 0; address.charCodeAt(at) >= 65; at++)
    column = column * 26 + address.charCodeAt(at) - 64;
  return column - 1;
}

/** Spreadsheets store 0.07 as 7.0000000000000007E-2, and show 15 digits of it. */
function formatNumber(stored: string): string {
  if ((stored.length <= 15 && !stored.includes('E')) || /^-?\d+$/.test(stored)) return stored;
  const shown = Number(Number(stored).toPrecision(15));
  return Number.isFinite(shown) ? String(shown) : stored;
}

function formatDate(stored: string, format: CellFormat, epochMs: number): string {
  const sinceEpochMs = Math.round((Number(stored) * DAY_MS) / 1000) * 1000;
  if (!(sinceEpochMs >= 0 && sinceEpochMs < 1e14)) return stored;
  const text = new Date(epochMs + sinceEpochMs).toISOString().slice(0, 19).replace('T', ' ');
  if (format === 'time' && sinceEpochMs <= DAY_MS)
    return sinceEpochMs === DAY_MS ? '24:00:00' : text.slice(11);
  return format === 'date' && sinceEpochMs % DAY_MS === 0 ? text.slice(0, 10) : text;
}
