// Downloads the snapshot that a peer offers (consensus 8.2f), a piece at a time.
import { statfsSync } from 'node:fs';
import { open } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { encode } from '../../../core/src/codec/codec.js';
import { ProtocolError } from '../../../core/src/errors.js';
import type { PublicKey } from '../../../core/src/ids.js';
import { readMessage, snapshotAnswer, snapshotRequest } from '../net/wire.js';
import type { Links } from '../ports.js';

export interface Download {
  readonly file: string;
  readonly onPiece: (bytes: number, size: number) => void;
  readonly signal?: AbortSignal;
}

/** Between two requests while the peer makes its file. */
const AGAIN_MS = 200;
/** A large state takes a busy machine minutes. */
const MAKING_MS = 900_000;
/** A peer that is slower than this is given up. */
const MIN_BYTES_PER_MS = 10;
/** The file, the store that is made of it, and that store's logs and compactions. */
const SPACE_PER_BYTE = 4n;

export const locateDownload = (dataDir: string): string => join(dataDir, 'fetched-snapshot');

const refuse = (why: string, data = {}): ProtocolError =>
  new ProtocolError('PEER_REFUSED', why, data);

/** Whether another download from the same peer may succeed. */
export const isInterrupted = (error: unknown): boolean =>
  error instanceof ProtocolError && error.data.isInterrupted === true;

function checkSpace(file: string, size: bigint): void {
  const { bavail, bsize } = statfsSync(dirname(file), { bigint: true });
  if (bavail * bsize < SPACE_PER_BYTE * size)
    throw refuse(`the disk has too little free space for a snapshot of ${size} bytes`);
}

/** Returns the height that the peer has named. Throws PEER_REFUSED, and the errors of the disk. */
export async function downloadSnapshot(
  links: Pick<Links, 'request'>,
  peer: PublicKey,
  { file, onPiece, signal }: Download,
): Promise<bigint> {
  const startedMs = performance.now();
  const out = await open(file, 'w', 0o600);
  try {
    let done = 0;
    let first: { readonly height: bigint; readonly size: bigint } | undefined;
    while (first === undefined || done < first.size) {
      if (performance.now() - startedMs > MAKING_MS + done / MIN_BYTES_PER_MS)
        throw refuse('the peer did not finish its snapshot in time');
      const question = encode(snapshotRequest, { what: 'snapshot', from: BigInt(done) });
      const bytes = await links.request(peer, question).catch(({ message }: Error) => {
        throw refuse(message, { isInterrupted: true });
      });
      signal?.throwIfAborted();
      const answer = readMessage(snapshotAnswer, bytes);
      if (answer === undefined) throw refuse('the peer has no snapshot to offer');
      if (first !== undefined && answer.height !== first.height)
        throw refuse('the peer switched to a different snapshot during the download', {
          isInterrupted: true,
        });
      if (answer.height === 0n) {
        await sleep(AGAIN_MS);
        continue;
      }
      if (first === undefined) checkSpace(file, answer.size);
      first ??= { height: answer.height, size: answer.size };
      if (answer.piece.length === 0) throw refuse("the peer's snapshot is truncated");
      await out.writeFile(answer.piece);
      done += answer.piece.length;
      onPiece(done, Number(first.size));
    }
    return first.height;
  } finally {
    await out.close();
  }
}
