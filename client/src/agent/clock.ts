// Chain time by the wall clock, as every node of the network has it (consensus 5.1).
import type { ClockOrigin } from '../../../core/src/time.js';
import { readSystemMs } from '../../../rpc/src/client/clock.js';
import type { RpcClient } from '../../../rpc/src/client/typedClient.js';

export interface ChainClock {
  readonly rate: number;
  /** The clock of this development chain does not follow real time. */
  readonly isStepped?: boolean;
  /** Chain ms now. */
  now(): number;
  /** UTC ms at which the chain's clock shows `chainMs`. */
  wallAt(chainMs: number): number;
  /** Asks a node for the time, if the clock is stepped by another process. */
  readonly refresh?: (node: Pick<RpcClient, 'call'>) => Promise<void>;
}

/** `readSteppedMs`: the wall ms of a stepped clock, which replaces this machine's. */
export function chainClock(origin: ClockOrigin, readSteppedMs?: () => number): ChainClock {
  const [wallStart, chainStart] = [Number(origin.wallStartMs), Number(origin.chainStartMs)];
  const { rate } = origin;
  const wallNow = readSteppedMs ?? readSystemMs;
  return {
    rate,
    isStepped: readSteppedMs !== undefined,
    now: () => chainStart + rate * (wallNow() - wallStart),
    wallAt: (chainMs) => wallStart + (chainMs - chainStart) / rate,
  };
}

/** `clock` of `chain_parameters`. */
export interface ClockJson {
  readonly wallStartMs: string;
  readonly chainStartMs: string;
  readonly rate: string;
  readonly steppedMs?: string | undefined;
}

/** A stepped clock stands at the time of the node's answer until it is refreshed. */
export function parseClock({ wallStartMs, chainStartMs, rate, steppedMs }: ClockJson): ChainClock {
  const origin = {
    wallStartMs: BigInt(wallStartMs),
    chainStartMs: BigInt(chainStartMs),
    rate: Number(rate),
  };
  if (steppedMs === undefined) return chainClock(origin);
  let nowMs = Number(steppedMs);
  return {
    ...chainClock(origin, () => nowMs),
    async refresh(node) {
      nowMs = Number((await node.call('chain_parameters', {})).clock.steppedMs ?? nowMs);
    },
  };
}

/** UTC ms now, by the source of a chain's clock. */
export const readWallMs = (clock: ChainClock): number =>
  clock.isStepped ? clock.wallAt(clock.now()) : Date.now();

/** A chain that does not run in real time has its own days, which are those of UTC. */
export const isRealTime = ({ rate, isStepped }: Pick<ChainClock, 'rate' | 'isStepped'>): boolean =>
  rate === 1 && isStepped !== true;

/** Transactions wait for the ms after a boundary, but a stepped clock may rest on the boundary. */
export const readSendingMs = (clock: ChainClock): number => clock.now() + (clock.isStepped ? 1 : 0);
