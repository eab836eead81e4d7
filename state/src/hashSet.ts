// A set of 32-byte hashes in one open-addressed typed array, which the garbage collector does not
// have to visit. It cannot be listed, so the places of its hashes never reach the state.
import { HASH_BYTES } from '../../core/src/hash.js';

const WORDS = HASH_BYTES / 4;
const MIN_SLOTS = 2;

type Mixer = readonly [number, number];
let newestMixer: Mixer = [0x2545_f491, 0x4f6c_dd1d];

/**
 * Takes two random 32-bit numbers, which each set uses from its next resize on. A sender who knew
 * them could choose transactions whose ids all compete for one slot.
 */
export function installMixer(first: number, second: number): void {
  newestMixer = [first | 1, second | 1];
}

/** The hash that is being looked up. */
const sought = new Int32Array(WORDS);
const soughtBytes = new Uint8Array(sought.buffer);

function loadSought(bytes: Uint8Array, at: number): void {
  for (let i = 0; i < HASH_BYTES; i++) soughtBytes[i] = bytes[at + i] as number;
}

/** Never 0, which marks an empty slot. */
const computeMark = (): number => ((sought[2] as number) & 255) | 1;

export class HashSet {
  #words = new Int32Array(MIN_SLOTS * WORDS);
  /** Seven bits of each slot's hash, so that most misses read nothing else. A power of two long. */
  #marks = new Uint8Array(MIN_SLOTS);
  #count = 0;
  #mixer = newestMixer;

  /** The slot at which the search for the hash at `at` in `words` begins. */
  #findFirstSlot(words: Int32Array, at: number): number {
    const mixer = this.#mixer;
    const mixed =
      Math.imul(words[at] as number, mixer[0]) + Math.imul(words[at + 1] as number, mixer[1]);
    // Only the high bits of a product depend on all bits of its factors.
    return mixed >>> (Math.clz32(this.#marks.length) + 1);
  }

  /** The slot of `sought`, or the empty one where it belongs. */
  #findSlot(): number {
    const words = this.#words;
    const marks = this.#marks;
    const mark = computeMark();
    for (let slot = this.#findFirstSlot(sought, 0); ; slot = (slot + 1) & (marks.length - 1)) {
      if (marks[slot] === 0) return slot;
      if (marks[slot] !== mark) continue;
      let same = 0;
      while (same < WORDS && words[slot * WORDS + same] === sought[same]) same++;
      if (same === WORDS) return slot;
    }
  }

  #insertSought(): void {
    const slot = this.#findSlot();
    if (this.#marks[slot] === 0) this.#count += 1;
    this.#marks[slot] = computeMark();
    for (let i = 0; i < WORDS; i++) this.#words[slot * WORDS + i] = sought[i] as number;
  }

  #resize(slots: number): void {
    const [words, marks] = [this.#words, this.#marks];
    this.#words = new Int32Array(slots * WORDS);
    this.#marks = new Uint8Array(slots);
    this.#count = 0;
    this.#mixer = newestMixer;
    for (let slot = 0; slot < marks.length; slot++) {
      if (marks[slot] === 0) continue;
      for (let i = 0; i < WORDS; i++) sought[i] = words[slot * WORDS + i] as number;
      this.#insertSought();
    }
  }

  has(hash: Uint8Array): boolean {
    if (hash.length !== HASH_BYTES) return false;
    loadSought(hash, 0);
    return this.#marks[this.#findSlot()] !== 0;
  }

  /** Takes hashes that stand one after the other. */
  addAll(hashes: Uint8Array): void {
    for (let at = 0; at < hashes.length; at += HASH_BYTES) {
      if (3 * (this.#count + 1) > 2 * this.#marks.length) this.#resize(2 * this.#marks.length);
      loadSought(hashes, at);
      this.#insertSought();
    }
  }

  deleteAll(hashes: Uint8Array): void {
    for (let at = 0; at < hashes.length; at += HASH_BYTES) {
      loadSought(hashes, at);
      const slot = this.#findSlot();
      if (this.#marks[slot] !== 0) this.#free(slot);
    }
    // The memory of a burst is given back.
    const slots = this.#marks.length;
    if (slots >= 4 * MIN_SLOTS && 16 * this.#count < slots) this.#resize(slots / 4);
  }

  /** Later hashes move back into the hole, unless that would put them before their first slot. */
  #free(slot: number): void {
    const words = this.#words;
    const marks = this.#marks;
    const mask = marks.length - 1;
    let hole = slot;
    for (let next = (hole + 1) & mask; marks[next] !== 0; next = (next + 1) & mask) {
      const first = this.#findFirstSlot(words, next * WORDS);
      if (((next - first) & mask) < ((next - hole) & mask)) continue;
      for (let i = 0; i < WORDS; i++) words[hole * WORDS + i] = words[next * WORDS + i] as number;
      marks[hole] = marks[next] as number;
      hole = next;
    }
    marks[hole] = 0;
    this.#count -= 1;
  }
}
