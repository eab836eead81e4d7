// "With the grid alone": what the energy that a meter counted in one delivery period would have
// come to without trade between neighbours. Totals, statements, homes, the page and the reports all
// compare against this one calculation (settlement 9).
import { least } from './amount.js';
import { hasPool } from './mechanismTraits.js';

/** The market parameters of one delivery period that the comparison depends on. */
export interface GridTerms {
  /** Price per kWh that the grid charges. */
  readonly retail: bigint;
  /** Price per kWh that the grid pays. */
  readonly feedIn: bigint;
  /** The grid bills only the difference of import and export. Absent: each direction in full. */
  readonly isNetted?: boolean;
}

interface Market {
  readonly mechanism: string;
  readonly params: { readonly retail: bigint; readonly feedIn: bigint; readonly netting: boolean };
}

/** Whether a market nets import against export. Only a market with a pool does. */
export const hasNetting = (market: {
  readonly mechanism: string;
  readonly params: { readonly netting?: unknown };
}): boolean => hasPool(market) && market.params.netting !== false;

/** Extracts the grid's terms from a market that has the parameters of one delivery period. */
export const extractGridTerms = (market: Market): GridTerms => ({
  retail: market.params.retail,
  feedIn: market.params.feedIn,
  isNetted: hasNetting(market),
});

/** What a meter counted in one delivery period. */
export interface PeriodEnergy {
  readonly importWh: bigint;
  readonly exportWh: bigint;
}

/** Returns the energy that is shared and billed: with netting, the difference alone. */
export function applyNetting(energy: PeriodEnergy, isNetted: boolean): PeriodEnergy {
  const offsetWh = isNetted ? least(energy.importWh, energy.exportWh) : 0n;
  return { importWh: energy.importWh - offsetWh, exportWh: energy.exportWh - offsetWh };
}

/** Amounts in base units of money. */
export interface GridOnly {
  /** What the grid would have charged for the import. */
  readonly charge: bigint;
  /** What the grid would have paid for the export. */
  readonly credit: bigint;
  /** Credit less charge: positive where the home receives money. A cost is its negation. */
  readonly income: bigint;
}

/**
 * Computes one period. `terms` must be those of that period (`marketOf` with the period), and a
 * longer span is the sum of its periods: prices differ between periods.
 */
export function computeGridOnly(terms: GridTerms, energy: PeriodEnergy): GridOnly {
  const { importWh, exportWh } = applyNetting(energy, terms.isNetted === true);
  const charge = importWh * terms.retail;
  const credit = exportWh * terms.feedIn;
  return { charge, credit, income: credit - charge };
}

/** What a meter counted in consecutive delivery periods, one entry per period. */
export interface EnergySeries {
  readonly importWh: readonly bigint[];
  readonly exportWh: readonly bigint[];
}

/** Sums the income of consecutive periods. `findTerms` gives the terms of each by its index. */
export function sumGridOnlyIncome(
  series: EnergySeries,
  findTerms: (index: number) => GridTerms,
): bigint {
  return series.importWh.reduce((sum, importWh, index) => {
    const exportWh = series.exportWh[index] ?? 0n;
    return sum + computeGridOnly(findTerms(index), { importWh, exportWh }).income;
  }, 0n);
}
