// Evidence that this node has goes into the chain by itself (consensus 6.2): after each block,
// until the chain has judged it, by whomever it was sent.
import { equalBytes } from '../../../core/src/bytes.js';
import type { Evidence } from '../../../core/src/conduct.js';
import { supports } from '../../../core/src/rules.js';
import { refuseSubject } from '../../../state/src/centres/evidence.js';
import type { Executor } from '../engine/executor.js';
import type { Mempool } from '../mempool/mempool.js';
import type { OwnTxs } from './ownTx.js';
import type { Witness } from './witness.js';

export interface AccuseNeeds {
  readonly executor: Pick<Executor, 'world' | 'at'>;
  readonly mempool: Pick<Mempool, 'candidates'>;
  readonly witness: Pick<Witness, 'found' | 'forget'>;
  readonly ownTxs: Pick<OwnTxs, 'send'>;
}

/** A block has become final. */
export function accuse({ executor, mempool, witness, ownTxs }: AccuseNeeds): void {
  const { chain, parent } = executor.at;
  if (!supports(chain.version, 'evidence')) return;
  for (const evidence of witness.found()) {
    // Of the height under way: it counts from the next one on.
    if (evidence.height > parent.height) continue;
    if (refuseSubject({ world: executor.world(), chain }, evidence) !== undefined)
      witness.forget(evidence);
    else if (!isWaiting(mempool, evidence))
      void ownTxs.send('evidence', { market: '', ...evidence });
  }
}

function isWaiting(mempool: Pick<Mempool, 'candidates'>, { publicKey }: Evidence): boolean {
  for (const tx of mempool.candidates('evidence'))
    if (tx.kind === 'evidence' && equalBytes(tx.body.publicKey, publicKey)) return true;
  return false;
}
