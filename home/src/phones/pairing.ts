// The code that lets a phone in: short enough to type, so it is good for one phone, a few minutes
// and a few tries.
import { randomInt } from 'node:crypto';
import { PHONE_CODE_DIGITS, PHONE_CODE_MS, PHONE_CODE_TRIES } from '../../../core/src/limits.js';
import { ProtocolError } from '../../../core/src/errors.js';

export interface Code {
  readonly code: string;
  readonly untilMs: number;
}

export class Pairing {
  readonly #now: () => number;
  #open: (Code & { tries: number }) | undefined;

  constructor(now: () => number) {
    this.#now = now;
  }

  /** The one before is void. */
  begin(): Code {
    const code = String(randomInt(10 ** PHONE_CODE_DIGITS)).padStart(PHONE_CODE_DIGITS, '0');
    this.#open = { code, untilMs: this.#now() + PHONE_CODE_MS, tries: 0 };
    return this.#open;
  }

  /** undefined: no phone is waited for. */
  get open(): Code | undefined {
    if (this.#open !== undefined && this.#now() >= this.#open.untilMs) this.#open = undefined;
    return this.#open;
  }

  /** Uses it up. Throws PHONE_CODE, with the same words whether a code is open or not. */
  take(given: string): void {
    const open = this.open && this.#open;
    const isRight = open?.code === given.replace(/\D/g, '');
    if (open !== undefined && (isRight || ++open.tries >= PHONE_CODE_TRIES)) this.#open = undefined;
    if (isRight) return;
    throw new ProtocolError(
      'PHONE_CODE',
      'this pairing code is wrong or has expired: get a new one with busbar home phone',
    );
  }
}
