// A small file that is written in place and synced before anything depends on it. Synchronous on
// purpose: these writes stand between a decision and a signature. What is in the file is decided
// by twoSlots.ts.
import {
  closeSync,
  existsSync,
  fdatasyncSync,
  fstatSync,
  openSync,
  readSync,
  writeSync,
} from 'node:fs';
import { dirname } from 'node:path';
import { syncDirectory } from '../../../platform/src/directory.js';
import { needsSync } from '../../../platform/src/scratch.js';

export interface Device {
  /** Up to `length` bytes from `offset`; fewer at the end of the file. */
  read(offset: number, length: number): Uint8Array;
  write(offset: number, bytes: Uint8Array): void;
  /** Returns when everything written before is on the disk. */
  sync(): void;
  close(): void;
}

function readFully(fd: number, out: Uint8Array, offset: number): number {
  let at = 0;
  while (at < out.length) {
    const count = readSync(fd, out, at, out.length - at, offset + at);
    if (count === 0) break;
    at += count;
  }
  return at;
}

function writeFully(fd: number, bytes: Uint8Array, offset: number): void {
  for (let at = 0; at < bytes.length;)
    at += writeSync(fd, bytes, at, bytes.length - at, offset + at);
}

/** Opens the file, or creates it (mode 0600). Its name is on the disk when it returns. */
export function openFileDevice(path: string): Device {
  const fd = openSync(path, existsSync(path) ? 'r+' : 'wx+', 0o600);
  // Also for a file that is there: the process that made it may have died before it came to this.
  syncDirectory(dirname(path));
  return {
    read(offset, length) {
      const size = Math.max(0, Math.min(length, fstatSync(fd).size - offset));
      const out = new Uint8Array(size);
      return out.subarray(0, readFully(fd, out, offset));
    },
    write: (offset, bytes) => writeFully(fd, bytes, offset),
    // Data and size; the times of the file do not matter.
    sync: needsSync(path) ? () => fdatasyncSync(fd) : () => undefined,
    close: () => closeSync(fd),
  };
}
