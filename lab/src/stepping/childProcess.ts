// A node process whose clock its parent steps (node/src/stepping/parentChannel.ts).
import type { ChildProcess } from 'node:child_process';
import type { StepRequest } from '../../../node/src/stepping/parentChannel.js';
import type { ProcessReport } from '../../../node/src/stepping/steppedNodes.js';
import type { Stepper } from './stepper.js';

/** The clock waits for the child from now on, also while it starts, and until it has ended. */
export function stepChild(stepper: Stepper, child: ChildProcess): void {
  // The stepper has at most one request under way.
  let answer: (report?: ProcessReport) => void = () => undefined;
  const ask = (request: StepRequest): Promise<ProcessReport | undefined> =>
    new Promise((resolve) => {
      answer = resolve;
      child.send(request, (error) => error && resolve(undefined));
    });
  const remove = stepper.addProcess({
    moveTo: async (wallMs) => void (await ask({ moveTo: wallMs })),
    settle: (needsBlock, stall) => ask({ needsBlock, stall }),
  });
  child.on('message', (report: ProcessReport) => answer(report));
  for (const event of ['exit', 'error'])
    child.once(event, () => {
      remove();
      answer();
    });
}
