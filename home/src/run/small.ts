// A home lives on small computers, for years. V8 would take a third more memory than it needs, to
// collect its garbage less often.
import { setFlagsFromString } from 'node:v8';

/** Before the program is loaded: what the heap has taken it does not give back. */
export function staySmall(): void {
  for (const flag of [
    '--semi-space-growth-factor=1',
    '--optimize-for-size',
    '--heap-growing-percent=10',
  ])
    setFlagsFromString(flag);
}
