// A manifest lists files by their chunks. Manifests and chunks are gzip files, and a chunk is named
// for the SHA-256 of its content. Only chunks are encrypted.
import type { Stats } from 'node:fs';
import { join, posix } from 'node:path';
import { constants, gunzipSync, gzipSync } from 'node:zlib';
import { z } from 'zod';
import { ProtocolError } from '../../../core/src/errors.js';
import { readBoundedFile } from '../../../platform/src/textFile.js';
import { type BackupKey, decrypt } from './encryption.js';
import { GROUP, hashContent, separateGroup } from '../../../platform/src/fileGroup.js';
import type { TakeFile } from './pack.js';
import { replaceShared } from './replaceShared.js';
import { MAX_CHUNK_BYTES } from './split.js';

export const CHUNKS = 'chunks';
/** Enough for a store of about 100 GB. */
const MAX_MANIFEST_BYTES = 256 << 20;

export const storedFile = z.object({
  name: z.string(),
  size: z.int(),
  /** Size and time of the original: while they stay, it need not be read again. */
  stamp: z.string().optional(),
  chunks: z.array(z.string().regex(/^[0-9a-f]{64}$/)),
});
export type StoredFile = z.infer<typeof storedFile>;

const manifest = z.object({
  generation: z.string(),
  sequence: z.int(),
  madeMs: z.int(),
  files: z.array(storedFile),
  /** For a copy of the store: all its records were read, and are sound. */
  isVerified: z.boolean().optional(),
});
export type Manifest = z.infer<typeof manifest>;

export interface Unlocked {
  readonly repository: string;
  readonly key?: BackupKey;
}

export const formatStamp = ({ size, mtimeMs }: Pick<Stats, 'size' | 'mtimeMs'>): string =>
  `${size} ${mtimeMs}`;

export const locateChunk = (repository: string, hash: string): string =>
  join(repository, CHUNKS, hash.charAt(0), hash);

/** Undefined if the file is absent or damaged. Other errors, such as a refusal, are no damage. */
function findUnpacked(path: string, maxBytes: number, key?: BackupKey): Buffer | undefined {
  try {
    const packed = decrypt(readBoundedFile(path, 2 * maxBytes), key);
    return packed && gunzipSync(packed, { maxOutputLength: maxBytes });
  } catch (error) {
    const { code, syscall } = error as NodeJS.ErrnoException;
    if (syscall === undefined || code === 'ENOENT' || code === 'EIO') return undefined;
    throw error;
  }
}

export function findManifest(path: string): Manifest | undefined {
  const bytes = findUnpacked(path, MAX_MANIFEST_BYTES);
  try {
    return bytes && manifest.parse(JSON.parse(bytes.toString()));
  } catch {
    return undefined;
  }
}

/** Hashes do not repeat, so searching for repeats would only take time. */
export const writeManifest = (path: string, content: Manifest): void =>
  replaceShared(path, gzipSync(JSON.stringify(content), { strategy: constants.Z_HUFFMAN_ONLY }));

export function findChunk({ repository, key }: Unlocked, hash: string): Buffer | undefined {
  const bytes = findUnpacked(locateChunk(repository, hash), MAX_CHUNK_BYTES, key);
  return bytes !== undefined && hashContent(bytes) === hash ? bytes : undefined;
}

async function* toAsync(parts: Iterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  yield* parts;
}

/** A group arrives as its files. Throws FILE_FORMAT, and what `take` throws. */
export async function readFiles(
  from: Unlocked,
  files: readonly StoredFile[],
  take: TakeFile,
): Promise<void> {
  function* readContent({ name, chunks }: StoredFile): Generator<Uint8Array> {
    for (const hash of chunks) {
      const bytes = findChunk(from, hash);
      if (bytes === undefined)
        throw new ProtocolError('FILE_FORMAT', `${from.repository}: a part of ${name} is damaged`);
      yield bytes;
    }
  }
  // A file that was imported twice may be in two groups, or in a group and beside it.
  const taken = new Set(files.map(({ name }) => name));
  for (const file of files) {
    if (!file.name.endsWith(GROUP)) await take(file, toAsync(readContent(file)));
    else
      for (const { hash, bytes } of separateGroup(readContent(file))) {
        const name = `${posix.dirname(file.name)}/${hash}`;
        if (taken.size < taken.add(name).size)
          await take({ name, size: bytes.length }, toAsync([bytes]));
      }
  }
}
