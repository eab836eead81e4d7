// The transactions that a home sends in every period are proved by what they leave in its own
// leaves. The proof by id would bring the ids of all neighbours who sent one in the same block.
import { equalBytes, fromHex } from '../../../core/src/bytes.js';
import { decodeTx } from '../../../core/src/tx.js';
import { meterOf } from '../../../rpc/src/methods/leaves/account.js';
import { type Chain, marketOf } from '../../../state/src/chain.js';
import { COUNTERSIGNATURES } from '../../../state/src/confirmation/tables.js';
import { type OrderState, orderNow } from '../../../state/src/orderNow.js';
import type { ReadLeaf } from '../../../state/src/world.js';
import { ALONE } from './period.js';

/** Whether the state shows that a transaction is in the chain, or is no longer needed. */
export type InclusionCheck = (read: ReadLeaf) => boolean;

const REVEALED: ReadonlySet<OrderState> = new Set(['revealed', 'traded', 'partly', 'unmatched']);

/** Undefined: only its id proves this transaction. */
export function findInclusionCheck(chain: Chain, hex: string): InclusionCheck | undefined {
  const tx = decodeTx(chain.chainId, fromHex(hex) ?? new Uint8Array());
  if (tx?.kind === 'reading')
    return (read) => (meterOf(read, tx.sender)?.meter.endMs ?? 0n) >= tx.body.endMs;
  if (tx?.kind === 'countersign')
    return (read) =>
      (read(COUNTERSIGNATURES, tx.sender)?.checkpoint.height ?? 0n) >= tx.body.height;
  if (tx?.kind !== 'sealBid' && tx?.kind !== 'revealBid') return undefined;
  const { market, period } = tx.body;
  const mechanism = marketOf(chain, market, period)?.mechanism;
  if (mechanism === undefined || !ALONE.has(mechanism)) return undefined;
  return (read) => {
    const { id, state } = orderNow(read, { market, period, account: tx.sender });
    return tx.kind === 'revealBid'
      ? REVEALED.has(state)
      : id !== undefined && equalBytes(id, tx.id);
  };
}
