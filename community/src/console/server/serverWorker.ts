// The entry point of the thread in which the console's server or a voting page runs.
import { parentPort, workerData } from 'node:worker_threads';
import { openCrypto } from '../../../../platform/src/crypto/backend.js';
import { loadOptions } from '../../../../node/src/config.js';
import type { ConsoleSetup } from './messages.js';

// Commitments are many times faster with the native module.
openCrypto(() => undefined);
const setup = workerData as ConsoleSetup;
const start =
  loadOptions(setup.config).console === undefined
    ? (await import('./votingPage.js')).startVotingPage
    : (await import('./http.js')).startConsoleServer;
await start(setup, {
  log: (entry) => parentPort?.postMessage(entry),
});
