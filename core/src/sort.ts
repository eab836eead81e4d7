// Sorting of long lists. A comparison reads two objects that lie anywhere in memory, so a list of
// 100,000 is sorted several times faster by numbers that stand together in one array.

/** Shorter lists fit the processor's caches. */
const MIN_RANKED_ITEMS = 256;
/** A rank of 32 bits and an index below this make an integer that a double holds exactly. */
const MAX_RANKED_ITEMS = 2 ** 21;

/** The first three bytes as a number, which rises with the order of bytes. */
export const rankBytes = (bytes: Uint8Array): number =>
  ((bytes[0] ?? 0) << 16) | ((bytes[1] ?? 0) << 8) | (bytes[2] ?? 0);

/** A stably sorted copy. `rank` gives a u32 that never falls in the order of `compare`. */
export function sortByRank<T>(
  items: readonly T[],
  rank: (item: T) => number,
  compare: (a: T, b: T) => number,
): T[] {
  const { length } = items;
  if (length < MIN_RANKED_ITEMS || length > MAX_RANKED_ITEMS) return [...items].sort(compare);
  const keys = new Float64Array(length);
  for (let i = 0; i < length; i++) keys[i] = rank(items[i] as T) * MAX_RANKED_ITEMS + i;
  keys.sort();
  const ranked: T[] = [];
  for (let i = 0; i < length; i++) ranked.push(items[(keys[i] as number) % MAX_RANKED_ITEMS] as T);
  // Only items of equal rank are still out of order, so this takes about one comparison for each.
  return ranked.sort(compare);
}
