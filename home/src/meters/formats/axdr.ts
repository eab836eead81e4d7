// Reads values in A-XDR (IEC 61334-6), the encoding of DLMS/COSEM, with the type tags of
// IEC 62056-6-2. Only what locates an energy register is kept; other values are stepped over.

export type AxdrValue =
  | { readonly type: 'list'; readonly items: readonly AxdrValue[] }
  | { readonly type: 'bytes'; readonly bytes: Buffer }
  | { readonly type: 'integer'; readonly value: bigint; readonly sizeBytes: number }
  | { readonly type: 'other' };

/** What was read, and the offset after it. */
export interface Parsed<T> {
  readonly value: T;
  readonly end: number;
}

/** Meters nest four lists at most. */
const MAX_DEPTH = 8;
const LIST_TAGS = new Set([1, 2]);
const BIT_STRING_TAG = 4;
const STRING_TAGS = new Set([9, 10, 12]);
/** Sizes in bytes, by tag. */
const SIGNED: Readonly<Record<number, number>> = { 5: 4, 15: 1, 16: 2, 20: 8 };
const UNSIGNED: Readonly<Record<number, number>> = { 6: 4, 17: 1, 18: 2, 21: 8, 22: 1 };
/** Null, boolean, BCD, two floats, date with time, date, time. */
const OTHER: Readonly<Record<number, number>> = {
  0: 0,
  3: 1,
  13: 1,
  23: 4,
  24: 8,
  25: 12,
  26: 5,
  27: 4,
};

/** A length of up to 65,535; undefined if it is malformed or the bytes end within it. */
export function readLength(bytes: Buffer, at: number): Parsed<number> | undefined {
  const first = bytes[at];
  if (first === undefined) return undefined;
  if (first < 0x80) return { value: first, end: at + 1 };
  const size = first - 0x80;
  const end = at + 1 + size;
  if (size < 1 || size > 2 || end > bytes.length) return undefined;
  return { value: bytes.readUIntBE(at + 1, size), end };
}

/** undefined if the value is malformed, incomplete or of an unknown type. */
export function readValue(bytes: Buffer, at: number, depth = 0): Parsed<AxdrValue> | undefined {
  const tag = bytes[at];
  if (tag === undefined) return undefined;
  if (LIST_TAGS.has(tag)) return readList(bytes, at + 1, depth + 1);
  const sizeBytes = SIGNED[tag] ?? UNSIGNED[tag] ?? OTHER[tag];
  if (sizeBytes === undefined) return readString(bytes, at + 1, tag);
  const end = at + 1 + sizeBytes;
  if (end > bytes.length) return undefined;
  if (tag in OTHER) return { value: { type: 'other' }, end };
  const unsigned = BigInt(`0x${bytes.toString('hex', at + 1, end)}`);
  const value = tag in SIGNED ? BigInt.asIntN(8 * sizeBytes, unsigned) : unsigned;
  return { value: { type: 'integer', value, sizeBytes }, end };
}

function readString(bytes: Buffer, at: number, tag: number): Parsed<AxdrValue> | undefined {
  const length = readLength(bytes, at);
  const isBits = tag === BIT_STRING_TAG;
  if (length === undefined || !(isBits || STRING_TAGS.has(tag))) return undefined;
  const end = length.end + (isBits ? Math.ceil(length.value / 8) : length.value);
  if (end > bytes.length) return undefined;
  const content = bytes.subarray(length.end, end);
  return { value: isBits ? { type: 'other' } : { type: 'bytes', bytes: content }, end };
}

function readList(bytes: Buffer, at: number, depth: number): Parsed<AxdrValue> | undefined {
  const count = readLength(bytes, at);
  if (count === undefined || depth > MAX_DEPTH) return undefined;
  const items: AxdrValue[] = [];
  let { end } = count;
  while (items.length < count.value) {
    const item = readValue(bytes, end, depth);
    if (item === undefined) return undefined;
    items.push(item.value);
    end = item.end;
  }
  return { value: { type: 'list', items }, end };
}
