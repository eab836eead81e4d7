// When a backup last left this computer (docs/operators/backup.md).
import { z } from 'zod';
import { DAY_MS } from '../../../core/src/time.js';
import { defineMeta, type Register } from '../register/database.js';
import { type Backup, isInFuture } from './rotation.js';

/** `newest` names the last document and bank file that the download holds. */
const DOWNLOAD_META = defineMeta(
  'lastDownload',
  z.object({ madeMs: z.number(), newest: z.string() }),
);

/** A month, and a few days until its close. */
const MAX_DOWNLOAD_AGE_MS = 35 * DAY_MS;

const readNewest = (register: Register): string =>
  JSON.stringify(
    register.get(
      'SELECT (SELECT max(id) FROM documents) AS document, max(id) AS file FROM bank_batches',
    ),
  );

/** Call it before the register is copied. The result records the download once it is written. */
export function beginDownload(register: Register): () => void {
  const download = { madeMs: register.now(), newest: readNewest(register) };
  return () => register.transact(() => register.writeMeta(DOWNLOAD_META, download));
}

/** Whether the last download is of the last 35 days, and has all documents and bank files. */
export function hasRecentDownload(register: Register): boolean {
  const [download, nowMs] = [register.readMeta(DOWNLOAD_META), register.now()];
  if (download === undefined || isInFuture(download, nowMs)) return false;
  return nowMs - download.madeMs <= MAX_DOWNLOAD_AGE_MS && download.newest === readNewest(register);
}

export interface OffsiteBackup {
  /** A download, a backup on another disk, or a neighbour's copy of the register. */
  readonly kind: 'download' | 'disk' | 'neighbour';
  readonly madeMs: number;
  readonly ageMs: number;
}

/** The newest one, if there is any. `copies` are those that neighbours hold. */
export function findOffsiteBackup(
  register: Register,
  list: { readonly isOnSameDisk: boolean; readonly backups: readonly Backup[] },
  copies: readonly { readonly madeMs: number }[],
): OffsiteBackup | undefined {
  const label = (kind: OffsiteBackup['kind'], some: readonly { readonly madeMs: number }[]) =>
    some.map(({ madeMs }) => ({ kind, madeMs, ageMs: Math.max(0, register.now() - madeMs) }));
  return [
    ...label('download', [register.readMeta(DOWNLOAD_META) ?? []].flat()),
    ...label('disk', list.isOnSameDisk ? [] : list.backups),
    ...label('neighbour', copies),
  ]
    .filter((one) => !isInFuture(one, register.now()))
    .sort((a, b) => b.madeMs - a.madeMs)[0];
}
