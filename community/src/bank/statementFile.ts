// Reads a file from the bank into what the register stores of it, whatever its format.
import { createHash } from 'node:crypto';
import { basename } from 'node:path';
import { printFixed } from '../../../core/src/decimal.js';
import { MAX_BANK_STATEMENT_BYTES } from '../../../core/src/limits.js';
import { DAY_MS } from '../../../core/src/time.js';
import { explain } from '../../../messages/src/explanation.js';
import {
  type CamtEntry,
  type CamtStatement,
  isCamt,
  readStatements,
} from '../../../formats/src/bank/camt.js';
import { sumCents } from '../../../formats/src/bank/cents.js';
import {
  type CsvEntries,
  type LeftOutRow,
  MAX_QUOTED_CHARS,
  readCsvEntries,
} from '../../../formats/src/bank/csvEntries.js';
import { createCurrencyTest } from '../../../formats/src/bank/currency.js';
import { mapMessages } from '../../../formats/src/bank/isoMessages.js';
import {
  type PayeeMismatch,
  type Rejection,
  readPayeeMismatches,
  readRejections,
} from '../../../formats/src/bank/statusReport.js';
import { isComplete, type MappingDraft } from '../../../formats/src/bank/mapping.js';
import { type BankExport, openExport } from '../../../formats/src/bank/openExport.js';
import { type OrderFile, readOrderFile } from '../../../formats/src/bank/orderFile.js';
import type { Transaction } from '../../../formats/src/bank/transaction.js';
import { createFileError } from '../../../formats/src/files/fileError.js';
import { readBytes } from '../../../formats/src/files/read.js';
import { endsInCharacter } from '../../../formats/src/table/cutRow.js';
import type { Register } from '../register/database.js';
import { findCutLine } from './cutExports.js';
import { type FileKind, listMappings } from './imports.js';
import { listOwnIbans } from './ownAccounts.js';
import type { StatementHead } from './statementChain.js';

export interface ReportedEntry {
  readonly whole: Transaction & { readonly line: number };
  /** Empty for a single payment. */
  readonly parts: readonly Transaction[];
}

/** One statement, notification or export. */
export interface Report {
  /** An IBAN or national account number. A CSV export may name several IBANs, or none. */
  readonly accounts: readonly string[];
  readonly isCsv: boolean;
  /** Only for a camt.053 or a table with balances. Its entries are in the order of `balances`. */
  readonly head: StatementHead | undefined;
  readonly entries: readonly ReportedEntry[];
  readonly leftOut: readonly LeftOutRow[];
}

export interface FileOptions {
  readonly file: string;
  /** How to read a table. Giving one confirms it, and what it leaves to the proposal. */
  readonly mapping?: MappingDraft | undefined;
}

export interface OpenedFile {
  readonly name: string;
  readonly bytes: Uint8Array;
  readonly digest: string;
  /** Undefined for XML. */
  readonly table: BankExport | undefined;
}

export interface BankFileContents extends OpenedFile {
  readonly kind: FileKind;
  readonly unbalancedLines: readonly number[];
  readonly balanceCheck?: CsvEntries['balanceCheck'];
  readonly reports: readonly Report[];
  readonly rejections: readonly Rejection[];
  readonly mismatches?: readonly PayeeMismatch[];
  /** The community's own debit and payout files. */
  readonly orderFiles?: readonly OrderFile[];
}

/** On a weekend, a bank's balance already holds what it books on its next business day. */
const MAX_AHEAD_MS = 5 * DAY_MS;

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

type HeadFacts = Pick<StatementHead, 'isTable' | 'number' | 'page'> & {
  readonly openingCents: bigint | undefined;
  readonly closingDay: number | undefined;
};

/** `entries` are in the order of their days. */
function createHead(facts: HeadFacts, entries: readonly Transaction[]): StatementHead | undefined {
  const { isTable, number, page, openingCents, closingDay } = facts;
  const firstDay = entries[0]?.day ?? closingDay;
  if (openingCents === undefined || firstDay === undefined) return undefined;
  const balances = [openingCents];
  for (const { cents } of entries) balances.push((balances.at(-1) ?? 0n) + cents);
  const lastDay = Math.max(entries.at(-1)?.day ?? firstDay, closingDay ?? 0);
  const lastDayCount = entries.filter(({ day }) => day === lastDay).length;
  return { isTable, number, page, firstDay, lastDay, lastDayCount, balances };
}

function readHead(statement: CamtStatement, entries: readonly Transaction[]) {
  const { number, page, isLastPage } = statement;
  const openingCents = findOpening(statement, sumCents(entries));
  // A page that is not the last may carry the date of the whole statement.
  const closingDay = isLastPage || entries.length === 0 ? statement.closingDay : undefined;
  return createHead({ isTable: 0, number, page, openingCents, closingDay }, entries);
}

/** The balances of a table that names only unknown accounts are not the community's. */
function convertTable(read: CsvEntries, ibans: readonly string[]): Report {
  const { ownIbans: accounts, leftOut, statement } = read;
  const isOwn = accounts.length * ibans.length === 0 || accounts.some((one) => ibans.includes(one));
  const isStatement = statement && isOwn;
  const indexes = new Map(isStatement ? statement.lines.map((line, at) => [line, at]) : []);
  const payments = read.transactions.toSorted(
    (a, b) => (indexes.get(a.line) ?? 0) - (indexes.get(b.line) ?? 0),
  );
  const head = isStatement
    ? createHead({ isTable: 1, number: 0, page: 1, ...statement }, payments)
    : undefined;
  const entries = payments.map((whole) => ({ whole, parts: [] }));
  return { accounts, isCsv: true, head, entries, leftOut };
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
    leftOut: statement.entries
      .flatMap(({ parts }) => parts)
      .flatMap(({ exclusion: reason, line, cents, name }) => {
        const text = `${printFixed(cents, 2)} ${name}`.slice(0, MAX_QUOTED_CHARS);
        return reason === undefined || reason === 'otherAccount' ? [] : { reason, line, text };
      }),
  };
}

export const isProposed = ({ source }: BankExport): boolean =>
  source === 'titles' || source === 'guess';

/** Throws FILE_FORMAT, TOO_LARGE, NOT_FOUND. */
export function openBankFile(
  register: Register,
  { file, mapping }: FileOptions,
  bytes: Uint8Array = readBytes(file, MAX_BANK_STATEMENT_BYTES),
): OpenedFile {
  const name = basename(file);
  if (endsInCharacter(bytes))
    throw createFileError({ file: name }, explain('errors.intervals.lastRowIncomplete'));
  const table = isCamt(name, bytes)
    ? undefined
    : openExport(name, bytes, {
        mapping,
        remembered: listMappings(register),
        ibans: listOwnIbans(register),
      });
  const hash = createHash('sha256')
    .update(bytes)
    .update(table?.mapping.sheet ?? '');
  return { name, bytes, table, digest: hash.digest('hex') };
}

/** `currency` is that of the chain. Throws FILE_FORMAT, TOO_LARGE. */
export function readBankFile(
  register: Register,
  opened: OpenedFile,
  currency: string,
): BankFileContents {
  const [{ name, bytes, table }, nowMs] = [opened, register.now()];
  if (table !== undefined) {
    if (!isComplete(table.mapping))
      throw createFileError(table, explain('errors.bankFile.incomplete'));
    const ibans = listOwnIbans(register);
    const context = { currency, nowMs, ibans };
    const asWhole = readCsvEntries(table, table.mapping, context);
    const cutLine = findCutLine(register, table, asWhole);
    const read = cutLine ? readCsvEntries(table, table.mapping, { ...context, cutLine }) : asWhole;
    const { unbalancedLines, balanceCheck } = read;
    const reports = [convertTable(read, ibans)];
    return { ...opened, kind: 'table', reports, rejections: [], unbalancedLines, balanceCheck };
  }
  const isOwnCurrency = createCurrencyTest(currency);
  const context = { iban: '', isOwnCurrency, nowMs: nowMs + MAX_AHEAD_MS, readsBalances: true };
  const messages = mapMessages(name, bytes, (message) => {
    const rejections = readRejections(message);
    const mismatches = rejections ? readPayeeMismatches(message) : [];
    const orderFile = readOrderFile(message);
    return {
      rejections,
      mismatches,
      orderFile,
      statements: rejections || orderFile ? [] : readStatements(message, context),
    };
  });
  const statements = messages.flatMap((message) => message.statements);
  const kind = statements.some(({ format }) => format === '053') ? 'statement' : 'notification';
  return {
    ...opened,
    kind: messages.every(({ rejections }) => rejections) ? 'statusReport' : kind,
    reports: statements.map(convertStatement),
    rejections: messages.flatMap(({ rejections }) => rejections ?? []),
    mismatches: messages.flatMap(({ mismatches }) => mismatches),
    orderFiles: messages.flatMap(({ orderFile }) => orderFile ?? []),
    unbalancedLines: [],
  };
}
