// Files in one archive that its owner alone reads: tar, compressed by gzip, so that it can also be
// opened without this program. Only plain files; whatever else stands in one is refused.
import { createReadStream, readSync, rmSync, statSync } from 'node:fs';
import { open, rename } from 'node:fs/promises';
import { dirname } from 'node:path';
import { Readable, type Transform } from 'node:stream';
import { createGunzip, createGzip } from 'node:zlib';
import { ProtocolError } from '../../../core/src/errors.js';
import { syncDirectory } from '../../../platform/src/directory.js';

export interface PackedFile {
  readonly name: string;
  /** Bytes, the path of a file that may be large, or the beginning of an open file. */
  readonly from: Uint8Array | { readonly path: string } | OpenFile;
  /** For bytes: the size and time of the file that has them. */
  readonly stamp?: string;
}

interface OpenFile {
  readonly descriptor: number;
  readonly size: number;
}

const BLOCK = 512;
const MODE = '0000600\0';
/** Offsets and lengths in the head of a file: POSIX 1003.1, "ustar". */
const NAME = { at: 0, length: 100 };
const SIZE = { at: 124, length: 12 };
const SUM = { at: 148, length: 8 };
const KIND = 156;
const MAGIC = { at: 257, text: 'ustar\0' };
const PLAIN = '0';

const octal = (value: number, length: number): string =>
  `${value.toString(8).padStart(length - 1, '0')}\0`;

/** The checksum of a head: all its bytes, with spaces where the checksum itself will stand. */
const sumOf = (head: Uint8Array): number =>
  head.reduce((sum, byte, i) => sum + (i >= SUM.at && i < SUM.at + SUM.length ? 32 : byte), 0);

function headOf(name: string, size: number): Uint8Array {
  const head = Buffer.alloc(BLOCK);
  head.write(name, NAME.at, 'utf8');
  head.write(`${MODE}${octal(0, 8)}${octal(0, 8)}`, NAME.length, 'latin1');
  head.write(octal(size, SIZE.length), SIZE.at, 'latin1');
  head.write(octal(0, 12), SIZE.at + SIZE.length, 'latin1');
  head.write(PLAIN, KIND, 'latin1');
  head.write(`${MAGIC.text}00`, MAGIC.at, 'latin1');
  head.write(`${octal(sumOf(head), SUM.length - 1)} `, SUM.at, 'latin1');
  return head;
}

const padding = (size: number): Uint8Array => new Uint8Array((BLOCK - (size % BLOCK)) % BLOCK);

const CHUNK_BYTES = 1 << 18;

export function* readChunks({ descriptor, size }: OpenFile): Generator<Uint8Array> {
  for (let at = 0; at < size;) {
    const chunk = Buffer.alloc(Math.min(CHUNK_BYTES, size - at));
    const count = readSync(descriptor, chunk, 0, chunk.length, at);
    if (count === 0) throw new ProtocolError('STORE_DAMAGED', 'a file shrank while it was read');
    at += count;
    yield chunk.subarray(0, count);
  }
}

async function* packed(files: readonly PackedFile[]): AsyncGenerator<Uint8Array> {
  for (const { name, from } of files) {
    const size =
      'path' in from ? statSync(from.path).size : 'size' in from ? from.size : from.length;
    yield headOf(name, size);
    if ('path' in from) yield* createReadStream(from.path);
    else if ('size' in from) yield* readChunks(from);
    else yield from;
    yield padding(size);
  }
  yield new Uint8Array(2 * BLOCK);
}

/** For its owner alone, and on the disk when it resolves. */
export async function writeWhole(path: string, content: AsyncIterable<Uint8Array>): Promise<void> {
  const out = await open(path, 'wx', 0o600);
  try {
    // On an open file `writeFile` goes on where the last call ended.
    for await (const part of content) await out.writeFile(part);
    await out.sync();
  } finally {
    await out.close();
  }
}

/** `pipe` passes no errors on: without this nobody would learn that a file cannot be read. */
function piped(from: Readable, to: Transform): Transform {
  from.on('error', (error) => to.destroy(error));
  return from.pipe(to);
}

/** What could not be made may not be there, or have no name that a disk takes. */
export function removeHalf(path: string): void {
  try {
    rmSync(path, { recursive: true, force: true });
  } catch {
    // The caller tells of what went wrong before this.
  }
}

/** The name is there once the whole file is on the disk. Throws STORE_WRITE. */
export async function writePack(
  file: string,
  files: readonly PackedFile[],
  wrap = (archive: AsyncIterable<Uint8Array>) => archive,
): Promise<void> {
  const beside = `${file}.part`;
  try {
    rmSync(beside, { force: true });
    await writeWhole(beside, wrap(piped(Readable.from(packed(files)), createGzip({ level: 1 }))));
    await rename(beside, file);
    syncDirectory(dirname(file));
  } catch (cause) {
    removeHalf(beside);
    const { code = String(cause) } = cause as NodeJS.ErrnoException;
    throw new ProtocolError('STORE_WRITE', `${file}: cannot write file (${code})`, { file });
  }
}

const NO_BACKUP = 'the file is not a node backup, or it is damaged';
const damaged = (why: string): ProtocolError => new ProtocolError('FILE_FORMAT', why);

class Source {
  readonly #chunks: AsyncIterator<Uint8Array>;
  #left: Uint8Array = new Uint8Array(0);

  constructor(chunks: AsyncIterable<Uint8Array>) {
    this.#chunks = chunks[Symbol.asyncIterator]();
  }

  async *take(size: number): AsyncGenerator<Uint8Array> {
    for (let missing = size; missing > 0;) {
      if (this.#left.length === 0) {
        const next = await this.#chunks.next();
        if (next.done === true) throw damaged('the backup file is truncated');
        this.#left = next.value;
      }
      const part = this.#left.subarray(0, missing);
      this.#left = this.#left.subarray(part.length);
      missing -= part.length;
      yield part;
    }
  }

  /** Reads to the last byte: the checksum over everything is compared there. */
  async end(): Promise<void> {
    while ((await this.#chunks.next()).done !== true);
  }

  async whole(size: number): Promise<Buffer> {
    const parts: Uint8Array[] = [];
    for await (const part of this.take(size)) parts.push(part);
    return Buffer.concat(parts);
  }
}

const textAt = (head: Buffer, { at, length }: { at: number; length: number }): string =>
  head.toString('utf8', at, at + length).replace(/[\0 ].*$/s, '');

/** What becomes of a file; it reads all of its content, or throws. */
export type TakeFile = (
  file: { readonly name: string; readonly size: number },
  content: AsyncIterable<Uint8Array>,
) => Promise<void>;

/** Throws NOT_FOUND, FILE_FORMAT, and what `take` throws. */
export async function readPack(
  file: string,
  take: TakeFile,
  archive?: AsyncIterable<Uint8Array>,
): Promise<void> {
  const stored = archive ? Readable.from(archive) : createReadStream(file);
  const unpacked = piped(stored, createGunzip());
  const source = new Source(unpacked);
  try {
    for (;;) {
      const head = await source.whole(BLOCK);
      if (head.every((byte) => byte === 0)) return await source.end();
      const size = Number.parseInt(textAt(head, SIZE), 8);
      const isHead =
        Number.parseInt(textAt(head, SUM), 8) === sumOf(head) &&
        head.toString('latin1', KIND, KIND + 1) === PLAIN &&
        Number.isSafeInteger(size);
      if (!isHead) throw damaged(NO_BACKUP);
      await take({ name: textAt(head, NAME), size }, source.take(size));
      await source.whole(padding(size).length);
    }
  } catch (cause) {
    const { code, message } = cause as NodeJS.ErrnoException;
    if (code === 'ENOENT') throw new ProtocolError('NOT_FOUND', `${file}: file not found`);
    if (cause instanceof ProtocolError && code !== 'FILE_FORMAT') throw cause;
    // Users cannot do anything with the messages of zlib.
    const why = code?.startsWith('Z_') === true ? NO_BACKUP : message;
    throw new ProtocolError('FILE_FORMAT', `${file}: ${why}`, { file });
  } finally {
    stored.destroy();
    unpacked.destroy();
  }
}
