// The nodes of one process on a stepped clock, as the stepper drives them (docs/decisions/0067).
import { setImmediate as nextTurn, setTimeout as sleep } from 'node:timers/promises';
import { toHex } from '../../../core/src/bytes.js';
import type { RunningParts } from '../parts.js';
import type { SteppedClock } from './steppedClock.js';

/** The state of a node that has done all it can at the present time. */
export interface NodeReport {
  readonly chain: string;
  readonly height: number;
  /** A height is under way, and the node waits for its peers or for a timeout. */
  readonly isWaiting: boolean;
  /** The number of inputs that consensus has handled, to tell a slow height from a stuck one. */
  readonly inputs: number;
}

export interface ProcessReport {
  readonly nodes: readonly NodeReport[];
  /** Wall ms of the earliest timer. */
  readonly dueMs: number;
}

/** No node has work, but some wait for a peer. */
export interface Stall {
  /** The nodes that have begun a height. Their idle peers then begin it too. */
  readonly waiting: readonly NodeReport[];
  /** Real ms since the last request, which count towards the timeouts of consensus. */
  readonly ms: number;
}

export interface SteppedNodes {
  /** Sets the time, but fires no timer: a peer with the old time would refuse a new block. */
  moveTo(wallMs: number): Promise<void>;
  /** Fires the timers that are due, and waits until the nodes are idle or need their peers. */
  settle(needsBlock: boolean, stall?: Stall): Promise<ProcessReport>;
}

/** Real ms between two checks of a busy node. */
const POLL_MS = 1;
/** A node that has waited for its peers during so many checks reports that. */
const WAITING_POLLS = 20;

const isBusy = ({ loop, intake, sync }: RunningParts): boolean =>
  !loop.isIdle || intake.isBusy || sync.running;

const describe = ({ options, executor, machine, loop }: RunningParts): NodeReport => ({
  chain: toHex(options.genesis.chainId),
  height: Number(executor.at.parent.height),
  isWaiting: machine.snapshot().step !== 'idle',
  inputs: loop.inputCount,
});

/** A node that has begun a height is left alone: a new input would hide that it waits. */
function isIdleBehindClock(node: RunningParts): boolean {
  if (describe(node).isWaiting) return false;
  const { options, executor } = node;
  const { height, timeMs } = executor.at.parent;
  return height === 0n || timeMs < options.clock.chainNowMs();
}

function isAwaited(node: RunningParts, waiting: readonly NodeReport[]): boolean {
  const { chain, height, isWaiting } = describe(node);
  return !isWaiting && waiting.some((peer) => peer.chain === chain && peer.height === height);
}

const openHeight = ({ loop }: RunningParts): void =>
  loop.push({ kind: 'reason', why: 'boundary', ids: [] });

export function createSteppedNodes(
  clock: SteppedClock,
  listNodes: () => readonly RunningParts[],
): SteppedNodes {
  return {
    moveTo: async (wallMs) => clock.moveTo(wallMs),
    async settle(needsBlock, { waiting, ms } = { waiting: [], ms: 0 }) {
      // Messages that have arrived in a socket are read before the node counts as idle.
      await nextTurn();
      if (!listNodes().some(isBusy)) clock.shortenTimers(ms);
      for (const node of listNodes())
        if (!isBusy(node) && isAwaited(node, waiting)) openHeight(node);
      for (let polls = 0; ; await sleep(POLL_MS)) {
        clock.fireDue();
        const all = listNodes();
        if (needsBlock && !all.some(isBusy)) all.filter(isIdleBehindClock).forEach(openHeight);
        if (all.some(isBusy) || clock.dueMs <= clock.wallMs()) continue;
        const nodes = all.map(describe);
        if (!nodes.some(({ isWaiting }) => isWaiting) || ++polls >= WAITING_POLLS)
          return { nodes, dueMs: clock.dueMs };
      }
    },
  };
}
