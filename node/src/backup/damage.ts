// What the checks of stored data have found, and what they have repaired (reliability D31). Each
// subject has a file in the data directory, so that every thread and `doctor` can read it.
import { existsSync, mkdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';
import { DAY_MS } from '../../../core/src/time.js';
import { readTextFile } from '../../../platform/src/textFile.js';
import { inheritOwner, replaceShared } from './replaceShared.js';

const SUBJECTS = ['store', 'files', 'register', 'imports', 'backup'] as const;
export type DamageSubject = (typeof SUBJECTS)[number];

/** A report outlasts the holidays of the person who reads it. */
const REPORTED_MS = 30 * DAY_MS;

const noteForm = z.object({
  foundMs: z.number(),
  repaired: z.int(),
  remaining: z.string().array(),
});

export interface DamageFound {
  /** How many files or records were written again. */
  readonly repaired: number;
  /**
   * What is still damaged: the store's error, the names of the node's files, the hashes of imported
   * files, or the restore points that were lost.
   */
  readonly remaining: readonly string[];
}

export interface Damage extends DamageFound {
  readonly subject: DamageSubject;
  readonly foundMs: number;
}

const locate = (dataDir: string, subject: DamageSubject): string =>
  join(dataDir, 'damage', `${subject}.json`);

export function findDamage(dataDir: string, subject: DamageSubject): Damage | undefined {
  try {
    return { subject, ...noteForm.parse(JSON.parse(readTextFile(locate(dataDir, subject)))) };
  } catch {
    return undefined;
  }
}

/** The error of a store that is known to be damaged. */
export const findStoreDamage = (dataDir: string): string | undefined =>
  findDamage(dataDir, 'store')?.remaining[0];

/** A lost file or restore point may stay lost, so only the node's own data is reported for good. */
function isCurrent({ subject, foundMs, remaining }: Damage): boolean {
  const needsAction = remaining.length > 0 && (subject === 'store' || subject === 'files');
  return needsAction || Date.now() - foundMs < REPORTED_MS;
}

export const listDamage = (dataDir: string): Damage[] =>
  SUBJECTS.flatMap((subject) => findDamage(dataDir, subject) ?? []).filter(isCurrent);

/**
 * Adds to the repairs so far, and replaces what remains unless that is left out. Returns whether
 * it was written: a full disk must not hide the damage behind its own error.
 */
export function recordDamage(
  dataDir: string,
  subject: DamageSubject,
  found: Partial<DamageFound>,
): boolean {
  const before = findDamage(dataDir, subject);
  const { repaired = 0, remaining = before?.remaining ?? [] } = found;
  if (repaired === 0 && isDeepStrictEqual(remaining, before?.remaining ?? [])) return true;
  const earlier = before !== undefined && isCurrent(before) ? before.repaired : 0;
  const note = { foundMs: Date.now(), repaired: earlier + repaired, remaining };
  const path = locate(dataDir, subject);
  try {
    if (!existsSync(dirname(path))) mkdirSync(dirname(path), 0o700);
    inheritOwner(dirname(path));
    replaceShared(path, JSON.stringify(note));
    return true;
  } catch {
    return false;
  }
}
