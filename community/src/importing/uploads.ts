// Reads the files that an operator drops on the console.
import { dirname, sep } from 'node:path';
import { ProtocolError } from '../../../core/src/errors.js';
import { ExplainedError, explainError } from '../../../messages/src/explainedError.js';
import type { Explanation } from '../../../messages/src/explanation.js';

export interface Upload {
  /** As the browser named it, without folders. */
  readonly name: string;
  /** A temporary file, which ends in `name`. */
  readonly path: string;
}

/** The path of the folder in which an upload waits, with its final separator. */
export const locateUploadFolder = ({ path }: Upload): string => dirname(path) + sep;

/** Messages name the file as the operator knows it, not the folder in which it waits. */
export function hideFolder(upload: Upload, { reason, values }: Explanation): Explanation {
  const hide = (value: Explanation['values'][string]): Explanation['values'][string] => {
    if (typeof value === 'string') return value.replaceAll(locateUploadFolder(upload), '');
    if (typeof value !== 'object') return value;
    return 'reason' in value
      ? hideFolder(upload, value)
      : value.map((part) => hideFolder(upload, part));
  };
  const entries = Object.entries(values).map(([name, value]) => [name, hide(value)]);
  return { reason, values: Object.fromEntries(entries) };
}

/** Runs `read` on the uploaded file. */
export function readUpload<Result>(upload: Upload, read: (path: string) => Result): Result {
  try {
    return read(upload.path);
  } catch (error) {
    if (!(error instanceof ProtocolError)) throw error;
    throw new ExplainedError(error.code, hideFolder(upload, explainError(error)));
  }
}
