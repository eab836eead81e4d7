// Movements are the journal entries that a statement lists one by one: top-ups, payouts and
// transfers (light-clients 4.7). The running totals include none of them.

export const MOVEMENT_TYPES: readonly unknown[] = ['issue', 'redeem', 'transfer'];

/** A transfer that names a period is the price difference of a resale, which the bills include. */
export const isMovement = (type: unknown, period: unknown): boolean =>
  MOVEMENT_TYPES.includes(type) && (type !== 'transfer' || String(period) === '0');
