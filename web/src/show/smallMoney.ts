// Bonds and forfeits can be less than a cent, and must not read as nothing.
import { MONEY_MORE } from '../../../core/src/decimal.js';
import { money, unit } from './numbers.js';

/** Formats base units that are not negative with two decimals, or two significant digits. */
export function formatSmallMoney(units: bigint | string): string {
  const decimals = unit.value.priceDecimals + MONEY_MORE;
  const needed = Math.min(decimals, decimals - String(units).length + 2);
  return money(units, BigInt(units) === 0n ? 2 : Math.max(2, needed));
}
