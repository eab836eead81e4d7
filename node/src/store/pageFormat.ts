// The bytes of rows on disk (decision 0049). Rows that are soon replaced are stored as they are. A
// page of a past period is stored in columns, byte i of every row after byte i - 1 of every row,
// and compressed: its rows have one shape, so most columns are constant.
import { deflateRawSync, inflateRawSync } from 'node:zlib';
import { MAX_LEAF_BYTES } from '../../../core/src/limits.js';
import { SALT_BYTES } from '../../../core/src/sheets.js';
import { PAGE_ROWS } from '../../../state/src/sheets/page.js';
import { findStart, type Rows } from '../../../state/src/sheets/rows.js';

const PLAIN = 0;
const COLUMNS = 1;

/** A form (u8), the count of rows (u32), each row's number and end (u32 each), and the rows. */
const HEAD_BYTES = 5;

export const MAX_PAGE_BYTES = HEAD_BYTES + PAGE_ROWS * (8 + SALT_BYTES + MAX_LEAF_BYTES);

export const measureRows = ({ numbers, bytes }: Rows): number =>
  HEAD_BYTES + 8 * numbers.length + bytes.length;

export function writeRows({ numbers, ends, bytes }: Rows, out: Buffer, at: number): void {
  out[at] = PLAIN;
  out.writeUInt32BE(numbers.length, at + 1);
  const view = new DataView(out.buffer, out.byteOffset + at + HEAD_BYTES, 8 * numbers.length);
  for (let i = 0; i < numbers.length; i++) {
    view.setUint32(8 * i, numbers[i] as number);
    view.setUint32(8 * i + 4, ends[i] as number);
  }
  out.set(bytes, at + HEAD_BYTES + 8 * numbers.length);
}

export function encodeRows(rows: Rows): Uint8Array {
  const out = Buffer.allocUnsafe(measureRows(rows));
  writeRows(rows, out, 0);
  return out;
}

/** Each row stands behind its number and length, and is padded to the longest. */
export function encodeColumns({ numbers, ends, bytes }: Rows): Uint8Array {
  const count = numbers.length;
  let longest = 0;
  for (let i = 0; i < count; i++)
    longest = Math.max(longest, (ends[i] as number) - findStart(ends, i));
  const columns = new Uint8Array(count * (8 + longest));
  for (let i = 0; i < count; i++) {
    const from = findStart(ends, i);
    const length = (ends[i] as number) - from;
    for (let k = 0; k < 4; k++) {
      columns[k * count + i] = (numbers[i] as number) >>> (8 * k);
      columns[(4 + k) * count + i] = length >>> (8 * k);
    }
    for (let k = 0; k < length; k++) columns[(8 + k) * count + i] = bytes[from + k] as number;
  }
  const head = Buffer.of(COLUMNS, 0, 0, 0, 0);
  head.writeUInt32BE(count, 1);
  return Buffer.concat([head, deflateRawSync(columns, { level: 1 })]);
}

function decodeColumns(columns: Uint8Array, count: number): Rows | undefined {
  const readNumber = (column: number, i: number): number => {
    let number = 0;
    for (let k = 3; k >= 0; k--) number = number * 256 + (columns[(column + k) * count + i] ?? 0);
    return number;
  };
  const numbers = new Uint32Array(count).map((_, i) => readNumber(0, i));
  const ends = new Uint32Array(count);
  const bytes = new Uint8Array(columns.length);
  let end = 0;
  for (let i = 0; i < count; i++) {
    const length = readNumber(4, i);
    if ((8 + length) * count > columns.length) return undefined;
    for (let k = 0; k < length; k++) bytes[end++] = columns[(8 + k) * count + i] as number;
    ends[i] = end;
  }
  return { numbers, ends, bytes: bytes.subarray(0, end) };
}

/** Reads what `writeRows` wrote; more may follow it. */
export function decodeRows(stored: Uint8Array): Rows {
  const view = new DataView(stored.buffer, stored.byteOffset, stored.length);
  const count = view.getUint32(1);
  const numbers = new Uint32Array(count).map((_, i) => view.getUint32(HEAD_BYTES + 8 * i));
  const ends = new Uint32Array(count).map((_, i) => view.getUint32(HEAD_BYTES + 8 * i + 4));
  const from = HEAD_BYTES + 8 * count;
  return { numbers, ends, bytes: stored.subarray(from, from + (ends.at(-1) ?? 0)) };
}

function tryDecodePage(stored: Uint8Array): Rows | undefined {
  try {
    const count = new DataView(stored.buffer, stored.byteOffset, stored.length).getUint32(1);
    if (count > PAGE_ROWS) return undefined;
    if (stored[0] !== COLUMNS) return stored[0] === PLAIN ? decodeRows(stored) : undefined;
    const columns = inflateRawSync(stored.subarray(HEAD_BYTES), {
      maxOutputLength: MAX_PAGE_BYTES,
    });
    return decodeColumns(columns, count);
  } catch {
    return undefined;
  }
}

/** Takes any bytes; undefined unless they are rows of that page, in ascending order. */
export function decodePage(stored: Uint8Array, page: number): Rows | undefined {
  const rows = tryDecodePage(stored);
  const isInOrder = rows?.numbers.every(
    (number, i) =>
      Math.floor(number / PAGE_ROWS) === page &&
      number > (rows.numbers[i - 1] ?? -1) &&
      (rows.ends[i] as number) > (rows.ends[i - 1] ?? 0) &&
      (rows.ends[i] as number) <= rows.bytes.length,
  );
  return isInOrder ? rows : undefined;
}
