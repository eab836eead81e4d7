// The data that tools/bundleVerifier.ts writes into the page, and the worker that is made of them.
import type { Result, Task } from './results.js';
import type { ToWorker } from './worker.js';

interface Payload {
  readonly version: string;
  readonly licences: string;
  /** A classic script, because a page from a disk may not start a module as a worker. */
  readonly worker: string;
  readonly assets: Readonly<Record<string, string>>;
}

export const payload: Payload = JSON.parse(document.getElementById('payload')?.textContent ?? '');

/** The largest invoices take a slow phone a minute. */
const PATIENCE_MS = 5 * 60_000;

let worker: Worker | undefined;

function startWorker(): Worker {
  const script = new Blob([payload.worker], { type: 'text/javascript' });
  const started = new Worker(URL.createObjectURL(script));
  started.postMessage({ assets: payload.assets } satisfies ToWorker);
  return started;
}

/** One task at a time. Never rejects. */
export async function runCheck(task: Task): Promise<Result> {
  let timer: ReturnType<typeof setTimeout> | undefined;
  try {
    return await new Promise<Result>((resolve, reject) => {
      worker ??= startWorker();
      worker.onmessage = ({ data }: MessageEvent<Result>) => resolve(data);
      worker.onerror = reject;
      timer = setTimeout(reject, PATIENCE_MS);
      worker.postMessage(task satisfies ToWorker);
    });
  } catch {
    worker?.terminate();
    worker = undefined;
    return { kind: 'obstacle', cause: 'failed' };
  } finally {
    clearTimeout(timer);
  }
}
