// Leaves of the chain itself: its validators, markets and headers, what boundary steps were taken,
// and which transactions it has had.
import { bin, bool, list, record, u32, u64, type ValueOf } from '../../../core/src/codec/codec.js';
import { label } from '../../../core/src/codec/text.js';
import { account, chainMs, hash, market, period, publicKey } from '../../../core/src/fields.js';
import { HASH_BYTES } from '../../../core/src/hash.js';
import { MAX_TXS_PER_BLOCK } from '../../../core/src/limits.js';
import { marketField } from '../../../core/src/markets.js';
import { keyIs, keyWith, single, table } from '../table.js';

/** What runs out is grouped by the 15 minutes in which it ends. */
export const EXPIRE_EVERY_MS = 900_000n;

const cursor = record('cursor', {
  timeMs: chainMs,
  market,
  period,
  step: u32,
  part: u32,
  /** The step has more parts to come. */
  unfinished: bool,
});
export type CursorRecord = ValueOf<typeof cursor>;
export const CURSOR = single(
  { kind: 4, broughtBy: 1, visibility: 'public' },
  'cursor',
  cursor,
  'The last boundary step that was executed.',
);

const history = record('history', { count: u64, peaks: list(hash, 64) });
export const HISTORY = single(
  { kind: 5, broughtBy: 1, visibility: 'public' },
  'history',
  history,
  'The peaks of the Merkle tree over the header hashes 1..h-1.',
);

export const validatorField = record('validator', {
  id: account,
  publicKey,
  beaconKey: bin({ maxLength: 48 }),
  name: label(64),
  organisation: label(64),
  creditOf: account,
});
export type ValidatorRecord = ValueOf<typeof validatorField>;
const network = record('network', {
  centres: list(record('centre', { publicKey, name: label(64) }), 64),
  validators: list(validatorField, 1000),
});
export type Network = ValueOf<typeof network>;
export const NETWORK = single(
  { kind: 6, broughtBy: 1, visibility: 'public' },
  'network',
  network,
  'The centres in their order, and the validators ordered by id.',
);

export const MARKETS = table({
  kind: 8,
  broughtBy: 1,
  visibility: 'public',
  name: 'market',
  key: keyIs(market),
  value: marketField,
  about: 'key: market id. Mechanism, period, offsets, parameters.',
});

/** 14 was one leaf for each id. */
export const REPLAY = table({
  kind: 85,
  broughtBy: 1,
  visibility: 'public',
  name: 'transaction ids',
  key: keyWith({ height: u64 }, { lastMs: chainMs }),
  value: record('ids of a block', {
    /** End of the last of their windows. */
    lastMs: chainMs,
    /** In the order of the block, one after the other. */
    ids: bin({ maxLength: HASH_BYTES * MAX_TXS_PER_BLOCK }),
  }),
  group: (k) => (k.lastMs / EXPIRE_EVERY_MS).toString(),
  members: ({ ids }) => ids,
  about: "key: height. The ids of a block's transactions, until all of them have expired.",
});
