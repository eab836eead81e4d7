// Kinds 80-85 of the state: grants from pool:grants and points on offer (market-reputation 1.11).
import { keyText } from '../../../core/src/bytes.js';
import { optional, record, str, u64, type ValueOf } from '../../../core/src/codec/codec.js';
import { account, chainMs, hash, market, money, period } from '../../../core/src/fields.js';
import { keyIs, type KeyOf, keyOf, keyWith, single, table } from '../table.js';

const sumsField = record('grants of a cause', { paid: money, unpaid: money });
const grantedField = record('grants', {
  registration: sumsField,
  cleanKwh: sumsField,
  verification: sumsField,
  block: sumsField,
});
export type Granted = ValueOf<typeof grantedField>;
export type GrantCause = keyof Granted;
export const GRANTED = single(
  { kind: 80, broughtBy: 1 },
  'grants',
  grantedField,
  'By cause: what pool:grants has paid, and what was due and the pool did not cover.',
);
export const PACKED = table({
  kind: 81,
  broughtBy: 1,
  key: keyIs(account),
  value: record('blocks packed', { blocks: u64 }),
  about: 'key: proposer. Final blocks of it whose grant waits for the next settlement.',
});
export const VERIFIED = table({
  kind: 82,
  broughtBy: 1,
  key: keyOf({ market, period, biddingRound: u64, node: str(32) }),
  value: record('verified auction', { by: account }),
  group: (k) => `${k.market}/${k.period}`,
  about: 'key: market, period, bidding round, node. Who gave the first right result of an auction.',
});

export type TaskKey = KeyOf<typeof VERIFIED>;

export const POINT_OFFERS = table({
  kind: 83,
  broughtBy: 1,
  key: keyWith({ id: hash }, { seller: account }),
  value: record('points on offer', {
    seller: account,
    amount: money,
    /** SHA-256 of the text that says what legal money is asked for. */
    terms: hash,
    until: chainMs,
    /** Whoever took it last; its reservation may have ended. */
    taker: optional(account),
    /** Chain ms; 0: never taken. */
    reservedUntil: chainMs,
  }),
  group: (k) => keyText(k.seller),
  about: 'key: transaction id. Locked points that another account may take for legal money.',
});
export type PointOffer = ValueOf<typeof POINT_OFFERS.value>;
export type OfferKey = KeyOf<typeof POINT_OFFERS>;

/** Ends of offers are grouped by the 15 minutes in which they lie. */
const ENDS_EVERY_MS = 900_000n;
export const OFFER_ENDS = table({
  kind: 84,
  broughtBy: 1,
  name: 'end of an offer of points',
  key: keyOf({ endMs: chainMs, id: hash }),
  value: record('end of an offer', { seller: account }),
  group: (k) => (k.endMs / ENDS_EVERY_MS).toString(),
  about: 'key: chain ms, transaction id. When an offer, and any reservation of it, is over.',
});

export const POINT_TABLES = [GRANTED, PACKED, VERIFIED, POINT_OFFERS, OFFER_ENDS] as const;
