// The other side of what homes got and paid, so that the books add up to zero (settlement 6.2). The
// lines of each home are kept apart on the chain: what neighbours paid has to be what neighbours
// got, or a home is missing or a node tells wrong.
import { added } from '../../../bills/src/statement/compose.js';
import type { Sum } from '../../../bills/src/statement/figures.js';
import { sumTieAmounts, type TieSum } from '../../../core/src/tieTotals.js';
import { netOf } from '../../../core/src/totals.js';
import { type AuctionRule, hasTwoPrices } from '../../../market/src/neighbourhood/auction.js';
import type { Parameters } from '../../../operator/src/connection/client.js';
import { type Books, listMemberTies } from './collect.js';

export const COUNTERPARTS = {
  grid: 'the grid, for energy',
  fees: 'fees of grid and market',
  rewards: 'rewards, fines and lost bonds',
  reserve: 'the reserve',
} as const;
export type Counterpart = keyof typeof COUNTERPARTS;

export interface TieBooks extends TieSum {
  readonly account: string;
  /** What its account got from the homes, less what it paid them. */
  readonly income: bigint;
  /** Today's; positive: this region owes the other. */
  readonly balance: bigint;
}

export interface Reconciled {
  readonly homes: Sum;
  /** Income positive. */
  readonly counterparts: Readonly<Record<Counterpart, bigint>>;
  /** Further counterparts: the accounts of ties. */
  readonly ties: readonly TieBooks[];
  /** Of all homes and counterparts together. */
  readonly residue: bigint;
  /** Sold to neighbours less bought from them. */
  readonly residueWh: bigint;
}

function sumTies({ members, ties }: Books): readonly TieBooks[] {
  const all = members.flatMap(listMemberTies);
  return ties.map(({ market, tie, account, balance }) => {
    const sum = sumTieAmounts(all.filter((one) => one.market === market && one.tie === tie));
    const income = sum.boughtMoney - sum.soldMoney;
    return { market, tie, account, ...sum, income, balance: BigInt(balance) };
  });
}

export function reconcile(books: Books, { markets }: Pick<Parameters, 'markets'>): Reconciled {
  const { members } = books;
  const ties = sumTies(books);
  const homes = added(members.map(({ sum }) => sum));
  // What buyers pay there above what sellers get goes to the reserve.
  const withSurplus = markets.filter(({ params }) => hasTwoPrices(params.rule as AuctionRule));
  const inThose = members
    .flatMap((member) => member.markets)
    .filter(({ market }) => withSurplus.some(({ id }) => id === market));
  const { boughtMoney, soldMoney } = added(inThose.map(({ sum }) => sum));
  const tied = sumTieAmounts(inThose.flatMap((one) => one.ties));
  const surplus = boughtMoney - tied.boughtMoney - (soldMoney - tied.soldMoney);
  const counterparts = {
    grid: homes.gridCharge - homes.gridCredit,
    fees: homes.fees,
    rewards: homes.fine + homes.forfeited - homes.reward,
    reserve: homes.penalty - homes.penaltyShare + surplus,
  };
  const incomes = [...Object.values(counterparts), ...ties.map(({ income }) => income)];
  const residue = incomes.reduce((sum, one) => sum + one, netOf(homes));
  const overTies = sumTieAmounts(ties);
  const residueWh = homes.soldWh - overTies.soldWh - (homes.boughtWh - overTies.boughtWh);
  return { homes, counterparts, ties, residue, residueWh };
}
