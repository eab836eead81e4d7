// Kinds 98 and 99 of the state: what was proposed and who has voted on it (consensus 8.5), and the
// upgrade that is to come.
import {
  bin,
  bool,
  list,
  oneOf,
  record,
  str,
  u32,
  u64,
  type ValueOf,
} from '../../../core/src/codec/codec.js';
import type { ChainMs } from '../../../core/src/amount.js';
import { account, chainMs, hash } from '../../../core/src/fields.js';
import { CHANGE_OPEN_MS, MAX_TX_BYTES, MAX_VALIDATORS } from '../../../core/src/limits.js';
import { leastNoticeField } from '../../../core/src/leastNotice.js';
import { allTermsField, MARKET_TERMS_LEAF } from '../../../core/src/marketTerms.js';
import { type KeyOf, keyWith, single, table } from '../table.js';

/** Changes are forgotten by the 15 minutes in which their time is over. */
const ENDS_EVERY_MS = 900_000n;

/** When a change lapses if it is not decided, and is forgotten if it is. */
export const endOf = ({ proposedMs }: { readonly proposedMs: ChainMs }): ChainMs =>
  (proposedMs + CHANGE_OPEN_MS) as ChainMs;

export const CHANGES = table({
  kind: 98,
  broughtBy: 5,
  visibility: 'public',
  key: keyWith({ id: hash }, { proposedMs: chainMs }),
  value: record('change', {
    /** Kind of the transaction that proposed it, and its body. */
    kind: str(32),
    body: bin({ maxLength: MAX_TX_BYTES }),
    proposer: account,
    proposedMs: chainMs,
    /** Of validators, in the order in which they came. */
    votes: list(record('vote on a change', { validator: account, yes: bool }), MAX_VALIDATORS),
    status: oneOf('open', 'accepted', 'refused', 'called off', 'withdrawn'),
    /** Of the block that decided it; 0: none has. */
    height: u64,
  }),
  group: (key) => (endOf(key) / ENDS_EVERY_MS).toString(),
  about: 'key: transaction id. An open or decided governance proposal.',
});
export type Change = ValueOf<typeof CHANGES.value>;
export type ChangeKey = KeyOf<typeof CHANGES>;

export const PLANNED = single(
  { kind: 99, broughtBy: 5, visibility: 'public' },
  'planned upgrade',
  record('planned upgrade', { version: u32, height: u64 }),
  'The last rules upgrade that the validators approved by transactions.',
);

export const MARKET_TERMS = single(
  { kind: MARKET_TERMS_LEAF.kind, broughtBy: 5, visibility: 'public' },
  'terms of markets',
  allTermsField,
  'Changed market parameters and when they take effect; absent if none have changed.',
);

export const LEAST_NOTICE = single(
  { kind: 220, broughtBy: 9, visibility: 'public' },
  'least notice',
  leastNoticeField,
  'The least notice for parameters that can cost households money; absent: as in the genesis file.',
);

export const CHANGE_TABLES = [CHANGES, PLANNED, MARKET_TERMS, LEAST_NOTICE] as const;
