// A centre or an elected validator for which others stand in takes its turn back once it is in
// order again (consensus 3.8). Why it was away does not matter: it follows the chain, and may sign.
import { RECLAIM_EVERY_MS } from '../../../core/src/limits.js';
import { standInOf } from '../../../state/src/centres/turns.js';
import type { Executor } from '../engine/executor.js';
import type { NodeClock } from '../ports.js';
import type { Signer } from '../signer/signer.js';
import type { OwnTxs } from './ownTx.js';

export interface ComeBackNeeds {
  readonly executor: Pick<Executor, 'world'>;
  readonly signer: Pick<Signer, 'publicKey'>;
  readonly clock: Pick<NodeClock, 'chainNowMs'>;
  readonly ownTxs: Pick<OwnTxs, 'send'>;
  /** Nothing is wrong with this node, and it signs at the next height. */
  readonly isInOrder: () => boolean;
}

/** A block has become final. */
export function comeBack({ executor, signer, clock, ownTxs, isInOrder }: ComeBackNeeds): void {
  const standIn = standInOf(executor.world(), signer.publicKey);
  if (standIn?.cause !== 'silent') return;
  const { returnedMs } = standIn;
  const isSoon = returnedMs > 0n && clock.chainNowMs() < returnedMs + RECLAIM_EVERY_MS;
  if (!isSoon && isInOrder()) void ownTxs.send('reclaim', { market: '' });
}
