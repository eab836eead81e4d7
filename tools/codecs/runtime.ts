// The functions that generated codecs call. The compiled text of this file is copied into their
// module, so it must not import anything.

/** V8 compiles an access to these to one instruction, where DataView's takes a call. */
const WIDE = new BigInt64Array([1n]);
const HALVES = new Int32Array(WIDE.buffer);
/** Which half holds the low bits on this processor. */
const LOW = HALVES[0] === 1 ? 0 : 1;
const HIGH = 1 - LOW;

export function readWord(bytes: Uint8Array, at: number): number {
  return (
    ((bytes[at] as number) << 24) |
    ((bytes[at + 1] as number) << 16) |
    ((bytes[at + 2] as number) << 8) |
    (bytes[at + 3] as number)
  );
}

export function readWide(bytes: Uint8Array, at: number): bigint {
  const high = readWord(bytes, at);
  const low = readWord(bytes, at + 4);
  // Many amounts are zero, and the constant makes no garbage.
  if ((high | low) === 0) return 0n;
  HALVES[HIGH] = high;
  HALVES[LOW] = low;
  return WIDE[0] as bigint;
}

export function readBin(bytes: Uint8Array, at: number, length: number): Uint8Array {
  const copy = new Uint8Array(length);
  for (let i = 0; i < length; i++) copy[i] = bytes[at + i] as number;
  return copy;
}

/** Short texts repeat (markets, outcomes), so the last one of each length and initial is kept. */
const texts = new Array<string>(256).fill('');

/** Returns undefined unless the text is ASCII. */
export function readText(bytes: Uint8Array, at: number, length: number): string | undefined {
  if (length === 0) return '';
  const slot = (length * 37 + (bytes[at] as number)) & 255;
  const known = texts[slot] as string;
  let same = 0;
  if (known.length === length)
    while (same < length && known.charCodeAt(same) === bytes[at + same]) same++;
  if (same === length) return known;
  const codes = new Array<number>(length);
  for (let i = 0; i < length; i++) {
    const code = bytes[at + i];
    if (code === undefined || code >= 0x80) return undefined;
    codes[i] = code;
  }
  texts[slot] = String.fromCharCode.apply(null, codes);
  return texts[slot];
}

/** Returns false unless the value is a signed 64-bit integer. */
export function writeWide(view: DataView, at: number, value: bigint): boolean {
  WIDE[0] = value;
  view.setUint8(at, 0xd3);
  view.setInt32(at + 1, HALVES[HIGH] as number);
  view.setInt32(at + 5, HALVES[LOW] as number);
  return WIDE[0] === value;
}

/** Returns the end, or -1 unless the value is a u32. It overwrites five bytes in any case. */
export function writeU32(view: DataView, at: number, value: number): number {
  if (value >>> 0 !== value || Object.is(value, -0)) return -1;
  const width = value < 0x80 ? 0 : value < 0x100 ? 1 : value < 0x1_0000 ? 2 : 4;
  view.setUint8(at, width === 0 ? value : 0xcc + (width >> 1));
  view.setUint32(at + 1, value << (32 - 8 * width));
  return at + 1 + width;
}

/** Writes fewer than 256 bytes, and returns the end. */
export function writeBin(view: DataView, at: number, bytes: Uint8Array): number {
  const { length } = bytes;
  view.setUint16(at, 0xc400 | length);
  for (let i = 0; i < length; i++) view.setUint8(at + 2 + i, bytes[i] as number);
  return at + 2 + length;
}

/** Writes fewer than 32 characters. Returns the end, or -1 unless they are ASCII. */
export function writeText(view: DataView, at: number, text: string): number {
  const { length } = text;
  view.setUint8(at, 0xa0 | length);
  for (let i = 0; i < length; i++) {
    const code = text.charCodeAt(i);
    if (code >= 0x80) return -1;
    view.setUint8(at + 1 + i, code);
  }
  return at + 1 + length;
}
