// The reference by which a payment at a bank finds its way to an account: a creditor reference
// (ISO 11649, "RF..."), which banks carry unchanged from the payer's form to the payee's statement.
// It holds the first ten bytes of the account id, in letters that are not mistaken for each other.
import type { AccountId } from '../../../core/src/ids.js';

const LETTERS = '0123456789ABCDEFGHJKMNPQRSTVWXYZ';
const BITS = 5n;
const LENGTH = 16;
const PREFIX_BYTES = 10;

/** ISO 7064, as in account numbers of banks: letters count from A = 10. */
export const modulo97 = (text: string): bigint =>
  BigInt([...text].map((letter) => Number.parseInt(letter, 36)).join('')) % 97n;

/** "RF" and 18 characters. */
export function referenceOf(account: AccountId): string {
  let bits = 0n;
  for (const byte of account.subarray(0, PREFIX_BYTES)) bits = (bits << 8n) | BigInt(byte);
  let text = '';
  for (let i = 0; i < LENGTH; i++, bits >>= BITS) text = LETTERS.charAt(Number(bits & 31n)) + text;
  const check = 98n - modulo97(`${text}RF00`);
  return `RF${String(check).padStart(2, '0')}${text}`;
}

/** As people read it out: groups of four. */
export const printReference = (reference: string): string =>
  reference.replace(/(.{4})(?=.)/g, '$1 ');

const FOUND = new RegExp(`(?=(RF[0-9]{2}[${LETTERS}]{${LENGTH}}))`, 'g');

/** Those in a text, whatever stands around them and wherever a bank broke its lines. */
export function referencesIn(text: string): readonly string[] {
  const dense = text.toUpperCase().replace(/[\s-]+/g, '');
  const found = [...dense.matchAll(FOUND)].map(([, reference = '']) => reference);
  const sound = found.filter((one) => modulo97(`${one.slice(4)}${one.slice(0, 4)}`) === 1n);
  return [...new Set(sound)];
}
