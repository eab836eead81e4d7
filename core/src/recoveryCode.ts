// The code that opens the neighbours' copies of the register (docs/operators/backup.md): 128
// random bits and a checksum, in the alphabet of bech32m. A home's passphrase has the same form.
import { bech32m } from '@scure/base';

export const RECOVERY_SECRET_BYTES = 16;
/** It enters the checksum, but nobody has to write it down. */
const PREFIX = 'busbarregister';
/** The alphabet lacks these characters, because handwriting confuses them. */
const LOOKALIKES: Readonly<Record<string, string>> = { o: '0', i: 'l', 1: 'l', b: '8' };

/** Eight groups of four characters. */
export function formatRecoveryCode(secret: Uint8Array): string {
  const code = bech32m.encode(PREFIX, bech32m.toWords(secret)).slice(PREFIX.length + 1);
  return code.toUpperCase().replace(/(.{4})(?=.)/g, '$1-');
}

/** Ignores case, spaces and hyphens. Undefined if the text has a mistake. */
export function parseRecoveryCode(text: string): Uint8Array | undefined {
  const code = text
    .normalize('NFKC')
    .toLowerCase()
    .replace(/[\s\p{Pd}]/gu, '')
    .replace(/[oi1b]/g, (char) => LOOKALIKES[char] ?? char);
  const decoded = bech32m.decodeUnsafe(`${PREFIX}1${code}`);
  const secret = decoded && bech32m.fromWordsUnsafe(decoded.words);
  return secret && secret.length === RECOVERY_SECRET_BYTES ? secret : undefined;
}
