// All encrypted backups of a community have one random key. The machine keeps it, and each backup
// carries a lock: that key, sealed for the recovery code. A new code changes only the lock.
import { createHash, randomBytes } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { toHex } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { type RecoveryKeys, seal, unseal } from '../registerCopy/sealing.js';
import type { BackupKey } from './encryption.js';
import { findState, type Lock, lockForm, writeState } from './state.js';

/** A repository is lost with its lock, and therefore has it twice. */
export const LOCK_FILES = ['lock', 'lock.spare'];
const KEY_BYTES = 32;

const computeId = (key: Uint8Array): string => createHash('sha256').update(key).digest('hex');

export function findBackupKey(dataDir: string): BackupKey {
  const own = findState(dataDir, 'key');
  return own && Buffer.from(own.key, 'hex');
}

/** Undefined unless encryption is on. */
export function findClosedLock(dataDir: string): Lock | undefined {
  const lock = findState(dataDir, 'key')?.lock;
  return lock?.open === undefined ? lock : undefined;
}

/** Turns encryption on. The backups then open with this code, and with those of `kept`. */
export function lockBackups(dataDir: string, publicKey: Uint8Array, kept?: Lock): void {
  const key = findBackupKey(dataDir) ?? randomBytes(KEY_BYTES);
  const sealed = [...(kept?.sealed ?? []), toHex(seal(key, publicKey))];
  writeState(dataDir, 'key', { key: toHex(key), lock: { id: computeId(key), sealed } });
}

/** The repository then holds its own key, so nothing in it has to be written again. */
export function unlockBackups(dataDir: string): void {
  const own = findState(dataDir, 'key');
  if (own) writeState(dataDir, 'key', { ...own, lock: { ...own.lock, open: own.key } });
}

/** Undefined if the text is damaged. */
export function parseLock(text: string): Lock | undefined {
  try {
    return lockForm.parse(JSON.parse(text));
  } catch {
    return undefined;
  }
}

/** The copies of a repository's lock that can be read. */
export async function readLocks(repository: string): Promise<Lock[]> {
  const locks: Lock[] = [];
  for (const name of LOCK_FILES) {
    const lock = parseLock(await readFile(join(repository, name), 'utf8').catch(() => ''));
    if (lock !== undefined) locks.push(lock);
  }
  return locks;
}

export interface Unlocking {
  readonly dataDir: string;
  readonly keys: RecoveryKeys | undefined;
}

/** Makes the key of the backup at `path` that of the machine. Throws NOT_ALLOWED. */
export function adoptKey(path: string, locks: readonly Lock[], unlocking: Unlocking): Uint8Array {
  const { dataDir, keys } = unlocking;
  for (const lock of locks) {
    const unsealed = lock.sealed.map((box) => keys && unseal(Buffer.from(box, 'hex'), keys));
    const known = [findBackupKey(dataDir), Buffer.from(lock.open ?? '', 'hex'), ...unsealed];
    const key = known.find((one) => one !== undefined && computeId(one) === lock.id);
    if (key === undefined) continue;
    writeState(dataDir, 'key', { key: toHex(key), lock });
    return key;
  }
  const why =
    keys === undefined
      ? 'is encrypted: give the recovery code with --recovery-code'
      : 'does not open with this recovery code: give the one that was valid when it was saved';
  throw new ProtocolError('NOT_ALLOWED', `${path} ${why}`, { remedy: 'recovery-code' });
}

/** Throws as `adoptKey`. */
export async function unlockRepository(
  repository: string,
  unlocking: Unlocking,
): Promise<BackupKey> {
  const locks = await readLocks(repository);
  return locks.length === 0 ? undefined : adoptKey(repository, locks, unlocking);
}
