// Kinds 95 and 96 of the state: the running totals of homes (settlement 9), and what the next line
// of a home adds to them beside its settlement line. Both tell what a home uses, so they are as
// close to it as its meter (decision 0021). Kinds 210 and 211 are their parts by tie.
import { keyText } from '../../../core/src/bytes.js';
import { type Field, i64, list, record, u64, type ValueOf } from '../../../core/src/codec/codec.js';
import { account, market, period } from '../../../core/src/fields.js';
import { MAX_TIES } from '../../../core/src/limits.js';
import { tieName } from '../../../core/src/ties.js';
import { mapTieFields } from '../../../core/src/tieTotals.js';
import { type Amounts, TOTAL_NAMES } from '../../../core/src/totals.js';
import { type KeyOf, keyOf, table } from '../table.js';
import { extendRecord } from '../../../core/src/codec/extend.js';
import { mapExcessFields } from '../../../core/src/excess.js';
import { mapSharedFields } from '../../../core/src/shared.js';

const amounts = (name: string, each: Field<bigint>): Field<Amounts> =>
  record(name, Object.fromEntries(TOTAL_NAMES.map((of) => [of, each]))) as Field<Amounts>;

const TOTALS_FIELDS = {
  /** The newest one in them. */
  period,
  /** Lines so far. */
  number: u64,
  /** Settled periods in them. */
  periods: u64,
  /** Those that an outage held up until a newer one was settled. */
  late: u64,
  added: amounts('added', u64),
  /** What corrections took back. */
  back: amounts('taken back', u64),
};

const sharedTotals = record('shared totals', {
  /** Number of the first `total` event that included shared energy or an excess. */
  since: u64,
  amounts: record(
    'shared amounts',
    mapSharedFields(() => u64),
  ),
  excess: record(
    'excess',
    mapExcessFields(() => i64),
  ),
});

export const TOTALS = table({
  kind: 95,
  broughtBy: 4,
  visibility: 'meter',
  key: keyOf({ market, account }),
  value: extendRecord(
    record('totals', TOTALS_FIELDS),
    record('totals', { ...TOTALS_FIELDS, shared: sharedTotals }),
    'shared',
  ),
  about:
    "key: market, account. Running totals of all the account's settled periods (settlement 9). " +
    '`shared` is present only once the household has shared energy or an excess (settlement 12.8).',
});
export type TotalsRecord = ValueOf<typeof TOTALS.value>;
export type TotalsKey = KeyOf<typeof TOTALS>;

export const NOTED = table({
  kind: 96,
  broughtBy: 4,
  visibility: 'meter',
  name: 'noted for totals',
  key: keyOf({ market, account, period }),
  value: amounts('noted', i64),
  group: (k) => k.market + keyText(k.account),
  about:
    'key: market, account, period. Amounts that the next `total` event adds to those of the ' +
    'settlement event.',
});

const tieAmounts = record(
  'amounts of a tie',
  mapTieFields(() => u64),
);

export const TIE_TOTALS = table({
  kind: 210,
  broughtBy: 6,
  visibility: 'meter',
  key: keyOf({ market, account }),
  value: record('totals by tie', {
    ties: list(record('tie total', { tie: tieName, since: u64, amounts: tieAmounts }), MAX_TIES),
  }),
  about: 'key: market, account. The part of the running totals that went over each tie.',
});

export const TIE_NOTED = table({
  kind: 211,
  broughtBy: 6,
  visibility: 'meter',
  key: keyOf({ market, account, period }),
  value: record('noted by tie', {
    ties: list(record('tie note', { tie: tieName, amounts: tieAmounts }), MAX_TIES),
  }),
  group: (k) => k.market + keyText(k.account),
  about: 'key: market, account, period. What its settlement adds to the totals by tie.',
});

export const TOTAL_TABLES = [TOTALS, NOTED, TIE_TOTALS, TIE_NOTED] as const;
