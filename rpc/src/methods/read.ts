// What answers read from: the tip that they speak of, stored blocks by height or hash, leaves of
// the final or an older state.
import { tryDecode } from '../../../core/src/codec/codec.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { asHash, type Hash } from '../../../core/src/hash.js';
import { decodeHeader, type Header, headerHash } from '../../../core/src/header.js';
import { MAX_LEAF_BYTES } from '../../../core/src/limits.js';
import { present } from '../../../core/src/assert.js';
import { readValue } from '../../../state/src/sheets/prove.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { findAnnulment } from '../../../core/src/annulment.js';
import { type Chain, marketOf } from '../../../state/src/chain.js';
import { CLOSED, type PeriodKey } from '../../../state/src/schema.js';
import { type ReadLeaf, readerOf } from '../../../state/src/world.js';
import type { At } from './forms.js';
import type { NodeView, StateOfHeight } from './view.js';

export const atTip = (view: NodeView): At => ({ height: view.tip().height, status: 'final' });

export function notHere(what: string): never {
  throw new ProtocolError('NOT_FOUND', `${what} was not found`);
}

/** Something that is kept for each node; a process may have several. */
export function keptFor<T>(make: (view: NodeView) => T): (view: NodeView) => T {
  const kept = new WeakMap<NodeView, T>();
  return (given) => {
    const view = given.shared ?? given;
    const known = kept.get(view);
    if (known !== undefined) return known;
    const made = make(view);
    kept.set(view, made);
    return made;
  };
}

export type BlockRef = { readonly height: bigint } | { readonly hash: Uint8Array };

/** Height of a final block. */
export function heightOf(view: NodeView, ref: BlockRef): bigint {
  const height = 'height' in ref ? ref.height : view.heightOf(asHash(ref.hash));
  if (height === undefined || height < 1n || height > view.tip().height)
    return notHere('the block');
  return height;
}

const kept = (bytes: Uint8Array | undefined, height: bigint): Uint8Array => {
  if (bytes !== undefined) return bytes;
  throw new ProtocolError('HISTORY_PRUNED', 'this node no longer keeps this block', {
    height: height.toString(),
  });
};

/**
 * Runs a query that may read archived blocks. It runs again after the node has unpacked them in
 * slices, so it must change nothing before it has read. Without it, the whole method runs again.
 */
export const readArchived = <T>(view: NodeView, query: () => T): T | Promise<Awaited<T>> =>
  view.readArchived === undefined ? query() : view.readArchived(query);

/**
 * Repeats a step that reads one block, until it returns a result. Consensus runs between steps, and
 * a step may run again as in `readArchived`.
 */
export function scanBlocks<T>(view: NodeView, step: () => T | undefined): T | Promise<T> {
  if (view.scanBlocks !== undefined) return view.scanBlocks(step);
  for (;;) {
    const result = step();
    if (result !== undefined) return result;
  }
}

/** Goes on at once with a value that needed no wait. */
export const andThen = <T, U>(value: T | Promise<T>, next: (value: T) => U): U | Promise<U> =>
  value instanceof Promise ? value.then(next) : next(value);

export const blockBytesOf = (view: NodeView, height: bigint): Uint8Array =>
  kept(view.blockBytes(height), height);

/** Header bytes are the first field of a block: [bin header, ...]; no need to decode the rest. */
export function headerBytesIn(block: Uint8Array): Uint8Array {
  const wide = block[1] === 0xc5;
  const start = wide ? 4 : 3;
  const length = wide ? (block[2] as number) * 256 + (block[3] as number) : (block[2] as number);
  return block.subarray(start, start + length);
}

export interface StoredHeader {
  readonly bytes: Uint8Array;
  readonly head: Header;
  readonly hash: Hash;
}

export function headerOf(view: NodeView, height: bigint): StoredHeader {
  const bytes = view.stateOf(height)?.headerBytes ?? kept(view.headerBytes(height), height);
  const head = present(decodeHeader(bytes), 'a stored header decodes');
  return { bytes, head, hash: headerHash(bytes) };
}

/** The time of a block's events: that of its header, unless it is annulled (consensus 5.4b). */
export const findEventTime = (view: NodeView, height: bigint): bigint =>
  findAnnulment(view.chain, height)?.timeMs ?? headerOf(view, height).head.time;

/** State of a height that can be proven; the newest unless given. */
export function provable(view: NodeView, height: bigint | undefined): StateOfHeight {
  const of = height ?? view.tip().height;
  if (of > view.tip().height) return notHere('that height');
  const state = view.stateOf(of);
  if (state !== undefined) return state;
  const from = oldestProvable(view);
  throw new ProtocolError(
    'HISTORY_PRUNED',
    `this node keeps the state only from height ${from} on`,
    {
      height: of.toString(),
      from: from.toString(),
    },
  );
}

function oldestProvable(view: NodeView): bigint {
  let oldest = view.tip().height;
  while (view.stateOf(oldest - 1n) !== undefined) oldest--;
  return oldest;
}

/** Refuses what the state has forgotten of a market, with the first period that is surely here. */
export function forgotten(market: string, period: bigint, from: bigint): never {
  throw new ProtocolError(
    'HISTORY_PRUNED',
    `${market}: this node keeps periods only from ${from} on`,
    {
      period: period.toString(),
      from: from.toString(),
    },
  );
}

/** What is read of single leaves is read from here: a home has one of leaves with proofs. */
export interface Leaves {
  readonly read: ReadLeaf;
  readonly chain: Chain;
  /** Time of the state, chain ms. */
  readonly timeMs: bigint;
}

/** Leaves of the final state, or of an older one through its tree. */
export function leavesAt(view: NodeView, height?: bigint): Leaves & { readonly at: At } {
  const { chain } = view;
  const tip = view.tip();
  const at = { height: height ?? tip.height, status: 'final' as const };
  if (at.height === tip.height)
    return { read: readerOf(view.world()), chain, timeMs: tip.timeMs, at };
  const state = provable(view, at.height);
  const read: ReadLeaf = (table, key) => {
    const leaf = readValue(state, table.kind, table.keyBytes(key));
    return leaf && tryDecode(table.value, leaf, { maxBytes: MAX_LEAF_BYTES });
  };
  return { read, chain, timeMs: headerOf(view, at.height).head.time, at };
}

/** With a period: as it is for that one. A closed market is what it was last. */
export function knownMarket(view: NodeView, id: string, period?: bigint): MarketConfig {
  const market = marketOf(view.chain, id, period) ?? marketOf(view.chain, id);
  if (market !== undefined) return market;
  throw new ProtocolError('UNKNOWN_MARKET', 'there is no market with this id on this chain', {
    market: id,
  });
}

/** For a period without a record: nobody had an order, or it was settled and forgotten. */
export function checkKept(view: NodeView, { market, period }: PeriodKey): void {
  const gone = view.forgotten.newest(CLOSED, market);
  if (gone !== undefined && period <= gone) forgotten(market, period, gone + 1n);
}

/** The number that a cursor begins with. */
export const numberIn = (cursor: string): bigint => BigInt(cursor.split(':')[0] ?? '0');
