// What will happen on a home's first day, and when, by the schedule of its market.
import { findBounds } from '../../../bills/src/calendar.js';
import type { PeriodIndex } from '../../../core/src/amount.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { DAY_MS } from '../../../core/src/time.js';
import { periodTimes, windowOf } from '../../../state/src/boundary/timing.js';
import type { Habit } from '../../../client/src/agent/habit.js';
import { habitOf } from '../../../client/src/agent/habits.js';
import { isInvoiced } from '../money/invoiced.js';
import type { FirstStep } from './householdMethods.js';

/** Times are in chain ms; undefined: it has not happened. */
export interface Beginning {
  readonly market: MarketConfig;
  readonly nowMs: number;
  readonly timeZone: string;
  readonly hasMeter: boolean;
  /** The first end of a period for which the home has registers. */
  readonly countedMs: number | undefined;
  /** Whether the chain, or the register of a `sharing` community, has a reading. */
  readonly hasReading: boolean;
  /** The chain takes only readings after this time. */
  readonly boundMs: number;
  readonly hasMoney: boolean;
  /** Start of the first period with an order. */
  readonly orderedMs: number | undefined;
  /** Starts of the periods that were settled with a real reading, oldest first. */
  readonly settledMs: readonly number[];
}

const createStep = (step: FirstStep['step'], isDone: boolean, atMs?: number): FirstStep => ({
  step,
  isDone,
  at: isDone || atMs === undefined ? null : String(atMs),
});

const findSettlement = (market: MarketConfig, startMs: number): number =>
  Number(periodTimes(market, (BigInt(startMs) / market.periodMs) as PeriodIndex).settle);

/** The first order that can be placed from `fromMs` on, with the start of its delivery. */
function planOrder(market: MarketConfig, habit: Habit, fromMs: number) {
  const ahead = 1n + (habit.ahead?.({ market }) ?? 0n);
  for (let period = BigInt(Math.floor(fromMs)) / market.periodMs + ahead; ; period++) {
    const window = windowOf(market, period as PeriodIndex, habit.phase);
    if (window !== undefined && Number(window.endMs) <= fromMs) continue;
    const atMs = Math.max(Math.floor(fromMs), Number(window?.startMs ?? 0));
    return { atMs, startMs: Number(period * market.periodMs) };
  }
}

/** Empty from a day after the first reading. */
export function listFirstSteps(beginning: Beginning): FirstStep[] {
  const { market, nowMs, timeZone, countedMs, orderedMs, settledMs, hasMoney } = beginning;
  if (nowMs > Math.min(countedMs ?? nowMs, settledMs[0] ?? nowMs) + DAY_MS) return [];
  const periodMs = Number(market.periodMs);
  const findNextEnd = (ms: number): number => (Math.floor(ms / periodMs) + 1) * periodMs;
  const firstEndMs = countedMs ?? findNextEnd(nowMs);
  const readingMs = beginning.hasReading
    ? firstEndMs
    : Math.max(firstEndMs, findNextEnd(beginning.boundMs));
  const meter = [
    createStep('meter', beginning.hasMeter),
    createStep('reading', beginning.hasReading, readingMs),
  ];
  if (isInvoiced(market))
    return [...meter, createStep('bill', false, findBounds(timeZone, 'month', nowMs).toMs)];

  // A forecast needs one whole period of readings.
  const habit = habitOf(market);
  const order =
    habit && hasMoney
      ? planOrder(market, habit, Math.max(nowMs, firstEndMs + periodMs))
      : undefined;
  const firstMs =
    habit === undefined ? (settledMs[0] ?? readingMs - periodMs) : (orderedMs ?? order?.startMs);
  const isSettled = firstMs !== undefined && settledMs.some((startMs) => startMs >= firstMs);
  const dayEndMs = findBounds(timeZone, 'day', firstMs ?? readingMs).toMs;
  const billMs = findSettlement(market, dayEndMs - 1);
  if (isSettled && nowMs >= billMs) return [];
  return [
    ...meter,
    createStep('money', hasMoney),
    ...(habit === undefined ? [] : [createStep('order', orderedMs !== undefined, order?.atMs)]),
    createStep('settlement', isSettled, firstMs && findSettlement(market, firstMs)),
    createStep('bill', nowMs >= billMs, billMs),
  ];
}
