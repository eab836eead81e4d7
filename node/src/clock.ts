// Chain time, made of wall time (consensus 5.1).
import { ProtocolError } from '../../core/src/errors.js';
import { type Clock, systemClock } from '../../rpc/src/client/clock.js';
import type { Genesis } from '../../state/src/genesis/genesis.js';
import type { NodeClock } from './ports.js';

type ClockGenesis = Pick<Genesis, 'demo' | 'wallStartMs' | 'chainStartMs' | 'rate'>;

/** `stepped` replaces this machine's clock. Throws CONFIG unless the chain is a demo. */
export function createNodeClock(genesis: ClockGenesis, stepped?: Clock): NodeClock {
  const { demo, wallStartMs, chainStartMs, rate } = genesis;
  if (stepped !== undefined && !demo)
    throw new ProtocolError(
      'CONFIG',
      'only a demo chain can run on a stepped clock: create one with busbar dev --step',
    );
  const { wallMs, monotonicMs } = stepped ?? systemClock;
  const chainNowMs = (): bigint => {
    const ms = chainStartMs + BigInt(rate) * (BigInt(Math.floor(wallMs())) - wallStartMs);
    return ms < 0n ? 0n : ms;
  };
  return { monotonicMs, chainNowMs, stepped, lastRevert: stepped?.lastRevert };
}
