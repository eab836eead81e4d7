// When something happens in a market by its schedule. The clock of an experiment jumps from one
// such moment to the next.
import type { PeriodIndex } from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { meetsMs } from '../../../client/src/agent/meeting.js';
import { periodTimes } from '../../../state/src/boundary/timing.js';
import { scheduleOf } from '../../../state/src/schedules.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';

/** Any period will do: all have the same schedule. */
const SOME = 1000n as PeriodIndex;

/** Gives the first of them after a time, chain ms. */
export function momentsOf(market: MarketConfig): (afterMs: number) => number {
  const { windows, steps } = scheduleOf(market, SOME);
  const { deliveryStart, markReading, settle } = periodTimes(market, SOME);
  const times = [
    ...windows.flatMap(({ startMs, endMs }) => [startMs, endMs]),
    ...steps.map(({ timeMs }) => timeMs),
    ...[deliveryStart, markReading, settle],
    ...(hasTrait(market.mechanism, 'negotiatesContracts') ? [meetsMs(market, SOME)] : []),
  ];
  const periodMs = Number(market.periodMs);
  const offsets = [...times.map((ms) => Number(ms) % periodMs), periodMs].sort((a, b) => a - b);
  return (afterMs) => {
    const into = afterMs % periodMs;
    const next = offsets.find((offset) => offset > into);
    return afterMs - into + present(next, 'the end of the period');
  };
}
