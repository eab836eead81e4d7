// Kinds 108 to 111 of the state: turns that a centre has missed, and centres for which others stand
// in (consensus 3.8); who has signed twice, and who had a vote before (consensus 6.2). Kind
// 107: centres whose role was handed over (consensus 8.5o).
import { oneOf, optional, record, u32, u64, type ValueOf } from '../../../core/src/codec/codec.js';
import { account, chainMs, publicKey } from '../../../core/src/fields.js';
import { keyIs, single, table } from '../table.js';

const missedField = record('missed turns', {
  centre: publicKey,
  /** In a row. */
  heights: u32,
});

/** There while the first centre misses turns. */
export const MISSED = single(
  { kind: 108, broughtBy: 5, visibility: 'public' },
  'missed turns',
  missedField,
  'The centre that should have proposed first, and the number of consecutive heights it missed.',
);

export const STOOD_IN = table({
  kind: 109,
  broughtBy: 5,
  visibility: 'public',
  key: keyIs(publicKey),
  value: record('centre that others stand in for', {
    /** none: it is back. */
    cause: oneOf('none', 'silent', 'evidence'),
    /** Of the block that put it last, or took it back. */
    height: u64,
    /** When it last came back by itself; 0: never. */
    returnedMs: chainMs,
  }),
  about:
    "key: a centre's public key. Why and since when it proposes last, and when it last returned.",
});
export type StandIn = ValueOf<typeof STOOD_IN.value>;

export const OFFENCES = table({
  kind: 110,
  broughtBy: 5,
  visibility: 'public',
  key: keyIs(account),
  value: record('offences', {
    count: u32,
    /** Height at which the last of them was signed. */
    newest: u64,
    /** What was signed up to this height has been judged. */
    settled: u64,
  }),
  about:
    'key: account id. The number of heights at which the account was proved to have signed twice.',
});
export type Offences = ValueOf<typeof OFFENCES.value>;

export const SEATS = table({
  kind: 111,
  broughtBy: 5,
  visibility: 'public',
  key: keyIs(publicKey),
  value: record('seat', {
    /** Who answers for it: after a change of keys the new one. */
    account,
    /** First height with a vote. */
    from: u64,
    /** First one without; 0: it has one. */
    until: u64,
  }),
  about:
    'key: public key. The span in which the key validated, unless that is from genesis until now.',
});

export const FORMER_CENTRES = table({
  kind: 107,
  broughtBy: 7,
  visibility: 'public',
  key: keyIs(account),
  value: record('former centre', {
    successor: account,
    /** Of the block that approved the handover. */
    height: u64,
    timeMs: chainMs,
    /** The grid's key, if the handover replaced it. */
    gridKey: optional(publicKey),
  }),
  about: 'key: account id. To which account and when the validators gave the role of this centre.',
});

export const CENTRE_TABLES = [MISSED, STOOD_IN, OFFENCES, SEATS, FORMER_CENTRES] as const;
