// Kinds 70-79 of the state: labels, green certificates and where both come from (market-reputation
// 1.12). Labels stand in queues, oldest first, some ranges to a leaf: what a period changes is a
// few small leaves, however many labels an account has.
import { keyText } from '../../../core/src/bytes.js';
import {
  bool,
  i64,
  list,
  oneOf,
  record,
  u64,
  type ValueOf,
} from '../../../core/src/codec/codec.js';
import { account, chainMs, market, period } from '../../../core/src/fields.js';
import { LABEL_RANGES_PER_LEAF, LABELS_PER_CERTIFICATE } from '../../../core/src/limits.js';
import { keyIs, type KeyOf, keyOf, single, table } from '../table.js';

const rangeField = record('range of labels', {
  /** Account of the meter. */
  meter: account,
  /** Market and delivery period in which the kWh became whole. */
  market,
  period,
  /** Serials within the meter, from 1, both ends included. */
  from: u64,
  to: u64,
});
export type Range = ValueOf<typeof rangeField>;

/** made: of the account's own meter; held: bought. */
const queue = oneOf('made', 'held');
export type QueueName = ValueOf<typeof queue>;

export const LABEL_METERS = table({
  kind: 70,
  broughtBy: 1,
  visibility: 'meter',
  key: keyIs(account),
  value: record('labels of a meter', { openWh: i64, minted: u64 }),
  about:
    "key: the meter's account. Guarantees of origin issued, and the remaining Wh, which can be " +
    'negative after a correction.',
});
export const QUEUES = table({
  kind: 71,
  broughtBy: 1,
  visibility: 'meter',
  key: keyOf({ account, queue }),
  value: record('queue of labels', {
    first: u64,
    next: u64,
    /** Labels, not ranges. */
    count: u64,
  }),
  about:
    "key: account id, queue (0 generated, 1 held). The queue's first and next index, and its " +
    'number of guarantees of origin.',
});
export type Queue = ValueOf<typeof QUEUES.value>;
export type QueueKey = KeyOf<typeof QUEUES>;
export const LABELS = table({
  kind: 72,
  broughtBy: 1,
  visibility: 'meter',
  ownedBy: 'key',
  key: keyOf({ account, queue, index: u64 }),
  value: record('labels', { ranges: list(rangeField, LABEL_RANGES_PER_LEAF) }),
  about:
    'key: account id, queue, index. Ranges of guarantees of origin, each from one meter and ' +
    'period, oldest first.',
});
export type LabelKey = KeyOf<typeof LABELS>;
export const OWED = table({
  kind: 73,
  broughtBy: 1,
  visibility: 'meter',
  key: keyOf({ seller: account, index: u64 }),
  value: record('labels owed', { buyer: account, count: u64 }),
  group: (k) => keyText(k.seller),
  about:
    'key: seller, index. Guarantees of origin owed for delivered energy but not issued yet, ' +
    'oldest first.',
});
export const CLEAN_PAIRS = table({
  kind: 74,
  broughtBy: 1,
  visibility: 'meter',
  key: keyOf({ market, seller: account, buyer: account }),
  value: record('clean energy of a pair', { openWh: i64 }),
  about: 'key: market, seller, buyer. Delivered clean Wh below one whole kWh; absent: 0.',
});
export const CERTIFICATES = table({
  kind: 75,
  broughtBy: 1,
  visibility: 'public',
  name: 'green certificate',
  key: keyIs(u64),
  value: record('certificate', {
    owner: account,
    retired: bool,
    /** Chain ms. */
    madeMs: chainMs,
  }),
  about:
    "key: serial. The certificate's owner, whether it is retired, and its time of issue in " +
    'chain ms.',
});
export type Certificate = ValueOf<typeof CERTIFICATES.value>;
export const ORIGINS = table({
  kind: 76,
  broughtBy: 1,
  visibility: 'operator',
  name: 'origin of a certificate',
  key: keyIs(u64),
  value: record('origin', { ranges: list(rangeField, LABELS_PER_CERTIFICATE) }),
  about: "key: serial. The certificate's 1,000 guarantees of origin by meter and period.",
});
export const HOLDINGS = table({
  kind: 77,
  broughtBy: 1,
  visibility: 'home',
  name: 'certificate of an account',
  key: keyOf({ owner: account, serial: u64 }),
  value: record('holding', { retired: bool }),
  group: (k) => keyText(k.owner),
  about: 'key: account id, serial. The certificates that the account holds or has retired.',
});
export const CERTIFIED = single(
  { kind: 78, broughtBy: 1, visibility: 'public' },
  'certificates',
  record('certificates', { made: u64, retired: u64 }),
  'The numbers of certificates issued (the newest serial) and retired.',
);
export const REISSUED = single(
  { kind: 79, broughtBy: 9, visibility: 'operator' },
  'labels of the pool',
  record('labels of the pool', { count: u64 }),
  'How many guarantees of origin `pool:energy` has replaced by its own (settlement 14.4).',
);

export const CERTIFICATE_TABLES = [
  LABEL_METERS,
  QUEUES,
  LABELS,
  OWED,
  CLEAN_PAIRS,
  CERTIFICATES,
  ORIGINS,
  HOLDINGS,
  CERTIFIED,
  REISSUED,
] as const;
