// Time that this thread had a processor. What else the machine does now is not in it, where the
// system tells: Linux does, to a few ms.
import { readFileSync } from 'node:fs';

const OWN = `/proc/self/task/${process.pid}/schedstat`;

/** ms since some moment. */
export function cpuMs(): number {
  try {
    return Number(readFileSync(OWN, 'utf8').split(' ')[0]) / 1e6;
  } catch {
    return performance.now();
  }
}
