// Signatures inside a change of the validators: of the household whose credit is to count, and of
// the key that takes the place of an older one (consensus 8.5d).
import { consentBytes } from '../../../core/src/changes.js';
import type { SignedBytes } from '../../../core/src/conduct.js';
import type { Hash } from '../../../core/src/hash.js';
import type { Tx, TxOf } from '../../../core/src/tx.js';
import { ACCOUNTS } from '../schema.js';
import type { CheckContext } from '../tx/context.js';
import type { World } from '../world.js';

interface Known {
  readonly world: Pick<World, 'get'>;
  readonly chain: { readonly chainId: Hash };
}

/** undefined: it has none, or of an account that does not exist. */
function consentIn({ world, chain }: Known, tx: Tx): SignedBytes | undefined {
  if (tx.kind === 'newKey') {
    const { publicKey, consent: signature } = tx.body;
    return { publicKey, signature, message: consentBytes(chain.chainId, 'newKey', tx.sender) };
  }
  if (tx.kind !== 'join') return undefined;
  const { creditOf, consent: signature } = tx.body;
  const publicKey = creditOf && world.get(ACCOUNTS, creditOf)?.publicKey;
  if (publicKey === undefined || signature === undefined) return undefined;
  return { publicKey, signature, message: consentBytes(chain.chainId, 'credit', tx.sender) };
}

export function isConsentGood(context: CheckContext, tx: TxOf<'join' | 'newKey'>): boolean {
  const consent = consentIn(context, tx as Tx);
  if (consent === undefined) return false;
  const { publicKey, message, signature } = consent;
  const signed = { ...(tx as Tx), bytes: message, signedBytes: message, signature };
  return context.verify(publicKey, signed);
}
