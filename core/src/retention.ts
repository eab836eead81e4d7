// Which retention periods a chain may have (retention 1).
import type { MarketConfig } from './markets.js';
import { hasTrait } from './mechanismTraits.js';
import { CONSENSUS_RANGES } from './params.js';

/** 0 days: for good. */
export interface RetentionPeriods {
  readonly centreDays: number;
  readonly nodeDays: number;
}

/** What `busbar setup` writes. */
export const SETUP_RETENTION: RetentionPeriods = { centreDays: 400, nodeDays: 45 };

export const RETENTION_RULE =
  "must not be below a market's correctionDays, and no node may keep blocks longer than a centre";

export function isRetentionValid(
  { centreDays, nodeDays }: RetentionPeriods,
  markets: readonly MarketConfig[],
): boolean {
  if (nodeDays === 0) return centreDays === 0;
  const { max } = CONSENSUS_RANGES.centreRetentionDays;
  const fits = ({ mechanism, params }: MarketConfig): boolean =>
    hasTrait(mechanism, 'publishesBooks') || params.correctionDays <= nodeDays;
  return centreDays <= max && nodeDays <= (centreDays || max) && markets.every(fits);
}

/** The days of a node with these roles. A standby keeps as much as the centre. */
export const chooseRetentionDays = (periods: RetentionPeriods, roles: readonly string[]): number =>
  roles.includes('centre') || roles.includes('standby') ? periods.centreDays : periods.nodeDays;

/** Days after a vote on retention in which no node deletes blocks, so that it can be undone. */
export const RETENTION_VOTE_DAYS = 7;
/** A gap of more days between two blocks does not count towards the age of earlier blocks. */
export const RETENTION_JUMP_DAYS = 2;
