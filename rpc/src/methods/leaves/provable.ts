// Answers that follow from single leaves of the state (proven.ts): a page asks for proofs of these.
export const PROVABLE_METHODS = [
  'account_get',
  'account_orders',
  'account_duty',
  'meter_readings',
  'market_settlement',
  'contract_get',
] as const;
/** What a file with proofs calls itself (light-clients 4.4). */
export const EVIDENCE_FORM = 'busbar-proof/1';

export type ProvableMethod = (typeof PROVABLE_METHODS)[number];
