// Whether, how much and at what price a battery may sell to neighbours without a bid (decision
// 0054). The plan (battery.ts) then decides whether such a sale pays.
import { largest, least, magnitude } from '../../../../core/src/amount.js';
import type { MarketConfig } from '../../../../core/src/markets.js';
import { hasPool } from '../../../../core/src/mechanismTraits.js';
import type { Terms } from '../terms.js';
import { type Battery, storedOf } from './battery.js';
import { energyOf, type Sale, type Slot, within } from './slot.js';
import type { PoolEstimate } from '../pool.js';

/** Why a battery sells nothing to neighbours although its owner allows it. */
export type SaleObstacle = 'modes' | 'market' | 'limit' | 'paused';

export function findSaleObstacle(
  battery: Battery,
  market: MarketConfig,
  { paused, sellFrom }: Terms,
): SaleObstacle | undefined {
  if (battery.modes !== undefined) return 'modes';
  if (!hasPool(market)) return 'market';
  if (paused) return 'paused';
  return sellFrom !== undefined && sellFrom > market.params.price ? 'limit' : undefined;
}

/** Where neighbours would take less of an export than this, the battery offers none. */
const MIN_SHARE = 0.6;

/** What neighbours do not take goes to the grid, so the expected price lies between the two. */
export function priceDemand(
  { share, wh }: PoolEstimate,
  { params }: MarketConfig,
): Sale | undefined {
  if (share < MIN_SHARE) return undefined;
  const premium = BigInt(Math.round(share * Number(params.price - params.feedIn)));
  return { wh: BigInt(Math.round(wh)), price: params.feedIn + premium };
}

/** The home's needs are assumed to be higher, and its surplus lower, by at least this much. */
const CAUTION_PERCENT = 30n;

/**
 * Limits the sales to the charge that the home can spare on a worse day than the forecast. A kWh
 * that is bought back at the retail price loses about twice what its sale has gained.
 */
export function limitSales(
  battery: Battery & { readonly storedWh: bigint },
  slots: readonly Slot[],
): readonly Slot[] {
  if (battery.sellsToNeighbours !== true) return slots;
  const usable = { leastWh: battery.reserveWh, mostWh: battery.capacityWh };
  const computeChangeWh = ({ lengthMs }: Slot, houseWh: bigint): bigint => {
    const mostWh = energyOf(battery.mostW, lengthMs);
    return storedOf(battery, within(-houseWh, { leastWh: -mostWh, mostWh }));
  };
  let neededWh = battery.reserveWh;
  const neededAfter = slots.toReversed().map((slot) => {
    const afterWh = neededWh;
    const marginWh = largest(
      slot.marginWh ?? 0n,
      (magnitude(slot.houseWh) * CAUTION_PERCENT) / 100n,
    );
    neededWh = within(neededWh - computeChangeWh(slot, slot.houseWh + marginWh), usable);
    return afterWh;
  });
  let { storedWh } = battery;
  return slots.map((slot, i) => {
    storedWh = within(storedWh + computeChangeWh(slot, slot.houseWh), usable);
    const spareWh = storedWh - (neededAfter[slots.length - 1 - i] as bigint);
    // While the roof has a surplus, so have the neighbours' roofs.
    if (slot.sale === undefined || slot.houseWh < 0n || spareWh <= 0n)
      return { ...slot, sale: undefined };
    const wh = least(slot.sale.wh, spareWh);
    storedWh -= wh;
    return { ...slot, sale: { wh, price: slot.sale.price } };
  });
}
