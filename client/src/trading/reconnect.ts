// The jitter with which a home reconnects to a node (joining 1.8). If all homes of a large
// community reconnected at once, the node would refuse most of them.
import type { PeriodIndex } from '../../../core/src/amount.js';
import { HOME_HANDSHAKE_BURST } from '../../../core/src/linkLimits.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { windowOf } from '../../../state/src/boundary/timing.js';
import type { ChainClock } from '../agent/clock.js';

const MS_PER_HOME = 25;
const MAX_JITTER_MS = 50_000;
/** The part of a reveal phase that limits the jitter. In its last such part, a bidder has none. */
const REVEAL_PART = 0.4;

interface Situation {
  readonly market: MarketConfig;
  readonly clock: Pick<ChainClock, 'now' | 'rate'>;
  /** Enrolled in the market. */
  readonly meters: number;
  /** The periods in which the home has a sealed bid. */
  readonly sealed: readonly { readonly period: bigint }[];
}

/** Returns the longest delay, in wall ms. */
export function computeJitterMs({ market, clock, meters, sealed }: Situation): number {
  if (meters <= HOME_HANDSHAKE_BURST) return 0;
  const findWindow = (period: bigint) => windowOf(market, period as PeriodIndex, 'reveal');
  const jitterMs = Math.min(meters * MS_PER_HOME, MAX_JITTER_MS);
  const window = findWindow(1n);
  if (window === undefined) return jitterMs;
  const partMs = Number(window.endMs - window.startMs) * REVEAL_PART;
  const isUrgent = sealed.some(({ period }) => {
    const leftMs = Number(findWindow(period)?.endMs) - clock.now();
    return leftMs > 0 && leftMs < partMs;
  });
  return isUrgent ? 0 : Math.min(jitterMs, partMs / clock.rate);
}
