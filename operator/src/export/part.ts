// One part of an export: a Parquet file for each table and month that its rows fall in. The files
// have names that no reader looks at until all of them are complete.
import { closeSync, fsyncSync, openSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { fileWriter, ParquetWriter, type SchemaElement } from 'hyparquet-writer';
import { ProtocolError } from '../../../core/src/errors.js';
import { EXPORT_BUFFER_ROWS } from '../../../core/src/limits.js';
import { makeDirectory, syncDirectory } from '../../../platform/src/directory.js';
import { type Calendar, findZone, readClock } from '../../../bills/src/calendar.js';
import { namePartFiles } from './folder.js';
import {
  type Cell,
  type Column,
  type ColumnType,
  type FolderFormat,
  type Row,
  type TableName,
  TABLES_BY_FORMAT,
} from './tables.js';

const TYPES: Readonly<Record<ColumnType, Omit<SchemaElement, 'name'>>> = {
  text: { type: 'BYTE_ARRAY', converted_type: 'UTF8', logical_type: { type: 'STRING' } },
  integer: { type: 'INT64' },
  time: {
    type: 'INT64',
    converted_type: 'TIMESTAMP_MILLIS',
    logical_type: { type: 'TIMESTAMP', isAdjustedToUTC: true, unit: 'MILLIS' },
  },
};

const createSchema = (columns: readonly Column[]): SchemaElement[] => [
  { name: 'root', num_children: columns.length },
  ...columns.map(
    ([name, type]): SchemaElement => ({ name, repetition_type: 'REQUIRED', ...TYPES[type] }),
  ),
];

interface OpenFile {
  readonly columns: readonly Column[];
  readonly folder: string;
  readonly writer: ParquetWriter;
  rows: Row[];
}

export interface PartOptions {
  readonly dir: string;
  readonly number: number;
  readonly format: FolderFormat;
  /** The time zone of the months. */
  readonly zone: string;
  /** Stored in the footer of each file. */
  readonly metadata: Readonly<Record<string, string>>;
}

export class Part {
  rowCount = 0;
  readonly #options: PartOptions;
  readonly #files = new Map<string, OpenFile>();
  readonly #months = new Map<bigint, string>();
  readonly #calendar: Calendar;

  constructor(options: PartOptions) {
    this.#options = options;
    this.#calendar = findZone(options.zone);
  }

  add(table: TableName, row: Row): void {
    const [time] = row;
    const month =
      this.#months.get(time) ??
      new Date(readClock(this.#calendar, Number(time))).toISOString().slice(0, 7);
    this.#months.set(time, month);
    const key = `${table}/month=${month}`;
    (this.#files.get(key) ?? this.#open(table, key)).rows.push(row);
    if (++this.rowCount % EXPORT_BUFFER_ROWS === 0) this.#flush();
  }

  /** Completes the files and gives them their final names. */
  publish(): void {
    this.#flush();
    const { draft, final } = namePartFiles(this.#options.number);
    for (const { folder, writer } of this.#files.values()) {
      void writer.finish();
      const fd = openSync(join(folder, draft), 'r+');
      try {
        fsyncSync(fd);
      } finally {
        closeSync(fd);
      }
    }
    for (const { folder } of this.#files.values()) {
      renameSync(join(folder, draft), join(folder, final));
      syncDirectory(folder);
    }
  }

  #open(table: TableName, key: string): OpenFile {
    const { dir, number, format, metadata } = this.#options;
    const columns = TABLES_BY_FORMAT[format][table];
    const folder = join(dir, key);
    makeDirectory(folder);
    const writer = new ParquetWriter({
      writer: fileWriter(join(folder, namePartFiles(number).draft)),
      schema: createSchema(columns),
      kvMetadata: Object.entries(metadata).map(([name, value]) => ({ key: name, value })),
    });
    const file = { columns, folder, writer, rows: [] };
    this.#files.set(key, file);
    return file;
  }

  #flush(): void {
    for (const file of this.#files.values()) {
      const { columns, writer, rows } = file;
      if (rows.length === 0) continue;
      const columnData = columns.map(([name], i) => ({
        name,
        data: rows.map((row) => checkRange(name, row[i])),
      }));
      void writer.write({ columnData, rowGroupSize: rows.length });
      file.rows = [];
    }
    this.#months.clear();
  }
}

/** The library would wrap a larger number silently. */
function checkRange(column: string, cell: Cell | undefined): Cell | undefined {
  if (typeof cell !== 'bigint' || BigInt.asIntN(64, cell) === cell) return cell;
  throw new ProtocolError('TOO_LARGE', `${column}: ${cell} does not fit a 64-bit Parquet column`);
}
