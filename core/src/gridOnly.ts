// "With the grid alone": what the energy that a meter counted in one delivery period would have
// come to without trade between neighbours. Totals, statements, homes, the page and the reports all
// compare against this one calculation (settlement 9).

/** The market parameters of one delivery period that the comparison depends on. */
export interface GridTerms {
  /** Price per kWh that the grid charges. */
  readonly retail: bigint;
  /** Price per kWh that the grid pays. */
  readonly feedIn: bigint;
}

/** What a meter counted in one delivery period. */
export interface PeriodEnergy {
  readonly importWh: bigint;
  readonly exportWh: bigint;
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
  const charge = energy.importWh * terms.retail;
  const credit = energy.exportWh * terms.feedIn;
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
