// Kinds 243 and 244 of the state: what stays of forgotten households (docs/spec/forgetting.md).
import { utf8ToBytes } from '../../../core/src/bytes.js';
import { i64, record, u32, type ValueOf } from '../../../core/src/codec/codec.js';
import { mapExcessFields } from '../../../core/src/excess.js';
import { hash, market, period } from '../../../core/src/fields.js';
import { type Hash, sha256Of } from '../../../core/src/hash.js';
import type { AccountId } from '../../../core/src/ids.js';
import { keyIs, keyOf, table } from '../table.js';

/** Only somebody who knows the account already can recognise it. */
export const hashForgotten = (account: AccountId): Hash =>
  sha256Of(utf8ToBytes('busbar forgotten account'), account);

export const FORGOTTEN = table({
  kind: 243,
  broughtBy: 8,
  visibility: 'operator',
  key: keyIs(hash),
  value: record('forgotten account', {}),
  about: 'key: hash of an account id. The id was forgotten, and is never given again.',
});

const figures = record('figures', {
  importWh: i64,
  exportWh: i64,
  soldWh: i64,
  boughtWh: i64,
  saved: i64,
  ...mapExcessFields(() => i64),
});
/** What a household adds to the community's totals. */
export type Figures = ValueOf<typeof figures>;

export const FORGOTTEN_TOTALS = table({
  kind: 244,
  broughtBy: 8,
  visibility: 'operator',
  key: keyOf({ serial: u32, market }),
  value: record('forgotten totals', { period, figures }),
  about:
    "key: serial, market. What a forgotten household added to the community's totals, and its " +
    'last period.',
});

export const FORGET_TABLES = [FORGOTTEN, FORGOTTEN_TOTALS] as const;
