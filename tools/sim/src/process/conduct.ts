// What a simulated node does for the network beside its votes: it gives the value of the beacon
// when it is the herald, shows who proposed two blocks, and takes its turn back as a centre. What
// waits for a block goes into the next one that it makes (consensus 3.8, 4.5b, 6.2, 8.5).
import { equalBytes } from '../../../../core/src/bytes.js';
import type { Evidence, Statement } from '../../../../core/src/conduct.js';
import { PREVOTE } from '../../../../core/src/vote.js';
import type { SignedVote } from '../../../../consensus/src/input.js';
import { centresIn } from '../layout.js';
import type { Act, ProposalWire } from '../messages.js';
import { isOwnValue, type Standing, valueOfHerald } from '../standing.js';
import { broadcast, type Conduct, type Life, send } from './life.js';

export const noConduct = (): Conduct => ({
  shown: new Map(),
  told: new Set(),
  accused: new Set(),
  returning: new Set(),
});

/** A height begins. */
export function beginConduct(life: Life, standing: Standing): void {
  const { world, index, coverage, conditions } = life.needs;
  const { conduct } = life;
  conduct.shown.clear();
  conduct.told.clear();
  const node = world.ownerOf(index);
  const { height, herald, draw } = standing;
  if (herald === node) {
    coverage.count(conditions.isMute === true ? 'heraldSilent' : 'heraldSpoke');
    const value = valueOfHerald(node, height, draw.beacon);
    if (conditions.isMute !== true) broadcast(life, { type: 'herald', height, value });
    conduct.herald = { height, value };
  }
  if (!centresIn(world.layout).includes(node)) return;
  if (standing.allows({ kind: 'return', node })) broadcast(life, { type: 'return', node });
}

/** What the next block of this node does to the network. */
export function actsOf({ needs, conduct }: Life, standing: Standing): readonly Act[] {
  const act = (kind: Act['kind'], nodes: Iterable<number>): readonly Act[] =>
    [...nodes]
      .map((node): Act => ({ kind, node }))
      .filter(standing.allows)
      .slice(0, 1);
  return [
    ...act('member', needs.world.wishes),
    ...act('accuse', conduct.accused),
    ...act('return', conduct.returning),
  ];
}

/** An accusation is a transaction like others: who leaves it out gets no vote. */
export const sparesAccused = ({ conduct }: Life, acts: readonly Act[], at: Standing): boolean =>
  [...conduct.accused].some(
    (node) =>
      at.allows({ kind: 'accuse', node }) &&
      !acts.some((act) => act.kind === 'accuse' && act.node === node),
  );

export function heraldValueFor({ conduct }: Life, standing: Standing): Uint8Array {
  const { herald } = conduct;
  const isNeeded = herald !== undefined && herald.height === standing.height - 1n;
  return isNeeded && isOwnValue(herald.value, standing) ? herald.value : new Uint8Array(0);
}

function contradictionOf(...proposals: readonly [ProposalWire, ProposalWire]): Evidence {
  const [{ signer: publicKey, height, round }] = proposals;
  const said = ({ header, validRound, signature }: ProposalWire): Statement => ({
    ...{ blockHash: header.hash, validRound, signature },
  });
  const [first, second] = proposals;
  return { publicKey, height, round, step: 'proposal', first: said(first), second: said(second) };
}

/** Two proposals of one round are evidence, whoever has shown the second one. */
export function noteProposal(life: Life, m: ProposalWire): void {
  const { ring, world, coverage, application } = life.needs;
  const { shown, accused } = life.conduct;
  if (m.height !== life.machine.snapshot().height) return;
  const first = shown.get(m.round);
  if (first === undefined) {
    shown.set(m.round, m);
    return;
  }
  const isSame = equalBytes(first.header.hash, m.header.hash) && first.validRound === m.validRound;
  if (isSame || !equalBytes(first.signer, m.signer)) return;
  const centre = centresIn(world.layout).find((node) => equalBytes(world.keyOf(node), m.signer));
  // The real state machine takes evidence against an elected validator too.
  if (centre === undefined ? application.witness === undefined : accused.has(centre)) return;
  if (!ring.isProposal(first, first.signer) || !ring.isProposal(m, m.signer)) return;
  if (application.witness !== undefined) return application.witness(contradictionOf(first, m));
  if (centre === undefined) return;
  accused.add(centre);
  world.prove(centre);
  broadcast(life, { type: 'accuse', node: centre });
  coverage.count('centreCaught');
}

/** Who votes for another block than the one that was shown here is shown that one, once. */
export function answerVote(life: Life, from: number, vote: SignedVote): void {
  const { shown, told } = life.conduct;
  const proposal = shown.get(vote.round);
  if (proposal === undefined || vote.step !== PREVOTE || vote.blockHash.length === 0) return;
  const name = `${from} ${vote.round}`;
  if (vote.height !== proposal.height || told.has(name)) return;
  if (equalBytes(vote.blockHash, proposal.header.hash)) return;
  told.add(name);
  send(life, from, proposal);
}
