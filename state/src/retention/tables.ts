// Kind 238 of the state: how long nodes keep old blocks (docs/spec/retention.md).
import { list, record, u32, u64, type ValueOf } from '../../../core/src/codec/codec.js';
import { single } from '../table.js';

export const MAX_JUMPS = 32;

export const RETENTION = single(
  { kind: 238, broughtBy: 8, visibility: 'public' },
  'retention',
  record('retention', {
    centreDays: u32,
    nodeDays: u32,
    /** When a vote last set the days; 0: they are those of the genesis file. */
    votedMs: u64,
    /** The books need no block from before this time. */
    invoicedMs: u64,
    /** Long gaps between two blocks, oldest first. They do not count as age. */
    jumps: list(record('jump', { endMs: u64, lengthMs: u64 }), MAX_JUMPS),
  }),
  'How long nodes keep transactions and events, and up to when all is invoiced; absent: as in ' +
    'the genesis file, with nothing invoiced.',
);
export type ChainRetention = ValueOf<typeof RETENTION.value>;
