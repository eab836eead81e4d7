// Splits a statement's energy and money into the three stages of settlement: by contract, shared,
// and with the grid (settlement 12). The page, the CSV file and the web UI show these parts.
import { largest } from '../../../core/src/amount.js';
import { printFixed } from '../../../core/src/decimal.js';
import type { SharedAmounts } from '../../../core/src/shared.js';
import type { FigureTexts } from './figures.js';
import type { SharedTexts, Told } from './form.js';
import { digitsOf, rounded } from './numbers.js';

export const STAGES = ['contract', 'shared', 'grid'] as const;
export type Stage = (typeof STAGES)[number];
export const SIDES = ['bought', 'sold'] as const;
export type PartSide = (typeof SIDES)[number];

/** Decimal texts. The money does not include fees. */
export interface Part {
  readonly kwh: string;
  readonly money: string;
}
export type Parts = Readonly<Record<PartSide, Readonly<Record<Stage, Part>>>>;

const ENERGY_DECIMALS = 3;
const printKwh = (wh: bigint): string => printFixed(wh, ENERGY_DECIMALS);

/** A correction of an earlier span can make any amount negative. */
export const negate = (text: string): string =>
  text.startsWith('-') ? text.slice(1) : /[1-9]/.test(text) ? `-${text}` : text;

export const printShared = (amounts: SharedAmounts, moneyDecimals: number): SharedTexts => ({
  boughtKwh: printKwh(amounts.boughtWh),
  boughtMoney: printFixed(amounts.boughtMoney, moneyDecimals),
  soldKwh: printKwh(amounts.soldWh),
  soldMoney: printFixed(amounts.soldMoney, moneyDecimals),
  fees: printFixed(amounts.fees, moneyDecimals),
});

type Prices = Pick<Told, 'community' | 'markets'>;

/**
 * Running totals have the grid's money but not its energy. At one price the money gives the energy
 * exactly. Otherwise it is what neighbours leave of the metered energy.
 */
function computeGridWh({ community, markets }: Prices, of: FigureTexts) {
  const restInWh = digitsOf(of.importKwh) - digitsOf(of.boughtKwh);
  const restOutWh = digitsOf(of.exportKwh) - digitsOf(of.soldKwh);
  const [only] = markets.length === 1 ? markets : [];
  const divide = (money: string, price = ''): bigint | undefined => {
    const decimals = Number(community.moneyDecimals) - ENERGY_DECIMALS;
    const perWh = price === '' ? 0n : digitsOf(rounded(price, decimals));
    return perWh > 0n ? digitsOf(money) / perWh : undefined;
  };
  const inWh = divide(of.gridCharge, only?.retail) ?? largest(restInWh, restInWh - restOutWh);
  const outWh = divide(of.gridCredit, only?.feedIn) ?? largest(inWh, 0n) - restInWh + restOutWh;
  return { bought: largest(inWh, 0n), sold: largest(outWh, 0n) };
}

/** `of` and `shared` belong to the same row, or both to the whole span. */
export function splitFigures(prices: Prices, of: FigureTexts, shared: SharedTexts): Parts {
  const gridWh = computeGridWh(prices, of);
  const split = (side: PartSide, gridMoney: string): Parts[PartSide] => {
    const [kwh, money] = [`${side}Kwh`, `${side}Money`] as const;
    const contractMoney = digitsOf(of[money]) - digitsOf(shared[money]);
    return {
      contract: {
        kwh: printKwh(digitsOf(of[kwh]) - digitsOf(shared[kwh])),
        money: printFixed(contractMoney, Number(prices.community.moneyDecimals)),
      },
      shared: { kwh: shared[kwh], money: shared[money] },
      grid: { kwh: printKwh(gridWh[side]), money: gridMoney },
    };
  };
  return { bought: split('bought', of.gridCharge), sold: split('sold', of.gridCredit) };
}

/** undefined: the statement does not tell contracts from shared energy. */
export function splitRow(statement: Told, row: Told['rows'][number]): Parts | undefined {
  const shared = statement.shared?.rows.find(({ of }) => of === row.of);
  return shared && splitFigures(statement, row, shared);
}

export const splitSum = (statement: Told): Parts | undefined =>
  statement.shared && splitFigures(statement, statement.sum, statement.shared.sum);

/**
 * By how much both sides exceed the meter: energy that was bought by contract and not used is sold
 * again, and a seller buys what it did not deliver.
 */
export function computeResoldKwh({ importKwh }: FigureTexts, { bought }: Parts): string {
  const boughtWh = STAGES.reduce((sum, stage) => sum + digitsOf(bought[stage].kwh), 0n);
  return printKwh(largest(boughtWh - digitsOf(importKwh), 0n));
}
