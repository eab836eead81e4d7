// What waits with a signature of a key that was just replaced can be in no block any more. It has
// to leave the mempool: whatever waits there is taken as well signed, and a validator would hold it
// against proposers that leave it out (consensus 6.3).
import { equalBytes } from '../../../core/src/bytes.js';
import type { AccountId, PublicKey } from '../../../core/src/ids.js';
import type { Tx } from '../../../core/src/tx.js';
import { ACCOUNTS } from '../../../state/src/schema.js';
import type { World } from '../../../state/src/world.js';
import type { Mempool } from './mempool.js';

/** Its sender, and whose signature it carries besides. */
function signersOf(tx: Tx): readonly AccountId[] {
  if (tx.kind === 'list' || tx.kind === 'listWithSource') return [tx.body.seller, tx.body.buyer];
  const household = tx.kind === 'join' ? tx.body.creditOf : undefined;
  return household === undefined ? [tx.sender] : [tx.sender, household];
}

/** Of the one who signs it besides its sender; undefined: nobody does. */
export function otherKeyOf(world: World, tx: Tx): PublicKey | undefined {
  if (tx.kind !== 'list' && tx.kind !== 'listWithSource' && tx.kind !== 'join') return undefined;
  const other = signersOf(tx).find((id) => !equalBytes(id, tx.sender));
  return other && world.get(ACCOUNTS, other)?.publicKey;
}

/** A transaction with the keys by which it was verified. */
export interface Signed {
  readonly tx: Tx;
  readonly key: PublicKey;
  readonly otherKey: PublicKey | undefined;
}

/** One of them was replaced since, when it was not in the mempool yet. */
export function hasOldSignature(world: World, { tx, key, otherKey }: Signed): boolean {
  const isGone = (old: PublicKey | undefined, now: PublicKey | undefined): boolean =>
    old !== undefined && now !== undefined && !equalBytes(old, now);
  const own = world.get(ACCOUNTS, tx.sender)?.publicKey;
  return isGone(key, own) || isGone(otherKey, otherKeyOf(world, tx));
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
