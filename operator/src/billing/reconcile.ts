// The other side of what homes got and paid, so that the books add up to zero (settlement 6.2). The
// lines of each home are kept apart on the chain: what neighbours paid has to be what neighbours
// got, or a home is missing or a node tells wrong.
import { added } from '../../../rpc/src/statement/compose.js';
import type { Sum } from '../../../rpc/src/statement/figures.js';
import { netOf } from '../../../core/src/totals.js';
import { type AuctionRule, hasTwoPrices } from '../../../market/src/neighbourhood/auction.js';
import type { Parameters } from '../connection/client.js';
import type { Books } from './collect.js';

export const COUNTERPARTS = {
  grid: 'the grid, for energy',
  fees: 'fees of grid and market',
  rewards: 'rewards, fines and lost bonds',
  reserve: 'the reserve',
} as const;
export type Counterpart = keyof typeof COUNTERPARTS;

export interface Reconciled {
  readonly homes: Sum;
  /** Income positive. */
  readonly counterparts: Readonly<Record<Counterpart, bigint>>;
  /** Of all homes and counterparts together. */
  readonly residue: bigint;
  /** Sold to neighbours less bought from them. */
  readonly residueWh: bigint;
}

export function reconcile(
  { members }: Books,
  { markets }: Pick<Parameters, 'markets'>,
): Reconciled {
  const homes = added(members.map(({ sum }) => sum));
  // What buyers pay there above what sellers get goes to the reserve.
  const withSurplus = markets.filter(({ params }) => hasTwoPrices(params.rule as AuctionRule));
  const inThose = members
    .flatMap((member) => member.markets)
    .filter(({ market }) => withSurplus.some(({ id }) => id === market));
  const { boughtMoney, soldMoney } = added(inThose.map(({ sum }) => sum));
  const counterparts = {
    grid: homes.gridCharge - homes.gridCredit,
    fees: homes.fees,
    rewards: homes.fine + homes.forfeited - homes.reward,
    reserve: homes.penalty - homes.penaltyShare + boughtMoney - soldMoney,
  };
  const residue = Object.values(counterparts).reduce((sum, one) => sum + one, netOf(homes));
  return { homes, counterparts, residue, residueWh: homes.soldWh - homes.boughtWh };
}
