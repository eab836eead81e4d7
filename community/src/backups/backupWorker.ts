// The entry point of the thread that keeps a continuous backup up to date while the node runs.
import { parentPort, workerData } from 'node:worker_threads';
import { present } from '../../../core/src/assert.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { noteProblem } from '../../../node/src/backup/state.js';
import { loadOptions } from '../../../node/src/config.js';
import { hasRegister, useRegister } from '../office/openRegister.js';
import { isRegisterDamage } from '../register/checksums.js';
import type { Register } from '../register/database.js';
import { type SaveWish, saveContinuous } from './continuous.js';
import { repairNodeFiles } from './nodeFiles.js';
import { CHECKING, type FollowerSetup, type WorkerReport } from './workerMessages.js';

const PROGRESS_EVERY_MS = 1000;
/** A longer wait for a command's backup would look like a disk that hangs. */
const MAX_WAIT_MS = 3000;

const port = present(parentPort, 'this file runs in a worker thread');
const { config, dir } = workerData as FollowerSetup;
const send = (report: WorkerReport): void => port.postMessage(report);

let reportedMs = 0;
let reportedStep = '';
function onProgress(step: string): void {
  if (step === reportedStep && performance.now() - reportedMs < PROGRESS_EVERY_MS) return;
  [reportedStep, reportedMs] = [step, performance.now()];
  send({ kind: step === CHECKING ? 'checking' : 'progress' });
}

port.on('message', async (what: SaveWish['what'] | null) => {
  if (what === null) return port.close();
  try {
    const save = (register: Register) =>
      saveContinuous({ config, register, onProgress }, { what, maxWaitMs: MAX_WAIT_MS });
    // A console creates its register only after its first start.
    if (hasRegister(dir)) await useRegister(dir, save, { isUnmigrated: what === 'unmigrated' });
    send({ kind: 'saved' });
  } catch (error) {
    if (!(error instanceof ProtocolError)) throw error;
    // Opening the register reads the list of erasures, before the save could repair it.
    if (error.code === 'FILE_FORMAT') repairNodeFiles(dir);
    const isRegister = isRegisterDamage(error);
    if (isRegister) noteProblem(loadOptions(config).dataDir, { kind: 'registerDamaged' });
    send({
      kind: 'failed',
      code: isRegister ? 'BACKUP_FAILING' : error.code,
      message: error.message,
    });
  }
});
