// Scales measured times to the reference machine. The reference workload runs beside the tests, so
// it meets the same load, and it uses none of Busbar's code.
import { runUncounted } from './testProcess.js';
import type { Times } from './testTimes.js';

/**
 * A process that prints its own CPU time. Like the suite, it spends about half of that on computing
 * and half on starting, because a machine that is fast at one need not be fast at the other.
 */
const WORKLOAD = `
  const lines = Array.from({ length: 2000 }, (_, i) => i + ' ' + (i * i).toString(36));
  require('node:zlib').brotliCompressSync(lines.join('\\n'));
  const { user, system } = process.cpuUsage();
  process.stdout.write(String((user + system) / 1e6));`;
/** The workload's CPU time on the reference machine. */
const REFERENCE_SECONDS = 0.11;
const SAMPLE_EVERY_MS = 10_000;
const FIRST_SAMPLES = 3;
const MIN_SAMPLES = 15;

const measureWorkload = (): number => Number(runUncounted(['-e', WORKLOAD]));

/** Begins to sample this machine's speed. Its result scales a job that has just ended. */
export function startScaling(measure: () => number = measureWorkload): (times: Times) => Times {
  const samples = Array.from({ length: FIRST_SAMPLES }, measure);
  setInterval(() => samples.push(measure()), SAMPLE_EVERY_MS).unref();
  return ({ cpuSeconds, wallSeconds }) => {
    const count = Math.max(MIN_SAMPLES, Math.ceil((1000 * wallSeconds) / SAMPLE_EVERY_MS));
    const recent = samples.slice(-count).sort((a, b) => a - b);
    const factor = REFERENCE_SECONDS / (recent[recent.length >> 1] ?? REFERENCE_SECONDS);
    return { cpuSeconds: cpuSeconds * factor, wallSeconds: wallSeconds * factor };
  };
}
