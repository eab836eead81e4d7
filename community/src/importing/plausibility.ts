// Compares a file's values with each point's past and with the course of the sun. The past is read
// only for a series that is suspect, so the usual file costs one short query for each series.
import { printMinimal } from '../../../core/src/decimal.js';
import { MAX_CONNECTION_KW } from '../../../core/src/limits.js';
import { HOUR_MS } from '../../../core/src/time.js';
import { formatDay } from '../../../bills/src/sharing/calendar.js';
import { explain } from '../../../messages/src/explanation.js';
import type { Register } from '../register/database.js';
import type { Calendar } from './delivery.js';
import type { Finding } from './importQuestions.js';
import { normalisePoint, type PointName } from '../register/points.js';
import { readQuality, readSlotNumber, type SeriesDay, SLOT_BYTES } from '../register/values.js';

/** How many days of a point are compared, for a jump and for generation at night. */
const [JUMP_DAYS, NIGHT_DAYS] = [28, 400];
/** A peak is too high if it exceeds this power in W, and this multiple of every earlier one. */
const [HIGH_WATTS, HIGH_FACTOR] = [30_000, 30];
/** A peak is too low if a usual day's is this multiple of it. */
const LOW_FACTOR = 200;
/** A jump is sudden: the nearest day must differ by this factor too. */
const STEP_FACTOR = 10;
/** An empty house or a roof under snow gives fewer distinct values than a shrunken curve. */
const MIN_DISTINCT_VALUES = 8;
/** Snow can cover a roof for days, so generation that is merely low must last this long. */
const MIN_LOW_GENERATION_DAYS = 14;
/** Night is from 23:00 to 03:00 on the clock. */
const [NIGHT_FROM_MINUTE, NIGHT_TO_MINUTE] = [23 * 60, 3 * 60];
/** Generation at night counts from this mean power in W, and this percentage of the whole mean. */
const [NIGHT_WATTS, NIGHT_PERCENT] = [20, 15];
const MICRO_KWH_PER_WH = 1000;
const KWH_DECIMALS = 6;

interface DayData {
  readonly day: number;
  readonly data: Uint8Array;
}

interface Series extends PointName {
  readonly days: DayData[];
}

interface Checking {
  readonly register: Register;
  readonly calendar: Calendar;
  /** An earlier reading of the same file is no part of the past. */
  readonly source: number | undefined;
  /** The unit of a table is less certain than that of a DSO's format. */
  readonly isTable: boolean;
}

export interface PointFinding extends Finding {
  readonly point: string;
}

const convertWatts = ({ intervalMs }: Calendar, watts: number): number =>
  (watts * MICRO_KWH_PER_WH * intervalMs) / HOUR_MS;

const formatKwh = (microKwh: number): string => printMinimal(BigInt(microKwh), KWH_DECIMALS);

function findPeak({ data }: DayData): number {
  let peak = 0;
  for (let slot = 0; slot < data.length / SLOT_BYTES; slot++)
    peak = Math.max(peak, readSlotNumber(data, slot));
  return peak;
}

/** The days up to the file's last, nearest first; for a point without any, those after it. */
function readPast({ register, source }: Checking, series: Series, limit: number): DayData[] {
  const lastDay = series.days.reduce((last, { day }) => Math.max(last, day), 0);
  const select = (range: string): DayData[] =>
    register.all<DayData>(
      `SELECT day, data FROM deliveries WHERE point = ? AND direction = ? AND source != ?
       AND quantity = 'metered' AND ${range} LIMIT ?`,
      ...[normalisePoint(series.id), series.direction, source ?? -1, lastDay, limit],
    );
  const earlier = select('day <= ? ORDER BY day DESC');
  return earlier.length > 0 ? earlier : select('day > ? ORDER BY day');
}

/** Whether small values look like a curve in the wrong unit rather than a quiet time. */
function looksShrunken({ days, direction }: Series): boolean {
  const values = days
    .flatMap(({ data }) =>
      Array.from({ length: data.length / SLOT_BYTES }, (_, slot) => readSlotNumber(data, slot)),
    )
    .filter((value) => value > 0);
  if (values.length < MIN_DISTINCT_VALUES) return false;
  // Few meters resolve less than a watt-hour.
  if (values.some((value) => value % MICRO_KWH_PER_WH !== 0)) return true;
  const isLasting = direction === 'consumption' || days.length >= MIN_LOW_GENERATION_DAYS;
  return isLasting && new Set(values).size >= MIN_DISTINCT_VALUES;
}

function findJump(checking: Checking, series: Series): PointFinding | undefined {
  const peaks = series.days.map(findPeak);
  const peak = peaks.reduce((most, one) => Math.max(most, one), 0);
  const [nearest] = peak === 0 ? [] : readPast(checking, series, 1).map(findPeak);
  if (nearest === undefined) return undefined;
  const isHigh =
    peak >= nearest * STEP_FACTOR && peak >= convertWatts(checking.calendar, HIGH_WATTS);
  if (!isHigh && peak * STEP_FACTOR > nearest && nearest > 0) return undefined;
  const past = readPast(checking, series, JUMP_DAYS)
    .map(findPeak)
    .filter((one) => one > 0)
    .sort((a, b) => a - b);
  const before = isHigh ? past.at(-1) : past[Math.floor((past.length - 1) / 2)];
  if (before === undefined) return undefined;
  const isJump = isHigh
    ? peak >= before * HIGH_FACTOR
    : peak * LOW_FACTOR <= before && looksShrunken(series);
  if (!isJump) return undefined;
  const why = explain(isHigh ? 'errors.meterImport.jumpUp' : 'errors.meterImport.jumpDown', {
    point: series.id,
    direction: series.direction,
    day: formatDay(series.days[peaks.indexOf(peak)]?.day ?? 0),
    peak: formatKwh(peak),
    before: formatKwh(before),
  });
  return { kind: 'jump', point: series.id, why, options: ['--yes'] };
}

/** A table with more than a home's power is asked about, until the point has such a past. */
function findPlant(checking: Checking, series: Series): PointFinding | undefined {
  const peaks = checking.isTable ? series.days.map(findPeak) : [];
  const peak = peaks.reduce((most, one) => Math.max(most, one), 0);
  const kW = Math.round(peak / convertWatts(checking.calendar, 1000));
  const isAlike = (day: DayData): boolean => findPeak(day) * STEP_FACTOR > peak;
  if (kW <= MAX_CONNECTION_KW || readPast(checking, series, JUMP_DAYS).some(isAlike))
    return undefined;
  const day = formatDay(series.days[peaks.indexOf(peak)]?.day ?? 0);
  const why = explain('errors.meterImport.plant', { point: series.id, kW, day });
  return { kind: 'jump', point: series.id, why, options: ['--yes'] };
}

const STRAY_DAYS = 300;
const MAX_STRAY_VALUES = 4;

/** A few values most of a year before all the others probably have a mistyped year. */
function findStrayDay(_: Checking, { id, days }: Series): PointFinding | undefined {
  const [first, second] = days.toSorted((a, b) => a.day - b.day);
  if (first === undefined || second === undefined || second.day - first.day < STRAY_DAYS)
    return undefined;
  const slots = Array.from({ length: first.data.length / SLOT_BYTES }, (_, slot) => slot);
  if (slots.filter((slot) => readQuality(first.data, slot) > 0).length > MAX_STRAY_VALUES)
    return undefined;
  const why = explain('errors.meterImport.strayDay', {
    point: id,
    day: formatDay(first.day),
    next: formatDay(second.day),
  });
  return { kind: 'jump', point: id, why, options: ['--yes'] };
}

/** The energy of the nights, or 0 if it is no more than a meter's noise or the light of summer. */
function sumNights(calendar: Calendar, days: readonly DayData[]): number {
  let [sum, count, nightSum, nightCount] = [0, 0, 0, 0];
  for (const { day, data } of days) {
    const { clockMinutes } = calendar.getDay(day);
    for (let slot = 0; slot < clockMinutes.length; slot++) {
      if (readQuality(data, slot) === 0) continue;
      const [value, minute = 0] = [readSlotNumber(data, slot), clockMinutes[slot]];
      sum += value;
      count++;
      if (minute >= NIGHT_TO_MINUTE && minute < NIGHT_FROM_MINUTE) continue;
      nightSum += value;
      nightCount++;
    }
  }
  const isMarked =
    nightSum >= nightCount * convertWatts(calendar, NIGHT_WATTS) &&
    nightSum * count * 100 >= sum * nightCount * NIGHT_PERCENT;
  return isMarked ? nightSum : 0;
}

function findNightGeneration(checking: Checking, series: Series): PointFinding | undefined {
  const { register, calendar, source = -1 } = checking;
  const energy = series.direction === 'generation' ? sumNights(calendar, series.days) : 0;
  if (energy === 0) return undefined;
  const known = 'SELECT 1 FROM night_generation WHERE point = ? AND source != ? LIMIT 1';
  if (register.get(known, normalisePoint(series.id), source) !== undefined) return undefined;
  const isUsual = (limit: number): boolean =>
    readPast(checking, series, limit).some((day) => sumNights(calendar, [day]) > 0);
  if (isUsual(1) || isUsual(NIGHT_DAYS)) return undefined;
  const why = explain('errors.meterImport.night', { point: series.id, kWh: formatKwh(energy) });
  return { kind: 'night', point: series.id, why, options: ['--yes'] };
}

export function listImplausible(
  checking: Checking,
  deliveries: readonly (SeriesDay & DayData)[],
): PointFinding[] {
  const all = new Map<string, Series>();
  for (const delivery of deliveries) {
    const { id, direction, quantity } = delivery;
    if (quantity !== 'metered') continue;
    const key = `${direction} ${id}`;
    if (!all.get(key)?.days.push(delivery)) all.set(key, { id, direction, days: [delivery] });
  }
  return [...all.values()].flatMap((series) =>
    [findPlant, findJump, findStrayDay, findNightGeneration].flatMap(
      (find) => find(checking, series) ?? [],
    ),
  );
}

/** A point whose generation at night was stored is not asked about again. In a transaction. */
export function recordNightGeneration(register: Register, source: number, point: string): void {
  const sql = 'INSERT OR IGNORE INTO night_generation VALUES (?, ?)';
  register.run(sql, normalisePoint(point), source);
}
