// Keeps the time of a stepped network in its directory, so that the network goes on from there.
import { networkPaths, readJson } from '../../../operator/src/connection/networkPaths.js';
import type { Genesis } from '../../../state/src/genesis/genesis.js';
import { Stepper } from '../stepping/stepper.js';
import { writeJson } from './files.js';

/** `shared`: the stepper of a network that began at the same time. */
export function openStepper(
  { dir, genesis }: { readonly dir: string; readonly genesis: Genesis },
  shared?: Stepper,
): Stepper {
  const { clock: path } = networkPaths(dir);
  const kept = readJson(path) as { readonly timeMs: number } | undefined;
  const stepper = shared ?? new Stepper(kept?.timeMs ?? Number(genesis.wallStartMs));
  stepper.onMove((timeMs) => writeJson(path, { timeMs }));
  return stepper;
}
