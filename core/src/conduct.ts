// Transactions on how those who keep the chain going behave: `evidence` that a key signed twice
// (consensus 6.2), and `reclaim`, a centre that was away is back (consensus 3.8).
import { equalBytes } from './bytes.js';
import { bin, oneOf, record, records, u32, u64, type ValueOf } from './codec/codec.js';
import { market, publicKey, signature } from './fields.js';
import type { Hash } from './hash.js';
import type { PublicKey } from './ids.js';
import { PRECOMMIT, PREVOTE, proposalBytes, voteBytes } from './vote.js';

const statement = record('signed statement', {
  /** 32 bytes; empty: nil, of votes alone. */
  blockHash: bin({ maxLength: 32 }),
  /** Of proposals; 0 in votes. */
  validRound: u32,
  signature,
});
export type Evidence = Omit<ValueOf<typeof CONDUCT_BODIES.evidence>, 'market'>;
export type Statement = Evidence['first'];

export const CONDUCT_BODIES = records({
  evidence: {
    market,
    /** The key that signed both messages. */
    publicKey,
    height: u64,
    round: u32,
    step: oneOf('proposal', 'prevote', 'precommit'),
    first: statement,
    second: statement,
  },
  reclaim: { market },
});

/** The bytes that were signed: made anew, so that nobody is shown to have signed other ones. */
export function statementBytes(
  chainId: Hash,
  { step, height, round }: Pick<Evidence, 'step' | 'height' | 'round'>,
  { blockHash, validRound }: Omit<Statement, 'signature'>,
): Uint8Array {
  if (step === 'proposal')
    return proposalBytes(chainId, { height, round, validRound, blockHash: blockHash as Hash });
  const of = step === 'prevote' ? PREVOTE : PRECOMMIT;
  return voteBytes(chainId, { step: of, height, round, blockHash });
}

export interface SignedBytes {
  readonly publicKey: PublicKey;
  readonly message: Uint8Array;
  readonly signature: Uint8Array;
}

/** Both signatures with what they are over; undefined where that is the same. */
export function contradictionIn(chainId: Hash, said: Evidence): readonly SignedBytes[] | undefined {
  const { publicKey, first, second } = said;
  const [one, other] = [first, second].map((of) => ({
    ...{ publicKey, signature: of.signature },
    message: statementBytes(chainId, said, of),
  }));
  if (one === undefined || other === undefined || equalBytes(one.message, other.message))
    return undefined;
  return [one, other];
}
