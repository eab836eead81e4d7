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
const RECENT_ROWS = 25;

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
  count: file.count ?? file.times,
});

function listGroups(register: Register, where: string): InboxRow[] {
  const sql = `SELECT *, max(id), sum(times) AS count FROM inbox_files WHERE ${where}
    GROUP BY kind, reason ORDER BY id DESC LIMIT ${MAX_ROWS}`;
  return register.all<InboxFile>(sql).map((file) => createRow(register, file));
}

export const listWaiting = (register: Register): InboxRow[] => listGroups(register, IS_WAITING);

/** Every file, attachment and mail without one is in exactly one state. */
function countArrivals(register: Register): Record<InboxFile['state'], number> {
  const count = (sum: string, where: string, ...values: string[]): number =>
    register.get<{ n: number }>(`SELECT ${sum} AS n FROM inbox_files WHERE ${where}`, ...values)
      ?.n ?? 0;
  // Only the rows of senders stand for several arrivals, so the others are counted in the index.
  const countState = (state: InboxFile['state']): number =>
    count('count(*)', 'state = ?', state) +
    count('sum(times - 1)', "state = ? AND kind = 'sender'", state);
  const waiting = count('sum(times)', IS_WAITING);
  return {
    imported: countState('imported') + countState('waiting') - waiting,
    waiting,
    ignored: countState('ignored'),
    dismissed: countState('dismissed'),
  };
}

/** `recent` has the settled arrivals with an id below `before`, newest first. */
export function readInbox(register: Register, before = Number.MAX_SAFE_INTEGER) {
  const sql = `SELECT * FROM inbox_files WHERE id < ? AND +state != 'dismissed'
    AND NOT (${IS_WAITING}) AND kind != 'sender' AND name != '' ORDER BY id DESC LIMIT ?`;
  const settled = register.all<InboxFile>(sql, before, RECENT_ROWS + 1);
  const settle = (file: InboxFile): InboxFile =>
    file.state === 'waiting' ? { ...file, state: 'imported', reason: undefined } : file;
  return {
    counts: countArrivals(register),
    waiting: listWaiting(register),
    dismissed: listGroups(register, IS_DISMISSED),
    strangers: listGroups(register, "state = 'ignored' AND kind = 'sender'"),
    recent: settled.slice(0, RECENT_ROWS).map((file) => createRow(register, settle(file))),
    hasOlder: settled.length > RECENT_ROWS,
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
  const bytes = readCopy(register, file);
  if (bytes === undefined)
    throw new ExplainedError('NOT_FOUND', explain('errors.inbox.copyDamaged'));
  return { name: posix.basename(file.name), bytes };
}
