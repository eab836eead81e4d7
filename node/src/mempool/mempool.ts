// Transactions that wait for a block: bounded in number, bytes and per sender. Every signature is
// verified once, here, off the block's path; blocks then find it in `verified`.
import { randomInt } from 'node:crypto';
import { equalBytes, keyText } from '../../../core/src/bytes.js';
import type { ErrorCode } from '../../../core/src/errors.js';
import type { Hash } from '../../../core/src/hash.js';
import type { PublicKey } from '../../../core/src/ids.js';
import {
  MAX_OPEN_IDS,
  MAX_TXS_PER_BLOCK,
  MEMPOOL_MAX_BYTES,
  MEMPOOL_MAX_TXS,
} from '../../../core/src/limits.js';
import { SIGNATURE_BYTES } from '../../../core/src/ed25519.js';
import type { Tx } from '../../../core/src/tx.js';

interface Pending {
  readonly tx: Tx;
  readonly key: PublicKey;
  /** On the clock for durations; infinite: nobody asks how long it has waited. */
  readonly sinceMs: number;
  /** Heights at which it did not succeed in a block of this node. */
  failures: number;
}

/** A transaction that fails this often in blocks is given up (another may have to come first). */
const MAX_FAILURES = 8;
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
const isCarried = (tx: Tx): boolean => tx.bytes === tx.signedBytes;

export class Mempool {
  readonly #pending = new Map<string, Pending>();
  /** By the mark of the signature, so that a block's bytes need not be decoded again. */
  readonly #bySignature = new Map<number, Pending>();
  /** Verified in a block that is tried: they do not wait, and are forgotten with its height. */
  readonly #guests = new Map<number, Pending>();
  readonly #bySender = new Map<string, number>();
  readonly #refused = new Map<string, ErrorCode>();
  /** Refused after they had waited, since the last `takeGivenUp`. */
  #givenUp: Hash[] = [];
  readonly #senderQuota: number;
  #bytes = 0;

  constructor(senderQuota: number) {
    this.#senderQuota = senderQuota;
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
    return this.#pending.get(keyText(id))?.tx;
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
    const pending = { tx, key, sinceMs, failures: 0 };
    this.#pending.set(id, pending);
    this.#bySignature.set(markOf(tx.signature), pending);
    this.#bytes += tx.bytes.length;
    const sender = keyText(tx.sender);
    this.#bySender.set(sender, (this.#bySender.get(sender) ?? 0) + 1);
  }

  /** Remembers that the signature verified under `key`, until `forgetGuests`. */
  addGuest(tx: Tx, key: PublicKey): void {
    if (this.#guests.size < MAX_TXS_PER_BLOCK)
      this.#guests.set(markOf(tx.signature), {
        tx,
        key,
        sinceMs: Number.POSITIVE_INFINITY,
        failures: 0,
      });
  }

  forgetGuests(): void {
    this.#guests.clear();
  }

  #find(bytes: Uint8Array): Pending | undefined {
    const mark = markOf(bytes);
    return this.#bySignature.get(mark) ?? this.#guests.get(mark);
  }

  /** The transaction of exactly these bytes, if it waits or was verified in a block. */
  known(bytes: Uint8Array): Tx | undefined {
    const found = this.#find(bytes);
    if (found === undefined || isCarried(found.tx)) return undefined;
    return equalBytes(found.tx.bytes, bytes) ? found.tx : undefined;
  }

  /** Whether this very signature was verified under this key. */
  isVerified(key: PublicKey, tx: Tx): boolean {
    const known = this.#find(tx.signature);
    if (known === undefined || !equalBytes(known.key, key)) return false;
    if (known.tx === tx) return true;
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
    this.#bySignature.delete(markOf(pending.tx.signature));
    this.#bytes -= pending.tx.bytes.length;
    const sender = keyText(pending.tx.sender);
    const left = (this.#bySender.get(sender) ?? 1) - 1;
    if (left === 0) this.#bySender.delete(sender);
    else this.#bySender.set(sender, left);
    return true;
  }

  refuse(id: Hash, code: ErrorCode): void {
    if (this.remove(id)) this.#givenUp.push(id);
    if (this.#refused.size >= MAX_REFUSED) {
      const oldest = this.#refused.keys().next();
      if (!oldest.done) this.#refused.delete(oldest.value);
    }
    this.#refused.set(keyText(id), code);
  }

  /** What waited and will be in no block: the journal need not keep it. */
  takeGivenUp(): readonly Hash[] {
    const ids = this.#givenUp;
    this.#givenUp = [];
    return ids;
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
    for (const { tx } of this.#pending.values())
      if (tx.validUntil < chainNowMs) this.refuse(tx.id, 'EXPIRED');
  }

  /** In order of arrival. */
  *candidates(): Iterable<Tx> {
    for (const { tx } of this.#pending.values()) yield tx;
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
    if (this.#pending.size > MEMPOOL_MAX_TXS / 2 || this.#bytes > MEMPOOL_MAX_BYTES / 2) return;
    for (const { tx, sinceMs } of this.#pending.values()) {
      const held = this.#bySender.get(keyText(tx.sender)) ?? 0;
      if (held <= this.#senderQuota / 2) yield { tx, heldMs: nowMs - sinceMs };
    }
  }

  /** Ids for an Open message: the first that wait. */
  waitingIds(): readonly Hash[] {
    const ids: Hash[] = [];
    for (const { tx } of this.#pending.values()) {
      if (ids.length >= MAX_OPEN_IDS) break;
      ids.push(tx.id);
    }
    return ids;
  }
}
