// Damages a file as a failing disk does.
import { execFileSync } from 'node:child_process';
import { statSync } from 'node:fs';

const FLIP = `
  const { openSync, readSync, writeSync } = require('node:fs');
  const [path, at, bit] = process.argv.slice(1);
  const [file, byte] = [openSync(path, 'r+'), Buffer.alloc(1)];
  readSync(file, byte, 0, 1, Number(at));
  byte[0] ^= 1 << Number(bit);
  writeSync(file, byte, 0, 1, Number(at));`;

/**
 * The file's time stays as it is. Another process does the writing, because closing the
 * register's file would drop this one's locks.
 */
export function flipBit(path: string, at: number, bit = 0): void {
  const { mtimeNs } = statSync(path, { bigint: true });
  execFileSync(process.execPath, ['-e', FLIP, path, `${at}`, `${bit}`]);
  const time = `@${mtimeNs / 1_000_000_000n}.${`${mtimeNs % 1_000_000_000n}`.padStart(9, '0')}`;
  execFileSync('touch', ['-c', '-d', time, path]);
}
