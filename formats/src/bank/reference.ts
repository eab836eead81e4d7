// The creditor reference (ISO 11649) of an invoice or credit note, and how it is found again in the
// text of a payment.
import { assert } from '../../../core/src/assert.js';
import { modulo97 } from '../../../bills/src/payment/reference.js';

/** After "RF" and the check digits. */
const MAX_BODY_CHARS = 21;
const NUMBER_SYMBOLS = '-0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ';

/** A reference has no hyphen, so X stands for it. A number with its own X fills all places. */
function encodeNumber(number: string): string {
  if (!number.includes('X')) return number.replaceAll('-', 'X');
  const base = BigInt(NUMBER_SYMBOLS.length);
  let value = 0n;
  for (const symbol of number) value = value * base + BigInt(NUMBER_SYMBOLS.indexOf(symbol) + 1);
  return value.toString(36).toUpperCase().padStart(MAX_BODY_CHARS, '0');
}

/**
 * Every number of up to 20 characters of A-Z, 0-9 and `-` fits, and gets a reference of its own:
 * 1-0012 becomes RF..1X0012. A preview's empty number gives the empty string.
 */
export function createReference(number: string): string {
  assert(/^[A-Z0-9-]{0,20}$/.test(number), 'a document number has up to 20 of A-Z, 0-9 and -');
  if (number === '') return '';
  const body = encodeNumber(number);
  return `RF${String(98n - modulo97(`${body}RF00`)).padStart(2, '0')}${body}`;
}

const CANDIDATE = new RegExp(`(?=(RF\\d\\d)([0-9A-Z]{1,${MAX_BODY_CHARS}}))`, 'g');

/**
 * All that may be a reference, wherever a bank broke its lines. A reference has no fixed length, so
 * some results pass the check digits by chance; the caller looks each one up.
 */
export function findReferences(text: string): string[] {
  const dense = text.toUpperCase().replace(/[\s-]+/g, '');
  const found = new Set<string>();
  for (const [, head = '', rest = ''] of dense.matchAll(CANDIDATE))
    for (let length = 1; length <= rest.length; length++)
      if (modulo97(rest.slice(0, length) + head) === 1n) found.add(head + rest.slice(0, length));
  return [...found];
}
