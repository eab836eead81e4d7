// Writes a snapshot of the newest block out of a store, also while its node makes more of them: the
// state is read as it was when the reading began, a part at a time, with pauses in which consensus
// goes on.
import { type FileHandle, open, rename, rm } from 'node:fs/promises';
import { dirname } from 'node:path';
import { decodeBlock } from '../../../core/src/block.js';
import { equalBytes, u32be } from '../../../core/src/bytes.js';
import { decode } from '../../../core/src/codec/codec.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { type Hash, sha256 } from '../../../core/src/hash.js';
import { MAX_LEAF_BYTES } from '../../../core/src/limits.js';
import type { SheetLeaf } from '../../../core/src/sheets.js';
import { beaconListRoot } from '../../../core/src/validators.js';
import { BEFORE } from '../../../state/src/changes/setTables.js';
import { NETWORK, type Network } from '../../../state/src/schema.js';
import { LAYOUT } from '../../../state/src/sheets/tables.js';
import { foldParts, type PartRoot, partRoot } from '../../../state/src/tree/parts.js';
import type { Table } from '../../../state/src/table.js';
import { syncDirectory } from '../../../platform/src/directory.js';
import type { PinnedSheets, SheetPiece } from '../store/pinnedSheets.js';
import type { BlockStore } from '../store/store.js';
import {
  compareSerials,
  computeRoot,
  encodeHead,
  encodePart,
  findSheets,
  PART_BYTES,
  type SnapshotHead,
  type SnapshotLeaf,
} from './form.js';
import { HEAP_BITS, SortedLeaves } from './sorted.js';
import { readSteadily, type StoredPair } from './steady.js';

export interface Saved {
  readonly height: bigint;
  readonly hash: Hash;
  readonly bytes: number;
}

const damaged = (why: string): ProtocolError => new ProtocolError('STORE_DAMAGED', why);

/** Throws NOT_READY before block 1, STORE_DAMAGED, STORE_WRITE. */
export async function saveSnapshot(store: BlockStore, file: string): Promise<Saved> {
  const [beside, heaps] = [`${file}.part`, `${file}.leaves`];
  try {
    const sorted = await SortedLeaves.begin(heaps);
    try {
      const saved = await writeWhole(beside, (out) =>
        store.sheets.pin((pinned) => write({ store, sorted, pinned }, out)),
      );
      // The name is there once the whole file is on the disk.
      await rename(beside, file);
      syncDirectory(dirname(file));
      return saved;
    } finally {
      await sorted.close();
    }
  } catch (cause) {
    await rm(beside, { force: true }).catch(() => undefined);
    if (cause instanceof ProtocolError) throw cause;
    const { code = String(cause) } = cause as NodeJS.ErrnoException;
    throw new ProtocolError('STORE_WRITE', `${file}: cannot write file (${code})`, { file });
  }
}

/** For its owner alone: it tells what homes do. */
async function writeWhole<T>(file: string, fill: (out: FileHandle) => Promise<T>): Promise<T> {
  const out = await open(file, 'w', 0o600);
  try {
    const made = await fill(out);
    await out.sync();
    return made;
  } finally {
    await out.close();
  }
}

interface Sources {
  readonly store: BlockStore;
  readonly sorted: SortedLeaves;
  /** Pinned in the same turn of the event loop in which the reading of the leaves begins. */
  readonly pinned: PinnedSheets;
}

async function write({ store, sorted, pinned }: Sources, out: FileHandle): Promise<Saved> {
  const found: Found = {};
  const sheets: SheetLeaf[] = [];
  const tip = await readSteadily(store, async (page) => {
    const leaves = page.map(leafOf);
    found.network ??= leafIn(leaves, NETWORK);
    found.before ??= leafIn(leaves, BEFORE);
    found.layout ??= leafIn(leaves, LAYOUT);
    sheets.push(...findSheets(leaves));
    await sorted.add(leaves);
  });
  await sorted.flush();
  const parts = await writeParts(sorted, out);
  const sheetBytes =
    found.layout && BigInt(await writeSheets(pinned.readPieces(sheets.sort(compareSerials)), out));
  if (!equalBytes(computeRoot({ parts, sheetBytes }), tip.stateRoot) || found.network === undefined)
    throw damaged('the stored state does not match its block');
  const { validators } = found.before ?? found.network;
  const head = encodeHead({ ...signedBlock(store, tip.height, validators), parts, sheetBytes });
  await out.writeFile(head);
  await out.writeFile(u32be(head.length));
  const bytes = parts.reduce((sum, part) => sum + part.bytes, head.length + 4);
  return { height: tip.height, hash: tip.hash, bytes: bytes + Number(sheetBytes ?? 0n) };
}

/** Pages that are checked and written before the node does something else: some 10 ms. */
const PIECES_AT_ONCE = 16;

/** Writes each piece behind its length, and returns the bytes written. */
async function writeSheets(pieces: AsyncIterable<SheetPiece>, out: FileHandle): Promise<number> {
  const waiting: Uint8Array[] = [];
  let written = 0;
  for await (const { bytes } of pieces) {
    waiting.push(u32be(bytes.length), bytes);
    written += 4 + bytes.length;
    if (waiting.length >= 2 * PIECES_AT_ONCE) await out.writeFile(Buffer.concat(waiting.splice(0)));
  }
  await out.writeFile(Buffer.concat(waiting));
  return written;
}

const leafOf = ({ key, value }: StoredPair): SnapshotLeaf => ({
  ...{ kind: key[0] as number, key: key.subarray(1), value },
});

/** Who has signed the block: those of the next one, unless the state names others. */
interface Found {
  network?: Network | undefined;
  before?: Pick<Network, 'validators'> | undefined;
  layout?: object | undefined;
}

function leafIn<V>(leaves: readonly SnapshotLeaf[], table: Table<'', V>): V | undefined {
  const leaf = leaves.find(({ kind }) => kind === table.kind);
  return leaf && decode(table.value, leaf.value, { maxBytes: MAX_LEAF_BYTES });
}

/** The fewest parts that are small enough on average. */
function bitsFor(bytes: number): number {
  let bits = 0;
  while (bits < HEAP_BITS && bytes > PART_BYTES * 2 ** bits) bits += 1;
  return bits;
}

async function writeParts(sorted: SortedLeaves, out: FileHandle): Promise<SnapshotHead['parts']> {
  const bits = bitsFor(sorted.bytes);
  const heaps = 2 ** (HEAP_BITS - bits);
  const parts: SnapshotHead['parts'][number][] = [];
  for (let part = 0; part < 2 ** bits; part++) {
    const [leaves, roots]: [SnapshotLeaf[], PartRoot[]] = [[], []];
    // A whole part has thousands of leaves to hash. Consensus runs while the next heap is read.
    for (let heap = part * heaps; heap < (part + 1) * heaps; heap++) {
      const own = await sorted.heaps(heap, heap + 1);
      const updates = own.map(({ path, value }) => ({
        path,
        value: { bytes: value, hash: sha256(value) },
      }));
      roots.push(partRoot(updates, HEAP_BITS));
      for (const leaf of own) leaves.push(leaf);
    }
    const bytes = encodePart(leaves);
    parts.push({ hash: foldParts(roots), isLeaf: leaves.length <= 1, bytes: bytes.length });
    await out.writeFile(bytes);
  }
  return parts;
}

/** Block, certificate and receipts of a height, and who has signed it. */
function signedBlock(
  store: BlockStore,
  height: bigint,
  validators: Network['validators'],
): Omit<SnapshotHead, 'parts'> {
  const block = store.block(height);
  const certificate = store.certificate(height);
  const receipts = store.receipts(height);
  if (!block || !certificate || !receipts || decodeBlock(block) === undefined)
    throw damaged('the newest block is unreadable');
  const set = validators.map(({ id, publicKey }) => ({ id, publicKey }));
  return { block, certificate, receipts, set, beaconListRoot: beaconListRoot(validators) };
}
