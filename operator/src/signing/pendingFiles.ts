// Records of signed transactions whose outcome the user has not learned. A record is an empty file
// beside the signing key. Its name holds all that is needed to sign the same transaction again, so
// it is written atomically, and usually even on a full disk.
import { closeSync, openSync, readdirSync, renameSync, rmSync, statSync } from 'node:fs';
import { homedir, uptime } from 'node:os';
import { join, resolve } from 'node:path';
import { explain } from '../../../messages/src/explanation.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { createDirectories, syncDirectory } from '../../../platform/src/directory.js';

/**
 * How long a record is needed. `payment`: until its command is repeated. `once`: until the
 * transaction expires, because its caller looks for it on the chain. `step`: the same, but another
 * transaction of its sender ends it too, since that may have undone it.
 */
export type Lifetime = 'payment' | 'once' | 'step';

export interface PendingTx {
  readonly lifetime: Lifetime;
  /** Hex: the beginning of the sender's account. */
  readonly sender: string;
  /** Hex: a hash of what the user asked for. */
  readonly intent: string;
  /** Hex. */
  readonly salt: string;
  readonly validFrom: bigint;
  /** The body's expiry time, which commands derive from the clock; 0 if it has none. */
  readonly until: bigint;
}

export interface PendingFile extends PendingTx {
  readonly folder: string;
  /** The process that is still working on it, or `NOBODY`. */
  readonly pid: number;
}

export const NOBODY = 0;
const NAME = /^\.pending\.(payment|once|step)\.(\w+)\.(\w+)\.([0-9a-f]{16})\.(\d+)\.(\d+)\.(\d+)$/;

export function formatPath(file: PendingFile): string {
  const { lifetime, sender, intent, salt, validFrom, until, pid } = file;
  const parts = ['.pending', lifetime, sender, intent, salt, validFrom, until, pid];
  return join(file.folder, parts.join('.'));
}

/** The paths that this thread is working on. */
const held = new Set<string>();

/** The user's state folder serves keys in a read-only folder or a pipe. */
function listFolders(keyFolder: string): readonly string[] {
  const state = join(process.env.XDG_STATE_HOME || join(homedir(), '.local', 'state'), 'busbar');
  const folder = resolve(keyFolder);
  return /^\/(dev|proc)(\/|$)/.test(folder) ? [state] : [folder, state];
}

function readFolder(folder: string): readonly PendingFile[] {
  let names: readonly string[];
  try {
    names = readdirSync(folder);
  } catch {
    return [];
  }
  return names.flatMap((name) => {
    const [, lifetime, sender = '', intent = '', salt = '', from = '', until = '', pid] =
      NAME.exec(name) ?? [];
    if (lifetime === undefined) return [];
    const tx = { sender, intent, salt, validFrom: BigInt(from), until: BigInt(until) };
    return [{ ...tx, lifetime: lifetime as Lifetime, folder, pid: Number(pid) }];
  });
}

export const listPendingFiles = (keyFolder: string): readonly PendingFile[] =>
  listFolders(keyFolder).flatMap(readFolder);

/** An equal command that is still running is another payment, and not a failed attempt. */
export function isAbandoned(file: PendingFile): boolean {
  if (file.pid === NOBODY) return true;
  const path = formatPath(file);
  if (file.pid === process.pid) return !held.has(path);
  try {
    // After a reboot, the number belongs to another process.
    if (statSync(path).ctimeMs < Date.now() - uptime() * 1000) return true;
    process.kill(file.pid, 0);
    return false;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code !== 'EPERM';
  }
}

/** Undefined: no folder is writable. Throws STORE_WRITE if that is because the disk is full. */
export function createPendingFile(keyFolder: string, tx: PendingTx): PendingFile | undefined {
  let fullFolder: string | undefined;
  for (const folder of listFolders(keyFolder)) {
    const file = { ...tx, folder, pid: process.pid };
    const path = formatPath(file);
    try {
      createDirectories(folder);
      closeSync(openSync(path, 'w', 0o600));
      held.add(path);
      syncDirectory(folder);
      return file;
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      if (code === 'ENOSPC' || code === 'EDQUOT') fullFolder ??= folder;
      if (held.has(path)) removePendingFile(file);
    }
  }
  if (fullFolder === undefined) return undefined;
  throw new ExplainedError('STORE_WRITE', explain('errors.chain.diskFull', { path: fullFolder }));
}

/** Gives the record to a process. Undefined: another process has taken it first. */
export function assignPendingFile(file: PendingFile, pid: number): PendingFile | undefined {
  let assigned = { ...file, pid };
  try {
    renameSync(formatPath(file), formatPath(assigned));
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
    // A record that cannot be renamed must still be resumed.
    assigned = file;
  }
  held.delete(formatPath(file));
  if (pid !== NOBODY) held.add(formatPath(assigned));
  return assigned;
}

export function removePendingFile(file: PendingFile): void {
  held.delete(formatPath(file));
  try {
    rmSync(formatPath(file), { force: true });
    syncDirectory(file.folder);
  } catch {
    // The work is done, so it must not be reported as failed.
  }
}
