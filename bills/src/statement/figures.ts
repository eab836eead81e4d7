// What a span of time came to for a home, under the names and in the units of a statement: the
// difference of two lines with its running totals (settlement 9).
import { printFixed } from '../../../core/src/decimal.js';
import { type Amounts, gridOnlyOf, netOf } from '../../../core/src/totals.js';

/** With the number of settled periods. */
export type Sum = Amounts & { readonly periods: bigint };

type Unit = 'count' | 'energy' | 'money';
interface FigureOf {
  readonly unit: Unit;
  readonly of: (sum: Sum) => bigint;
}
const figure =
  (unit: Unit) =>
  (of: FigureOf['of']): FigureOf => ({ unit, of });
const energy = figure('energy');
const money = figure('money');

/** Money in `total`, `gridOnly` and `saved` is positive where the home gets it. */
export const FIGURES = {
  periods: figure('count')((of) => of.periods),
  importKwh: energy((of) => of.importWh),
  exportKwh: energy((of) => of.exportWh),
  boughtKwh: energy((of) => of.boughtWh),
  soldKwh: energy((of) => of.soldWh),
  boughtMoney: money((of) => of.boughtMoney),
  soldMoney: money((of) => of.soldMoney),
  gridCharge: money((of) => of.gridCharge),
  gridCredit: money((of) => of.gridCredit),
  rewards: money((of) => of.reward + of.penaltyShare),
  fees: money((of) => of.fees),
  penalties: money((of) => of.fine + of.penalty + of.forfeited),
  total: money(netOf),
  gridOnly: money(gridOnlyOf),
  saved: money((of) => netOf(of) - gridOnlyOf(of)),
} as const satisfies Record<string, FigureOf>;
export type FigureName = keyof typeof FIGURES;
export const FIGURE_NAMES = Object.keys(FIGURES) as readonly FigureName[];

/** Text of each, as files have it. */
export type FigureTexts = Readonly<Record<FigureName, string>>;

const ENERGY_DECIMALS = 3;
export const decimalsOf = (name: FigureName, moneyDecimals: number): number => {
  const { unit } = FIGURES[name];
  return unit === 'money' ? moneyDecimals : unit === 'energy' ? ENERGY_DECIMALS : 0;
};

/** kWh and currency, with all their decimals. */
export const figureTexts = (sum: Sum, moneyDecimals: number): FigureTexts =>
  Object.fromEntries(
    FIGURE_NAMES.map((name) => [
      name,
      printFixed(FIGURES[name].of(sum), decimalsOf(name, moneyDecimals)),
    ]),
  ) as FigureTexts;
