// Keeps the time of a stepped network in its directory, so that the network goes on from there.
import { networkPaths, readKeptClockMs } from '../../../operator/src/connection/networkPaths.js';
import type { Genesis } from '../../../state/src/genesis/genesis.js';
import { Stepper } from '../stepping/stepper.js';
import { writeJson } from './files.js';

/** `shared`: the stepper of a network that began at the same time. */
export function openStepper(
  { dir, genesis }: { readonly dir: string; readonly genesis: Genesis },
  shared?: Stepper,
): Stepper {
  const stepper = shared ?? new Stepper(readKeptClockMs(dir) ?? Number(genesis.wallStartMs));
  stepper.onMove((timeMs) => writeJson(networkPaths(dir).clock, { timeMs }));
  return stepper;
}
