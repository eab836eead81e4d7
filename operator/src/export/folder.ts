// The folder of an export: its lock, and the state from which the next run continues. The state is
// saved after the files of a part, so a part that it does not count yet is deleted and made again.
import { existsSync, readdirSync, rmSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { z } from 'zod';
import { ProtocolError } from '../../../core/src/errors.js';
import { MAX_EXPORT_STATE_BYTES } from '../../../core/src/limits.js';
import { hold } from '../../../home/src/serve/door.js';
import { swapText } from '../../../platform/src/directory.js';
import { readText } from '../../../formats/src/files/read.js';
import { makeFolder } from '../../../formats/src/files/write.js';
import { carriedForm } from './rows.js';
import { TABLE_NAMES } from './tables.js';

/** Spark skips names that begin with an underscore or a dot. */
const STATE_FILE = '_state.json';
const LOCK_FILE = '_running.sock';
const PART_FILE = /^\.?part-(\d+)\.(parquet|draft)$/;

const height = z.string().regex(/^\d+$/);
const stateForm = z.object({
  format: z.literal([1, 2]),
  chainId: z.string(),
  zone: z.string(),
  fromHeight: height,
  /** Where `chain_events` continues. */
  cursor: z.string().regex(/^\d+(:\d+)?$/),
  /** The node's newest block at that time, by which another history is recognised. */
  tip: z.object({ height, hash: z.string() }).optional(),
  /** The number of complete parts. */
  parts: z.int().min(0),
  carried: carriedForm,
});
export type ExportState = z.infer<typeof stateForm>;

export function namePartFiles(number: number): { draft: string; final: string } {
  const name = `part-${String(number).padStart(6, '0')}`;
  return { draft: `.${name}.draft`, final: `${name}.parquet` };
}

/** Returns the function that unlocks it. Throws FILE_FORMAT, STORE_LOCKED. */
export async function lockFolder(dir: string): Promise<() => Promise<void>> {
  makeFolder(dir);
  const names = readdirSync(dir);
  const isOwn = (name: string): boolean => name === LOCK_FILE || name.startsWith(STATE_FILE);
  if (!names.includes(STATE_FILE) && !names.every(isOwn))
    throw new ProtocolError(
      'FILE_FORMAT',
      `${dir} has files but no ${STATE_FILE} of an earlier export: name a new or empty folder`,
    );
  const lock = createServer((_, response) => response.end());
  const taken = new ProtocolError(
    'STORE_LOCKED',
    `another export is writing to ${dir}: wait for it`,
  );
  await hold(lock, join(dir, LOCK_FILE), taken);
  return () => new Promise((done) => lock.close(() => done()));
}

/** undefined: the folder is new. Throws FILE_FORMAT. */
export function readState(dir: string): ExportState | undefined {
  const path = join(dir, STATE_FILE);
  if (!existsSync(path)) return undefined;
  const text = readText(path, MAX_EXPORT_STATE_BYTES);
  try {
    return stateForm.parse(JSON.parse(text));
  } catch {
    const message = `${path} is damaged or from a newer release: export into a new folder`;
    throw new ProtocolError('FILE_FORMAT', message);
  }
}

export function saveState(dir: string, state: ExportState): void {
  swapText(join(dir, STATE_FILE), JSON.stringify(state));
}

/** Deletes what an interrupted run wrote after it last saved the state. */
export function removeUncountedParts(dir: string, { parts }: ExportState): void {
  for (const table of TABLE_NAMES) {
    if (!existsSync(join(dir, table))) continue;
    for (const month of readdirSync(join(dir, table)).filter((name) => name.startsWith('month=')))
      for (const name of readdirSync(join(dir, table, month)))
        if (Number(PART_FILE.exec(name)?.[1]) > parts) rmSync(join(dir, table, month, name));
  }
}
