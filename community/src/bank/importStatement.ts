// Reads a file from the bank into the register: each payment once, matched where it can be.
import type { LeftOutRow } from '../../../formats/src/bank/csvEntries.js';
import type { BalanceCheck } from '../../../formats/src/bank/sums.js';
import { createFileError } from '../../../formats/src/files/fileError.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { isOpeningHeader, namesMembers } from '../ledger/openingList.js';
import type { Register } from '../register/database.js';
import { correctContinued, describeOpenEnd } from './continuedExports.js';
import {
  type Entry,
  type EntryState,
  findEntry,
  listEntries,
  listParts,
  type Origin,
  type Outcome,
  saveEntry,
  saveOutcome,
} from './entries.js';
import {
  listWithdrawn,
  readLastId,
  type StoredImport,
  saveImport,
  takeRemapped,
  takeWithdrawn,
} from './imports.js';
import { recordKeptFile } from './keptFiles.js';
import { createMatcher, type Homes, matchWaitingEntries } from './match.js';
import { mergeReports } from './mergeReports.js';
import { applyRejection, describeMismatch, type MismatchedPayout } from './orderMarks.js';
import { BY_HAND, listOrders } from './orders.js';
import { listOwnIbans, type OwnAccount, openOwnAccount } from './ownAccounts.js';
import { type Matcher, postEntries } from './postEntries.js';
import { saveStatement } from './statementChain.js';
import {
  type BankFileContents,
  type FileOptions,
  isProposed,
  openBankFile,
  type Report,
  type ReportedEntry,
  readBankFile,
} from './statementFile.js';
import { admitStatement } from './tableStatements.js';

export interface ImportOptions extends FileOptions {
  /** Of the chain. */
  readonly currency: string;
  readonly homes: Homes;
  /** The operator says that an account which the register does not know is the community's. */
  readonly isOwnAccount?: boolean | undefined;
  /** Learns which stored entry stands for each one of the community's accounts. */
  readonly onEntry?: (reported: ReportedEntry, id: number) => void;
}

const COUNTS = [
  ...(['booked', 'returned', 'rejected', 'topups', 'unmatched', 'unconfirmed', 'known'] as const),
  ...(['notBooked', 'otherCurrency', 'otherAccount', 'unclear'] as const),
  ...(['unknownOrder', 'repeatedFile', 'payeeMismatch', 'recovered'] as const),
];
export type ImportCount = (typeof COUNTS)[number];

export interface ImportResult {
  /** Each payment of the file is counted once. */
  readonly counts: Readonly<Record<ImportCount, number>>;
  /** The lines of the `unclear` rows of a CSV export. */
  readonly unclearLines: readonly number[];
  /** The accounts whose statements were left out. */
  readonly otherAccounts: readonly string[];
  /** The first 1,000 rows that were not booked. */
  readonly leftOut: readonly LeftOutRow[];
  /** The lines of a table whose balance does not follow from the amounts. */
  readonly unbalancedLines: readonly number[];
  /** Of a table: whether its balances allow only this reading of its amounts and signs. */
  readonly balanceCheck?: BalanceCheck | undefined;
  /** The payouts whose name does not match their account. They stay in their file. */
  readonly mismatches: readonly MismatchedPayout[];
}

const MAX_LEFT_OUT = 1000;

const COUNTED_AS: Partial<Record<EntryState, ImportCount>> = {
  booked: 'booked',
  ignored: 'booked',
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

/** Returns the ids of each entry and of its payments; 0 on a day that retention has deleted. */
function storeReport(register: Register, { head, entries }: Report, account: OwnAccount) {
  const bankAccount = account.id;
  const isKept =
    head !== undefined &&
    head.lastDay >= account.keptFromDay &&
    admitStatement(register, bankAccount, head);
  const statement = isKept ? saveStatement(register, bankAccount, head) : undefined;
  const dayOpenings = new Map<number, bigint | undefined>();
  return entries.map((reported, place) => {
    const { whole, parts } = reported;
    const priorCents = head?.balances[place];
    if (!dayOpenings.has(whole.day)) dayOpenings.set(whole.day, priorCents);
    if (whole.day < account.keptFromDay) return { reported, id: 0, payments: [0] };
    const dayOpeningCents = dayOpenings.get(whole.day);
    const { entryId: recordId, day: recordDay } = whole;
    const record = isKept && { statement, recordId, recordDay, dayOpeningCents, priorCents };
    const origin: Origin = { bankAccount, ...record };
    const parent = saveEntry(register, { ...whole, ...origin });
    const ids = parts.map((part) => saveEntry(register, { ...part, bankAccount, parent }));
    return { reported, id: parent, payments: ids.length === 0 ? [parent] : ids };
  });
}

/** A withdrawn payment was reversed on a later day than its own, so it is assigned as of today. */
function matchNewEntry(register: Register, entry: Entry, match: Matcher): Outcome {
  if (listWithdrawn(register, entry).every(({ isBack }) => isBack)) return match(entry);
  saveOutcome(register, entry.id, { state: 'unmatched' });
  const outcome = match({ ...entry, state: 'unmatched' });
  const parts = outcome.state === 'split' ? listParts(register, entry.id) : [outcome];
  for (const part of parts) takeWithdrawn(register, entry, part);
  return outcome;
}

interface Recording extends Pick<ImportOptions, 'onEntry'> {
  readonly account: OwnAccount;
  readonly match: Matcher;
}

function recordReport(register: Register, report: Report, { account, match, onEntry }: Recording) {
  const lastId = register.get<{ id?: number }>('SELECT max(id) AS id FROM bank_entries')?.id ?? 0;
  const stored = storeReport(register, report, account);
  const repeated = mergeReports(register, listEntries(register, 'id > ? ORDER BY id', lastId));
  const changed = new Set<number>();
  postEntries(register, (entry) => {
    changed.add(entry.id);
    return matchNewEntry(register, entry, match);
  });
  for (const id of matchWaitingEntries(register, match)) changed.add(id);
  for (const { reported, id } of stored) onEntry?.(reported, repeated.get(id) ?? id);
  const payments = stored.flatMap((one) => one.payments);
  return payments.map((added): ImportCount => {
    const id = repeated.get(added) ?? added;
    const state = id === added || changed.has(id) ? findEntry(register, id)?.state : undefined;
    if (state === 'split' && changed.has(id)) return 'booked';
    return (state && COUNTED_AS[state]) ?? 'known';
  });
}

function countLeftOut({ reason }: LeftOutRow): ImportCount[] {
  if (reason === 'noPayment' || reason === 'chosen') return [];
  return [reason === 'notBooked' || reason === 'otherCurrency' ? reason : 'unclear'];
}

const listMarked = (register: Register): string[] =>
  listOrders(register, 'returnedBy = ?', BY_HAND).map(({ endToEndId }) => endToEndId);

interface Additions extends Pick<StoredImport, 'afterEntry' | 'afterStatement'> {
  readonly marks: readonly string[];
}

/** A file that stands already is listed again only if it adds something. Throws CONFLICT. */
function noteImport(register: Register, contents: BankFileContents, additions: Additions): void {
  const { name, kind, digest, reports, table } = contents;
  const { afterEntry, afterStatement, marks } = additions;
  const lastEntry = readLastId(register, 'bank_entries');
  const lastStatement = readLastId(register, 'bank_statements');
  const payments = reports.flatMap(({ entries }) => entries.map(({ whole }) => whole));
  const count = payments.length + marks.length;
  const added = listEntries(register, 'id > ?', afterEntry).length;
  const sql = 'SELECT * FROM bank_imports WHERE digest = ? ORDER BY id DESC';
  const earlier = register.get<StoredImport>(sql, digest);
  const isConfirmed = table?.source === 'given' || table?.source === 'remembered';
  // Another mapping can give the same rows other days or amounts, which no comparison would pair.
  if (isConfirmed && earlier !== undefined && added > Math.max(0, count - earlier.count))
    throw new ExplainedError('CONFLICT', explain('errors.bankFile.readOtherwise', { name }));
  const layout = table?.layout;
  const mapping = isConfirmed
    ? JSON.stringify({ ...table.mapping, skipLines: undefined })
    : undefined;
  const isIdle = added + marks.length === 0 && lastStatement === afterStatement;
  if (isIdle && lastEntry === afterEntry) return;
  // A row that is left out may be the awaited payment, and another row may have its amount.
  const isWhole = reports.every(({ leftOut }) =>
    leftOut.every((row) => row.reason === 'noPayment'),
  );
  if (isWhole) takeRemapped(register, digest, afterEntry);
  if (isIdle && earlier !== undefined) {
    const update = 'UPDATE bank_imports SET layout = ?1, mapping = ?2 WHERE id = ?3 OR layout = ?1';
    if (table?.source === 'given') register.run(update, layout, mapping, earlier.id);
    return;
  }
  const ends = reports.flatMap(({ head }) => head?.lastDay ?? []);
  const days = [...payments.map(({ day }) => day), ...ends].sort((a, b) => a - b);
  const span = days[0] !== undefined && { firstDay: days[0], lastDay: days.at(-1) ?? days[0] };
  const ids = {
    afterEntry,
    lastEntry,
    afterStatement,
    lastStatement,
    marks: JSON.stringify(marks),
    ...describeOpenEnd(contents),
  };
  saveImport(register, { name, kind, digest, count, layout, mapping, ...ids, ...span });
}

/** Inside the caller's transaction. Throws CONFLICT. */
export function recordFile(
  register: Register,
  contents: BankFileContents,
  options: ImportOptions,
): ImportResult {
  const { reports, rejections, unbalancedLines, mismatches = [], orderFiles = [] } = contents;
  correctContinued(register, contents);
  const afterEntry = readLastId(register, 'bank_entries');
  const afterStatement = readLastId(register, 'bank_statements');
  const marked = new Set(listMarked(register));
  const kept = orderFiles.flatMap((file) => recordKeptFile(register, file));
  const rejected = rejections.flatMap((rejection) => applyRejection(register, rejection));
  const marks = listMarked(register).filter((id) => !marked.has(id));
  const match = createMatcher(register, options.homes);
  if (kept.length + rejected.length > 0) matchWaitingEntries(register, match);
  const otherAccounts = new Set<string>();
  const read = reports.flatMap((report): ImportCount[] => {
    const account = findAccount(register, report, options.isOwnAccount === true);
    const skips = report.leftOut.flatMap(countLeftOut);
    if (account !== undefined)
      return [...recordReport(register, report, { ...options, account, match }), ...skips];
    otherAccounts.add(report.accounts[0] ?? '');
    return [...report.entries, ...skips].map(() => 'otherAccount');
  });
  noteImport(register, contents, { afterEntry, afterStatement, marks });
  const counts = Object.fromEntries(COUNTS.map((name) => [name, 0])) as Record<ImportCount, number>;
  for (const name of [...kept, ...rejected, ...read]) counts[name]++;
  counts.payeeMismatch = mismatches.length;
  const leftOut = reports.flatMap((report) => report.leftOut);
  return {
    counts,
    unclearLines: leftOut.flatMap((row) => (countLeftOut(row)[0] === 'unclear' ? row.line : [])),
    otherAccounts: [...otherAccounts],
    leftOut: leftOut.slice(0, MAX_LEFT_OUT),
    unbalancedLines,
    balanceCheck: contents.balanceCheck,
    mismatches: mismatches.map((mismatch) => describeMismatch(register, mismatch)),
  };
}

/**
 * Books all of the file or nothing. The points for top-ups follow in `issueDueTopups`. Throws
 * FILE_FORMAT, TOO_LARGE, NOT_FOUND, CONFLICT.
 */
export function importStatement(register: Register, options: ImportOptions): ImportResult {
  const opened = openBankFile(register, options);
  const { table } = opened;
  if (table !== undefined && isProposed(table)) {
    if (isOpeningHeader(table.header) && namesMembers(table.header))
      throw createFileError(table, explain('errors.bankFile.openings'));
    throw createFileError(table, explain('errors.bankFile.unconfirmed'));
  }
  const contents = readBankFile(register, opened, options.currency);
  return register.transact(() => recordFile(register, contents, options));
}
