// Recognises a file that continues another, of which only the length and the hash are kept.
import { createHash } from 'node:crypto';

const LINE_BREAKS = [0x0a, 0x0d];

/** The SHA-256 of the file's first bytes for each length, in one pass. */
export function hashStarts(bytes: Uint8Array, lengths: readonly number[]): Map<number, Buffer> {
  const [hash, hashes] = [createHash('sha256'), new Map<number, Buffer>()];
  let done = 0;
  for (const length of [...new Set(lengths)].sort((a, b) => a - b)) {
    hashes.set(length, hash.update(bytes.subarray(done, length)).copy().digest());
    done = length;
  }
  return hashes;
}

/** Whether a cut at this length would leave a part of a row. */
export const splitsRow = (bytes: Uint8Array, length: number): boolean =>
  !bytes.subarray(length - 1, length + 1).some((byte) => LINE_BREAKS.includes(byte));
