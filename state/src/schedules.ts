// The registry of schedules: the phases and boundary steps of each mechanism.
import type { PeriodIndex } from '../../core/src/amount.js';
import type { MarketConfig, Mechanism } from '../../core/src/markets.js';
import { bilateralSchedule } from './markets/bilateral/schedule.js';
import { callSchedule } from './markets/call/schedule.js';
import { neighbourhoodSchedule } from './markets/neighbourhood/schedule.js';
import {
  continuousSchedule,
  twoRoundSchedule,
  uniformSchedule,
} from './markets/openBook/schedule.js';
import { reputationSchedule } from './markets/reputation/schedule.js';
import type { Schedule, Scheduler } from './boundary/schedule.js';

const SCHEDULES: { readonly [M in Mechanism]: Scheduler } = {
  call: callSchedule,
  'two-round': twoRoundSchedule,
  uniform: uniformSchedule,
  continuous: continuousSchedule,
  neighbourhood: neighbourhoodSchedule,
  reputation: reputationSchedule,
  bilateral: bilateralSchedule,
  // Homes say nothing for a period, and it has no step but settle (market-metered 3).
  metered: () => ({ windows: [], steps: [] }),
  sharing: () => ({ windows: [], steps: [] }),
};

/** The schedules made last. Every transaction of a period asks for the same one. */
const made: { market: MarketConfig; period: PeriodIndex; schedule: Schedule }[] = [];
const MOST_KEPT = 8;

export function scheduleOf(market: MarketConfig, period: PeriodIndex): Schedule {
  for (const one of made) if (one.market === market && one.period === period) return one.schedule;
  const schedule = SCHEDULES[market.mechanism](market, period);
  if (made.unshift({ market, period, schedule }) > MOST_KEPT) made.pop();
  return schedule;
}
