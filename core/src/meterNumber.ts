// Meter numbers as text, and the salted hash that stands for one on the chain (meters-and-grid
// "Meter numbers").
import { toHex } from './bytes.js';
import { encodeWire } from './codec/codec.js';
import { type Hash, sha256 } from './hash.js';

export const MAX_METER_NUMBER_CHARS = 64;
export const METER_SALT_BYTES = 32;
/** The state holds this many characters of a plain number or of a reference. */
const STORED_CHARS = 12;

export const PRINTED_NUMBER = /^(?=.*[0-9])[A-Za-z0-9][A-Za-z0-9 ./-]{0,63}$/;
export const METER_NUMBER_FORM = `up to ${MAX_METER_NUMBER_CHARS} digits and letters, as printed`;

/** Whether `bindMeter` and genesis files can hold the number. */
export const isPlainNumber = (text: string): boolean => /^[0-9]{12}$/.test(text);

/** Whether the text stands for a hashed number in the state. */
export const isMeterReference = (text: string): boolean => /^~[0-9a-f]{11}$/.test(text);

/**
 * The number that somebody typed, or undefined where the text is none. Up to 12 digits become a
 * plain number, with leading zeros. Any other number stays as it is printed.
 */
export function parseMeterNumber(typed: string): string | undefined {
  // A spreadsheet marks text with an apostrophe, and a Chinese keyboard may send wide digits.
  const text = typed.normalize('NFKC').trim().replace(/^'/, '').replace(/\s+/g, ' ');
  // A spreadsheet may have rounded a long number to a decimal, such as 5.414E17.
  if (!PRINTED_NUMBER.test(text) || /^[0-9]+\.[0-9]+(e-?[0-9]+)?$/i.test(text)) return undefined;
  const bare = text.replace(/[ -]/g, '');
  return /^[0-9]{1,12}$/.test(bare) ? bare.padStart(STORED_CHARS, '0') : text;
}

/** Equal for all spellings of one number: case, separators and leading zeros do not count. */
export function normaliseMeterNumber(number: string): string {
  const bare = number.replace(/[ ./-]/g, '').toUpperCase();
  return /^[0-9]+$/.test(bare) ? bare.replace(/^0+/, '').padStart(STORED_CHARS, '0') : bare;
}

export const isSameNumber = (a: string, b: string): boolean =>
  normaliseMeterNumber(a) === normaliseMeterNumber(b);

/** Orders plain numbers by their value, and others by length and then by their characters. */
export function compareMeterNumbers(a: string, b: string): number {
  const [x, y] = [normaliseMeterNumber(a), normaliseMeterNumber(b)];
  return x.length - y.length || (x < y ? -1 : x > y ? 1 : 0);
}

export const hashMeterNumber = (chainId: Hash, number: string, salt: Uint8Array): Hash =>
  sha256(encodeWire(['meter number', chainId, salt, normaliseMeterNumber(number)]));

/** What the state holds in place of a number that was bound by its hash. */
export const computeMeterReference = (numberHash: Hash): string =>
  `~${toHex(numberHash).slice(0, STORED_CHARS - 1)}`;
