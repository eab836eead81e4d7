// Traces of the model, carried out by the shipping machine: each move becomes the messages and
// timeouts that bring it about, and the node has to sign what the model says, and nothing else.
import type { PublicKey } from '../../../../core/src/ids.js';
import { PRECOMMIT, PREVOTE, type VoteStep } from '../../../../core/src/vote.js';
import { apply } from './apply.js';
import {
  BAD,
  blockOf,
  DECIDED,
  FAULTY,
  HONEST,
  isBad,
  LOCK,
  LOCK_ROUND,
  MAX_ROUNDS,
  NIL,
  NONE,
  read,
  ROUND,
  type State,
  STATE_BYTES,
  STEP,
  voteAt,
} from './height.js';
import { type Move, othersPast, roundBeyond, type Scenario } from './rules.js';
import { createShipped, Difference, type Shipped, voteName } from './shipped.js';
import {
  certificateOf,
  createTable,
  hashOf,
  headerOf,
  HEIGHT,
  NOWHERE,
  type Table,
  voteOf,
} from './table.js';

interface Replay {
  readonly table: Table;
  readonly nodes: readonly Shipped[];
  state: State;
}

const STEPS = ['propose', 'prevote', 'precommit'];

/** Who has voted so; with the faulty one where two others have. */
function signersOf({ state }: Replay, at: { step: VoteStep; round: number; value: number }) {
  const honest = HONEST.filter((node) => read(state, node, voteAt(at.round, at.step)) === at.value);
  return honest.length >= 3 ? honest : [...honest, FAULTY];
}

function showQuorum(r: Replay, to: Shipped, at: { step: VoteStep; round: number; value: number }) {
  const certificateKind = at.step === PREVOTE ? 'proofOfLock' : 'commit';
  const certificate = certificateOf(at, signersOf(r, at));
  to.give({ kind: 'certificate', certificateKind, certificate });
}

const execute = (to: Shipped, value: number): void =>
  to.give({
    kind: 'verdict',
    height: HEIGHT,
    blockHash: hashOf(value),
    ...(isBad(value) ? { valid: false, code: 'BAD_ROOT' } : { valid: true }),
  });

/** Votes of others in this round, as many as are asked for, and one of the faulty for nothing. */
function showVotes(
  r: Replay,
  to: Shipped,
  at: { readonly step: VoteStep; readonly round: number; readonly count: number },
): void {
  const { step, round, count } = at;
  const others = HONEST.filter((node) => node !== to.node);
  const here = others.filter((node) => read(r.state, node, voteAt(round, step)) !== NONE);
  for (const node of here.slice(0, count)) {
    const value = read(r.state, node, voteAt(round, step));
    to.give({ kind: 'vote', vote: voteOf(node, { step, round, value }) });
  }
  // Who is further on has passed this step.
  for (const node of here.length < count ? others : []) {
    const later = here.includes(node) ? undefined : roundBeyond(r.state, node, round);
    if (later === undefined) continue;
    const value = read(r.state, node, voteAt(later, PREVOTE));
    to.give({ kind: 'vote', vote: voteOf(node, { step: PREVOTE, round: later, value }) });
    break;
  }
  to.give({ kind: 'vote', vote: voteOf(FAULTY, { step, round, value: NOWHERE }) });
}

/** The proposal of the round, from whoever proposes; the faulty one says what the move needs. */
function propose(r: Replay, to: Shipped, { value, round, proof }: Move): void {
  const { table } = r;
  const proposer = table.scenario.proposers[round] as number;
  const said = r.nodes[proposer]?.proposals.get(round);
  if (said !== undefined) {
    if (proof > said.validRound) showQuorum(r, to, { step: PREVOTE, round: proof - 1, value });
    return to.give(said);
  }
  const at = { step: PREVOTE, round: proof - 1, value } as const;
  to.give({
    kind: 'proposal',
    height: HEIGHT,
    round,
    validRound: proof,
    header: headerOf(table, value),
    signer: table.keys[proposer] as PublicKey,
    chainNowMs: 1n,
    ...(proof === 0 ? {} : { proofOfLock: certificateOf(at, signersOf(r, at)) }),
  });
}

/** Nil: at once where something can be proposed that it must refuse, else at the timeout. */
function prevoteNil(r: Replay, to: Shipped, round: number): void {
  const { scenario } = r.table;
  const isLocked = read(r.state, to.node, LOCK) !== NONE;
  if (
    scenario.proposers[round] !== FAULTY ||
    (round === 0 && !scenario.committee.includes(to.node))
  )
    return to.timeOut('propose');
  const refused = blockOf(round, isLocked ? 0 : BAD);
  propose(r, to, { kind: 'prevote', node: to.node, value: refused, round, proof: 0 });
  if (!isLocked) execute(to, refused);
}

function prevote(r: Replay, to: Shipped, move: Move): void {
  const { value, round } = move;
  if (value === NIL) return prevoteNil(r, to, round);
  propose(r, to, move);
  const { committee } = r.table.scenario;
  if (round > 0 || committee.includes(to.node)) return execute(to, value);
  // The first vote of each counts, and that of the faulty one is for nothing.
  to.give({ kind: 'vote', vote: voteOf(FAULTY, { step: PREVOTE, round, value: NOWHERE }) });
  const certificate = certificateOf({ step: PREVOTE, round, value }, committee);
  to.give({ kind: 'certificate', certificateKind: 'committee', certificate });
}

function precommit(r: Replay, to: Shipped, { value, round }: Move): void {
  if (value !== NIL) {
    execute(to, value);
    return showQuorum(r, to, { step: PREVOTE, round, value });
  }
  showVotes(r, to, { step: PREVOTE, round, count: 1 });
  to.timeOut('prevote');
}

function enter(r: Replay, to: Shipped, { value, round, proof }: Move): void {
  const from = read(r.state, to.node, ROUND);
  if (proof > 0) learn(r, to, { value, proof });
  const others = othersPast(r.state, to.node, from, PRECOMMIT);
  const own = read(r.state, to.node, voteAt(from, PRECOMMIT)) === NONE ? 0 : 1;
  if (round === from + 1 && own + others >= 2) {
    showVotes(r, to, { step: PRECOMMIT, round: from, count: 2 - own });
    to.timeOut('precommit');
  } else showVotes(r, to, { step: PREVOTE, round, count: 1 });
}

/** Shows it a prevote quorum, and lets it execute the block. */
function learn(r: Replay, to: Shipped, { value, proof }: Pick<Move, 'value' | 'proof'>): void {
  execute(to, value);
  showQuorum(r, to, { step: PREVOTE, round: proof - 1, value });
}

function build(r: Replay, to: Shipped, { value, round, proof }: Move): void {
  if (proof > 0) learn(r, to, { value, proof });
  if (to.building() !== round) throw new Difference(`node ${to.node} makes no block`);
  to.give({ kind: 'built', height: HEIGHT, round, header: headerOf(r.table, blockOf(round, 0)) });
}

function decide(r: Replay, to: Shipped, { value, round }: Move): void {
  const isAhead = round > read(r.state, to.node, ROUND);
  if (isAhead) execute(to, value);
  showQuorum(r, to, { step: PRECOMMIT, round, value });
  if (!isAhead) execute(to, value);
}

function carryOut(r: Replay, move: Move): void {
  const to = r.nodes[move.node] as Shipped;
  if (move.kind === 'build') return build(r, to, move);
  if (move.kind === 'prevote') return prevote(r, to, move);
  if (move.kind === 'precommit') return precommit(r, to, move);
  if (move.kind === 'enter') return enter(r, to, move);
  if (move.kind === 'decide') return decide(r, to, move);
  to.restart();
  const lock = read(r.state, move.node, LOCK);
  if (lock !== NONE) execute(to, lock);
}

/** What a node has signed and where it is must be what the model says. */
function compare({ state }: Replay, node: Shipped): void {
  const tell = (what: string, model: unknown, machine: unknown): void => {
    if (model === machine) return;
    const difference = `${what}: the model says ${String(model)}, the machine ${String(machine)}`;
    throw new Difference(`node ${node.node}, ${difference}`);
  };
  const decided = read(state, node.node, DECIDED);
  tell('decision', decided, node.decided() ?? NONE);
  // Who has decided may have signed one vote more on its way there.
  if (decided !== NONE) return;
  for (let round = 0; round < MAX_ROUNDS; round++)
    for (const step of [PREVOTE, PRECOMMIT])
      tell(
        `${STEPS[step]} of round ${round}`,
        read(state, node.node, voteAt(round, step)),
        node.votes.get(voteName(round, step)) ?? NONE,
      );
  const { round, step, lockRound } = node.at();
  tell('round', read(state, node.node, ROUND), round);
  tell('step', STEPS[read(state, node.node, STEP)], step);
  tell('lock', read(state, node.node, LOCK_ROUND), lockRound);
}

/** The first difference between the model and the machine along a trace. */
export function replay(
  c: Scenario,
  trace: readonly Move[],
): { readonly after: number; readonly what: string } | undefined {
  const table = createTable(c);
  const r: Replay = {
    table,
    nodes: HONEST.map((node) => createShipped(table, node)),
    state: new Uint8Array(STATE_BYTES),
  };
  for (const [at, move] of trace.entries()) {
    try {
      carryOut(r, move);
      r.state = apply(c, r.state, move);
      for (const node of r.nodes) compare(r, node);
    } catch (cause) {
      if (!(cause instanceof Difference)) throw cause;
      return { after: at, what: cause.message };
    }
  }
  return undefined;
}
