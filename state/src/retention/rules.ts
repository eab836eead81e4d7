// The proposal `retention`, the transaction `markInvoiced`, and jumps of time (retention 1 to 3).
import { isRetentionValid, RETENTION_JUMP_DAYS } from '../../../core/src/retention.js';
import { CHAIN_DAY_MS } from '../../../core/src/time.js';
import type { Chain } from '../chain.js';
import type { ChangeRule } from '../changes/rule.js';
import { isCentre, type TxRule } from '../tx/context.js';
import type { World } from '../world.js';
import { readRetention } from './expiry.js';
import { MAX_JUMPS, RETENTION } from './tables.js';

export const retention: ChangeRule<'retention'> = {
  check({ chain }, body) {
    if (body.market !== '') return 'BAD_ENCODING';
    return isRetentionValid(body, chain.markets) ? undefined : 'PARAM_RANGE';
  },
  carryOut(context, { centreDays, nodeDays }) {
    const votedMs = context.timeMs;
    context.world.set(RETENTION, '', { ...readRetention(context), centreDays, nodeDays, votedMs });
  },
};

export const markInvoiced: TxRule<'markInvoiced'> = (context, { body }) => {
  if (!isCentre(context)) return 'NOT_ALLOWED';
  if (body.market !== '') return 'BAD_ENCODING';
  return () =>
    context.world.set(RETENTION, '', { ...readRetention(context), invoicedMs: body.untilMs });
};

/** Records a long gap before a block, so that a clock that jumps makes nothing expire. */
export function noteJump(world: World, chain: Chain, parentMs: bigint, endMs: bigint): void {
  const lengthMs = endMs - parentMs;
  if (lengthMs <= BigInt(RETENTION_JUMP_DAYS) * CHAIN_DAY_MS) return;
  const old = readRetention({ world, chain });
  if (old.nodeDays === 0) return;
  const jumps = [...old.jumps, { endMs, lengthMs }];
  const [first, second] = jumps;
  // Merging the oldest two can only delay a deletion.
  if (first && second && jumps.length > MAX_JUMPS)
    jumps.splice(0, 2, { endMs: second.endMs, lengthMs: first.lengthMs + second.lengthMs });
  world.set(RETENTION, '', { ...old, jumps });
}
