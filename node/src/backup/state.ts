// What a machine knows about its continuous backups. These files lie in the data directory, so that
// health checks never touch the backup disk, which may hang.
import { randomBytes } from 'node:crypto';
import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { crc32 } from 'node:zlib';
import { z } from 'zod';
import { ProtocolError } from '../../../core/src/errors.js';
import { isInContainer } from '../../../platform/src/container.js';
import { readTextFile } from '../../../platform/src/textFile.js';
import { storedFile } from './manifest.js';
import { replaceShared } from './replaceShared.js';

const problemKind = z.enum([
  'missing',
  'full',
  'unwritable',
  'hanging',
  'taken',
  'ahead',
  'behind',
  'registerDamaged',
  'locked',
  'unencrypted',
]);
/** `cause` is the system's error code. */
const problem = z.object({ kind: problemKind, cause: z.string().optional() });
export type BackupProblem = z.infer<typeof problem>;

const claim = z.object({
  /** The path of the repository. */
  repository: z.string(),
  /** Random. It names this machine's run of the chain, and a restored machine has a new one. */
  generation: z.string().regex(/^[0-9a-f]{16}$/),
  /** Once it is set, an absent repository is a missing disk, and is not created again. */
  isTaken: z.boolean(),
  /** The repository lies in the community's own folder, so no disk can be missing. */
  isInside: z.boolean(),
  /** An earlier generation has used it, so its absence is a missing disk. */
  mustExist: z.boolean().optional(),
});
export type Claim = z.infer<typeof claim>;

const log = z.object({
  /** The repository's name, which differs for another chain. */
  name: z.string(),
  /** The store has at least the blocks up to this height. */
  height: z.string().regex(/^\d+$/),
  /** The block log is of no use until the store has been copied. */
  needsCopy: z.boolean(),
  problem: problem.optional(),
});

const saved = z.object({
  repository: z.string(),
  /** Counts the saves. A higher one in the repository shows that this folder was rolled back. */
  sequence: z.number(),
  /** Changes with the register and the node's files. */
  stamp: z.string(),
  invitationMs: z.number(),
  points: z.array(z.object({ name: z.string(), madeMs: z.number(), bytes: z.number() })),
  bytes: z.number(),
  isOnSameDisk: z.boolean(),
  checkedMs: z.number(),
  /** The small files of the last save, so that damage is found without the backup's disk. */
  files: z.array(storedFile).optional(),
});
export type SavedState = z.infer<typeof saved>;

const hex = z.string().regex(/^([0-9a-f]{2})+$/);

/** How a backup's key is had from a recovery code (lock.ts). */
export const lockForm = z.object({
  /** The SHA-256 of the key. */
  id: hex,
  /** The key in a sealed box for each code that opens it, by the SHA-256 of its public key. */
  sealed: z.record(hex, hex),
  /** Of two locks for one key, the later counts. */
  changedMs: z.int(),
  /** The key itself, where an earlier release has turned encryption off. */
  open: hex.optional(),
});
export type Lock = z.infer<typeof lockForm>;

const key = z.object({ key: hex.length(64), lock: lockForm });

const FORMS = { key, claim, log, saved, problem };
export type States = { readonly [Name in keyof typeof FORMS]: z.infer<(typeof FORMS)[Name]> };

export const locateState = (dataDir: string, name: keyof States): string =>
  join(dataDir, `backup-${name}.json`);

/** Undefined if the file is absent or damaged. */
export function findState<Name extends keyof States>(
  dataDir: string,
  name: Name,
): States[Name] | undefined {
  try {
    const { checksum, ...state } = JSON.parse(readTextFile(locateState(dataDir, name)));
    // Releases up to 0.10.0 wrote no checksum.
    if (checksum !== undefined && checksum !== crc32(JSON.stringify(state))) return undefined;
    return FORMS[name].parse(state) as States[Name];
  } catch {
    return undefined;
  }
}

export const isStateDamaged = (dataDir: string, name: keyof States): boolean =>
  existsSync(locateState(dataDir, name)) && findState(dataDir, name) === undefined;

export const formatState = (state: object): string =>
  JSON.stringify({ ...state, checksum: crc32(JSON.stringify(state)) });

/** Throws what the disk says. The log's state changes with each block, and is not synced. */
export function writeState<Name extends keyof States>(
  dataDir: string,
  name: Name,
  state: States[Name] | undefined,
): void {
  const path = locateState(dataDir, name);
  if (state === undefined) rmSync(path, { force: true });
  else replaceShared(path, formatState(state), { isSynced: name !== 'log' });
}

export const createGeneration = (): string => randomBytes(8).toString('hex');

/** After the store was replaced, the backup begins a new generation with a copy of it. */
export function restartBackups(dataDir: string): void {
  for (const name of ['log', 'saved', 'problem'] as const) writeState(dataDir, name, undefined);
  const before = findState(dataDir, 'claim');
  if (before === undefined) return;
  const mustExist = before.isTaken || before.mustExist;
  writeState(dataDir, 'claim', {
    ...before,
    generation: createGeneration(),
    isTaken: false,
    mustExist,
  });
}

/** For what only reports: a full disk must not hide the error that is being reported. */
export function noteProblem(dataDir: string, found: BackupProblem | undefined): void {
  try {
    if (findState(dataDir, 'problem')?.kind !== found?.kind) writeState(dataDir, 'problem', found);
  } catch {
    // The node itself stops at its next write to this disk.
  }
}

export const findBackupProblem = (dataDir: string): BackupProblem | undefined =>
  findState(dataDir, 'log')?.problem ?? findState(dataDir, 'problem');

/** A save has failed, the disk that comes back may be an older one, or its owner is damaged. */
export const needsRetry = (dataDir: string): boolean =>
  findState(dataDir, 'problem') !== undefined ||
  ['missing', 'taken'].includes(findState(dataDir, 'log')?.problem?.kind ?? '');

const OTHER_DISK = 'choose a folder in the console under Settings, Backups';
const RESTORE = 'restore the backup (docs/operators/backup.md#a-damaged-store)';
/** A bind mount is private by default, so a container keeps the empty mount point. */
const RESTART_CONTAINER = '. Restart the container after you have mounted the disk';

const REMEDIES: Readonly<Record<BackupProblem['kind'], string>> = {
  missing: `is missing: connect and mount its disk, or, for a new disk, ${OTHER_DISK}`,
  full: `has no space left: free some, or ${OTHER_DISK}`,
  unwritable: `cannot be written: check its disk and permissions, or ${OTHER_DISK}`,
  hanging: `does not answer: reconnect its disk, or ${OTHER_DISK} and restart the community`,
  taken:
    'is used by another machine of this community: if that is a restored one, stop this machine ' +
    `for good. Otherwise ${OTHER_DISK}, which may be the same`,
  // The node does not start, so there is no console in which to choose a folder.
  ahead:
    `is newer than this machine's data: ${RESTORE}. To give up what only the backup has, stop ` +
    'Busbar and run busbar setup --backups DIR',
  behind: 'lacks the newest blocks, and is catching up',
  locked:
    "is encrypted with a key that this machine lacks: enter its recovery code in the console's " +
    `settings, or ${OTHER_DISK}`,
  unencrypted:
    "is not begun, because it would leave Busbar's folder unencrypted: type the recovery code in " +
    'the console under Settings, Backups, or give it to busbar setup --recovery-code',
  registerDamaged:
    "is not updated, because this machine's member register is damaged: check this machine's " +
    `disk, and ${RESTORE}`,
};

export function describeBackupProblem(folder: string, { kind, cause }: BackupProblem): string {
  const restart = kind === 'missing' && isInContainer() ? RESTART_CONTAINER : '';
  const code = cause === undefined ? '' : ` (${cause})`;
  return `the backup in ${folder}${code} ${REMEDIES[kind]}${restart}`;
}

export class BackupError extends ProtocolError {
  readonly problem: BackupProblem;

  constructor(folder: string, found: BackupProblem) {
    super('BACKUP_FAILING', describeBackupProblem(folder, found), { folder, kind: found.kind });
    this.problem = found;
  }
}

/** Undefined for an error that does not come from a disk. */
export function classifyFailure(error: unknown): BackupProblem | undefined {
  if (error instanceof BackupError) return error.problem;
  const { code, syscall } = error as NodeJS.ErrnoException;
  if (syscall === undefined) return undefined;
  if (code === 'ENOSPC' || code === 'EDQUOT') return { kind: 'full' };
  return code === 'ENOENT' ? { kind: 'missing' } : { kind: 'unwritable', cause: code };
}
