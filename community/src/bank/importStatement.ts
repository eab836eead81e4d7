// Reads a file from the bank into the register: each payment once, matched where it can be.
import type { Register } from '../register/database.js';
import { type EntryState, findEntry, listEntries, type Origin, saveEntry } from './entries.js';
import { type Homes, matchEntry, matchWaitingEntries } from './match.js';
import { mergeReports } from './mergeReports.js';
import { applyRejection, describeMismatch, type MismatchedPayout } from './orderMarks.js';
import { listOwnIbans, type OwnAccount, openOwnAccount } from './ownAccounts.js';
import { postEntries } from './postEntries.js';
import { saveStatement } from './statementChain.js';
import { type Report, readBankFile } from './statementFile.js';

export interface ImportOptions {
  readonly file: string;
  /** Of the chain. */
  readonly currency: string;
  readonly homes: Homes;
  /** The operator says that an account which the register does not know is the community's. */
  readonly isOwnAccount?: boolean | undefined;
}

const COUNTS = [
  ...(['booked', 'returned', 'rejected', 'topups', 'unmatched', 'unconfirmed', 'known'] as const),
  ...(['notBooked', 'otherCurrency', 'otherAccount', 'unclear'] as const),
  ...(['unknownOrder', 'repeatedFile', 'payeeMismatch'] as const),
];
export type ImportCount = (typeof COUNTS)[number];

export interface ImportResult {
  /** Each payment of the file is counted once. */
  readonly counts: Readonly<Record<ImportCount, number>>;
  /** The lines of the `unclear` rows of a CSV export. */
  readonly unclearLines: readonly number[];
  /** The accounts whose statements were left out. */
  readonly otherAccounts: readonly string[];
  /** The payouts whose name does not match their account. They stay in their file. */
  readonly mismatches: readonly MismatchedPayout[];
}

const COUNTED_AS: Partial<Record<EntryState, ImportCount>> = {
  booked: 'booked',
  returned: 'returned',
  due: 'topups',
  unmatched: 'unmatched',
  unconfirmed: 'unconfirmed',
};

/** Some banks name the account by its national number, which is the end of its IBAN. */
function findAccount(register: Register, report: Report, isOwn: boolean): OwnAccount | undefined {
  const ibans = listOwnIbans(register);
  const named = ibans.find((iban) => report.accounts.some((account) => iban.endsWith(account)));
  if (named !== undefined) return openOwnAccount(register, named);
  if (report.isCsv) return openOwnAccount(register, ibans[0] ?? '');
  const isAccepted = isOwn || ibans.length === 0;
  return isAccepted ? openOwnAccount(register, report.accounts[0] ?? '') : undefined;
}

/** Returns the ids of the single payments; 0 for one of a day that retention has deleted. */
function storeReport(register: Register, { head, entries }: Report, account: OwnAccount): number[] {
  const bankAccount = account.id;
  const isKept = head !== undefined && head.lastDay >= account.keptFromDay;
  const statement = isKept ? saveStatement(register, bankAccount, head) : undefined;
  const dayOpenings = new Map<number, bigint | undefined>();
  return entries.flatMap(({ whole, parts }, place) => {
    const priorCents = head?.balances[place];
    if (!dayOpenings.has(whole.day)) dayOpenings.set(whole.day, priorCents);
    if (whole.day < account.keptFromDay) return 0;
    const dayOpeningCents = dayOpenings.get(whole.day);
    const { entryId: recordId, day: recordDay } = whole;
    const record = isKept && { statement, recordId, recordDay, dayOpeningCents, priorCents };
    const origin: Origin = { bankAccount, ...record };
    const parent = saveEntry(register, { ...whole, ...origin });
    if (parts.length === 0) return parent;
    return parts.map((part) => saveEntry(register, { ...part, bankAccount, parent }));
  });
}

function recordReport(register: Register, report: Report, account: OwnAccount, homes: Homes) {
  const lastId = register.get<{ id?: number }>('SELECT max(id) AS id FROM bank_entries')?.id ?? 0;
  const payments = storeReport(register, report, account);
  const repeated = mergeReports(register, listEntries(register, 'id > ? ORDER BY id', lastId));
  const changed = new Set<number>();
  postEntries(register, (entry) => {
    changed.add(entry.id);
    return matchEntry(register, entry, homes);
  });
  for (const id of matchWaitingEntries(register, homes)) changed.add(id);
  return payments.map((added): ImportCount => {
    const id = repeated.get(added) ?? added;
    const state = id === added || changed.has(id) ? findEntry(register, id)?.state : undefined;
    return (state && COUNTED_AS[state]) ?? 'known';
  });
}

/**
 * Books all of the file or nothing. The points for top-ups follow in `issueDueTopups`. Throws
 * FILE_FORMAT, TOO_LARGE, NOT_FOUND.
 */
export function importStatement(register: Register, options: ImportOptions): ImportResult {
  const {
    reports,
    rejections,
    mismatches = [],
  } = readBankFile(options.file, options.currency, register.now());
  const otherAccounts = new Set<string>();
  const recorded = register.transact(() => {
    const rejected = rejections.flatMap((rejection) => applyRejection(register, rejection));
    if (rejected.length > 0) matchWaitingEntries(register, options.homes);
    const read = reports.flatMap((report): ImportCount[] => {
      const account = findAccount(register, report, options.isOwnAccount === true);
      const skips = report.skipped.map(({ skip }) => skip);
      if (account !== undefined)
        return [...recordReport(register, report, account, options.homes), ...skips];
      otherAccounts.add(report.accounts[0] ?? '');
      return [...report.entries, ...skips].map(() => 'otherAccount');
    });
    return [...rejected, ...read];
  });
  const counts = Object.fromEntries(COUNTS.map((name) => [name, 0])) as Record<ImportCount, number>;
  for (const name of recorded) counts[name]++;
  counts.payeeMismatch = mismatches.length;
  const unclear = reports.flatMap(({ skipped }) => skipped).filter((one) => one.skip === 'unclear');
  return {
    counts,
    unclearLines: unclear.map(({ line }) => line),
    otherAccounts: [...otherAccounts],
    mismatches: mismatches.map((mismatch) => describeMismatch(register, mismatch)),
  };
}
