// Verifies that every cent which leaves a household is explained (light-clients 5.3). This file has
// the rule for each reason of a debit, and every condition for an alarm. It fetches nothing: its
// arguments are proved leaves, the home's books, and what the household has signed.
import { largest } from '../../../core/src/amount.js';
import type { EntryType } from '../../../state/src/ledger/ledger.js';
import type { NoticeKind } from '../notices/notices.js';
import type { Allowance } from './allowance.js';
import { compareExactly, compareWithLimit, type Difference, type Subject } from './difference.js';
import type { Figures } from './figures.js';

export type Rule =
  /** The household has signed it, or the home has recomputed it: a debit above `limit` is wrong. */
  | { readonly by: 'signed' | 'recomputed'; readonly limit: keyof Allowance; readonly as: Subject }
  /** Only the operator answers for it, so it stands as a notice. */
  | { readonly by: 'operator'; readonly notice: NoticeKind };

const signed = (limit: keyof Allowance, as: Subject): Rule => ({ by: 'signed', limit, as });
const recomputed = (limit: keyof Allowance, as: Subject): Rule => ({ by: 'recomputed', limit, as });
const LOCK = signed('locks', 'locked');
const NEVER_A_DEBIT = recomputed('nothing', 'debited');

/** The rule for each type of journal entry. A credit needs none. */
export const RULES: Record<EntryType, Rule> = {
  transfer: signed('transfers', 'transferred'),
  lock: LOCK,
  bond: LOCK,
  forfeit: signed('bonds', 'forfeited'),
  handling: signed('handling', 'fees'),

  energy: recomputed('energy', 'paidForEnergy'),
  'shared-energy': recomputed('sharedEnergy', 'paidForEnergy'),
  'grid-purchase': recomputed('gridCharge', 'gridCharge'),
  wheeling: recomputed('fees', 'fees'),
  congestion: recomputed('fees', 'fees'),
  penalty: recomputed('penalty', 'penalty'),
  fine: recomputed('fine', 'reward'),
  correction: recomputed('corrections', 'corrected'),
  'arrears-paid': recomputed('arrears', 'arrearsPaid'),

  redeem: { by: 'operator', notice: 'payout' },

  issue: NEVER_A_DEBIT,
  grant: NEVER_A_DEBIT,
  subsidy: NEVER_A_DEBIT,
  reward: NEVER_A_DEBIT,
  'feed-in': NEVER_A_DEBIT,
  'penalty-share': NEVER_A_DEBIT,
  unlock: NEVER_A_DEBIT,
  'bond-return': NEVER_A_DEBIT,
};

/** What the books say of the chain's figures. */
export interface Expected extends Omit<Figures, 'locked' | 'claims' | 'arrears'> {
  /** Claims less arrears. */
  readonly owed: bigint;
  readonly maxLocked: bigint;
  readonly maxArrears: bigint;
}

/** What a comparison of the books with the chain finds. */
export interface Shortfalls {
  /** Each is an alarm. */
  readonly certain: readonly Difference[];
  /** Alarms too, unless a period since the last comparison could not be recomputed. */
  readonly ofBills: readonly Difference[];
}

const compareWithFloor = (subject: Subject, floor: bigint, found: bigint): Difference[] =>
  found >= floor ? [] : [{ subject, expected: floor, found }];

/**
 * A home raises the alarm if and only if
 * 1. a debit passes the limit of its rule (`verifyDebits`);
 * 2. a bill does not follow from the meter, the signed orders and the terms (`checkBill`); or
 * 3. one of the comparisons here fails. A surplus harms nobody.
 */
export function verifyFigures(expected: Expected, found: Figures): Shortfalls {
  return {
    certain: [
      // Money leaves only by journal entries.
      ...compareWithFloor('balance', expected.cash, found.cash),
      // Money stays locked only for something that the household has signed, until it is billed.
      ...compareWithLimit('locked', expected.maxLocked, found.locked),
    ],
    ofBills: [
      // Arrears grow only by charges that were not paid.
      ...compareWithLimit('arrears', expected.maxArrears, found.arrears),
      // Income that was not paid is owed to the household.
      ...compareWithFloor('owed', expected.owed, found.claims - found.arrears),
      // The running totals, from which statements are made, are the sums of the bills.
      ...compareWithFloor('totals', expected.totals, found.totals),
      ...compareExactly('totalImportWh', expected.totalImportWh, found.totalImportWh),
      ...compareExactly('totalExportWh', expected.totalExportWh, found.totalExportWh),
    ],
  };
}

export type Debits = Readonly<Partial<Record<EntryType, bigint>>>;

export interface DebitVerdict {
  readonly type: EntryType;
  readonly rule: Rule;
  /** The part of the new debits that the rule does not explain. */
  readonly excess: bigint;
  readonly difference: Difference | undefined;
}

/** Judges the `pending` debits of one period, or those outside all periods. */
export function verifyDebits(
  { accepted, pending }: { readonly accepted: Debits; readonly pending: Debits },
  allowance: Allowance,
): DebitVerdict[] {
  return (Object.entries(pending) as [EntryType, bigint][]).map(([type, amount]) => {
    const rule = RULES[type];
    if (rule.by === 'operator') return { type, rule, excess: amount, difference: undefined };
    const before = accepted[type] ?? 0n;
    const limit = largest(allowance[rule.limit], before);
    const [difference] = compareWithLimit(rule.as, limit, before + amount);
    return { type, rule, excess: largest(before + amount - limit, 0n), difference };
  });
}
