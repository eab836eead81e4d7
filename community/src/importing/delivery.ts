// Turns a series into deliveries, one for each local day, and stores those of live meters.
import { DAY_MS, MINUTE_MS } from '../../../core/src/time.js';
import type { LocalDay } from '../../../market/src/sharing/model.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import { createLocalDay } from '../../../bills/src/sharing/calendar.js';
import type { IntervalValue } from '../../../formats/src/intervals/series.js';
import { MAX_INTERVAL_MICRO_KWH, MAX_SPREAD_MS } from '../register/limits.js';
import type { SourceReading } from '../register/sources.js';
import type { Settings } from '../register/settings.js';
import { QUALITIES, readQuality, SLOT_BYTES } from '../register/values.js';

export const findDayEnd = ({ startMs, clockMinutes, intervalMs }: LocalDay): number =>
  startMs + clockMinutes.length * intervalMs;

/** A community's local days, each computed once because Intl is slow. */
export class Calendar {
  readonly #settings: Settings;
  readonly #days = new Map<number, LocalDay>();
  #found: LocalDay | undefined;

  constructor(settings: Settings) {
    this.#settings = settings;
  }

  get intervalMs(): number {
    return this.#settings.intervalMs;
  }

  getDay(day: number): LocalDay {
    const { zone, intervalMs } = this.#settings;
    const local = this.#days.get(day) ?? createLocalDay(zone, day, intervalMs);
    this.#days.set(day, local);
    return local;
  }

  findDay(ms: number): LocalDay {
    const last = this.#found;
    if (last !== undefined && last.startMs <= ms && ms < findDayEnd(last)) return last;
    this.#found = this.#searchDay(ms);
    return this.#found;
  }

  #searchDay(ms: number): LocalDay {
    const utcDay = Math.floor(ms / DAY_MS);
    const next = this.getDay(utcDay + 1);
    if (next.startMs <= ms) return next;
    const same = this.getDay(utcDay);
    return same.startMs <= ms ? same : this.getDay(utcDay - 1);
  }
}

export interface PackedSeries {
  readonly days: ReadonlyMap<number, Uint8Array>;
  /** Intervals that shorter values cover only in part. They count as missing. */
  readonly incomplete: number;
}

interface Slot {
  readonly local: LocalDay;
  readonly index: number;
  microKwh: bigint;
  coveredMs: number;
  quality: number;
}

const END_OF_TIME_MS = Date.UTC(2200, 0);
const isInTime = (ms: number): boolean => ms >= DAY_MS && ms < END_OF_TIME_MS;

function createSlot(calendar: Calendar, value: IntervalValue, subject: string | Explanation): Slot {
  const { startMs, durationMs } = value;
  if (!isInTime(startMs))
    throw new ExplainedError('FILE_FORMAT', explain('errors.register.valueDate', { subject }));
  const local = calendar.findDay(startMs);
  const sinceMs = startMs - local.startMs;
  const index = Math.floor(sinceMs / local.intervalMs);
  if (sinceMs + durationMs > (index + 1) * local.intervalMs)
    throw new ExplainedError(
      'FILE_FORMAT',
      explain('errors.register.valueLength', {
        subject,
        minutes: durationMs / MINUTE_MS,
        start: new Date(startMs).toISOString(),
        intervalMinutes: local.intervalMs / MINUTE_MS,
      }),
    );
  const quality = QUALITIES.indexOf(value.quality);
  return { local, index, microKwh: value.microKwh, coveredMs: durationMs, quality };
}

/** Shorter values are summed; longer ones are refused. Throws FILE_FORMAT, TOO_LARGE. */
export function packSeries(
  calendar: Calendar,
  values: readonly IntervalValue[],
  subject: string | Explanation,
): PackedSeries {
  const days = new Map<number, Buffer>();
  let [incomplete, isInRange] = [0, true];
  const write = ({ local, index, microKwh, coveredMs, quality }: Slot): void => {
    if (coveredMs !== local.intervalMs) incomplete++;
    else if (microKwh < 0n || microKwh > MAX_INTERVAL_MICRO_KWH) isInRange = false;
    else {
      let data = days.get(local.day);
      if (data === undefined) {
        data = Buffer.alloc(local.clockMinutes.length * SLOT_BYTES);
        days.set(local.day, data);
      }
      data[index * SLOT_BYTES] = quality;
      // The range fits the last six bytes, which are written much faster than a bigint.
      data.writeUIntBE(Number(microKwh), (index + 1) * SLOT_BYTES - 6, 6);
    }
  };
  let slot: Slot | undefined;
  for (const value of values) {
    const next = createSlot(calendar, value, subject);
    if (slot?.local === next.local && slot.index === next.index) {
      slot.microKwh += next.microKwh;
      slot.coveredMs += next.coveredMs;
      slot.quality = Math.min(slot.quality, next.quality);
    } else {
      if (slot !== undefined) write(slot);
      slot = next;
    }
  }
  if (slot !== undefined) write(slot);
  // A wrong length is reported first, because it may explain a large value.
  if (!isInRange)
    throw new ExplainedError('TOO_LARGE', explain('errors.register.valueRange', { subject }));
  return { days, incomplete };
}

/** Such as an hour, or ten minutes, in a community of quarter-hours. */
export const needsSpreading = ({ intervalMs }: Calendar, { durationMs }: IntervalValue): boolean =>
  intervalMs % durationMs !== 0 && durationMs <= MAX_SPREAD_MS;

/** The parts add up exactly. They are estimates, so any measured value takes precedence. */
function spreadValue(calendar: Calendar, value: IntervalValue): IntervalValue[] {
  const { startMs, durationMs, microKwh } = value;
  if (!needsSpreading(calendar, value) || !isInTime(startMs)) return [value];
  const quality = value.quality === 'measured' ? 'substitute' : value.quality;
  const { intervalMs, startMs: dayMs } = calendar.findDay(startMs);
  const sumUntil = (ms: number): bigint => (microKwh * BigInt(ms)) / BigInt(durationMs);
  const parts: IntervalValue[] = [];
  for (let ms = 0; ms < durationMs;) {
    const endMs = Math.min(durationMs, ms + intervalMs - ((startMs + ms - dayMs) % intervalMs));
    const part = sumUntil(endMs) - sumUntil(ms);
    parts.push({ startMs: startMs + ms, durationMs: endMs - ms, microKwh: part, quality });
    ms = endMs;
  }
  return parts;
}

/** The values of a file's series that the register takes. The audit repeats this step. */
export function prepareValues(
  calendar: Calendar,
  values: readonly IntervalValue[],
  { spreads, untilMs }: Pick<SourceReading, 'spreads' | 'untilMs'>,
): readonly IntervalValue[] {
  const past = untilMs === undefined ? values : values.filter(({ startMs }) => startMs < untilMs);
  return spreads === true ? past.flatMap((value) => spreadValue(calendar, value)) : past;
}

/** Fills the intervals that `data` lacks from `earlier`, in place. */
export function fillGaps(data: Uint8Array, earlier: Uint8Array): void {
  for (let at = 0; at < data.length; at += SLOT_BYTES)
    if (readQuality(data, at / SLOT_BYTES) === 0)
      data.set(earlier.subarray(at, at + SLOT_BYTES), at);
}
