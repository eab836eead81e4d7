// Whose key it is that has connected (joining 1.2): the state says which account a key signs for,
// and that takes the place of a token. What a home has used up of its time is kept while it is away
// for a moment: else a flood would begin anew with each connection.
import {
  HOME_MAX_CONNECTIONS,
  HOME_MAX_UNREAD_BYTES,
  HOME_SHARE_PERCENT,
} from '../../../core/src/limits.js';
import { HOME_BURST_MS } from '../../../core/src/linkLimits.js';
import { type AccountId, printAccount, type PublicKey } from '../../../core/src/ids.js';
import type { ClientSession } from '../../../rpc/src/server/access.js';
import { Budget, Share } from '../../../rpc/src/server/budget.js';
import { MemoryQuota } from '../../../rpc/src/server/memoryQuota.js';
import { KEYS } from '../../../state/src/schema.js';
import type { World } from '../../../state/src/world.js';

type OnLimit = (message: string) => void;

const sessionOf = (accounts: readonly string[], onLimit: OnLimit) => ({
  scopes: new Set(['read', 'trade'] as const),
  accounts: new Set(accounts),
  memory: new MemoryQuota({
    client: `the home ${accounts[0] ?? 'with an invitation'}`,
    maxBytes: HOME_MAX_UNREAD_BYTES,
    onLimit,
  }),
});

export class Callers {
  readonly #world: () => World;
  readonly #onLimit: OnLimit;
  readonly #share = new Share(undefined, HOME_SHARE_PERCENT, HOME_BURST_MS);
  readonly #guests = new Budget(this.#share);
  /** By account; the one that came last is the last. */
  readonly #sessions = new Map<string, ClientSession>();

  constructor(world: () => World, onLimit: OnLimit) {
    this.#onLimit = onLimit;
    this.#world = world;
  }

  /** undefined: no account has this key now. */
  accountOf(key: PublicKey): AccountId | undefined {
    return this.#world().get(KEYS, key)?.account;
  }

  sessionOf(account: AccountId): ClientSession {
    const name = printAccount(account);
    const session = this.#sessions.get(name) ?? this.#open(name);
    this.#sessions.delete(name);
    this.#sessions.set(name, session);
    if (this.#sessions.size > 2 * HOME_MAX_CONNECTIONS) this.#forget();
    return session;
  }

  #open(account: string): ClientSession {
    const [reads, vital] = [new Budget(this.#share), new Budget(this.#share)];
    return {
      ...sessionOf([account], this.#onLimit),
      reads,
      vital,
      reveals: new Budget(this.#share),
    };
  }

  /** Of somebody with an invitation: all of them have one part. */
  guest(): ClientSession {
    return { ...sessionOf([], this.#onLimit), reads: this.#guests, vital: this.#guests };
  }

  /** Makes room for a new session: the home that was away for longest loses its own. */
  #forget(): void {
    for (const [name, { memory }] of this.#sessions)
      if (memory.sockets.size === 0) {
        this.#sessions.delete(name);
        return;
      }
  }
}
