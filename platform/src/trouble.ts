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

/** `sole`: the only validator. `centre`: any other centre or standby. */
export type StoreRole = 'sole' | 'centre' | 'other';

/** The folder may hold the only copy of some blocks, so no advice deletes it. */
export const adviseSettingAside = (dataDir: string): string =>
  `rename the folder ${join(dataDir, 'store')} to store.set-aside, change nothing else`;

const RESTART =
  'Check the disk, and restart the node: it then rebuilds its store from the backup ' +
  '(docs/operators/backup.md#a-damaged-store)';

function adviseOnDamage(dataDir: string, role: StoreRole | undefined): string {
  const restore = 'restore its backup (docs/operators/backup.md#a-damaged-store)';
  const resync =
    `${adviseSettingAside(dataDir)} (keep keys, sign-state and lock-record), and start it: it ` +
    'downloads the blocks that its peers still keep';
  if (role === 'sole') return `This is the only validator: ${restore}`;
  if (role === 'other') return `Stop the node, ${resync}`;
  const fallback = `stop the node, ${resync}`;
  return role === 'centre'
    ? `A centre keeps older blocks than its peers: ${restore}. Only without a backup, ${fallback}`
    : 'If this is the only validator, or a centre, which keeps older blocks than its peers: ' +
        `${restore}. On any other node, ${fallback}`;
}

/**
 * Adds what to do to STORE_DAMAGED; other errors stay as they are. Only the state knows the present
 * `role`, so a node that cannot read it gets the advice for all roles.
 */
export function withWayOut(
  error: unknown,
  dataDir: string,
  { role, hasBackup }: { role?: StoreRole | undefined; hasBackup?: boolean | undefined } = {},
): unknown {
  if (!(error instanceof ProtocolError) || error.code !== 'STORE_DAMAGED') return error;
  // A start that cannot rebuild the store gives the other advice.
  const advice = hasBackup ? RESTART : adviseOnDamage(dataDir, role);
  const cause = error.cause instanceof ProtocolError ? error.cause : error;
  const message = `${cause.message}. Delete nothing. ${advice}`;
  return Object.assign(new ProtocolError(error.code, message, error.data), { cause });
}
