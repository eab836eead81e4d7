// Collects the numbers of a table as curves over time, so that a proposal can be checked against
// them. The values are approximate and never stored: rows.ts reads the exact ones.
import { DAY_MS, HOUR_MS } from '../../../core/src/time.js';
import { attempt } from '../files/fileError.js';
import { zoneOf } from '../table/calendar.js';
import {
  approximateNumber,
  isNothing,
  isNumber,
  isStateless,
  unitApart,
} from '../table/quantity.js';
import { type DateOrder, orderIn, readStamp } from '../table/stamp.js';
import type { Row } from '../table/table.js';
import { isUnitRow } from './guessTimes.js';
import { suggestUnit } from './hints.js';
import { type ColumnRole, isEnergyRole } from './mapping.js';
import { listAbove, listBelow, type Match } from './match.js';
import { type Unit, unitOf } from './names.js';
import type { DataOptions } from './options.js';
import { createPlan } from './plan.js';
import { unwrapText } from './points.js';
import { type RowTime, RowTimes, splitSpan } from './rowTimes.js';
import { inferPeriodMs, parseLength } from './stamps.js';

/** The numbers of a column, or of the rows with one label, with NaN for an empty cell. */
export interface Numbers {
  /** The index of the column, or of the label. */
  readonly key: number;
  readonly title: string;
  readonly unit: Unit | undefined;
  readonly values: readonly number[];
  /** The value of the last digit that is written. */
  readonly precision: number;
}

/** The rows are sorted by series, and then by time. */
export interface NumberSample {
  /** The local clock's reading, as if it were UTC. */
  readonly clocksMs: readonly number[];
  /** The metering point and the labels of each row. */
  readonly series: readonly string[];
  readonly stepMs: number;
  readonly columns: readonly Numbers[];
}

export interface TimedRow {
  readonly clockMs: number;
  readonly cells: readonly string[];
}

const MAX_SAMPLED_ROWS = 40_000;
const MAX_SAMPLED_CELLS = 300_000;
const MAX_LABELS = 12;
const ENOUGH = Symbol('enough rows');

/** Visits the first rows only. A faulty row ends the sample, and the reader then reports it. */
function listFirstRows({ table, header }: Match): Row[] {
  const rows: Row[] = [];
  const max = Math.min(MAX_SAMPLED_ROWS, MAX_SAMPLED_CELLS / header.cells.length);
  try {
    attempt(() =>
      table.visitRows((row) => {
        if (row.line > header.line && rows.push(row) >= max) throw ENOUGH;
      }),
    );
  } catch (error) {
    if (error !== ENOUGH) throw error;
  }
  return rows;
}

function readClocks(times: readonly RowTime[], order: DateOrder, zone: string | undefined) {
  const calendar = zone === undefined ? undefined : zoneOf(zone);
  const periodMs = inferPeriodMs(times.flatMap(({ period }) => period ?? []));
  return times.map(({ text, period = '0' }) => {
    const stamp = readStamp(text, order) ?? readStamp(splitSpan(text)?.[0] ?? '', order);
    if (stamp === undefined) return Number.NaN;
    const elapsedMs = /^\d+$/.test(period) ? Number(period) * periodMs : parseLength(period);
    const utcMs = stamp.localMs - (stamp.offsetMs ?? 0);
    const isMoved = calendar !== undefined && stamp.offsetMs === 0;
    return (isMoved ? utcMs + calendar.offsetAt(utcMs) : stamp.localMs) + (elapsedMs ?? 0);
  });
}

/** The first rows that have a time. Empty if the mapping names no column of times. */
export function listTimedRows(match: Match, { timezone, dates }: DataOptions): TimedRow[] {
  const entries = [...match.entries, { title: '', holds: 'energy' } as const];
  const times = attempt(() => new RowTimes(createPlan({ ...match, entries })));
  if (!(times instanceof RowTimes)) return [];
  const rows = listFirstRows(match).map((row) => times.carryDate(row));
  const indexes = rows.map((row) => times.find(row) ?? -1);
  const orders = new Set(times.all.map(({ text }) => orderIn(text)));
  const isOpen = orders.has('open') && !orders.has('dmy') && !orders.has('mdy');
  const tried = isOpen && !dates ? (['dmy', 'mdy'] as const) : [dates];
  const measureSpan = (all: number[]): number => Math.abs((all.at(-1) ?? 0) - (all[0] ?? 0));
  const [clocksMs = []] = tried
    .map((order) => readClocks(times.all, orders.has('mdy') ? 'mdy' : (order ?? 'dmy'), timezone))
    .sort((a, b) => measureSpan(a) - measureSpan(b));
  return rows
    .map(({ cells }, i) => ({ cells, clockMs: clocksMs[indexes[i] as number] ?? Number.NaN }))
    .filter(({ clockMs }) => !Number.isNaN(clockMs));
}

/** A unit in a cell of its own above a column. Beside a number, it belongs to that number. */
function findUnitAbove(headed: Pick<Match, 'table' | 'header'>, index: number): Unit | undefined {
  const units = listAbove(headed).flatMap(({ cells }) =>
    cells.some(isNumber) ? [] : (unitOf(cells[index] ?? '') ?? []),
  );
  return new Set(units).size === 1 ? units[0] : undefined;
}

/** The unit in, below or above a column's title, or in its first cell. */
export function findColumnUnit(
  headed: Pick<Match, 'table' | 'header'>,
  index: number,
): Unit | undefined {
  const [first] = listBelow(headed);
  const cell = first?.cells[index] ?? '';
  return (
    suggestUnit(headed.header.cells[index] ?? '') ??
    suggestUnit(first !== undefined && isUnitRow(first) ? cell : (unitApart(cell).unit ?? '')) ??
    findUnitAbove(headed, index)
  );
}

/** Undefined for a column of texts. */
function parseCells(cells: readonly string[]): Pick<Numbers, 'values' | 'precision'> | undefined {
  const known = new Map<string, number>();
  let [precision, numbers, texts] = [1, 0, 0];
  const values = cells.map((cell) => {
    let value = known.get(cell);
    if (value === undefined) {
      const number = approximateNumber(cell);
      value = number?.value ?? Number.NaN;
      precision = Math.min(precision, number?.precision ?? 1);
      known.set(cell, value);
    }
    if (!Number.isNaN(value)) numbers++;
    else if (!isNothing(cell) && !isStateless(cell)) texts++;
    return value;
  });
  return numbers > texts ? { values, precision } : undefined;
}

function findStep(clocksMs: readonly number[]): number {
  const distances = clocksMs
    .map((ms, i) => ms - (clocksMs[i - 1] ?? ms))
    .filter((ms) => ms > 0 && ms < DAY_MS)
    .sort((a, b) => a - b);
  return distances[Math.floor(distances.length / 2)] ?? HOUR_MS;
}

const findRoles = ({ entries }: Match, fits: (role: ColumnRole) => boolean): number[] =>
  [...entries.keys()].filter((index) => fits(entries[index]?.holds ?? 'ignored'));

function sortRows(match: Match, rows: readonly TimedRow[], pivot = -1) {
  const names = findRoles(match, (role) => /^(point|home|label)$/.test(role)).filter(
    (index) => index !== pivot,
  );
  return rows
    .map(({ cells, clockMs }) => ({
      cells,
      clockMs,
      series: names.map((i) => cells[i]).join('\n'),
    }))
    .sort(
      (a, b) => Number(a.series > b.series) - Number(a.series < b.series) || a.clockMs - b.clockMs,
    );
}

function createSample(
  rows: readonly { clockMs: number; series: string }[],
  columns: readonly Numbers[],
): NumberSample {
  const clocksMs = rows.map(({ clockMs }) => clockMs);
  return { clocksMs, series: rows.map((row) => row.series), stepMs: findStep(clocksMs), columns };
}

/** Samples the columns of numbers that are taken for energies or for nothing. */
export function sampleColumns(match: Match, timed: readonly TimedRow[]): NumberSample {
  const rows = sortRows(match, timed);
  const indexes = findRoles(match, (role) => role === 'ignored' || isEnergyRole(role));
  const columns = indexes.flatMap((key): Numbers[] => {
    const parsed = parseCells(rows.map(({ cells }) => cells[key] ?? ''));
    const unit = match.entries[key]?.unit ?? findColumnUnit(match, key);
    return parsed ? [{ key, title: match.header.cells[key] ?? '', unit, ...parsed }] : [];
  });
  return createSample(rows, columns);
}

/**
 * Where a column of texts tells apart several rows of one time, samples the only energy as if each
 * text had a column of its own. `pivot` is the index of the column of texts.
 */
export function sampleLabels(
  match: Match,
  timed: readonly TimedRow[],
): (NumberSample & { readonly pivot: number; readonly texts: readonly string[] }) | undefined {
  const [energy, second] = findRoles(match, isEnergyRole);
  const hasRepeats = 3 * new Set(timed.map(({ clockMs }) => clockMs)).size < 2 * timed.length;
  if (energy === undefined || second !== undefined || !hasRepeats) return undefined;
  const [unitColumn = -1] = findRoles(match, (role) => role === 'unit');
  for (const pivot of findRoles(match, (role) => /^(ignored|home|label)$/.test(role))) {
    const texts = [...new Set(timed.map(({ cells }) => cells[pivot] ?? ''))];
    const isNumeric = texts.some((text) => isNumber(unwrapText(text)) || text === '');
    if (texts.length < 2 || texts.length > MAX_LABELS || isNumeric) continue;
    const rows: { clockMs: number; series: string; cells: (readonly string[])[] }[] = [];
    for (const { clockMs, series, cells } of sortRows(match, timed, pivot)) {
      const last = rows.at(-1);
      if (last?.clockMs !== clockMs || last.series !== series)
        rows.push({ clockMs, series, cells: [] });
      (rows.at(-1)?.cells ?? [])[texts.indexOf(cells[pivot] ?? '')] = cells;
    }
    const count = rows.reduce((sum, { cells }) => sum + cells.filter(Boolean).length, 0);
    if (3 * rows.length > 2 * timed.length || 10 * count < 9 * timed.length) continue;
    const columns = texts.flatMap((title, key): Numbers[] => {
      const parsed = parseCells(rows.map(({ cells }) => cells[key]?.[energy] ?? ''));
      const inRow = rows.find(({ cells }) => cells[key])?.cells[key]?.[unitColumn] ?? '';
      const unit = unitOf(inRow) ?? suggestUnit(title) ?? match.entries[energy]?.unit;
      return parsed && (unit || !inRow) ? [{ key, title, unit, ...parsed }] : [];
    });
    return { ...createSample(rows, columns), pivot, texts };
  }
  return undefined;
}
