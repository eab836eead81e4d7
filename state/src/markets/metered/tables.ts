// Kinds 90 and 91 of the state: what a metered market keeps (market-metered 1, 12). Both tell what
// a home uses or wants, so they are as close to it as its meter (decision 0021).
import {
  bool,
  list,
  optional,
  record,
  u64,
  type ValueOf,
} from '../../../../core/src/codec/codec.js';
import { extendRecord } from '../../../../core/src/codec/extend.js';
import { account, energyWh, market, period, price } from '../../../../core/src/fields.js';
import { type KeyOf, keyOf, table } from '../../table.js';

/** Terms that an unsettled period may need: of the one before, of this one and of the next. */
export const MAX_TERMS = 8;

const termsField = record('terms', {
  /** First delivery period that they hold for. */
  fromPeriod: period,
  sellFrom: optional(price),
  buyUpTo: optional(price),
  preferGreen: bool,
});
export type DatedTerms = ValueOf<typeof termsField>;

export const LIMITS = table({
  kind: 90,
  broughtBy: 3,
  visibility: 'meter',
  key: keyOf({ market, account }),
  value: record('limits', {
    /** Oldest first; the last ones hold until they are replaced. */
    terms: list(termsField, MAX_TERMS),
  }),
  about:
    "key: market, account. A household's price limits for trading with neighbours " +
    '(market-metered 1).',
});
export type LimitsKey = KeyOf<typeof LIMITS>;

const SHARE_FIELDS = { seller: account, buyer: account, energyWh };

export const SHARES = table({
  kind: 91,
  broughtBy: 3,
  visibility: 'meter',
  name: 'shared energy',
  key: keyOf({ market, period, index: u64 }),
  value: extendRecord(
    record('share', SHARE_FIELDS),
    record('share', {
      ...SHARE_FIELDS,
      /** With `poolCounterparty`: the part that moves guarantees of origin and earns grants. */
      cleanWh: energyWh,
    }),
    'cleanWh',
  ),
  group: (k) => `${k.market}/${k.period}`,
  about:
    'key: market, period, index. Energy that one household supplied to another (market-metered ' +
    "12). With residual sharing, the indices follow those of the period's contracts. With " +
    '`poolCounterparty`, one of the two parties is `pool:energy` (settlement 14).',
});
export type Share = ValueOf<typeof SHARES.value>;

export const METERED_TABLES = [LIMITS, SHARES] as const;
