// Files that a command is given. Refusals carry the code that the command ends with.
import { ProtocolError } from '../../../core/src/errors.js';
import { explain } from '../../../messages/src/explanation.js';
import { readBoundedFile } from '../../../platform/src/textFile.js';
import { createFileError } from './fileError.js';

/** The bytes of a file of at most `maxBytes`. Throws NOT_FOUND, TOO_LARGE, FILE_FORMAT. */
export function readBytes(file: string, maxBytes: number): Uint8Array {
  try {
    return readBoundedFile(file, maxBytes);
  } catch (error) {
    if (error instanceof ProtocolError)
      throw createFileError({ file }, explain('errors.files.tooLarge', { maxBytes }), 'TOO_LARGE');
    const { code = 'unknown' } = error as NodeJS.ErrnoException;
    throw code === 'ENOENT'
      ? createFileError({ file }, explain('errors.files.notFound'), 'NOT_FOUND')
      : createFileError({ file }, explain('errors.files.unreadable', { code }));
  }
}

/** The text of a UTF-8 file; other bytes are refused with FILE_FORMAT. */
export function readText(file: string, maxBytes: number): string {
  const bytes = readBytes(file, maxBytes);
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(bytes);
  } catch {
    throw createFileError({ file }, explain('errors.files.notUtf8'));
  }
}
