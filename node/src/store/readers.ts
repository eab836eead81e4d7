// Tracks the open iterators of a database, so that a rewrite of its files can wait for them.

/** A stopping node waits this long too. */
const MAX_WAIT_MS = 3000;

export class Readers {
  readonly #open = new Set<Promise<void>>();

  /** Returns the function to call when the iterator is closed. */
  add(): () => void {
    const { promise, resolve } = Promise.withResolvers<void>();
    this.#open.add(promise);
    return () => {
      this.#open.delete(promise);
      resolve();
    };
  }

  /** Returns whether those that are open now were closed in time. */
  waitForOpen(): Promise<boolean> {
    const { promise, resolve } = Promise.withResolvers<boolean>();
    const timer = setTimeout(resolve, MAX_WAIT_MS, false);
    void Promise.all(this.#open).then(() => resolve(true));
    return promise.finally(() => clearTimeout(timer));
  }
}
