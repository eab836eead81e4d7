// Executes the blocks below the base of a store in a second state, stores them as bundles, and
// publishes them once they have led to the block of the snapshot (consensus 8.2i).
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { findAnnulment } from '../../../core/src/annulment.js';
import { present } from '../../../core/src/assert.js';
import { type Block, decodeBlock, fitsHeader } from '../../../core/src/block.js';
import { equalBytes } from '../../../core/src/bytes.js';
import { type ErrorCode, ProtocolError } from '../../../core/src/errors.js';
import { decodeHeader, headerHash, type Header } from '../../../core/src/header.js';
import { decodeCertificate } from '../../../core/src/vote.js';
import type { Genesis } from '../../../state/src/genesis/genesis.js';
import type { CryptoBackend } from '../../../platform/src/crypto/backend.js';
import type { Executor } from '../engine/executor.js';
import { type OfflineEngine, openOfflineEngine } from '../engine/offline.js';
import { correctNotes } from '../query/forgotten.js';
import { BUNDLE_LIMITS } from '../store/archiving.js';
import type { EarlierBlock } from '../store/earlier.js';
import { openLevel } from '../store/level.js';
import { headerOf } from '../store/parts.js';
import { DAY_MS } from '../store/prune.js';
import type { BlockStore } from '../store/store.js';
import { STORE_DIR } from '../store/storeDir.js';
import type { RunLimits } from '../store/txIndex.js';
import { CHECKPOINT_SLICE, ScratchStore } from './scratchStore.js';
import type { SentBlock } from './sources.js';
import type { Signer } from '../signer/signer.js';
import { hasRetention } from '../ownRetention.js';

export interface ReplayLimits {
  /** A bundle gets no more blocks than this. */
  readonly bundleBlocks: number;
  /** A checkpoint follows the bundle with which the blocks since the last one reach this size. */
  readonly checkpointBytes: number;
  /** Or with which the unsaved changes of the state do. */
  readonly unsavedBytes: number;
  /** Default: those of every store. */
  readonly txRuns?: RunLimits;
}

const MIB = 2 ** 20;
const LIMITS: ReplayLimits = {
  bundleBlocks: Number.POSITIVE_INFINITY,
  checkpointBytes: 128 * MIB,
  unsavedBytes: 16 * MIB,
};

export interface ReplayNeeds {
  /** The node's own store and state. */
  readonly store: BlockStore;
  readonly executor: Pick<Executor, 'at' | 'world'>;
  readonly signer: Pick<Signer, 'publicKey'>;
  readonly genesis: Genesis;
  readonly dataDir: string;
  readonly backend: Pick<CryptoBackend, 'verify'>;
  readonly historyLimits?: Partial<ReplayLimits> | undefined;
}

/** Inside the store's folder, so that it goes where that is deleted or replaced. */
export const locateScratch = (dataDir: string): string => join(dataDir, STORE_DIR, 'history');

export const deleteScratch = (dataDir: string): Promise<void> =>
  rm(locateScratch(dataDir), { recursive: true, force: true });

const measureBlock = (block: EarlierBlock): number =>
  block.blockBytes.length + block.certificateBytes.length + block.receiptsBytes.length;

/** A bundle expires as a whole, so it ends a day after its first block. */
export function isDayLater(first: EarlierBlock | undefined, { time }: Header): boolean {
  const header = headerOf(first?.blockBytes);
  return header !== undefined && (decodeHeader(header)?.time ?? time) + DAY_MS <= time;
}

const createMismatch = ({ head }: Block, why: string): ProtocolError =>
  new ProtocolError('HISTORY_MISMATCH', `block ${head.height}: ${why}`);

export class Replay {
  readonly #needs: ReplayNeeds;
  readonly #limits: ReplayLimits;
  readonly #scratch: ScratchStore;
  readonly #engine: OfflineEngine;
  readonly #signal: AbortSignal;
  #bundle: EarlierBlock[] = [];
  #bundleBytes = 0;
  #bytesSinceCheckpoint = 0;

  private constructor(
    needs: ReplayNeeds & { readonly signal: AbortSignal },
    scratch: ScratchStore,
    engine: OfflineEngine,
  ) {
    this.#needs = needs;
    this.#signal = needs.signal;
    this.#limits = { ...LIMITS, ...needs.historyLimits };
    this.#scratch = scratch;
    this.#engine = engine;
  }

  /** Resumes at the last checkpoint, or else at genesis. Throws STORE_WRITE. */
  static async open(needs: ReplayNeeds, signal: AbortSignal): Promise<Replay> {
    const { store, genesis, dataDir, backend, executor } = needs;
    const resume = async (): Promise<Replay> => {
      const disk = await openLevel(locateScratch(dataDir), CHECKPOINT_SLICE);
      try {
        const scratch = new ScratchStore(disk, needs.historyLimits?.txRuns);
        const next = (scratch.tip()?.height ?? 0n) + 1n;
        if (next > store.earlier.mark.end)
          throw new ProtocolError('STORE_DAMAGED', 'the checkpoint is ahead of the stored blocks');
        await store.earlier.discardFrom(next, signal);
        const engine = await openOfflineEngine(scratch, genesis, { backend });
        // A new node has no files of old approvals, but its state lists the upgrades.
        engine.executor.plan(
          executor.at.chain.upgrades.map(({ to, height }) => ({ version: to, height })),
        );
        return new Replay({ signal, ...needs }, scratch, engine);
      } catch (cause) {
        await disk.close();
        throw cause;
      }
    };
    return resume().catch(async (cause: unknown) => {
      if (!(cause instanceof ProtocolError) || cause.code === 'STORE_WRITE') throw cause;
      await deleteScratch(dataDir);
      return resume();
    });
  }

  get height(): bigint {
    return this.#engine.executor.at.parent.height;
  }

  /**
   * Checks the next block. Returns a code if its sender is at fault. Throws HISTORY_MISMATCH if
   * validators are, and Fault after a bug.
   */
  async append(sent: SentBlock): Promise<ErrorCode | undefined> {
    const [block, certificate] = [decodeBlock(sent.block), decodeCertificate(sent.certificate)];
    // A certificate covers only the header.
    if (!block || !certificate || !fitsHeader(block)) return 'BAD_BLOCK';
    const refusal = this.#engine.checkFinal(block, certificate);
    if (refusal !== undefined) return refusal;
    const verdict = await this.#engine.execute(block, certificate);
    if (!verdict.valid)
      throw verdict.fault ?? createMismatch(block, `${verdict.code}: ${verdict.detail}`);
    if (hasRetention(this.#needs.executor) && isDayLater(this.#bundle[0], block.head))
      await this.#storeBundle();
    if (block.head.height === this.#needs.store.tip()?.base) await this.#finish(block);
    else await this.#collect(this.#scratch.newest);
    return undefined;
  }

  async #collect(block: EarlierBlock): Promise<void> {
    const { bundleBlocks, checkpointBytes, unsavedBytes } = this.#limits;
    const bytes = measureBlock(block);
    this.#bundle.push(block);
    this.#bundleBytes += bytes;
    this.#bytesSinceCheckpoint += bytes;
    // A checkpoint needs a bundle that ends with the newest block, so the next size is a guess.
    const isFull =
      this.#bundle.length >= Math.min(BUNDLE_LIMITS.blocks, bundleBlocks) ||
      this.#bundleBytes + bytes > BUNDLE_LIMITS.bytes;
    if (!isFull) return;
    const isDue =
      this.#bytesSinceCheckpoint >= checkpointBytes || this.#scratch.unsavedBytes >= unsavedBytes;
    await (isDue ? this.save() : this.#storeBundle());
  }

  async #storeBundle(): Promise<void> {
    const blocks = this.#bundle;
    [this.#bundle, this.#bundleBytes] = [[], 0];
    if (blocks.length > 0) await this.#needs.store.earlier.add(blocks);
  }

  /** Stores all blocks so far, and then a checkpoint. Throws STORE_WRITE. */
  async save(): Promise<void> {
    await this.#storeBundle();
    // After an annulled block the state differs from its header, so no start could check it.
    if (this.#bytesSinceCheckpoint === 0 || findAnnulment(this.#needs.genesis, this.height)) return;
    await this.#scratch.saveCheckpoint();
    this.#bytesSinceCheckpoint = 0;
  }

  /** Executing the block has given the state root in its header. */
  async #finish(block: Block): Promise<void> {
    const { store } = this.#needs;
    const { height } = block.head;
    const own = present(await store.archive.read(() => store.header(height)), 'the base is stored');
    if (!equalBytes(headerHash(own), block.hash))
      throw createMismatch(block, 'the snapshot has another block at this height');
    await this.#storeBundle();
    const scratch = this.#scratch;
    const { indexWrites, txPages } = scratch.newest;
    const txRuns = scratch.txIndex.close(height);
    const notes = await scratch.listForgottenNotes();
    const world = this.#engine.executor.world();
    await store.earlier.adopt(
      {
        indexWrites,
        // The block may have closed the run itself.
        txRuns: txRuns && (txPages.length > 0 ? { ...txRuns, pages: txPages } : txRuns),
        correctIndex: await correctNotes(store, { notes, world }),
      },
      this.#signal,
    );
  }

  close(): Promise<void> {
    return this.#scratch.close();
  }
}
