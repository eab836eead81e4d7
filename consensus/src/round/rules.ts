// The rules of Tendermint (arXiv 1807.04938) over the whole set, behind the gate of the committee
// (consensus 3.2 to 3.5). `advance` applies them until none fires; line numbers are the paper's.
//
// Why there are locks. A round can fail at its last step: a quorum has prevoted for block A, some
// validators have precommitted it, and then messages get lost. One node may have got a quorum of
// those precommits, and then A is final for it. The others know nothing of that and go on to the
// next round. If they voted for another block there, one height could have two final blocks. So
// whoever precommits a block is locked on it: in later rounds it prevotes for no other one.
//
// How a lock ends. Often A was not final, and the votes of those locked on it are missing for every
// other block. A proof of lock sets them free: the prevotes of a quorum for block B, from a later
// round than the lock. If A were final there could be no such proof, since so many honest
// validators would be locked on A that the rest is no quorum. So who sees one may vote for B.
//
// How all come together again. A node keeps the newest block that it has a proof of lock for and
// has executed itself: its valid value. When its turn comes it proposes that block again, with the
// proof, in place of a new one. Those who are locked on an older block can then vote for it.
import type { Hash } from '../../../core/src/hash.js';
import type { NilReason } from '../effect.js';
import type { TimeoutElapsed } from '../input.js';
import { countFor, keyOf, NIL_KEY, type Tally } from '../votes/tally.js';
import { adoptValidValue, provenRound } from './blocks.js';
import { resend } from './repeat.js';
import { enterRound, jumpIfLeftBehind, scheduleRound } from './rounds.js';
import { castNilPrecommit, castPrevote, lockAndPrecommit, lockForbids } from './sign.js';
import {
  type Context,
  currentRound,
  type HeightState,
  isInvalid,
  isValid,
  ownIndex,
  type Proposal,
  type RoundState,
} from './state.js';

/** Applies every rule that holds, until none does. */
export function advance(c: Context, s: HeightState): void {
  for (;;) {
    adoptValidValue(s);
    if (decide(c, s) || s.step === 'idle') return;
    if (jumpIfLeftBehind(c, s)) continue;
    if (prevote(c, s) || precommit(c, s) || nextRound(c, s)) continue;
    return armQuorumTimers(c, s);
  }
}

/**
 * Line 49: a precommit quorum of any round and an own execution. True when nothing is left to do.
 */
function decide(c: Context, s: HeightState): boolean {
  if (s.step === 'decided') return true;
  const { commit } = s;
  if (commit === undefined || s.alarmed) return false;
  const key = keyOf(commit.blockHash);
  const { height } = s.start;
  if (isInvalid(s, key)) {
    s.alarmed = true;
    c.out.push({ kind: 'alarm', what: 'certifiedInvalid', height, certificates: [commit] });
    return false;
  }
  if (!isValid(s, key)) return false;
  s.step = 'decided';
  if (isCompletedHere(s, commit.round))
    c.out.push({ kind: 'publishCertificate', certificateKind: 'commit', certificate: commit });
  const blockHash = commit.blockHash as Hash;
  c.out.push({ kind: 'decide', height, round: commit.round, blockHash, certificate: commit });
  return true;
}

/**
 * The proposer of the deciding round hands its certificate to those who only follow; everybody else
 * counted the same precommits, and who missed some asks by its status.
 */
const isCompletedHere = (s: HeightState, round: number): boolean =>
  s.ownProposal !== undefined && s.ownProposal.round === round;

/** Lines 22 and 28: ends the propose step once the proposal can be judged. */
function prevote(c: Context, s: HeightState): boolean {
  if (s.step !== 'propose') return false;
  const rs = currentRound(s);
  const choice = prevoteChoice(s, rs);
  if (choice instanceof Uint8Array) castPrevote(c, s, choice);
  else if (choice.final || quorumSpoke(s, rs)) castPrevote(c, s, choice.why);
  else return false;
  return true;
}

interface NotYet {
  /** Nothing that may still come changes it: nil at once. */
  readonly final: boolean;
  readonly why: NilReason;
}
const no = (why: NilReason): NotYet => ({ final: true, why });
const wait = (why: NilReason): NotYet => ({ final: false, why });

/** The block to prevote, or why not (yet). */
function prevoteChoice(s: HeightState, rs: RoundState): Hash | NotYet {
  const { proposal } = rs;
  if (proposal === undefined) return wait('NO_PROPOSAL');
  if (proposal.refusal !== undefined) return no(proposal.refusal);
  const { key, message } = proposal;
  if (isInvalid(s, key)) return no(s.blocks.get(key)?.verdict?.code ?? 'BAD_BLOCK');
  const proven = provenRound(s, key, s.round);
  if (message.validRound > 0 && proven < 0) return wait('NO_PROPOSAL');
  if (lockForbids(s, key, proven)) return no('LOCKED');
  if (proven < 0 && leavesOut(s, key)) return no('LEAVES_OUT');
  // In every round: otherwise one proposer could park any period by waiting long enough.
  if (proven < 0 && s.blocks.get(key)?.verdict?.parksNeedlessly === true)
    return no('STEP_SUCCEEDS');
  return gateChoice(s, rs, { proposal, proven });
}

/**
 * Only a fresh block, and only in the first rounds: who knows of a transaction differs from node to
 * node, and must never keep a height from its end (consensus 6.3).
 */
const leavesOut = (s: HeightState, key: string): boolean =>
  s.round < (s.start.inclusionRounds ?? 0) && s.blocks.get(key)?.verdict?.leavesOut === true;

/** Members vote after full execution; others once the committee, or an earlier quorum, vouches. */
function gateChoice(
  s: HeightState,
  rs: RoundState,
  on: { readonly proposal: Proposal; readonly proven: number },
): Hash | NotYet {
  const { key, message } = on.proposal;
  const own = ownIndex(s);
  const isMember = own !== undefined && rs.committee.members.has(own);
  if (isMember) return isValid(s, key) ? message.header.hash : wait('EXECUTING');
  const vouched = rs.confirmed.has(key) || on.proven >= 0;
  return vouched ? message.header.hash : wait('NO_CERTIFICATE');
}

/**
 * The round has spoken: a nil quorum, or a prevote quorum whose block was executed here. Waiting
 * longer for a proposal could change nothing, and the precommit waits for this prevote.
 */
const quorumSpoke = (s: HeightState, rs: RoundState): boolean =>
  countFor(rs.prevotes, NIL_KEY) >= s.quorum ||
  (rs.polka !== undefined && isValid(s, rs.polka.key));

/** Lines 36 and 44: a quorum of prevotes was seen, for a block or for nil. */
function precommit(c: Context, s: HeightState): boolean {
  if (s.step !== 'prevote') return false;
  const rs = currentRound(s);
  if (rs.polka !== undefined && isValid(s, rs.polka.key)) lockAndPrecommit(c, s, rs.polka);
  else if (countFor(rs.prevotes, NIL_KEY) >= s.quorum) castNilPrecommit(c, s, 'NO_QUORUM_SEEN');
  else return false;
  return true;
}

/** A nil precommit quorum: nothing can be decided in this round any more. */
function nextRound(c: Context, s: HeightState): boolean {
  if (countFor(currentRound(s).precommits, NIL_KEY) < s.quorum) return false;
  enterRound(c, s, s.round + 1);
  return true;
}

/**
 * Whether a quorum has voted in this step, or is further on. A process that starts again knows only
 * the last of its votes, so where all did, those of an earlier round may be gone (consensus 3.6f).
 */
function hasQuorumVoted(s: HeightState, rs: RoundState, tally: Tally): boolean {
  if (tally.total >= s.quorum) return true;
  // Asked after every vote: the set is gone through only where it may be enough.
  const later = tally === rs.prevotes ? rs.precommits.total : 0;
  if (tally.total + later + s.furtherOn < s.quorum) return false;
  let voted = 0;
  for (let i = 0; i < s.setSize; i++) {
    const isPast = (s.furthest[i]?.round ?? -1) > rs.round;
    const isLater = tally === rs.prevotes && rs.precommits.votes[i] !== undefined;
    if (tally.votes[i] !== undefined || isPast || isLater) voted += 1;
  }
  return voted >= s.quorum;
}

/** Lines 34 and 47: a quorum of any votes starts the timeout of the step, once a round. */
function armQuorumTimers(c: Context, s: HeightState): void {
  const rs = currentRound(s);
  const isPrevoting = s.step === 'prevote' && !rs.prevoteTimer;
  if (isPrevoting && (rs.polka !== undefined || hasQuorumVoted(s, rs, rs.prevotes))) {
    rs.prevoteTimer = true;
    scheduleRound(c, s, 'prevote');
  }
  if (!rs.precommitTimer && hasQuorumVoted(s, rs, rs.precommits)) {
    rs.precommitTimer = true;
    scheduleRound(c, s, 'precommit');
  }
}

/** Lines 57 to 65: the timeout of a step, if the machine is still in it. */
export function onRoundTimeout(c: Context, s: HeightState, timeout: TimeoutElapsed): void {
  if (timeout.round !== s.round || s.step === 'idle' || s.step === 'decided') return;
  const rs = currentRound(s);
  if (timeout.timer === 'propose' && s.step === 'propose') {
    resend(c, s);
    const choice = prevoteChoice(s, rs);
    castPrevote(c, s, choice instanceof Uint8Array ? choice : choice.why);
  } else if (timeout.timer === 'prevote' && s.step === 'prevote') {
    resend(c, s);
    castNilPrecommit(c, s, rs.polka === undefined ? 'NO_QUORUM_SEEN' : 'EXECUTING');
  } else if (timeout.timer === 'precommit' && rs.precommitTimer) {
    resend(c, s);
    enterRound(c, s, s.round + 1);
  }
}
