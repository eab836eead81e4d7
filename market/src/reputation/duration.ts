// Estimates how long a period's bidding needs from how long it took in recent periods
// (market-reputation 1.3). The chain counts in bidding rounds, the test vectors in seconds.

/** How many of the newest durations count. */
export const RECENT_DURATIONS = 5;

export interface DurationScale {
  /** The estimate is rounded up to a multiple of this. */
  readonly step: number;
  readonly shortest: number;
  readonly longest: number;
}

/** Returns 5/4 of the median of the newest durations, which come oldest first. */
export function estimateDuration(
  durations: readonly number[],
  { step, shortest, longest }: DurationScale,
): number {
  const recent = durations.slice(-RECENT_DURATIONS).sort((a, b) => a - b);
  const [low, high] = [recent[(recent.length - 1) >> 1], recent[recent.length >> 1]];
  if (low === undefined || high === undefined) return longest;
  const estimate = Math.ceil(((low + high) * 5) / (8 * step)) * step;
  return Math.min(longest, Math.max(shortest, estimate));
}
