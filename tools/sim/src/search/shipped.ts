// One node that runs the shipping machine for the replay of a trace: what it is given comes one
// message at a time, and what it signs is written down. Its disk is an array that outlives it.
import { present } from '../../../../core/src/assert.js';
import { PRECOMMIT, PREVOTE } from '../../../../core/src/vote.js';
import type { Effect, SignProposal, SignVote } from '../../../../consensus/src/effect.js';
import type {
  Input,
  LockRecord,
  ProposalMessage,
  SignMark,
  StartHeight,
  TimerName,
} from '../../../../consensus/src/input.js';
import { createMachine } from '../../../../consensus/src/machine.js';
import type { ConsensusMachine } from '../../../../consensus/src/port.js';
import { SIGNATURE, headerOf, type Table, valueOf } from './table.js';

/** A machine that does what the model does not expect of it, or signs what it must not. */
export class Difference extends Error {
  override name = 'Difference';
}

export interface Shipped {
  readonly node: number;
  give(input: Input): void;
  /** The timeout of its round, which must run. */
  timeOut(timer: TimerName): void;
  restart(): void;
  /** By round and step: what it has voted for. */
  readonly votes: ReadonlyMap<string, number>;
  readonly proposals: ReadonlyMap<number, ProposalMessage>;
  readonly at: () => ReturnType<ConsensusMachine['snapshot']>;
  /** Timeouts of its round that run. */
  readonly timers: () => readonly TimerName[];
  /** Blocks that it wants to be executed. */
  readonly asked: () => readonly number[];
  /** The round for which it makes a block. */
  readonly building: () => number | undefined;
  readonly decided: () => number | undefined;
}

const ROUND_TIMERS = ['propose', 'prevote', 'precommit'] as const;

export const voteName = (round: number, step: number): string => `${round}/${step}`;

interface Process {
  readonly machine: ConsensusMachine;
  readonly timers: Set<string>;
  readonly asked: Set<number>;
  building?: number;
}

interface Disk {
  readonly marks: SignMark[];
  lock?: LockRecord;
  decided?: number;
  readonly votes: Map<string, number>;
  readonly proposals: Map<number, ProposalMessage>;
}

function keepMark(disk: Disk, mark: SignMark): void {
  const known = disk.marks.some(
    (m) => m.round === mark.round && m.step === mark.step && valueOf(m) === valueOf(mark),
  );
  if (!known) disk.marks.unshift(mark);
}

function signVote(disk: Disk, node: number, e: SignVote): Input {
  const { step, height, round, blockHash } = e;
  const name = voteName(round, step);
  const before = disk.votes.get(name);
  if (before !== undefined && before !== valueOf(e))
    throw new Difference(`node ${node} signs two votes in round ${round}`);
  disk.votes.set(name, valueOf(e));
  keepMark(disk, { height, round, step: step === PREVOTE ? 'prevote' : 'precommit', blockHash });
  if (step === PRECOMMIT && blockHash.length > 0 && disk.lock?.round !== round)
    throw new Difference(`node ${node} precommits in round ${round} without a lock`);
  return {
    kind: 'vote',
    vote: { step, height, round, blockHash, validatorIndex: node, signature: SIGNATURE },
  };
}

function signProposal(disk: Disk, table: Table, node: number, e: SignProposal): Input {
  const { height, round, validRound, blockHash, proofOfLock } = e;
  const header = headerOf(table, valueOf(e));
  const message: ProposalMessage = {
    kind: 'proposal',
    height,
    round,
    validRound,
    header,
    signer: table.keys[node] as ProposalMessage['signer'],
    chainNowMs: header.timeMs,
    ...(proofOfLock === undefined ? {} : { proofOfLock }),
  };
  keepMark(disk, { height, round, step: 'proposal', blockHash });
  disk.proposals.set(round, message);
  return message;
}

export function createShipped(table: Table, node: number): Shipped {
  const disk: Disk = { marks: [], votes: new Map(), proposals: new Map() };
  const born = (): Process => ({
    machine: createMachine(),
    timers: new Set(),
    asked: new Set(),
  });
  let life = born();
  /** What follows from an effect at once. */
  const answer = (e: Effect): Input | undefined => {
    if (e.kind === 'signVote') return signVote(disk, node, e);
    if (e.kind === 'signProposal') return signProposal(disk, table, node, e);
    if (e.kind === 'persistLock') disk.lock = e.lock;
    else if (e.kind === 'schedule') life.timers.add(`${e.timer} ${e.round}`);
    else if (e.kind === 'execute') life.asked.add(valueOf(e));
    else if (e.kind === 'build') life.building = e.round;
    else if (e.kind === 'decide') disk.decided = valueOf(e);
    else if (e.kind === 'alarm') throw new Difference(`node ${node} sounds an alarm: ${e.what}`);
    return undefined;
  };
  const give = (input: Input): void => {
    const inbox = [input];
    for (let next = inbox.shift(); next !== undefined; next = inbox.shift())
      for (const effect of life.machine.handle(next)) {
        const follows = answer(effect);
        if (follows !== undefined) inbox.push(follows);
      }
  };
  const begin = (): void => {
    life = born();
    const start: StartHeight = {
      ...table.start,
      own: { key: present(table.keys[node], 'each has a key'), index: node },
    };
    give(start);
    const lock = disk.lock === undefined ? {} : { lock: disk.lock };
    give({ kind: 'resume', signed: disk.marks.slice(0, 2), ...lock });
  };
  begin();
  return {
    node,
    give,
    timeOut(timer) {
      const { height, round } = life.machine.snapshot();
      if (!life.timers.has(`${timer} ${round}`))
        throw new Difference(`node ${node} has no ${timer} timer in round ${round}`);
      give({ kind: 'timeout', timer, height, round });
    },
    restart: begin,
    votes: disk.votes,
    proposals: disk.proposals,
    at: () => life.machine.snapshot(),
    timers() {
      const { round } = life.machine.snapshot();
      return ROUND_TIMERS.filter((timer) => life.timers.has(`${timer} ${round}`));
    },
    asked: () => [...life.asked],
    building: () => life.building,
    decided: () => disk.decided,
  };
}
