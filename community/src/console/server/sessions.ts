// Operators' sessions, and the count of attempts to get one. Both are in memory only, so a restart
// signs everybody out and a backup holds no session.
import { BroadcastChannel } from 'node:worker_threads';
import { ExplainedError } from '../../../../messages/src/explainedError.js';
import { explain } from '../../../../messages/src/explanation.js';
import { createToken, hashToken } from '../../access/links.js';
import { PASSWORD_FRESH_MS, type Quota, SESSION_IDLE_MS, SESSION_LIFE_MS } from './limits.js';

export interface Session {
  /** The hash of the token. */
  readonly id: string;
  readonly operator: string;
  readonly passwordVersion: string;
  readonly startMs: number;
  usedMs: number;
  confirmedMs: number;
}

const END_ALL = 'end all sessions';

/** Reaches the sessions of every thread of this process. */
export function endAllSessions(): void {
  const channel = new BroadcastChannel(END_ALL);
  channel.postMessage(null);
  channel.close();
}

export class Sessions {
  readonly #now: () => number;
  readonly #findVersion: (operator: string) => string;
  readonly #open = new Map<string, Session>();

  /** A session ends when the version of its operator's password changes. */
  constructor(now: () => number, findPasswordVersion: (operator: string) => string) {
    this.#now = now;
    this.#findVersion = findPasswordVersion;
    new BroadcastChannel(END_ALL).unref().onmessage = () => this.#open.clear();
  }

  /** Returns the token. */
  open(operator: string): string {
    for (const session of this.#open.values()) if (!this.#isValid(session)) this.close(session);
    const [token, now] = [createToken(), this.#now()];
    const [id, passwordVersion] = [hashToken(token), this.#findVersion(operator)];
    const times = { startMs: now, usedMs: now, confirmedMs: now };
    this.#open.set(id, { id, operator, passwordVersion, ...times });
    return token;
  }

  /** A request that a page makes by itself does not keep its session from expiring. */
  find(token: string, isBackground = false): Session | undefined {
    const session = this.#open.get(hashToken(token));
    if (session === undefined || !this.#isValid(session)) return undefined;
    if (!isBackground) session.usedMs = this.#now();
    return session;
  }

  close({ id }: Session): void {
    this.#open.delete(id);
  }

  isConfirmed({ confirmedMs }: Session): boolean {
    return this.#now() - confirmedMs < PASSWORD_FRESH_MS;
  }

  #isValid({ operator, passwordVersion, startMs, usedMs }: Session): boolean {
    const now = this.#now();
    if (now - usedMs >= SESSION_IDLE_MS || now - startMs >= SESSION_LIFE_MS) return false;
    return this.#findVersion(operator) === passwordVersion;
  }
}

/** Counts uses by key, within a window that begins with the first. */
export class Counter {
  readonly #quota: Quota;
  readonly #now: () => number;
  /** In the order in which the windows end. */
  readonly #windows = new Map<string, { readonly endMs: number; count: number }>();

  constructor(quota: Quota, now: () => number) {
    this.#quota = quota;
    this.#now = now;
  }

  /** Throws RPC_LIMIT if `key` has no use left. */
  check(key: string): void {
    const now = this.#now();
    for (const [old, { endMs }] of this.#windows) {
      if (endMs > now) break;
      this.#windows.delete(old);
    }
    const window = this.#windows.get(key);
    if (window === undefined || window.count < this.#quota.count) return;
    const minutes = Math.ceil((window.endMs - now) / 60_000);
    throw new ExplainedError('RPC_LIMIT', explain('errors.console.tooManyRequests', { minutes }));
  }

  /** Throws as `check`. Returns a function that gives the use back. */
  use(key: string): () => void {
    this.check(key);
    const window = this.#windows.get(key) ?? {
      endMs: this.#now() + this.#quota.windowMs,
      count: 0,
    };
    this.#windows.set(key, window);
    window.count++;
    return () => void window.count--;
  }
}
