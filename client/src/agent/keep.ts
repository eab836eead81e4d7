// What must outlive a kill. An agent writes down what it is about to send, and sends it only once
// that is on the disk: then it can open what it sealed, and never sells anything a second time.

export interface Keep {
  /** Name and newest value of everything kept, in the order in which the names came. */
  entries(): Iterable<readonly [name: string, value: string]>;
  /** On the disk when it returns; throws where it cannot be. */
  put(name: string, value: string): void;
  /** Needed no more; may be there again after a kill. */
  drop(names: readonly string[]): void;
}

/** For a home whose life is one process. */
export class MemoryKeep implements Keep {
  readonly #values = new Map<string, string>();

  entries(): Iterable<readonly [string, string]> {
    return this.#values.entries();
  }

  put(name: string, value: string): void {
    this.#values.set(name, value);
  }

  drop(names: readonly string[]): void {
    for (const name of names) this.#values.delete(name);
  }
}
