// Finds the cheap hours of a price curve.

export interface PriceSlot {
  readonly startMs: number;
  readonly endMs: number;
  /** Base units per kWh. */
  readonly price: number;
}

/** A curve is flat if its prices differ by less than this part of the highest. */
const FLAT_PART = 0.03;
/** A price is cheap in this lowest part of the curve's range. */
const CHEAP_PART = 1 / 3;

/** Returns the longest run of cheap slots with its mean price; undefined if the curve is flat. */
export function findCheapHours(slots: readonly PriceSlot[]): PriceSlot | undefined {
  const prices = slots.map(({ price }) => price);
  const [low, high] = [Math.min(...prices), Math.max(...prices)];
  if (high - low <= Math.abs(high) * FLAT_PART) return undefined;
  let [best, from] = [{ from: 0, to: 0 }, 0];
  for (const [i, price] of prices.entries())
    if (price > low + (high - low) * CHEAP_PART) from = i + 1;
    else if (i + 1 - from > best.to - best.from) best = { from, to: i + 1 };
  const run = slots.slice(best.from, best.to);
  const [first, last] = [run[0], run.at(-1)];
  const price = Math.round(run.reduce((sum, one) => sum + one.price, 0) / run.length);
  return first && last && { startMs: first.startMs, endMs: last.endMs, price };
}
