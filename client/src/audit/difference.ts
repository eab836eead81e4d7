// What the audit of a household's bills reports (light-clients 5).

/** The unit of each thing that can differ. Money is in base units, and a price per kWh. */
export const SUBJECTS = {
  importWh: 'energy',
  exportWh: 'energy',
  tradedWh: 'energy',
  shortfallWh: 'energy',
  price: 'price',
  gridCharge: 'money',
  gridCredit: 'money',
  energyMoney: 'money',
  fees: 'money',
  penalty: 'money',
  reward: 'money',
  forfeited: 'money',
  totalImportWh: 'energy',
  totalExportWh: 'energy',
  totals: 'money',
  balance: 'money',
  pooledWh: 'energy',
  sharedWh: 'energy',
  bidWh: 'energy',
  poolWh: 'energy',
  clearedWh: 'energy',
  clearedMoney: 'money',
  verifiers: 'count',
  malformed: 'count',
  terms: 'count',
  checkpoint: 'count',
  shortNotice: 'count',
} as const;
export type Subject = keyof typeof SUBJECTS;

export interface PeriodRef {
  readonly market: string;
  readonly period: bigint;
}

export interface Difference {
  readonly subject: Subject;
  /** The right value, or the limit that `found` passes. */
  readonly expected: bigint;
  readonly found: bigint;
  readonly isLimit?: true;
  /** The start of the delivery period, in chain ms. */
  readonly startMs?: bigint;
  /** `expected` follows from what the home noted, and not from signed data alone. */
  readonly isByOwnNotes?: true;
}

/** A change of a bill or a balance that is no alarm, but that the owner should know of. */
export type Notice =
  | { readonly kind: 'corrected'; readonly startMs: bigint; readonly amount: bigint }
  | {
      readonly kind: 'overruled';
      readonly startMs: bigint;
      readonly ownWh: bigint;
      readonly billedWh: bigint;
    }
  | {
      readonly kind: 'gap' | 'redeem' | 'transfer' | 'forfeit' | 'handling';
      readonly amount: bigint;
    }
  /** The balance is short by this amount, which an omission may explain. */
  | { readonly kind: 'unexplained'; readonly amount: bigint }
  /**
   * No node has the changes since the last step, in which the balance moved by this amount.
   * `withheld`: the centre has to keep them.
   */
  | { readonly kind: 'reopened' | 'withheld'; readonly sinceMs: bigint; readonly amount: bigint }
  /** The records or blocks of this time expired before the home could read them. */
  | {
      readonly kind: 'expired';
      readonly sinceMs: bigint;
      readonly untilMs: bigint;
      readonly amount: bigint;
    };

/** Why a check could not be made. */
export type Omission =
  /** The home did not sign both readings of the period, or the bill uses an estimate. */
  | 'meter'
  /** Another program or an aggregator placed the order, or it bought a resold contract. */
  | 'order'
  /** A period was unwound after a fault of the chain. */
  | 'unwound'
  /** The node does not list the account's events, so the balance was not reconciled. */
  | 'events'
  /** Money moved for a period from before the audit began, or whose record is gone. */
  | 'earlier'
  /** The tally has no items, or says that the home's share was not the plain pro rata share. */
  | 'share';

export interface Report {
  readonly differences: readonly Difference[];
  readonly notices: readonly Notice[];
  readonly omissions: readonly Omission[];
}

export const joinReports = (parts: readonly Partial<Report>[]): Report => ({
  differences: parts.flatMap(({ differences = [] }) => differences),
  notices: parts.flatMap(({ notices = [] }) => notices),
  omissions: parts.flatMap(({ omissions = [] }) => omissions),
});

export const compareExactly = (subject: Subject, expected: bigint, found: bigint): Difference[] =>
  expected === found ? [] : [{ subject, expected, found }];

export const compareWithLimit = (subject: Subject, limit: bigint, found: bigint): Difference[] =>
  found <= limit ? [] : [{ subject, expected: limit, found, isLimit: true }];
