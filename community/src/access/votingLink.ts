// The one-time link to a neighbour's voting page. A neighbour has no register, so the command
// leaves the hash of the link's code in the node's data directory.
import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { DAY_MS } from '../../../core/src/time.js';
import { replaceFile } from '../../../platform/src/directory.js';
import { readTextFile } from '../../../platform/src/textFile.js';
import { createToken, hashToken } from './links.js';

const FILE = 'voting-link.json';
const form = z.strictObject({ hash: z.string(), expiresMs: z.int() });

/** Ends the previous link. The code follows the #, which browsers send to no server. */
export function createVotingLink(dataDir: string, url: string): string {
  const code = createToken();
  const stored = { hash: hashToken(code), expiresMs: Date.now() + DAY_MS };
  replaceFile(join(dataDir, FILE), JSON.stringify(stored));
  return `${url}#signUp=${code}`;
}

function readLink(file: string): z.output<typeof form> | undefined {
  try {
    return existsSync(file) ? form.parse(JSON.parse(readTextFile(file))) : undefined;
  } catch {
    // A damaged file admits nobody.
    return undefined;
  }
}

/** Returns whether the code is valid, and uses it up if so. */
export function redeemVotingLink(dataDir: string, code: string): boolean {
  const file = join(dataDir, FILE);
  const link = readLink(file);
  if (link?.hash !== hashToken(code) || link.expiresMs <= Date.now()) return false;
  rmSync(file);
  return true;
}
