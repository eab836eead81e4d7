// How much of a block's room for transactions one takes (consensus 6.3a).
import type { Tx } from './tx.js';

/** A gateway's transaction counts once for each reading, since each takes as long to execute. */
export const weighTx = (tx: Tx): number => (tx.kind === 'readings' ? tx.body.meters.length : 1);

export const weighTxs = (txs: readonly Tx[]): number =>
  txs.reduce((sum, tx) => sum + weighTx(tx), 0);
