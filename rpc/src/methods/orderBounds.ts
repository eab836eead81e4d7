// Says which bound an order breaks. It names base units, because programs send those.
import type { Price } from '../../../core/src/amount.js';
import { printMinimal } from '../../../core/src/decimal.js';
import type { ErrorCode } from '../../../core/src/errors.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { checkPriceIn, MAX_RETAIL_MULTIPLE } from '../../../state/src/tx/standing.js';

interface RefusedOrder {
  readonly market: MarketConfig;
  readonly priceDecimals: number;
  readonly price: bigint;
  readonly energyWh: bigint;
  /** The most that the account's grid connection carries in a period. */
  readonly maxWh?: bigint;
}

function describePrice({ market, priceDecimals, price }: RefusedOrder): string {
  const { bounds, feedIn, retail, tick } = market.params;
  const [min, max] = bounds ? [feedIn, retail] : [0n, MAX_RETAIL_MULTIPLE * retail];
  const print = (units: bigint): string => printMinimal(units, priceDecimals);
  return (
    `the price is ${price} base units (${print(price)} per kWh), and must be from ${min} to ` +
    `${max} (${print(min)} to ${print(max)} per kWh) in steps of ${tick}`
  );
}

/** Undefined if the code is not about these bounds. */
export function describeBounds(code: ErrorCode, order: RefusedOrder): string | undefined {
  const { market, price, energyWh, maxWh } = order;
  const { minOrderWh } = market.params;
  if (code === 'DUST' && energyWh < minOrderWh)
    return `the order is for ${energyWh} Wh, and the minimum is ${minOrderWh} Wh`;
  if (code === 'QUANTITY_LIMIT' && maxWh !== undefined && energyWh > maxWh)
    return `the order is for ${energyWh} Wh, and the grid connection carries ${maxWh} Wh a period`;
  const isOutside = code === 'PRICE_BOUNDS' && checkPriceIn(market, price as Price) !== undefined;
  return isOutside ? describePrice(order) : undefined;
}
