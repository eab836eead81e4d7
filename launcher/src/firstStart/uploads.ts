// Keeps the files that a restore was sent, until it has unpacked them.
import { createWriteStream, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { ProtocolError } from '../../../core/src/errors.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { createDirectories } from '../../../platform/src/directory.js';
import type { Folders } from '../server/folders.js';

/** A larger backup is restored from a folder. */
const MAX_BACKUP_UPLOAD_BYTES = 8 * 2 ** 30;

export function locateUploads({ dir }: Folders) {
  const folder = join(dir, 'uploads');
  return { folder, backup: join(folder, 'upload.backup'), erasures: join(folder, 'erasures.txt') };
}

/** A backup holds the community's key, so it is kept no longer than it is needed. */
export const removeUploads = (folders: Folders): void =>
  rmSync(locateUploads(folders).folder, { recursive: true, force: true });

async function* limitSize(chunks: AsyncIterable<Uint8Array>): AsyncIterable<Uint8Array> {
  let bytes = 0;
  for await (const chunk of chunks) {
    bytes += chunk.length;
    if (bytes > MAX_BACKUP_UPLOAD_BYTES) {
      const gibibytes = MAX_BACKUP_UPLOAD_BYTES / 2 ** 30;
      throw new ExplainedError('TOO_LARGE', explain('errors.firstStart.tooLarge', { gibibytes }));
    }
    yield chunk;
  }
}

/** Throws TOO_LARGE, STORE_WRITE. */
export async function saveBackup(folders: Folders, body: Readable): Promise<void> {
  const { folder, backup } = locateUploads(folders);
  removeUploads(folders);
  try {
    createDirectories(folder);
    await pipeline(body, limitSize, createWriteStream(`${backup}.part`, { mode: 0o600 }));
    renameSync(`${backup}.part`, backup);
  } catch (error) {
    removeUploads(folders);
    if (error instanceof ProtocolError) throw error;
    const { code = '' } = error as NodeJS.ErrnoException;
    throw new ExplainedError('STORE_WRITE', explain('errors.console.uploadNotStored', { code }));
  }
}
