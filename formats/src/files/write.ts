// Files and folders that a command makes. What the disk refuses carries a code, as in read.ts.
import { type WriteFileOptions, writeFileSync } from 'node:fs';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { createDirectories } from '../../../platform/src/directory.js';
import { explainInFile } from './fileError.js';

function refuse(path: string, cause: unknown): never {
  const { code = 'unknown' } = cause as NodeJS.ErrnoException;
  const shown = path.length > MAX_SHOWN ? `${path.slice(0, MAX_SHOWN)}...` : path;
  const why = explain(code === 'EEXIST' ? 'errors.files.exists' : 'errors.files.unwritable', {
    code,
  });
  throw new ExplainedError('FILE_FORMAT', explainInFile({ file: shown }, why));
}
const MAX_SHOWN = 200;

/** Throws FILE_FORMAT. */
export function writeText(
  path: string,
  text: string | Uint8Array,
  options: WriteFileOptions = {},
): void {
  try {
    writeFileSync(path, text, options);
  } catch (error) {
    refuse(path, error);
  }
}

/** A folder that only its owner reads, and those above it. Throws FILE_FORMAT. */
export function makeFolder(path: string): void {
  try {
    createDirectories(path);
  } catch (error) {
    refuse(path, error);
  }
}
