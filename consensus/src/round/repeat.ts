// What is sent again (consensus 3.6c): on every timeout and connect the own last messages and the
// proof of lock; to a node that is behind, the votes of the round in which it is stuck (3.6g).
import type { Resend } from '../effect.js';
import type { PeerRef, SignedVote, StatusMessage, Step } from '../input.js';
import { type Context, type HeightState, ownIndex, type Polka, type RoundState } from './state.js';

/** Neighbours whose last status is remembered, to see who is stuck. */
const MAX_TRACKED_PEERS = 1024;
/** From this answer to the same status on, a neighbour gets votes of others, too. */
const STUCK_AFTER = 3;
/** Of so many validators an answer. All votes from all nodes to all would be N^3 messages. */
const SHARE = 4;
/** This answer has all votes, and so has each whose number is twice that of one that had. */
const ALL_AFTER = 8;

const ORDER: Readonly<Record<Step, number>> = {
  idle: 0,
  propose: 1,
  prevote: 2,
  precommit: 3,
  decided: 4,
};

/** The highest prevote quorum known, whether its block was executed here or not. */
function highestPolka(s: HeightState): Polka | undefined {
  let best = s.valid;
  for (const polka of s.polkas.values())
    if (best === undefined || polka.round > best.round) best = polka;
  return best;
}

function certificatesOf(s: HeightState): Resend['certificates'] {
  const out: Resend['certificates'][number][] = [];
  const add = (
    certificateKind: 'commit' | 'committee' | 'proofOfLock',
    certificate: unknown,
  ): void => void out.push({ certificateKind, certificate } as Resend['certificates'][number]);
  if (s.commit !== undefined) add('commit', s.commit);
  for (const polka of new Set([s.valid, highestPolka(s)]))
    if (polka !== undefined) add('proofOfLock', polka.proof);
  const rs = s.rounds.get(s.round);
  if (rs !== undefined && rs.committee.members.size < s.setSize)
    for (const certificate of rs.confirmed.values()) add('committee', certificate);
  return out;
}

/** Own last messages, proofs and status; to everybody unless `to` is given. */
export function resend(
  c: Context,
  s: HeightState,
  to?: { readonly peer: PeerRef; readonly votes: readonly SignedVote[] },
): void {
  const votes = new Set<SignedVote>(to?.votes);
  for (const own of [s.ownPrevote, s.ownPrecommit]) if (own !== undefined) votes.add(own);
  c.out.push({
    kind: 'resend',
    height: s.start.height,
    ...(to === undefined ? {} : { to: to.peer }),
    open: s.sentOpen && s.round === 0,
    ...(s.ownProposal === undefined ? {} : { proposal: s.ownProposal }),
    votes: [...votes],
    certificates: certificatesOf(s),
  });
}

/**
 * The own votes of a round, and for a neighbour that is stuck those of others as well. Each node
 * begins at its own place and goes on with every answer: many helpers cover the set at once, and a
 * single one does in the end.
 */
function helpfulVotes(s: HeightState, rs: RoundState, answers: number): readonly SignedVote[] {
  const own = ownIndex(s);
  const isAll = answers >= ALL_AFTER && (answers & (answers - 1)) === 0;
  const first = ((own ?? 0) + (answers - STUCK_AFTER) * SHARE) % s.setSize;
  const isShared = (index: number): boolean =>
    answers >= STUCK_AFTER && (index - first + s.setSize) % s.setSize < SHARE;
  const wanted = (v: SignedVote | undefined): v is SignedVote =>
    v !== undefined && (isAll || v.validatorIndex === own || isShared(v.validatorIndex));
  return [...rs.prevotes.votes, ...rs.precommits.votes].filter(wanted);
}

/**
 * Status of a neighbour at this height: if it is behind, it gets what it lacks. An answer has a
 * status too, and on a slow line both sides look behind to each other. So the same status is
 * answered once for each turn of the own timer, however often it comes.
 */
export function answerLaggard(c: Context, s: HeightState, status: StatusMessage): void {
  const { peer, round, step } = status;
  const behind = round < s.round || (round === s.round && ORDER[step] < ORDER[s.step]);
  if (!behind || s.step === 'idle') return;
  const last = s.peers.get(peer);
  const same = last !== undefined && last.round === round && last.step === step;
  if (same && last.turn === s.repeatTurns) return;
  const answers = same ? last.answers + 1 : 1;
  if (last !== undefined || s.peers.size < MAX_TRACKED_PEERS)
    s.peers.set(peer, { round, step, answers, turn: s.repeatTurns });
  const rs = s.rounds.get(round);
  resend(c, s, { peer, votes: rs === undefined ? [] : helpfulVotes(s, rs, answers) });
}

/** A new link: what was answered on the one before may never have come, or is forgotten. */
export function greet(c: Context, s: HeightState, peer: PeerRef): void {
  const last = s.peers.get(peer);
  if (last !== undefined) s.peers.set(peer, { ...last, turn: -1 });
  resend(c, s, { peer, votes: [] });
}
