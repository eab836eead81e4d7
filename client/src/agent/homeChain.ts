// The chain of a home as the genesis file tells it, with what holds for everybody, its
// clock, and where belief begins when there is no checkpoint. The accounts of genesis are not kept:
// a home has little memory.
import type { TrustedHeader } from '../../../light/src/believe.js';
import { trustedGenesis } from '../../../light/src/start.js';
import type { Chain } from '../../../state/src/chain.js';
import type { Genesis } from '../../../state/src/genesis/genesis.js';
import { chainOf } from '../../../state/src/genesis/start.js';
import { type ChainClock, chainClock } from './clock.js';

export interface HomeChain {
  readonly name: string;
  /** With the markets as the home has last seen them (run/trading.ts). */
  chain: Chain;
  readonly clock: ChainClock;
  /** Start of the chain's clock, chain ms. */
  readonly startMs: number;
  readonly currency: string;
  readonly first: TrustedHeader;
}

export function homeChainOf(genesis: Genesis, readSteppedMs?: () => number): HomeChain {
  const { name, currency, chainId, chainStartMs, time, validators } = genesis;
  return {
    name,
    chain: chainOf(genesis),
    clock: chainClock(genesis, readSteppedMs),
    startMs: Number(chainStartMs),
    currency,
    first: trustedGenesis({
      ...{ chainId, time },
      validators: validators.map(({ publicKey }) => publicKey),
    }),
  };
}
