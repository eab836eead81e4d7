// State of delivery periods in which a boundary step hit a bug (consensus 5b).
import { oneOf, optional, record, u32, u64, type ValueOf } from '../../../core/src/codec/codec.js';
import { account, chainMs, market, period } from '../../../core/src/fields.js';
import { keyOf, table } from '../table.js';

export const PARKED = table({
  kind: 120,
  broughtBy: 6,
  visibility: 'public',
  key: keyOf({ market, period }),
  value: record('parked period', {
    /** parked: waits for a vote. retry, unwind: what the validators have approved. */
    status: oneOf('parked', 'retry', 'unwind'),
    /** Number of the step that failed. During a retry, of the step that comes next. */
    step: u32,
    part: u32,
    /** When that step was due. */
    dueMs: chainMs,
    /** Number of the first step of the period that failed. */
    firstStep: u32,
    /** Time of the block in which that first step failed. */
    parkedMs: chainMs,
    /** Height of the block in which a step of the period failed last. */
    height: u64,
    /** Progress of an unwind that has begun: its next part, and the last home billed. */
    unwinding: optional(record('progress of an unwind', { part: u32, after: optional(account) })),
  }),
  about:
    'key: market, delivery period. A period whose steps wait because one of them hit a bug. The ' +
    'market is empty for the step `expire`.',
});
export type Parked = ValueOf<typeof PARKED.value>;

export const UNWOUND = table({
  kind: 121,
  broughtBy: 6,
  visibility: 'public',
  key: keyOf({ market, period }),
  value: record('unwound period', { height: u64 }),
  about: 'key: market, delivery period. A period that was unwound; it is corrected at grid prices.',
});

export const PARKING_TABLES = [PARKED, UNWOUND] as const;
