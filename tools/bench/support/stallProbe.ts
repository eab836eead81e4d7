// Runs inside a node's process, on Linux. The first SIGUSR2 starts a measurement, and the second
// logs its result. A stall is the main thread's CPU time between two turns of a timer, so other
// processes on the machine do not lengthen it.
import { openSync, readSync } from 'node:fs';
import { isMainThread } from 'node:worker_threads';

export interface ProbeResult {
  /** Of all threads. */
  readonly cpuMs: number;
  readonly longestStallMs: number;
}

const TICK_MS = 5;

function startMeasuring(): () => ProbeResult {
  const [file, text] = [openSync('/proc/thread-self/schedstat', 'r'), Buffer.alloc(64)];
  const readThreadMs = (): number =>
    Number.parseInt(text.toString('latin1', 0, readSync(file, text, 0, text.length, 0)), 10) / 1e6;
  const started = process.cpuUsage();
  let [lastMs, longestStallMs] = [readThreadMs(), 0];
  const tick = (): void => {
    const nowMs = readThreadMs();
    longestStallMs = Math.max(longestStallMs, nowMs - lastMs);
    lastMs = nowMs;
  };
  const timer = setInterval(tick, TICK_MS).unref();
  return () => {
    clearInterval(timer);
    tick();
    const { user, system } = process.cpuUsage(started);
    return { cpuMs: (user + system) / 1000, longestStallMs };
  };
}

let finish: (() => ProbeResult) | undefined;
if (isMainThread)
  process.on('SIGUSR2', () => {
    const result = finish?.();
    finish = result === undefined ? startMeasuring() : undefined;
    console.log(JSON.stringify({ msg: 'probe', ...result }));
  });
