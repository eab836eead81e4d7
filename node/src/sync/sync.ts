// Block sync (consensus 8.1): a node that is behind asks peers for blocks with their certificates,
// several after each other; every certificate is verified before its block is executed, so that a
// lying peer costs time, never correctness.
import { decodeBlock } from '../../../core/src/block.js';
import { fromHex, toHex } from '../../../core/src/bytes.js';
import { encode } from '../../../core/src/codec/codec.js';
import type { PublicKey } from '../../../core/src/ids.js';
import { SYNC_MAX_BLOCKS, SYNC_MAX_BYTES } from '../../../core/src/limits.js';
import { decodeCertificate } from '../../../core/src/vote.js';
import type { ErrorCode } from '../../../core/src/errors.js';
import type { Executor } from '../engine/executor.js';
import type { SyncedBlock } from '../engine/loop.js';
import type { OtherChains } from '../health/otherChains.js';
import type { PeerNames } from '../health/peerNames.js';
import type { Counters, Links, Log, Timers } from '../ports.js';
import type { BlockStore } from '../store/store.js';
import { readMessage, syncAnswer, syncRequest } from '../net/wire.js';

export interface SyncNeeds {
  readonly executor: Executor;
  readonly store: BlockStore;
  readonly links: Links;
  readonly timers: Timers;
  readonly log: Log;
  readonly counters: Pick<Counters, 'synced'>;
  readonly otherChains: Pick<OtherChains, 'chainOf'>;
  readonly nameOf: PeerNames;
  readonly push: (synced: SyncedBlock) => void;
}

/** A peer that gave a bad block is not asked again for a while, ms. */
const SHUN_MS = 30_000;
const RETRY_MS = 200;
/** Questions without a block after which a node gives up, until somebody tells of more. */
const MAX_MISSES = 20;
/** Questions without an answer after which a peer's word counts no more, until it tells again. */
const MAX_SILENCES = 3;

export class Sync {
  readonly #needs: SyncNeeds;
  readonly #shunned = new Set<string>();
  /** Heights that peers have told of, by key; '' is nobody by name. */
  readonly #told = new Map<string, bigint>();
  #busy = false;
  #next = 0;
  /** Answers in a row that had no block. */
  #nobodyHas = 0;
  /** The block that a peer told of and could not give, by its key. */
  readonly #without = new Map<string, bigint>();
  /** Questions in a row that a peer has not answered. */
  readonly #silences = new Map<string, number>();
  /** The next block, which no peer has: they pruned it, or began later. */
  lacking: bigint | undefined;

  constructor(needs: SyncNeeds) {
    this.#needs = needs;
  }

  get running(): boolean {
    return this.#busy;
  }

  /** Somebody is at `height`; blocks below it can be had. */
  request(height: bigint, peer: string | undefined): void {
    const name = peer ?? '';
    if (height > (this.#told.get(name) ?? this.#tip())) this.#told.set(name, height);
    if (this.#busy) return;
    this.#busy = true;
    void this.#run(peer).finally(() => {
      this.#busy = false;
    });
  }

  #tip(): bigint {
    return this.#needs.executor.at.parent.height;
  }

  #isBehind(): boolean {
    return [...this.#told.values()].some((height) => height > this.#tip());
  }

  async #run(first: string | undefined): Promise<void> {
    let preferred = first;
    this.#nobodyHas = 0;
    for (let misses = 0; this.#isBehind() && misses < MAX_MISSES; ) {
      const peer = this.#choose(preferred);
      preferred = undefined;
      const got = peer === undefined ? 0 : await this.#ask(peer);
      if (got > 0) misses = 0;
      else {
        misses += 1;
        await new Promise<void>((resolve) => this.#needs.timers.after(RETRY_MS, resolve));
      }
    }
    // Nodes that began with a snapshot, or prune, lack old blocks.
    const isOver = this.#nobodyHas === MAX_MISSES || this.#doMostLackIt();
    this.lacking = isOver ? this.#tip() + 1n : undefined;
    if (this.lacking !== undefined)
      this.#needs.log.warn(
        { code: 'HISTORY_PRUNED', height: `${this.lacking}` },
        'sync: no peer has the next block',
      );
    // What could not be had is asked for again when somebody tells of it.
    this.#told.clear();
  }

  #doMostLackIt(): boolean {
    const peers = this.#needs.links.connected();
    const next = this.#tip() + 1n;
    return peers.filter((key) => this.#without.get(toHex(key)) === next).length * 2 > peers.length;
  }

  /** Nobody is behind for the word of a peer that has nothing to show for it. */
  #hasNone(peer: string, height: bigint): void {
    this.#nobodyHas += 1;
    if (this.#told.delete(peer)) this.#without.set(peer, height);
  }

  /** Nor for that of one who does not answer. */
  #isSilent(peer: string): void {
    const silences = (this.#silences.get(peer) ?? 0) + 1;
    this.#silences.set(peer, silences % MAX_SILENCES);
    if (silences === MAX_SILENCES) this.#told.delete(peer);
  }

  #choose(preferred: string | undefined): PublicKey | undefined {
    const { links, otherChains } = this.#needs;
    const peers = links
      .connected()
      .filter((key) => !this.#shunned.has(toHex(key)) && otherChains.chainOf(key) === undefined);
    const wanted = preferred === undefined ? undefined : fromHex(preferred, 32);
    const named = wanted && peers.find((key) => toHex(key) === preferred);
    return named ?? peers[this.#next++ % Math.max(1, peers.length)];
  }

  /** Number of blocks taken over. */
  async #ask(peer: PublicKey): Promise<number> {
    const { links, log, nameOf } = this.#needs;
    const from = this.#tip() + 1n;
    const request = encode(syncRequest, { from, count: SYNC_MAX_BLOCKS });
    const answer = await links.request(peer, request).catch(() => undefined);
    const read = answer && readMessage(syncAnswer, answer);
    if (read === undefined) {
      this.#isSilent(toHex(peer));
      return 0;
    }
    this.#silences.delete(toHex(peer));
    if (read.blocks.length > 0) this.#nobodyHas = 0;
    else if (this.#tip() < from) this.#hasNone(toHex(peer), from);
    let taken = 0;
    for (const item of read.blocks) {
      const refusal = await this.#take(item);
      // No fault of the peer: an upgrade has no approvals here yet (consensus 8.6), or the block
      // is deferred (consensus 5.4a).
      if (refusal === 'UNKNOWN_VERSION' || refusal === 'FROM_FUTURE') {
        this.#told.clear();
        break;
      }
      if (refusal !== undefined) {
        log.warn(
          { peer: nameOf(toHex(peer)), code: refusal },
          'sync: a peer sent an invalid block',
        );
        this.#shun(peer);
        break;
      }
      taken += 1;
      this.#needs.counters.synced();
    }
    return this.#tip() >= from ? taken : 0;
  }

  #shun(peer: PublicKey): void {
    const name = toHex(peer);
    this.#shunned.add(name);
    this.#told.delete(name);
    this.#needs.timers.after(SHUN_MS, () => this.#shunned.delete(name));
  }

  #take(item: { block: Uint8Array; certificate: Uint8Array }): Promise<ErrorCode | undefined> {
    const block = decodeBlock(item.block);
    const certificate = decodeCertificate(item.certificate);
    if (block === undefined || certificate === undefined) return Promise.resolve('BAD_BLOCK');
    return new Promise((done) => this.#needs.push({ kind: 'synced', block, certificate, done }));
  }

  /** Answer to a peer that is behind. */
  async serve(bytes: Uint8Array): Promise<Uint8Array> {
    const { store } = this.#needs;
    const request = readMessage(syncRequest, bytes);
    const blocks: { block: Uint8Array; certificate: Uint8Array }[] = [];
    let size = 0;
    const count = Math.min(request?.count ?? 0, SYNC_MAX_BLOCKS);
    const takeNext = (): boolean => {
      const height = (request?.from ?? 0n) + BigInt(blocks.length);
      if (blocks.length >= count || height > this.#tip() || height < 1n) return false;
      const [block, certificate] = [store.block(height), store.certificate(height)];
      if (block === undefined || certificate === undefined) return false;
      size += block.length + certificate.length;
      if (blocks.length > 0 && size > SYNC_MAX_BYTES - 64 * 1024) return false;
      blocks.push({ block, certificate });
      return true;
    };
    await store.archive.scan(() => (takeNext() ? undefined : blocks));
    return encode(syncAnswer, { blocks });
  }
}
