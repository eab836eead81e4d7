// Finds the values of a file whose time has not come yet. Those of today are never questioned,
// because a portal's file for today has the whole day, with zeros for the hours to come.
import type { IntervalSeries, IntervalValue } from '../../../formats/src/intervals/series.js';
import { type Calendar, findDayEnd } from './delivery.js';

export interface FutureValues {
  /** From this time on, nothing but zeros and the `late` values follow. */
  readonly untilMs: number;
  /** The earliest value after today that is not zero. */
  readonly late?: { readonly point: string; readonly startMs: number; readonly count: number };
}

export function listValuesFrom(series: IntervalSeries, fromMs: number): readonly IntervalValue[] {
  if ((series.bounds?.lastStartMs ?? fromMs) < fromMs) return [];
  const { values } = series;
  return values.slice(values.findLastIndex(({ startMs }) => startMs < fromMs) + 1);
}

/** Undefined if all values have begun. */
export function findFutureValues(
  series: readonly IntervalSeries[],
  { calendar, nowMs }: { readonly calendar: Calendar; readonly nowMs: number },
): FutureValues | undefined {
  const today = calendar.findDay(nowMs);
  const roundUp = (ms: number): number =>
    today.startMs + Math.ceil((ms - today.startMs) / today.intervalMs) * today.intervalMs;
  let untilMs = roundUp(nowMs);
  let first: { point: string; startMs: number } | undefined;
  let count = 0;
  for (const one of series)
    for (const { startMs, durationMs, microKwh } of listValuesFrom(one, nowMs)) {
      if (microKwh === 0n) continue;
      if (startMs < findDayEnd(today)) {
        untilMs = Math.max(untilMs, roundUp(startMs + durationMs));
        continue;
      }
      count++;
      if (startMs < (first?.startMs ?? Infinity)) first = { point: one.point, startMs };
    }
  if (first !== undefined) return { untilMs, late: { count, ...first } };
  return series.some((one) => listValuesFrom(one, untilMs).length > 0) ? { untilMs } : undefined;
}
