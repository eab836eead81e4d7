// Updates the recovery copy soon after the register has changed. The node's own thread only looks
// at the files' times; a thread that ends afterwards does the work.
import { existsSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import type { NodeOptions } from '../../../node/src/config.js';
import { openCopyFiles } from '../../../node/src/registerCopy/files.js';
import { computeStamp } from '../backups/stamp.js';
import type { CopySetup } from './update.js';

const POLL_MS = 2000;
/** An update reads the whole register, so it is followed by a pause this many times as long. */
const PAUSE_FACTOR = 10;
const RETRY_MS = 60_000;

/** Runs until the process ends. Nothing is done before a neighbour has asked for a copy. */
export function watchRegister(
  config: string,
  options: NodeOptions,
  onError: (message: string) => void,
): void {
  const file = existsSync(`${config}/`) ? join(config, 'node.toml') : config;
  const { dataDir, console: site } = options;
  const { holders, ownPieces } = openCopyFiles(dataDir);
  let copiedStamp: string | undefined;
  let lastError: string | undefined;
  const schedule = (ms: number): void => void setTimeout(look, Math.max(ms, POLL_MS)).unref();
  const look = async (): Promise<void> => {
    if (!existsSync(holders.path)) return schedule(POLL_MS);
    // A centre without neighbours never loads the register's code into the node's thread.
    const { findRegisterDir } = await import('../office/registerDir.js');
    const dir = findRegisterDir({ config: file }) as string;
    const setup: CopySetup = { dir, dataDir, url: site?.url };
    // The folder of pieces changes when the node deletes a damaged one.
    const piecesMs = statSync(ownPieces.path, { throwIfNoEntry: false })?.mtimeMs;
    const stamp = `${computeStamp(file, options, setup.dir)} ${piecesMs}`;
    if (stamp === copiedStamp) return schedule(POLL_MS);
    let pauseMs = RETRY_MS;
    const resourceLimits = { maxYoungGenerationSizeMb: 8 };
    new Worker(new URL('./copyWorker.js', import.meta.url), { workerData: setup, resourceLimits })
      .on('message', (tookMs: number) => {
        [copiedStamp, lastError, pauseMs] = [stamp, undefined, tookMs * PAUSE_FACTOR];
      })
      .on('error', ({ message }: Error) => {
        if (message !== lastError) onError(message);
        lastError = message;
      })
      .on('exit', () => schedule(pauseMs))
      .unref();
  };
  schedule(POLL_MS);
}
