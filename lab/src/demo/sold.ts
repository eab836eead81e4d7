// What neighbours sold each other in a period: in trades, or all that was shared by the meter.
import { sumOf } from '../../../core/src/amount.js';
import type { PeriodNews, Trade } from '../../../client/src/agent/news.js';

export const energyOf = (trades: readonly Trade[]): bigint => sumOf(trades.map((t) => t.energyWh));
export const turnoverOf = (trades: readonly Trade[]): bigint =>
  sumOf(trades.map((t) => t.energyWh * t.price));

interface Shown {
  readonly trades?: PeriodNews['trades'];
  readonly shared?: PeriodNews['shared'] | undefined;
}

export interface Sold {
  readonly energyWh: bigint;
  /** Mean per kWh; undefined: nothing was sold. */
  readonly price: bigint | undefined;
}

export function soldIn({ trades = [], shared }: Shown): Sold {
  const energyWh = shared?.energyWh ?? energyOf(trades);
  if (energyWh === 0n) return { energyWh, price: undefined };
  return { energyWh, price: shared?.price ?? turnoverOf(trades) / energyWh };
}
