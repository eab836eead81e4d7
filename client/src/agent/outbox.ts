// Transactions on their way: handed in in batches; the same bytes again when a call fails, when the
// answer is "unknown" or not yet, and when nothing of the transaction is seen in final blocks for a
// while. Until it is final or its window has passed. Which node is asked: whoever runs it.
import type { Signed } from './wallet.js';

export type Kind =
  | 'keepKey'
  | 'volunteer'
  | 'attest'
  | 'countersign'
  | 'review'
  | 'seal'
  | 'reveal'
  | 'order'
  | 'adjust'
  | 'choose'
  | 'sign'
  | 'confirm'
  | 'rate'
  | 'offer'
  | 'list'
  | 'confirmListing'
  | 'forecast'
  | 'flex'
  | 'auction'
  | 'limits'
  | 'greenPreference'
  | 'right'
  | 'tieOffer'
  | 'cancel'
  /** By the owner's hand. */
  | 'transaction'
  | 'reading';

export interface Parcel extends Signed {
  readonly kind: Kind;
  /** Chain ms before which it is not sent, and from which on it is given up. */
  readonly fromMs: number;
  readonly untilMs: number;
  /** The delivery that it is for; absent: for none. */
  readonly about?: { readonly market: string; readonly startMs: number };
  /** Id of what has to be in the chain before. */
  readonly after?: string;
}

interface Entry extends Parcel {
  /** 'there': a node says that the chain has it; a block is still to show it. */
  state: 'waiting' | 'asked' | 'accepted' | 'there';
  /** Monotonic ms. */
  nextMs: number;
  acceptedAt: number | undefined;
  /** Of the first attempt; undefined: not sent yet. */
  firstAt: number | undefined;
  sentAt: number;
}

export interface OutboxCounts {
  final: number;
  /** Windows that passed before the transaction was final. */
  lost: number;
  readonly lostKinds: Record<string, number>;
  /** Refusals that ended a transaction, by code. */
  readonly refused: Record<string, number>;
  /** Wall ms from handing in to seen final. */
  readonly latenciesMs: number[];
}

const BATCH = 10;
const RETRY_MS = 60;
/** Accepted, but not final for so long: it may have died with the node. */
const PATIENCE_MS = 400;

/** Too early, or the node is behind: the same bytes may be taken a moment later. */
const NOT_YET = new Set([
  'NOT_YET_VALID',
  'WRONG_PHASE',
  'WRONG_PERIOD',
  'READING_PERIOD',
  'NO_ORDER',
  'NOT_APPROVED',
  // A contract that this node has not seen yet.
  'NOT_FOUND',
  'NOT_READY',
  'MEMPOOL_FULL',
  'QUOTA',
  'RPC_UNREACHABLE',
]);
const DONE = new Set(['DUPLICATE_TX', 'ALREADY_REVEALED', 'ALREADY_CONFIRMED', 'READING_REPLAYED']);
const RESTING = new Set(['asked', 'there']);

/** Whether that is the end of a transaction, if it is true: it is not sent again. */
export const isOver = ({ status, code = '' }: Submitted): boolean =>
  status === 'rejected' && !NOT_YET.has(code);

/** What a node says to a transaction. */
export interface Submitted {
  readonly status: 'accepted' | 'rejected' | 'unknown';
  readonly code?: string | undefined;
}

export interface OutboxOptions {
  /** Hands transactions (hex) to one node: an answer each. Throws where none came. */
  readonly submit: (bytes: readonly string[]) => Promise<readonly (Submitted | undefined)[]>;
  /** Monotonic ms. */
  readonly now: () => number;
  /** An accepted transaction that is not final is handed in again after so long, ms. */
  readonly patienceMs?: number;
  /** Transactions in one call of `submit`; default: 10. */
  readonly batchSize?: number;
  /** Measures waits and latencies, in ms; default: `now`. */
  readonly stopwatch?: () => number;
  /** A refusal that ended a transaction. */
  readonly onRefused?: (parcel: Parcel, code: string) => void;
  /** The window of a transaction passed before a final block was seen to hold it. */
  readonly onExpired?: (parcel: Parcel) => void;
}

export class Outbox {
  readonly counts: OutboxCounts = {
    final: 0,
    lost: 0,
    lostKinds: {},
    refused: {},
    latenciesMs: [],
  };
  /** From the first attempt to final, or until it was given up; wall ms. */
  readonly waitsMs: number[] = [];
  readonly #entries = new Map<string, Entry>();
  readonly #options: OutboxOptions;
  readonly #now: () => number;
  readonly #stopwatch: () => number;

  constructor(options: OutboxOptions) {
    this.#options = options;
    this.#now = options.now;
    this.#stopwatch = options.stopwatch ?? options.now;
  }

  get size(): number {
    return this.#entries.size;
  }

  add(parcel: Parcel): void {
    if (this.#entries.has(parcel.id)) return;
    const entry: Entry = {
      state: 'waiting',
      nextMs: 0,
      acceptedAt: undefined,
      firstAt: undefined,
      sentAt: 0,
      ...parcel,
    };
    this.#entries.set(parcel.id, entry);
  }

  /** Sends what is due at a chain time; resolves when the answers are there. */
  async flush(chainNow: number): Promise<void> {
    const now = this.#now();
    this.#giveUp(chainNow);
    const due = this.#listSendable().filter(
      (entry) => entry.fromMs <= chainNow && entry.nextMs <= now,
    );
    const { batchSize: size = BATCH } = this.#options;
    const batches: Promise<void>[] = [];
    for (let i = 0; i < due.length; i += size) batches.push(this.#send(due.slice(i, i + size)));
    await Promise.all(batches);
  }

  /** The chain ms at which `flush` next has something to send; infinite if nothing waits. */
  findDueMs(chainNow: number, rate: number): number {
    const now = this.#now();
    return this.#listSendable().reduce(
      (dueMs, { fromMs, nextMs }) =>
        Math.min(dueMs, Math.max(fromMs, chainNow + (nextMs - now) * rate)),
      Number.POSITIVE_INFINITY,
    );
  }

  #listSendable(): readonly Entry[] {
    return [...this.#entries.values()].filter(
      ({ state, after = '' }) =>
        !RESTING.has(state) && (this.#entries.get(after)?.state ?? 'there') === 'there',
    );
  }

  /** A final block holds the transaction. */
  onFinal(id: string): void {
    const entry = this.#entries.get(id);
    if (entry === undefined) return;
    this.#entries.delete(id);
    this.counts.final++;
    this.#note(entry);
    const since = entry.acceptedAt ?? entry.sentAt;
    this.counts.latenciesMs.push(this.#stopwatch() - since);
  }

  #note({ firstAt }: Entry): void {
    if (firstAt !== undefined) this.waitsMs.push(this.#stopwatch() - firstAt);
  }

  #giveUp(chainNow: number): void {
    for (const entry of this.#entries.values()) {
      if (entry.untilMs > chainNow) continue;
      this.#entries.delete(entry.id);
      if (entry.state === 'there') continue;
      this.#note(entry);
      this.#options.onExpired?.(entry);
      this.counts.lost++;
      this.counts.lostKinds[entry.kind] = (this.counts.lostKinds[entry.kind] ?? 0) + 1;
    }
  }

  async #send(entries: readonly Entry[]): Promise<void> {
    const sentAt = this.#stopwatch();
    for (const entry of entries) {
      entry.state = 'asked';
      entry.firstAt ??= sentAt;
      entry.sentAt = sentAt;
    }
    try {
      const answers = await this.#options.submit(entries.map(({ bytes }) => bytes));
      entries.forEach((entry, i) => this.#take(entry, answers[i], sentAt));
    } catch {
      for (const entry of entries) this.#again(entry, 0);
    }
  }

  #take(entry: Entry, answer: Submitted | undefined, sentAt: number): void {
    if (answer === undefined) return this.#again(entry, RETRY_MS);
    const { status, code = '' } = answer;
    if (status === 'unknown' || NOT_YET.has(code)) return this.#again(entry, RETRY_MS);
    if (status === 'accepted') {
      entry.acceptedAt ??= sentAt;
      entry.state = 'accepted';
      entry.nextMs = this.#now() + (this.#options.patienceMs ?? PATIENCE_MS);
    } else if (DONE.has(code)) entry.state = 'there';
    else {
      this.#entries.delete(entry.id);
      this.counts.refused[code] = (this.counts.refused[code] ?? 0) + 1;
      this.#options.onRefused?.(entry, code);
    }
  }

  #again(entry: Entry, pauseMs: number): void {
    entry.state = 'waiting';
    entry.nextMs = this.#now() + pauseMs;
  }
}
