// Writes files into a repository as chunks, each of which is stored once.
import { closeSync, existsSync, fstatSync, openSync, readdirSync, rmSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { makeDirectory } from '../../../platform/src/directory.js';
import { type BackupKey, encrypt } from './encryption.js';
import { type FileGroup, hashContent, joinGroup } from '../../../platform/src/fileGroup.js';
import { CHUNKS, findChunk, formatStamp, locateChunk, type StoredFile } from './manifest.js';
import type { PackedFile } from './pack.js';
import { inheritOwner, PART, replaceShared } from './replaceShared.js';
import { splitBytes, splitFile } from './split.js';
import { BackupError } from './state.js';

const ALL_ENCRYPTED = 'encrypted';

export interface ChunkOptions {
  /** More is refused. */
  readonly spareBytes: number;
  readonly key?: BackupKey;
  /** Called for each chunk that is read. */
  readonly onChunk?: (() => void) | undefined;
}

export class Chunks {
  writtenBytes = 0;
  readonly #repository: string;
  readonly #options: ChunkOptions;
  readonly #known = new Set<string>();

  constructor(repository: string, options: ChunkOptions) {
    this.#repository = repository;
    this.#options = options;
    const root = join(repository, CHUNKS);
    const folders = existsSync(root) ? readdirSync(root) : [];
    for (const folder of folders.filter((name) => /^[0-9a-f]$/.test(name)))
      for (const name of readdirSync(join(root, folder)))
        if (name.endsWith(PART)) rmSync(join(root, folder, name), { force: true });
        else if (/^[0-9a-f]{64}$/.test(name)) this.#known.add(name);
  }

  hasAll(files: readonly StoredFile[]): boolean {
    return files.every(({ chunks }) => chunks.every((hash) => this.#known.has(hash)));
  }

  /** Durable when it returns. `earlier` are the files of the last manifest of this kind. */
  store(files: readonly PackedFile[], earlier: readonly StoredFile[]): StoredFile[] {
    const byName = new Map(earlier.map((file) => [file.name, file]));
    return files.map((file) => {
      const { name, from } = file;
      const storeChanged = (stamp: string | undefined, content: Iterable<Uint8Array>) => {
        const before = byName.get(name);
        if (stamp !== undefined && before?.stamp === stamp && this.hasAll([before])) return before;
        return { ...this.storeChunks(name, content), stamp };
      };
      if (from instanceof Uint8Array) return storeChanged(file.stamp, splitBytes(from));
      const descriptor = 'path' in from ? openSync(from.path, 'r') : from.descriptor;
      try {
        const { size: sizeNow, mtimeMs } = fstatSync(descriptor);
        const size = 'size' in from ? from.size : sizeNow;
        return storeChanged(formatStamp({ size, mtimeMs }), splitFile(descriptor, size));
      } finally {
        if ('path' in from) closeSync(descriptor);
      }
    });
  }

  /** Stores the files as one content. `earlier` is this group in the last manifest. */
  storeGroup(name: string, group: FileGroup, earlier: StoredFile | undefined): StoredFile {
    const { stamp } = group;
    if (earlier?.stamp === stamp && this.hasAll([earlier])) return earlier;
    return { ...this.storeChunks(name, joinGroup(group).flatMap(splitBytes)), stamp };
  }

  /** For a file that the caller has cut. */
  storeChunks(name: string, content: Iterable<Uint8Array>): StoredFile {
    const chunks: string[] = [];
    let size = 0;
    for (const bytes of content) {
      const hash = hashContent(bytes);
      if (!this.#known.has(hash)) this.#write(hash, gzipSync(bytes, { level: 1 }));
      chunks.push(hash);
      size += bytes.length;
      this.#options.onChunk?.();
    }
    return { name, size, chunks };
  }

  #write(hash: string, packed: Uint8Array): void {
    if (this.writtenBytes + packed.length > this.#options.spareBytes)
      throw new BackupError(this.#repository, { kind: 'full' });
    const path = locateChunk(this.#repository, hash);
    for (const folder of [dirname(dirname(path)), dirname(path)]) {
      if (existsSync(folder)) continue;
      // Creating the parents too would write onto the empty mount point of a lost disk.
      statSync(dirname(folder));
      makeDirectory(folder);
      inheritOwner(folder);
    }
    replaceShared(path, encrypt(packed, this.#options.key));
    this.writtenBytes += packed.length;
    this.#known.add(hash);
  }

  /** Encrypts, once, the chunks from before the repository had a key. */
  encryptEarlier(): void {
    const { key, onChunk } = this.#options;
    const mark = join(this.#repository, ALL_ENCRYPTED);
    if (key === undefined || existsSync(mark)) return;
    for (const hash of this.#known) {
      const plain = findChunk({ repository: this.#repository }, hash);
      const packed = plain && encrypt(gzipSync(plain, { level: 1 }), key);
      if (packed) replaceShared(locateChunk(this.#repository, hash), packed);
      onChunk?.();
    }
    replaceShared(mark, '');
  }

  /** Deletes the chunks that none of these files needs. */
  sweep(needed: readonly StoredFile[]): void {
    const hashes = new Set(needed.flatMap(({ chunks }) => chunks));
    for (const hash of this.#known) if (!hashes.has(hash)) this.#remove(hash);
  }

  /** Reads all chunks back, deletes the damaged ones, and returns how many those were. */
  removeDamaged(): number {
    const before = this.#known.size;
    for (const hash of this.#known) {
      if (findChunk({ repository: this.#repository, key: this.#options.key }, hash) === undefined)
        this.#remove(hash);
      this.#options.onChunk?.();
    }
    return before - this.#known.size;
  }

  #remove(hash: string): void {
    rmSync(locateChunk(this.#repository, hash), { force: true });
    this.#known.delete(hash);
    this.#options.onChunk?.();
  }
}
