// The running totals of a home, like the registers of its meter (settlement 9): what they count,
// and what lies between two of their lines. Who adds to them: state/src/totals.

/** In the order of the line; energy in Wh, money in base units. */
export const TOTAL_FIELDS = {
  importWh: 'metered import',
  exportWh: 'metered export',
  soldWh: 'energy sold to neighbours',
  boughtWh: 'energy bought from neighbours',
  soldMoney: 'money received from neighbours',
  boughtMoney: 'money paid to neighbours',
  gridCharge: 'money paid for energy from the grid',
  gridCredit: 'money received for energy exported to the grid',
  reward: 'rewards and subsidies',
  fine: 'fines for inaccurate forecasts',
  penalty: 'penalties paid',
  penaltyShare: "share received of other accounts' penalties",
  fees: 'grid and market fees',
  forfeited: 'forfeited bonds of sealed bids that were not revealed',
  gridOnlyCharge: 'what the grid would have charged without local trading',
  gridOnlyCredit: 'what the grid would have paid without local trading',
} as const;
export type TotalField = keyof typeof TOTAL_FIELDS;
export const TOTAL_NAMES = Object.keys(TOTAL_FIELDS) as readonly TotalField[];

/** What corrections took back of a field: so no field ever falls. */
export const backOf = (name: TotalField): BackField => `${name}Back`;
export type BackField = `${TotalField}Back`;

/** One amount for each field. */
export type Amounts = { readonly [F in TotalField]: bigint };
/** A total line as far as sums go: what was added in all, and what was taken back of it. */
export type Totals = Amounts & { readonly [F in BackField]: bigint };

/** Written out, because settlement makes several for each home. */
export const amountsBy = (amountOf: (name: TotalField) => bigint): Amounts => ({
  importWh: amountOf('importWh'),
  exportWh: amountOf('exportWh'),
  soldWh: amountOf('soldWh'),
  boughtWh: amountOf('boughtWh'),
  soldMoney: amountOf('soldMoney'),
  boughtMoney: amountOf('boughtMoney'),
  gridCharge: amountOf('gridCharge'),
  gridCredit: amountOf('gridCredit'),
  reward: amountOf('reward'),
  fine: amountOf('fine'),
  penalty: amountOf('penalty'),
  penaltyShare: amountOf('penaltyShare'),
  fees: amountOf('fees'),
  forfeited: amountOf('forfeited'),
  gridOnlyCharge: amountOf('gridOnlyCharge'),
  gridOnlyCredit: amountOf('gridOnlyCredit'),
});

/** What came to a home between two of its lines; without an older one, since its first period. */
export const between = (newer: Totals, older?: Totals): Amounts =>
  amountsBy((name) => {
    const back = backOf(name);
    return newer[name] - newer[back] - (older === undefined ? 0n : older[name] - older[back]);
  });

const GOT = ['soldMoney', 'gridCredit', 'reward', 'penaltyShare'] as const;
const PAID = ['boughtMoney', 'gridCharge', 'fine', 'penalty', 'fees', 'forfeited'] as const;

/** All of that money, income positive. */
export const netOf = (amounts: Amounts): bigint =>
  GOT.reduce((sum, name) => sum + amounts[name], 0n) -
  PAID.reduce((sum, name) => sum + amounts[name], 0n);

/** What the same registers would have come to with the grid alone, income positive. */
export const gridOnlyOf = ({ gridOnlyCredit, gridOnlyCharge }: Amounts): bigint =>
  gridOnlyCredit - gridOnlyCharge;
