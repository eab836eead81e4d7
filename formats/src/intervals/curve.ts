// One day of a file's values, by which the operator sees whether its times are shifted.
import { DAY_MS, MINUTE_MS } from '../../../core/src/time.js';
import { isZone, zoneOf } from '../table/calendar.js';
import type { IntervalFile, IntervalSeries } from './series.js';

export interface Curve {
  readonly day: string;
  /** Whose clocks give the day and the minutes. */
  readonly timeZone: string;
  /** The length of the longest interval. */
  readonly periodMs: number;
  readonly series: readonly (Pick<IntervalSeries, 'point' | 'direction'> & {
    readonly startsMs: readonly number[];
    /** The same by the local clock, from midnight. */
    readonly minutes: readonly number[];
    readonly kWh: readonly number[];
  })[];
}

/** Of each direction. */
const MAX_SERIES = 4;

/** A shift shows against the sun, so times in UTC are drawn in the `local` zone. */
function chooseZone({ table, timeZone }: CurveFile, local: string): string {
  const own = table?.calendar.name ?? timeZone;
  return own !== undefined && own !== 'UTC' && isZone(own) ? own : local;
}

type CurveFile = Pick<IntervalFile, 'series' | 'table' | 'timeZone'>;

/** Takes the day with the most generation, which has the clearest noon, or else the fullest. */
export function createCurve(file: CurveFile, local = 'UTC'): Curve | undefined {
  const timeZone = chooseZone(file, local);
  const { offsetAt } = zoneOf(timeZone);
  const findDay = (ms: number): number => Math.floor((ms + offsetAt(ms)) / DAY_MS);
  const shown = (['consumption', 'generation'] as const).flatMap((direction) => {
    const all = file.series.filter((series) => series.direction === direction);
    const metered = all.filter(({ quantity }) => quantity === 'metered');
    return (metered.length > 0 ? metered.slice(0, MAX_SERIES) : all.slice(0, 1)).map(
      ({ point, values }) => ({ point, direction, values }),
    );
  });
  const days = new Map<number, { day: number; generated: bigint; count: number }>();
  for (const { direction, values } of shown)
    for (const { startMs, microKwh } of values) {
      const day = findDay(startMs);
      const sums = days.get(day) ?? { day, generated: 0n, count: 0 };
      if (direction === 'generation') sums.generated += microKwh;
      sums.count += microKwh > 0n ? 2 : 1;
      days.set(day, sums);
    }
  const [best] = [...days.values()].sort(
    (a, b) => Number(b.generated - a.generated) || b.count - a.count,
  );
  if (best === undefined) return undefined;
  const { day } = best;
  let periodMs = 0;
  const series = shown.map(({ point, direction, values }) => {
    const own = values.filter(({ startMs }) => findDay(startMs) === day);
    for (const { durationMs } of own) periodMs = Math.max(periodMs, durationMs);
    const startsMs = own.map(({ startMs }) => startMs);
    const minutes = startsMs.map((ms) => (ms + offsetAt(ms) - day * DAY_MS) / MINUTE_MS);
    const kWh = own.map(({ microKwh }) => Number(microKwh) / 1e6);
    return { point, direction, startsMs, minutes, kWh };
  });
  // Values of whole days show no time of day.
  if (periodMs >= DAY_MS) return undefined;
  return { day: new Date(day * DAY_MS).toISOString().slice(0, 10), timeZone, periodMs, series };
}
