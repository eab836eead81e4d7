// The key space of the store: one leading byte per kind of record. A new kind takes a new byte;
// bytes are never reused.
import { assert } from '../../../core/src/assert.js';
import { u64be } from '../../../core/src/bytes.js';
import type { KvRange } from './kv.js';
import { sha256 } from '../../../core/src/hash.js';

export const SPACE = {
  tip: 0x00,
  block: 0x01,
  certificate: 0x02,
  receipts: 0x03,
  committeeCertificate: 0x04,
  heightOfHash: 0x05,
  locationOfTx: 0x06,
  state: 0x07,
  index: 0x08,
  journal: 0x09,
  whole: 0x0a,
  /** Of blocks whose rest is gone (prune.ts). */
  header: 0x0b,
  pruned: 0x0c,
  /** Old blocks, by the first height of each bundle (archive.ts). */
  bundle: 0x0d,
  shortLocation: 0x0e,
  archived: 0x0f,
  // Stores of releases up to 0.10.0 can have a record in 0x10, which nothing reads.
  /** Keys of the leaves that a block wrote (changes.ts). */
  changes: 0x11,
  /** Rows of the layout `sheets` (sheets.ts). */
  sheetPage: 0x20,
  sheetIndex: 0x21,
  rowLog: 0x22,
  sheetRemoved: 0x23,
  /** The short index of transactions (txIndex.ts). */
  txNote: 0x18,
  txPage: 0x19,
  txRuns: 0x1a,
  /** Below these heights the archive has dropped receipts (retention.ts). */
  eventsFrom: 0x1b,
  billsFrom: 0x1c,
  /** Why accepted transactions were given up (refusals.ts). */
  refusal: 0x30,
  /** How far the blocks below the base are stored (earlier.ts). */
  earlier: 0x48,
  /** Present if the first of them came without receipts (retention.ts). */
  copied: 0x49,
  /** The bill index (billRecords.ts). */
  billSegment: 0x40,
  billPlaces: 0x41,
  billTrades: 0x42,
  billExcerpt: 0x43,
  billAccountNumber: 0x44,
  billAccount: 0x45,
  billTrimmed: 0x46,
  /** What outlasts expired blocks: by account, and by place (lastTotals.ts). */
  lastTotals: 0x50,
  lastProof: 0x51,
  /** Since when the state lacks an account; when the files were last rewritten (scrubber.ts). */
  goneAccount: 0x52,
  scrubbed: 0x53,
} as const;
export type Space = (typeof SPACE)[keyof typeof SPACE];

/** First byte of the keys in the index; never reused either. */
export const INDEX = {
  validators: 0x01,
  forgotten: 0x02,
  history: 0x03,
  totals: 0x04,
  peaks: 0x05,
  totalBlocks: 0x08,
} as const;

export function keyIn(space: Space, rest: Uint8Array = new Uint8Array(0)): Uint8Array {
  const key = new Uint8Array(1 + rest.length);
  key[0] = space;
  key.set(rest, 1);
  return key;
}

export const heightKey = (space: Space, height: bigint): Uint8Array => keyIn(space, u64be(height));

/** For the last spaces, whose keys would end a table and so stay in LevelDB's manifest. */
export const createHashedKey = (space: Space, account: Uint8Array): Uint8Array =>
  keyIn(space, sha256(account));

export const restOf = (key: Uint8Array): Uint8Array => key.subarray(1);

export function heightOfKey(key: Uint8Array): bigint {
  assert(key.length === 9, 'a key by height has nine bytes');
  return new DataView(key.buffer, key.byteOffset).getBigUint64(1);
}

/** The smallest key above all that begin with `prefix`. */
function after(prefix: Uint8Array): Uint8Array {
  const out = prefix.slice();
  for (let i = out.length - 1; i >= 0; i--) {
    if (out[i] === 0xff) continue;
    out[i] = (out[i] as number) + 1;
    return out.subarray(0, i + 1);
  }
  return new Uint8Array(64).fill(0xff);
}

/** Everything that begins with `prefix` in a space. */
export function rangeOf(space: Space, prefix?: Uint8Array): KvRange {
  const from = keyIn(space, prefix);
  return { from, to: after(from) };
}
