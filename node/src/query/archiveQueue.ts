// Paces queries that read the archive after a wait. A client's budget covers
// only the work before the first wait (rpc/src/server/budget.ts), and one archived block can take
// tenths of a second to unpack, so a batch of old bills would otherwise hold up consensus.
import { setImmediate as pause, setTimeout as sleep } from 'node:timers/promises';
import { RPC_SHARE_PERCENT } from '../../../core/src/limits.js';
import type { Archive } from '../store/archive.js';

export class ArchiveQueue {
  readonly #archive: Pick<Archive, 'spentMs'>;
  #last: Promise<void> = Promise.resolve();
  /** On the clock of `performance.now`. */
  #restUntilMs = 0;

  constructor(archive: Pick<Archive, 'spentMs'>) {
    this.#archive = archive;
  }

  /** Runs one query at a time, so that they also do not push out each other's bundles. */
  run<T>(query: () => Promise<T>): Promise<T> {
    let beforeMs = 0;
    const done = this.#last.then(async () => {
      const restMs = this.#restUntilMs - performance.now();
      if (restMs >= 1) await sleep(restMs);
      beforeMs = this.#archive.spentMs;
      return query();
    });
    const charge = async (): Promise<void> => {
      // Meanwhile the caller reads the block that the query has found.
      await pause();
      const spentMs = this.#archive.spentMs - beforeMs;
      this.#restUntilMs = performance.now() + spentMs * (100 / RPC_SHARE_PERCENT - 1);
    };
    this.#last = done.then(charge, charge);
    return done;
  }
}
