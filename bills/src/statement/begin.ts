// Whether the running totals reach back to the beginning of a statement (settlement 9.7). A chain
// may have kept none at first: what a home did before would be missing, and nothing in its lines
// would tell. The state does, by a leaf with its proof.
import { tryDecode } from '../../../core/src/codec/codec.js';
import { ProtocolError } from '../../../core/src/errors.js';
import type { Header } from '../../../core/src/header.js';
import { MAX_LEAF_BYTES } from '../../../core/src/limits.js';
import { totalsSince, UPGRADES_LEAF, upgradesField } from '../../../core/src/upgrades.js';
import { verifyTreeProof } from '../../../light/src/leaf.js';
import { bytesOf, type Statement } from './form.js';

const refuse = (why: string): never => {
  throw new ProtocolError('BAD_PROOF', `proof.upgrades: ${why}`, { field: 'proof.upgrades' });
};

/** Chain ms from which on the totals are whole. Throws BAD_PROOF. */
export function provedSince({ stateRoot }: Header, given: Statement['proof']['upgrades']): bigint {
  if (given === undefined)
    return refuse('missing, so the start of the running totals cannot be verified');
  const value = given.value === '' ? undefined : bytesOf(given.value, 'proof.upgrades.value');
  const claim = { ...UPGRADES_LEAF, root: stateRoot, value };
  if (!verifyTreeProof(claim, bytesOf(given.proof, 'proof.upgrades.proof')))
    return refuse('the proof does not match a signed header');
  if (value === undefined) return 0n;
  const read = tryDecode(upgradesField, value, { maxBytes: MAX_LEAF_BYTES });
  return totalsSince(read?.all ?? refuse('this program does not support its format'));
}
