// The states that were seen, as 64 bits of each: two of 100 million states share theirs with a
// probability of 0.03 %, and then one of them is not looked into.
import type { State } from './height.js';

export interface Visited {
  /** False where it was here before. */
  add(state: State): boolean;
  readonly size: () => number;
  readonly bytes: () => number;
}

/** Slots of a new table, a power of 2; it doubles when it is more than half full. */
const FIRST_SLOTS = 2 ** 16;

const mix = (hash: number, byte: number, factor: number): number => Math.imul(hash ^ byte, factor);

export function createVisited(): Visited {
  let slots = new Uint32Array(2 * FIRST_SLOTS);
  let count = 0;
  /** Puts a pair into a table; false where it is there. An empty slot is two zeros. */
  const put = (table: Uint32Array, low: number, high: number): boolean => {
    const mask = table.length / 2 - 1;
    for (let at = (low ^ (high >>> 7)) & mask; ; at = (at + 1) & mask) {
      const [a, b] = [table[2 * at], table[2 * at + 1]];
      if (a === low && b === high) return false;
      if (a !== 0 || b !== 0) continue;
      table[2 * at] = low;
      table[2 * at + 1] = high;
      return true;
    }
  };
  const grow = (): void => {
    const larger = new Uint32Array(2 * slots.length);
    for (let at = 0; at < slots.length; at += 2) {
      const [low, high] = [slots[at] as number, slots[at + 1] as number];
      if (low !== 0 || high !== 0) put(larger, low, high);
    }
    slots = larger;
  };
  return {
    add(state) {
      let [low, high] = [0x811c9dc5, 0x9747b28c];
      for (let at = 0; at < state.length; at++) {
        const byte = state[at] as number;
        low = mix(low, byte, 0x01000193);
        high = mix(high, byte, 0x5bd1e995);
        high ^= high >>> 15;
      }
      low = Math.imul(low ^ (low >>> 16), 0x85ebca6b);
      low ^= low >>> 13;
      if (!put(slots, (low | 1) >>> 0, high >>> 0)) return false;
      count += 1;
      if (4 * count > slots.length) grow();
      return true;
    },
    size: () => count,
    bytes: () => slots.byteLength,
  };
}
