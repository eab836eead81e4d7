// Transactions of clients on their way to the store. One write at a time takes all that came during
// the one before: the store writes in order, and a block must not queue behind hundreds of them.
import { ProtocolError } from '../../../core/src/errors.js';
import type { BlockStore, JournalEntry } from '../store/store.js';

export class Journal {
  readonly #store: Pick<BlockStore, 'journalTxs'>;
  readonly #isWanted: (entry: JournalEntry) => boolean;
  #gathered: JournalEntry[] = [];
  #newest = Promise.resolve(true);

  /** `isWanted`: it is in no block yet. */
  constructor(store: Pick<BlockStore, 'journalTxs'>, isWanted: (entry: JournalEntry) => boolean) {
    this.#store = store;
    this.#isWanted = isWanted;
  }

  /** Whether they were written. */
  keep(entries: readonly JournalEntry[]): Promise<boolean> {
    if (this.#gathered.length === 0) this.#newest = this.#newest.then(() => this.#write());
    this.#gathered.push(...entries);
    return this.#newest;
  }

  async #write(): Promise<boolean> {
    try {
      await this.#store.journalTxs(this.#gathered.splice(0).filter(this.#isWanted));
      return true;
    } catch (cause) {
      if (!(cause instanceof ProtocolError)) throw cause;
      return false;
    }
  }
}
