// Scales measured times to the reference machine. The reference workload runs beside the tests, so
// it meets the same load. It is Brotli, whose speed depends neither on Busbar's code nor on V8.
import { brotliCompressSync } from 'node:zlib';
import type { Times } from './testTimes.js';

/** The workload's median CPU time on the machine that the budgets were measured on. */
const REFERENCE_SECONDS = 0.053;
const INPUT = Buffer.from(
  Array.from({ length: 2000 }, (_, i) => `${i} ${(i * i).toString(36)}`).join('\n'),
);
const SAMPLE_EVERY_MS = 10_000;
const FIRST_SAMPLES = 3;
const MIN_SAMPLES = 15;

function measureWorkload(): number {
  const start = process.cpuUsage();
  brotliCompressSync(INPUT);
  const { user, system } = process.cpuUsage(start);
  return (user + system) / 1e6;
}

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
