// Finds the recovery copies on a running node and its peers, opens them with the recovery code, and
// fetches the pieces of one.
import { inflateRawSync } from 'node:zlib';
import { fromHex, toHex } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import type { PieceFolder } from '../../../node/src/registerCopy/files.js';
import { listErasurePrefixes, readManifest } from '../../../node/src/registerCopy/format.js';
import { type RecoveryKeys, unseal } from '../../../node/src/registerCopy/sealing.js';
import type { RpcClient } from '../../../rpc/src/client/typedClient.js';
import { COPY_FORMAT, type CopySummary, compareProgress } from './contents.js';

export interface FoundCopy {
  readonly id: string;
  readonly madeMs: number;
  readonly summary: CopySummary;
  readonly pieces: readonly string[];
  /** The first digits of the marks of the members who were erased before it was made. */
  readonly erasures: readonly string[];
  /** The public keys of the machines that have it. */
  readonly holders: readonly string[];
}

/** The node has checked that the piece matches its name. */
async function findPiece(client: RpcClient, holders: readonly string[], name: string) {
  for (const holder of holders) {
    try {
      return fromHex((await client.call('node_registerCopyPiece', { holder, name })).piece);
    } catch (error) {
      if (!(error instanceof ProtocolError) || error.code === 'RPC_UNREACHABLE') throw error;
    }
  }
  return undefined;
}

export function openPiece(piece: Uint8Array, keys: RecoveryKeys): Buffer | undefined {
  const packed = unseal(piece, keys);
  return packed && inflateRawSync(packed);
}

/** Returns those that the code opens, newest first. Throws NOT_FOUND, NOT_ALLOWED, FILE_FORMAT. */
export async function findCopies(client: RpcClient, keys: RecoveryKeys): Promise<FoundCopy[]> {
  const { copies } = await client.call('node_registerCopies', {});
  const found: FoundCopy[] = [];
  let unopened = 0;
  for (const id of new Set(copies.map((copy) => copy.id))) {
    const holders = copies.filter((copy) => copy.id === id).map(({ holder }) => holder);
    const manifest = readManifest(await findPiece(client, holders, id));
    const pieces = manifest?.pieces.map(({ name }) => toHex(name)) ?? [];
    const last = pieces.at(-1);
    const sealed = last === undefined ? undefined : await findPiece(client, holders, last);
    if (manifest === undefined || sealed === undefined) continue;
    const text = openPiece(sealed, keys)?.toString();
    if (text === undefined) {
      unopened++;
      continue;
    }
    const summary = readSummary(text);
    const [madeMs, erasures] = [Number(manifest.madeMs), listErasurePrefixes(manifest)];
    if (summary !== undefined) found.push({ id, madeMs, summary, pieces, erasures, holders });
  }
  if (found.length === 0) throw unopened > 0 ? refuseCode() : refuseNoCopy();
  return found.sort(
    (a, b) => compareProgress(b.summary.progress, a.summary.progress) || b.madeMs - a.madeMs,
  );
}

/** Undefined if a faulty holder has put another piece last. */
function readSummary(text: string): CopySummary | undefined {
  if (!text.startsWith('{"format":')) return undefined;
  const summary = JSON.parse(text) as CopySummary;
  if (summary.format <= COPY_FORMAT) return summary;
  throw new ProtocolError('FILE_FORMAT', 'a newer release made this copy: update Busbar first');
}

const refuseCode = (): ProtocolError =>
  new ProtocolError(
    'NOT_ALLOWED',
    'this recovery code opens none of the copies: it has been replaced by a newer code, or ' +
      'belongs to another community',
  );

const refuseNoCopy = (): ProtocolError =>
  new ProtocolError(
    'NOT_FOUND',
    "neither this machine nor a connected one has a copy of the register: have the neighbours' " +
      'machines switched on and try again, or restore a backup (docs/operators/restore.md)',
  );

/** Fetches what `folder` lacks. The pieces stay encrypted. Throws NOT_FOUND. */
export async function fetchPieces(
  client: RpcClient,
  copy: FoundCopy,
  { folder, onProgress }: { folder: PieceFolder; onProgress?: (done: number) => void },
): Promise<void> {
  for (const [i, name] of copy.pieces.entries()) {
    onProgress?.(i);
    if ((await folder.find(name)) !== undefined) continue;
    const piece = await findPiece(client, copy.holders, name);
    if (piece === undefined)
      throw new ProtocolError(
        'NOT_FOUND',
        'a piece of the copy is no longer available: run the command again, or name another ' +
          'copy with --copy',
      );
    await folder.add(piece);
  }
}
