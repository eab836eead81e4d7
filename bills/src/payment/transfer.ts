// A bank transfer as a text for a QR code (EPC069-12, "GiroCode"): banking apps fill their form
// from it, so that nobody types an account number or a reference.
import { modulo97 } from './reference.js';

export interface Payee {
  readonly name: string;
  readonly iban: string;
}

/** Without blanks; undefined: it is none. References of payments look alike, and begin with RF. */
export function ibanIn(text: string): string | undefined {
  const iban = text.replace(/\s+/g, '').toUpperCase();
  const isSound = /^(?!RF)[A-Z]{2}[0-9]{2}[0-9A-Z]{11,30}$/.test(iban);
  return isSound && modulo97(`${iban.slice(4)}${iban.slice(0, 4)}`) === 1n ? iban : undefined;
}

const MAX_NAME_CHARS = 70;

/** A payee as somebody typed it, or the name of the field that is wrong. */
export function parsePayee(typed: Payee): Payee | 'iban' | 'name' {
  const iban = ibanIn(typed.iban);
  const name = typed.name.replace(/\p{Cc}/gu, ' ').trim();
  if (iban === undefined) return 'iban';
  return name === '' || name.length > MAX_NAME_CHARS ? 'name' : { name, iban };
}

/** `euros` with at most two decimals. */
export const transferCode = ({ name, iban }: Payee, euros: string, reference: string): string =>
  ['BCD', '002', '1', 'SCT', '', name, iban, `EUR${euros}`, '', reference].join('\n');
