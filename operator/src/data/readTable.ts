// Reads a CSV file or a sheet that is in no DSO format: a portal's export, or a community's own table.
import { basename, extname } from 'node:path';
import Papa from 'papaparse';
import { divHalfAway } from '../../../core/src/amount.js';
import type { Direction } from '../../../market/src/sharing/model.js';
import type { IntervalSeries, IntervalValue } from '../intervals/series.js';
import { findLayout } from './layout.js';
import type { DataOptions } from './options.js';
import { readRows } from './rows.js';
import { type HomeSeries, type Series, seriesOf } from './series.js';
import { decodeText, type FileText } from './text.js';

/** The bytes of a CSV file, or the cells of a sheet by row, with dates as ISO text. */
export type TableSource = Uint8Array | readonly (readonly string[])[];

export interface TableSeries {
  readonly series: readonly IntervalSeries[];
  readonly notes: readonly string[];
  /** The same values by home. Pass it on as `IntervalFile.table`: `data check` shows it. */
  readonly table: Series;
}

/** Throws FILE_FORMAT with the line and the remedy, and USAGE for an unknown time zone. */
export function readTableSeries(
  name: string,
  source: TableSource,
  options: DataOptions = {},
): TableSeries {
  const { text, note } = decodeSource(name, source);
  const layout = findLayout(name, text, options.columns ?? new Map());
  const rows = readRows(layout, { fileHome: basename(name, extname(name)), unit: options.unit });
  const read = seriesOf(rows, options);
  const notes = note === undefined ? read.notes : [note, ...read.notes];
  const series = read.homes.flatMap((home) => [
    createSeries(home, 'consumption', read.stepMs),
    ...(home.pv.some(Boolean) ? [createSeries(home, 'generation', read.stepMs)] : []),
  ]);
  return { series, notes, table: { ...read, notes } };
}

function decodeSource(name: string, source: TableSource): FileText {
  if (source instanceof Uint8Array) return decodeText(source, name);
  const rows = Array.from(source, (row = []) =>
    Array.from(row, (cell = '') => cell.replace(/\s+/g, ' ')),
  );
  return { text: Papa.unparse(rows, { delimiter: '\t', newline: '\n' }) };
}

function createSeries(home: HomeSeries, direction: Direction, durationMs: number): IntervalSeries {
  const energies = direction === 'consumption' ? home.load : home.pv;
  const values = home.atMs.flatMap((startMs, i): IntervalValue[] => {
    const raw = energies[i];
    if (raw === undefined) return [];
    return [{ startMs, durationMs, microKwh: divHalfAway(raw, 1000n), quality: 'measured' }];
  });
  return { point: home.name, direction, quantity: 'metered', versionMs: undefined, values };
}
