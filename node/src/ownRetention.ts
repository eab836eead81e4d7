// The chain's retention as it applies to this node.
import { chooseRetentionDays } from '../../core/src/retention.js';
import type { Executor } from './engine/executor.js';
import { type Expiry, findExpiry, readRetention } from '../../state/src/retention/expiry.js';
import type { Signer } from './signer/signer.js';
import { networkOf } from '../../state/src/draw.js';
import { rolesIn } from './roles.js';

type Decided = Pick<Executor, 'at' | 'world'>;

/** Whether blocks of this chain expire, or may have expired before a vote. */
export function hasRetention(executor: Decided): boolean {
  const { nodeDays, votedMs } = readRetention({
    world: executor.world(),
    chain: executor.at.chain,
  });
  return nodeDays > 0 || votedMs > 0n;
}

export interface OwnNode {
  readonly executor: Decided;
  readonly signer: Pick<Signer, 'publicKey'>;
}

/** `days` is this node's retention; 0: for good. */
export function findOwnExpiry({ executor, signer }: OwnNode): Expiry & { readonly days: number } {
  const state = { world: executor.world(), chain: executor.at.chain };
  const roles = rolesIn(networkOf(state.world), signer.publicKey);
  const days = chooseRetentionDays(readRetention(state), roles);
  return { days, ...findExpiry(state, executor.at.parent.timeMs, days) };
}
