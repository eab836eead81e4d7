// When a running node makes an image of its state (decision 0039). And what a start from an image
// has left out is done here, beside the blocks: every stored leaf is compared with the state
// (reliability D17).
import { statfsSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { assert } from '../../../core/src/assert.js';
import { equalBytes } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { treePath } from '../../../core/src/treeProof.js';
import { countOf } from '../../../state/src/keyList.js';
import type { StateAt } from '../../../state/src/transition.js';
import { findLeaf } from '../../../state/src/tree/tree.js';
import type { Log, NodeClock } from '../ports.js';
import { dropImage, type ImagePlace, saveImage } from './image.js';

/** A smaller tree, of some 100,000 leaves, is made of them in a few seconds. */
const LEAST_BYTES = 16 * 2 ** 20;
/** However quickly blocks write, images do not come more often, wall ms. */
const PAUSE_MS = 1_800_000;
/** Between two pages of leaves, wall ms. */
const COMPARE_PAUSE_MS = 5;

/** Writes of leaves after which an image of a size is old: four hours of homes that trade. */
export const writesFor = (bytes: number): number => Math.max(64_000, bytes / 6000);

export interface KeeperNeeds extends ImagePlace {
  readonly executor: { readonly at: StateAt };
  readonly clock: Pick<NodeClock, 'monotonicMs'>;
  readonly log: Pick<Log, 'warn'>;
  readonly onDamage: (error: ProtocolError) => void;
}

export class ImageKeeper {
  readonly #needs: KeeperNeeds;
  readonly #leastBytes: number;
  readonly #stopping = new AbortController();
  #notBeforeMs = Number.NEGATIVE_INFINITY;
  /** What is under way; it never rejects. */
  work: Promise<void> | undefined;

  constructor(needs: KeeperNeeds, leastBytes = LEAST_BYTES) {
    this.#needs = needs;
    this.#leastBytes = leastBytes;
  }

  /** Before the first block is stored. */
  start(): void {
    const isFromImage = this.#needs.store.changes.count !== undefined;
    if (isFromImage) this.#run(this.#compare());
    else this.final();
  }

  /** After each block. */
  final(): void {
    const { store, executor, clock } = this.#needs;
    const [{ count }, bytes] = [store.changes, executor.at.tree?.size ?? 0];
    const isDue = count === undefined ? bytes >= this.#leastBytes : count >= writesFor(bytes);
    if (!isDue || this.work !== undefined || store.tip() === undefined) return;
    if (clock.monotonicMs() < this.#notBeforeMs) return;
    this.#notBeforeMs = clock.monotonicMs() + PAUSE_MS;
    this.#run(this.#save(bytes));
  }

  /** When it resolves the store may be closed. */
  async stop(): Promise<void> {
    this.#stopping.abort();
    await this.work;
  }

  #run(work: Promise<void>): void {
    this.work = work
      .catch((error: Error) => this.#giveUp(error))
      .then(() => {
        this.work = undefined;
      });
  }

  /** Without an image the next start reads all leaves, and refuses damaged ones. */
  async #giveUp(error: Error): Promise<void> {
    if (error.name === 'AbortError') return;
    const { log, onDamage } = this.#needs;
    const warn = ({ message }: Error) =>
      log.warn({ error: message }, 'no image of the state: a start takes longer');
    if (error instanceof ProtocolError && error.code === 'STORE_DAMAGED') {
      this.#notBeforeMs = Number.POSITIVE_INFINITY;
      onDamage(error);
    } else warn(error);
    await dropImage(this.#needs).catch(warn);
  }

  async #save(bytes: number): Promise<void> {
    const { bavail, bsize } = statfsSync(this.#needs.dataDir);
    // It must not take the space that the next block needs.
    if (bavail * bsize < 3 * bytes)
      throw new ProtocolError('STORE_WRITE', 'the disk is nearly full');
    await saveImage(this.#needs, this.#needs.executor.at, this.#stopping.signal);
  }

  async #compare(): Promise<void> {
    const { base, tree, parent } = this.#needs.executor.at;
    const groups = base.allKeys();
    const { tip, pages } = await this.#needs.store.stateNow();
    assert(tip.height === parent.height, 'no block is stored before the comparison begins');
    const differs = () =>
      new ProtocolError('STORE_DAMAGED', `the stored state does not match block ${tip.height}`);
    let leaves = 0;
    for await (const page of pages) {
      for (const { key, value } of page) {
        const leaf = findLeaf(tree, treePath(key[0] as number, key.subarray(1)));
        if (leaf === undefined || !equalBytes(leaf.value, value)) throw differs();
      }
      leaves += page.length;
      await sleep(COMPARE_PAUSE_MS, undefined, { signal: this.#stopping.signal });
    }
    if (leaves !== groups.reduce((sum, { keys }) => sum + countOf(keys()), 0)) throw differs();
  }
}
