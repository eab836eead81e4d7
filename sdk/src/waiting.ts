// Waits, and repeats calls while a home or node is away.
import { findRetryMs } from '../../rpc/src/client/busy.js';
import { hasCode, type ProtocolError } from './errors.js';
import type { WatchOptions } from './types.js';

/** Throws the signal's reason. */
export function sleep(ms: number, signal?: AbortSignal): Promise<void> {
  return new Promise((resolve, reject) => {
    signal?.throwIfAborted();
    const abort = (): void => {
      clearTimeout(timer);
      reject(signal?.reason);
    };
    const timer = setTimeout(() => {
      signal?.removeEventListener('abort', abort);
      resolve();
    }, ms);
    signal?.addEventListener('abort', abort, { once: true });
  });
}

/** Whether the same call may succeed a little later. */
export function isTransient(error: unknown): error is ProtocolError {
  if (hasCode(error, 'RPC_LIMIT')) return findRetryMs(error) !== undefined;
  return hasCode(error, 'RPC_UNREACHABLE', 'TIMEOUT', 'NOT_READY', 'OUTCOME_UNKNOWN');
}

const FIRST_RETRY_MS = 100;
const MAX_RETRY_MS = 5000;

interface Patience extends Pick<WatchOptions, 'signal' | 'onRetry'> {
  /** By `performance.now()`; default: never. */
  readonly giveUpMs?: number;
}

export async function retry<T>(attempt: () => Promise<T>, patience: Patience): Promise<T> {
  const { signal, onRetry, giveUpMs = Number.POSITIVE_INFINITY } = patience;
  for (let pauseMs = FIRST_RETRY_MS; ; pauseMs = Math.min(2 * pauseMs, MAX_RETRY_MS)) {
    try {
      return await attempt();
    } catch (error) {
      if (!isTransient(error)) throw error;
      onRetry?.(error);
      const waitMs = Math.max(pauseMs, Math.min(findRetryMs(error) ?? 0, MAX_RETRY_MS));
      if (performance.now() + waitMs > giveUpMs) throw error;
      await sleep(waitMs, signal);
    }
  }
}

/** Ends an iteration quietly at its signal, also in the middle of a page. */
export async function* endOnAbort<T>(
  items: AsyncIterable<T>,
  signal: AbortSignal | undefined,
): AsyncIterableIterator<T> {
  try {
    for await (const item of items) {
      if (signal?.aborted) return;
      yield item;
    }
  } catch (error) {
    if (!signal?.aborted) throw error;
  }
}

/** Starts a request now, for an iterator that may await it later or never. */
export function startEarly<T>(request: Promise<T>): Promise<T> {
  request.catch(() => undefined);
  return request;
}
