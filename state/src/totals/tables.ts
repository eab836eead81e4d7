// Kinds 95 and 96 of the state: the running totals of homes (settlement 9), and what the next line
// of a home adds to them beside its settlement line. Both tell what a home uses, so they are as
// close to it as its meter (decision 0021).
import { keyText } from '../../../core/src/bytes.js';
import { type Field, i64, record, u64, type ValueOf } from '../../../core/src/codec/codec.js';
import { account, market, period } from '../../../core/src/fields.js';
import { type Amounts, TOTAL_NAMES } from '../../../core/src/totals.js';
import { type KeyOf, keyOf, table } from '../table.js';

const amounts = (name: string, each: Field<bigint>): Field<Amounts> =>
  record(name, Object.fromEntries(TOTAL_NAMES.map((of) => [of, each]))) as Field<Amounts>;

export const TOTALS = table({
  kind: 95,
  broughtBy: 4,
  key: keyOf({ market, account }),
  value: record('totals', {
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
  }),
  about:
    "key: market, account. Running totals of all the account's settled periods (settlement 9).",
});
export type TotalsRecord = ValueOf<typeof TOTALS.value>;
export type TotalsKey = KeyOf<typeof TOTALS>;

export const NOTED = table({
  kind: 96,
  broughtBy: 4,
  name: 'noted for totals',
  key: keyOf({ market, account, period }),
  value: amounts('noted', i64),
  group: (k) => k.market + keyText(k.account),
  about:
    'key: market, account, period. Amounts that the next `total` event adds to those of the ' +
    'settlement event.',
});

export const TOTAL_TABLES = [TOTALS, NOTED] as const;
