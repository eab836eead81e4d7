// All encrypted backups of a community have one random key. The machine keeps it, and each backup
// carries a lock: that key, sealed for the recovery code. A new code changes only the lock.
import { createHash, randomBytes } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { toHex } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { type RecoveryKeys, seal, unseal } from '../registerCopy/sealing.js';
import { makeDirectory } from '../../../platform/src/directory.js';
import type { BackupKey } from './encryption.js';
import { findState, isStateDamaged, type Lock, lockForm, writeState } from './state.js';

/** A repository is lost with its lock, and therefore has it twice. */
export const LOCK_FILES = ['lock', 'lock.spare'];
const KEY_BYTES = 32;

const computeId = (key: Uint8Array): string => createHash('sha256').update(key).digest('hex');

export function findBackupKey(dataDir: string): BackupKey {
  const own = findState(dataDir, 'key');
  return own && Buffer.from(own.key, 'hex');
}

/** Whether encryption was on, and its key can no longer be read. */
export const isKeyDamaged = (dataDir: string): boolean => isStateDamaged(dataDir, 'key');

/** Undefined unless encryption is on. */
export function findClosedLock(dataDir: string): Lock | undefined {
  const lock = findState(dataDir, 'key')?.lock;
  return lock?.open === undefined ? lock : undefined;
}

export const opensWith = (lock: Lock | undefined, publicKey: Uint8Array): boolean =>
  lock?.sealed[computeId(publicKey)] !== undefined;

function changeLock(dataDir: string, key: Uint8Array, lock: Pick<Lock, 'sealed' | 'open'>): void {
  const changedMs = Math.max(Date.now(), (findState(dataDir, 'key')?.lock.changedMs ?? 0) + 1);
  makeDirectory(dataDir);
  writeState(dataDir, 'key', { key: toHex(key), lock: { ...lock, id: computeId(key), changedMs } });
}

/** Turns encryption on. The backups then open with this code, and with those of `kept`. */
export function lockBackups(dataDir: string, publicKey: Uint8Array, kept?: Lock): void {
  const key = findBackupKey(dataDir) ?? randomBytes(KEY_BYTES);
  const sealed = { ...kept?.sealed, [computeId(publicKey)]: toHex(seal(key, publicKey)) };
  changeLock(dataDir, key, { sealed });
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
  readonly keys?: RecoveryKeys | undefined;
}

/** Makes a backup's key that of the machine, with the later lock. Undefined if none opens. */
export function adoptKey(locks: readonly Lock[], { dataDir, keys }: Unlocking): BackupKey {
  const own = findState(dataDir, 'key');
  for (const lock of locks) {
    const box = keys && lock.sealed[computeId(keys.publicKey)];
    const unsealed = box ? unseal(Buffer.from(box, 'hex'), keys) : undefined;
    const known = [own?.key, lock.open].map((hex = '') => Buffer.from(hex, 'hex'));
    const key = [unsealed, ...known].find((one) => one !== undefined && computeId(one) === lock.id);
    if (key === undefined) continue;
    if (own?.lock.id !== lock.id || own.lock.changedMs < lock.changedMs)
      writeState(dataDir, 'key', { key: toHex(key), lock });
    return key;
  }
  return undefined;
}

/** As `adoptKey`, for the backup at `path`. Throws NOT_ALLOWED. */
export function requireKey(path: string, locks: readonly Lock[], unlocking: Unlocking): Uint8Array {
  const key = adoptKey(locks, unlocking);
  if (key !== undefined) return key;
  const why =
    unlocking.keys === undefined
      ? 'is encrypted: give the recovery code with --recovery-code'
      : 'does not open with this recovery code: give the one that was valid when it was saved';
  throw new ProtocolError('NOT_ALLOWED', `${path} ${why}`, { remedy: 'recovery-code' });
}
