// Replaces the clocks of a process by ones that can skip time, and tracks its long timeouts.
import { getEnvironmentData, setEnvironmentData } from 'node:worker_threads';

export interface LongTimeout {
  readonly ms: number;
  /** Brings the timeout in line with the clock after a skip. */
  reschedule(): void;
}

const SHARED_NAME = 'busbar-bench-skipped-ms';
/** Shorter timers pace work that is under way. */
const MIN_LONG_MS = 2000;

/** Call it in each thread. Returns the function that skips time in all of them. */
export function installSkippingClock(offsetMs: number): (ms: number) => void {
  const shared = (getEnvironmentData(SHARED_NAME) as SharedArrayBuffer) ?? new SharedArrayBuffer(4);
  setEnvironmentData(SHARED_NAME, shared);
  const skipped = new Int32Array(shared);
  const [readWallMs, readMonotonicMs] = [Date.now, performance.now.bind(performance)];
  Date.now = () => readWallMs() + offsetMs + Atomics.load(skipped, 0);
  performance.now = () => readMonotonicMs() + Atomics.load(skipped, 0);
  return (ms) => void Atomics.add(skipped, 0, ms);
}

/** Returns the long timeouts that are pending, by the handle that `setTimeout` returned. */
export function trackLongTimeouts(): ReadonlyMap<unknown, LongTimeout> {
  const { setTimeout: start, clearTimeout: clear } = globalThis;
  const pending = new Map<unknown, LongTimeout & { cancel(): void }>();
  const startTracked = (action: (...args: unknown[]) => void, ms = 0, ...args: unknown[]) => {
    if (ms < MIN_LONG_MS) return start(action, ms, ...args);
    const dueMs = performance.now() + ms;
    const fire = (): void => {
      pending.delete(first);
      action(...args);
    };
    const first = start(fire, ms);
    let current = first;
    const reschedule = (): void => {
      clear(current);
      current = start(fire, Math.max(0, dueMs - performance.now())).unref();
    };
    pending.set(first, { ms, reschedule, cancel: () => clear(current) });
    return first;
  };
  globalThis.setTimeout = startTracked as typeof setTimeout;
  globalThis.clearTimeout = (handle) => {
    pending.get(handle)?.cancel();
    pending.delete(handle);
    clear(handle);
  };
  return pending;
}
