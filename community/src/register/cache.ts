// Keeps what many requests have in common, so that it is computed once and not for each.

interface Entry<Value> {
  readonly version: string;
  readonly value: Value;
}

/** Entries belong to an owner, such as a register, and go with it. The oldest are dropped first. */
export class Cache<Value> {
  readonly #limit: number;
  readonly #owners = new WeakMap<object, Map<number, Entry<Value>>>();

  constructor(limit: number) {
    this.#limit = limit;
  }

  find(owner: object, key: number, version = ''): Value | undefined {
    const entry = this.#owners.get(owner)?.get(key);
    if (entry?.version === version) return entry.value;
    // An outdated value may name a member who was erased since.
    this.#owners.get(owner)?.delete(key);
    return undefined;
  }

  /** Removes the owner's entries, and returns them. */
  take(owner: object): [key: number, entry: Entry<Value>][] {
    const entries = [...(this.#owners.get(owner) ?? [])];
    this.#owners.delete(owner);
    return entries;
  }

  save(owner: object, key: number, value: Value, version = ''): Value {
    const entries = this.#owners.get(owner) ?? new Map<number, Entry<Value>>();
    this.#owners.set(owner, entries);
    entries.delete(key);
    entries.set(key, { version, value });
    for (const oldest of entries.keys()) if (entries.size > this.#limit) entries.delete(oldest);
    return value;
  }

  /** Requests at the same time share one computation. A failure is not kept. */
  share(
    owner: object,
    { key, version = '' }: { readonly key: number; readonly version?: string },
    compute: () => Value & Promise<unknown>,
  ): Value {
    const known = this.find(owner, key, version);
    if (known !== undefined) return known;
    const promise = compute();
    promise.catch(() => this.#owners.get(owner)?.delete(key));
    return this.save(owner, key, promise, version);
  }
}
