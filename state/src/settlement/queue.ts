// Reads the queue of corrections in key order (settlement 3.5). A long silence can queue one for
// each meter and period, and each step takes one. Sorting the rest again after every step would
// cost the square of the queue's length.
import { type CorrectionKey, CORRECTIONS, type PeriodKey } from '../schema.js';
import type { World } from '../world.js';

type Queue = readonly { readonly key: CorrectionKey }[];

/** The queue as it was before a block changed it. */
const queuesAtStart = new WeakMap<World, Queue>();

/** The corrections that wait, by market, period and meter. */
export function* listCorrections(world: World): Iterable<CorrectionKey> {
  const changes = world.changed(CORRECTIONS);
  if (changes.length === 0) queuesAtStart.set(world, world.entries(CORRECTIONS));
  const hasOnlyShrunk = changes.every(({ after }) => after === undefined);
  const known = hasOnlyShrunk ? queuesAtStart.get(world) : undefined;
  for (const { key } of known ?? world.entries(CORRECTIONS))
    if (world.get(CORRECTIONS, key) !== undefined) yield key;
}

/** The first correction that waits for a period, and the second where there is one. */
export function peekCorrections(world: World, at: PeriodKey): readonly CorrectionKey[] {
  const found: CorrectionKey[] = [];
  for (const key of listCorrections(world)) {
    if (key.market === at.market && key.period === at.period) found.push(key);
    else if (found.length > 0) break;
    if (found.length === 2) break;
  }
  return found;
}
