// What follows from the final blocks of a town for the next ones, by the rules of the state: who
// has a vote, who proposes, which committee is drawn.
import { toHex } from '../../../../core/src/bytes.js';
import { present } from '../../../../core/src/assert.js';
import type { PublicKey } from '../../../../core/src/ids.js';
import { quorumOf, type Validator } from '../../../../core/src/validators.js';
import { PREVOTE, PRECOMMIT, proposalBytes, voteBytes } from '../../../../core/src/vote.js';
import { timingOf } from '../../../../node/src/engine/height.js';
import type { Genesis } from '../../../../state/src/genesis/genesis.js';
import type { Hash } from '../../../../core/src/hash.js';
import type { Statement } from '../keys.js';
import type { Layout } from '../layout.js';
import { committeesOf, type Standing } from '../standing.js';
import type { World } from '../world.js';
import { Books, type Duties, type Letters } from './books.js';
import { keyOfPerson, sealWith } from './people.js';

export interface TownWorld extends World {
  /** As the final blocks have left them. */
  readonly application: Books;
  /** The state machine of each node. */
  readonly applications: ReadonlyMap<number, Books>;
}

function bytesOf(chainId: Hash, { kind, height, round, validRound, hash }: Statement): Uint8Array {
  const place = { height, round, blockHash: hash };
  if (kind === 'proposal')
    return proposalBytes(chainId, { ...place, validRound, blockHash: hash as Hash });
  return voteBytes(chainId, { ...place, step: kind === 'prevote' ? PREVOTE : PRECOMMIT });
}

/** The node of each key, as people have the numbers of their nodes. */
const nodesByKey = ({ validators, centres }: Layout): ReadonlyMap<string, number> =>
  new Map(
    Array.from({ length: validators + centres }, (_, node) => [toHex(keyOfPerson(node)), node]),
  );

function standingAfter({ context }: Books, members: readonly number[]): Standing {
  const { height, set, draw, proposers } = context;
  return {
    ...{ height, members, set, draw, proposers },
    quorum: quorumOf(set.length),
    committee: committeesOf(draw, height),
    heraldValue: new Uint8Array(0),
    allows: () => false,
  };
}

export interface TownFacts {
  readonly genesis: Genesis;
  readonly layout: Layout;
  readonly letters: Letters;
  readonly dutiesOf: (node: number) => Duties;
}

export function createTownWorld({ genesis, layout, letters, dutiesOf }: TownFacts): TownWorld {
  const books = new Books(genesis, letters);
  const applications = new Map<number, Books>();
  const nodeOf = nodesByKey(layout);
  const nodesOf = (set: readonly Validator[]): readonly number[] =>
    set.map(({ publicKey }) => present(nodeOf.get(toHex(publicKey)), 'a validator has a node'));
  /** By height, from 1 on; the last one is that after the next block. */
  const members = [nodesOf(books.context.set), nodesOf(books.context.setAfter)];
  const standings = [standingAfter(books, members[0] ?? [])];
  const { chainId } = genesis;
  const keyOf = (node: number): PublicKey => keyOfPerson(node);
  return {
    ...{ layout, chainId, keyOf, wishes: [] },
    application: books,
    applications,
    nodes: layout.validators + layout.centres,
    genesis: { hash: chainId, timeMs: genesis.time },
    timing: timingOf(books.at, genesis.rate),
    ownerOf: (node) => node,
    at: (height) => present(standings[Number(height) - 1], 'the block before is final'),
    membersAt: (height) => members[Number(height) - 1] ?? [],
    extend(entry) {
      books.append(entry);
      const { set, setAfter, height } = books.context;
      members[Number(height) - 1] = nodesOf(set);
      members.push(nodesOf(setAfter));
      standings.push(standingAfter(books, nodesOf(set)));
    },
    prove() {},
    newApplication(node) {
      const own = new Books(genesis, letters, dutiesOf(node));
      applications.set(node, own);
      return own;
    },
    seal: (statement) => sealWith(statement.signer, bytesOf(chainId, statement)),
  };
}
