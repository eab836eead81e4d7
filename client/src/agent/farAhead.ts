// Forecasts take milliseconds each, and those of a whole day are wanted: far ahead one stands for
// an hour.
import { HOUR_MS } from '../../../core/src/time.js';

/** Periods to come that have a forecast of their own. */
export const NEAR_PERIODS = 8;

/** Start of the period whose forecast counts for another: far ahead, that in its hour's middle. */
export function standsFor(startMs: number, nowMs: number, periodMs: number): number {
  if (startMs <= nowMs + (NEAR_PERIODS + 1) * periodMs || periodMs >= HOUR_MS) return startMs;
  const middle = Math.floor(HOUR_MS / periodMs / 2) * periodMs;
  return Math.floor(startMs / HOUR_MS) * HOUR_MS + middle;
}
