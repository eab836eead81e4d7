// The file with the image of the state (decision 0039). Each piece: its length u32, its bytes, and
// SHA-256 of the checksum before and these bytes. It lies in the folder of the store, so that it
// goes where that is deleted; LevelDB leaves alone what it has not named.
import { createHash } from 'node:crypto';
import { closeSync, fstatSync, openSync, readSync } from 'node:fs';
import { open, rename, rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { equalBytes, u32be, utf8ToBytes } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { HASH_BYTES } from '../../../core/src/hash.js';
import { syncDirectory } from '../../../platform/src/directory.js';
import { STORE_DIR } from '../store/storeDir.js';

/** Stands for the checksum before the first. Other pieces, or another packed tree, need another. */
const FORM = utf8ToBytes('image/1');
/** So much is made before the node does something else. */
const WRITE_BYTES = 256 * 1024;
/** The sync of a block may have to wait for all that is not synced. */
const SYNC_EVERY = 16;

export const imageIn = (dataDir: string): string => join(dataDir, STORE_DIR, 'state-image');

/** Where a file is until it is whole. */
export const partOf = (path: string): string => `${path}.part`;

const checksumOf = (before: Uint8Array, piece: Uint8Array): Uint8Array =>
  createHash('sha256').update(before).update(piece).digest();

function* framed(pieces: Iterable<Uint8Array>): Generator<Uint8Array> {
  let [checksum, bytes] = [FORM, 0];
  const waiting: Uint8Array[] = [];
  for (const piece of pieces) {
    checksum = checksumOf(checksum, piece);
    waiting.push(u32be(piece.length), piece, checksum);
    bytes += piece.length;
    if (bytes < WRITE_BYTES) continue;
    yield Buffer.concat(waiting.splice(0));
    bytes = 0;
  }
  yield Buffer.concat(waiting);
}

/** The old file stays until the new one is whole on the disk. Throws what the disk says. */
export async function writePieces(
  path: string,
  pieces: Iterable<Uint8Array>,
  signal?: AbortSignal,
): Promise<void> {
  const part = partOf(path);
  const file = await open(part, 'w', 0o600);
  try {
    let writes = 0;
    for (const bytes of framed(pieces)) {
      signal?.throwIfAborted();
      await file.writeFile(bytes);
      if (++writes % SYNC_EVERY === 0) await file.sync();
    }
    await file.sync();
    await rename(part, path);
    syncDirectory(dirname(path));
  } finally {
    await file.close();
    await rm(part, { force: true });
  }
}

const misfit = (): ProtocolError =>
  new ProtocolError(
    'FILE_FORMAT',
    'the state checkpoint is damaged or was written by another version',
  );

export class PieceReader {
  readonly #fd: number;
  #left: number;
  #room = new Uint8Array(0);
  #checksum = FORM;

  constructor(path: string) {
    this.#fd = openSync(path, 'r');
    this.#left = fstatSync(this.#fd).size;
  }

  /** Lasts until the next call. Throws FILE_FORMAT. */
  next(): Uint8Array {
    const length = new DataView(this.#read(4).buffer).getUint32(0);
    const bytes = this.#read(length + HASH_BYTES);
    const piece = bytes.subarray(0, length);
    this.#checksum = checksumOf(this.#checksum, piece);
    if (!equalBytes(this.#checksum, bytes.subarray(length))) throw misfit();
    return piece;
  }

  #read(length: number): Uint8Array {
    if (length > this.#left) throw misfit();
    this.#left -= length;
    if (length > this.#room.length) this.#room = new Uint8Array(length);
    if (readSync(this.#fd, this.#room, 0, length, null) < length) throw misfit();
    return this.#room.subarray(0, length);
  }

  close(): void {
    closeSync(this.#fd);
  }
}
