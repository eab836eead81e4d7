// Which blocks have expired (retention 3). No rule depends on it: each node deletes its own.
import { largest, least } from '../../../core/src/amount.js';
import { CHAIN_DAY_MS } from '../../../core/src/time.js';
import type { Chain } from '../chain.js';
import { DELIVERY_PERIODS } from '../markets/reputation/tables.js';
import { PARKED } from '../parking/tables.js';
import { CLOSED, PERIODS, periodGroup } from '../schema.js';
import { DISPUTES } from '../verification/tables.js';
import type { World } from '../world.js';
import { type ChainRetention, RETENTION } from './tables.js';
import { findTradingStart } from '../boundary/timing.js';
import { RETENTION_VOTE_DAYS } from '../../../core/src/retention.js';

interface State {
  readonly world: Pick<World, 'get' | 'entries'>;
  readonly chain: Chain;
}

export const HOLD_REASONS = ['invoices', 'parked', 'disputed', 'open', 'vote'] as const;

export interface Hold {
  readonly reason: (typeof HOLD_REASONS)[number];
  readonly sinceMs: bigint;
}

export interface Expiry {
  /** Blocks from before this time are old enough. */
  readonly dueMs: bigint;
  /** Blocks from before this midnight (UTC) are old enough, and no longer needed. */
  readonly beforeMs: bigint;
  /** The oldest thing that is still needed. */
  readonly hold: Hold;
}

export const readRetention = ({
  world,
  chain,
}: {
  readonly world: Pick<World, 'get'>;
  readonly chain: Chain;
}): ChainRetention =>
  world.get(RETENTION, '') ?? {
    centreDays: chain.consensus.centreRetentionDays,
    nodeDays: chain.consensus.nodeRetentionDays,
    votedMs: 0n,
    invoicedMs: 0n,
    jumps: [],
  };

/** Goes back by `days` on which the chain was running. */
const subtractDays = ({ jumps }: ChainRetention, nowMs: bigint, days: number): bigint =>
  jumps.reduceRight(
    (ms, { endMs, lengthMs }) => (endMs > ms ? largest(ms - lengthMs, 0n) : ms),
    largest(nowMs - BigInt(days) * CHAIN_DAY_MS, 0n),
  );

/** The oldest periods that the state still has, each from the time at which its trading began. */
function* listOpenPeriods({ world, chain }: State): Iterable<Hold> {
  for (const market of chain.markets) {
    const { id } = market;
    const oldest = [
      world.entries(PARKED).find(({ key }) => key.market === id),
      world.entries(PERIODS, id)[0],
      world.entries(CLOSED, id)[0],
    ];
    for (const key of oldest.flatMap((entry) => entry?.key ?? [])) {
      const isDisputed =
        (world.get(DELIVERY_PERIODS, key)?.disputed ?? 0) > 0 ||
        world.entries(DISPUTES, periodGroup(key)).length > 0;
      const reason = world.get(PARKED, key) ? 'parked' : isDisputed ? 'disputed' : 'open';
      yield { reason, sinceMs: largest(findTradingStart(chain.markets, market, key.period), 0n) };
    }
  }
}

/** `nowMs` is the time of the newest block, and `days` the retention of the node that asks. */
export function findExpiry(state: State, nowMs: bigint, days: number): Expiry {
  const retention = readRetention(state);
  let hold: Hold =
    subtractDays(retention, nowMs, RETENTION_VOTE_DAYS) < retention.votedMs
      ? { reason: 'vote', sinceMs: 0n }
      : { reason: 'invoices', sinceMs: retention.invoicedMs };
  for (const open of listOpenPeriods(state)) if (open.sinceMs < hold.sinceMs) hold = open;
  const dueMs = days === 0 ? 0n : subtractDays(retention, nowMs, days);
  return { dueMs, hold, beforeMs: (least(dueMs, hold.sinceMs) / CHAIN_DAY_MS) * CHAIN_DAY_MS };
}
