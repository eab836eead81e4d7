// The entry point of the console's two threads: the server, and the thread for long work.
import { type MessagePort, parentPort, workerData } from 'node:worker_threads';
import { present } from '../../../../core/src/assert.js';
import { openCrypto } from '../../../../node/src/crypto/backend.js';
import { backUpIfDue } from '../../backups/backUp.js';
import { type JobMessage, type JobRequest, UPKEEP } from './jobs.js';
import { createOperatorContext, findRoute, openConsoleOffice, perform } from './perform.js';
import type { ThreadData } from './thread.js';

const PROGRESS_EVERY_MS = 100;

function serveJobs(port: MessagePort, data: ThreadData): void {
  const send = (message: JobMessage): void => port.postMessage(message);
  let reportedMs = 0;
  const onProgress = (step: string, done: number, total: number): void => {
    if (performance.now() - reportedMs < PROGRESS_EVERY_MS) return;
    reportedMs = performance.now();
    send({ progress: { step, done, total } });
  };
  const office = { ...openConsoleOffice(data), onProgress };
  const run = ({ name, params, operator }: JobRequest): unknown => {
    if (name === UPKEEP) return backUpIfDue(office);
    const route = present(findRoute(name), 'the server has found this route');
    return route.run(createOperatorContext(office, operator) as never, params);
  };
  port.on('message', async (request: JobRequest | null) => {
    if (request !== null) return send({ outcome: await perform(() => run(request)) });
    office.register.close();
    port.close();
  });
}

const port = present(parentPort, 'this file runs in a worker thread');
const data = workerData as ThreadData;
// Commitments are many times faster with the native module.
openCrypto(() => undefined);
if (data.role === 'jobs') serveJobs(port, data);
else {
  const { startConsoleServer } = await import('./http.js');
  await startConsoleServer(data, { log: (entry) => port.postMessage(entry) });
}
