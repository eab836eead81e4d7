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
  { kind: 80, broughtBy: 1, visibility: 'public' },
  'grants',
  grantedField,
  'For each cause, what pool:grants has paid, and what was due but not covered by the pool.',
);
export const PACKED = table({
  kind: 81,
  broughtBy: 1,
  visibility: 'home',
  key: keyIs(account),
  value: record('blocks packed', { blocks: u64 }),
  about: "key: proposer. The proposer's final blocks whose grant is paid at the next settlement.",
});
export const VERIFIED = table({
  kind: 82,
  broughtBy: 1,
  visibility: 'trading',
  key: keyOf({ market, period, biddingRound: u64, node: str(32) }),
  value: record('verified auction', { by: account }),
  group: (k) => `${k.market}/${k.period}`,
  about:
    "key: market, period, bidding round, node. The account that first published an auction's " +
    'correct result.',
});

export type TaskKey = KeyOf<typeof VERIFIED>;

export const POINT_OFFERS = table({
  kind: 83,
  broughtBy: 1,
  visibility: 'public',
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
  about: 'key: transaction id. Locked points that another account may buy for ordinary money.',
});
export type PointOffer = ValueOf<typeof POINT_OFFERS.value>;
export type OfferKey = KeyOf<typeof POINT_OFFERS>;

/** Ends of offers are grouped by the 15 minutes in which they lie. */
const ENDS_EVERY_MS = 900_000n;
export const OFFER_ENDS = table({
  kind: 84,
  broughtBy: 1,
  visibility: 'public',
  name: 'end of an offer of points',
  key: keyOf({ endMs: chainMs, id: hash }),
  value: record('end of an offer', { seller: account }),
  group: (k) => (k.endMs / ENDS_EVERY_MS).toString(),
  about:
    'key: chain ms, transaction id. When an offer of points, and any reservation of it, expires.',
});

export const POINT_TABLES = [GRANTED, PACKED, VERIFIED, POINT_OFFERS, OFFER_ENDS] as const;
