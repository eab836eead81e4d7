// Blocks that follow each other in one compressed record (decision 0038): accounts, fields of
// headers and signatures of certificates then stand there once. The ids of transactions are cut out
// of the receipts, since the block gives them again. What comes out is byte for byte what went in.
// Releases up to 0.10.0 wrote this format for rules before version 6. It is only read.
import { brotliDecompressSync } from 'node:zlib';
import { present } from '../../../core/src/assert.js';
import {
  bin,
  decode,
  list,
  optional,
  record,
  u32,
  type ValueOf,
} from '../../../core/src/codec/codec.js';
import { type BlockParts, type Bundle, headerOf, listTxIds } from './parts.js';

const BUNDLE_BLOCKS = 128;
const MOST = 2 ** 30;

const bytes = bin({ maxLength: MOST });
const bundleField = record('bundle', {
  blocks: list(
    record('bundled block', {
      block: optional(bytes),
      /** Of a pruned block, in its place. */
      header: optional(bytes),
      certificate: bytes,
      committeeCertificate: optional(bytes),
    }),
    BUNDLE_BLOCKS,
  ),
  /** For each transaction, and each time its id stood there: the bytes since the cut before. */
  receipts: list(
    record('cut receipts', { rest: bytes, cuts: list(list(u32, MOST), MOST) }),
    BUNDLE_BLOCKS,
  ),
});
type Content = ValueOf<typeof bundleField>;
type Cut = Content['receipts'][number];

function putBack({ rest, cuts }: Cut, ids: readonly Uint8Array[]): Uint8Array {
  const pieces: Uint8Array[] = [];
  let at = 0;
  cuts.forEach((gaps, i) => {
    for (const gap of gaps) {
      pieces.push(rest.subarray(at, at + gap), present(ids[i], 'a cut has its transaction'));
      at += gap;
    }
  });
  return new Uint8Array(Buffer.concat([...pieces, rest.subarray(at)]));
}

export class WholeBundle implements Bundle {
  readonly isLarge = true;
  readonly #content: Content;
  readonly #ids: (readonly Uint8Array[] | undefined)[] = [];

  constructor(packed: Uint8Array) {
    const limits = { maxBytes: MOST, maxItems: MOST, views: true };
    this.#content = decode(bundleField, brotliDecompressSync(packed), limits);
  }

  get length(): number {
    return this.#content.blocks.length;
  }

  txIds(place: number): readonly Uint8Array[] {
    return (this.#ids[place] ??= listTxIds(this.#content.blocks[place]?.block));
  }

  part(place: number, name: keyof BlockParts): Uint8Array | undefined {
    if (name === 'receipts') return this.#receipts(place);
    const parts = this.#content.blocks[place];
    const found = parts?.[name] ?? (name === 'header' ? headerOf(parts?.block) : undefined);
    return found && new Uint8Array(found);
  }

  findStep(): undefined {
    return undefined;
  }

  #receipts(place: number): Uint8Array {
    return putBack(
      present(this.#content.receipts[place], 'a block of the bundle'),
      this.txIds(place),
    );
  }
}
