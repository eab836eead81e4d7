// What a home believes, begun from its folder: from the newest header on its disk, else from the
// checkpoint that it was given, else from the genesis file.
import type { VerifySignature } from '../../../core/src/vote.js';
import type { HomeChain } from '../../../client/src/agent/homeChain.js';
import type { Checkpoint } from '../folder/settings.js';
import { Belief, type BeliefOptions } from './belief.js';
import { beginAt } from './checkpoint.js';

export interface OpenBelief extends Pick<BeliefOptions, 'paths' | 'events' | 'nodes' | 'now'> {
  readonly home: HomeChain;
  /** Absent: the account is not known yet. */
  readonly findOwner?: BeliefOptions['findOwner'];
  readonly verify: VerifySignature;
  /** As it is when it is needed: a person may change it. */
  readonly checkpoint: () => Checkpoint | undefined;
}

/** Throws STORE_DAMAGED. */
export function openBelief({ home, verify, checkpoint, ...rest }: OpenBelief): Belief {
  const { chain, clock, first } = home;
  const { chainId, consensus } = chain;
  const { trustingPeriodMs, maxIdleMs } = consensus;
  return new Belief({
    ...rest,
    ...{ clock, maxIdleMs, genesis: first },
    writing: { currency: home.currency, priceDecimals: chain.priceDecimals },
    believe: { chainId, trustingPeriodMs: BigInt(trustingPeriodMs), verify },
    begin: async () => {
      const given = checkpoint();
      return given === undefined ? first : beginAt(rest.nodes, chainId, given);
    },
  });
}
