// Stands for msgpackr in browsers (tools/bundleWeb.ts): reads the few types that canonical bytes
// have (conventions "Bytes"), after core's scanner let them through, in a tenth of its size.
import { readWire } from '../../../core/src/codec/read.js';

export class Unpackr {
  readonly #copies: boolean;

  /** `copyBuffers`: byte strings get memory of their own. */
  constructor({ copyBuffers = false }: { readonly copyBuffers?: boolean }) {
    this.#copies = copyBuffers;
  }

  unpack(bytes: Uint8Array, { end = bytes.length }: { readonly end?: number } = {}): unknown {
    return readWire(bytes.subarray(0, end), end, this.#copies ? undefined : 0);
  }
}
