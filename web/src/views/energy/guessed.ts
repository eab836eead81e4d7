// What a home expected beside what its meter counted: single periods for the drawing, hours for the
// table, and how far off it was.
import { HOUR_MS } from '../../../../core/src/time.js';
import type { MyExpected, MyPeriod } from '../../../../client/src/my/my.js';

/** Wh fed in less Wh taken; null: nobody knows. */
export interface Guessed {
  readonly startMs: number;
  readonly counted: number | null;
  readonly likely: number | null;
  readonly low: number | null;
  readonly high: number | null;
}

/** An estimate in place of a reading is no measure for a forecast. */
const IS_COUNTED: ReadonlySet<MyPeriod['state']> = new Set(['counted', 'settled']);

export function guessedIn(
  periods: readonly MyPeriod[],
  forecasts: readonly MyExpected[],
): readonly Guessed[] {
  const expected = new Map(forecasts.map((one) => [one.start, one]));
  return periods.flatMap(({ start, state, exportWh, importWh }) => {
    if (state === 'planned' || state === 'running') return [];
    const found = expected.get(start);
    return [
      {
        startMs: Number(start),
        counted: IS_COUNTED.has(state) ? Number(exportWh) - Number(importWh) : null,
        likely: found === undefined ? null : Number(found.likelyWh),
        low: found === undefined ? null : Number(found.lowWh),
        high: found === undefined ? null : Number(found.highWh),
      },
    ];
  });
}

interface Both {
  readonly startMs: number;
  readonly counted: number;
  readonly likely: number;
}

const bothIn = (all: readonly Guessed[]): readonly Both[] =>
  all.flatMap(({ startMs, counted, likely }) =>
    counted === null || likely === null ? [] : [{ startMs, counted, likely }],
  );

/** Wh in a period, on average; undefined: nothing can be compared. */
export function offBy(all: readonly Guessed[]): number | undefined {
  const both = bothIn(all);
  if (both.length === 0) return undefined;
  return both.reduce((sum, one) => sum + Math.abs(one.counted - one.likely), 0) / both.length;
}

/** Sums of the periods of each hour that both are known of, newest first. */
export function hoursOf(all: readonly Guessed[]): readonly Both[] {
  const hours = new Map<number, Both>();
  for (const { startMs: atMs, counted, likely } of bothIn(all)) {
    const startMs = Math.floor(atMs / HOUR_MS) * HOUR_MS;
    const hour = hours.get(startMs) ?? { startMs, counted: 0, likely: 0 };
    const sum = { counted: hour.counted + counted, likely: hour.likely + likely };
    hours.set(startMs, { startMs, ...sum });
  }
  return [...hours.values()].reverse();
}
