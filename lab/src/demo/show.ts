// Numbers of a run as people read them.
import { divHalfAway } from '../../../core/src/amount.js';
import { printFixed, printMinimal } from '../../../core/src/decimal.js';
import type { Writing } from '../../../client/src/agent/sentences.js';
import { timeOfDay } from '../../../operator/src/chainTime.js';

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

/** Formats money and prices with their currency, for sentences. */
export function createMoneyFormat({ priceDecimals, currency }: Writing) {
  const words = moneyWords(priceDecimals);
  return {
    amount: (money: bigint): string => `${words.currency(money)} ${currency}`,
    exact: (money: bigint): string => `${words.moneyMinimal(money)} ${currency}`,
    price: (value: bigint): string => `${words.price(value)} ${currency}/kWh`,
  };
}

/** Formats energy for an overview: with one decimal, or three if it is below 1 kWh. */
export const formatEnergy = (wh: bigint): string =>
  `${wh > 0n && wh < 1000n ? kWh(wh) : printFixed(divHalfAway(wh, 100n), 1)} kWh`;

/** Converts base units to a number for a chart. */
export const toUnits = (value: bigint, decimals: number): number => Number(value) / 10 ** decimals;

const MAX_LISTED_PERIODS = 3;

/** Names one or more periods by the times at which they start, which are given in order. */
export function describePeriods(startsMs: readonly number[]): string {
  const times = startsMs.map((ms) => timeOfDay(ms));
  if (times.length > MAX_LISTED_PERIODS)
    return `${times.length} periods between ${times[0]} and ${times.at(-1)} UTC`;
  return `the period${times.length === 1 ? '' : 's'} of ${times.join(', ')} UTC`;
}

/** Chain ms as date and time of day. */
export const dayTime = (ms: number): string =>
  new Date(ms).toISOString().slice(0, 16).replace('T', ' ');

export const percent = (part: bigint, whole: bigint): string =>
  whole === 0n ? '100.00' : printFixed((part * 10_000n) / whole, 2);
export const whole = (value: number): string => (Number.isNaN(value) ? '-' : value.toFixed(0));
