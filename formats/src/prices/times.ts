// When the rows of a price table begin and end: zones in titles and cells, ranges, and the ways in
// which senders write the hours around a change of the clocks.
import { listMoments } from '../../../bills/src/calendar.js';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../../core/src/time.js';
import { explain } from '../../../messages/src/explanation.js';
import { type Calendar, zoneOf } from '../table/calendar.js';
import { type DateOrder, isDated, orderIn, readStamp, type Stamp } from '../table/stamp.js';
import { NOTES, type Reading, refuse, shorten } from './reading.js';
import { splitWords } from './units.js';

/** Senders write CET for the whole year, so each of these names means the zone with its summer. */
const ZONES: readonly (readonly [zone: string, winter: string, summer: string])[] = [
  ['Europe/Brussels', 'cet', 'cest'],
  ['Europe/Brussels', 'mez', 'mesz'],
  ['Europe/Helsinki', 'eet', 'eest'],
  ['Europe/Lisbon', 'wet', 'west'],
  ['UTC', 'utc', 'gmt'],
];

/** Other abbreviations are not unique, and count only where the community has such an offset. */
const OFFSET_HOURS: Readonly<Record<string, string>> = {
  '-8': 'PST',
  '-7': 'PDT MST',
  '-6': 'MDT CST',
  '-5': 'CDT EST',
  '-4': 'EDT',
  1: 'BST IST',
  5.5: 'IST',
  8: 'CST SGT HKT AWST',
  9: 'JST KST',
  10: 'AEST',
  11: 'AEDT',
  12: 'NZST',
  13: 'NZDT',
};

function isOwnAbbreviation(name: string, zone: string | undefined): boolean {
  if (zone === undefined) return false;
  const offsets = [0, 6].map((month) => zoneOf(zone).offsetAt(Date.UTC(2025, month)) / HOUR_MS);
  return offsets.some((hours) => OFFSET_HOURS[hours]?.split(' ').includes(name));
}

/** The zone that a text names, as an IANA name, an offset or an abbreviation. */
export function findNamedZone(reading: Reading, text: string): Calendar | undefined {
  const [region] =
    /\b(?:Africa|America|Asia|Atlantic|Australia|Etc|Europe|Pacific)(?:\/[\w+-]+)+/.exec(text) ??
    [];
  if (region !== undefined) return zoneOf(region);
  // Without brackets or its twin, WEST is a point of the compass.
  const words = splitWords(text).filter((word) => word !== 'west' || /[([]WEST[)\]]/.test(text));
  const named = ZONES.filter(([, ...names]) => names.some((name) => words.includes(name)));
  if (words.includes('bst') && words.includes('gmt')) return zoneOf('Europe/London');
  // In "CET (UTC+1)", the offset only explains the name.
  const regional = named.find(([zone]) => zone !== 'UTC');
  if (regional !== undefined) return zoneOf(regional[0]);
  const [name, sign, hours, minutes = 0] =
    /(?:UTC|GMT) ?([+−-]) ?(\d\d?)(?::?(\d\d))?/i.exec(text) ?? [];
  const offsetMs = (Number(hours) * 60 + Number(minutes)) * (sign === '+' ? MINUTE_MS : -MINUTE_MS);
  if (name !== undefined) return { name, offsetAt: () => offsetMs };
  if (named.length > 0 && !words.includes('local')) return zoneOf('UTC');
  if (text.includes('北京')) return zoneOf('Asia/Shanghai');
  const [, other] =
    /(?:[([]|[a-z][ _])([A-Z]{1,2}[SD]T|(?!VAT|NET|GMT)[A-Z]{2}T(?=[)\]]))\b/.exec(text) ?? [];
  if (other === undefined || isOwnAbbreviation(other, reading.options.zone)) return undefined;
  return refuse(reading, explain('errors.prices.unknownZone', { text: shorten(text) }));
}

/** The start and the end in one cell, or the cell alone. */
export const splitRange = (cell: string): string[] =>
  cell.includes(' - ') ? cell.split(' - ', 2) : cell.split(' – ', 2);

/** APG writes the repeated hour as 2A and 2B. */
const LETTERED_HOUR = /(?<= \d\d?)([AB])(?=:)/;

const stripLetter = (text: string): string =>
  text.includes('A:') || text.includes('B:') ? text.replace(LETTERED_HOUR, '') : text;

export const isTime = (cell: string): boolean => isDated(stripLetter(splitRange(cell)[0] ?? ''));

export interface TimedRow {
  readonly line: number;
  readonly start: string;
  readonly end: string | undefined;
  /** The cell of a column of time zones. */
  readonly zone: string;
}

interface Time extends Stamp {
  readonly text: string;
  readonly zone: Calendar | undefined;
  /** Two in the repeated hour, unless the cell says which, and none in the skipped one. */
  readonly moments: readonly number[];
}

export interface Clock {
  readonly zone: Calendar | undefined;
  readonly dates: DateOrder | undefined;
  /** Undefined where only the times themselves can show it. */
  readonly stamps?: 'start' | 'end' | undefined;
}

function findDateOrder(reading: Reading, rows: readonly TimedRow[]): DateOrder {
  let open: TimedRow | undefined;
  for (const row of rows) {
    const order = orderIn(stripLetter(row.start));
    if (order === 'open') open ??= row;
    else if (order !== undefined) return order;
  }
  if (open === undefined) return 'dmy';
  const why = explain('errors.prices.whichDates', { text: shorten(open.start) });
  return refuse({ ...reading, line: open.line }, why);
}

function createTimeParser(reading: Reading, { zone: usual }: Clock, order: DateOrder) {
  const zones = new Map<string, Calendar | undefined>();
  const findZone = (name: string): Calendar | undefined => {
    if (name === '' || reading.options.timezone !== undefined) return usual;
    if (!zones.has(name)) zones.set(name, findNamedZone(reading, `(${name})`));
    return zones.get(name) ?? usual;
  };
  const refuseAs = (reason: 'notTime' | 'needsOffset', text: string, { line }: TimedRow): never =>
    refuse({ ...reading, line }, explain(`errors.prices.${reason}`, { text: shorten(text) }));
  return (text: string, row: TimedRow, shiftMs = 0): Time => {
    const stamp = readStamp(stripLetter(text), order) ?? refuseAs('notTime', text, row);
    const [localMs, offsetMs] = [stamp.localMs + shiftMs, stamp.offsetMs];
    if (offsetMs !== undefined)
      return { localMs, offsetMs, text, zone: undefined, moments: [localMs - offsetMs] };
    const zone = findZone(row.zone) ?? refuseAs('needsOffset', text, row);
    reading.found.zone ??= zone.name;
    const all = listMoments(zone, localMs);
    if (all.length < 2) return { localMs, offsetMs, text, zone, moments: all };
    const mark = LETTERED_HOUR.exec(text)?.[1] ?? row.zone;
    const isFirst = /^(A|[CEW]EST|MESZ)$/.test(mark);
    const isSecond = /^(B|[CEW]ET|MEZ)$/.test(mark);
    const moments = isFirst ? all.slice(0, 1) : isSecond ? all.slice(-1) : all;
    return { localMs, offsetMs, text, zone, moments };
  };
}

/**
 * For the interval that ends when the clocks change, senders give the time of the old clock, and
 * SMARD even the date of the day before.
 */
function findEndAtChange(start: Time, startMs: number, end: Time): number[] {
  const { zone } = start;
  const apartMs = end.localMs - start.localMs;
  const lengthMs = apartMs < 0 ? apartMs + DAY_MS : apartMs;
  if (zone === undefined || end.zone === undefined || lengthMs <= 0 || lengthMs > HOUR_MS)
    return [];
  return zone.offsetAt(startMs + lengthMs) === zone.offsetAt(startMs) ? [] : [startMs + lengthMs];
}

/** The steps between the rows of the shortest day. */
const STEPS_OF_HOURLY_DAY = 22;

/**
 * A row holds for the file's shortest step, so that a missing row stays a gap. In a finer file, a
 * whole day of hourly rows holds by the hour.
 */
function inferEnds(reading: Reading, startsMs: readonly number[]): (startMs: number) => number {
  const starts = Float64Array.from(startsMs)
    .sort()
    .filter((ms, i, all) => ms !== all[i - 1]);
  const steps = starts.subarray(1).map((ms, i) => ms - (starts[i] as number));
  const shortest = steps.reduce((a, b) => Math.min(a, b), Number.POSITIVE_INFINITY);
  if (shortest > HOUR_MS) refuse(reading, explain('errors.prices.needsEnd'));
  const hourly = new Set<number>();
  for (let first = 0, last = 0; first < steps.length; first = last = last + 1) {
    while (steps[last] === HOUR_MS) last++;
    if (last - first < STEPS_OF_HOURLY_DAY) continue;
    const isLastHourly = (steps[last] ?? HOUR_MS) >= HOUR_MS;
    for (const ms of starts.subarray(first, isLastHourly ? last + 1 : last)) hourly.add(ms);
  }
  return (startMs) => startMs + (hourly.has(startMs) ? HOUR_MS : shortest);
}

/** No interval starts at 24:00, and whole days of end times run from one step to midnight. */
function hasEndTimes(times: readonly Time[]): boolean {
  const [first, second, last] = [times[0], times[1], times.at(-1)];
  if (first === undefined || second === undefined || last === undefined) return false;
  if (times.some(({ text }) => /[ T]24:00/.test(text))) return true;
  const stepMs = second.localMs - first.localMs;
  // In UTC, the whole days of another zone may look like that too.
  const isLocal = first.offsetMs !== 0 && first.zone?.name !== 'UTC';
  return isLocal && stepMs > 0 && first.localMs % DAY_MS === stepMs && last.localMs % DAY_MS === 0;
}

/** For rows that have only the end of their interval, oldest first. */
function listEndedSpans<Row extends TimedRow & { readonly price: string | undefined }>(
  reading: Reading,
  timed: readonly { row: Row; start: Time }[],
  parse: ReturnType<typeof createTimeParser>,
): Span<Row>[] {
  reading.notes.add(NOTES.endTimes);
  const ended: { row: Row; endMs: number }[] = [];
  for (const [i, { row, start: time }] of timed.entries()) {
    // The midnight that ends a day may bear that day's date.
    const backMs = (timed[i - 1]?.start.localMs ?? 0) - time.localMs;
    const isLate = time.localMs % DAY_MS === 0 && backMs >= DAY_MS - HOUR_MS && backMs < DAY_MS;
    const shiftMs = isLate ? DAY_MS : 0;
    // An end at a change of the clocks may be written by the old clock or the new one.
    const moments = [0, 1]
      .flatMap((ms) => parse(row.start, row, shiftMs - ms).moments.map((moment) => moment + ms))
      .sort((a, b) => a - b);
    const endMs = moments.find((ms) => ms > (ended.at(-1)?.endMs ?? 0)) ?? moments[0];
    if (endMs !== undefined) ended.push({ row, endMs });
    else if (row.price !== undefined) refuseSkipped(reading, row, time);
  }
  // With time reversed, the start follows from the end as an end does from its start.
  const findStart = inferEnds(
    reading,
    ended.map(({ endMs }) => -endMs),
  );
  return ended.map(({ row, endMs }) => ({ row, startMs: -findStart(-endMs), endMs }));
}

function refuseSkipped(reading: Reading, { line }: TimedRow, { text, zone }: Time): never {
  const why = explain('errors.prices.skippedTime', { text, zone: zone?.name ?? '' });
  return refuse({ ...reading, line }, why);
}

export interface Span<Row> {
  readonly row: Row;
  readonly startMs: number;
  readonly endMs: number;
}

/** Oldest first, if the file is sorted either way. A skipped hour may have an empty row. */
export function listSpans<Row extends TimedRow & { readonly price: string | undefined }>(
  reading: Reading,
  rows: readonly Row[],
  clock: Clock,
): Span<Row>[] {
  const parse = createTimeParser(reading, clock, clock.dates ?? findDateOrder(reading, rows));
  const timed = rows.map((row) => ({ row, start: parse(row.start, row) }));
  const listTimes = (): Time[] => timed.map(({ start }) => start);
  const isFalling = (timed[0]?.start.localMs ?? 0) > (timed.at(-1)?.start.localMs ?? 0);
  // One day from 00:15 to 00:00 of the same date only seems to run backwards.
  const isOneDay = (timed[0]?.start.localMs ?? 0) < (timed.at(-2)?.start.localMs ?? 0);
  if (isFalling && !isOneDay) timed.reverse();
  const isEnded = clock.stamps === undefined ? hasEndTimes(listTimes()) : clock.stamps === 'end';
  if (isEnded && rows.every(({ end }) => end === undefined))
    return listEndedSpans(reading, timed, parse);
  const repeats = new Map<number, Time[]>();
  for (const { start } of timed.filter((one) => one.start.moments.length > 1))
    repeats.set(start.localMs, [...(repeats.get(start.localMs) ?? []), start].slice(0, 3));
  const spans: { row: Row; startMs: number; endMs: number }[] = [];
  for (const { row, start } of timed) {
    const { moments } = start;
    if (moments.length === 0 && row.price === undefined) continue;
    const twins = moments.length > 1 ? repeats.get(start.localMs) : undefined;
    const previousMs = spans.at(-1)?.startMs ?? Number.NEGATIVE_INFINITY;
    const next = moments.find((ms) => ms > previousMs) ?? moments[0];
    const startMs =
      (twins?.length === 2 ? moments[twins.indexOf(start)] : next) ??
      refuseSkipped(reading, row, start);
    let endMs = startMs;
    if (row.end !== undefined) {
      const end = parse(row.end, row);
      const ends = [...findEndAtChange(start, startMs, end), ...end.moments].sort((a, b) => a - b);
      endMs = ends.find((ms) => ms > startMs) ?? ends[0] ?? refuseSkipped(reading, row, end);
    }
    spans.push({ row, startMs, endMs });
  }
  const open = spans.filter(({ row }) => row.end === undefined);
  if (open.length === 0) return spans;
  const findEnd = inferEnds(
    reading,
    open.map(({ startMs }) => startMs),
  );
  for (const span of open) span.endMs = findEnd(span.startMs);
  return spans;
}
