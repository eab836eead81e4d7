// Blocks that follow each other in one compressed record (decision 0038): accounts, fields of
// headers and signatures of certificates then stand there once. The ids of transactions are cut out
// of the receipts, since the block gives them again. What comes out is byte for byte what went in.
import { promisify } from 'node:util';
import { brotliCompress, brotliDecompressSync, constants } from 'node:zlib';
import { assert, present } from '../../../core/src/assert.js';
import { decodeBlock } from '../../../core/src/block.js';
import {
  bin,
  decode,
  encode,
  list,
  optional,
  record,
  u32,
  type ValueOf,
} from '../../../core/src/codec/codec.js';
import { HASH_BYTES } from '../../../core/src/hash.js';
import { txIdOf } from '../../../core/src/tx.js';

/** Part of the form: a reader looks so far back for the bundle of a height. */
export const BUNDLE_BLOCKS = 128;
const MOST = 2 ** 30;
/** 9 saves 1 % in three times the time, 10 saves 3 % in thirty. */
const QUALITY = 5;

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

/** All that is stored under a height. */
export type BlockParts = Content['blocks'][number] & { readonly receipts: Uint8Array };

function idsIn(block: Uint8Array | undefined): readonly Uint8Array[] {
  const decoded = block && decodeBlock(block);
  return decoded?.txs.map((tx) => txIdOf(decoded.head.chainId, tx)) ?? [];
}

/** The receipt of a transaction begins with its id, and its lines name it as their cause. */
function cutOut(receipts: Uint8Array, ids: readonly Uint8Array[]): Cut {
  const all = Buffer.from(receipts.buffer, receipts.byteOffset, receipts.length);
  const kept: Uint8Array[] = [];
  let at = 0;
  const cuts = ids.map((id, i) => {
    const nextId = ids[i + 1];
    const end = nextId === undefined ? -1 : all.indexOf(nextId, at);
    const own = end < 0 ? all : all.subarray(0, end);
    const gaps: number[] = [];
    for (let found = own.indexOf(id, at); found >= 0; found = own.indexOf(id, at)) {
      kept.push(all.subarray(at, found));
      gaps.push(found - at);
      at = found + HASH_BYTES;
    }
    return gaps;
  });
  return { rest: Buffer.concat([...kept, all.subarray(at)]), cuts };
}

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

export class Bundle {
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
    return (this.#ids[place] ??= idsIn(this.#content.blocks[place]?.block));
  }

  /** A copy: what is kept of it must not hold the bundle. */
  part(place: number, name: keyof BlockParts): Uint8Array | undefined {
    if (name === 'receipts') return this.#receipts(place);
    const found = this.#content.blocks[place]?.[name];
    return found && new Uint8Array(found);
  }

  parts(): readonly BlockParts[] {
    return this.#content.blocks.map((block, i) => ({ receipts: this.#receipts(i), ...block }));
  }

  #receipts(place: number): Uint8Array {
    return putBack(
      present(this.#content.receipts[place], 'a block of the bundle'),
      this.txIds(place),
    );
  }
}

export const PART_NAMES = [
  'block',
  'header',
  'certificate',
  'committeeCertificate',
  'receipts',
] as const;

const same = (a?: Uint8Array, b?: Uint8Array): boolean =>
  a && b ? Buffer.compare(a, b) === 0 : a === b;

/** Compresses in another thread. It is read back, because the originals go for it. */
export async function packBundle(
  blocks: readonly BlockParts[],
): Promise<{ readonly packed: Uint8Array; readonly bundle: Bundle }> {
  const receipts = blocks.map((one) => cutOut(one.receipts, idsIn(one.block)));
  const plain = encode(bundleField, { blocks, receipts });
  const params = {
    [constants.BROTLI_PARAM_QUALITY]: QUALITY,
    [constants.BROTLI_PARAM_SIZE_HINT]: plain.length,
  };
  const packed = await promisify(brotliCompress)(plain, { params });
  const bundle = new Bundle(packed);
  const back = bundle.parts();
  const isWhole = blocks.every((one, i) =>
    PART_NAMES.every((name) => same(one[name], back[i]?.[name])),
  );
  assert(isWhole, 'a bundle gives back what went in');
  return { packed, bundle };
}
