// What an honest node of the model may do next (consensus 3.2 to 3.6), whatever it is sent and
// however late. Messages that change nothing are left out: a node gets them when it needs them.
import {
  BAD,
  blockOf,
  BUILT,
  DECIDED,
  FAULTY,
  GOOD,
  HONEST,
  isBad,
  LOCK,
  LOCK_ROUND,
  MAX_ROUNDS,
  NIL,
  NONE,
  OTHER,
  PRECOMMIT,
  PREVOTE,
  PROPOSE,
  PROPOSED,
  quorumAt,
  read,
  RESTARTS,
  ROUND,
  type State,
  STEP,
  VALID,
  VALID_ROUND,
  voteAt,
} from './height.js';

/** Rules that a planted bug leaves out. */
export const BUGS = ['lock', 'proof', 'execution', 'signState', 'lockRecord'] as const;

export interface Scenario {
  /** Who proposes in round 0, 1, ... */
  readonly proposers: readonly number[];
  /** Committee of round 0. It doubles, so that later ones are the whole set (consensus 4.2). */
  readonly committee: readonly number[];
  /** Rounds that are looked into. */
  readonly rounds: number;
  /** Starts of a process in the middle of the height. */
  readonly restarts: number;
  readonly bug?: (typeof BUGS)[number];
}

/** build: proposes, in its own round. enter: comes to a later round. */
export const MOVES = ['build', 'prevote', 'precommit', 'enter', 'decide', 'restart'] as const;
export type MoveKind = (typeof MOVES)[number];

export interface Move {
  readonly kind: MoveKind;
  readonly node: number;
  readonly value: number;
  /** Of the commit that decides, or the round that is entered. */
  readonly round: number;
  /** Round + 1 of the prevote quorum for the value that it is shown; 0 = none. */
  readonly proof: number;
}

const isMember = (c: Scenario, node: number, round: number): boolean =>
  round > 0 || c.committee.includes(node);

/** Blocks that can be proposed to a node in this round, with the proof of lock that comes along. */
function offersOf(c: Scenario, s: State, round: number): (readonly [number, number])[] {
  const proposer = c.proposers[round] as number;
  const only = proposer === FAULTY ? NONE : read(s, proposer, PROPOSED);
  if (proposer !== FAULTY && only === NONE) return [];
  const fresh = proposer === FAULTY ? [GOOD, OTHER, BAD] : [GOOD];
  const offers = fresh
    .map((which): readonly [number, number] => [blockOf(round, which), 0])
    .filter(([value]) => only === NONE || value === only);
  for (let q = 0; q < round; q++) {
    const value = quorumAt(s, voteAt(q, PREVOTE));
    if (value > NIL && (only === NONE || value === only)) offers.push([value, q + 1]);
  }
  if (c.bug === 'proof' && proposer === FAULTY && round > 0)
    for (const which of [GOOD, OTHER]) offers.push([blockOf(0, which), round]);
  return offers;
}

/** Round 0: outside the committee nobody prevotes before all of it has (consensus 3.4). */
const isVouched = (c: Scenario, s: State, value: number): boolean =>
  c.committee.every((node) => node === FAULTY || read(s, node, voteAt(0, PREVOTE)) === value);

function mayPrevote(
  c: Scenario,
  s: State,
  on: { readonly node: number; readonly offer: readonly [number, number] },
): boolean {
  const { node, offer } = on;
  const [value, proof] = offer;
  if (isBad(value) && c.bug !== 'execution') return false;
  const lock = read(s, node, LOCK);
  const isFree = lock === NONE || lock === value || read(s, node, LOCK_ROUND) <= proof;
  if (!isFree && c.bug !== 'lock') return false;
  return isMember(c, node, read(s, node, ROUND)) || isVouched(c, s, value);
}

/** A fresh block, or one that turns out to have a prevote quorum while that is made. */
function proposals(s: State, node: number, round: number): Move[] {
  const moves: Move[] = [{ kind: 'build', node, value: blockOf(round, GOOD), round, proof: 0 }];
  for (let q = 0; q < round; q++) {
    const value = quorumAt(s, voteAt(q, PREVOTE));
    if (value > NIL) moves.push({ kind: 'build', node, value, round, proof: q + 1 });
  }
  return moves;
}

function prevotes(c: Scenario, s: State, node: number): Move[] {
  const round = read(s, node, ROUND);
  const nil: Move = { kind: 'prevote', node, value: NIL, round, proof: 0 };
  if (c.proposers[round] === node && read(s, node, PROPOSED) === NONE)
    return [nil, ...proposals(s, node, round)];
  return [
    nil,
    ...offersOf(c, s, round)
      .filter((offer) => mayPrevote(c, s, { node, offer }))
      .map(([value, proof]): Move => ({ kind: 'prevote', node, value, round, proof })),
  ];
}

const othersAt = (s: State, node: number, field: number): number =>
  HONEST.filter((other) => other !== node && read(s, other, field) !== NONE).length;

/** The round above this one in which a node has voted, if there is one. */
export function roundBeyond(s: State, node: number, round: number): number | undefined {
  for (let q = round + 1; q < MAX_ROUNDS; q++)
    if (read(s, node, voteAt(q, PREVOTE)) !== NONE) return q;
  return undefined;
}

/**
 * Others that have voted in a step. One that is further on counts as well, though it never voted
 * here (consensus 3.6f); two of them would take the node along.
 */
export function othersPast(s: State, node: number, round: number, step: number): number {
  const field = voteAt(round, step);
  const isBeyond = HONEST.some(
    (other) =>
      other !== node &&
      read(s, other, field) === NONE &&
      roundBeyond(s, other, round) !== undefined,
  );
  return othersAt(s, node, field) + (isBeyond ? 1 : 0);
}

function precommits(c: Scenario, s: State, node: number): Move[] {
  const round = read(s, node, ROUND);
  const field = voteAt(round, PREVOTE);
  const moves: Move[] = [];
  const value = quorumAt(s, field);
  if (value > NIL && (!isBad(value) || c.bug === 'execution'))
    moves.push({ kind: 'precommit', node, value, round, proof: round + 1 });
  // The timeout runs once a quorum has voted: itself, the faulty one and another.
  if (othersPast(s, node, round, PREVOTE) > 0)
    moves.push({ kind: 'precommit', node, value: NIL, round, proof: 0 });
  return moves;
}

/** Rounds that it can come to: the next by timeout, or where another and the faulty one are. */
function nextRounds(c: Scenario, s: State, node: number): number[] {
  const round = read(s, node, ROUND);
  const field = voteAt(round, PRECOMMIT);
  const own = read(s, node, field) === NONE ? 0 : 1;
  const isOver = own + othersPast(s, node, round, PRECOMMIT) >= 2;
  const rounds = isOver ? [round + 1] : [];
  for (let q = round + 1; q < c.rounds; q++)
    if (othersAt(s, node, voteAt(q, PREVOTE)) > 0 && !rounds.includes(q)) rounds.push(q);
  return rounds;
}

/** Who comes to its own round proposes the newest block that it knows a prevote quorum for. */
function entries(c: Scenario, s: State, node: number): Move[] {
  const moves: Move[] = [];
  for (const round of nextRounds(c, s, node)) {
    moves.push({ kind: 'enter', node, value: NONE, round, proof: 0 });
    // With a valid value it proposes at once, so a newer one has to have come before; and what
    // comes in time for a round is precommitted there.
    if (c.proposers[round] !== node || read(s, node, VALID) === NONE) continue;
    const until = read(s, node, ROUND) + (read(s, node, STEP) === PRECOMMIT ? 1 : 0);
    for (let q = read(s, node, VALID_ROUND); q < until; q++) {
      const value = quorumAt(s, voteAt(q, PREVOTE));
      if (value > NIL) moves.push({ kind: 'enter', node, value, round, proof: q + 1 });
    }
  }
  return moves;
}

function decisions(c: Scenario, s: State, node: number): Move[] {
  const moves: Move[] = [];
  for (let round = 0; round < c.rounds; round++) {
    const value = quorumAt(s, voteAt(round, PRECOMMIT));
    if (value > NIL) moves.push({ kind: 'decide', node, value, round, proof: 0 });
  }
  return moves;
}

/** All that can happen next. A move to a round beyond `rounds` is one of them: it is cut. */
export function movesOf(c: Scenario, s: State): Move[] {
  return HONEST.filter((node) => read(s, node, DECIDED) === NONE).flatMap((node) => {
    const moves = [...decisions(c, s, node), ...entries(c, s, node)];
    const step = read(s, node, STEP);
    if (step === PROPOSE) moves.push(...prevotes(c, s, node));
    if (step === PREVOTE) moves.push(...precommits(c, s, node));
    if ((s[RESTARTS] as number) < c.restarts)
      moves.push({ kind: 'restart', node, value: NONE, round: 0, proof: 0 });
    return moves;
  });
}

/**
 * A prevote from outside the committee for the own block, which needs no execution any more: with
 * the votes of the committee it completes a quorum, and the precommit follows at once. Where the
 * faulty one is of the committee its vote need not count: it may have said something else before.
 */
export const completesQuorum = (c: Scenario, s: State, { node, value, round }: Move): boolean =>
  round === 0 &&
  value > NIL &&
  read(s, node, BUILT) === 1 &&
  !c.committee.includes(node) &&
  !c.committee.includes(FAULTY);
