// How much of a block's room for transactions one takes (consensus 6.3a).
import type { HeaderUpdate } from './ties.js';
import type { Tx } from './tx.js';
import { decodeCertificate } from './vote.js';

const countVotes = (update: HeaderUpdate | undefined): number =>
  (update && decodeCertificate(update.certificate)?.signatures.length) ?? 0;

/**
 * A gateway's transaction counts once for each reading, since each takes as long to execute. A
 * header of another chain adds one for each vote, which is verified while the block is executed.
 */
export function weighTx(tx: Tx): number {
  switch (tx.kind) {
    case 'readings':
      return tx.body.meters.length;
    case 'tieHeader':
      return 1 + countVotes(tx.body.update);
    case 'tieAccept':
    case 'tieCommit':
    case 'tieRefund':
    case 'tieReceipt':
      return 1 + countVotes(tx.body.proof?.update);
    default:
      return 1;
  }
}

export const weighTxs = (txs: readonly Tx[]): number =>
  txs.reduce((sum, tx) => sum + weighTx(tx), 0);
