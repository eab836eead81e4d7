// Transactions that wait for a block: bounded in number, bytes and per sender. Every signature is
// verified once, here, off the block's path; blocks then find it in `verified`. As many as
// one block can take are kept decoded; the rest wait as bytes alone, in a third of the memory.
import { randomInt } from 'node:crypto';
import { present } from '../../../core/src/assert.js';
import { equalBytes, keyBytes, keyText } from '../../../core/src/bytes.js';
import type { ErrorCode } from '../../../core/src/errors.js';
import type { Hash } from '../../../core/src/hash.js';
import type { PublicKey } from '../../../core/src/ids.js';
import {
  MAX_OPEN_IDS,
  MAX_TXS_PER_BLOCK,
  MEMPOOL_BUSY_TXS,
  MEMPOOL_MAX_BYTES,
  MEMPOOL_MAX_TXS,
} from '../../../core/src/limits.js';
import { SIGNATURE_BYTES } from '../../../core/src/ed25519.js';
import { decodeTx, type Tx, type TxKind } from '../../../core/src/tx.js';
import type { Refusal } from '../store/refusals.js';

interface Verified {
  /** A string holds the bytes: unlike a view, it keeps no larger piece of memory alive. */
  tx: Tx | string;
  readonly key: PublicKey;
}

interface Pending extends Verified {
  readonly kind: TxKind;
  readonly sender: string;
  readonly validUntil: bigint;
  readonly mark: number;
  /** On the clock for durations; infinite: nobody asks how long it has waited. */
  readonly sinceMs: number;
  /** Heights at which it did not succeed in a block of this node. */
  failures: number;
}

/** A transaction that fails this often in blocks is given up (another may have to come first). */
export const MAX_FAILURES = 8;
/** Refusals remembered for tx_get. */
const MAX_REFUSED = 10_000;

/** Secret, so that nobody can make many signatures fall into one bucket of a Map. */
const MIXER = randomInt(2 ** 31) | 1;

/**
 * 30 bits of the signature with which the bytes end: a small integer is the one key of a Map
 * that needs no memory. Where two have the same, one is decoded and verified again in its block.
 */
function markOf(bytes: Uint8Array): number {
  const from = bytes.length - SIGNATURE_BYTES;
  let mark = 0;
  for (let at = from; at < from + 8; at++) mark = Math.imul(mark ^ (bytes[at] ?? 0), MIXER);
  return mark >>> 2;
}

/** Rules ask about a signature inside a transaction as about one whose bytes are its message. */
export const isCarried = (tx: Tx): boolean => tx.bytes === tx.signedBytes;

export class Mempool {
  readonly #pending = new Map<string, Pending>();
  /** By the mark of the signature, so that a block's bytes need not be decoded again. */
  readonly #bySignature = new Map<number, Pending>();
  /** Verified in a block that is tried: they do not wait, and are forgotten with its height. */
  readonly #guests = new Map<number, Verified>();
  readonly #bySender = new Map<string, number>();
  readonly #refused = new Map<string, ErrorCode>();
  /** Kept, because a new iterator would walk over every entry that was deleted before. */
  readonly #oldestRefused = this.#refused.keys();
  /** Refused after they had waited, since the last `takeGivenUp`. */
  #givenUp: Refusal[] = [];
  readonly #senderQuota: number;
  readonly #chainId: Hash;
  #bytes = 0;
  /** How many of those that wait are kept decoded. */
  #decoded = 0;
  /** No window of those that wait ends before this; undefined: none waits. */
  #firstEndMs: bigint | undefined;

  constructor(senderQuota: number, chainId: Hash) {
    this.#senderQuota = senderQuota;
    this.#chainId = chainId;
  }

  get size(): number {
    return this.#pending.size;
  }

  get bytes(): number {
    return this.#bytes;
  }

  has(id: Hash): boolean {
    return this.#pending.has(keyText(id));
  }

  get(id: Hash): Tx | undefined {
    const pending = this.#pending.get(keyText(id));
    return pending && this.#decode(pending);
  }

  #decode(entry: Verified): Tx {
    if (typeof entry.tx !== 'string') return entry.tx;
    const bytes = Buffer.from(entry.tx, 'latin1');
    const plain = new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.length);
    const tx = present(decodeTx(this.#chainId, plain), 'it was decoded before');
    if (this.#decoded < MAX_TXS_PER_BLOCK) {
      entry.tx = tx;
      this.#decoded += 1;
    }
    return tx;
  }

  /** Why it is not taken: it has hit a bug before, or there is no room. Else undefined. */
  refusal(tx: Tx): ErrorCode | undefined {
    if (this.#refused.size > 0 && this.refusedWith(tx.id) === 'EXECUTION_FAULT')
      return 'EXECUTION_FAULT';
    if (this.#pending.size >= MEMPOOL_MAX_TXS) return 'MEMPOOL_FULL';
    if (this.#bytes + tx.bytes.length > MEMPOOL_MAX_BYTES) return 'MEMPOOL_FULL';
    const held = this.#bySender.get(keyText(tx.sender)) ?? 0;
    return held >= this.#senderQuota ? 'QUOTA' : undefined;
  }

  /** Adds a transaction whose signature verified under `key`. */
  add(tx: Tx, key: PublicKey, sinceMs = Number.POSITIVE_INFINITY): void {
    const id = keyText(tx.id);
    if (this.#pending.has(id)) return;
    const isDecoded = this.#decoded < MAX_TXS_PER_BLOCK;
    const { kind, validUntil, bytes } = tx;
    const [sender, mark] = [keyText(tx.sender), markOf(bytes)];
    const kept = isDecoded ? tx : keyText(bytes);
    const pending = { tx: kept, key, kind, sender, validUntil, mark, sinceMs, failures: 0 };
    this.#pending.set(id, pending);
    this.#bySignature.set(mark, pending);
    this.#bytes += bytes.length;
    if (isDecoded) this.#decoded += 1;
    this.#noteEnd(validUntil);
    this.#bySender.set(sender, (this.#bySender.get(sender) ?? 0) + 1);
  }

  /** Remembers that the signature verified under `key`, until `forgetGuests`. */
  addGuest(tx: Tx, key: PublicKey): void {
    if (this.#guests.size < MAX_TXS_PER_BLOCK) this.#guests.set(markOf(tx.signature), { tx, key });
  }

  forgetGuests(): void {
    this.#guests.clear();
  }

  #find(bytes: Uint8Array): Verified | undefined {
    const mark = markOf(bytes);
    return this.#bySignature.get(mark) ?? this.#guests.get(mark);
  }

  /** The transaction of exactly these bytes, if it waits or was verified in a block. */
  known(bytes: Uint8Array): Tx | undefined {
    const found = this.#find(bytes);
    const tx = found && this.#decode(found);
    return tx !== undefined && !isCarried(tx) && equalBytes(tx.bytes, bytes) ? tx : undefined;
  }

  /** Whether this very signature was verified under this key. */
  isVerified(key: PublicKey, tx: Tx): boolean {
    const known = this.#find(tx.signature);
    if (known === undefined || !equalBytes(known.key, key)) return false;
    if (known.tx === tx) return true;
    if (typeof known.tx === 'string') return !isCarried(tx) && known.tx === keyText(tx.bytes);
    return (
      equalBytes(known.tx.signature, tx.signature) &&
      equalBytes(known.tx.signedBytes, tx.signedBytes)
    );
  }

  /** Whether it waited here. */
  remove(id: Hash): boolean {
    const name = keyText(id);
    const pending = this.#pending.get(name);
    if (pending === undefined) return false;
    this.#pending.delete(name);
    const { tx, mark, sender } = pending;
    this.#bySignature.delete(mark);
    this.#bytes -= typeof tx === 'string' ? tx.length : tx.bytes.length;
    if (typeof tx !== 'string') this.#decoded -= 1;
    const left = (this.#bySender.get(sender) ?? 1) - 1;
    if (left === 0) this.#bySender.delete(sender);
    else this.#bySender.set(sender, left);
    return true;
  }

  refuse(id: Hash, code: ErrorCode): void {
    if (this.remove(id)) this.#givenUp.push({ id, code });
    if (this.#refused.size >= MAX_REFUSED) {
      const oldest = this.#oldestRefused.next();
      if (!oldest.done) this.#refused.delete(oldest.value);
    }
    this.#refused.set(keyText(id), code);
  }

  /** What waited and will be in no block: the journal need not keep it. */
  takeGivenUp(): readonly Refusal[] {
    const refusals = this.#givenUp;
    this.#givenUp = [];
    return refusals;
  }

  refusedWith(id: Hash): ErrorCode | undefined {
    return this.#refused.get(keyText(id));
  }

  /** Did not succeed in a block; it may later, unless it has had its chances. */
  failed(id: Hash, code: ErrorCode): void {
    const pending = this.#pending.get(keyText(id));
    if (pending === undefined) return;
    pending.failures += 1;
    // A bug does not go away while the transaction waits.
    if (pending.failures >= MAX_FAILURES || code === 'EXECUTION_FAULT') this.refuse(id, code);
  }

  /** Drops what can no longer stand in a block. */
  expire(chainNowMs: bigint): void {
    if (this.#firstEndMs === undefined || this.#firstEndMs >= chainNowMs) return;
    this.#firstEndMs = undefined;
    for (const [id, { validUntil }] of this.#pending) {
      if (validUntil < chainNowMs) this.refuse(keyBytes(id) as Hash, 'EXPIRED');
      else this.#noteEnd(validUntil);
    }
  }

  #noteEnd(validUntil: bigint): void {
    if (this.#firstEndMs === undefined || validUntil < this.#firstEndMs)
      this.#firstEndMs = validUntil;
  }

  /** In order of arrival. Name the kind that is sought: others then need not be decoded. */
  *candidates(kind?: TxKind): Iterable<Tx> {
    for (const pending of this.#pending.values())
      if (kind === undefined || pending.kind === kind) yield this.#decode(pending);
  }

  /** When it came, if it waits here. */
  sinceOf(id: Hash): number | undefined {
    return this.#pending.get(keyText(id))?.sinceMs;
  }

  /**
   * With how long it has waited, the longest first. Left out is what others may have had no room
   * for: a node with a full mempool, or full of one sender, refuses what comes last.
   */
  *waiting(nowMs: number): Iterable<{ readonly tx: Tx; readonly heldMs: number }> {
    if (this.#pending.size > MEMPOOL_BUSY_TXS || this.#bytes > MEMPOOL_MAX_BYTES / 2) return;
    for (const pending of this.#pending.values()) {
      if ((this.#bySender.get(pending.sender) ?? 0) <= this.#senderQuota / 2)
        yield { tx: this.#decode(pending), heldMs: nowMs - pending.sinceMs };
    }
  }

  /** Ids for an Open message: the first that wait. */
  waitingIds(): readonly Hash[] {
    return [...takeFirst(this.#pending.keys(), MAX_OPEN_IDS)].map((id) => keyBytes(id) as Hash);
  }
}

/** The first items, of which none is read before it is asked for. */
export function* takeFirst<T>(items: Iterable<T>, count: number): Iterable<T> {
  let left = count;
  for (const item of items) {
    if (left-- <= 0) return;
    yield item;
  }
}
