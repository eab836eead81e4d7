// What a move of the model does to its node (consensus 3.4 to 3.6, 6.1).
import {
  BUILT,
  DECIDED,
  LOCK,
  LOCK_ROUND,
  NONE,
  PRECOMMIT,
  PREVOTE,
  PROPOSE,
  PROPOSED,
  read,
  RESTARTS,
  ROUND,
  SIGNED_TWICE,
  type State,
  STEP,
  VALID,
  VALID_ROUND,
  voteAt,
  write,
} from './height.js';
import { completesQuorum, type Move, type Scenario } from './rules.js';

function vote(s: State, node: number, step: number, value: number): void {
  const field = voteAt(read(s, node, ROUND), step);
  const before = read(s, node, field);
  if (before !== NONE && before !== value) s[SIGNED_TWICE] = 1;
  write(s, node, field, value);
  write(s, node, STEP, step);
}

/** Takes note of a prevote quorum, unless it knows a later one. */
function learn(s: State, { node, value, proof }: Move): void {
  if (proof <= read(s, node, VALID_ROUND)) return;
  write(s, node, VALID_ROUND, proof);
  write(s, node, VALID, value);
}

/** Locks and precommits in one go: the lock is durable before the vote leaves. */
function precommit(s: State, node: number, value: number): void {
  const round = read(s, node, ROUND);
  write(s, node, LOCK_ROUND, round + 1);
  write(s, node, LOCK, value);
  write(s, node, VALID_ROUND, round + 1);
  write(s, node, VALID, value);
  vote(s, node, PRECOMMIT, value);
}

function enter(c: Scenario, s: State, move: Move): void {
  const { node, round } = move;
  write(s, node, ROUND, round);
  write(s, node, STEP, PROPOSE);
  learn(s, move);
  const valid = read(s, node, VALID);
  if (c.proposers[round] !== node || valid === NONE || read(s, node, PROPOSED) !== NONE) return;
  write(s, node, PROPOSED, valid);
  vote(s, node, PREVOTE, valid);
}

/** The newest that it has signed: where a process begins (consensus 3.6e). */
function newestOf(c: Scenario, s: State, node: number): readonly [number, number] {
  for (let round = c.rounds - 1; round >= 0; round--) {
    if (read(s, node, voteAt(round, PRECOMMIT)) !== NONE) return [round, PRECOMMIT];
    if (read(s, node, voteAt(round, PREVOTE)) !== NONE) return [round, PREVOTE];
    if (c.proposers[round] === node && read(s, node, PROPOSED) !== NONE) return [round, PROPOSE];
  }
  return [0, PROPOSE];
}

function restart(c: Scenario, s: State, node: number): void {
  s[RESTARTS] = (s[RESTARTS] as number) + 1;
  const [round, step] = c.bug === 'signState' ? [0, PROPOSE] : newestOf(c, s, node);
  write(s, node, ROUND, round);
  write(s, node, STEP, step);
  write(s, node, BUILT, 0);
  if (c.bug === 'lockRecord') write(s, node, LOCK, NONE);
  if (c.bug === 'lockRecord') write(s, node, LOCK_ROUND, 0);
  write(s, node, VALID, read(s, node, LOCK));
  write(s, node, VALID_ROUND, read(s, node, LOCK_ROUND));
}

export function apply(c: Scenario, before: State, move: Move): State {
  const s = before.slice();
  const { kind, node, value } = move;
  if (kind === 'build') {
    learn(s, move);
    write(s, node, PROPOSED, value);
    write(s, node, BUILT, move.proof === 0 ? 1 : 0);
    if (move.round > 0 || c.committee.includes(node)) vote(s, node, PREVOTE, value);
  } else if (kind === 'prevote') {
    learn(s, move);
    vote(s, node, PREVOTE, value);
    // The votes of the committee and its own are a quorum, and nothing has to be executed.
    if (completesQuorum(c, s, move)) precommit(s, node, value);
  } else if (kind === 'precommit') {
    if (move.proof > 0) precommit(s, node, value);
    else vote(s, node, PRECOMMIT, value);
  } else if (kind === 'enter') enter(c, s, move);
  else if (kind === 'decide') write(s, node, DECIDED, value);
  else restart(c, s, node);
  return s;
}
