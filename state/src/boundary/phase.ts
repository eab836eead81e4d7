// Phase of a delivery period, by the final state and not by the clock: bids are opened only once
// `closeOrders` is in a final block (settlement 2.2).
import type { PeriodIndex } from '../../../core/src/amount.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { tradesAtOnce } from '../markets/openBook/schedule.js';
import type { PeriodRecord } from '../schema.js';
import type { StepTime } from './schedule.js';
import type { StepName } from './step.js';
import { periodTimes } from './timing.js';
import { scheduleOf } from '../schedules.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';

/**
 * `closing` and `clearing`: the time of the final state is past the boundary, but the step is not
 * done yet, so nothing is accepted. `over`: nothing was at stake.
 */
export const PHASES = [
  'before',
  'declare',
  'closing',
  'reveal',
  'clearing',
  'orders',
  'adjust',
  'activate',
  'forecast',
  'flex',
  'choose',
  'sign',
  'listing',
  'review',
  'confirm',
  'matched',
  'delivery',
  'readings',
  'settled',
  'over',
] as const;
export type Phase = (typeof PHASES)[number];

/** Half-open, chain ms. */
export interface PhaseTimes {
  readonly name: Phase;
  /** Where there is more than one. */
  readonly biddingRound?: number;
  readonly start: bigint;
  readonly end: bigint;
}

export interface PeriodState {
  readonly market: MarketConfig;
  readonly period: PeriodIndex;
  /** Time of the final state, chain ms. */
  readonly timeMs: bigint;
  readonly record: PeriodRecord | undefined;
  /** Whether the chain has taken a step, or passed it over. */
  readonly isPast?: (step: StepTime) => boolean;
}

/** What a period waits for while a step is due and not done. */
const LATE: { readonly [name in StepName]?: Phase } = {
  closeOrders: 'closing',
  board: 'closing',
  clear: 'clearing',
  signed: 'clearing',
  adjust: 'clearing',
};

export function phaseOf(state: PeriodState): Phase {
  const { market, period, timeMs, record, isPast } = state;
  const times = periodTimes(market, period);
  if (record?.status === 'settled') return 'settled';
  if (timeMs < times.opens) return 'before';
  const { windows, steps } = scheduleOf(market, period);
  const late = steps.find(
    (at) =>
      record !== undefined &&
      at.timeMs <= timeMs &&
      isPast?.(at) !== true &&
      LATE[at.step] !== undefined &&
      at.isAtStake(record),
  );
  const waits = late && LATE[late.step];
  if (waits !== undefined) return waits;
  const window = windows.find(({ startMs, endMs }) => timeMs >= startMs && timeMs < endMs);
  if (window !== undefined) return window.name;
  if (timeMs < times.deliveryStart) return 'matched';
  if (timeMs < times.deliveryEnd) return 'delivery';
  const settleMs = record?.settleAtMs ?? times.settle;
  const awaited = record !== undefined && record.sealed + record.trades + record.readings > 0;
  return timeMs < settleMs || awaited ? 'readings' : 'over';
}

/** Parameters 4; an outage may move the end of `readings`. */
export function phasesOf({ market, period, record }: PeriodState): readonly PhaseTimes[] {
  const t = periodTimes(market, period);
  const { windows } = scheduleOf(market, period);
  const last = windows.at(-1)?.endMs ?? t.opens;
  const isRepeated = windows.some(({ biddingRound }) => biddingRound > 1);
  return [
    ...windows.map(({ name, startMs, endMs, biddingRound }) => ({
      name,
      ...(isRepeated && { biddingRound }),
      start: startMs,
      end: endMs,
    })),
    // A metered market has nothing to do before delivery.
    ...(t.opens < t.deliveryStart
      ? [{ name: 'matched' as const, start: last, end: t.deliveryStart }]
      : []),
    { name: 'delivery', start: t.deliveryStart, end: t.deliveryEnd },
    { name: 'readings', start: t.deliveryEnd, end: record?.settleAtMs ?? t.settle },
  ];
}

export function stepsOf({ market, period, record }: PeriodState): Record<string, bigint> {
  const { markReading, settle } = periodTimes(market, period);
  const steps = scheduleOf(market, period).steps.map(({ step, timeMs, biddingRound }) => {
    const name = biddingRound > 1 ? `${step}.${biddingRound}` : step;
    return [name, timeMs] as const;
  });
  return { ...Object.fromEntries(steps), markReading, settle: record?.settleAtMs ?? settle };
}

/** Whether it has traded: a period in which nobody had an order is never cleared. */
export function hasCleared({ market, period, record }: PeriodState): boolean {
  if (record === undefined || hasTrait(market.mechanism, 'sharesByMeter')) return false;
  // Negotiated contracts stand beside the orders of any market, and need none.
  const isCleared = scheduleOf(market, period).steps.some(({ step }) => step === 'clear');
  if (!isCleared) return record.trades > 0;
  // What trades on arrival needs no step.
  return (
    record.sealed > 0 && (tradesAtOnce(market) || !['declare', 'reveal'].includes(record.status))
  );
}
