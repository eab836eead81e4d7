// What a state of 30 days takes in memory, without waiting for a chain of 30 days: the settled
// periods of a shorter one are there again, with later periods in their keys.
import { CHAIN_DAY_MS } from '../core/src/time.js';
import type { BlockStore } from '../node/src/store/store.js';
import { Restoring, type StoredLeaf } from '../state/src/restore.js';
import { POSITIONS, REGISTERS, SETTLEMENTS } from '../state/src/schema.js';

const MONTH = 30;
const PERIODS_OF_DAY = 96n;

/** Where the period stands in a key, and how many of its units a day has. */
interface Place {
  readonly at: (key: Uint8Array) => number;
  readonly day: bigint;
}
const afterMarket: Place = { at: (key) => 1 + (key[0] as number), day: PERIODS_OF_DAY };
const PLACES: ReadonlyMap<number, Place> = new Map([
  [REGISTERS.kind, { at: () => 20, day: CHAIN_DAY_MS }],
  [POSITIONS.kind, afterMarket],
  [SETTLEMENTS.kind, afterMarket],
]);

/** The leaf so many days later; undefined: it is no record of a period. */
function later({ kind, key, value }: StoredLeaf, days: number): StoredLeaf | undefined {
  const place = PLACES.get(kind);
  if (days === 0 || place === undefined) return days === 0 ? { kind, key, value } : undefined;
  const moved = key.slice();
  const view = new DataView(moved.buffer);
  const at = place.at(key);
  view.setBigUint64(at, view.getBigUint64(at) + BigInt(days) * place.day);
  return { kind, key: moved, value };
}

/** The state after a month, out of a store with so many days; how many leaves it has. */
export async function restoreMonth(store: BlockStore, days: number) {
  const restoring = new Restoring();
  let leaves = 0;
  for (let from = 0; from < MONTH; from += days)
    for await (const page of store.states())
      for (const { key, value } of page) {
        const leaf = later({ kind: key[0] as number, key: key.slice(1), value }, from);
        if (leaf === undefined) continue;
        restoring.add(leaf);
        leaves += 1;
      }
  return { ...restoring.finish(), leaves };
}
