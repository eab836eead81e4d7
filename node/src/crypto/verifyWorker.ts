// A verifying thread: takes packed batches, answers their verdicts. Holds no key and no state.
import { parentPort } from 'node:worker_threads';
import { present } from '../../../core/src/assert.js';
import { fastestBackend, verdictsOf } from '../../../platform/src/crypto/backend.js';
import { unpackItems } from '../../../platform/src/crypto/verifyJob.js';

const port = present(parentPort, 'runs as a worker');
const backend = fastestBackend();

port.on('message', ({ id, packed }: { id: number; packed: Uint8Array }) => {
  port.postMessage({ id, verdicts: verdictsOf(backend, unpackItems(packed)) });
});
