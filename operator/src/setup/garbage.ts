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
  setFlagsFromString(`--heap-growing-percent=${hasConsole ? 30 : 100}`);
  setFlagsFromString(`--semi-space-growth-factor=${hasConsole ? 1 : 2}`);
  // The console's threads then start at the size that they may have.
  if (hasConsole) setFlagsFromString('--min-semi-space-size=4');
}
