// Verifies the checksums in LevelDB's tables (reliability D31). LevelDB writes one for each block
// of a table, but `level` never checks them, and some damage aborts the process. The format:
// https://github.com/google/leveldb/blob/1.20/doc/table_format.md
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import crc32c from 'crc-32/crc32c.js';
import { snappyUncompress } from 'hyparquet/src/snappy.js';

const FOOTER_BYTES = 48;
const MAGIC = 0xdb47_7524_8b80_fb57n;
/** A block is followed by its type of compression, and the checksum of both. */
const TRAILER_BYTES = 5;
const SNAPPY = 1;
const MASK_DELTA = 0xa282_ead8;

interface BlockHandle {
  readonly offset: number;
  readonly size: number;
}

class Reader {
  at = 0;
  readonly #bytes: Uint8Array;

  constructor(bytes: Uint8Array) {
    this.#bytes = bytes;
  }

  readVarint(): number {
    for (let [value, weight] = [0, 1]; ; weight *= 128) {
      const byte = this.#bytes[this.at++] ?? 0;
      value += (byte & 127) * weight;
      if (byte < 128) return value;
    }
  }

  readHandle(): BlockHandle {
    return { offset: this.readVarint(), size: this.readVarint() };
  }
}

function isSound(table: Buffer, { offset, size }: BlockHandle): boolean {
  if (offset + size + TRAILER_BYTES > table.length) return false;
  const crc = crc32c.buf(table.subarray(offset, offset + size + 1));
  const masked = (((crc >>> 15) | (crc << 17)) + MASK_DELTA) >>> 0;
  return masked === table.readUInt32LE(offset + size + 1);
}

/** The blocks that a sound index block names. */
function* listIndexed(table: Buffer, { offset, size }: BlockHandle): Generator<BlockHandle> {
  const stored = table.subarray(offset, offset + size);
  const isPacked = table[offset + size] === SNAPPY;
  const block = isPacked ? Buffer.alloc(new Reader(stored).readVarint()) : stored;
  if (isPacked) snappyUncompress(stored, block);
  // A list of restart points and their count end the block.
  const end = block.length - 4 * (block.readUInt32LE(block.length - 4) + 1);
  for (const reader = new Reader(block); reader.at < end;) {
    const [, keyBytes] = [reader.readVarint(), reader.readVarint(), reader.readVarint()];
    reader.at += keyBytes;
    yield reader.readHandle();
  }
}

/** A table without a footer is still being written, or LevelDB refuses it by itself. */
function listDamagedBlocks(table: Buffer): BlockHandle[] {
  if (table.length < FOOTER_BYTES || table.readBigUInt64LE(table.length - 8) !== MAGIC) return [];
  const footer = new Reader(table.subarray(-FOOTER_BYTES));
  return [footer.readHandle(), footer.readHandle()].flatMap((index) =>
    isSound(table, index)
      ? [...listIndexed(table, index).filter((block) => !isSound(table, block))]
      : [index],
  );
}

/** The table with a type of compression that LevelDB refuses in each damaged block. */
export function maskDamagedBlocks(table: Buffer): Buffer {
  const masked = Buffer.from(table);
  for (const { offset, size } of listDamagedBlocks(table))
    if (offset + size < table.length - FOOTER_BYTES) masked[offset + size] = 0xff;
    else masked.fill(0, table.length - FOOTER_BYTES);
  return masked;
}

/** The names of the damaged tables. The store may be in use. `pause` follows each table. */
export async function listDamagedTables(
  folder: string,
  pause?: () => Promise<void>,
): Promise<string[]> {
  const damaged: string[] = [];
  for (const name of await readdir(folder).catch(() => [])) {
    if (!/\.(ldb|sst)$/.test(name)) continue;
    const isDamaged = await readFile(join(folder, name)).then(
      (table) => listDamagedBlocks(table).length > 0,
      // A compaction may have deleted it, and opening the store reports a lack of permission.
      ({ code }: NodeJS.ErrnoException) => code === 'EIO',
    );
    if (isDamaged) damaged.push(name);
    await pause?.();
  }
  return damaged;
}

export const describeTables = (names: readonly string[]): string =>
  `the table ${names.join(', ')} does not match its checksums`;
