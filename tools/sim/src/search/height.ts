// One height of the consensus as a small model, written from docs/spec/consensus.md alone: nothing
// here or in rules.ts comes from `consensus/`. Four validators, one of them faulty. What it may say
// to whom needs no record: it can say anything at any time. So a state is what the three honest
// ones have signed and hold; what they were sent is whatever made them sign it.

export const HONEST = [0, 1, 2] as const;
export const FAULTY = 3;

/** What is voted for: nothing yet, nil, or a block. */
export const NONE = 0;
export const NIL = 1;

/** Rounds that a state has room for. */
export const MAX_ROUNDS = 4;

/** A faulty proposer makes two good blocks and a bad one in its round, an honest one a good one. */
export const GOOD: number = 0;
export const OTHER: number = 1;
export const BAD: number = 2;
export const blockOf = (round: number, which: number): number => 2 + 3 * round + which;
export const isBad = (value: number): boolean => value > NIL && (value - 2) % 3 === BAD;
export const roundOfBlock = (value: number): number => Math.floor((value - 2) / 3);

/** Steps of a round. */
export const PROPOSE = 0;
export const PREVOTE = 1;
export const PRECOMMIT = 2;

/** Bytes of one node. Rounds of lock and valid value are counted from 1; 0 = none. */
export const ROUND = 0;
export const STEP = 1;
export const DECIDED = 2;
export const LOCK_ROUND = 3;
export const LOCK = 4;
export const VALID_ROUND = 5;
export const VALID = 6;
/** The block that it has proposed; each proposes in one round at most. */
export const PROPOSED = 7;
/** 1 where that block is a fresh one of this process: it is executed. */
export const BUILT = 8;
const VOTES = 9;

export const NODE_BYTES = VOTES + 2 * MAX_ROUNDS;
/** After the nodes: how often one has started anew, and whether one has signed twice. */
export const RESTARTS = 3 * NODE_BYTES;
export const SIGNED_TWICE = RESTARTS + 1;
export const STATE_BYTES = SIGNED_TWICE + 1;

export type State = Uint8Array;

/** Place of a vote among the bytes of its node. */
export const voteAt = (round: number, step: number): number => VOTES + 2 * round + step - 1;

export const read = (s: State, node: number, field: number): number =>
  s[node * NODE_BYTES + field] as number;

export function write(s: State, node: number, field: number, value: number): void {
  s[node * NODE_BYTES + field] = value;
}

/**
 * The value that two of the honest have voted for, if there is one: with the vote of the faulty one
 * a quorum of four. It can be shown to anybody.
 */
export function quorumAt(s: State, field: number): number {
  const [a, b, c] = [read(s, 0, field), read(s, 1, field), read(s, 2, field)];
  if (a !== NONE && (a === b || a === c)) return a;
  return b === c ? b : NONE;
}

/** Votes that the honest have cast after round 0. */
export function laterVotes(s: State): number {
  let votes = 0;
  for (const node of HONEST)
    for (let field = voteAt(1, PREVOTE); field < NODE_BYTES; field++)
      if (read(s, node, field) !== NONE) votes += 1;
  return votes;
}

/** The promise that a state breaks: agreement, validity, or one signature for each step. */
export function brokenBy(s: State): string | undefined {
  const decided = HONEST.map((node) => read(s, node, DECIDED)).filter((value) => value !== NONE);
  if (new Set(decided).size > 1) return 'agreement';
  if (decided.some(isBad)) return 'validity';
  return s[SIGNED_TWICE] === 0 ? undefined : 'signed twice';
}
