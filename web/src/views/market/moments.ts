// The periods around now, each with its prices and the home's part in it. The market's figures and
// its chart are both drawn from this list.
import type { MyPeriod } from '../../../../client/src/my/my.js';
import type { ResultOf } from '../../../../rpc/src/client/typedClient.js';

/** Energies are positive if the home takes them, and negative if it gives them. */
export interface OwnPart {
  /** Contracts; after settlement, also what was shared. */
  readonly agreedWh: number;
  /** What the pool is expected to add. */
  readonly sharedWh: number;
  readonly gridWh: number;
  readonly isSettled: boolean;
}

/** Prices are base units per kWh. */
export interface Moment {
  readonly period: number;
  readonly startMs: number;
  readonly endMs: number;
  /** undefined: there are no contracts, or none yet. */
  readonly traded: number | undefined;
  /** undefined: there is no pool. */
  readonly shared: number | undefined;
  readonly retail: number;
  readonly feedIn: number;
  readonly own: OwnPart | undefined;
}

interface MomentSources {
  readonly prices: Pick<
    ResultOf<'market_prices'>,
    'from' | 'prices' | 'gridPrices' | 'sharingPrices'
  >;
  readonly periods: readonly MyPeriod[];
  readonly periodMs: number;
  readonly hasBids: boolean;
}

/** Less than this is shown as 0.00 kWh. */
export const VISIBLE_WH = 5;

function computeOwnPart(period: MyPeriod): OwnPart {
  const { expected, importWh, exportWh } = period;
  const agreedWh = Number(period.boughtWh) - Number(period.soldWh);
  const isSettled = period.money !== null;
  return {
    agreedWh,
    sharedWh: Number(expected?.sharedWh ?? 0),
    gridWh: isSettled
      ? Number(importWh) - Number(exportWh) - agreedWh
      : Number(expected?.gridWh ?? 0),
    isSettled,
  };
}

export function listMoments(sources: MomentSources): Moment[] {
  const { prices, periods, periodMs, hasBids } = sources;
  return prices.prices.map((traded, i) => {
    const period = Number(prices.from) + i;
    const hasBegun = ({ from }: { readonly from: string }): boolean => Number(from) <= period;
    const grid = prices.gridPrices.findLast(hasBegun);
    const shared = prices.sharingPrices.findLast(hasBegun)?.price ?? null;
    const own = periods.find(({ start }) => Number(start) === period * periodMs);
    return {
      period,
      startMs: period * periodMs,
      endMs: (period + 1) * periodMs,
      traded: hasBids && traded !== null ? Number(traded) : undefined,
      shared: shared === null ? undefined : Number(shared),
      retail: Number(grid?.retail),
      feedIn: Number(grid?.feedIn),
      own: own && computeOwnPart(own),
    };
  });
}

export type PriceName = 'traded' | 'shared' | 'retail' | 'feedIn';

/** The pool's price would mislead while the grid takes or gives most of the home's energy. */
export function chooseLeadingPrice({ traded, shared, own }: Moment): PriceName {
  if (traded !== undefined) return 'traded';
  const { sharedWh = 0, gridWh = 0 } = own ?? {};
  if (shared !== undefined && Math.abs(sharedWh) >= Math.abs(gridWh)) return 'shared';
  return gridWh < 0 ? 'feedIn' : 'retail';
}
