// Reads a file from the bank into what the register stores of it, whatever its format.
import { basename } from 'node:path';
import { printFixed } from '../../../core/src/decimal.js';
import { MAX_BANK_STATEMENT_BYTES } from '../../../core/src/limits.js';
import { DAY_MS } from '../../../core/src/time.js';
import { explain } from '../../../messages/src/explanation.js';
import {
  type CamtEntry,
  type CamtStatement,
  type Exclusion,
  isCamt,
  readStatements,
} from '../../../formats/src/bank/camt.js';
import { sumCents } from '../../../formats/src/bank/cents.js';
import { readCsvEntries } from '../../../formats/src/bank/csvEntries.js';
import { createCurrencyTest } from '../../../formats/src/bank/currency.js';
import { mapMessages } from '../../../formats/src/bank/isoMessages.js';
import {
  type PayeeMismatch,
  type Rejection,
  readPayeeMismatches,
  readRejections,
} from '../../../formats/src/bank/statusReport.js';
import { readBankTable } from '../../../formats/src/bank/table.js';
import type { Transaction } from '../../../formats/src/bank/transaction.js';
import { createFileError } from '../../../formats/src/files/fileError.js';
import { readBytes } from '../../../formats/src/files/read.js';
import type { StatementHead } from './statementChain.js';

export interface ReportedEntry {
  readonly whole: Transaction;
  /** Empty for a single payment. */
  readonly parts: readonly Transaction[];
}

export type Skip = Exclude<Exclusion, 'otherAccount'> | 'unclear';

/** One statement, notification or export. */
export interface Report {
  /** An IBAN or national account number. A CSV export may name several IBANs, or none. */
  readonly accounts: readonly string[];
  readonly isCsv: boolean;
  /** Only for a camt.053 with balances. Its entries are in the order of `balances`. */
  readonly head: StatementHead | undefined;
  readonly entries: readonly ReportedEntry[];
  readonly skipped: readonly { readonly skip: Skip; readonly line: number }[];
}

export interface BankFileContents {
  readonly reports: readonly Report[];
  readonly rejections: readonly Rejection[];
  readonly mismatches?: readonly PayeeMismatch[];
}

/** On a weekend, a bank's balance already holds what it books on its next business day. */
const MAX_AHEAD_MS = 5 * DAY_MS;

const CSV_SKIPS: Readonly<Record<string, Skip>> = {
  'not booked': 'notBooked',
  'other currency': 'otherCurrency',
};

function readCsv(file: string, bytes: Uint8Array, currency: string, nowMs: number): Report {
  const table = readBankTable(file, {}, bytes);
  const { ownIbans, transactions, skipped } = readCsvEntries(table, currency, nowMs);
  return {
    accounts: [...ownIbans],
    isCsv: true,
    head: undefined,
    entries: transactions.map((whole) => ({ whole, parts: [] })),
    skipped: skipped.map(({ state, line }) => ({ skip: CSV_SKIPS[state] ?? 'unclear', line })),
  };
}

/** Some banks repeat the balances of the whole statement on each page. Throws FILE_FORMAT. */
function findOpening(statement: CamtStatement, cents: bigint): bigint | undefined {
  const { openingCents, closingCents, page, isLastPage } = statement;
  const fromClosing = closingCents === undefined ? undefined : closingCents - cents;
  if (openingCents === undefined) return fromClosing;
  if (fromClosing === undefined || fromClosing === openingCents) return openingCents;
  if (!isLastPage) return page === 1 ? openingCents : undefined;
  if (page > 1) return fromClosing;
  const difference = printFixed(fromClosing - openingCents, 2);
  throw createFileError(statement, explain('errors.bankFile.unbalanced', { difference }));
}

function readHead(statement: CamtStatement, entries: readonly Transaction[]) {
  const { number, page, closingDay } = statement;
  const openingCents = findOpening(statement, sumCents(entries));
  const firstDay = entries[0]?.day ?? closingDay;
  if (openingCents === undefined || firstDay === undefined) return undefined;
  const balances = [openingCents];
  for (const { cents } of entries) balances.push((balances.at(-1) ?? 0n) + cents);
  const lastEntryDay = entries.at(-1)?.day ?? firstDay;
  // A page that is not the last may carry the date of the whole statement.
  const lastDay = Math.max(lastEntryDay, (statement.isLastPage && closingDay) || 0);
  const lastDayCount = entries.filter(({ day }) => day === lastDay).length;
  return { number, page, firstDay, lastDay, lastDayCount, balances } satisfies StatementHead;
}

/** A statement's entry is stored as the bank booked it, and any other as its single payments. */
const listStored = ({ whole, parts }: CamtEntry, isOfStatement: boolean): ReportedEntry[] =>
  isOfStatement
    ? [{ whole, parts: parts.length > 1 ? parts : [] }]
    : parts.map((part) => ({ whole: part, parts: [] }));

function convertStatement(statement: CamtStatement): Report {
  const booked = statement.entries
    .filter(({ whole, parts }) => whole.exclusion === undefined && parts.length > 0)
    .sort((a, b) => a.whole.day - b.whole.day);
  const head = readHead(
    statement,
    booked.map(({ whole }) => whole),
  );
  return {
    accounts: [statement.account],
    isCsv: false,
    head,
    entries: booked.flatMap((entry) => listStored(entry, head !== undefined)),
    skipped: statement.entries
      .flatMap(({ parts }) => parts)
      .flatMap(({ exclusion: skip, line }) =>
        skip === undefined || skip === 'otherAccount' ? [] : { skip, line },
      ),
  };
}

/** `currency` is that of the chain. Throws FILE_FORMAT, TOO_LARGE, NOT_FOUND. */
export function readBankFile(path: string, currency: string, nowMs: number): BankFileContents {
  const [file, bytes] = [basename(path), readBytes(path, MAX_BANK_STATEMENT_BYTES)];
  if (!isCamt(file, bytes))
    return { reports: [readCsv(file, bytes, currency, nowMs)], rejections: [] };
  const isOwnCurrency = createCurrencyTest(currency);
  const context = { iban: '', isOwnCurrency, nowMs: nowMs + MAX_AHEAD_MS, readsBalances: true };
  const messages = mapMessages(file, bytes, (message): BankFileContents => {
    const rejections = readRejections(message);
    if (rejections !== undefined)
      return { reports: [], rejections, mismatches: readPayeeMismatches(message) };
    return { reports: readStatements(message, context).map(convertStatement), rejections: [] };
  });
  return {
    reports: messages.flatMap(({ reports }) => reports),
    rejections: messages.flatMap(({ rejections }) => rejections),
    mismatches: messages.flatMap(({ mismatches = [] }) => mismatches),
  };
}
