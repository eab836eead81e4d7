// Asks peers for the bytes of a block that this node lacks: one first, then twice as many after
// twice the time. Not all at once: on a busy machine or a slow line a large block is late, and each
// answer makes it later; so nobody is asked while a block comes. Who has them is not known; one
// honest holder is found in the end.
import { toHex } from '../../../core/src/bytes.js';
import type { Hash } from '../../../core/src/hash.js';
import type { Timers } from '../ports.js';

/** How long to wait for bytes that a proposer is sending before others are asked, ms. */
const FIRST_MS = 150;
/** Between two times of asking, at most, ms. */
const MOST_MS = 2400;

/** How long a block that comes, perhaps another one, keeps this node from asking, ms. */
const PATIENCE_MS = 10_000;

export interface BlockFetchNeeds {
  readonly timers: Timers;
  readonly has: (hash: Hash) => boolean;
  /** Sends the question to so many peers. */
  readonly ask: (hash: Hash, peers: number) => void;
  /** Part of a block is here, and the rest on its way. */
  readonly isArriving: () => boolean;
}

interface Wish {
  readonly hash: Hash;
  readonly peers: number;
  readonly patienceMs: number;
}

export class BlockFetch {
  readonly #needs: BlockFetchNeeds;
  /** What is waited for, by hash, with what ends the waiting. */
  readonly #waiting = new Map<string, () => void>();

  constructor(needs: BlockFetchNeeds) {
    this.#needs = needs;
  }

  /** The bytes are on their way: others are asked if they do not come. */
  expect(hash: Hash): void {
    if (!this.#waiting.has(toHex(hash))) this.#wait(FIRST_MS, first(hash));
  }

  /** Asks now, unless they are on their way or asked for already. */
  seek(hash: Hash): void {
    if (!this.#waiting.has(toHex(hash))) this.#ask(first(hash));
  }

  /** Nothing of this height is needed any more. */
  forget(): void {
    for (const cancel of this.#waiting.values()) cancel();
    this.#waiting.clear();
  }

  #wait(ms: number, wish: Wish): void {
    const name = toHex(wish.hash);
    const cancel = this.#needs.timers.after(ms, () => {
      this.#waiting.delete(name);
      const patienceMs = wish.patienceMs - ms;
      if (patienceMs > 0 && this.#needs.isArriving()) this.#wait(ms, { ...wish, patienceMs });
      else this.#ask(wish);
    });
    this.#waiting.set(name, cancel);
  }

  #ask({ hash, peers, patienceMs }: Wish): void {
    if (this.#needs.has(hash)) return;
    this.#needs.ask(hash, peers);
    const ms = Math.min(MOST_MS, 2 * peers * FIRST_MS);
    this.#wait(ms, { hash, peers: 2 * peers, patienceMs });
  }
}

const first = (hash: Hash): Wish => ({ hash, peers: 1, patienceMs: PATIENCE_MS });
