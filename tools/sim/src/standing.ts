// What follows from the final blocks for the next ones: who has a vote, who proposes, which
// committee is drawn. Centres change places by the rules of the state itself; sets and the beacon
// are kept here in their place.
import type { ChainMs } from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import { concatBytes, equalBytes, u64be, utf8ToBytes } from '../../../core/src/bytes.js';
import { firstBeacon, heraldIn, nextBeacon } from '../../../core/src/draw.js';
import { type Hash, sha256 } from '../../../core/src/hash.js';
import type { PublicKey } from '../../../core/src/ids.js';
import { NEWEST_VERSION } from '../../../core/src/rules.js';
import { quorumOf, type Validator } from '../../../core/src/validators.js';
import { committeeOf, committeeQuorum } from '../../../consensus/src/committee.js';
import type { DrawData } from '../../../consensus/src/input.js';
import { proposerList } from '../../../consensus/src/proposer.js';
import { BaseState } from '../../../state/src/base.js';
import { STOOD_IN } from '../../../state/src/centres/tables.js';
import { centresOf, noteTurn, putLast, standInOf } from '../../../state/src/centres/turns.js';
import type { Chain as ChainFacts } from '../../../state/src/chain.js';
import { NETWORK } from '../../../state/src/schema.js';
import { World as RuleState } from '../../../state/src/world.js';
import { keyOfNode, makeSet } from './keys.js';
import { centresIn, type Layout } from './layout.js';
import type { Act, ChainEntry, ToyBlock } from './messages.js';

export interface ReferenceCommittee {
  /** Places in the set. */
  readonly members: ReadonlySet<number>;
  readonly quorum: number;
}

/** All that is fixed for a height once the block before it is final. */
export interface Standing {
  readonly height: bigint;
  /** Nodes with a vote, by their place in the set. */
  readonly members: readonly number[];
  readonly set: readonly Validator[];
  readonly quorum: number;
  readonly proposers: readonly PublicKey[];
  readonly draw: DrawData;
  committee(round: number): ReferenceCommittee;
  /** The value that the block may carry: of the herald of the height before. */
  readonly heraldValue: Uint8Array;
  /** Node that gives the next value, at every few heights. */
  readonly herald?: number;
  /** What a block may do here. */
  allows(act: Act): boolean;
}

export interface Standings {
  /** Up to the height after the last final block. */
  at(height: bigint): Standing;
  /** Nodes with a vote, one height further. */
  membersAt(height: bigint): readonly number[];
  extend(entry: ChainEntry): void;
  /** Two signatures of a centre for one place were seen: it may be accused. */
  prove(node: number): void;
}

const BEACON_EVERY = 4n;
/** A set does not shrink below it. */
export const LEAST_MEMBERS = 4;
const MIN_CREDIT = 90;
const NO_VALUE = new Uint8Array(0);
/** Chain ms before a centre that came back may do so again. */
const RETURN_EVERY_MS = 5_000n;

const FACTS = { version: NEWEST_VERSION } as ChainFacts;

/** Only the herald can make it, everybody can check it, and there is one. */
export const valueOfHerald = (node: number, height: bigint, beacon: Hash): Uint8Array =>
  sha256(concatBytes(utf8ToBytes('value'), keyOfNode(node), u64be(height), beacon));

/** Centres and their turns, in the tables of the state. */
function createRuleState(centres: readonly PublicKey[]): RuleState {
  const state = new RuleState(new BaseState());
  const named = centres.map((publicKey) => ({ publicKey, name: '' }));
  state.set(NETWORK, '', { centres: named, validators: [] });
  return state;
}

/** What a block of the next height may do. Who judges it late judges it by what held before it. */
function createAllows(kept: Kept, next: readonly number[]): Standing['allows'] {
  const { state, layout, tipMs, proven } = kept;
  const away = new Map(
    centresIn(layout).map((node) => [node, standInOf(state, keyOfNode(node))] as const),
  );
  return ({ kind, node }) => {
    if (kind === 'member')
      return next.includes(node) ? next.length > LEAST_MEMBERS : node < layout.validators;
    const standIn = away.get(node);
    if (kind === 'accuse') return proven.has(node) && standIn?.cause !== 'evidence';
    const { cause, returnedMs = 0n } = standIn ?? {};
    return cause === 'silent' && (returnedMs === 0n || tipMs >= returnedMs + RETURN_EVERY_MS);
  };
}

interface Kept {
  readonly layout: Layout;
  readonly all: readonly Validator[];
  readonly state: RuleState;
  /** Sets by height, from 1 on to two heights ahead. */
  readonly members: (readonly number[])[];
  readonly standings: Standing[];
  readonly proven: Set<number>;
  beacon: Hash;
  tipMs: bigint;
}

function drawOf({ layout, all, beacon }: Kept, nodes: readonly number[]): DrawData {
  const records = nodes.map((node) => ({
    id: present(all[node], 'a validator').id,
    credit: layout.weak.includes(node) ? MIN_CREDIT - 1 : 100,
    ...{ correct: 0, wrong: 0 },
    suspended: layout.suspends && layout.weak.includes(node),
  }));
  const { committeeFloor } = layout;
  return {
    ...{ beacon, records, committeeFloor },
    committeeRatioPpm: 200_000,
    validatorMinCredit: MIN_CREDIT,
  };
}

/** Committees of a height by round, each drawn once. */
export function committeesOf(draw: DrawData, height: bigint): Standing['committee'] {
  const known = new Map<number, ReferenceCommittee>();
  return (round) => {
    const before = known.get(round);
    if (before !== undefined) return before;
    const order = committeeOf(draw, height, round);
    const made = { members: new Set(order), quorum: committeeQuorum(order.length) };
    known.set(round, made);
    return made;
  };
}

function begin(kept: Kept, height: bigint, heraldValue: Uint8Array): void {
  const { all, state, beacon } = kept;
  const members = present(kept.members[Number(height) - 1], 'two heights ahead');
  const next = present(kept.members[Number(height)], 'two heights ahead');
  const set = members.map((node) => present(all[node], 'a validator'));
  const draw = drawOf(kept, members);
  const turns = centresOf(state);
  const heraldDraw = { beacon, height, minCredit: MIN_CREDIT, isUsable: () => true };
  const place = height % BEACON_EVERY === 0n ? heraldIn(draw.records, heraldDraw) : undefined;
  kept.standings.push({
    ...{ height, members, set, draw, heraldValue },
    quorum: quorumOf(set.length),
    proposers: proposerList({
      ...{ height, set, draw, fallbackProposers: true },
      centres: turns.present.map(({ publicKey }) => publicKey),
      away: turns.away.map(({ publicKey }) => publicKey),
    }),
    committee: committeesOf(draw, height),
    ...(place === undefined ? {} : { herald: present(members[place], 'a place of the set') }),
    allows: createAllows(kept, next),
  });
}

function carryOut({ state, tipMs }: Kept, { kind, node }: Act, height: bigint): void {
  const key = keyOfNode(node);
  if (kind === 'accuse') putLast(state, key, { cause: 'evidence', height });
  if (kind === 'return')
    state.set(STOOD_IN, key, { cause: 'none', height, returnedMs: tipMs as ChainMs });
}

function changedBy(acts: readonly Act[], nodes: readonly number[]): readonly number[] {
  const changes = acts.filter(({ kind }) => kind === 'member').map(({ node }) => node);
  const stay = nodes.filter((node) => !changes.includes(node));
  return [...stay, ...changes.filter((node) => !nodes.includes(node))].sort((a, b) => a - b);
}

function extend(kept: Kept, { header, acts, heraldValue }: ToyBlock): void {
  const { height, proposer, timeMs } = header;
  const { herald } = present(kept.standings[Number(height) - 1], 'blocks come in order');
  kept.tipMs = timeMs;
  noteTurn(kept.state, FACTS, { proposer, height });
  for (const act of acts) carryOut(kept, act, height);
  kept.members.push(changedBy(acts, present(kept.members.at(-1), 'since genesis')));
  // What the herald of this height says may stand in the next block.
  const value = herald === undefined ? NO_VALUE : valueOfHerald(herald, height, kept.beacon);
  kept.beacon = nextBeacon(kept.beacon, heraldValue);
  begin(kept, height + 1n, value);
}

/** Of one chain: the first final block of a height decides, as the checkers see to. */
export function createStandings(chainId: Hash, layout: Layout): Standings {
  const kept: Kept = {
    layout,
    all: makeSet(layout.validators),
    state: createRuleState(centresIn(layout).map(keyOfNode)),
    members: [layout.members, layout.members],
    standings: [],
    proven: new Set(),
    beacon: firstBeacon(chainId),
    tipMs: 0n,
  };
  begin(kept, 1n, NO_VALUE);
  return {
    at: (height) => present(kept.standings[Number(height) - 1], 'the block before is final'),
    membersAt: (height) => kept.members[Number(height) - 1] ?? [],
    extend: ({ block }) => extend(kept, block),
    prove: (node) => void kept.proven.add(node),
  };
}

export const isOwnValue = (given: Uint8Array, { heraldValue }: Standing): boolean =>
  given.length === 0 || equalBytes(given, heraldValue);
