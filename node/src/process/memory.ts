// How much memory the machine gives this process.
import { totalmem } from 'node:os';

/** What this process may use: a container has less than its machine. */
export function memoryBytes(): number {
  const most = process.constrainedMemory() ?? 0;
  return most > 0 ? Math.min(most, totalmem()) : totalmem();
}
