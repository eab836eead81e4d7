// The figures of a statement that become lines of an invoice.

/** Figures of a statement: whether the member pays them, and the energy that they are for. */
export const SETTLED = {
  boughtMoney: { sign: 1n, energy: 'boughtKwh' },
  gridCharge: { sign: 1n, energy: 'gridImportKwh' },
  soldMoney: { sign: -1n, energy: 'soldKwh' },
  gridCredit: { sign: -1n, energy: 'gridExportKwh' },
  fees: { sign: 1n, energy: undefined },
  penalties: { sign: 1n, energy: undefined },
  rewards: { sign: -1n, energy: undefined },
} as const;
export type Settled = keyof typeof SETTLED;
