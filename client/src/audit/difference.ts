// What the audit of a household's bills reports (light-clients 5).
import type { Notice } from '../notices/notices.js';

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
  locked: 'money',
  arrears: 'money',
  owed: 'money',
  transferred: 'money',
  paidForEnergy: 'money',
  corrected: 'money',
  arrearsPaid: 'money',
  debited: 'money',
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

/** Why a check could not be made. */
export type Omission =
  /** The home did not sign both readings of the period, or the bill uses an estimate. */
  | 'meter'
  /** No node has shown who signed the order, or it bought a resold contract. */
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
