// Splits a statement's energy and money into the three stages of settlement: by contract, shared,
// and with the grid (settlement 12). The page, the CSV file and the web UI show these parts.
import { largest, least } from '../../../core/src/amount.js';
import { printFixed } from '../../../core/src/decimal.js';
import {
  computeGridEnergy,
  computeNeighbourEnergy,
  type Excess,
  type TradedEnergy,
} from '../../../core/src/excess.js';
import type { SharedAmounts } from '../../../core/src/shared.js';
import type { FigureTexts } from './figures.js';
import type { SharedTexts, Told } from './form.js';
import { digitsOf } from './numbers.js';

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

/** The difference of two `sharedTotal` events. */
export type SharedSum = SharedAmounts & Excess;

export const printShared = (amounts: SharedSum, moneyDecimals: number): SharedTexts => ({
  boughtKwh: printKwh(amounts.boughtWh),
  boughtMoney: printFixed(amounts.boughtMoney, moneyDecimals),
  soldKwh: printKwh(amounts.soldWh),
  soldMoney: printFixed(amounts.soldMoney, moneyDecimals),
  fees: printFixed(amounts.fees, moneyDecimals),
  excessBoughtKwh: printKwh(amounts.excessBoughtWh),
  excessSoldKwh: printKwh(amounts.excessSoldWh),
});

/** The energy of a row or of the whole span, with the excess that belongs to it. */
export const readEnergy = (of: FigureTexts, shared: SharedTexts | undefined): TradedEnergy => ({
  importWh: digitsOf(of.importKwh),
  exportWh: digitsOf(of.exportKwh),
  boughtWh: digitsOf(of.boughtKwh),
  soldWh: digitsOf(of.soldKwh),
  excessBoughtWh: digitsOf(shared?.excessBoughtKwh ?? '0'),
  excessSoldWh: digitsOf(shared?.excessSoldKwh ?? '0'),
});

export const findSharedRow = (
  { shared }: Told,
  row: { readonly of: string },
): SharedTexts | undefined => shared?.rows.find(({ of }) => of === row.of);

/** The figures with only the trades that the meter counted, where the statement tells them. */
export function limitToMeter<T extends FigureTexts>(of: T, shared: SharedTexts | undefined): T {
  if (shared === undefined) return of;
  const { importWh, exportWh } = computeNeighbourEnergy(readEnergy(of, shared));
  return { ...of, boughtKwh: printKwh(importWh), soldKwh: printKwh(exportWh) };
}

/** `of` and `shared` belong to the same row, or both to the whole span. */
export function splitFigures(
  { community }: Pick<Told, 'community'>,
  of: FigureTexts,
  shared: SharedTexts,
): Parts {
  const grid = computeGridEnergy(readEnergy(of, shared));
  const gridWh = { bought: grid.importWh, sold: grid.exportWh };
  const split = (side: PartSide, gridMoney: string): Parts[PartSide] => {
    const [kwh, money] = [`${side}Kwh`, `${side}Money`] as const;
    const contractMoney = digitsOf(of[money]) - digitsOf(shared[money]);
    return {
      contract: {
        kwh: printKwh(digitsOf(of[kwh]) - digitsOf(shared[kwh])),
        money: printFixed(contractMoney, Number(community.moneyDecimals)),
      },
      shared: { kwh: shared[kwh], money: shared[money] },
      grid: { kwh: printKwh(gridWh[side]), money: gridMoney },
    };
  };
  return { bought: split('bought', of.gridCharge), sold: split('sold', of.gridCredit) };
}

/** undefined: the statement does not tell contracts from shared energy. */
export function splitRow(statement: Told, row: Told['rows'][number]): Parts | undefined {
  const shared = findSharedRow(statement, row);
  return shared && splitFigures(statement, row, shared);
}

export const splitSum = (statement: Told): Parts | undefined =>
  statement.shared && splitFigures(statement, statement.sum, statement.shared.sum);

/**
 * By how much both sides exceed the meter: energy that was bought by contract and not used is sold
 * again, and a seller buys what it did not deliver.
 */
export function computeResoldKwh({ shared }: Told): string {
  const { excessBoughtKwh = '0', excessSoldKwh = '0' } = shared?.sum ?? {};
  return printKwh(largest(least(digitsOf(excessBoughtKwh), digitsOf(excessSoldKwh)), 0n));
}
