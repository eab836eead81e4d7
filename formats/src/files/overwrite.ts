// A backup or a snapshot takes the place of an earlier one, and of nothing else: who is told to
// save grid.json may well type `busbar backup grid.json`.
import { closeSync, openSync, readSync, statSync } from 'node:fs';
import { ProtocolError } from '../../../core/src/errors.js';

/** In hex: gzip or the mark of an encrypted backup, and an array of MessagePack. */
const FIRST_BYTES = { backup: /^(1f8b|bbec)/, snapshot: /^(9|dc|dd)/, replay: /^(9|dc|dd)/ };

/** undefined: nothing is there to lose, or the write will say what is wrong. */
function firstBytesOf(file: string): string | undefined {
  try {
    if (!statSync(file).isFile()) return undefined;
    const [fd, first] = [openSync(file, 'r'), Buffer.alloc(2)];
    const count = readSync(fd, first);
    closeSync(fd);
    return count === 0 ? undefined : first.toString('hex');
  } catch {
    return undefined;
  }
}

/** Throws USAGE. */
export function checkReplaceable(file: string, kind: keyof typeof FIRST_BYTES): void {
  const first = firstBytesOf(file);
  if (first === undefined || FIRST_BYTES[kind].test(first)) return;
  const why = `is not a ${kind} and would be overwritten: name a new file, such as node.${kind}`;
  throw new ProtocolError('USAGE', `${file} ${why}`, { file });
}
