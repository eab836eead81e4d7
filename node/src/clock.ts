// Chain time, made of wall time (consensus 5.1).
import type { ChainMs } from '../../core/src/amount.js';
import { ProtocolError } from '../../core/src/errors.js';
import { type Clock, systemClock } from '../../rpc/src/client/clock.js';
import type { Genesis } from '../../state/src/genesis/genesis.js';
import type { NodeClock } from './ports.js';

/** `clock` of genesis. */
export interface ChainClockParams {
  readonly wallStartMs: bigint;
  readonly chainStartMs: bigint;
  /** Chain ms per wall ms, 1 or more. */
  readonly rate: bigint;
}

export interface ChainClock {
  /** chainStartMs + rate x (wall - wallStartMs); never negative. */
  now(): ChainMs;
  /** Wall ms until chain time reaches `time`; 0 when it has. */
  wallMsUntil(time: bigint): number;
}

export function createChainClock(
  params: ChainClockParams,
  clock: Pick<Clock, 'wallMs'>,
): ChainClock {
  const { wallStartMs, chainStartMs, rate } = params;
  const at = (wall: bigint): bigint => chainStartMs + rate * (wall - wallStartMs);
  const now = (): ChainMs => {
    const time = at(BigInt(Math.floor(clock.wallMs())));
    return (time > 0n ? time : 0n) as ChainMs;
  };
  return {
    now,
    wallMsUntil(time) {
      const left = time - now();
      return left <= 0n ? 0 : Number((left + rate - 1n) / rate);
    },
  };
}

/** `stepped` replaces this machine's clock. Throws CONFIG unless the chain is a demo. */
export function createNodeClock(genesis: Genesis, stepped?: Clock): NodeClock {
  if (stepped !== undefined && !genesis.demo)
    throw new ProtocolError(
      'CONFIG',
      'only a demo chain can run on a stepped clock: create one with busbar dev --step',
    );
  const clock = stepped ?? systemClock;
  const chain = createChainClock({ ...genesis, rate: BigInt(genesis.rate) }, clock);
  return { monotonicMs: clock.monotonicMs, chainNowMs: chain.now, stepped };
}
