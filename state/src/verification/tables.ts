// Kinds 113 and 114 of the state: settled periods that validators are verifying, and contracts
// whose parties say that something else was delivered (market-bilateral V4).
import { bool, list, record, u64 } from '../../../core/src/codec/codec.js';
import { account, chainMs, hash, market, period } from '../../../core/src/fields.js';
import { MAX_VALIDATORS } from '../../../core/src/limits.js';
import { keyOf, table } from '../table.js';

const ballot = record('ballot on deliveries', { validator: account, right: bool });
export const VERIFYING = table({
  kind: 113,
  broughtBy: 5,
  visibility: 'public',
  key: keyOf({ market, period }),
  value: record('deliveries under verification', {
    /** Of all deliveries as they were settled. */
    result: hash,
    /** Drawn by the block after the settlement; empty until then. */
    committee: list(account, MAX_VALIDATORS),
    ballots: list(ballot, MAX_VALIDATORS),
    endMs: chainMs,
  }),
  about:
    'key: market, period. The validators that verify deliveries, their verdicts, and the deadline.',
});

export const DISPUTES = table({
  kind: 114,
  broughtBy: 5,
  visibility: 'home',
  ownedBy: 'trade',
  key: keyOf({ market, period, index: u64 }),
  value: record('dispute', { by: account, atMs: chainMs }),
  group: (k) => `${k.market}/${k.period}`,
  about: 'key: market, period, index of the trade. The party that disputes the delivery.',
});
