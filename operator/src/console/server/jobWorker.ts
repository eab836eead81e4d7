// The entry point of the thread for the console's long work.
import { type MessagePort, parentPort, workerData } from 'node:worker_threads';
import { present } from '../../../../core/src/assert.js';
import { openCrypto } from '../../../../node/src/crypto/backend.js';
import { backUpIfDue } from '../../backups/backUp.js';
import type { Office } from '../route.js';
import { type ConsoleSetup, type JobMessage, type JobRequest, UPKEEP } from './messages.js';
import { createOperatorContext, findRoute, openConsoleOffice, perform } from './perform.js';

const PROGRESS_EVERY_MS = 100;

function serveJobs(port: MessagePort, setup: ConsoleSetup): void {
  const send = (message: JobMessage): void => port.postMessage(message);
  let reportedMs = 0;
  const onProgress = (step: string, done: number, total: number): void => {
    if (performance.now() - reportedMs < PROGRESS_EVERY_MS) return;
    reportedMs = performance.now();
    send({ progress: { step, done, total } });
  };
  let office: Office | undefined;
  const run = ({ name, params, operator }: JobRequest): unknown => {
    // Opened here, a locked or damaged register is the job's coded failure and not a crash.
    office ??= { ...openConsoleOffice(setup), onProgress };
    if (name === UPKEEP) return backUpIfDue(office);
    const route = present(findRoute(name), 'the server has found this route');
    return route.run(createOperatorContext(office, operator) as never, params);
  };
  port.on('message', async (request: JobRequest | null) => {
    if (request !== null) return send({ outcome: await perform(() => run(request)) });
    office?.register.close();
    port.close();
  });
}

// Commitments are many times faster with the native module.
openCrypto(() => undefined);
serveJobs(present(parentPort, 'this file runs in a worker thread'), workerData as ConsoleSetup);
