// The one-time code that signs a browser in. It has 60 random bits, so wrong guesses need neither
// void it nor count against other addresses, and a stranger cannot lock the owner out.
import { randomInt, timingSafeEqual } from 'node:crypto';
import { SIGN_IN_CODE_MS, SIGN_IN_TRIES_PER_MINUTE } from './limits.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';

/** Crockford's base 32, which lacks the letters that look like digits. */
const ALPHABET = '0123456789ABCDEFGHJKMNPQRSTVWXYZ';
const LENGTH = 12;
const MINUTE_MS = 60_000;

const normalise = (typed: string): string =>
  typed
    .toUpperCase()
    .replace(/O/g, '0')
    .replace(/[IL]/g, '1')
    .replace(/[^0-9A-Z]/g, '');

export class SignInCode {
  readonly #log: (text: string) => void;
  readonly #now: () => number;
  #open: { readonly code: string; untilMs: number; loggedMs: number } | undefined;
  #tries = { sinceMs: -Infinity, byAddress: new Map<string, number>() };

  constructor(log: (text: string) => void, now: () => number = () => performance.now()) {
    this.#log = log;
    this.#now = now;
  }

  /** Returns the open code or a new one, which is valid for at least `lifeMs`. */
  issue(lifeMs = SIGN_IN_CODE_MS): string {
    const open = this.#findOpen() ?? {
      code: Array.from({ length: LENGTH }, () => ALPHABET[randomInt(ALPHABET.length)]).join(''),
      untilMs: 0,
      loggedMs: -Infinity,
    };
    open.untilMs = Math.max(open.untilMs, this.#now() + lifeMs);
    this.#open = open;
    return open.code.replace(/.{4}(?=.)/g, '$&-');
  }

  /** Anybody may cause this, so it writes at most one line a minute and prolongs no code. */
  writeToLog(lifeMs = SIGN_IN_CODE_MS): void {
    const code = this.issue(this.#findOpen() === undefined ? lifeMs : 0);
    const open = this.#open;
    if (open === undefined || this.#now() - open.loggedMs < MINUTE_MS) return;
    open.loggedMs = this.#now();
    this.#log(`Sign-in code: ${code} (works once)`);
  }

  /** The code is used up unless `admit` throws. Throws RPC_LIMIT, NOT_ALLOWED. */
  redeem(typed: string, address: string, admit: () => void): void {
    this.#countTry(address);
    const [given, open] = [normalise(typed), this.#findOpen()];
    const isRight =
      open !== undefined &&
      given.length === LENGTH &&
      timingSafeEqual(Buffer.from(given), Buffer.from(open.code));
    if (!isRight) throw new ExplainedError('NOT_ALLOWED', explain('errors.launcher.wrongCode'));
    admit();
    this.withdraw();
  }

  withdraw(): void {
    this.#open = undefined;
  }

  #findOpen() {
    return this.#open !== undefined && this.#now() < this.#open.untilMs ? this.#open : undefined;
  }

  #countTry(address: string): void {
    if (this.#now() - this.#tries.sinceMs >= MINUTE_MS)
      this.#tries = { sinceMs: this.#now(), byAddress: new Map() };
    const count = (this.#tries.byAddress.get(address) ?? 0) + 1;
    this.#tries.byAddress.set(address, count);
    if (count > SIGN_IN_TRIES_PER_MINUTE)
      throw new ExplainedError(
        'RPC_LIMIT',
        explain('errors.console.tooManyRequests', { minutes: 1 }),
      );
  }
}
