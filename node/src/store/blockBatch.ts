// What the store is given of a final block, and the records that hold it.
import { u32be } from '../../../core/src/bytes.js';
import type { Hash } from '../../../core/src/hash.js';
import { seal } from './envelope.js';
import { heightKey, keyIn, SPACE, type Space } from './keys.js';
import type { KvWrite } from './kv.js';

export interface BlockBatch {
  readonly height: bigint;
  readonly hash: Hash;
  readonly stateRoot: Hash;
  readonly blockBytes: Uint8Array;
  /** The commit certificate this node saw first (consensus 3a.2). */
  readonly certificateBytes: Uint8Array;
  readonly receiptsBytes: Uint8Array;
  /** Keys as the state names them (kind byte and key); absent value: deleted. */
  readonly stateWrites: readonly KvWrite[];
  /** From `sheets.prepare`. */
  readonly sheetWrites?: readonly KvWrite[];
  /** In the order of the block. */
  readonly txIds: readonly Uint8Array[];
  /** Free-form: account journals and the like. */
  readonly indexWrites: readonly KvWrite[];
  /** The block is durable only after `flush` or the next other write (deferred.ts). */
  readonly isDeferred?: boolean;
}

export const sealWithin = (space: Space, height: bigint, writes: readonly KvWrite[]): KvWrite[] =>
  writes.map(({ key, value }) =>
    value === undefined ? { key: keyIn(space, key) } : seal(keyIn(space, key), height, value),
  );

export const sealHeightOfHash = ({ hash, height }: Pick<BlockBatch, 'hash' | 'height'>): KvWrite =>
  seal(keyIn(SPACE.heightOfHash, hash), height, new Uint8Array(0));

/** The long record of a transaction, for rules before version 6. */
export const sealLocation = (id: Uint8Array, height: bigint, index: number): KvWrite =>
  seal(keyIn(SPACE.locationOfTx, id), height, u32be(index));

/** All records of a batch but those of sheets and of the transaction index. */
export function sealBlock(batch: BlockBatch): readonly KvWrite[] {
  const { height } = batch;
  return [
    seal(heightKey(SPACE.block, height), height, batch.blockBytes),
    seal(heightKey(SPACE.certificate, height), height, batch.certificateBytes),
    seal(heightKey(SPACE.receipts, height), height, batch.receiptsBytes),
    sealHeightOfHash(batch),
    ...sealWithin(SPACE.state, height, batch.stateWrites),
    ...sealWithin(SPACE.index, height, batch.indexWrites),
  ];
}
