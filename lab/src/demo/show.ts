// Numbers of a run as people read them.
import { divHalfAway } from '../../../core/src/amount.js';
import { printFixed, printMinimal } from '../../../core/src/decimal.js';

/** Wh as kWh. */
export const kWh = (wh: bigint): string => printFixed(wh, 3);
export const kWhMinimal = (wh: bigint): string => printMinimal(wh, 3);
/** Words for money of a chain whose prices have so many decimals; money has three more. */
export function moneyWords(priceDecimals: number) {
  const decimals = priceDecimals + 3;
  return {
    /** Base units as currency, two decimals, half away from zero. */
    currency: (money: bigint): string =>
      printFixed(divHalfAway(money, 10n ** BigInt(decimals - 2)), 2),
    moneyMinimal: (money: bigint): string => printMinimal(money, decimals),
    price: (value: bigint): string => printFixed(value, priceDecimals),
  };
}

/** Chain ms as date and time of day. */
export const dayTime = (ms: number): string =>
  new Date(ms).toISOString().slice(0, 16).replace('T', ' ');

export const percent = (part: bigint, whole: bigint): string =>
  whole === 0n ? '100.00' : printFixed((part * 10_000n) / whole, 2);
export const whole = (value: number): string => (Number.isNaN(value) ? '-' : value.toFixed(0));
