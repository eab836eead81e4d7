// Lets the parent process step the clock of this process, over the IPC channel of Node.js.
import type { Revert } from '../../../rpc/src/client/clock.js';
import { SteppedClock } from './steppedClock.js';
import type { Stall, SteppedNodes } from './steppedNodes.js';

/** The parent sets this variable to the wall ms at which its clock stands. */
export const STEPPED_CLOCK_VARIABLE = 'BUSBAR_STEPPED_MS';
/** After a revert, it sets this one to the `Revert` as JSON. */
export const LAST_REVERT_VARIABLE = 'BUSBAR_LAST_REVERT';

export type StepRequest =
  { readonly moveTo: number } | { readonly needsBlock: boolean; readonly stall: Stall | undefined };

/** Undefined unless a parent process steps the clock. */
export function createSteppedClock(): SteppedClock | undefined {
  const { [STEPPED_CLOCK_VARIABLE]: ms, [LAST_REVERT_VARIABLE]: revert } = process.env;
  if (ms === undefined || process.send === undefined) return undefined;
  return new SteppedClock(Number(ms), revert ? (JSON.parse(revert) as Revert) : undefined);
}

/** Answers each request with one message. Requests that came during the start have been queued. */
export function serveParent(nodes: SteppedNodes, onDisconnect: () => void): void {
  process.on('message', async (request: StepRequest) => {
    const answer = await ('moveTo' in request
      ? nodes.moveTo(request.moveTo)
      : nodes.settle(request.needsBlock, request.stall));
    // A parent that has ended cannot be answered, and `disconnect` follows.
    process.send?.(answer ?? {}, () => undefined);
  });
  if (process.connected) process.once('disconnect', onDisconnect);
  else onDisconnect();
}
