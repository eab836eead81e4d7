// Reads ISO 20022 account statements (camt.053), notifications (camt.054) and reports (camt.052) of
// any version from 02 on, also from a ZIP file. The rules: docs/operators/bank.md.
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import { DAY_MS } from '../../../core/src/time.js';
import { createFileError } from '../files/fileError.js';
import { findElement, findText, listChildren, type XmlElement } from '../table/xml.js';
import { isWorkbook } from '../table/xlsx.js';
import { isZip } from '../table/zip.js';
import { haveSameSign, sumCents } from './cents.js';
import { MAX_ZONE_OFFSET_MS } from './date.js';
import { compactIdentifier } from './iban.js';
import { type IsoMessage, readId } from './isoMessages.js';
import { cleanText, type StatementFormat, type Transaction } from './transaction.js';

export interface CamtContext {
  /** The community's; empty accepts every account. */
  readonly iban: string;
  readonly isOwnCurrency: (code: string) => boolean;
  readonly nowMs: number;
  /** Without it, a damaged balance is no reason to refuse a statement. */
  readonly readsBalances?: boolean;
}

export type Exclusion = 'notBooked' | 'otherCurrency' | 'otherAccount';

export interface CamtTransaction extends Transaction {
  readonly line: number;
  readonly currency: string;
  /** Why it must not be booked. */
  readonly exclusion: Exclusion | undefined;
}

/** One booking on the account. */
export interface CamtEntry {
  /** With the details of its only transaction, or none if it has several. */
  readonly whole: CamtTransaction;
  /** Their amounts add up to that of the whole; none is 0. */
  readonly parts: readonly CamtTransaction[];
}

/** A statement, or one page of it, a notification or a report. */
export interface CamtStatement {
  readonly file: string;
  readonly line: number;
  readonly format: StatementFormat;
  /** An IBAN or a national account number; may be empty. */
  readonly account: string;
  /** The bank's sequence number; 0 if there is none. */
  readonly number: number;
  /** From 1. */
  readonly page: number;
  readonly isLastPage: boolean;
  readonly entries: readonly CamtEntry[];
  /** Booked balances, which only a statement has. */
  readonly openingCents?: bigint | undefined;
  readonly closingCents?: bigint | undefined;
  readonly closingDay?: number | undefined;
}

interface Place extends CamtContext {
  readonly file: string;
  readonly format: StatementFormat;
  readonly account: string;
}

const MESSAGES: Readonly<Record<string, readonly [StatementFormat, string]>> = {
  BkToCstmrAcctRpt: ['052', 'Rpt'],
  BkToCstmrStmt: ['053', 'Stmt'],
  BkToCstmrDbtCdtNtfctn: ['054', 'Ntfctn'],
};
/** Sub-families of the bank transaction code: unpaid debit, returned transfer, reversals. */
const RETURN_CODES = ['UPDD', 'RRTN', 'ARET', 'PRDD', 'RCDD', 'RPCR'];
const AMOUNT = /^\+?(?=\.?\d)(\d{0,13})(?:\.(\d{0,2})0*)?$/;
const BOOKING_DATES = ['BookgDt/Dt', 'BookgDt/DtTm', 'ValDt/Dt', 'ValDt/DtTm'];

const createRefusal = (file: string, { line }: XmlElement, why: Explanation): Error =>
  createFileError({ file, line }, why);

function readCents(file: string, amount: XmlElement, direction: string | undefined): bigint {
  const [, whole, cents = ''] = AMOUNT.exec(amount.text) ?? [];
  if (whole === undefined) throw createRefusal(file, amount, explain('errors.bankFile.notCents'));
  if (direction !== 'CRDT' && direction !== 'DBIT')
    throw createRefusal(file, amount, explain('errors.bankFile.noDirection'));
  return BigInt(whole + cents.padEnd(2, '0')) * (direction === 'CRDT' ? 1n : -1n);
}

/** The day as the bank wrote it, whatever the time zone. */
function readDay(entry: XmlElement, paths = BOOKING_DATES): number | undefined {
  const text = paths.map((path) => findText(entry, path)).find(Boolean) ?? '';
  const ms = Date.parse(`${text.slice(0, 10)}T00:00:00Z`);
  const isDay = ms >= 0 && new Date(ms).toISOString().startsWith(text.slice(0, 10));
  return isDay ? ms / DAY_MS : undefined;
}

/** Banks differ in whether a return swaps the roles, so our own account rules a party out. */
function readParty(detail: XmlElement | undefined, isDebtor: boolean, account: string) {
  const parties = findElement(detail, 'RltdPties');
  const read = (role: string): Pick<Transaction, 'name' | 'iban'> => ({
    name: cleanText(findText(parties, `${role}/Nm`) ?? findText(parties, `${role}/Pty/Nm`) ?? ''),
    iban: compactIdentifier(readId(parties, `${role}Acct/Id/IBAN`)),
  });
  const [likely, other] = isDebtor ? [read('Dbtr'), read('Cdtr')] : [read('Cdtr'), read('Dbtr')];
  return likely.iban === account && other.iban !== account ? other : likely;
}

function readRemittance(detail: XmlElement | undefined): string {
  const info = findElement(detail, 'RmtInf');
  const structured = listChildren(info, 'Strd').flatMap((part) => [
    findText(part, 'CdtrRefInf/Ref'),
    ...listChildren(part, 'AddtlRmtInf').map(({ text }) => text),
  ]);
  const lines = listChildren(info, 'Ustrd').map(({ text }) => text);
  const parts = [...structured, lines.join(' ')].filter(Boolean);
  return parts.join(' / ') || (findText(detail, 'AddtlTxInf') ?? '');
}

/** Only helps to find what was returned, so an amount that cannot be read is left out. */
function readOriginalCents(detail: XmlElement | undefined, at: Place): bigint {
  const amount = findElement(detail, 'AmtDtls/InstdAmt/Amt');
  const isUsable = amount !== undefined && at.isOwnCurrency(amount.attributes.Ccy ?? '');
  return isUsable && AMOUNT.test(amount.text) ? readCents(at.file, amount, 'CRDT') : 0n;
}

function readDetail(entry: XmlElement, detail: XmlElement | undefined, cents: bigint, at: Place) {
  const isReturn =
    findElement(detail, 'RtrInf') !== undefined ||
    /^(true|1)$/.test(findText(entry, 'RvslInd') ?? '') ||
    [entry, detail].some((one) => RETURN_CODES.includes(readId(one, 'BkTxCd/Domn/Fmly/SubFmlyCd')));
  return {
    cents,
    isReturn,
    returnCode: readId(detail, 'RtrInf/Rsn/Cd', 'RtrInf/Rsn/Prtry'),
    mandate: readId(detail, 'Refs/MndtId'),
    originalCents: isReturn ? readOriginalCents(detail, at) : 0n,
    isTransfer: [entry, detail].some((one) => readId(one, 'BkTxCd/Domn/Fmly/Cd') === 'RCDT'),
    detailId: readId(detail, 'Refs/AcctSvcrRef', 'Refs/TxId'),
    endToEndId: readId(detail, 'Refs/EndToEndId'),
    text: cleanText(readRemittance(detail)),
    ...readParty(detail, cents > 0n !== isReturn, at.account),
  };
}

type Part = ReturnType<typeof readDetail>;

/** The transactions of a batch entry; undefined if their amounts do not explain the entry's. */
function splitEntry(entry: XmlElement, details: readonly XmlElement[], total: bigint, at: Place) {
  const currency = findElement(entry, 'Amt')?.attributes.Ccy;
  const parts: Part[] = [];
  for (const detail of details) {
    const amount = ['Amt', 'AmtDtls/TxAmt/Amt', 'AmtDtls/InstdAmt/Amt']
      .map((path) => findElement(detail, path))
      .find((one) => one !== undefined && one.attributes.Ccy === currency);
    if (amount === undefined) return undefined;
    const direction = findText(detail, 'CdtDbtInd') ?? findText(entry, 'CdtDbtInd');
    parts.push(readDetail(entry, detail, readCents(at.file, amount, direction), at));
  }
  const rest = total - sumCents(parts);
  if (rest === 0n) return parts;
  const hasCharges = [entry, ...details].some((one) => findElement(one, 'Chrgs') !== undefined);
  const isExplained = haveSameSign(rest, total) || (hasCharges && rest < 0n);
  return isExplained ? [...parts, readDetail(entry, undefined, rest, at)] : undefined;
}

function findExclusion(entry: XmlElement, currency: string, at: Place): Exclusion | undefined {
  // Some banks name the account by its national number, which is the end of its IBAN.
  if (at.iban !== '' && !at.iban.endsWith(at.account)) return 'otherAccount';
  if (readId(entry, 'Sts/Cd', 'Sts') !== 'BOOK') return 'notBooked';
  if ((readDay(entry) ?? 0) * DAY_MS > at.nowMs + MAX_ZONE_OFFSET_MS) return 'notBooked';
  return at.isOwnCurrency(currency) ? undefined : 'otherCurrency';
}

function readEntry(entry: XmlElement, at: Place): CamtEntry {
  const amount = findElement(entry, 'Amt');
  const currency = amount?.attributes.Ccy;
  if (amount === undefined || currency === undefined)
    throw createRefusal(at.file, entry, explain('errors.bankFile.noAmount'));
  const totalCents = readCents(at.file, amount, findText(entry, 'CdtDbtInd'));
  const exclusion = findExclusion(entry, currency, at);
  const day = readDay(entry);
  if (day === undefined && exclusion === undefined)
    throw createRefusal(at.file, entry, explain('errors.bankFile.noDate'));
  const groups = listChildren(entry, 'NtryDtls');
  const details = groups.flatMap((group) => listChildren(group, 'TxDtls'));
  const isBatch = details.length > 1 || Number(findText(groups[0], 'Btch/NbOfTxs')) > 1;
  const parts = (isBatch ? splitEntry(entry, details, totalCents, at) : undefined) ?? [
    readDetail(entry, isBatch ? undefined : details[0], totalCents, at),
  ];
  const batchId =
    readId(groups[0], 'Btch/PmtInfId', 'Btch/MsgId') ||
    readId(details[0], 'Refs/PmtInfId', 'Refs/MsgId');
  const remark = cleanText(findText(entry, 'AddtlNtryInf') ?? '');
  const entryId = readId(entry, 'AcctSvcrRef');
  const shared = { format: at.format, line: entry.line, day: day ?? 0, totalCents, currency };
  const complete = (part: Part): CamtTransaction => ({
    ...shared,
    ...part,
    batchId,
    exclusion,
    entryId,
  });
  const only = parts.length === 1 ? parts[0] : undefined;
  const sum = only ?? readDetail(entry, undefined, totalCents, at);
  const whole = complete({ ...sum, text: sum.text || remark });
  const all = only === undefined ? parts.map(complete) : [whole];
  return { whole, parts: all.filter(({ cents }) => cents !== 0n) };
}

/** The first booked balance of one of these types that is in the community's currency. */
function readBalance(balances: readonly XmlElement[], types: readonly string[], at: Place) {
  for (const balance of balances) {
    const amount = findElement(balance, 'Amt');
    if (amount === undefined || !at.isOwnCurrency(amount.attributes.Ccy ?? '')) continue;
    if (!types.includes(readId(balance, 'Tp/CdOrPrtry/Cd'))) continue;
    const cents = readCents(at.file, amount, findText(balance, 'CdtDbtInd'));
    return { element: balance, cents, day: readDay(balance, ['Dt/Dt', 'Dt/DtTm']) };
  }
  return undefined;
}

/** Where a statement is cut into pages, an interim balance (ITBD) ends one and begins the next. */
function readBalances(statement: XmlElement, at: Place) {
  const all = listChildren(statement, 'Bal');
  const booked = readBalance(all, ['OPBD', 'PRCD'], at);
  const closed = readBalance(all, ['CLBD'], at);
  const opening = booked ?? readBalance(closed ? all : all.slice(0, -1), ['ITBD'], at);
  const others = all.filter((one) => one !== opening?.element).reverse();
  const closing = closed ?? readBalance(others, ['ITBD'], at);
  return { openingCents: opening?.cents, closingCents: closing?.cents, closingDay: closing?.day };
}

function readCount(from: XmlElement | undefined, ...paths: readonly string[]): number {
  const count = Number(readId(from, ...paths));
  return Number.isSafeInteger(count) && count > 0 ? count : 0;
}

/** Throws FILE_FORMAT. */
export function readStatements({ file, root }: IsoMessage, context: CamtContext): CamtStatement[] {
  const message = root.children.find(({ name }) => Object.hasOwn(MESSAGES, name));
  const [format, name = ''] = MESSAGES[message?.name ?? ''] ?? [];
  if (format === undefined) throw createRefusal(file, root, explain('errors.bankFile.notCamt'));
  return listChildren(message, name).map((statement) => {
    const account = compactIdentifier(readId(statement, 'Acct/Id/IBAN', 'Acct/Id/Othr/Id'));
    const place = { ...context, file, format, account };
    const paging = findElement(statement, 'StmtPgntn') ?? findElement(message, 'GrpHdr/MsgPgntn');
    return {
      file,
      line: statement.line,
      format,
      account,
      number: readCount(statement, 'ElctrncSeqNb', 'LglSeqNb'),
      page: readCount(paging, 'PgNb') || 1,
      isLastPage: !/^(false|0)$/.test(findText(paging, 'LastPgInd') ?? ''),
      entries: listChildren(statement, 'Ntry').map((entry) => readEntry(entry, place)),
      ...(format === '053' && context.readsBalances ? readBalances(statement, place) : {}),
    };
  });
}

/** Whether the file is XML or an archive, and so camt and not a CSV export. */
export const isCamt = (file: string, bytes: Uint8Array): boolean =>
  (isZip(bytes) && !isWorkbook(file, bytes)) ||
  /^[\s\0\xEF\xBB\xBF\xFE\xFF]*</.test(Buffer.from(bytes.subarray(0, 200)).toString('latin1'));
