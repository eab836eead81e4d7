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
import { explainError } from '../../../messages/src/explainedError.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import { makeDirectory, syncDirectory } from '../../../platform/src/directory.js';
import { listMappings } from '../bank/imports.js';
import { listOwnIbans } from '../bank/ownAccounts.js';
import { listSavedProfiles, listSpreadFormats } from '../importing/savedProfiles.js';
import type { Register } from '../register/database.js';
import {
  hasCopy,
  type InboxFile,
  locateCopy,
  namesErasedPoint,
  readCopy,
} from '../register/inboxTables.js';
import { listPoints } from '../register/points.js';
import { MAX_COPIES, MAX_COPIES_BYTES, MAX_STRANGERS } from './limits.js';
import { importDelivered, type Readers, type Result } from './importDelivered.js';
import type { DeliveredFile } from './source.js';

type Arrival = Pick<InboxFile, 'source' | 'origin' | 'sender' | 'name' | 'receivedMs'>;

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

function computeHash(...parts: readonly (Uint8Array | string)[]): Buffer {
  const hash = createHash('sha256');
  for (const part of parts) hash.update(part);
  return hash.digest();
}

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
    const { source, origin, limits, onSkipped } = this.#options;
    const sender = cleanName(file.sender ?? '');
    const describe = (name: string): Arrival => {
      return { source, origin, sender, name: cleanName(name), receivedMs: this.#register.now() };
    };
    const refuse = (name: string, error: ProtocolError): void => {
      onSkipped?.(name, error);
      const isOverLimit = limits !== undefined && 'bytes' in file && error.code === 'TOO_LARGE';
      const reason = isOverLimit
        ? explain('errors.inbox.archiveTooLarge', {
            entries: limits.entries,
            mebibytes: limits.bytes >> 20,
          })
        : omitFileName(explainError(error));
      this.#list(describe(name), { state: 'waiting', kind: 'other', reason });
    };
    if ('error' in file) refuse(file.name, file.error);
    else if ('distrust' in file) {
      const state = file.isStranger ? 'ignored' : 'waiting';
      this.#list(describe(file.name), { state, kind: 'sender', reason: file.distrust });
    } else
      for (const { name, bytes } of unpackFile(file, { limits, onSkipped: refuse }))
        this.#takeBytes(describe(name), bytes);
  }

  /** Reads the copies again whose answers have changed. False if `hasTime` ended that early. */
  retry(hasTime: () => boolean): boolean {
    const register = this.#register;
    const sql = `SELECT * FROM inbox_files INDEXED BY inbox_copies
      WHERE copyBytes > 0 AND id > ? AND state != 'dismissed' AND triedWith != ?
      ORDER BY id LIMIT 1`;
    const findNext = (after: number): InboxFile | undefined =>
      register.get(sql, after, this.#answers);
    for (let known = findNext(0); known !== undefined; known = findNext(known.id)) {
      if (!hasCopy(register, known)) continue;
      this.#read(known, readCopy(register, known), known);
      if (!hasTime()) return false;
    }
    return true;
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
      (known.state === 'waiting' || (known.state === 'imported' && known.copyBytes > 0)) &&
      !hasCopy(this.#register, known);
    if (known === undefined || lacksCopy || this.#options.onIncomplete !== undefined)
      this.#read(arrival, bytes, known);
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
    const isKept = register.transact(() => {
      const result = this.#attempt({ name, bytes }, source);
      const ownDigest = result.dependsOnName ? computeHash(hash, basename(name)) : hash;
      const digest = known?.digest ?? ownDigest;
      const hadCopy = known !== undefined && hasCopy(register, known);
      const keepsCopy = result.needsCopy === true && (hadCopy || this.#storeCopy(digest, bytes));
      // A file that was still being written is replaced by its complete version.
      if (sender === '' && known === undefined)
        register.run(
          `UPDATE inbox_files SET state = 'dismissed'
           WHERE state = 'waiting' AND kind = 'other' AND source = ? AND name = ?`,
          ...[source, name],
        );
      this.#save({ ...arrival, digest, hash, copyBytes: keepsCopy ? bytes.length : 0 }, result);
      if (
        result.state !== known?.state &&
        (result.state === 'imported' || result.state === 'waiting')
      )
        this.counts[result.state]++;
      return keepsCopy;
    });
    if (known !== undefined && !isKept) rmSync(locateCopy(register, known), { force: true });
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

  /** Lists what was not loaded, once for each name and reason, and again after a dismissal. */
  #list(arrival: Arrival, result: Result & { readonly reason: Explanation }): void {
    const register = this.#register;
    const digest = computeHash(JSON.stringify([arrival.source, arrival.name, result.reason]));
    const sql = "SELECT 1 FROM inbox_files WHERE digest = ? AND state != 'dismissed'";
    if (register.get(sql, digest) !== undefined) return;
    register.transact(() => {
      register.run('DELETE FROM inbox_files WHERE digest = ?', digest);
      this.#save({ ...arrival, digest, hash: undefined, copyBytes: 0 }, result);
      register.run(
        `DELETE FROM inbox_files WHERE id IN (SELECT id FROM inbox_files
           WHERE state = ? AND kind = 'sender' ORDER BY id DESC LIMIT -1 OFFSET ?)`,
        ...[result.state, MAX_STRANGERS],
      );
    });
    if (result.state === 'waiting') this.counts.waiting++;
  }

  #save(file: Arrival & Pick<InboxFile, 'digest' | 'hash' | 'copyBytes'>, result: Result): void {
    const { digest, hash, source, origin, sender, receivedMs, copyBytes } = file;
    const { state, kind, reason, bankImport, hasErased } = result;
    // A copy needs its name to be read again.
    const isErased = hasErased || (copyBytes === 0 && namesErasedPoint(this.#register, file.name));
    const name = isErased ? '' : file.name;
    this.#register.run(
      `INSERT INTO inbox_files VALUES (NULL, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
       ON CONFLICT (digest) DO UPDATE SET (origin, sender, name, state, kind, reason, copyBytes,
         triedWith, unapprovedImport) = (?4, ?5, ?6, ?8, ?9, ?10, ?11, ?12,
         coalesce(?13, unapprovedImport))`,
      ...[digest, hash, source, origin, sender, name, receivedMs, state, kind],
      ...[reason && JSON.stringify(reason), copyBytes, this.#answers],
      sender === '' ? undefined : bankImport,
    );
  }
}
