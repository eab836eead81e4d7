// Forecasts that take no thought: what any other has to beat.
import { DAY_MS } from '../../../core/src/time.js';
import type { Forecast, Guess } from '../../../client/src/agent/forecast.js';
import { type ForecastQuery, netOf } from '../../../client/src/agent/past.js';

const WEEK = [1, 2, 3, 4, 5, 6, 7];

const sure = (wh: number): Guess => ({ low: wh, likely: wh, high: wh });

/** What was counted in the period that began then; nothing may be missing since. */
function netAt({ past, periodMs }: ForecastQuery, startMs: number): number | undefined {
  const newestMs = past.at(-1)?.startMs ?? startMs;
  const counted = past[past.length - 1 - (newestMs - startMs) / periodMs];
  return counted && netOf(counted);
}

/** What the meter counted a day before. */
export const yesterdayAgain: Forecast = (asked) => {
  const wh = netAt(asked, asked.startMs - DAY_MS);
  return wh === undefined ? undefined : sure(wh);
};

/** What it counted at that time of day on average over a week. */
export const meanOfWeek: Forecast = (asked) => {
  const all = WEEK.flatMap((day) => netAt(asked, asked.startMs - day * DAY_MS) ?? []);
  return all.length === 0 ? undefined : sure(all.reduce((sum, wh) => sum + wh, 0) / all.length);
};

/** What it counted last. */
export const sameAsNow: Forecast = ({ past }) => {
  const newest = past.at(-1);
  return newest && sure(netOf(newest));
};
