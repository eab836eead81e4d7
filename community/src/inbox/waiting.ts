// The inbox as the operator sees it: the files that wait, and those that came last.
import { posix } from 'node:path';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import type { Register } from '../register/database.js';
import { hasCopy, type InboxFile, readCopy } from '../register/inboxTables.js';

export interface InboxRow
  extends Pick<
    InboxFile,
    'id' | 'source' | 'name' | 'origin' | 'sender' | 'receivedMs' | 'state' | 'kind'
  > {
  readonly reason: Explanation | undefined;
  readonly hasCopy: boolean;
  /** Files with one reason are one row, which names the newest. */
  readonly count: number;
}

const MAX_ROWS = 100;
const RECENT_ROWS = 10;

/** A file that the operator has imported by hand waits no longer. */
const IS_WAITING = `state = 'waiting' AND (kind = 'points' OR hash IS NULL OR NOT (
  EXISTS (SELECT 1 FROM sources WHERE sources.hash = inbox_files.hash AND withdrawnMs IS NULL)
  OR lower(hex(hash)) IN (SELECT bank_imports.digest FROM bank_imports)))`;
const IS_DISMISSED = "state = 'dismissed' AND reason IS NOT NULL";

const createRow = (register: Register, file: InboxFile & { count?: number }): InboxRow => ({
  id: file.id,
  source: file.source,
  name: posix.basename(file.name),
  origin: file.origin,
  sender: file.sender,
  receivedMs: file.receivedMs,
  state: file.state,
  kind: file.kind,
  reason: file.reason === undefined ? undefined : JSON.parse(file.reason),
  hasCopy: hasCopy(register, file),
  count: file.count ?? 1,
});

function listGroups(register: Register, where: string): InboxRow[] {
  const sql = `SELECT *, max(id), count(*) AS count FROM inbox_files WHERE ${where}
    GROUP BY kind, reason ORDER BY id DESC LIMIT ${MAX_ROWS}`;
  return register.all<InboxFile>(sql).map((file) => createRow(register, file));
}

export const listWaiting = (register: Register): InboxRow[] => listGroups(register, IS_WAITING);

export function readInbox(register: Register) {
  const recent = `SELECT * FROM inbox_files WHERE +state IN ('imported', 'ignored')
    AND kind != 'sender' AND name != '' ORDER BY id DESC LIMIT ${RECENT_ROWS}`;
  return {
    waiting: listWaiting(register),
    dismissed: listGroups(register, IS_DISMISSED),
    strangers: listGroups(register, "state = 'ignored' AND kind = 'sender'"),
    recent: register.all<InboxFile>(recent).map((file) => createRow(register, file)),
  };
}

/** Throws NOT_FOUND. */
function requireFile(register: Register, id: number): InboxFile {
  const file = register.get<InboxFile>('SELECT * FROM inbox_files WHERE id = ?', id);
  if (file?.reason !== undefined) return file;
  throw new ExplainedError('NOT_FOUND', explain('errors.inbox.noFile'));
}

/** Dismisses the files of a row, or lets them wait again. Throws NOT_FOUND. */
export function dismissFiles(register: Register, id: number, isDismissed: boolean): void {
  register.transact(() => {
    const { kind, reason } = requireFile(register, id);
    const [from, to] = isDismissed ? ['waiting', 'dismissed'] : ['dismissed', 'waiting'];
    const sql = 'UPDATE inbox_files SET state = ? WHERE state = ? AND kind = ? AND reason = ?';
    register.run(sql, to, from, kind, reason);
  });
}

/** Throws NOT_FOUND. */
export function loadCopy(register: Register, id: number): { name: string; bytes: Uint8Array } {
  const file = requireFile(register, id);
  if (!hasCopy(register, file))
    throw new ExplainedError('NOT_FOUND', explain('errors.inbox.noFile'));
  return { name: posix.basename(file.name), bytes: readCopy(register, file) };
}
