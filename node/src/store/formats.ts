// Opens a bundle of either format, and checks a new bundle before the originals go.
import { setImmediate as pause } from 'node:timers/promises';
import { assert } from '../../../core/src/assert.js';
import { decodeHeader } from '../../../core/src/header.js';
import { WholeBundle } from './bundle.js';
import { ColumnBundle, COLUMNS_MARK, packColumns } from './columns/bundle.js';
import { type BlockParts, type Bundle, FIRST_COMPACT_VERSION, PART_NAMES } from './parts.js';
import { unpackInSlices } from './reading.js';

export const openBundle = (packed: Uint8Array): Bundle =>
  packed[0] === COLUMNS_MARK ? new ColumnBundle(packed) : new WholeBundle(packed);

/** Whether the transactions of this header's block are in the short index (txIndex.ts). */
export const isCompact = (header: Uint8Array | undefined): boolean =>
  ((header && decodeHeader(header)?.version) ?? 0) >= FIRST_COMPACT_VERSION;

const isSame = (a?: Uint8Array, b?: Uint8Array): boolean =>
  a && b ? Buffer.compare(a, b) === 0 : a === b;

function readParts(bundle: Bundle, place: number): BlockParts {
  const block = bundle.part(place, 'block');
  return {
    block,
    header: block ? undefined : bundle.part(place, 'header'),
    certificate: bundle.part(place, 'certificate') as Uint8Array,
    committeeCertificate: bundle.part(place, 'committeeCertificate'),
    receipts: bundle.part(place, 'receipts'),
  };
}

export async function packBundle(
  blocks: readonly BlockParts[],
): Promise<{ readonly packed: Uint8Array; readonly bundle: Bundle }> {
  const packed = await packColumns(blocks);
  const bundle = openBundle(packed);
  for (const [place, parts] of blocks.entries()) {
    await unpackInSlices(bundle, { name: 'block', place });
    const back = readParts(bundle, place);
    const isWhole = PART_NAMES.every((name) => isSame(parts[name], back[name]));
    assert(isWhole, 'a bundle gives back what went in');
    await pause();
  }
  return { packed, bundle };
}
