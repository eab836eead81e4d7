// The record of the newest block. Every version reads it first, so its tag keeps a program out of a
// store that it would misread. Earlier releases wrote "tip/1" until they had an archive.
import {
  bin,
  encode,
  oneOf,
  record,
  tryDecode,
  u64,
  type ValueOf,
} from '../../../core/src/codec/codec.js';
import { ProtocolError } from '../../../core/src/errors.js';
import type { Hash } from '../../../core/src/hash.js';
import { readSealed, seal } from './envelope.js';
import { keyIn, SPACE } from './keys.js';
import type { Kv, KvWrite } from './kv.js';

const tipField = record('tip', {
  tag: oneOf('tip/1', 'tip/2'),
  height: u64,
  hash: bin<Hash>({ length: 32 }),
  stateRoot: bin<Hash>({ length: 32 }),
  /** Height of the first block here: 0 or 1, or that of an imported snapshot. */
  base: u64,
});
export type Tip = Omit<ValueOf<typeof tipField>, 'tag'>;

/** undefined in an empty store. Throws STORE_DAMAGED. */
export function readTip(kv: Kv): Tip | undefined {
  const opened = readSealed(kv, keyIn(SPACE.tip));
  if (opened === undefined) return undefined;
  const read = tryDecode(tipField, opened.payload, { maxBytes: 128 });
  if (read === undefined)
    throw new ProtocolError('STORE_DAMAGED', 'the record of the newest block is unreadable');
  const { tag: _, ...tip } = read;
  return tip;
}

export const tipWrite = (tip: Tip): KvWrite =>
  seal(keyIn(SPACE.tip), tip.height, encode(tipField, { tag: 'tip/2', ...tip }));
