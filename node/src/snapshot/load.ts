// Begins a store with a snapshot (consensus 8.2): the leaves part by part, each after it was
// checked, and at last the block, with what a node keeps beside those that it makes itself. A store
// without that block is of no use, and thrown away (folder.ts).
import { concatBytes } from '../../../core/src/bytes.js';
import type { Hash } from '../../../core/src/hash.js';
import { decodeTx } from '../../../core/src/tx.js';
import { present } from '../../../core/src/assert.js';
import type { Genesis } from '../../../state/src/genesis/genesis.js';
import { chainOf } from '../../../state/src/genesis/start.js';
import { restoreState } from '../../../state/src/restore.js';
import { GRID_DATA } from '../../../state/src/markets/reputation/tables.js';
import { HISTORY } from '../../../state/src/schema.js';
import { termsIn } from '../../../state/src/versions/versions.js';
import { World } from '../../../state/src/world.js';
import { notesFrom } from '../query/forgotten.js';
import { peaksIn } from '../query/history.js';
import type { SheetPiece } from '../store/pinnedSheets.js';
import { sealPiece } from '../store/sheets.js';
import type { BlockStore } from '../store/store.js';
import { TotalLines } from '../query/totalLines.js';
import type { SnapshotLeaf } from './form.js';
import { type Base, type SignedBlock, SnapshotReader } from './read.js';

export interface LoadOptions {
  readonly genesis: Genesis;
  /** Throws where the header is not to be believed. */
  readonly believe: (signed: SignedBlock) => void;
  readonly onPart?: (part: number, parts: number) => void;
}

export interface Loaded {
  readonly height: bigint;
  readonly hash: Hash;
  readonly stateRoot: Hash;
}

/** What is read of the state here; the rest goes to the disk as it is. */
const READ: ReadonlySet<number> = new Set([HISTORY.kind, GRID_DATA.kind]);

/** So many bytes of sheets are one write, and count as one part of the progress. */
const BATCH_BYTES = 1024 * 1024;

function* batchPieces(pieces: Iterable<SheetPiece>): Generator<readonly SheetPiece[]> {
  const batch: SheetPiece[] = [];
  let bytes = 0;
  for (const piece of pieces) {
    batch.push(piece);
    bytes += piece.bytes.length;
    if (bytes < BATCH_BYTES) continue;
    yield batch.splice(0);
    bytes = 0;
  }
  if (batch.length > 0) yield batch;
}

/** Throws NOT_FOUND, FILE_FORMAT, BAD_PROOF with what was altered, and what `believe` throws. */
export async function loadSnapshot(
  file: string,
  store: BlockStore,
  { genesis, believe, onPart }: LoadOptions,
): Promise<Loaded> {
  const reader = new SnapshotReader(file);
  try {
    const base = reader.base(believe);
    const { height } = base.block.head;
    const read: SnapshotLeaf[] = [];
    let part = 0;
    const parts =
      base.head.parts.length + Math.ceil(Number(base.head.sheetBytes ?? 0n) / BATCH_BYTES);
    for (const leaves of reader.parts(base)) {
      read.push(...leaves.filter(({ kind }) => READ.has(kind)));
      const writes = leaves.map(({ kind, key, value }) => ({
        key: concatBytes(Uint8Array.of(kind), key),
        value,
      }));
      await store.beginState(height, writes);
      onPart?.(++part, parts);
    }
    for (const pieces of batchPieces(reader.readSheets(base))) {
      await store.beginSheets(pieces.map((piece) => sealPiece(piece, height)));
      if (part < parts - 1) onPart?.(++part, parts);
    }
    if (part < parts) onPart?.(parts, parts);
    return await begin(store, genesis, { ...base, read });
  } finally {
    reader.close();
  }
}

/** The first block of the store. */
async function begin(
  store: BlockStore,
  genesis: Genesis,
  { head, block, receipts, read }: Base & { readonly read: readonly SnapshotLeaf[] },
): Promise<Loaded> {
  const { height, stateRoot, time } = block.head;
  const restored = present(restoreState(read), 'leaves of a version that is known');
  const world = new World(restored.base);
  await store.commitBlock({
    ...{ height, hash: block.hash, stateRoot, stateWrites: [] },
    blockBytes: head.block,
    certificateBytes: head.certificate,
    receiptsBytes: head.receipts,
    txIds: block.txs.flatMap((bytes) => decodeTx(genesis.chainId, bytes)?.id ?? []),
    indexWrites: [
      ...peaksIn(world),
      ...notesFrom(world, termsIn(world, chainOf(genesis)), { sinceMs: genesis.time, nowMs: time }),
      ...new TotalLines(store).notesOf(block.head, receipts),
    ],
  });
  return { height, hash: block.hash, stateRoot };
}
