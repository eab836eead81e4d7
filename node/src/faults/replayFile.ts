// The file of `busbar parked export`: a snapshot (consensus 8.2), then a JSON trailer with the
// genesis file, the trailer's length (u32) and a magic string. It replays without any other file.
import { closeSync, fstatSync, openSync, readSync } from 'node:fs';
import { z } from 'zod';
import { keyText, u32be } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import type { Genesis } from '../../../state/src/genesis/genesis.js';
import { chainOf } from '../../../state/src/genesis/start.js';
import { Restoring } from '../../../state/src/restore.js';
import type { PageSource } from '../../../state/src/sheets/sheet.js';
import { parentOf, type StateAt } from '../../../state/src/transition.js';
import { chainIn } from '../../../state/src/versions/versions.js';
import { World } from '../../../state/src/world.js';
import { SnapshotReader } from '../snapshot/read.js';
import type { SheetPiece } from '../store/pinnedSheets.js';
import { StoredPages } from '../store/sheetRecords.js';
import { sealPiece } from '../store/sheets.js';

const MAGIC = Buffer.from('busbar-replay/1');
const FOOTER_BYTES = 4 + MAGIC.length;

const trailerSchema = z.object({
  /** Text of the genesis file. */
  genesis: z.string(),
  /** The chain's clock at the export, chain ms: the time of the next block. */
  timeMs: z.string().regex(/^[0-9]{1,16}$/),
  /** Version of the program that wrote the file. */
  program: z.string().regex(/^[\w.+-]{1,64}$/),
});
export type Trailer = z.output<typeof trailerSchema>;

/** The bytes that turn a snapshot into a replay file when they are appended to it. */
export function encodeTrailer(trailer: Trailer): Uint8Array {
  const json = Buffer.from(JSON.stringify(trailer));
  return Buffer.concat([json, u32be(json.length), MAGIC]);
}

function findTrailer(fd: number): (Trailer & { readonly snapshotBytes: number }) | undefined {
  const readAt = (position: number, length: number): Buffer => {
    const bytes = Buffer.alloc(length);
    return bytes.subarray(0, readSync(fd, bytes, 0, length, position));
  };
  const end = fstatSync(fd).size - FOOTER_BYTES;
  const footer = end < 0 ? undefined : readAt(end, FOOTER_BYTES);
  if (footer === undefined || !footer.subarray(4).equals(MAGIC)) return undefined;
  const snapshotBytes = end - footer.readUInt32BE(0);
  if (snapshotBytes < 0) return undefined;
  const json = readAt(snapshotBytes, end - snapshotBytes).toString();
  return { ...trailerSchema.parse(JSON.parse(json)), snapshotBytes };
}

/** Throws NOT_FOUND, FILE_FORMAT. */
export function readTrailer(file: string): Trailer & { readonly snapshotBytes: number } {
  let fd: number | undefined;
  try {
    fd = openSync(file, 'r');
    const trailer = findTrailer(fd);
    if (trailer !== undefined) return trailer;
  } catch (cause) {
    const { code, syscall } = cause as NodeJS.ErrnoException;
    if (code === 'ENOENT') throw new ProtocolError('NOT_FOUND', `${file}: file not found`);
    if (syscall !== undefined)
      throw new ProtocolError('FILE_FORMAT', `${file}: cannot read file (${code})`);
  } finally {
    if (fd !== undefined) closeSync(fd);
  }
  const why = 'this is not a complete file from busbar parked export; export or copy it again';
  throw new ProtocolError('FILE_FORMAT', `${file}: ${why}`);
}

/** Keeps pages in their stored form, which is compressed, until a step reads them. */
function holdPages(pieces: Iterable<SheetPiece>): PageSource {
  const records = new Map<string, Uint8Array | undefined>();
  for (const piece of pieces) {
    const { key, value } = sealPiece(piece, 0n);
    records.set(keyText(key), value);
  }
  return new StoredPages({ get: (key) => records.get(keyText(key)) });
}

/**
 * Loads the state into memory and checks it against the header in the file. The header's signatures
 * are not checked: a replay stores nothing. Throws FILE_FORMAT, BAD_PROOF, WRONG_CHAIN,
 * UNKNOWN_VERSION.
 */
export function loadState(file: string, snapshotBytes: number, genesis: Genesis): StateAt {
  const tooNew = new ProtocolError(
    'UNKNOWN_VERSION',
    `${file}: the state uses a newer rules version than this program supports; install the ` +
      'newest busbar',
  );
  const reader = new SnapshotReader(file, snapshotBytes);
  try {
    const snapshot = reader.base(({ block }) => {
      if (Buffer.compare(block.head.chainId, genesis.chainId) !== 0)
        throw new ProtocolError(
          'WRONG_CHAIN',
          `${file}: its genesis file belongs to a different chain`,
        );
    });
    const restoring = new Restoring();
    for (const leaves of reader.parts(snapshot))
      for (const leaf of leaves) if (!restoring.add(leaf)) throw tooNew;
    const { base, tree } = restoring.finish();
    base.sheets.residency.source = holdPages(reader.readSheets(snapshot));
    const chain = chainIn(new World(base), chainOf(genesis));
    if (chain === undefined) throw tooNew;
    return { base, tree, chain, parent: parentOf(snapshot.block) };
  } finally {
    reader.close();
  }
}
