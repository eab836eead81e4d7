// What the rules of a `sharing` market have in common: who may send, the open run, complete parts
// and the work of a block (market-sharing 3.1, 3.4, 5).
import { compareBytes } from '../../../../core/src/bytes.js';
import type { ErrorCode } from '../../../../core/src/errors.js';
import { MAX_SHARING_WORK, SHARING_PART_ITEMS } from '../../../../core/src/limits.js';
import type { MarketConfig } from '../../../../core/src/markets.js';
import { openedMs, termsOf } from '../../../../core/src/marketTerms.js';
import { countParts, type SHARING_BODIES } from '../../../../core/src/sharing.js';
import type { BodyOf, TxOf } from '../../../../core/src/tx.js';
import { marketWith } from '../../chain.js';
import { type CheckContext, isCentre, type TxRule, type Writes } from '../../tx/context.js';
import { EMPTY_BOOKS, SHARING_BOOKS, SHARING_WORK, type SharingBooks } from './tables.js';

export type SharingKind = keyof typeof SHARING_BODIES;

export interface BooksContext extends CheckContext {
  readonly market: MarketConfig;
  readonly books: SharingBooks;
}

/** Only a centre writes, in a `sharing` market that is open, and only into the open run. */
export const createSharingRule =
  <K extends SharingKind>(
    rule: (context: BooksContext, body: BodyOf<K>) => ErrorCode | Writes,
  ): TxRule<K> =>
  (context, tx) => {
    const { chain, world, timeMs } = context;
    const { body } = tx as TxOf<SharingKind>;
    if (!isCentre(context)) return 'NOT_ALLOWED';
    const market = marketWith(chain, 'sharing', { market: body.market });
    if (typeof market === 'string') return market;
    const last = termsOf(chain.terms, market.id).at(-1);
    const isClosed = last?.closed === true && last.fromMs <= timeMs;
    if (isClosed || timeMs < openedMs(chain.terms, market.id)) return 'UNKNOWN_MARKET';
    const books = world.get(SHARING_BOOKS, market.id) ?? EMPTY_BOOKS;
    if ('run' in body && body.run !== books.runs + 1) return 'OUT_OF_ORDER';
    return rule({ market, books, ...context }, tx.body);
  };

/**
 * Runs the group arithmetic of a rule if the block has room for it. Anybody can put a centre's name
 * on a transaction, so a node that has not yet verified the signature leaves the arithmetic out.
 */
export function limitWork(
  { world, timeMs, isScreening }: CheckContext,
  work: number,
  check: () => ErrorCode | Writes,
): ErrorCode | Writes {
  const last = world.get(SHARING_WORK, '');
  const total = work + (last?.timeMs === timeMs ? last.work : 0);
  if (total > MAX_SHARING_WORK) return 'BLOCK_FULL';
  if (isScreening === true) return () => undefined;
  const writes = check();
  if (typeof writes === 'string') return writes;
  return (at) => {
    writes(at);
    world.set(SHARING_WORK, '', { timeMs, work: total });
  };
}

/** Sorted commitments say nothing by their order, and strictly sorted ones occur once. */
export const isAscending = (all: readonly Uint8Array[]): boolean =>
  all.every((bytes, i) => i === 0 || compareBytes(all[i - 1] as Uint8Array, bytes) < 0);

/** The parts that hold exactly `count` items, all but the last one full; else undefined. */
export function collectParts<V>(
  count: number,
  readPart: (part: number) => V | undefined,
  listItems: (value: V) => readonly unknown[],
): V[] | undefined {
  const parts: V[] = [];
  for (let part = 0; part < countParts(count); part++) {
    const value = readPart(part);
    const expected = Math.min(SHARING_PART_ITEMS, count - part * SHARING_PART_ITEMS);
    if (value === undefined || listItems(value).length !== expected) return undefined;
    parts.push(value);
  }
  return parts;
}
