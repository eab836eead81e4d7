// The files that a script names, as they come from Windows: backslashes, any case of letters, any
// of its encodings. Counts them against the limits.
import { existsSync, readdirSync, statSync } from 'node:fs';
import { dirname, isAbsolute, join } from 'node:path';
import { ProtocolError } from '../../../../core/src/errors.js';
import { MAX_DSS_BYTES, MAX_DSS_FILE_BYTES, MAX_DSS_FILES } from '../../../../core/src/limits.js';
import { readBoundedFile } from '../../../../platform/src/textFile.js';
import { type Place, refuse } from '../network.js';

/** The path as it is written here, if there is such a file. */
export function located(folder: string, name: string): string {
  const written = name.replaceAll('\\', '/');
  return inAnyCase(isAbsolute(written) ? written : join(folder, written));
}

function inAnyCase(path: string): string {
  if (existsSync(path) || dirname(path) === path) return path;
  const folder = inAnyCase(dirname(path));
  const wanted = (path.split(/[\\/]/).at(-1) ?? '').toLowerCase();
  try {
    const found = readdirSync(folder).filter((name) => name.toLowerCase() === wanted);
    return found.length === 1 ? join(folder, found[0] ?? '') : path;
  } catch {
    return path;
  }
}

function decoded(bytes: Buffer): string {
  const [first, second] = bytes;
  const isEven = bytes.length % 2 === 0;
  if (first === 0xfe && second === 0xff && isEven) return bytes.swap16().toString('utf16le', 2);
  if (first === 0xff && second === 0xfe) return bytes.toString('utf16le', 2);
  if (second === 0) return bytes.toString('utf16le');
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(bytes);
  } catch {
    return bytes.toString('latin1');
  }
}

export const linesOf = (text: string): string[] => text.split(/\r\n|\r|\n/);

export class Files {
  #count = 0;
  #bytes = 0;

  /** `from`: the line that names it. Throws NOT_FOUND, TOO_LARGE, FILE_FORMAT. */
  read(path: string, from?: Place): string {
    const fail = (code: ProtocolError['code'], why: string): never => {
      if (from !== undefined) refuse(code, from, `${path}: ${why}`);
      throw new ProtocolError(code, `${path}: ${why}`, { file: path });
    };
    try {
      const stats = statSync(path);
      if (!stats.isFile()) fail('FILE_FORMAT', 'not a file');
      if (stats.size > MAX_DSS_FILE_BYTES)
        fail('TOO_LARGE', `file is larger than ${MAX_DSS_FILE_BYTES} bytes`);
      this.#bytes += stats.size;
      if (++this.#count > MAX_DSS_FILES || this.#bytes > MAX_DSS_BYTES)
        fail(
          'TOO_LARGE',
          `a script may read at most ${MAX_DSS_FILES} files and ${MAX_DSS_BYTES} bytes`,
        );
      return decoded(readBoundedFile(path, MAX_DSS_FILE_BYTES));
    } catch (error) {
      if (error instanceof ProtocolError) throw error;
      const { code = 'unknown' } = error as NodeJS.ErrnoException;
      if (code === 'ENOENT') fail('NOT_FOUND', 'file not found');
      return fail('FILE_FORMAT', `cannot read file (${code})`);
    }
  }
}
