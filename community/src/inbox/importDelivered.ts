// Hands one delivered file to the importer that it is for. Whatever would need an answer, a
// confirmation or a guess is not imported (docs/operators/inbox.md).
import { basename } from 'node:path';
import { findLocalDay } from '../../../bills/src/sharing/calendar.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { MAX_BANK_STATEMENT_BYTES } from '../../../core/src/limits.js';
import { hasRememberedLayout } from '../../../formats/src/bank/openExport.js';
import { attempt, omitFileName } from '../../../formats/src/files/fileError.js';
import type { DataFile } from '../../../formats/src/intervals/read.js';
import { SDAT_TOTALS } from '../../../formats/src/intervals/sdat.js';
import type { SeriesTotal } from '../../../formats/src/intervals/totals.js';
import { findPoint } from '../../../formats/src/portal/points.js';
import { endsInCharacter } from '../../../formats/src/table/cutRow.js';
import { ExplainedError, explainError } from '../../../messages/src/explainedError.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import { mayBeCut } from '../bank/cutExports.js';
import { listMappings, readLastId } from '../bank/imports.js';
import { type ImportOptions, recordFile } from '../bank/importStatement.js';
import { isProposed, openBankFile, readBankFile } from '../bank/statementFile.js';
import { recogniseBytes } from '../importing/fileKind.js';
import type { Outcome } from '../importing/importer.js';
import { readCommunity } from '../register/community.js';
import type { Register } from '../register/database.js';
import { hashPoint, type InboxFile, namesErasedPoint } from '../register/inboxTables.js';
import {
  endsInCutRow,
  endsInZeros,
  INCOMPLETE,
  isOpenEnded,
  isStartOfBooked,
  isStartOfImported,
  REPLACED,
} from './cutFiles.js';
import { refuseSize } from './folderFiles.js';
import { recogniseWrapper } from './mailFiles.js';

export interface Result extends Pick<InboxFile, 'state' | 'kind'> {
  readonly reason?: Explanation;
  /** Whether a later attempt may get more out of the file, or a cut of it may follow. */
  readonly needsCopy?: boolean;
  /** An equal file of another name would be about another metering point. */
  readonly dependsOnName?: boolean;
  readonly hasErased?: boolean;
  readonly bankImport?: number;
}

/** Reads the messages of a grid operator with which the community is in conversation. */
export interface MessageReader {
  /** The id of the only source whose files it reads. */
  readonly source: number;
  /** Changes with all that can change how it reads a file. */
  readonly stamp: string;
  /** Undefined for a file that is no such message. Throws a coded error for one that must wait. */
  read(file: DataFile): 'imported' | 'ignored' | undefined;
}

export interface Readers {
  readonly messages?: MessageReader | undefined;
  /** Undefined in a prepaid community. */
  readonly readMeters: ((file: DataFile, answers?: { isPreview: true }) => Outcome) | undefined;
  /** Undefined where statements are not to be booked. */
  readonly chain: Omit<ImportOptions, 'file'> | undefined;
}

const MAX_NAMED_POINTS = 5;
/** Covering letters, logos and signatures. */
const NO_DATA = /\.(pdf|html?|png|jpe?g|gif|svg|webp|bmp|p7s|asc|sig|ics|vcf)$/i;
const PICTURE = /^(\x89PNG|\xff\xd8\xff|GIF8)/;
/** Exchange gives this name to the rest of a letter, but also to a file that had none. */
const LETTER_PART = /(^|\/)ATT\d+\.txt$/i;
const START_BYTES = 4096;

const readStart = ({ bytes }: DataFile): string =>
  Buffer.from(bytes.subarray(0, START_BYTES)).toString('latin1');

const wait = (kind: Result['kind'], reason: Explanation): Result => ({
  state: 'waiting',
  kind,
  reason,
  needsCopy: true,
});

const ERASED: Result = {
  state: 'waiting',
  kind: 'meters',
  reason: explain('errors.inbox.erasedValues'),
  hasErased: true,
};

/** Throws for whatever the operator should see first; the caller's transaction undoes it. */
function bookStatement(
  register: Register,
  { name, bytes }: DataFile,
  chain: NonNullable<Readers['chain']>,
): Result {
  const refuse = (why: Explanation): ProtocolError => new ExplainedError('CHECK_FAILED', why);
  if (bytes.length > MAX_BANK_STATEMENT_BYTES) throw refuseSize(MAX_BANK_STATEMENT_BYTES);
  const opened = openBankFile(register, { file: name }, bytes);
  if (opened.table !== undefined && isProposed(opened.table))
    throw refuse(explain('errors.inbox.unknownExport'));
  if (register.get('SELECT 1 FROM bank_withdrawn WHERE digest = ?', opened.digest))
    throw refuse(explain('errors.inbox.withdrawn'));
  const contents = readBankFile(register, opened, chain.currency);
  const isCut = contents.reports.some(({ leftOut }) => leftOut.at(-1)?.reason === 'cut');
  if (isCut || (opened.table && mayBeCut(opened.table))) throw refuse(INCOMPLETE);
  if (contents.orderFiles?.length) throw refuse(explain('errors.inbox.orderFile'));
  if (readCommunity(register).iban === '') throw refuse(explain('errors.inbox.noIban'));
  const before = readLastId(register, 'bank_imports');
  const result = recordFile(register, contents, { file: name, ...chain });
  if (result.otherAccounts.length > 0) throw refuse(explain('errors.inbox.otherAccount'));
  const { unclear, payeeMismatch } = result.counts;
  const isInDoubt = unclear + payeeMismatch + result.unbalancedLines.length > 0;
  if (isInDoubt || result.balanceCheck === 'contradicted')
    throw refuse(explain('errors.inbox.doubtfulStatement'));
  const bankImport = readLastId(register, 'bank_imports');
  const needsCopy = opened.table !== undefined;
  return { state: 'imported', kind: 'bank', needsCopy, ...(bankImport > before && { bankImport }) };
}

/** Undoes `work` if it refuses the file, which then waits. */
function tryReading<Read extends Result | undefined>(
  register: Register,
  kind: Result['kind'],
  work: () => Read,
): Read | Result {
  try {
    return register.transact(work);
  } catch (error) {
    // The register's own faults, such as a full disk, would meet every file.
    if (!(error instanceof ProtocolError) || /^(STORE_WRITE|NOT_READY)$/.test(error.code))
      throw error;
    return wait(kind, omitFileName(explainError(error)));
  }
}

function readStatement(register: Register, file: DataFile, { chain }: Readers): Result {
  if (chain === undefined) return wait('bank', explain('errors.inbox.belongs', { kind: 'bank' }));
  return tryReading(register, 'bank', () => bookStatement(register, file, chain));
}

/** A register that was restored from before the file's arrival does not know that it was erased. */
const mentionsErased = (register: Register, { name, bytes }: DataFile): boolean =>
  namesErasedPoint(register, `${name} ${Buffer.from(bytes).toString('latin1')}`);

function readMessage(
  register: Register,
  file: DataFile,
  reader: MessageReader,
): Result | undefined {
  const result = tryReading(register, 'other', (): Result | undefined => {
    const state = reader.read(file);
    return state && { state, kind: 'other' };
  });
  return result?.needsCopy && mentionsErased(register, file) ? ERASED : result;
}

function hasErasedValues(register: Register, totals: readonly SeriesTotal[]): boolean {
  const { zone } = readCommunity(register);
  const sql = 'SELECT 1 FROM inbox_erased WHERE point = ? AND day >= ?';
  return totals.some(({ point, fromMs }) =>
    register.get(sql, hashPoint(point), findLocalDay(zone, fromMs)),
  );
}

function judgeValues(register: Register, outcome: Exclude<Outcome, { error: unknown }>): Result {
  const isTable = 'questions' in outcome ? outcome.isTable : outcome.naming !== undefined;
  // A table that states no point gets the one in its name.
  const namesPoint = isTable && findPoint(basename(outcome.name)) !== undefined;
  if ('questions' in outcome) {
    const { questions, totals } = outcome;
    const questioned = questions.map(({ why }) => omitFileName(why));
    if (hasErasedValues(register, totals)) return ERASED;
    const dependsOnName =
      namesPoint || questions.some(({ kind }) => kind === 'point' || kind === 'pointNumber');
    return { ...wait('meters', explain('errors.inbox.questioned', { questioned })), dependsOnName };
  }
  const { unknown, naming, format, notes, totals } = outcome;
  // Such totals are not those of a validated month.
  if (format === SDAT_TOTALS && outcome.source === undefined)
    return { state: 'ignored', kind: 'other' };
  const dependsOnName = namesPoint || naming === 'fileName' || format === 'Enedis';
  const imported = { state: 'imported', kind: 'meters', dependsOnName } as const;
  const isErased = notes.some(({ reason }) => reason === 'errors.meterImport.erasedValues');
  const ids = [...new Set(unknown.flatMap(({ id, isOutsideDates }) => (isOutsideDates ? [] : id)))];
  if (isErased || (unknown.length > 0 && hasErasedValues(register, totals))) {
    const isNew = (id: string): boolean =>
      register.get('SELECT 1 FROM inbox_erased WHERE point = ?', hashPoint(id)) === undefined;
    return ids.some(isNew) ? { ...ERASED, kind: 'points' } : { ...imported, hasErased: true };
  }
  // Days before a move need no decision, but its date may yet be corrected.
  if (ids.length === 0) return { ...imported, needsCopy: unknown.length > 0 };
  const points = ids.slice(0, MAX_NAMED_POINTS).join(', ');
  const reason = explain('errors.inbox.unknownPoints', { points, count: ids.length });
  return { ...wait('points', reason), dependsOnName };
}

/** Whether a table has a layout that the operator has confirmed as a bank's. */
function isKnownExport(register: Register, { name, bytes }: DataFile): boolean {
  if (bytes.length > MAX_BANK_STATEMENT_BYTES) return false;
  return attempt(() => hasRememberedLayout(name, bytes, listMappings(register))) === true;
}

const SUPERSEDED: Result = { state: 'ignored', kind: 'meters', reason: REPLACED };

/** A cut table must not overrule values, and its whole version may have come first. */
function judgeCutTable(register: Register, file: DataFile, preview: Outcome): Result | undefined {
  const totals = 'totals' in preview ? preview.totals : [];
  if (isStartOfImported(register, file, totals)) return SUPERSEDED;
  if (NO_DATA.test(file.name) || LETTER_PART.test(file.name) || !endsInCutRow(file))
    return undefined;
  if (hasErasedValues(register, totals) || mentionsErased(register, file)) return ERASED;
  const dependsOnName = findPoint(basename(file.name)) !== undefined;
  return { ...wait('meters', INCOMPLETE), dependsOnName };
}

/** What no importer is asked about. */
function judgeForm(register: Register, file: DataFile): Result | undefined {
  if (PICTURE.test(readStart(file))) return { state: 'ignored', kind: 'other' };
  const isUnwritten =
    (endsInZeros(file.bytes) || endsInCharacter(file.bytes)) && !NO_DATA.test(file.name);
  const reason = recogniseWrapper(file) ?? (isUnwritten ? INCOMPLETE : undefined);
  return reason && (mentionsErased(register, file) ? ERASED : wait('other', reason));
}

function readDelivered(register: Register, file: DataFile, readers: Readers): Result {
  const unread = judgeForm(register, file);
  if (unread !== undefined) return unread;
  const message = readers.messages && readMessage(register, file, readers.messages);
  if (message !== undefined) return message;
  const kind = recogniseBytes(file.name, file.bytes);
  const isXml = /^\W{0,8}<[?!\w]/.test(readStart(file).replace(/^\xef\xbb\xbf/, ''));
  if (readers.chain && (isXml ? kind === 'bank' : isKnownExport(register, file)))
    return readStatement(register, file, readers);
  const mayBeMeters = kind === 'meters' || kind === undefined;
  const isOpen = mayBeMeters && isOpenEnded(file.bytes);
  const preview = isOpen ? readers.readMeters?.(file, { isPreview: true }) : undefined;
  const cut = preview && judgeCutTable(register, file, preview);
  if (cut !== undefined) return cut;
  const outcome = readers.readMeters?.(file);
  if (outcome && 'questions' in outcome && isStartOfImported(register, file, outcome.totals))
    return SUPERSEDED;
  if (outcome !== undefined && !('error' in outcome))
    if (!('questions' in outcome) || mayBeMeters) return judgeValues(register, outcome);
  if (NO_DATA.test(file.name)) return { state: 'ignored', kind: 'other' };
  if (kind === 'bank') return readStatement(register, file, readers);
  if (kind === undefined && LETTER_PART.test(file.name)) return { state: 'ignored', kind: 'other' };
  if (mentionsErased(register, file)) return ERASED;
  if (kind === 'prices' || kind === 'members')
    return wait('other', explain('errors.inbox.belongs', { kind }));
  if (outcome === undefined || !('error' in outcome))
    return wait('other', explain('errors.inbox.noStatement'));
  return wait(outcome.isTable ? 'meters' : 'other', omitFileName(explainError(outcome.error)));
}

/** Inside a transaction. Throws only for the register's own faults. */
export function importDelivered(register: Register, file: DataFile, readers: Readers): Result {
  const result = readDelivered(register, file, readers);
  const mayBeStart =
    result.state === 'waiting' && (result.kind === 'bank' || result.reason === INCOMPLETE);
  return mayBeStart && isStartOfBooked(register, file) ? { ...SUPERSEDED, kind: 'bank' } : result;
}
