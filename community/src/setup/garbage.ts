// How much garbage V8 may keep in a node's process (docs/performance.md). The flags hold for all
// its threads.
import { setFlagsFromString } from 'node:v8';

/** Loading the node's code alone would grow the young generation to 32 MB. */
export const holdYoungGeneration = (): void => setFlagsFromString('--semi-space-growth-factor=1');

/**
 * On a large machine V8 lets garbage grow to three times what is alive. A node with a console has
 * three heaps, so each gets less room.
 */
export function limitGarbage(hasConsole: boolean): void {
  setFlagsFromString(`--heap-growing-percent=${hasConsole ? 20 : 100}`);
  setFlagsFromString(`--semi-space-growth-factor=${hasConsole ? 1 : 2}`);
  if (!hasConsole) return;
  // These two hold for the threads that start later. V8's helper threads would each keep the
  // memory in which they compiled for them.
  setFlagsFromString('--min-semi-space-size=2');
  setFlagsFromString('--no-concurrent-recompilation');
}
