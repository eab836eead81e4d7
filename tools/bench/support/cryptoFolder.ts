// Finds the native cryptography of a checkout that a benchmark compares with.
import { existsSync } from 'node:fs';
import { join } from 'node:path';

/** Releases before 0.9.0 have it in `node`. */
export const findCryptoFolder = (checkout: string): string =>
  existsSync(join(checkout, 'platform')) ? 'platform/src/crypto' : 'node/src/crypto';
