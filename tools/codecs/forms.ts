// The short forms of MessagePack, which are the only ones that generated codecs handle.
import { encodeWire } from '../../core/src/codec/codec.js';

export const MAX_BIN_BYTES = 255;
export const MAX_TEXT_LENGTH = 31;
export const MAX_LIST_LENGTH = 15;
/** Writers also have the next form of a list, for the batches of a divided step. */
export const MAX_WRITTEN_LIST_LENGTH = 512;

/** The bytes before the fields of a record. */
export function encodeRecordHead(fields: number): number[] {
  const bytes = encodeWire(new Array<null>(fields).fill(null));
  return [...bytes.subarray(0, bytes.length - fields)];
}
