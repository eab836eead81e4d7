// The entry point of the thread for the console's long work.
import { type MessagePort, parentPort, workerData } from 'node:worker_threads';
import { present } from '../../../../core/src/assert.js';
import { openCrypto } from '../../../../platform/src/crypto/backend.js';
import { runIfListed } from '../background/schedule.js';
import { getUnsavedStates, setUnsavedStates, type UnsavedStates } from '../jobStates.js';
import { prepareViews } from '../prepareViews.js';
import { BACKGROUND, type ConsoleSetup, type JobMessage, type JobRequest } from './messages.js';
import {
  type ConsoleOffice,
  createOperatorContext,
  findRoute,
  openConsoleOffice,
  perform,
} from './perform.js';
import { runAndSeal } from './sealing.js';

type Turn = JobRequest & { readonly unsaved: UnsavedStates };

const PROGRESS_EVERY_MS = 100;

function serveJobs(port: MessagePort, setup: ConsoleSetup): void {
  const send = (message: JobMessage): void => port.postMessage(message);
  let reportedMs = 0;
  const onProgress = (step: string, done: number, total: number): void => {
    if (performance.now() - reportedMs < PROGRESS_EVERY_MS) return;
    reportedMs = performance.now();
    send({ progress: { step, done, total } });
  };
  let office: ConsoleOffice | undefined;
  const run = async (request: JobRequest): Promise<unknown> => {
    const { name, params } = request;
    // Opened here, a locked or damaged register is the job's coded failure and not a crash.
    office ??= Object.assign(openConsoleOffice(setup), { onProgress });
    if (name === BACKGROUND)
      return runIfListed({ ...office, ...office.forOperator }, String(params));
    const route = present(findRoute(name), 'the server has found this route');
    return runAndSeal(route, createOperatorContext(office, request), params);
  };
  const answer = async (request: Turn): Promise<void> => {
    setUnsavedStates(request.unsaved);
    const outcome = await perform(() => run(request));
    const register = office?.register;
    if (register && outcome.kind !== 'failure' && findRoute(request.name)?.changesValues) {
      // The work is done, whatever fails here. A view that meets the same fault reports it.
      await perform(() => prepareViews(register));
    }
    send({ outcome, unsaved: getUnsavedStates() });
  };
  port.on('message', async (request: Turn | null) => {
    if (request !== null) return answer(request);
    office?.register.close();
    port.close();
  });
}

// Commitments are many times faster with the native module.
openCrypto(() => undefined);
serveJobs(present(parentPort, 'this file runs in a worker thread'), workerData as ConsoleSetup);
