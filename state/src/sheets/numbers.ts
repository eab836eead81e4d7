// The numbers of account ids, in both directions. Every read of a row looks one up, so the ids lie
// in one array under an open-addressed table: a lookup cuts no string and hashes nothing, because
// an id is a hash already.
import { keyText } from '../../../core/src/bytes.js';
import { ACCOUNT_ID_BYTES } from '../../../core/src/ids.js';

const EMPTY = -1;

export class Numbers {
  #ids = new Uint8Array(0);
  /** At most half full; its length is a power of two. */
  #slots = new Int32Array(16).fill(EMPTY);
  #count = 0;

  /** The slot of the id that stands in `text` from `at` on, or the empty one where it belongs. */
  #findSlot(text: string, at: number): number {
    const [ids, slots] = [this.#ids, this.#slots];
    const hash = (text.charCodeAt(at) << 16) | (text.charCodeAt(at + 1) << 8);
    for (let slot = hash | text.charCodeAt(at + 2); ; slot++) {
      slot &= slots.length - 1;
      const number = slots[slot] as number;
      if (number === EMPTY) return slot;
      const from = number * ACCOUNT_ID_BYTES;
      let same = 0;
      while (same < ACCOUNT_ID_BYTES && ids[from + same] === text.charCodeAt(at + same)) same++;
      if (same === ACCOUNT_ID_BYTES) return slot;
    }
  }

  find(text: string, at: number): number | undefined {
    const number = this.#slots[this.#findSlot(text, at)] as number;
    return number === EMPTY ? undefined : number;
  }

  /** `find` for an id as bytes. */
  findById(id: Uint8Array): number | undefined {
    if (id.length !== ACCOUNT_ID_BYTES) return undefined;
    const ids = this.#ids;
    const slots = this.#slots;
    const hash = ((id[0] as number) << 16) | ((id[1] as number) << 8) | (id[2] as number);
    for (let slot = hash; ; slot++) {
      slot &= slots.length - 1;
      const number = slots[slot] as number;
      if (number === EMPTY) return undefined;
      const from = number * ACCOUNT_ID_BYTES;
      let same = 0;
      while (same < ACCOUNT_ID_BYTES && ids[from + same] === id[same]) same++;
      if (same === ACCOUNT_ID_BYTES) return number;
    }
  }

  /** The id, as text, of a number that was given. */
  readId(number: number): string {
    return keyText(this.#ids.subarray(number * ACCOUNT_ID_BYTES, (number + 1) * ACCOUNT_ID_BYTES));
  }

  add(id: string, number: number): void {
    const from = number * ACCOUNT_ID_BYTES;
    if (from >= this.#ids.length) {
      const ids = new Uint8Array(2 * (from + ACCOUNT_ID_BYTES));
      ids.set(this.#ids);
      this.#ids = ids;
    }
    for (let i = 0; i < ACCOUNT_ID_BYTES; i++) this.#ids[from + i] = id.charCodeAt(i);
    this.#slots[this.#findSlot(id, 0)] = number;
    this.#count += 1;
    if (2 * this.#count > this.#slots.length) this.#rebuild(2 * this.#slots.length);
  }

  remove(id: string): void {
    if (this.find(id, 0) === undefined) return;
    this.#slots[this.#findSlot(id, 0)] = EMPTY;
    this.#count -= 1;
    // The gap would hide the ids that lie behind it.
    this.#rebuild(this.#slots.length);
  }

  #rebuild(size: number): void {
    const numbers = this.#slots.filter((one) => one !== EMPTY);
    this.#slots = new Int32Array(size).fill(EMPTY);
    for (const one of numbers) this.#slots[this.#findSlot(this.readId(one), 0)] = one;
  }
}
