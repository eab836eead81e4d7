// Recognises the format of one file by its content, and hands it to that format's reader.
import type { DataOptions } from '../data/options.js';
import { decodeText } from '../data/text.js';
import { Collector, type FileContent } from './collector.js';
import { isPlainTable, readPlainTable } from './plain.js';
import { createSheetTable, listCsvTables } from './table.js';
import { openWorkbook } from './xlsx.js';
import { isZip } from './zip.js';

/**
 * The series of a file in a DSO's format or the plain one; undefined for any other table. `bytes`
 * are text or a workbook. Throws FILE_FORMAT, TOO_LARGE.
 */
export function readKnownFormat(
  file: string,
  bytes: Uint8Array,
  options: DataOptions,
): FileContent | undefined {
  const tables = isZip(bytes)
    ? openWorkbook(file, bytes).map(createSheetTable)
    : listCsvTables(file, decodeText(bytes, file).text);
  const table = tables.find(isPlainTable);
  return table && readPlainTable(new Collector(file), table, options);
}
