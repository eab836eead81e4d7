// Takes delivered files into the register, each once. A file's import and its row in the inbox are
// one transaction, and a file that cannot be imported waits with its reason.
import { createHash } from 'node:crypto';
import { rmSync, writeFileSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import { ProtocolError } from '../../../core/src/errors.js';
import { omitFileName } from '../../../formats/src/files/fileError.js';
import {
  type DataFile,
  type ReadOptions,
  unpackFile,
} from '../../../formats/src/intervals/read.js';
import { ExplainedError, explainError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { makeDirectory, syncDirectory } from '../../../platform/src/directory.js';
import { listMappings } from '../bank/imports.js';
import { listOwnIbans } from '../bank/ownAccounts.js';
import { listSavedProfiles, listSpreadFormats } from '../importing/savedProfiles.js';
import type { Register } from '../register/database.js';
import {
  hasCopy,
  type InboxFile,
  IS_BOOKED,
  locateCopy,
  namesErasedPoint,
  readCopy,
} from '../register/inboxTables.js';
import { listPoints } from '../register/points.js';
import {
  describeStart,
  dismissEarlier,
  INCOMPLETE,
  isOpenEnded,
  REPLACED,
  replaceStarts,
  replaceUnread,
  type Start,
} from './cutFiles.js';
import { MAX_COPIES, MAX_COPIES_BYTES, MAX_STRANGERS } from './limits.js';
import { importDelivered, type Readers, type Result } from './importDelivered.js';
import type { DeliveredFile } from './source.js';

type Arrival = Pick<InboxFile, 'source' | 'origin' | 'sender' | 'name' | 'receivedMs' | 'arrival'>;
type Row = Arrival & Pick<InboxFile, 'digest' | 'hash' | 'copyBytes'> & Start;

export interface IntakeOptions extends Readers, Pick<ReadOptions, 'limits' | 'onSkipped'> {
  readonly source: number;
  readonly origin: string;
  /**
   * For a caller that delivers a file again by itself when a later attempt may get more out of it.
   * No copy is kept, and known files go to the importer too.
   */
  readonly onIncomplete?: () => void;
}

const MAX_NAME_CHARS = 1000;
/** Each fetch meets these again, until they are read or removed at their source. */
const ENTRY_FAULTS = [
  ...['errors.inbox.unreadableFolder', 'errors.inbox.brokenLink'],
  ...['errors.inbox.serverLink', 'errors.inbox.badName', 'errors.inbox.mailWithheld'],
  'errors.intervals.notRegularFile',
];
/** An empty file of another name only signals something, such as the end of a transfer. */
const DATA_NAME = /\.(csv|tsv|xml|xlsx|json|edi|zip|gz)$/i;

function computeHash(...parts: readonly (Uint8Array | string)[]): Buffer {
  const hash = createHash('sha256');
  for (const part of parts) hash.update(part);
  return hash.digest();
}

const isBlank = (bytes: Uint8Array): boolean => !bytes.some(Boolean);

const cleanName = (name: string): string => name.replace(/\p{Cc}/gu, '_').slice(-MAX_NAME_CHARS);

/** All that can change how a file is read. */
export function hashAnswers(register: Register, stamp = ''): string {
  const answers = [
    stamp,
    listPoints(register).map((one) => [one.id, one.direction, one.firstDay, one.lastDay]),
    [listSavedProfiles(register), listSpreadFormats(register)],
    [[...listMappings(register)], listOwnIbans(register)],
  ];
  return computeHash(JSON.stringify(answers)).toString('base64url');
}

export class Intake {
  readonly counts = { imported: 0, waiting: 0 };
  readonly #register: Register;
  readonly #options: IntakeOptions;
  readonly #answers: string;
  readonly #refused = new Set<string>();
  readonly #copies: { count: number; bytes: number };

  constructor(register: Register, options: IntakeOptions) {
    this.#register = register;
    this.#options = options;
    this.#answers = hashAnswers(register, options.messages?.stamp);
    this.#copies = register.get(
      'SELECT count(*) AS count, total(copyBytes) AS bytes FROM inbox_files WHERE copyBytes > 0',
    ) as { count: number; bytes: number };
  }

  /** Throws only for the register's own faults. */
  take(file: DeliveredFile): void {
    if ('error' in file) {
      this.#refuse(this.#describe(file), file.error, file.start);
    } else if ('unneeded' in file) {
      this.#list(this.#describe(file), { state: 'ignored', kind: 'other', reason: file.unneeded });
    } else if ('distrust' in file) {
      const state = file.isStranger ? 'ignored' : 'waiting';
      this.#listSender(this.#describe(file), { state, kind: 'sender', reason: file.distrust });
    } else this.#unpack(file);
  }

  #describe(
    file: Pick<DeliveredFile, 'name' | 'sender' | 'id'>,
    content: Uint8Array | '' = '',
  ): Arrival {
    const { source, origin } = this.#options;
    const [name, sender] = [cleanName(file.name), cleanName(file.sender ?? '')];
    const arrival = computeHash(JSON.stringify([name, file.id]), content);
    return { source, origin, sender, name, arrival, receivedMs: this.#register.now() };
  }

  #unpack(file: DeliveredFile & DataFile): void {
    const [register, { source, limits }] = [this.#register, this.#options];
    const content = computeHash(file.bytes);
    const describe = (name: string): Arrival => this.#describe({ ...file, name }, content);
    const onSkipped = (name: string, error: ProtocolError): void => {
      const { entries = 0, bytes = 0 } = limits ?? {};
      const why = explain('errors.inbox.archiveTooLarge', { entries, mebibytes: bytes >> 20 });
      const isOverLimit = limits !== undefined && error.code === 'TOO_LARGE';
      const cause = isOverLimit ? new ExplainedError('TOO_LARGE', why) : error;
      this.#refuse(describe(name), cause, name === file.name ? file.bytes : undefined);
    };
    if (file.sender === undefined && !isBlank(file.bytes))
      replaceUnread(register, source, cleanName(file.name));
    let isArchive = true;
    for (const { name, bytes } of unpackFile(file, { limits, onSkipped })) {
      isArchive &&= name !== file.name;
      if (!isBlank(bytes)) this.#takeBytes(describe(name), bytes);
      else if (bytes.length > 0 || DATA_NAME.test(name))
        onSkipped(name, new ExplainedError('FILE_FORMAT', INCOMPLETE));
      else {
        const reason = explain('errors.inbox.empty');
        this.#list(describe(name), { state: 'ignored', kind: 'other', reason });
      }
    }
    if (isArchive) replaceStarts(register, file, false);
  }

  #refuse(arrival: Arrival, error: ProtocolError, start: Uint8Array | undefined): void {
    this.#options.onSkipped?.(arrival.name, error);
    const reason = omitFileName(explainError(error));
    this.#list(arrival, { state: 'waiting', kind: 'other', reason }, describeStart(start));
  }

  /** Reads the copies again whose answers have changed. False if `hasTime` ended that early. */
  retry(hasTime: () => boolean): boolean {
    const register = this.#register;
    const sql = `SELECT * FROM inbox_files INDEXED BY inbox_copies
      WHERE copyBytes > 0 AND id > ? AND state != 'dismissed' AND triedWith != ?
      AND NOT (${IS_BOOKED}) ORDER BY id LIMIT 1`;
    const findNext = (after: number): InboxFile | undefined =>
      register.get(sql, after, this.#answers);
    for (let known = findNext(0); known !== undefined; known = findNext(known.id)) {
      if (!hasCopy(register, known)) continue;
      const bytes = readCopy(register, known);
      if (bytes === undefined) this.#dropDamagedCopy(known);
      else this.#read(known, bytes, known);
      if (!hasTime()) return false;
    }
    return true;
  }

  #dropDamagedCopy(file: InboxFile): void {
    const register = this.#register;
    const sql = "UPDATE inbox_files SET state = 'waiting', reason = ?, copyBytes = 0 WHERE id = ?";
    const reason = JSON.stringify(explain('errors.inbox.copyDamaged'));
    register.transact(() => register.run(sql, reason, file.id));
    rmSync(locateCopy(register, file), { force: true });
  }

  /** After a complete fetch, which has met every link, subfolder and mail that is still faulty. */
  dropFixedEntries(): void {
    const register = this.#register;
    const sql = `SELECT id, digest FROM inbox_files WHERE state = 'waiting' AND kind = 'other'
      AND source = ? AND reason ->> 'reason' IN (SELECT value FROM json_each(?))`;
    const rows = register.all<InboxFile>(sql, this.#options.source, JSON.stringify(ENTRY_FAULTS));
    for (const { id } of rows.filter(
      ({ digest }) => !this.#refused.has(Buffer.from(digest).toString('hex')),
    ))
      register.transact(() => register.run('DELETE FROM inbox_files WHERE id = ?', id));
  }

  #takeBytes(arrival: Arrival, bytes: Uint8Array): void {
    const hash = computeHash(bytes);
    const known = this.#register.get<InboxFile>(
      'SELECT * FROM inbox_files WHERE digest IN (?, ?)',
      ...[hash, computeHash(hash, basename(arrival.name))],
    );
    // A restore leaves a waiting file without its copy. An erasure also takes its name, for good.
    const lacksCopy =
      known !== undefined &&
      known.name !== '' &&
      (known.state === 'waiting' ||
        (known.state === 'imported' && known.kind !== 'bank' && known.copyBytes > 0)) &&
      readCopy(this.#register, known) === undefined;
    if (known === undefined || lacksCopy || this.#options.onIncomplete !== undefined)
      this.#read(arrival, bytes, known);
    else replaceStarts(this.#register, { name: arrival.name, bytes }, known.state === 'imported');
    if (known !== undefined && this.#options.onIncomplete === undefined)
      this.#listRepeat(arrival, known);
  }

  /** A source that is read again delivers the same arrivals, which are no repeats. */
  #listRepeat(arrival: Arrival, known: InboxFile): void {
    const isFirst = known.arrival
      ? Buffer.compare(known.arrival, arrival.arrival ?? known.digest) === 0
      : [arrival.name, ''].includes(known.name);
    if (isFirst) return;
    // A name that was forgotten must not come back.
    const named = known.name === '' ? { ...arrival, name: '', sender: '' } : arrival;
    this.#list(named, {
      state: 'ignored',
      kind: 'other',
      reason: explain('errors.inbox.repeated'),
    });
  }

  /** A bug in a reader must not keep a source's other files waiting. A command reports it. */
  #attempt(file: DataFile, source: number): Result {
    const { messages, ...others } = this.#options;
    const readers = messages?.source === source ? this.#options : others;
    try {
      return this.#register.transact(() => importDelivered(this.#register, file, readers));
    } catch (error) {
      if (error instanceof ProtocolError || this.#options.onIncomplete) throw error;
      // The error's message may quote the file.
      const where = /^\s+at (\S+)/m.exec((error as Error).stack ?? '')?.[1] ?? '';
      const reason = explain('errors.inbox.readerFailed', { where: basename(where) });
      return { state: 'waiting', kind: 'other', reason, needsCopy: true };
    }
  }

  #read(arrival: Arrival, bytes: Uint8Array, known: InboxFile | undefined): void {
    const [register, hash, { name, source, sender }] = [
      this.#register,
      computeHash(bytes),
      arrival,
    ];
    const { result, keepsCopy } = register.transact(() => {
      const result = this.#attempt({ name, bytes }, source);
      const ownDigest = result.dependsOnName ? computeHash(hash, basename(name)) : hash;
      const digest = known?.digest ?? ownDigest;
      const hadCopy = known !== undefined && readCopy(register, known) !== undefined;
      const keepsCopy = result.needsCopy === true && (hadCopy || this.#storeCopy(digest, bytes));
      const mayContinue =
        result.state === 'waiting' || (result.state === 'imported' && isOpenEnded(bytes));
      const start = describeStart(mayContinue && !result.hasErased ? bytes : undefined);
      const copyBytes = keepsCopy ? bytes.length : 0;
      this.#save({ ...arrival, ...start, digest, hash, copyBytes }, result);
      if (
        result.state !== known?.state &&
        (result.state === 'imported' || result.state === 'waiting')
      )
        this.counts[result.state]++;
      return { result, keepsCopy };
    });
    if (known !== undefined && !keepsCopy) rmSync(locateCopy(register, known), { force: true });
    const isImported = result.state === 'imported' || result.kind === 'points';
    replaceStarts(register, { name, bytes }, isImported);
    if (sender === '' && known === undefined) dismissEarlier(register, { source, name, hash });
    // The importer has not reported these.
    if (result.reason === INCOMPLETE || result.reason === REPLACED)
      this.#options.onSkipped?.(name, new ExplainedError('FILE_FORMAT', result.reason));
  }

  /** False if the inbox is full, or the caller needs no copy. */
  #storeCopy(digest: Uint8Array, bytes: Uint8Array): boolean {
    const [copies, { onIncomplete }] = [this.#copies, this.#options];
    onIncomplete?.();
    if (onIncomplete !== undefined) return false;
    if (copies.count >= MAX_COPIES || copies.bytes + bytes.length > MAX_COPIES_BYTES) return false;
    const path = locateCopy(this.#register, { digest });
    makeDirectory(dirname(path));
    writeFileSync(path, bytes, { mode: 0o600, flush: true });
    syncDirectory(dirname(path));
    copies.count++;
    copies.bytes += bytes.length;
    return true;
  }

  /** Lists an arrival that no importer reads, once. */
  #list(arrival: Arrival, result: Result, start: Start = describeStart(undefined)): void {
    const register = this.#register;
    const digest = computeHash(arrival.arrival ?? '', JSON.stringify(result.reason));
    const known = register.get<InboxFile>('SELECT * FROM inbox_files WHERE digest = ?', digest);
    // A path that was read meanwhile can fail again. What a longer file has replaced stays so.
    const isBack = known?.state === 'ignored' && result.state === 'waiting' && !start.startBytes;
    if (result.state === 'waiting') this.#refused.add(digest.toString('hex'));
    if (known !== undefined && !isBack) return;
    register.transact(() =>
      this.#save({ ...arrival, ...start, digest, hash: undefined, copyBytes: 0 }, result),
    );
    if (result.state === 'waiting') this.counts.waiting++;
  }

  /** Counts a mail that was not read in the row of its sender, which a dismissal does not hide. */
  #listSender(arrival: Arrival, result: Result): void {
    const register = this.#register;
    const digest = computeHash(JSON.stringify([arrival.source, arrival.name, result.reason]));
    register.transact(() => {
      const known = register.get<InboxFile>('SELECT * FROM inbox_files WHERE digest = ?', digest);
      register.run('DELETE FROM inbox_files WHERE digest = ?', digest);
      const start = describeStart(undefined);
      this.#save({ ...arrival, ...start, digest, hash: undefined, copyBytes: 0 }, result);
      register.run(
        'UPDATE inbox_files SET times = ? WHERE digest = ?',
        (known?.times ?? 0) + 1,
        digest,
      );
      register.run(
        `DELETE FROM inbox_files WHERE id IN (SELECT id FROM inbox_files
           WHERE state = ? AND kind = 'sender' ORDER BY id DESC LIMIT -1 OFFSET ?)`,
        ...[result.state, MAX_STRANGERS],
      );
      if (result.state === 'waiting' && known?.state !== 'waiting') this.counts.waiting++;
    });
  }

  #save(file: Row, result: Result): void {
    const { digest, hash, source, origin, sender, receivedMs, copyBytes } = file;
    const { state, kind, reason, bankImport, hasErased } = result;
    // A copy needs its name to be read again.
    const isErased = hasErased || (copyBytes === 0 && namesErasedPoint(this.#register, file.name));
    const name = isErased ? '' : file.name;
    this.#register.run(
      `INSERT INTO inbox_files VALUES (NULL, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, 1, ?, ?)
       ON CONFLICT (digest) DO UPDATE SET (origin, sender, name, state, kind, reason, copyBytes,
         triedWith, unapprovedImport, startBytes, startHash) = (?4, ?5, ?6, ?8, ?9, ?10, ?11, ?12,
         coalesce(?13, unapprovedImport), ?15, ?16)`,
      ...[digest, hash, source, origin, sender, name, receivedMs, state, kind],
      ...[reason && JSON.stringify(reason), copyBytes, this.#answers],
      sender === '' ? undefined : bankImport,
      ...[file.arrival, file.startBytes, file.startHash],
    );
  }
}
