// What waits with a signature of a key that was just replaced can be in no block any more. It has
// to leave the mempool: whatever waits there is taken as well signed, and a validator would hold it
// against proposers that leave it out (consensus 6.3).
import { equalBytes } from '../../core/src/bytes.js';
import type { AccountId } from '../../core/src/ids.js';
import type { Tx } from '../../core/src/tx.js';
import { ACCOUNTS } from '../../state/src/schema.js';
import type { World } from '../../state/src/world.js';
import type { Mempool } from './mempool.js';

/** Its sender, and whose signature it carries besides. */
function signersOf(tx: Tx): readonly AccountId[] {
  if (tx.kind === 'list') return [tx.body.seller, tx.body.buyer];
  const household = tx.kind === 'join' ? tx.body.creditOf : undefined;
  return household === undefined ? [tx.sender] : [tx.sender, household];
}

/** `world`: after the final block with these transactions. */
export function dropOldSignatures(mempool: Mempool, world: World, txs: readonly Tx[]): void {
  for (const { kind, body } of txs) {
    if (kind !== 'replaceKey') continue;
    const key = world.get(ACCOUNTS, body.account)?.publicKey;
    // Only announced: the old key still counts, and may be objecting.
    if (key === undefined || !equalBytes(key, body.publicKey)) continue;
    for (const waiting of [...mempool.candidates()])
      if (signersOf(waiting).some((id) => equalBytes(id, body.account)))
        mempool.refuse(waiting.id, 'BAD_SIGNATURE');
  }
}
