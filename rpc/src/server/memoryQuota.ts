// Bounds the memory that one client holds on a server, over all its connections and transports
// (decision 0018): requests under way, responses under construction, and responses that it has not
// read. A string is counted in characters, which take one or two bytes.
import {
  RPC_MAX_HELD_BYTES,
  RPC_MAX_REQUESTS_BYTES,
  RPC_MEMORY_LOG_MS,
  RPC_MEMORY_PATIENCE_MS,
} from '../../../core/src/memoryLimits.js';

/** `urgent`: status, transactions and the reads before a reveal. `single`: no batch. */
export type RequestKind = 'urgent' | 'single' | 'batch';

export interface Unread {
  /** Bytes that the client has not taken yet. */
  readonly bufferedAmount: number;
}

export interface QuotaOptions {
  /** Names the client in the log. It must not be a secret. */
  readonly client: string;
  /** Receives a line for the log, at most once in `RPC_MEMORY_LOG_MS`. */
  readonly onLimit?: ((message: string) => void) | undefined;
  readonly maxBytes?: number;
  readonly patienceMs?: number;
}

/** What one request holds, from before it is read until its response has left. */
export interface Claim {
  /** Counts memory of the response; a negative number gives it back. */
  add(bytes: number): void;
  /** Whether the request may make its next call now. */
  mayCall(kind: RequestKind): boolean;
  /** Resolves once it may, or with false if it has waited too long. */
  waitToCall(kind: RequestKind): Promise<boolean>;
  /** The request will make no further call. */
  endCalls(): void;
  /** Whether a result that has come after a wait may be kept. */
  mayKeep(bytes: number): boolean;
  /** Makes the claim last until `work` has ended, even if it is released meanwhile. */
  during<T>(work: () => Promise<T>): Promise<T>;
  /** Gives the request's part back early, once its size is known. */
  shrinkRequest(bytes: number): void;
  release(): void;
  describeLimit(): { readonly limit: number; readonly retryAfterMs: number };
}

export const MEMORY_USED_UP =
  'this client has too many requests under way or responses unread: read them, or send less';

/** About what a call holds while it waits for its result. A smaller result is always kept. */
export const PENDING_CALL_BYTES = 4096;
/** Small requests have a pool of their own, so that an order never waits behind large batches. */
const SMALL_REQUEST_BYTES = 4096;
const MAX_SMALL_REQUESTS_BYTES = RPC_MAX_REQUESTS_BYTES / 2;
/** Even an empty request takes memory. */
const MIN_REQUEST_BYTES = 256;
/** Sockets do not report that they were read, so waiters are reviewed at this interval. */
const REVIEW_MS = 20;
const RETRY_MS = 1000;

interface Pool {
  readonly maxBytes: number;
  bytes: number;
  /** Requests are admitted in order, so that smaller ones cannot starve a large one. */
  readonly queue: Set<symbol>;
}

interface Waiter {
  /** Returns true if the wait is over. */
  readonly check: (heldBytes: number) => boolean;
  readonly isGone: () => boolean;
  readonly end: (hasRoom: boolean) => void;
}

export class MemoryQuota {
  /** The client's WebSockets or streams, whose unread bytes count too. */
  readonly sockets = new Set<Unread>();
  /** Its HTTP connections. */
  readonly connections = new Set<object>();
  readonly patienceMs: number;
  readonly #options: QuotaOptions;
  readonly #maxBytes: number;
  readonly #small: Pool = { maxBytes: MAX_SMALL_REQUESTS_BYTES, bytes: 0, queue: new Set() };
  readonly #large: Pool = { maxBytes: RPC_MAX_REQUESTS_BYTES, bytes: 0, queue: new Set() };
  readonly #waiters = new Set<Waiter>();
  #responseBytes = 0;
  /** The one batch that may grow beyond the part that all share. */
  #leader: Claim | undefined;
  #timer: NodeJS.Timeout | undefined;
  #isReviewDue = false;
  #loggedMs = Number.NEGATIVE_INFINITY;

  constructor(options: QuotaOptions) {
    this.#options = options;
    this.#maxBytes = options.maxBytes ?? RPC_MAX_HELD_BYTES;
    this.patienceMs = options.patienceMs ?? RPC_MEMORY_PATIENCE_MS;
  }

  /** The memory of responses, under construction or unread. */
  measureHeld(): number {
    let bytes = this.#responseBytes;
    for (const socket of this.sockets) bytes += socket.bufferedAmount;
    return bytes;
  }

  /** The last sixteenth is kept for urgent calls. */
  isTight(heldBytes = this.measureHeld()): boolean {
    return heldBytes >= this.#maxBytes - this.#maxBytes / 16;
  }

  /** Returns undefined if a request of this size must wait. */
  tryToAdmit(bytes: number): Claim | undefined {
    const pool = this.#selectPool(bytes);
    const hasRoom = pool.queue.size === 0 && this.#fits(pool, bytes, this.measureHeld());
    return hasRoom ? this.#createClaim(pool, bytes) : undefined;
  }

  /** Waits for room. Resolves with undefined once `isGone` holds. */
  async admit(bytes: number, isGone: () => boolean): Promise<Claim | undefined> {
    const pool = this.#selectPool(bytes);
    let claim: Claim | undefined;
    const ticket = Symbol();
    pool.queue.add(ticket);
    await this.#wait(isGone, (heldBytes) => {
      const isFirst = pool.queue.values().next().value === ticket;
      if (isFirst && this.#fits(pool, bytes, heldBytes)) claim = this.#createClaim(pool, bytes);
      return claim !== undefined;
    });
    pool.queue.delete(ticket);
    return claim;
  }

  describeLimit(): { readonly limit: number; readonly retryAfterMs: number } {
    return { limit: this.#maxBytes, retryAfterMs: RETRY_MS };
  }

  reportLimit(): void {
    if (performance.now() - this.#loggedMs < RPC_MEMORY_LOG_MS) return;
    this.#loggedMs = performance.now();
    this.#options.onLimit?.(
      `${this.#options.client} has reached its limit of memory, so its requests wait or are ` +
        'refused: it should send less at once, and read its responses',
    );
  }

  #selectPool(bytes: number): Pool {
    return bytes <= SMALL_REQUEST_BYTES ? this.#small : this.#large;
  }

  #fits(pool: Pool, bytes: number, heldBytes: number): boolean {
    return heldBytes < this.#maxBytes && pool.bytes + bytes <= pool.maxBytes;
  }

  /** Batches that all grew to the limit would wait for each other, so only one passes a quarter. */
  #mayCall(claim: Claim, kind: RequestKind, heldBytes: number): boolean {
    if (heldBytes < this.#maxBytes / 4) return true;
    if (kind === 'urgent') return heldBytes < this.#maxBytes;
    if (this.isTight(heldBytes)) return false;
    if (kind === 'batch') this.#leader ??= claim;
    return kind === 'single' || this.#leader === claim;
  }

  #createClaim(pool: Pool, announcedBytes: number): Claim {
    let [requestBytes, responseBytes, users] = [0, 0, 1];
    let waitedMs = 0;
    const setRequest = (bytes: number): void => {
      pool.bytes += bytes - requestBytes;
      requestBytes = bytes;
    };
    setRequest(Math.max(announcedBytes, MIN_REQUEST_BYTES));
    const claim: Claim = {
      add: (bytes) => {
        responseBytes += bytes;
        this.#responseBytes += bytes;
      },
      mayCall: (kind) => this.#mayCall(claim, kind, this.measureHeld()),
      waitToCall: async (kind) => {
        const sinceMs = performance.now() - waitedMs;
        const isLate = (): boolean => performance.now() - sinceMs >= this.patienceMs;
        const hasRoom = await this.#wait(isLate, (held) => this.#mayCall(claim, kind, held));
        waitedMs = performance.now() - sinceMs;
        return hasRoom;
      },
      endCalls: () => {
        if (this.#leader === claim) this.#leader = undefined;
      },
      mayKeep: (bytes) => {
        if (bytes <= PENDING_CALL_BYTES || this.measureHeld() < this.#maxBytes) return true;
        this.reportLimit();
        return false;
      },
      during: (work) => {
        users += 1;
        return work().finally(claim.release);
      },
      shrinkRequest: (bytes) =>
        setRequest(Math.min(requestBytes, Math.max(bytes, MIN_REQUEST_BYTES))),
      release: () => {
        users -= 1;
        if (users > 0) return;
        claim.endCalls();
        claim.add(-responseBytes);
        setRequest(0);
        this.#reviewSoon();
      },
      describeLimit: () => this.describeLimit(),
    };
    return claim;
  }

  #wait(isGone: Waiter['isGone'], check: Waiter['check']): Promise<boolean> {
    this.reportLimit();
    this.#timer ??= setInterval(() => this.#reviewSoon(), REVIEW_MS);
    return new Promise((end) => {
      this.#waiters.add({ check, isGone, end });
      this.#reviewSoon();
    });
  }

  #reviewSoon(): void {
    if (this.#isReviewDue || this.#timer === undefined) return;
    this.#isReviewDue = true;
    setImmediate(() => this.#review());
  }

  /** Lets one waiter go on in each turn of the event loop, so that the next sees what it took. */
  #review(): void {
    this.#isReviewDue = false;
    const heldBytes = this.measureHeld();
    for (const waiter of this.#waiters) {
      const isGone = waiter.isGone();
      const hasRoom = !isGone && waiter.check(heldBytes);
      if (!hasRoom && !isGone) continue;
      this.#waiters.delete(waiter);
      waiter.end(hasRoom);
      if (hasRoom) return void this.#reviewSoon();
    }
    if (this.#waiters.size > 0) return;
    clearInterval(this.#timer);
    this.#timer = undefined;
  }
}

export type FindQuota = (client: string) => MemoryQuota;

/** For a server whose tokens come and go. Only a client that has been authenticated gets one. */
export function createQuotas(onLimit: QuotaOptions['onLimit']): FindQuota {
  const quotas = new Map<string, MemoryQuota>();
  return (client) => {
    const quota = quotas.get(client) ?? new MemoryQuota({ client, onLimit });
    quotas.set(client, quota);
    return quota;
  };
}
