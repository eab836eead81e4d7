// Busbar's own table: `ts,point,direction,kwh`, with the optional columns `quality`, `version`,
// `quantity` and `minutes` (docs/reference/sources.md).
import { MINUTE_MS } from '../../../core/src/time.js';
import type { Direction } from '../../../market/src/sharing/model.js';
import { AS_WRITTEN, type Calendar, zoneOf } from '../table/calendar.js';
import type { DataOptions } from '../portal/options.js';
import { MAX_KNOWN_NUMBERS } from '../table/quantity.js';
import type { Row } from '../table/table.js';
import type { Collector, SeriesKey, ValueList } from './collector.js';
import { detach } from '../table/cell.js';
import { createStampParser, LocalClock, parseEnergy, parseVersion, shorten } from './fields.js';
import type { Quality, Quantity } from './series.js';
import type { Table } from '../table/open.js';
import { explain } from '../../../messages/src/explanation.js';

const REQUIRED = ['ts', 'point', 'direction', 'kwh'];
const COLUMNS = [...REQUIRED, 'quality', 'version', 'quantity', 'minutes'];
const DIRECTIONS = new Map<string, Direction>([
  ['consumption', 'consumption'],
  ['import', 'consumption'],
  ['generation', 'generation'],
  ['export', 'generation'],
]);
const QUALITIES = new Map<string, Quality>([
  ['measured', 'measured'],
  ['substitute', 'substitute'],
  ['provisional', 'provisional'],
  ['l1', 'measured'],
  ['l2', 'substitute'],
  ['l3', 'provisional'],
]);
const QUANTITIES = new Map<string, Quantity>([
  ['metered', 'metered'],
  ['shared', 'shared'],
  ['surplus', 'surplus'],
]);
const QUARTER_MS = 15 * MINUTE_MS;
/** Stands for a length that the file does not state, until all rows are read. */
const UNSTATED_MS = 1;

interface Draft {
  /** These three are the cells as the rows write them. */
  readonly direction: string;
  readonly version: string | undefined;
  readonly quantity: string | undefined;
  readonly key: SeriesKey;
  readonly list: ValueList;
  readonly clock: LocalClock;
}

/** An index of -1 would be a slow look-up of a property. */
const readCell = (cells: readonly string[], index = -1): string | undefined =>
  index < 0 ? undefined : cells[index];

const isHeader = ({ cells }: Row): boolean =>
  REQUIRED.every((name) => cells.some((cell) => cell.toLowerCase() === name));

export const isPlainTable = ({ head }: Table): boolean => head.some(isHeader);

export function readPlainTable(into: Collector, table: Table, options: DataOptions): void {
  const header = table.head.find(isHeader) as Row;
  const columns = findColumns(into, header);
  const zone = options.timezone === undefined ? AS_WRITTEN : zoneOf(options.timezone);
  const parseStamp = createStampParser(into, options.dates);
  const drafts = new Map<string, Draft>();
  const lastDrafts = new Map<string, Draft>();
  const parseKwh = createEnergyParser(into);
  const [tsAt = 0, pointAt = 0, directionAt = 0, kwhAt = 0] = columns;
  const [qualityAt, versionAt, quantityAt, minutesAt] = columns.slice(REQUIRED.length);
  let lastRow = header;
  table.visitRows((row) => {
    const { line, cells } = row;
    const ts = cells[tsAt] ?? '';
    if (line <= header.line || (ts === header.cells[tsAt] && cells.join() === header.cells.join()))
      return;
    into.line = line;
    lastRow = row;
    if (cells.length > header.cells.length && cells.slice(header.cells.length).some(Boolean))
      into.refuse(explain('errors.intervals.unquotedComma'));
    const point = cells[pointAt] ?? '';
    const direction = cells[directionAt] ?? '';
    const version = readCell(cells, versionAt);
    const quantity = readCell(cells, quantityAt);
    let draft = lastDrafts.get(point);
    if (
      draft?.direction !== direction ||
      draft.version !== version ||
      draft.quantity !== quantity
    ) {
      const id = `${direction}\n${quantity}\n${version}\n${point}`;
      draft = drafts.get(id) ?? {
        direction,
        version,
        quantity,
        key: {
          point: parsePoint(into, point),
          direction: parseWord(into, direction, DIRECTIONS),
          quantity: parseWord(into, quantity || 'metered', QUANTITIES),
          versionMs: parseVersionCell(into, version, zone),
        },
        list: into.createList(),
        clock: new LocalClock(into, zone, options.stamps),
      };
      drafts.set(id, draft);
      lastDrafts.set(point, draft);
    }
    const { localMs, offsetMs } = parseStamp(ts);
    if (offsetMs === undefined && zone === AS_WRITTEN)
      into.note(explain('errors.intervals.readAsUtc'));
    const startMs = offsetMs === undefined ? draft.clock.resolve(localMs) : localMs - offsetMs;
    const kwh = cells[kwhAt];
    if (!kwh) return into.note(explain('errors.intervals.emptyRows', { point }));
    const microKwh = parseKwh(kwh);
    const minutes = readCell(cells, minutesAt);
    const quality = readCell(cells, qualityAt);
    draft.list.add({
      startMs,
      durationMs: minutes ? Number(minutes) * MINUTE_MS : UNSTATED_MS,
      microKwh,
      quality: quality ? parseWord(into, quality, QUALITIES) : 'measured',
    });
  });
  if (table.isUnterminated && lastRow.cells.length < header.cells.length)
    into.refuse(explain('errors.intervals.lastRowIncomplete'));
  if (table.isUnterminated) into.note(explain('errors.intervals.noFinalLineBreak'));
  into.line = 0;
  addDrafts(into, [...drafts.values()], options.stamps === 'end');
}

function createEnergyParser(into: Collector): (text: string) => bigint {
  const energies = new Map<string, bigint>();
  return (text) => {
    const known = energies.get(text);
    if (known !== undefined) return known;
    const microKwh = parseEnergy(into, text);
    if (energies.size < MAX_KNOWN_NUMBERS) energies.set(text, microKwh);
    return microKwh;
  };
}

/** The positions of `COLUMNS` in the header; -1 for those that it lacks. */
function findColumns(into: Collector, header: Row): number[] {
  const names = header.cells.map((cell) => cell.toLowerCase());
  into.line = header.line;
  for (const [index, name] of names.entries()) {
    if (name === '') continue;
    if (names.indexOf(name) !== index)
      into.refuse(explain('errors.intervals.repeatedColumn', { name: shorten(name) }));
    if (!COLUMNS.includes(name))
      into.note(explain('errors.intervals.columnLeftOut', { name: shorten(name) }));
  }
  return COLUMNS.map((name) => names.indexOf(name));
}

function parseWord<T>(into: Collector, text: string, words: ReadonlyMap<string, T>): T {
  const word = words.get(text.toLowerCase());
  return (
    word ??
    into.refuse(
      explain('errors.intervals.unknownWord', {
        text: shorten(text),
        words: [...words.keys()].join(', '),
      }),
    )
  );
}

function parsePoint(into: Collector, text: string): string {
  if (text === '') into.refuse(explain('errors.intervals.pointMissing'));
  if (/^\d[.,]\d+E\+\d+$/i.test(text))
    into.refuse(explain('errors.intervals.pointShortened', { text }));
  const point = detach(text).normalize().replace(/\s+/g, ' ');
  if (/\p{Cc}/u.test(point)) into.refuse(explain('errors.intervals.pointWithControl'));
  return point;
}

/** A small whole number counts as that many milliseconds, so that 2 replaces 1. */
const parseVersionCell = (
  into: Collector,
  text: string | undefined,
  zone: Calendar,
): number | undefined =>
  /^\d{1,6}$/.test(text ?? '') ? Number(text) : parseVersion(into, text, zone);

function addDrafts(into: Collector, drafts: readonly Draft[], isStampedAtEnd: boolean): void {
  const byPoint = new Map<string, Draft[]>();
  for (const draft of drafts) {
    const id = `${draft.key.direction} ${draft.key.point}`;
    const group = byPoint.get(id) ?? [];
    byPoint.set(id, group);
    group.push(draft);
  }
  for (const group of byPoint.values()) {
    const unstated: number[] = [];
    for (const { list } of group)
      list.visitTimes((startMs, durationMs) => {
        if (durationMs === UNSTATED_MS) unstated.push(startMs);
      });
    const stepMs = unstated.length === 0 ? QUARTER_MS : inferStep(into, unstated);
    for (const { key, list } of group) {
      const series = into.openSeries(key);
      for (const { startMs: stampMs, durationMs: statedMs, microKwh, quality } of list.expand()) {
        const durationMs = statedMs === UNSTATED_MS ? stepMs : statedMs;
        const startMs = isStampedAtEnd ? stampMs - durationMs : stampMs;
        series.add({ startMs, durationMs, microKwh, quality });
      }
    }
  }
}

/**
 * The shortest distance between the times of a point. A few scattered rows, as in a file of
 * corrections, say nothing about it, and count as quarter hours.
 */
function inferStep(into: Collector, times: readonly number[]): number {
  if (
    times.every((ms, i) => i === 0 || ms - (times[i - 1] as number) === QUARTER_MS) &&
    times.length > 1
  )
    return QUARTER_MS;
  const sorted = [...new Set(times)].sort((a, b) => a - b);
  const steps = sorted.slice(1).map((ms, index) => ms - (sorted[index] as number));
  const shortest = steps.reduce((a, b) => Math.min(a, b), Number.POSITIVE_INFINITY);
  if (shortest === QUARTER_MS) return QUARTER_MS;
  const count = steps.filter((step) => step === shortest).length;
  const isRegular = count >= 3 && count * 2 > steps.length && shortest <= 60 * MINUTE_MS;
  const stepMs = shortest < QUARTER_MS || isRegular ? shortest : QUARTER_MS;
  if (steps.some((step) => step % stepMs !== 0))
    into.refuse(explain('errors.intervals.unevenTimes'));
  into.note(explain('errors.intervals.lengthAssumed', { minutes: stepMs / MINUTE_MS }));
  return stepMs;
}
