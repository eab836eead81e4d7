// What counts towards a program's daily limit (docs/developers/tokens.md).
import { largest, PPM } from '../../../core/src/amount.js';
import { type MarketConfig, wheelingOf } from '../../../core/src/markets.js';
import type { Bid } from '../../../client/src/agent/bid.js';

/** An order or a transfer. */
export interface Charge {
  /** Id of the program's token; null: the member, who has no limit. */
  readonly token: string | null;
  /** When it was requested, chain ms. */
  readonly atMs: number;
  /** Base units. */
  readonly cost: string;
  /** At most one charge of a group can come true, so only the largest counts. */
  readonly group?: string | undefined;
}

/**
 * The most that an order can cost. A buyer pays at most its price, and a seller who does not
 * deliver pays the retail price or a penalty below its price (settlement 2). Fees and the largest
 * fine for an inaccurate declaration (market-call 19) are added.
 */
export function computeCost(market: MarketConfig, order: Pick<Bid, 'energyWh' | 'price'>): bigint {
  if (order.energyWh === 0n) return 0n;
  const { retail, handlingFee, reward, rewardFactorPpm, greenFactorPpm } = market.params;
  const value = order.energyWh * largest(order.price, retail);
  const factor =
    rewardFactorPpm * largest(greenFactorPpm, PPM) * -market.params.coefficientFloorPpm;
  const fine = reward ? (value * factor) / PPM ** 3n : 0n;
  return value + fine + order.energyWh * wheelingOf(market) + handlingFee;
}

export function sumCharges(charges: readonly Charge[]): bigint {
  const groups = new Map<string | number, bigint>();
  for (const [index, { cost, group }] of charges.entries())
    groups.set(group ?? index, largest(groups.get(group ?? index) ?? 0n, BigInt(cost)));
  return [...groups.values()].reduce((sum, cost) => sum + cost, 0n);
}
