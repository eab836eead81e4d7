// The interface of generated codecs (decision 0017). They handle only the usual canonical forms and
// give up on anything else, so the general codec decides every refusal.
import { MAX_TX_ITEMS } from '../limits.js';

/** Reads the value that fills a span of the bytes. Returns undefined if it gives up. */
export type GeneratedReader = (bytes: Uint8Array, from: number, to: number) => unknown;

export interface GeneratedWriter {
  /** The bytes that must be free from `at` on. */
  readonly roomBytes: number;
  /** Returns the end of what it wrote, or -1 if it gives up. */
  readonly write: (view: DataView, at: number, value: unknown) => number;
}

let txReaders: readonly GeneratedReader[] = [];

/** Only programs that execute blocks install readers, so pages do not have to load them. */
export function installTxReaders(readers: readonly GeneratedReader[]): void {
  txReaders = readers;
}

/** The fields of a transaction, its body among them; undefined if every reader gives up. */
export function readUsualTx(bytes: Uint8Array): unknown {
  const { length } = bytes;
  // The readers count no items, and an item takes at least one byte.
  if (txReaders.length === 0 || length > MAX_TX_ITEMS) return undefined;
  // Views of a subclass, such as Node's Buffer, take several times as long to make.
  const plain =
    bytes.constructor === Uint8Array
      ? bytes
      : new Uint8Array(bytes.buffer, bytes.byteOffset, length);
  for (const read of txReaders) {
    const fields = read(plain, 0, length);
    if (fields !== undefined) return fields;
  }
  return undefined;
}
