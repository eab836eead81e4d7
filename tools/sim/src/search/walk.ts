// The other way round: the shipping machines get messages in an order of chance, one by one, and
// the model has to know every step that they take. So what the search has looked through is all
// that they can do.
import type { PublicKey } from '../../../../core/src/ids.js';
import { PRECOMMIT, PREVOTE, type VoteStep } from '../../../../core/src/vote.js';
import type { Prng } from '../../../../lab/src/discreteEvents/prng.js';
import { apply } from './apply.js';
import {
  BAD,
  blockOf,
  DECIDED,
  FAULTY,
  GOOD,
  HONEST,
  isBad,
  LOCK_ROUND,
  NIL,
  NONE,
  OTHER,
  PROPOSED,
  read,
  RESTARTS,
  ROUND,
  type State,
  STATE_BYTES,
  STEP,
  voteAt,
} from './height.js';
import { movesOf, type Scenario } from './rules.js';
import { createShipped, type Shipped, voteName } from './shipped.js';
import {
  certificateOf,
  createTable,
  hashOf,
  headerOf,
  HEIGHT,
  type Subject,
  type Table,
  voteOf,
} from './table.js';

const STEPS = ['propose', 'prevote', 'precommit'];
/** Moves of a node that one message can bring about. */
const MOST_MOVES = 5;

interface Walk {
  readonly scenario: Scenario;
  readonly table: Table;
  readonly nodes: readonly Shipped[];
  readonly prng: Prng;
}

const hasVoted = (node: Shipped, { step, round, value }: Subject): boolean =>
  node.votes.get(voteName(round, step)) === value;

/** Signers of a certificate, where there can be one of so many. */
function signersOf({ nodes }: Walk, subject: Subject, least: number): readonly number[] {
  const honest = HONEST.filter((node) => hasVoted(nodes[node] as Shipped, subject));
  const signers = honest.length >= least ? honest.slice(0, least) : [...honest, FAULTY];
  return signers.length >= least ? signers : [];
}

/** What somebody has voted for, or anything. */
function subjectOf({ scenario, prng, nodes }: Walk): Subject {
  const [name, voted] = prng.pick([...prng.pick(nodes).votes, [undefined, NIL]] as const);
  if (name !== undefined) {
    const [at, step] = name.split('/').map(Number) as [number, VoteStep];
    return { round: at, step, value: voted };
  }
  const round = prng.below(scenario.rounds);
  const made = prng.below(round + 1);
  const value = prng.pick([NIL, blockOf(made, prng.pick([GOOD, GOOD, OTHER]))]);
  return { step: prng.pick([PREVOTE, PRECOMMIT]), round, value };
}

/** A vote of another: what it has said, or whatever the faulty one likes. */
function giveVote(w: Walk, to: Shipped): void {
  const subject = subjectOf(w);
  const voters = HONEST.filter((node) => hasVoted(w.nodes[node] as Shipped, subject));
  const from = w.prng.pick([...voters, FAULTY]);
  if (from !== to.node) to.give({ kind: 'vote', vote: voteOf(from, subject) });
}

function giveCertificate(w: Walk, to: Shipped): void {
  const subject = subjectOf(w);
  if (subject.value === NIL) return;
  const { committee } = w.scenario;
  const { step, round } = subject;
  if (step === PREVOTE && round === 0 && w.prng.chance(0.5)) {
    const isWhole = committee.every(
      (node) => node === FAULTY || hasVoted(w.nodes[node] as Shipped, subject),
    );
    const certificate = certificateOf(subject, committee);
    if (isWhole) to.give({ kind: 'certificate', certificateKind: 'committee', certificate });
    return;
  }
  const signers = signersOf(w, subject, 3);
  if (signers.length === 0) return;
  const certificateKind = step === PREVOTE ? 'proofOfLock' : 'commit';
  to.give({ kind: 'certificate', certificateKind, certificate: certificateOf(subject, signers) });
}

function giveProposal(w: Walk, to: Shipped): void {
  const { scenario, table, prng } = w;
  const round = prng.pick([to.at().round, prng.below(scenario.rounds)]);
  const proposer = scenario.proposers[round] as number;
  if (proposer !== FAULTY) {
    const said = w.nodes[proposer]?.proposals.get(round);
    return said === undefined ? undefined : to.give(said);
  }
  const fresh = blockOf(round, prng.pick([GOOD, OTHER, BAD]));
  const older = { ...subjectOf(w), step: PREVOTE } as const;
  const signers = older.round < round && older.value !== NIL ? signersOf(w, older, 3) : [];
  const value = signers.length > 0 ? older.value : fresh;
  to.give({
    ...{ kind: 'proposal', height: HEIGHT, round, chainNowMs: 1n },
    validRound: signers.length > 0 ? older.round + 1 : 0,
    header: headerOf(table, value),
    signer: table.keys[proposer] as PublicKey,
    ...(signers.length > 0 ? { proofOfLock: certificateOf(older, signers) } : {}),
  });
}

function giveVerdict({ prng }: Walk, to: Shipped): void {
  const asked = to.asked();
  if (asked.length === 0) return;
  const value = prng.pick(asked);
  const verdict = { kind: 'verdict', height: HEIGHT, blockHash: hashOf(value) } as const;
  if (isBad(value)) to.give({ ...verdict, valid: false, code: 'BAD_ROOT' });
  else to.give({ ...verdict, valid: true });
}

function giveBlock({ table }: Walk, to: Shipped): void {
  const round = to.building();
  if (round === undefined || round !== to.at().round) return;
  to.give({ kind: 'built', height: HEIGHT, round, header: headerOf(table, blockOf(round, GOOD)) });
}

function giveTimeout({ prng }: Walk, to: Shipped): void {
  const timers = to.timers();
  if (timers.length > 0) to.timeOut(prng.pick(timers));
}

const restart = (_: Walk, to: Shipped): void => to.restart();

const GIFTS = [
  giveVote,
  giveVote,
  giveVote,
  giveCertificate,
  giveProposal,
  giveProposal,
  giveVerdict,
  giveVerdict,
  giveBlock,
  giveTimeout,
] as const;

/** Whether this is what the node has signed, and where it is, after so many restarts of all. */
function isSeen(s: State, node: Shipped, restarts: number): boolean {
  const at = node.node;
  if (s[RESTARTS] !== restarts) return false;
  const [proposed] = [...node.proposals.values()].map(({ header }) => header.hash[0]);
  if (read(s, at, DECIDED) !== (node.decided() ?? NONE)) return false;
  if (read(s, at, PROPOSED) !== (proposed ?? NONE)) return false;
  for (let round = 0; round < 3; round++)
    for (const step of [PREVOTE, PRECOMMIT])
      if (read(s, at, voteAt(round, step)) !== (node.votes.get(voteName(round, step)) ?? NONE))
        return false;
  const { round, step, lockRound } = node.at();
  if (step === 'decided') return true;
  return (
    read(s, at, ROUND) === round &&
    STEPS[read(s, at, STEP)] === step &&
    read(s, at, LOCK_ROUND) === lockRound
  );
}

/** States of the model in which the node is where it is now, from those before the message. */
function follow(
  c: Scenario,
  states: ReadonlyMap<string, State>,
  to: { readonly node: Shipped; readonly restarts: number },
): ReadonlyMap<string, State> {
  const { node, restarts } = to;
  const found = new Map<string, State>();
  const seen = new Map(states);
  let edge = [...states.values()];
  for (let moves = 0; moves <= MOST_MOVES && edge.length > 0; moves++) {
    for (const s of edge) if (isSeen(s, node, restarts)) found.set(s.join(), s);
    edge = edge.flatMap((s) =>
      movesOf(c, s)
        .filter((move) => move.node === node.node && move.round < c.rounds)
        .map((move) => apply(c, s, move))
        .filter((next) => !seen.has(next.join()) && seen.set(next.join(), next)),
    );
  }
  return found;
}

/** What the machine did that the model does not know, after so many messages; or nothing. */
export function walk(c: Scenario, prng: Prng, messages: number): string | undefined {
  const table = createTable(c);
  const nodes = HONEST.map((node) => createShipped(table, node));
  const w: Walk = { scenario: c, table, nodes, prng };
  const first: State = new Uint8Array(STATE_BYTES);
  let states: ReadonlyMap<string, State> = new Map([[first.join(), first]]);
  let restarts = 0;
  for (let i = 0; i < messages; i++) {
    const to = prng.pick(nodes);
    if (to.decided() !== undefined) continue;
    const before = JSON.stringify([...to.votes]);
    const isRestart = restarts < c.restarts && prng.chance(0.02);
    const gift = isRestart ? restart : prng.pick(GIFTS);
    if (isRestart) restarts += 1;
    gift(w, to);
    if (to.at().round >= c.rounds) return undefined;
    states = follow(c, states, { node: to, restarts });
    if (states.size === 0) {
      const { round, step } = to.at();
      const votes = JSON.stringify([...to.votes]);
      return `node ${to.node} after ${gift.name}: ${before}, then ${votes} in ${round} ${step}`;
    }
  }
  return undefined;
}
