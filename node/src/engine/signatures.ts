// Remembers which consensus signatures were verified, so that a certificate made of votes that came
// before costs nothing. Each is kept for two heights, because a block carries its parent's votes.
import { keyText } from '../../../core/src/bytes.js';
import type { PublicKey } from '../../../core/src/ids.js';

type Verify<K extends Uint8Array> = (key: K, message: Uint8Array, signature: Uint8Array) => boolean;

export class SignatureMemory<K extends Uint8Array = PublicKey> {
  #seen = new Set<string>();
  #seenBefore = new Set<string>();
  readonly #verify: Verify<K>;

  constructor(verify: Verify<K>) {
    this.#verify = verify;
  }

  /** Verifies, or finds that the same signature over the same bytes was good. */
  readonly verify: Verify<K> = (key, message, signature) => {
    const name = nameOf(key, message, signature);
    if (this.#seen.has(name) || this.#seenBefore.has(name)) return true;
    const good = this.#verify(key, message, signature);
    if (good) this.#seen.add(name);
    return good;
  };

  /** An own signature needs no check. */
  trust(key: K, message: Uint8Array, signature: Uint8Array): void {
    this.#seen.add(nameOf(key, message, signature));
  }

  /** Forgets what was seen before the previous call. */
  forget(): void {
    [this.#seenBefore, this.#seen] = [this.#seen, new Set()];
  }
}

const nameOf = (key: Uint8Array, message: Uint8Array, signature: Uint8Array): string =>
  `${keyText(signature)}${keyText(key)}${keyText(message)}`;
