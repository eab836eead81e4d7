// Locates and reads the files of a local network's folder, which `--dir` may name.
import { join } from 'node:path';
import { ProtocolError } from '../../../core/src/errors.js';
import { readTextFile } from '../../../platform/src/textFile.js';

export const networkPaths = (dir: string) => ({
  plan: join(dir, 'network.json'),
  genesis: join(dir, 'genesis.json'),
  homes: join(dir, 'homes.json'),
  endpoints: join(dir, 'endpoints.json'),
  /** The time of a stepped clock, and the address at which `busbar dev --step` moves it. */
  clock: join(dir, 'clock.json'),
  control: join(dir, 'control.json'),
  keys: join(dir, 'keys'),
  /** Of the grid company; its signer runs beside the centre. */
  gridKey: join(dir, 'centre', 'grid.json'),
});

/** The parsed file; undefined where there is none. Throws FILE_FORMAT where it is no JSON. */
export function readJson(path: string): unknown {
  let text: string;
  try {
    text = readTextFile(path);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
    throw new ProtocolError('FILE_FORMAT', `${path}: ${(error as Error).message}`, { path });
  }
  try {
    return JSON.parse(text) as unknown;
  } catch {
    throw new ProtocolError('FILE_FORMAT', `${path}: invalid JSON`, { path });
  }
}

/** The wall ms at which the stepped clock of a network stands; undefined if it has none. */
export const readKeptClockMs = (dir: string): number | undefined =>
  (readJson(networkPaths(dir).clock) as { readonly timeMs: number } | undefined)?.timeMs;
