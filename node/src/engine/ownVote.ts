// Changes of the chain (consensus 8.5) on which the key of this node, that of a validator, has not
// voted. Its operator is told of them until they are decided.
import { equalBytes, toHex } from '../../../core/src/bytes.js';
import type { AccountId } from '../../../core/src/ids.js';
import { type Unvoted, unvotedBy } from '../../../state/src/changes/unvoted.js';
import { networkOf } from '../../../state/src/draw.js';
import { changeWords, namesIn } from '../../../rpc/src/methods/changeWords.js';
import type { WhyView } from '../../../rpc/src/methods/view.js';
import type { Executor } from './executor.js';
import type { Signer } from '../signer/signer.js';

export interface VoterNeeds {
  readonly executor: Pick<Executor, 'world' | 'at'>;
  readonly signer: Pick<Signer, 'publicKey'>;
}

/** The account of this node where it is a validator now. */
export const ownValidator = ({ executor, signer }: VoterNeeds): AccountId | undefined =>
  networkOf(executor.world()).validators.find((one) => equalBytes(one.publicKey, signer.publicKey))
    ?.id;

export function ownUnvoted(needs: VoterNeeds): readonly Unvoted[] {
  const id = ownValidator(needs);
  const { executor } = needs;
  const { timeMs } = executor.at.parent;
  return id === undefined ? [] : unvotedBy(executor.world(), { id, timeMs });
}

/** Digits of an id by which a command finds it. */
const DIGITS = 12;

export function unvotedText(needs: VoterNeeds): WhyView['causes'] {
  const { executor } = needs;
  const { chain } = executor.at;
  const nameOf = namesIn(executor.world(), chain.chainId);
  return ownUnvoted(needs).map(({ key, value }) => ({
    code: 'vote',
    detail:
      "a governance proposal awaits this validator's vote: " +
      `${changeWords(value, { nameOf, chain })}. Vote with busbar approve ` +
      `${toHex(key.id).slice(0, DIGITS)}`,
  }));
}
