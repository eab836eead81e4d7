// Values with bigints under one prefix of a home's notebook.
import { ProtocolError } from '../../../core/src/errors.js';
import { readTaggedJson, writeTaggedJson } from '../../../rpc/src/protocol/taggedJson.js';
import type { Keep } from '../agent/keep.js';

export class Records<T> {
  readonly #keep: Keep;
  readonly #prefix: string;
  /** Encoded, which takes less memory. */
  readonly #texts = new Map<string, string>();

  constructor(keep: Keep, prefix: string) {
    this.#keep = keep;
    this.#prefix = prefix;
    for (const [name, text] of keep.entries())
      if (name.startsWith(prefix)) this.#texts.set(name.slice(prefix.length), text);
  }

  get(name: string): T | undefined {
    const text = this.#texts.get(name);
    return text === undefined ? undefined : (readTaggedJson(text) as T);
  }

  list(): T[] {
    return [...this.#texts.values()].map((text) => readTaggedJson(text) as T);
  }

  /** Returns false if the value is in memory only: a full disk must not stop trading. */
  put(name: string, value: T): boolean {
    const text = writeTaggedJson(value);
    this.#texts.set(name, text);
    try {
      this.#keep.put(this.#prefix + name, text);
      return true;
    } catch (error) {
      if (error instanceof ProtocolError) return false;
      throw error;
    }
  }

  dropWhere(isOld: (name: string) => boolean): void {
    const old = [...this.#texts.keys()].filter(isOld);
    for (const name of old) this.#texts.delete(name);
    if (old.length > 0) this.#keep.drop(old.map((name) => this.#prefix + name));
  }
}
