// Joins imported files into one content, so that a backup lists a few hundred groups and not every
// file that an inbox has brought (docs/operators/backup.md). Each file follows a header with its
// SHA-256 (32 bytes) and its length (4 bytes, big-endian).
import { createHash } from 'node:crypto';
import { statSync } from 'node:fs';
import { join } from 'node:path';
import { ProtocolError } from '../../core/src/errors.js';
import { readBoundedFile } from './textFile.js';

/** The ending of a group's name in a manifest. */
export const GROUP = '.group';

const HASH_BYTES = 32;
const HEADER_BYTES = HASH_BYTES + 4;
const BLOCK_BYTES = 4 << 20;

/** Files that are named for their hash. */
export interface FileGroup {
  readonly folder: string;
  readonly hashes: readonly string[];
  /** While it stays, the files need not be read again. */
  readonly stamp: string;
}

/** Leaves out missing files, but throws if the folder cannot be read. */
export function inspectGroup(folder: string, wanted: readonly string[]): FileGroup {
  const stamp = createHash('sha256');
  const hashes = wanted.filter((hash) => {
    const stats = statSync(`${folder}/${hash}`, { throwIfNoEntry: false });
    if (stats !== undefined) stamp.update(`${hash} ${stats.size} ${stats.mtimeMs}\n`);
    return stats !== undefined;
  });
  return { folder, hashes, stamp: stamp.digest('hex') };
}

export const hashContent = (bytes: Uint8Array): string =>
  createHash('sha256').update(bytes).digest('hex');

/** Undefined if the file is missing or unreadable, or no longer has its hash. */
export function findSoundFile(folder: string, hash: string): Buffer | undefined {
  try {
    const bytes = readBoundedFile(join(folder, hash));
    return hashContent(bytes) === hash ? bytes : undefined;
  } catch (error) {
    if (['ENOENT', 'EIO'].includes((error as NodeJS.ErrnoException).code ?? '')) return undefined;
    throw error;
  }
}

/** Yields the content of the group's sound files in blocks of a few megabytes. */
export function* joinGroup({ folder, hashes }: FileGroup): Generator<Uint8Array> {
  let [parts, size]: [Buffer[], number] = [[], 0];
  for (const hash of hashes) {
    const [header, bytes] = [Buffer.alloc(HEADER_BYTES), findSoundFile(folder, hash)];
    if (bytes === undefined) continue;
    header.write(hash, 'hex');
    header.writeUInt32BE(bytes.length, HASH_BYTES);
    parts.push(header, bytes);
    size += HEADER_BYTES + bytes.length;
    if (size < BLOCK_BYTES) continue;
    yield Buffer.concat(parts);
    [parts, size] = [[], 0];
  }
  if (size > 0) yield Buffer.concat(parts);
}

/** `content` may be cut anywhere. Throws FILE_FORMAT. */
export function* separateGroup(
  content: Iterable<Uint8Array>,
): Generator<{ hash: string; bytes: Uint8Array }> {
  let [parts, size, wanted]: [Uint8Array[], number, number] = [[], 0, HEADER_BYTES];
  for (const part of content) {
    parts.push(part);
    size += part.length;
    if (size < wanted) continue;
    let rest = Buffer.concat(parts);
    for (;;) {
      wanted = HEADER_BYTES + (rest.length < HEADER_BYTES ? 0 : rest.readUInt32BE(HASH_BYTES));
      if (rest.length < wanted) break;
      yield {
        hash: rest.toString('hex', 0, HASH_BYTES),
        bytes: rest.subarray(HEADER_BYTES, wanted),
      };
      rest = rest.subarray(wanted);
    }
    [parts, size] = [[rest], rest.length];
  }
  if (size > 0) throw new ProtocolError('FILE_FORMAT', 'a group of imported files is incomplete');
}
