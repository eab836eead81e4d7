// Kinds 150 to 152 of the state: what disputes, corrections and the regulator need to know of a
// period (settlement 3.5g, 10; market-reputation 1.8). All of it expires with the period.
import { bool, record, u32, u64 } from '../../../core/src/codec/codec.js';
import { account, chainMs, market, period, price } from '../../../core/src/fields.js';
import { keyOf, table } from '../table.js';
import { periodGroup } from '../tables/periods.js';

export const UPHELD = table({
  kind: 150,
  broughtBy: 6,
  visibility: 'meter',
  key: keyOf({ market, period, index: u64 }),
  value: record('upheld settlement', { atMs: chainMs }),
  group: periodGroup,
  about: 'key: market, period, index of the contract or pair. A dispute that was rejected.',
});

export const DEDUCTIONS = table({
  kind: 151,
  broughtBy: 6,
  visibility: 'meter',
  key: keyOf({ market, period, account }),
  value: record('deduction of credit', {
    credit: u32,
    /** The default raised the counter i, which has an upper limit. */
    isCounted: bool,
  }),
  group: periodGroup,
  about: 'key: market, period, account. The credit that a default cost, until it is given back.',
});

export const EQUILIBRIA = table({
  kind: 152,
  broughtBy: 6,
  visibility: 'meter',
  key: keyOf({ market, period }),
  value: record('equilibrium of a period', { cep: price, isAlarm: bool }),
  group: periodGroup,
  about: 'key: market, period. The CEP after the deals of a period of a reputation market.',
});

export const OVERSIGHT_TABLES = [UPHELD, DEDUCTIONS, EQUILIBRIA] as const;
