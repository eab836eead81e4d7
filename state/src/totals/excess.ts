// The excess of a household's purchases and sales over its meter (settlement 12.8). With it, the
// running totals of any time span give the energy that was billed with the grid.
import { largest, least, MAX_AMOUNT } from '../../../core/src/amount.js';
import { type Excess, mapExcessFields, NO_EXCESS } from '../../../core/src/excess.js';
import { MARKET_PARAMS } from '../../../core/src/marketParams.js';
import { hasParam, type MarketConfig } from '../../../core/src/markets.js';
import type { Amounts } from '../../../core/src/totals.js';
import type { Ledger } from '../ledger/ledger.js';
import type { OrderKey } from '../schema.js';
import { TIE_POSITIONS } from '../ties/tables.js';
import { findPeriodVersion } from '../versions/versions.js';

interface PeriodChanges {
  /** With the parameters of the period. */
  readonly market: MarketConfig;
  readonly changes: Amounts;
}

/**
 * The excess in one change of the totals. Its grid money is of one period, and so is whole Wh at
 * that period's prices: the divisions leave no remainder.
 */
export function computeExcess(
  { chain, world }: Ledger,
  key: OrderKey,
  { market, changes }: PeriodChanges,
): Excess {
  // A vote can turn residual sharing on within the span of a bill, so periods without it count too.
  const isRecorded =
    hasParam(market.mechanism, 'residualSharing') &&
    findPeriodVersion(chain, market, key.period) >= MARKET_PARAMS.residualSharing.broughtBy;
  if (!isRecorded) return NO_EXCESS;
  const { retail, feedIn } = world.get(TIE_POSITIONS, key) ?? market.params;
  if (retail === 0n) return NO_EXCESS;
  const excessBoughtWh = changes.boughtWh + changes.gridCharge / retail - changes.importWh;
  // A grid that pays nothing takes whatever is left, so both sides have the same excess.
  const excessSoldWh =
    feedIn === 0n
      ? excessBoughtWh
      : changes.soldWh + changes.gridCredit / feedIn - changes.exportWh;
  return { excessBoughtWh, excessSoldWh };
}

/** Like all running totals, the excess stays at the end of its range (settlement 3.4). */
export const limitExcess = (of: Excess): Excess =>
  mapExcessFields((name) => largest(least(of[name], MAX_AMOUNT), -MAX_AMOUNT));
