// When a running node makes an image of its state (decision 0039).
import { statfsSync } from 'node:fs';
import { ProtocolError } from '../../../core/src/errors.js';
import type { StateAt } from '../../../state/src/transition.js';
import type { Log, NodeClock } from '../ports.js';
import { dropImage, type ImagePlace, saveImage } from './image.js';

/** A smaller tree, of some 100,000 leaves, is made of them in a few seconds. */
const LEAST_BYTES = 16 * 2 ** 20;
/** However quickly blocks write, images do not come more often, wall ms. */
const PAUSE_MS = 1_800_000;

/** Writes of leaves after which an image of a size is old: four hours of homes that trade. */
export const writesFor = (bytes: number): number => Math.max(64_000, bytes / 6000);

export interface KeeperNeeds extends ImagePlace {
  readonly executor: { readonly at: StateAt };
  readonly clock: Pick<NodeClock, 'monotonicMs'>;
  readonly log: Pick<Log, 'warn'>;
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

  /** At the start, and after each block. */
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

  async #giveUp(error: Error): Promise<void> {
    if (error.name === 'AbortError') return;
    const { log } = this.#needs;
    const warn = ({ message }: Error) =>
      log.warn(
        { error: message },
        'could not save a state checkpoint: the next start will be slower',
      );
    warn(error);
    await dropImage(this.#needs).catch(warn);
  }

  async #save(bytes: number): Promise<void> {
    const { bavail, bsize } = statfsSync(this.#needs.dataDir);
    // It must not take the space that the next block needs.
    if (bavail * bsize < 3 * bytes)
      throw new ProtocolError('STORE_WRITE', 'the disk is nearly full');
    await saveImage(this.#needs, this.#needs.executor.at, this.#stopping.signal);
  }
}
