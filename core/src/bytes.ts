// Byte strings: hex, comparison, concatenation, fixed-width big-endian integers.
import { hexToBytes, utf8ToBytes as encodeText } from '@noble/hashes/utils.js';
import { assert } from './assert.js';

/** Up to this length, copying ASCII characters is faster than a call of the engine's encoder. */
const SHORT_TEXT = 64;

export function utf8ToBytes(text: string): Uint8Array {
  if (typeof text !== 'string' || text.length > SHORT_TEXT) return encodeText(text);
  const bytes = new Uint8Array(text.length);
  for (let i = 0; i < text.length; i++) {
    const code = text.charCodeAt(i);
    if (code > 0x7f) return encodeText(text);
    bytes[i] = code;
  }
  return bytes;
}

/** Arguments of one call that every engine takes. */
const MAX_CALL_CHARACTERS = 4096;

/**
 * Bytes as a string of as many characters, for use as a Map key. One call makes one flat string: a
 * third of the time of adding characters one by one. Ids and hashes, by far the most of all keys,
 * are written out: without a list of arguments it takes a sixth.
 */
export function keyText(bytes: Uint8Array): string {
  if (bytes.length === 20) return findIdText(bytes);
  if (bytes.length === 32) return hashText(bytes, 0);
  if (bytes.length === 64) return hashText(bytes, 0) + hashText(bytes, 32);
  if (bytes.length <= MAX_CALL_CHARACTERS)
    return String.fromCharCode.apply(null, bytes as unknown as number[]);
  let text = '';
  for (let at = 0; at < bytes.length; at += MAX_CALL_CHARACTERS)
    text += keyText(bytes.subarray(at, at + MAX_CALL_CHARACTERS));
  return text;
}

/** The bytes that `keyText` made the string of. */
export function keyBytes(text: string): Uint8Array {
  const bytes = new Uint8Array(text.length);
  for (let i = 0; i < text.length; i++) bytes[i] = text.charCodeAt(i);
  return bytes;
}

type Four = [number, number, number, number];
type Eight = [...Four, ...Four];
type Twenty = [...Eight, ...Eight, ...Four];

// biome-ignore format: eight to a row
const text20 = (b: Twenty): string =>
  String.fromCharCode(
    b[0], b[1], b[2], b[3], b[4], b[5], b[6], b[7],
    b[8], b[9], b[10], b[11], b[12], b[13], b[14], b[15],
    b[16], b[17], b[18], b[19],
  );

/** The last id with each first byte. Rules name one account many times in a row. */
const recentIds = new Array<string>(256).fill('\u0100'.repeat(20));

/** A string that is used again keeps its hash, and makes no garbage. */
function findIdText(id: Uint8Array): string {
  const known = recentIds[id[0] as number] as string;
  let same = 1;
  while (same < 20 && known.charCodeAt(same) === id[same]) same++;
  if (same === 20) return known;
  const text = text20(id as unknown as Twenty);
  recentIds[id[0] as number] = text;
  return text;
}

const textOfCodes = String.fromCharCode as (...codes: (number | undefined)[]) => string;

/** `keyText` of the 32 bytes from `i` on. */
// biome-ignore format: eight to a row
export const hashText = (b: Uint8Array, i: number): string =>
  textOfCodes(
    b[i], b[i + 1], b[i + 2], b[i + 3], b[i + 4], b[i + 5], b[i + 6], b[i + 7],
    b[i + 8], b[i + 9], b[i + 10], b[i + 11], b[i + 12], b[i + 13], b[i + 14], b[i + 15],
    b[i + 16], b[i + 17], b[i + 18], b[i + 19], b[i + 20], b[i + 21], b[i + 22], b[i + 23],
    b[i + 24], b[i + 25], b[i + 26], b[i + 27], b[i + 28], b[i + 29], b[i + 30], b[i + 31],
  );

const HEX_DIGITS = utf8ToBytes('0123456789abcdef');

/** Lower-case hex without prefix. */
export function toHex(bytes: Uint8Array): string {
  const digits = new Uint8Array(2 * bytes.length);
  for (let i = 0; i < bytes.length; i++) {
    const byte = bytes[i] as number;
    digits[2 * i] = HEX_DIGITS[byte >> 4] as number;
    digits[2 * i + 1] = HEX_DIGITS[byte & 15] as number;
  }
  return keyText(digits);
}

/** A repeated group would need memory for each pair of digits. */
const NOT_HEX = /[^0-9a-f]/;

/** Bytes of lower-case hex without prefix, or undefined where the text is anything else. */
export function fromHex(text: string, length?: number): Uint8Array | undefined {
  if (NOT_HEX.test(text) || text.length % 2 !== 0) return undefined;
  if (length !== undefined && text.length !== 2 * length) return undefined;
  return hexToBytes(text);
}

/** Order by bytes, shorter first on a common prefix. */
export function compareBytes(a: Uint8Array, b: Uint8Array): number {
  const shared = Math.min(a.length, b.length);
  for (let i = 0; i < shared; i++) {
    const difference = (a[i] as number) - (b[i] as number);
    if (difference !== 0) return difference;
  }
  return a.length - b.length;
}

/** Order of ids everywhere: by (length, bytes), settlement 3.6. */
export function compareIds(a: Uint8Array, b: Uint8Array): number {
  return a.length !== b.length ? a.length - b.length : compareBytes(a, b);
}

export function equalBytes(a: Uint8Array, b: Uint8Array): boolean {
  if (a.length !== b.length) return false;
  for (let i = 0; i < a.length; i++) if (a[i] !== b[i]) return false;
  return true;
}

export function concatBytes(...parts: readonly Uint8Array[]): Uint8Array {
  let length = 0;
  for (const part of parts) length += part.length;
  const out = new Uint8Array(length);
  let at = 0;
  for (const part of parts) {
    out.set(part, at);
    at += part.length;
  }
  return out;
}

/** A view of a new small array would move it out of the heap of V8, which costs far more. */
const EIGHT = new Uint8Array(8);
const EIGHT_VIEW = new DataView(EIGHT.buffer);

export function u64be(value: bigint): Uint8Array {
  assert(value >= 0n && value < 1n << 64n, 'u64be: out of range');
  EIGHT_VIEW.setBigUint64(0, value);
  return EIGHT.slice();
}

/** The number that `u64be` made eight bytes of. */
export function readU64be(bytes: Uint8Array, at = 0): bigint {
  for (let i = 0; i < 8; i++) EIGHT[i] = bytes[at + i] as number;
  return EIGHT_VIEW.getBigUint64(0);
}

export function u32be(value: number): Uint8Array {
  assert(Number.isInteger(value) && value >= 0 && value < 2 ** 32, 'u32be: out of range');
  return Uint8Array.of(value >>> 24, value >>> 16, value >>> 8, value);
}
