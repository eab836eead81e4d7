// What needs a person, and how long it has to be so before anybody is told. What passes by itself
// is no news, and what comes and goes is told once.

import { MINUTE_MS } from '../../core/src/time.js';
import type { ConditionName } from './events.js';

export interface Condition {
  /** In a subject, after the name of the home. */
  readonly title: string;
  /** Wall ms for which it holds before it is told. */
  readonly afterMs: number;
}

export const CONDITIONS: Readonly<Record<ConditionName, Condition>> = {
  // Whoever notes it has waited already: some meters tell every quarter of an hour.
  meterSilent: { title: 'Meter silent', afterMs: 0 },
  balanceLow: { title: 'Balance low', afterMs: 0 },
  bondAtRisk: { title: 'Bond at risk', afterMs: 0 },
  // Every outage, whatever its cause (trading/outage.ts).
  noNode: { title: 'Trading interrupted', afterMs: 10 * MINUTE_MS },
  twoHeaders: { title: 'Two versions of the chain', afterMs: 0 },
  // The home's only node may be catching up after a restore, which takes minutes.
  shorterChain: { title: 'Chain shorter than before', afterMs: 10 * MINUTE_MS },
  // A node that began from a snapshot fetches the older headers afterwards.
  unprovedHistory: { title: 'History not proved', afterMs: 60 * MINUTE_MS },
  wrongBill: { title: 'Wrong bill', afterMs: 0 },
  uncheckedBills: { title: 'Bills not checked', afterMs: 60 * MINUTE_MS },
  missingSignatures: { title: 'Signatures missing', afterMs: 60 * MINUTE_MS },
  wrongRoster: { title: 'Unfair draw of verifiers', afterMs: 0 },
  suspended: { title: 'Account suspended', afterMs: 0 },
  notices: { title: 'Notice about your account', afterMs: 0 },
};
export const CONDITION_NAMES = Object.keys(CONDITIONS) as readonly ConditionName[];

/** Why the condition `noNode` stands. */
export const OUTAGE_CAUSES = ['noNode', 'noBlocks', 'clock', 'other'] as const;
export type OutageCause = (typeof OUTAGE_CAUSES)[number];

/** Wall ms for which a condition has to be over before that is told. */
export const CALM_MS = 10 * MINUTE_MS;
