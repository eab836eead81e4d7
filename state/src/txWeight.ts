// How much of a block's room for transactions one takes (consensus 6.3a).
import { TALLIES_PER_WEIGHT, USUAL_SIGNED_TALLIES } from '../../core/src/countersigningLimits.js';
import { supports } from '../../core/src/rules.js';
import type { HeaderUpdate } from '../../core/src/ties.js';
import type { Tx } from '../../core/src/tx.js';
import { decodeCertificate } from '../../core/src/vote.js';
import type { BaseState } from './base.js';
import type { Chain } from './chain.js';
import { findFirstUnsigned } from './confirmation/signatures.js';
import { World } from './world.js';

/** The state on which a block is made. */
interface Parent {
  readonly base: BaseState;
  readonly chain: Chain;
}

const countVotes = (update: HeaderUpdate | undefined): number =>
  (update && decodeCertificate(update.certificate)?.signatures.length) ?? 0;

/**
 * A gateway's transaction counts once for each reading, since each takes as long to execute. A
 * header of another chain adds one for each vote, which is verified while the block is executed.
 * A countersignature adds the tallies that it reads. Its own range does not give their number,
 * because a home signs all that it has ever checked.
 */
export function weighTx({ base, chain }: Parent, tx: Tx): number {
  switch (tx.kind) {
    case 'countersign': {
      if (!supports(chain.version, 'weighsCountersignatures')) return 1;
      const tallies = tx.body.until - findFirstUnsigned(new World(base), tx.sender, tx.body);
      const further = Math.max(0, Number(tallies) - USUAL_SIGNED_TALLIES);
      return 1 + Math.floor(further / TALLIES_PER_WEIGHT);
    }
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

export const weighTxs = (parent: Parent, txs: readonly Tx[]): number =>
  txs.reduce((sum, tx) => sum + weighTx(parent, tx), 0);
