// The entry point of the thread in which the console's server runs.
import { parentPort, workerData } from 'node:worker_threads';
import { openCrypto } from '../../../../node/src/crypto/backend.js';
import { startConsoleServer } from './http.js';
import type { ConsoleSetup } from './messages.js';

// Commitments are many times faster with the native module.
openCrypto(() => undefined);
await startConsoleServer(workerData as ConsoleSetup, {
  log: (entry) => parentPort?.postMessage(entry),
});
