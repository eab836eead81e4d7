// Which answers follow from single leaves of the state: who has a believed header gets them by the
// functions that a node answers with, over leaves with proofs, and need not believe the node
// (light-clients 4.3). All others are lists, of which a node could leave something out.
import type { z } from 'zod';
import { ProtocolError } from '../../../core/src/errors.js';
import { asHash } from '../../../core/src/hash.js';
import type { Header } from '../../../core/src/header.js';
import { contractKeyOf } from '../../../core/src/listing.js';
import { isVersion } from '../../../core/src/rules.js';
import type { LeafKey } from '../../../light/src/leaf.js';
import { type Asked, askLeaves } from '../../../rpc/src/client/given.js';
import {
  type FindLeaf,
  type GivenLeaf,
  prove,
  type ProvedValues,
} from '../../../light/src/prove.js';
import { type Chain, marketOf } from '../../../state/src/chain.js';
import { CLOSED } from '../../../state/src/schema.js';
import type { PeriodIndex } from '../../../core/src/amount.js';
import { profileOf } from '../../../rpc/src/methods/leaves/account.js';
import { contractAt } from '../../../rpc/src/methods/leaves/contract.js';
import { readDuty } from '../../../rpc/src/methods/leaves/duty.js';
import { ordersAlone } from '../../../rpc/src/methods/leaves/orders.js';
import { readingsOf } from '../../../rpc/src/methods/leaves/reading.js';
import type { ProvableMethod } from '../../../rpc/src/methods/leaves/provable.js';
import { lineOf } from '../../../rpc/src/methods/leaves/settlement.js';
import type { Leaves } from '../../../rpc/src/methods/read.js';
import type { MethodTable } from '../../../rpc/src/methods/table.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';

/** Gives the answer, but for `at`. */
export type LeafQuestion = (leaves: Leaves) => object;

type Params<M extends keyof MethodTable> = z.output<MethodTable[M]['params']>;
type Provable = {
  readonly [M in ProvableMethod]: (asked: Params<M>) => LeafQuestion | undefined;
};

const PROVABLE: Provable = {
  account_get:
    ({ account }) =>
    (leaves) =>
      profileOf(leaves, account),
  account_orders:
    ({ account, ...past }) =>
    (leaves) =>
      ordersAlone(leaves, account, past),
  account_duty:
    ({ account }) =>
    (leaves) =>
      readDuty(leaves, account),
  meter_readings: (asked) => (leaves) => readingsOf(leaves, asked),
  market_settlement({ market, account, version, ...asked }) {
    if (account === undefined) return undefined;
    const period = asked.period as PeriodIndex;
    return ({ read }) => {
      // While a long settlement is under way there are lines that are not what they will be.
      const isSettled = read(CLOSED, { market, period }) !== undefined;
      const line = isSettled ? lineOf(read, { market, period, account }, version) : undefined;
      return { market, period, version: line?.version ?? 0, lines: line ? [line] : [] };
    };
  },
  contract_get:
    ({ id }) =>
    (leaves) => {
      const { key, ...found } = contractAt(leaves, asHash(id));
      const { contract } = found;
      return { ...found, contract: contract && { ...contract, rights: [] } };
    },
};

/** The question over leaves; undefined: only a node can tell. */
export function leafQuestion(
  chain: Chain,
  method: string,
  params: Readonly<Record<string, unknown>>,
): LeafQuestion | undefined {
  const hasRights = method === 'contract_get' && params.alone !== true;
  if (hasRights && mayBeSoldOn(chain, params.id as Uint8Array)) return undefined;
  return PROVABLE[method as ProvableMethod]?.(params as never);
}

/** Rights on offer of a contract are a list, and only bilateral markets have them. */
function mayBeSoldOn(chain: Chain, id: Uint8Array): boolean {
  const markets = chain.markets.map((market) => market.id);
  const key = contractKeyOf(chain.chainId, markets, asHash(id));
  return (
    key !== undefined && hasTrait(marketOf(chain, key.market)?.mechanism, 'negotiatesContracts')
  );
}

export interface ProvenState {
  readonly chain: Chain;
  /** Believed: light/src/follow.ts. */
  readonly header: Header;
  /** Questions under the same header share this, so that each leaf is fetched and verified once. */
  readonly known?: ProvedValues;
}

/** Gets leaves of a height from a node, which need not be trusted. */
export interface FetchLeaves {
  (keys: readonly LeafKey[], height: bigint): Promise<readonly GivenLeaf[]>;
  /** Returns a leaf that the node has sent already. */
  readonly find?: (key: LeafKey, height: bigint) => GivenLeaf | undefined;
}

/** `collect` gets each leaf that a question reads, for a file of evidence. */
export function createLeafSource(node: Asked, collect?: (leaf: GivenLeaf) => void): FetchLeaves {
  const note = (leaf: GivenLeaf): GivenLeaf => {
    collect?.(leaf);
    return leaf;
  };
  const fetchLeaves: FetchLeaves = async (keys, height) =>
    (await askLeaves(node, height, keys)).map(note);
  const find: FetchLeaves['find'] = (key, height) => {
    const leaf = node.witnesses?.findLeaf(height, key);
    return leaf && note(leaf);
  };
  return Object.assign(fetchLeaves, { find });
}

/** What the question answers in that state. Throws BAD_PROOF, and what the question throws. */
export async function proven<T>(
  question: (leaves: Leaves) => T,
  { chain, header, known }: ProvenState,
  fetchLeaves: FetchLeaves,
): Promise<T> {
  const { height, stateRoot, time: timeMs, version } = header;
  // Leaves are as the rules of their block made them, whatever the chain began with.
  const then = isVersion(version) ? { ...chain, version } : chain;
  const find: FindLeaf = (key) => fetchLeaves.find?.(key, height);
  const run = prove((read) => question({ read, chain: then, timeMs }), stateRoot, known, find);
  let step = run.next([]);
  while (step.done !== true) step = run.next(await fetchLeaves(step.value, height));
  if (step.value.code === 'ok') return step.value.value;
  const { code, kind } = step.value;
  throw new ProtocolError(code, `a leaf of kind ${kind} of the state at height ${height}`, {
    kind: String(kind),
    height: String(height),
  });
}
