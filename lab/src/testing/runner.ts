// Detects what a test runner has replaced, if the node and the homes cannot work with it.
import { access } from 'node:fs/promises';
import { ProtocolError } from '../../../core/src/errors.js';

/** Throws USAGE. With another `Uint8Array` a chain starts, but its homes do not trade. */
export function checkGlobals(): void {
  if (Buffer.alloc(0) instanceof Uint8Array) return;
  throw new ProtocolError(
    'USAGE',
    'busbar/testing cannot run in an environment such as jsdom, which replaces the globals of ' +
      'Node.js: in Vitest, begin the test file with // @vitest-environment node',
  );
}

/** Fake timers that advance by themselves fire within so many ms, and are accepted. */
const MAX_WAIT_MS = 200;

/** Throws USAGE. It observes `setImmediate`, because each runner marks its fakes differently. */
export async function checkTimers(): Promise<void> {
  let hasFired = false;
  const immediate = setImmediate(() => {
    hasFired = true;
  });
  for (let waitedMs = 0; waitedMs < MAX_WAIT_MS; waitedMs++) {
    // No runner fakes these two: a turn of the event loop, and a pause of 1 ms.
    await access(process.execPath);
    if (hasFired) return;
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1);
  }
  clearImmediate(immediate);
  throw new ProtocolError(
    'USAGE',
    'busbar/testing cannot run with fake timers: use real timers, or fake only Date, and move ' +
      "the chain's clock with chain.advanceBy",
  );
}
