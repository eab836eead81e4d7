// The names of the market mechanisms that a chain can run.

/** Mechanisms whose meters report to the chain, and which settle there. */
export const TRADING_MECHANISMS = [
  'call',
  'two-round',
  'uniform',
  'continuous',
  'neighbourhood',
  'reputation',
  'bilateral',
  'metered',
] as const;
export const CHAIN_MECHANISMS = [...TRADING_MECHANISMS, 'sharing'] as const;
export type Mechanism = (typeof CHAIN_MECHANISMS)[number];
