// All processes die at the worst moment: one validator is locked on a block of round 0, another one
// on a block of round 1, and nobody knows of both.
import { toHex } from '../../../../core/src/bytes.js';
import { NIL, PREVOTE } from '../../../../core/src/vote.js';
import type { Message } from '../messages.js';
import { Town } from '../town/town.js';
import { type Ending, expect } from './ending.js';
import { seconds } from './goesOn.js';

interface Plan {
  /** Who alone sees the quorum of prevotes in a round, by round. */
  readonly holders: readonly number[];
  /** Validators that see no proposal of round 0. */
  readonly deaf: readonly number[];
  /** Whose prevotes are withheld first: the committee's are needed for its certificate. */
  readonly voters: readonly number[];
}

/**
 * Everybody else lacks as many prevotes for the block as keep it below a quorum, and still sees
 * that a quorum has voted, so that the round ends.
 */
function isKept({ holders, deaf, voters }: Plan, to: number, from: number, m: Message): boolean {
  if (m.type === 'proposal') return m.round === 0 && deaf.includes(to);
  if (m.type === 'certificate')
    return m.certificateKind === 'proofOfLock' && holders[m.certificate.round] !== to;
  if (m.type !== 'vote' || m.vote.step !== PREVOTE || m.vote.blockHash.length === 0) return false;
  const { round } = m.vote;
  if (holders[round] === to) return false;
  const others = voters.filter(
    (node) => node !== to && !deaf.includes(node) && node !== holders[0],
  );
  return others.slice(0, round + 1).includes(from);
}

export const locksOfTwoRounds: Ending = {
  name: 'all crash with locks of two rounds',
  rules: 'consensus 3.5',
  promise: 'a proof of lock of the later round frees the others, and the height is decided',
  play(seed) {
    const town = new Town({ seed, validators: 7 });
    town.blocks(2);
    const { height, committee, members } = town.next;
    const outside = members.filter((_, place) => !committee(0).members.has(place));
    const inside = members.filter((node) => !outside.includes(node));
    const [first = 0, second = 0] = inside;
    const voters = [...outside, ...inside.toReversed()];
    const plan = { holders: [first, second], deaf: outside.slice(0, 2), voters };
    town.cluster.network.faults.keeps = (to, from, message) => isKept(plan, to, from, message);
    const lockOf = (node: number) => {
      const lock = town.nodes[node]?.lock();
      return lock?.height === height ? lock : undefined;
    };
    const isSplit = (): boolean => lockOf(first)?.round === 0 && lockOf(second)?.round === 1;
    const hashes = (): readonly string[] =>
      [first, second].map((n) => toHex(lockOf(n)?.blockHash ?? NIL));
    town.until('locks of two rounds', isSplit);
    const [early, late] = hashes();
    expect(early !== late, 'locks on two blocks');
    // As many as may be away never come back.
    for (const node of inside.slice(2)) town.stop(node);
    town.crashAll();
    const took = town.until('the height is decided', () => BigInt(town.chain.length) >= height);
    const { hash, round } = town.blockAt(height).header;
    const which = toHex(hash) === late ? 'the later one' : `another one, of round ${round},`;
    town.blocks(4);
    expect(toHex(hash) !== early, 'no proof frees a lock of a later round');
    return `${which} is final ${seconds(took)} after the start, without two of them`;
  },
};
