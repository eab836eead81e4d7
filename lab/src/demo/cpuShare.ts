// Measures how much processor time other programs leave for a demo, and derives the demo's clock
// from it. Empty blocks cannot show this: they need little processor time, so they stay fast on a
// machine that is too busy for a block full of bids.
import { execFile } from 'node:child_process';
import { availableParallelism } from 'node:os';
import { promisify } from 'node:util';

/** The nodes and homes of a demo keep about two cores busy. */
const CORES_NEEDED = 2;
/** Spans several time slices of the scheduler, and the 100 ms period of a container's quota. */
const PROBE_MS = 300;

/** Spins for PROBE_MS and prints the processor time that it got, as a fraction of the wall time. */
const PROBE = `
const [began, before] = [performance.now(), process.cpuUsage()];
while (performance.now() - began < ${PROBE_MS});
const { user, system } = process.cpuUsage(before);
console.log((user + system) / 1000 / (performance.now() - began));`;

/** Returns the fraction of a core that a busy process gets now: 1 on an idle machine. */
export async function measureCpuShare(): Promise<number> {
  const count = Math.min(CORES_NEEDED, availableParallelism());
  const runProbe = async (): Promise<number> => {
    const env = { ...process.env, FORCE_COLOR: '0' };
    const { stdout } = await promisify(execFile)(process.execPath, ['-e', PROBE], { env });
    return Number(stdout);
  };
  const shares = await Promise.all(Array.from({ length: count }, runProbe));
  return Math.min(1, shares.reduce((sum, share) => sum + share, 0) / count);
}

/** An idle machine's background work takes less than a fifth. */
const IDLE_SHARE = 0.8;
/** The clock is slowed by a whole factor, at most this one; timing blocks may slow it further. */
const MAX_SLOWDOWN = 6;

/** Returns the factor by which the clock slows down and the consensus timeouts grow. */
export function computeSlowdown(cpuShare: number): number {
  if (cpuShare >= IDLE_SHARE) return 1;
  return Math.min(MAX_SLOWDOWN, Math.max(2, Math.round(1 / cpuShare)));
}
