// Small files that survive a power cut: a reader finds the old text or the new one, whole, and what
// was written is on the disk when the call returns.
import { closeSync, fdatasyncSync, openSync, statSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { ProtocolError } from '../../../core/src/errors.js';
import { parseJson } from '../../../core/src/jsonText.js';
import { MAX_HOME_FILE_BYTES } from '../../../core/src/limits.js';
import { readTextFile } from '../../../platform/src/textFile.js';
import { createDirectories, swapText, syncDirectory } from '../../../platform/src/directory.js';
import { needsSync } from '../../../platform/src/scratch.js';

export const PRIVATE = 0o600;

/** What the disk said, and what to do. */
export const writeFailed = (path: string, cause: unknown): ProtocolError =>
  new ProtocolError(
    'STORE_WRITE',
    `${path}: ${(cause as Error).message}. Free some disk space or give this user write ` +
      'permission; data stored earlier is intact',
    { path },
  );

/** Throws STORE_WRITE; the old file is there then. */
export function writeDurably(path: string, text: string): void {
  try {
    swapText(path, text);
  } catch (cause) {
    throw writeFailed(path, cause);
  }
}

export const writeJsonDurably = (path: string, value: unknown): void =>
  writeDurably(path, `${JSON.stringify(value, null, 2)}\n`);

/** Adds text at the end; on the disk when it returns. Throws STORE_WRITE. */
export function appendDurably(path: string, text: string): void {
  try {
    const fd = openSync(path, 'a', PRIVATE);
    try {
      writeFileSync(fd, text);
      if (needsSync(path)) fdatasyncSync(fd);
    } finally {
      closeSync(fd);
    }
  } catch (cause) {
    throw writeFailed(path, cause);
  }
}

/** A folder that only its owner reads. Throws STORE_WRITE. */
export function makeFolder(path: string): void {
  try {
    createDirectories(path);
    syncDirectory(dirname(path));
  } catch (cause) {
    throw writeFailed(path, cause);
  }
}

/** undefined where there is no such file. Throws FILE_FORMAT. */
export function readIfThere(path: string): string | undefined {
  try {
    // A home looks for absent files at every turn, and an exception costs more than this check.
    if (statSync(path, { throwIfNoEntry: false }) === undefined) return undefined;
    return readTextFile(path, MAX_HOME_FILE_BYTES);
  } catch (cause) {
    const { code } = cause as NodeJS.ErrnoException;
    if (code === 'ENOENT') return undefined;
    if (code === 'EACCES')
      throw new ProtocolError(
        'FILE_FORMAT',
        `${path}: this user may not read the file. Run the command as the user who owns the ` +
          'home folder',
        { path },
      );
    throw new ProtocolError('FILE_FORMAT', `${path}: ${(cause as Error).message}`, { path });
  }
}

/** undefined where there is no such file. Throws FILE_FORMAT. */
export function readJsonIfThere(path: string): unknown {
  const text = readIfThere(path);
  return text === undefined ? undefined : parseJson(text, path);
}
