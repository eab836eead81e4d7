// The one reader of whole files that users name. It counts what it reads, because a pipe or a
// device reports no size.
import { closeSync, fstatSync, openSync, readSync } from 'node:fs';
import { ProtocolError } from '../../core/src/errors.js';
import { MAX_NODE_FILE_BYTES } from '../../core/src/limits.js';

const CHUNK_BYTES = 64 * 1024;

/** Fills `chunk` unless the file ends first, and returns the part that was read. */
function readChunk(fd: number, chunk: Buffer): Buffer {
  let length = 0;
  while (length < chunk.length) {
    const count = readSync(fd, chunk, length, chunk.length - length, null);
    if (count === 0) break;
    length += count;
  }
  return chunk.subarray(0, length);
}

function readToEnd(fd: number, maxBytes: number): Buffer | undefined {
  const { size } = fstatSync(fd);
  if (size > maxBytes) return undefined;
  const chunks: Buffer[] = [];
  let total = 0;
  // One byte more than its size shows that a regular file has ended, so it is never copied.
  for (let wanted = size + 1; total <= maxBytes; wanted = CHUNK_BYTES) {
    const chunk = readChunk(fd, Buffer.allocUnsafeSlow(wanted));
    total += chunk.length;
    chunks.push(chunk);
    if (chunk.length < wanted && total <= maxBytes)
      return chunks.length === 1 ? chunk : Buffer.concat(chunks);
  }
  return undefined;
}

/**
 * Reads a path or an open descriptor. Throws the system's errors and TOO_LARGE; the caller adds the
 * path to the message.
 */
export function readBoundedFile(file: string | number, maxBytes = MAX_NODE_FILE_BYTES): Buffer {
  const fd = typeof file === 'number' ? file : openSync(file, 'r');
  try {
    const bytes = readToEnd(fd, maxBytes);
    if (bytes !== undefined) return bytes;
    throw new ProtocolError('TOO_LARGE', `file is larger than ${maxBytes} bytes`);
  } finally {
    if (fd !== file) closeSync(fd);
  }
}

/** Likewise as UTF-8, without the byte order mark that some editors put first. */
export const readTextFile = (file: string | number, maxBytes = MAX_NODE_FILE_BYTES): string =>
  new TextDecoder().decode(readBoundedFile(file, maxBytes));
