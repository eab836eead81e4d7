// The inbox's tables, and its copies of the files that wait (docs/operators/inbox.md). No backup
// holds those copies: a restored register fetches them again.
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { ProtocolError } from '../../../core/src/errors.js';
import { MAX_INTERVAL_FILE_BYTES } from '../../../core/src/limits.js';
import { readBytes } from '../../../formats/src/files/read.js';
import { explain } from '../../../messages/src/explanation.js';
import { findToday } from './community.js';
import { locateRegister, type Register } from './database.js';
import type { RegisterExtension } from './extension.js';
import { listHolders, listMemberPoints, normalisePoint } from './points.js';

// A mark says what a source has delivered. A file's row stays for good, so that it counts once.
const FIRST_SCHEMA = `
CREATE TABLE inbox_sources (id INTEGER PRIMARY KEY AUTOINCREMENT, settings TEXT NOT NULL) STRICT;
CREATE TABLE inbox_marks (
  source INTEGER NOT NULL REFERENCES inbox_sources ON DELETE CASCADE, key TEXT NOT NULL,
  value TEXT NOT NULL, UNIQUE (source, key)
) STRICT;
CREATE TABLE inbox_files (
  id INTEGER PRIMARY KEY AUTOINCREMENT, digest BLOB NOT NULL UNIQUE, hash BLOB,
  source INTEGER NOT NULL, origin TEXT NOT NULL, sender TEXT NOT NULL, name TEXT NOT NULL,
  receivedMs INTEGER NOT NULL, state TEXT NOT NULL, kind TEXT NOT NULL, reason TEXT,
  copyBytes INTEGER NOT NULL, triedWith TEXT NOT NULL, unapprovedImport INTEGER
) STRICT;
CREATE INDEX inbox_files_by_state ON inbox_files (state, kind);
CREATE INDEX inbox_copies ON inbox_files (id) WHERE copyBytes > 0;
CREATE INDEX inbox_unapproved ON inbox_files (id) WHERE unapprovedImport IS NOT NULL;
CREATE TABLE inbox_erased (point BLOB PRIMARY KEY, day INTEGER NOT NULL) STRICT;
`;

const ARRIVAL_SCHEMA = `
ALTER TABLE inbox_files ADD COLUMN arrival BLOB;
ALTER TABLE inbox_files ADD COLUMN times INTEGER NOT NULL DEFAULT 1;
ALTER TABLE inbox_files ADD COLUMN startBytes INTEGER;
ALTER TABLE inbox_files ADD COLUMN startHash BLOB;
UPDATE inbox_files SET startBytes = copyBytes, startHash = hash
  WHERE state = 'waiting' AND copyBytes > 0;
CREATE INDEX inbox_starts ON inbox_files (startBytes, startHash) WHERE startBytes IS NOT NULL;
`;

export interface InboxFile {
  readonly id: number;
  /** Identifies the file: its hash, or that of its hash and name if the name states its point. */
  readonly digest: Uint8Array;
  /** SHA-256 of the bytes; undefined if they were never loaded. */
  readonly hash: Uint8Array | undefined;
  /** The id of its source; 0 for `busbar import --watch`. */
  readonly source: number;
  /** The label that its source had. */
  readonly origin: string;
  /** Of a mail; otherwise empty. */
  readonly sender: string;
  /** Empty after an erasure, and once the row has expired. */
  readonly name: string;
  readonly receivedMs: number;
  /** `ignored`: it needs no decision. `dismissed`: by the operator, or by a later version. */
  readonly state: 'imported' | 'waiting' | 'ignored' | 'dismissed';
  /** `points`: imported, except for points that nobody holds. `sender`: mail that was not read. */
  readonly kind: 'meters' | 'points' | 'bank' | 'other' | 'sender';
  /** An `Explanation` as JSON. */
  readonly reason: string | undefined;
  /** 0 without a copy. */
  readonly copyBytes: number;
  /** A hash of the points, profiles and settings with which it was last read. */
  readonly triedWith: string;
  /** The bank import that a mailed statement made, until the operator approves it. */
  readonly unapprovedImport: number | undefined;
  /** Tells the file's first arrival from its repeats. Release 0.10.0 did not record it. */
  readonly arrival: Uint8Array | undefined;
  /** The arrivals that the row stands for: mail that is not read has one row for each sender. */
  readonly times: number;
  /** The length and SHA-256 of a file that may be only the start of a later one. */
  readonly startBytes: number | undefined;
  readonly startHash: Uint8Array | undefined;
}

/** A copy and a file's name are kept for this many whole months after the one of its arrival. */
const INBOX_MONTHS = 3;

/** SQL for a booked export. Its copy is never imported, and only shows which files are its cuts. */
export const IS_BOOKED = "state = 'imported' AND kind = 'bank'";

const FORGET = `UPDATE inbox_files
  SET name = '', sender = iif(unapprovedImport, sender, ''), reason = NULL, copyBytes = 0,
    startBytes = NULL, startHash = NULL`;

/** The number of an erased member's point is not kept as text. */
export const hashPoint = (id: string): Uint8Array =>
  createHash('sha256').update('busbar erased point').update(normalisePoint(id)).digest();

/** Inside the transaction of an erasure. */
export function recordErasedPoint(register: Register, id: string, lastDay: number): void {
  register.run('INSERT OR REPLACE INTO inbox_erased VALUES (?, ?)', hashPoint(id), lastDay);
}

/** Whether the text has the number of an erased member's point that nobody holds now. */
export function namesErasedPoint(register: Register, text: string): boolean {
  if (register.get('SELECT 1 FROM inbox_erased') === undefined) return false;
  const sql = 'SELECT 1 FROM inbox_erased WHERE point = ?';
  return [...new Set(text.match(/[0-9a-z]{10,}/gi))].some(
    (id) => register.get(sql, hashPoint(id)) && listHolders(register, id).length === 0,
  );
}

export const INBOX_TABLES: RegisterExtension = {
  name: 'inbox',
  migrations: [FIRST_SCHEMA, ARRIVAL_SCHEMA],
  eraseMember(register, member) {
    for (const { id, lastDay = findToday(register) } of listMemberPoints(register, member.id))
      recordErasedPoint(register, id, lastDay);
    return [];
  },
  applyRetention(register, { valuesBeforeDay }) {
    const now = new Date(register.now());
    // Whole months expire at once, because each deletion rewrites the database.
    const beforeMs = Date.UTC(now.getUTCFullYear(), now.getUTCMonth() - INBOX_MONTHS);
    // A file that has only waited counts as new if its source delivers it again.
    const isUnsettled = "(kind = 'sender' OR state = 'waiting')";
    register.run(`DELETE FROM inbox_files WHERE ${isUnsettled} AND receivedMs < ?`, beforeMs);
    register.run(`${FORGET} WHERE name != '' AND receivedMs < ?`, beforeMs);
    register.run('DELETE FROM inbox_erased WHERE day < ?', valuesBeforeDay);
  },
};

export const locateCopy = ({ dir }: Register, { digest }: Pick<InboxFile, 'digest'>): string =>
  join(locateRegister(dir).inbox, Buffer.from(digest).toString('hex'));

export const hasCopy = (register: Register, file: InboxFile): boolean =>
  file.copyBytes > 0 && existsSync(locateCopy(register, file));

/** Undefined if the copy is missing, unreadable, or no longer has the file's hash. */
export function readCopy(register: Register, file: InboxFile): Uint8Array | undefined {
  if (!hasCopy(register, file)) return undefined;
  try {
    const bytes = readBytes(locateCopy(register, file), MAX_INTERVAL_FILE_BYTES);
    const hash = createHash('sha256').update(bytes).digest();
    return file.hash !== undefined && hash.equals(file.hash) ? bytes : undefined;
  } catch (error) {
    if (error instanceof ProtocolError) return undefined;
    throw error;
  }
}

/**
 * Inside the transaction of an erasure. Forgets the names of all settled files, and the other files
 * that `isConcerned`. The copies go in `sweepCopies`.
 */
export function forgetFiles(register: Register, isConcerned: (file: InboxFile) => boolean): void {
  const why = JSON.stringify(explain('errors.inbox.erasedValues'));
  const isOpen = `(state = 'waiting' OR (copyBytes > 0 AND NOT (${IS_BOOKED})))`;
  register.run("DELETE FROM inbox_files WHERE kind = 'sender' AND state != 'waiting'");
  register.run(`${FORGET} WHERE name != '' AND NOT ${isOpen}`);
  for (const file of register.all<InboxFile>(`SELECT * FROM inbox_files WHERE ${isOpen}`))
    if (isConcerned(file)) {
      register.run(`${FORGET} WHERE id = ?`, file.id);
      // The operator must learn that the other members' data in it no longer wait here.
      register.run(
        "UPDATE inbox_files SET reason = ? WHERE id = ? AND state = 'waiting'",
        why,
        file.id,
      );
    }
}

/** Deletes the copies that were dropped, or that an interruption left behind. */
export function sweepCopies(register: Register): void {
  const { inbox } = locateRegister(register.dir);
  if (!existsSync(inbox)) return;
  register.transact(() => {
    const files = register.all<InboxFile>('SELECT digest FROM inbox_files WHERE copyBytes > 0');
    const kept = new Set(files.map((file) => locateCopy(register, file)));
    for (const name of readdirSync(inbox))
      if (!kept.has(join(inbox, name))) rmSync(join(inbox, name), { force: true });
  });
}

/** Inside the caller's transaction. One source, or each, then delivers all its files again. */
export function rewindSources(register: Register, id?: number): void {
  register.run('DELETE FROM inbox_marks WHERE source = coalesce(?, source)', id);
}
