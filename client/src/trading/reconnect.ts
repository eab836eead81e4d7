// How long the homes of a community take turns to connect to a node again (joining 1.8). All at
// once, most would be refused.
import type { PeriodIndex } from '../../../core/src/amount.js';
import { HOME_HANDSHAKE_BURST } from '../../../core/src/linkLimits.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { windowOf } from '../../../state/src/boundary/timing.js';
import type { ChainClock } from '../agent/clock.js';

const MS_PER_HOME = 25;
const MAX_SPREAD_MS = 50_000;
/** Of a reveal phase: the most that the turns take, and the end in which a bidder does not wait. */
const REVEAL_PART = 0.4;

interface Situation {
  readonly market: MarketConfig;
  readonly clock: Pick<ChainClock, 'now' | 'rate'>;
  /** Enrolled in the market. */
  readonly meters: number;
  /** The periods in which the home has a sealed bid. */
  readonly sealed: readonly { readonly period: bigint }[];
}

/** Returns wall ms. */
export function computeSpreadMs({ market, clock, meters, sealed }: Situation): number {
  if (meters <= HOME_HANDSHAKE_BURST) return 0;
  const findWindow = (period: bigint) => windowOf(market, period as PeriodIndex, 'reveal');
  const spreadMs = Math.min(meters * MS_PER_HOME, MAX_SPREAD_MS);
  const window = findWindow(1n);
  if (window === undefined) return spreadMs;
  const partMs = Number(window.endMs - window.startMs) * REVEAL_PART;
  const isUrgent = sealed.some(({ period }) => {
    const leftMs = Number(findWindow(period)?.endMs) - clock.now();
    return leftMs > 0 && leftMs < partMs;
  });
  return isUrgent ? 0 : Math.min(spreadMs, partMs / clock.rate);
}
