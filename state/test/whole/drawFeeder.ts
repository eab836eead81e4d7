// Feeders for a genesis file and for the governance proposal `feeder`.
import type { FeederLine } from '../../src/markets/reputation/tables.js';
import { type MarketStyle, NODES } from './markets.js';

export function drawBranches({ random, watts }: MarketStyle): readonly FeederLine[] {
  return NODES.slice(1).map((to, i) => ({
    id: `to-${to}`,
    from: NODES[random.below(i + 1)] ?? '',
    to,
    capacityW: random.pick([watts * 10n, watts, watts / 5n, 1n]),
  }));
}
