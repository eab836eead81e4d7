// Reads canonical bytes (conventions "Bytes") in one pass, and refuses every other encoding: only
// the types of our grammar, minimal lengths and integers, bounded depth and item count, exact end.
// Grammar: arrays; u32/i32 minimal; 64-bit always d3/cf; bool; nil; bin; ASCII str.
// For transactions, events and rows, which are short and many (docs/decisions/0017).
import { keyText } from '../bytes.js';
import { MAX_DEPTH } from './scan.js';
import type { Wire } from './write.js';

/** Up to here a loop is faster than the call that copies. */
const LOOP_BYTES = 64;
const NOTHING = new Uint8Array(0);
const EIGHT = new DataView(new ArrayBuffer(8));
/** Short texts repeat (kinds, markets, codes), so the last one of each hash is kept. */
const texts = new Array<string>(1024).fill('');

// The read under way. Nothing here calls other code, so reads never overlap.
let source: Uint8Array = NOTHING;
let at = 0;
let itemsLeft = 0;
let viewsFrom = 0;

/**
 * undefined unless the bytes are one canonical value. `maxItems` counts scalars and arrays. Byte
 * strings that begin at `firstView` or later are views of `bytes`; earlier ones are copies.
 */
export function readWire(
  bytes: Uint8Array,
  maxItems: number,
  firstView = bytes.length + 1,
): Wire | undefined {
  // Views of a subclass, such as Node's Buffer, take several times as long to make.
  const isSubclass = firstView <= bytes.length && bytes.constructor !== Uint8Array;
  source = isSubclass ? new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.length) : bytes;
  at = 0;
  itemsLeft = maxItems;
  viewsFrom = firstView;
  const wire = readValue(0);
  source = NOTHING;
  return at === bytes.length ? wire : undefined;
}

function readValue(depth: number): Wire | undefined {
  if (depth > MAX_DEPTH || itemsLeft-- <= 0 || at >= source.length) return undefined;
  const type = source[at++] as number;
  if (type <= 0x7f) return type;
  if (type >= 0xe0) return type - 0x100;
  if (type >= 0x90 && type <= 0x9f) return readItems(type - 0x90, depth);
  if (type >= 0xa0 && type <= 0xbf) return readText(type - 0xa0);
  switch (type) {
    case 0xd3:
    case 0xcf:
      return readWide(type);
    case 0xc4:
      return readBin(readLength(1, 0));
    case 0xc5:
      return readBin(readLength(2, 0x100));
    case 0xc6:
      return readBin(readLength(4, 0x1_0000));
    case 0xc0:
      return null;
    case 0xc2:
    case 0xc3:
      return type === 0xc3;
    case 0xd9:
      return readText(readLength(1, 32));
    case 0xda:
      return readText(readLength(2, 0x100));
    case 0xdc:
      return readItems(readLength(2, 16), depth);
    case 0xdd:
      return readItems(readLength(4, 0x1_0000), depth);
    default:
      return readInteger(type);
  }
}

function readUnsigned(width: number): number | undefined {
  if (at + width > source.length) return undefined;
  let value = 0;
  for (let i = 0; i < width; i++) value = value * 256 + (source[at++] as number);
  return value;
}

function readLength(width: number, least: number): number | undefined {
  const length = readUnsigned(width);
  return length !== undefined && length < least ? undefined : length;
}

/** By width (1, 2, 4 bytes): the values nearest to 0 that no shorter form holds. */
const LEAST_UNSIGNED = [0x80, 0x100, 0x1_0000];
const MOST_NEGATIVE = [-33, -0x81, -0x8001];

function readInteger(type: number): number | undefined {
  const isSigned = type >= 0xd0;
  const form = type - (isSigned ? 0xd0 : 0xcc);
  if (form < 0 || form > 2) return undefined;
  const bits = readUnsigned(1 << form);
  if (bits === undefined) return undefined;
  const unused = 32 - (8 << form);
  const value = isSigned ? (bits << unused) >> unused : bits;
  const isMinimal = isSigned
    ? value <= (MOST_NEGATIVE[form] as number)
    : value >= (LEAST_UNSIGNED[form] as number);
  return isMinimal ? value : undefined;
}

const readWord = (bytes: Uint8Array, from: number): number =>
  ((bytes[from] as number) << 24) |
  ((bytes[from + 1] as number) << 16) |
  ((bytes[from + 2] as number) << 8) |
  (bytes[from + 3] as number);

function readWide(type: number): bigint | undefined {
  if (at + 8 > source.length) return undefined;
  const high = readWord(source, at);
  const low = readWord(source, at + 4);
  at += 8;
  // Many amounts are zero, and the constant makes no garbage.
  if (type === 0xd3 && high === 0 && low === 0) return 0n;
  EIGHT.setInt32(0, high);
  EIGHT.setInt32(4, low);
  if (type === 0xd3) return EIGHT.getBigInt64(0);
  return high < 0 ? EIGHT.getBigUint64(0) : undefined;
}

function readBin(length: number | undefined): Uint8Array | undefined {
  if (length === undefined) return undefined;
  const bytes = source;
  const from = at;
  if (from + length > bytes.length) return undefined;
  at = from + length;
  if (from >= viewsFrom) return bytes.subarray(from, at);
  const copy = new Uint8Array(length);
  if (length > LOOP_BYTES) copy.set(bytes.subarray(from, at));
  else for (let i = 0; i < length; i++) copy[i] = bytes[from + i] as number;
  return copy;
}

function readText(length: number | undefined): string | undefined {
  if (length === undefined) return undefined;
  const bytes = source;
  const from = at;
  if (from + length > bytes.length) return undefined;
  at = from + length;
  for (let i = from; i < at; i++) if ((bytes[i] as number) >= 0x80) return undefined;
  return internText(bytes, from, at);
}

/** `keyText` of a span of bytes. For a short text that was read before, it creates no string. */
export function internText(bytes: Uint8Array, from: number, to: number): string {
  const length = to - from;
  if (length >= 32) return keyText(bytes.subarray(from, to));
  let hash = length;
  for (let i = from; i < to; i++) hash = (hash * 31 + (bytes[i] as number)) & 0xf_ffff;
  const slot = hash % texts.length;
  const known = texts[slot] as string;
  let isKnown = known.length === length;
  for (let i = 0; isKnown && i < length; i++) isKnown = known.charCodeAt(i) === bytes[from + i];
  if (isKnown) return known;
  const codes: number[] = [];
  for (let i = from; i < to; i++) codes.push(bytes[i] as number);
  texts[slot] = String.fromCharCode(...codes);
  return texts[slot];
}

function readItems(count: number | undefined, depth: number): Wire[] | undefined {
  if (count === undefined) return undefined;
  // Memory is taken in advance only for short arrays: a length may promise more than there is.
  const items: Wire[] = count < 64 ? new Array<Wire>(count) : [];
  for (let i = 0; i < count; i++) {
    const item = readValue(depth + 1);
    if (item === undefined) return undefined;
    items[i] = item;
  }
  return items;
}
