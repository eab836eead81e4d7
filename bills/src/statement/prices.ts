// Prices a statement's energy again (light-clients 5.5). Its running totals prove only sums, which
// fix the grid's bill while a market has had one pair of grid prices.
import type { NamedLine } from '../../../core/src/line.js';
import { largest } from '../../../core/src/amount.js';
import { MONEY_MORE, parseDecimal, printFixed } from '../../../core/src/decimal.js';
import type { Amounts } from '../../../core/src/totals.js';
import { type Marks, numberOf, sumBetween } from './compose.js';
import type { Fault, Statement } from './form.js';

export interface GridPrices {
  readonly retail: bigint;
  readonly feedIn: bigint;
  /** A buyer forfeits what it has bought and not used (market-call 15). */
  readonly paysByContract: boolean;
}

/**
 * Netting and corrections add the same energy to both directions, so the grid's energy, drawn less
 * fed, is what the meter counted less what was traded. Returns the nearest right charge.
 */
export function computeGridCharge(sum: Amounts, prices: GridPrices): bigint {
  const { retail, feedIn, paysByContract } = prices;
  const restWh = sum.importWh - sum.boughtWh - sum.exportWh + sum.soldWh;
  const mostFedWh = feedIn === 0n ? sum.exportWh + sum.boughtWh : sum.gridCredit / feedIn;
  const mostWh = restWh + mostFedWh + (paysByContract ? largest(sum.boughtWh, 0n) : 0n);
  return sum.gridCharge > mostWh * retail ? mostWh * retail : sum.gridCharge;
}

/** Forfeited or unpaid energy is in no sum. A correction can change that of earlier periods. */
export const hidesEnergy = ({ paysByContract, feedIn }: GridPrices): boolean =>
  paysByContract || feedIn === 0n;

const countCorrections = (older: NamedLine | undefined, newer: NamedLine | undefined): bigint =>
  numberOf(newer) - numberOf(older) - sumBetween(older, newer).periods;

export interface Recomputed {
  readonly faults: readonly Fault[];
  /** Markets whose grid prices have changed or vary by the time of day, or are not proved. */
  readonly unpriced: readonly string[];
}

/** `contractMarkets` is from the genesis file; without one, the prices are not proved. */
export function checkPrices(
  {
    markets,
    community,
    corrections = [],
  }: Pick<Statement, 'markets' | 'community' | 'corrections'>,
  marks: readonly Marks[],
  contractMarkets: ReadonlyMap<string, boolean> | undefined,
): Recomputed {
  const moneyDecimals = Number(community.moneyDecimals);
  const parse = (text: string): bigint =>
    parseDecimal(text, { field: 'markets', decimals: moneyDecimals - MONEY_MORE, signed: true });
  const faults: Fault[] = [];
  const unpriced: string[] = [];
  for (const { market: id, lines } of marks) {
    if (lines.at(-1) === undefined) continue;
    const { retail = '', feedIn = '' } = markets.find((one) => one.id === id) ?? {};
    const paysByContract = contractMarkets?.get(id);
    // The correction of a long gap can have the prices of a market that the home has left.
    const hasOtherPrices = corrections.length > 0 && contractMarkets?.size !== 1;
    if (paysByContract === undefined || hasOtherPrices || retail === '' || feedIn === '') {
      unpriced.push(id);
      continue;
    }
    const sum = sumBetween(lines[0], lines.at(-1));
    const prices = { retail: parse(retail), feedIn: parse(feedIn), paysByContract };
    const charge = computeGridCharge(sum, prices);
    if (charge === sum.gridCharge) continue;
    if (hidesEnergy(prices) && countCorrections(lines[0], lines.at(-1)) > 0n) {
      unpriced.push(id);
      continue;
    }
    // No charge is low enough if the grid has paid for less energy than it took.
    const isUnderpaid = charge < 0n && sum.gridCharge === 0n;
    const field = isUnderpaid ? 'gridCredit' : 'gridCharge';
    const limit = isUnderpaid ? sum.gridCredit - (charge / prices.retail) * prices.feedIn : charge;
    const bound = `at ${isUnderpaid ? 'least' : 'most'} ${printFixed(limit, moneyDecimals)}`;
    const proved = `energy for ${bound} at the grid prices of market ${id}`;
    faults.push({ field, says: printFixed(sum[field], moneyDecimals), proved });
  }
  return { faults, unpriced };
}
