// access/browsers.json: who is signed in to the launcher. It holds only hashes of their tokens.
import { createHash, randomBytes } from 'node:crypto';
import { existsSync } from 'node:fs';
import { z } from 'zod';
import { MAX_BROWSERS } from './limits.js';
import { DAY_MS } from '../../../core/src/time.js';
import { readJsonIfThere, writeJsonDurably } from '../../../home/src/folder/durable.js';

const form = z.object({
  format: z.literal(1),
  browsers: z.array(
    z.object({
      id: z.string(),
      name: z.string(),
      /** A user of Home Assistant is known by their id, which is no secret and so is no token. */
      kind: z.enum(['token', 'user']),
      hash: z.string(),
      sinceMs: z.int(),
      seenMs: z.int(),
    }),
  ),
});

export type Browser = z.output<typeof form>['browsers'][number];

export interface Credential {
  readonly kind: Browser['kind'];
  readonly secret: string;
}

const computeHash = (secret: string): string => createHash('sha256').update(secret).digest('hex');

export class Browsers {
  readonly #path: string;
  #list: readonly Browser[] = [];
  #isClaimed: boolean;

  /** A damaged file signs everybody out. */
  constructor(path: string, onDamage: () => void) {
    this.#path = path;
    this.#isClaimed = existsSync(path);
    try {
      if (this.#isClaimed) this.#list = form.parse(readJsonIfThere(path)).browsers;
    } catch {
      onDamage();
    }
  }

  /** Somebody has signed in at some time. */
  get isClaimed(): boolean {
    return this.#isClaimed;
  }

  get list(): readonly Browser[] {
    return this.#list;
  }

  find({ kind, secret }: Credential): Browser | undefined {
    const hash = computeHash(secret);
    const found = this.#list.find((one) => one.kind === kind && one.hash === hash);
    if (found === undefined || Date.now() - found.seenMs < DAY_MS) return found;
    found.seenMs = Date.now();
    try {
      this.#write(this.#list);
    } catch {
      // A full disk must not lock the owner out.
    }
    return found;
  }

  /** In a full list it replaces the entry that was unused longest. Throws STORE_WRITE. */
  add({ kind, secret }: Credential, name: string): void {
    const kept = [...this.#list].sort((a, b) => a.seenMs - b.seenMs).slice(1 - MAX_BROWSERS);
    const [id, nowMs] = [randomBytes(4).toString('hex'), Date.now()];
    const hash = computeHash(secret);
    this.#write([...kept, { id, name, kind, hash, sinceMs: nowMs, seenMs: nowMs }]);
  }

  /** Throws STORE_WRITE. */
  remove(id: string): void {
    this.#write(this.#list.filter((one) => one.id !== id));
  }

  #write(browsers: readonly Browser[]): void {
    writeJsonDurably(this.#path, { format: 1, browsers });
    this.#list = browsers;
    this.#isClaimed = true;
  }
}
