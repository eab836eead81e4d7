// What an operator reads where the disk refuses or the store is damaged: what happened, what is
// lost, and what to do. A disk that refuses has damaged nothing.
import { join } from 'node:path';
import { ProtocolError } from '../../core/src/errors.js';

/** What the system says, as LevelDB and Node quote it, and the way out. */
const REFUSALS: readonly (readonly [says: RegExp, why: string])[] = [
  [
    /No space left on device|ENOSPC|quota exceeded|EDQUOT|File too large|EFBIG/,
    'the disk is full: free some space',
  ],
  [
    /Permission denied|EACCES|not permitted|EPERM|Read-only file system|EROFS/,
    "the node has no write permission there: grant it to the node's user",
  ],
  [/Too many open files|EMFILE|ENFILE/, "too many open files: raise the process's limit"],
];

/** STORE_WRITE where the cause is such a refusal; undefined for anything else. */
export function refusedBy(path: string, cause: unknown): ProtocolError | undefined {
  const found = REFUSALS.find(([says]) => says.test(String(cause)));
  const rest = 'then start the node again. Stored data is intact';
  return found && new ProtocolError('STORE_WRITE', `${path}: ${found[1]}, ${rest}`, { path });
}

export const writeFailed = (path: string, cause: unknown): ProtocolError =>
  refusedBy(path, cause) ??
  new ProtocolError(
    'STORE_WRITE',
    `${path}: ${String(cause)}. Check the disk, then start the node again`,
    { path },
  );

/** Says besides what to do about a store that is damaged; other errors stay as they are. */
export function withWayOut(error: unknown, dataDir: string): unknown {
  if (!(error instanceof ProtocolError) || error.code !== 'STORE_DAMAGED') return error;
  const way =
    'If this is the only validator, delete nothing: restore its backup ' +
    '(docs/operators/backup.md#a-damaged-store). On any other node: ' +
    `stop the node, delete the folder ${join(dataDir, 'store')} and nothing else ` +
    '(keep keys, sign-state and lock-record), and start the node: it downloads all blocks again ' +
    'from the other nodes';
  return new ProtocolError(error.code, `${error.message}. ${way}`, error.data);
}
