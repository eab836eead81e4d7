// The line losses of a trade (market-reputation 1.18): each branch between seller and buyer loses
// a fixed share of the traded energy, which the buyer pays to the DSO at the retail price.
import { divHalfAway, least, PPM, type Price } from '../../../core/src/amount.js';
import type { Grid } from './tree.js';

export interface LossRules {
  readonly branchLossPpm: bigint;
  readonly retail: bigint;
}

export interface Loss {
  /** The share of the traded energy that is lost. */
  readonly lossPpm: bigint;
  /** Per kWh delivered. */
  readonly fee: Price;
}

export function computeLoss(branches: number, { branchLossPpm, retail }: LossRules): Loss {
  const lossPpm = least(PPM, BigInt(branches) * branchLossPpm);
  return { lossPpm, fee: divHalfAway(lossPpm * retail, PPM) as Price };
}

/** The most branches that lie between two buses. */
export function measureLongestPath({ depth, nodeAbove }: Grid): number {
  const deepestFirst = [...depth.keys()].sort((a, b) => (depth[b] ?? 0) - (depth[a] ?? 0));
  const heights = depth.map(() => 0);
  let longest = 0;
  for (const node of deepestFirst) {
    const above = nodeAbove[node] ?? -1;
    if (above < 0) continue;
    const [height, other] = [(heights[node] ?? 0) + 1, heights[above] ?? 0];
    if (height + other > longest) longest = height + other;
    if (height > other) heights[above] = height;
  }
  return longest;
}
