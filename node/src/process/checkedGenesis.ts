// A note in the data directory: the keys of this genesis file are good. To check them takes a
// millisecond each, of a beacon key 20, so it is done once.
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { toHex } from '../../../core/src/bytes.js';
import type { Hash } from '../../../core/src/hash.js';
import { writeFailed } from '../../../platform/src/trouble.js';

const noteIn = (dataDir: string): string => join(dataDir, 'genesis-checked');

/** The chain id that was noted, or "". */
export function checkedBefore(dataDir: string): string {
  const note = noteIn(dataDir);
  return existsSync(note) ? readFileSync(note, 'utf8').trim() : '';
}

/** Throws STORE_WRITE. */
export function noteChecked(dataDir: string, chainId: Hash): void {
  const note = noteIn(dataDir);
  try {
    writeFileSync(note, `${toHex(chainId)}\n`);
  } catch (cause) {
    throw writeFailed(note, cause);
  }
}
