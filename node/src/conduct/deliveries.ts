// A validator that was drawn to verify deliveries says what they came to by the state that it has
// computed itself (market-bilateral V4). One period after each block: the others wait that long.
import { unanswered } from '../../../state/src/verification/deliveries.js';
import { ownValidator, type VoterNeeds } from '../engine/ownVote.js';
import type { OwnTxs } from './ownTx.js';

interface Needs extends VoterNeeds {
  readonly ownTxs: Pick<OwnTxs, 'send'>;
  readonly isInOrder: () => boolean;
}

export function verifyDeliveries(needs: Needs): void {
  const { executor, ownTxs, isInOrder } = needs;
  const id = ownValidator(needs);
  if (id === undefined) return;
  const { timeMs } = executor.at.parent;
  const [next] = unanswered(executor.world(), { id, timeMs });
  if (next === undefined || !isInOrder()) return;
  const { market, period, result } = next;
  void ownTxs.send('verify', { market, period, result });
}
