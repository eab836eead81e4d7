// The lists that a long step goes through in parts (consensus 5a.1b). A part must cost what its own
// homes or trades do: if each made or searched the whole list, the step would grow with the square.
import { PART_ACCOUNTS } from './step.js';

/** `make`, called once for a list: `World.entries` gives the same one until its table changes. */
export function oncePerList<L extends object, T>(make: (list: L) => T): (list: L) => T {
  const made = new WeakMap<L, T>();
  return (list) => {
    const known = made.get(list) ?? make(list);
    made.set(list, known);
    return known;
  };
}

interface Selection<T> {
  readonly counts?: (item: T) => boolean;
  /** Items of a part. */
  readonly size?: number | undefined;
}

/**
 * The items of the next part, and one more where another part follows. Those that are done stand
 * first in `sorted`.
 */
export function nextItems<T>(
  sorted: readonly T[],
  isDone: (item: T) => boolean,
  { counts = () => true, size = PART_ACCOUNTS }: Selection<T> = {},
): readonly T[] {
  let [low, high] = [0, sorted.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (isDone(sorted[middle] as T)) low = middle + 1;
    else high = middle;
  }
  const items: T[] = [];
  for (let i = low; i < sorted.length && items.length <= size; i++)
    if (counts(sorted[i] as T)) items.push(sorted[i] as T);
  return items;
}
