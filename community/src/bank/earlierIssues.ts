// Finds an issue on the chain that may be for the same payment as a due top-up, although their
// references differ (docs/spec/bank.md, "Top-ups"). Files date a payment differently, and whoever
// issued it may have read another column, or have had no register.
import { DAY_MS } from '../../../core/src/time.js';
import { parseDay } from '../../../formats/src/bank/date.js';
import type { Register } from '../register/database.js';
import { type Entry, isRecord, listEntries } from './entries.js';
import type { BankIssue } from './identity.js';
import { differ, MAX_SHIFT_DAYS } from './repeats.js';

export interface EarlierIssue {
  readonly day: number;
  readonly cents: bigint;
  /** The entry that it was issued for, if the register has it. */
  readonly known: Entry | undefined;
}

const isNear = (a: { day: number }, b: { day: number }): boolean =>
  Math.abs(a.day - b.day) <= MAX_SHIFT_DAYS;

export interface Issues {
  readonly all: readonly BankIssue[];
  readonly unitsPerCent: bigint;
}

function listOwnIssues(register: Register, entry: Entry, issues: Issues): EarlierIssue[] {
  const where = `account = ? AND NOT isByHand AND state IN ('due', 'issued')`;
  const topups = listEntries(register, where, entry.account);
  // The operator has booked these for points that were issued already.
  const paid = new Set(listEntries(register, "reason = 'points' AND member IS ?", entry.member));
  return issues.all
    .filter(({ account }) => account === entry.account)
    .map(({ amount, position, day: date }) => {
      const [day, cents] = [parseDay(date) / DAY_MS, amount / issues.unitsPerCent];
      const known =
        topups.find((one) => one.day === day && one.cents === cents && one.position === position) ??
        [...paid].find((one) => one.cents === cents && isNear(one, { day }));
      if (known !== undefined) paid.delete(known);
      return { day, cents, known };
    });
}

/** Two tables that do not overlap, and whose ids, payers and balances do not tell the two apart. */
const mayBeOnePayment = (a: Entry, b: Entry): boolean =>
  a.format === 'csv' &&
  b.format === 'csv' &&
  !(isRecord(a) && isRecord(b)) &&
  !differ(a.entryId, b.entryId) &&
  !differ(a.iban, b.iban);

export function findEarlierIssue(
  register: Register,
  entry: Entry,
  issues: Issues,
): EarlierIssue | undefined {
  const { firstDay = entry.day, lastDay = entry.day } =
    register.get<{ firstDay: number; lastDay: number }>(
      'SELECT firstDay, lastDay FROM bank_imports WHERE afterEntry < ?1 AND ?1 <= lastEntry',
      entry.id,
    ) ?? {};
  return listOwnIssues(register, entry, issues).find((issue) => {
    const isEqual = issue.cents === entry.cents;
    const isInFile = firstDay <= issue.day && issue.day <= lastDay;
    if (issue.known !== undefined)
      return isEqual && isNear(issue, entry) && !isInFile && mayBeOnePayment(entry, issue.known);
    // A table may have a gross and a net amount.
    if (!isEqual) return entry.format === 'csv' && issue.day === entry.day;
    return isNear(issue, entry) || isInFile;
  });
}
