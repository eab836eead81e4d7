// Reads a series from the JSON of a weather or price source
// (docs/households/weather-and-prices.md).
import { ProtocolError } from '../../../core/src/errors.js';
import { HOUR_MS } from '../../../core/src/time.js';
import type { Series, SeriesValue } from '../../../client/src/agent/series.js';
import { findValue } from '../meters/formats/jsonPath.js';

export interface Layout {
  readonly list?: string | undefined;
  readonly time: string;
  readonly value: string;
  readonly timeIs: 'start' | 'end';
  /** For messages. */
  readonly unit: string;
  /** Values are multiplied by it, and must then lie from `lowest` to `highest`. */
  readonly factor: number;
  readonly lowest: number;
  readonly highest: number;
}

/** More than 100 days of quarter hours. */
export const MAX_SOURCE_VALUES = 10_000;
/** Some weather models have one value for six hours. */
const MAX_STEP_MS = 6 * HOUR_MS;
/** In seconds this is the year 5138, and in milliseconds 1973. */
const FIRST_TIME_IN_MS = 1e11;
const TIME_WITH_OFFSET = /^\d{4}-\d\d-\d\d[T ]\d\d:\d\d(:\d\d(\.\d+)?)?(Z|[+-]\d\d:?\d\d)$/;
const DECIMAL = /^-?\d+(\.\d+)?$/;

const refuse = (why: string): ProtocolError => new ProtocolError('FILE_FORMAT', why);
const quote = (value: unknown): string => (JSON.stringify(value) ?? 'nothing').slice(0, 40);

function findList(json: unknown, path: string): readonly unknown[] {
  const list = findValue(json, path);
  if (!Array.isArray(list)) throw refuse(`the response has no list at "${path}"`);
  if (list.length > MAX_SOURCE_VALUES)
    throw refuse(`the response has more than ${MAX_SOURCE_VALUES} values`);
  return list;
}

function listPairs(json: unknown, { list, time, value }: Layout): [unknown, unknown][] {
  if (list !== undefined)
    return findList(json, list).map((entry) => [findValue(entry, time), findValue(entry, value)]);
  const [times, values] = [findList(json, time), findList(json, value)];
  if (times.length !== values.length)
    throw refuse(`the lists at "${time}" and "${value}" differ in length`);
  return times.map((one, i) => [one, values[i]]);
}

function parseTime(given: unknown, path: string): number {
  if (typeof given === 'number') return given < FIRST_TIME_IN_MS ? given * 1000 : given;
  const isTime = typeof given === 'string' && TIME_WITH_OFFSET.test(given);
  const ms = isTime ? Date.parse(given) : Number.NaN;
  if (!Number.isNaN(ms)) return ms;
  throw refuse(
    `"${path}" has ${quote(given)}, which is neither Unix time nor a time with an offset`,
  );
}

/** Undefined for null, which sources send where they have no value. */
function parseValue(given: unknown, layout: Layout): number | undefined {
  if (given === null) return undefined;
  const isNumber = typeof given === 'number' || (typeof given === 'string' && DECIMAL.test(given));
  const value = isNumber ? Number(given) * layout.factor : Number.NaN;
  if (value >= layout.lowest && value <= layout.highest) return value;
  throw refuse(`"${layout.value}" has ${quote(given)}, which is no value in ${layout.unit}`);
}

/**
 * An interval is as long as the shorter distance to its neighbours, so a missing entry leaves a
 * gap and does not stretch the value beside it. Throws FILE_FORMAT.
 */
export function readSeries(json: unknown, layout: Layout): Series {
  const points = listPairs(json, layout)
    .map(([time, value]) => ({
      ms: parseTime(time, layout.time),
      value: parseValue(value, layout),
    }))
    .sort((a, b) => a.ms - b.ms);
  return points.flatMap(({ ms, value }, i): SeriesValue[] => {
    const [before = -Infinity, after = Infinity] = [points[i - 1]?.ms, points[i + 1]?.ms];
    const stepMs = Math.min(ms - before, after - ms);
    if (stepMs === 0) throw refuse(`"${layout.time}" has the same time twice`);
    if (value === undefined || stepMs > MAX_STEP_MS) return [];
    const startMs = layout.timeIs === 'start' ? ms : ms - stepMs;
    return [{ startMs, endMs: startMs + stepMs, value }];
  });
}
