// Lines of the receipts of final blocks, newest first, a page at a time. One call reads a bounded
// number of blocks; its cursor goes on from there.
import { z } from 'zod';
import { largest } from '../../../core/src/amount.js';
import { findAnnulment } from '../../../core/src/annulment.js';
import { present } from '../../../core/src/assert.js';
import type { Receipt } from '../../../core/src/block.js';
import { ProtocolError, isPruned } from '../../../core/src/errors.js';
import { RPC_PAGE } from '../../../core/src/limits.js';
import { type At, cursor, integer, text } from './forms.js';
import type { NodeView } from './view.js';
import { atTip, findEventTime, keptFor, scanBlocks } from './read.js';

/** Blocks that one call reads: empty ones take 20 ms, as do the receipts of the next line. */
const MAX_BLOCKS = 2000n;
const MAX_RECEIPTS = 5000;

interface Place {
  readonly height: bigint;
  /** Receipts and lines from here on were given already. */
  readonly receipt: number;
  readonly line: number;
}

const END = Number.MAX_SAFE_INTEGER;
const WHOLE = { receipt: END, line: END };

function placeOf(cursor: string): Place {
  const [height = '0', receipt, line] = cursor.split(':');
  return { height: BigInt(height), receipt: Number(receipt ?? END), line: Number(line ?? END) };
}

/** Where a line stands; begins every answer that is made of one. */
export const lineAt = z.object({
  place: text('"height:receipt:line" in the chain'),
  height: integer('block height'),
  time: integer('block time, chain ms'),
});
export type LineAt = z.output<typeof lineAt>;

/** A question for lines of a time. */
export const linesOf = {
  from: integer('at or after this block time, chain ms').optional(),
  to: integer('before this block time, chain ms').optional(),
  cursor: cursor.optional(),
};
export type LinesQuery = z.output<z.ZodObject<typeof linesOf>> & {
  /** The scan ends above this height. */
  readonly above?: bigint;
};

/** What a line is to the answer; undefined: nothing. */
export type Pick<T> = (bytes: Uint8Array, at: LineAt, receipt: Receipt) => T | undefined;

export interface LinesPage<T> {
  readonly entries: readonly T[];
  readonly cursor?: string | undefined;
  readonly at: At;
}

/** Times of the blocks that searches came by: an archived one takes milliseconds to read. */
const keptTimes = keptFor(() => new Map<bigint, bigint>());
const KEPT_TIMES = 8192;

/** undefined: the node started from a snapshot after that block. */
function findBlockTime(view: NodeView, height: bigint): bigint | undefined {
  const times = keptTimes(view);
  const known = times.get(height);
  if (known !== undefined) return known;
  const indexed = findAnnulment(view.chain, height) ? undefined : view.bills?.findBlockTime(height);
  if (indexed === undefined && view.headerBytes(height) === undefined) return undefined;
  const time = indexed ?? findEventTime(view, height);
  if (times.size === KEPT_TIMES) times.clear();
  times.set(height, time);
  return time;
}

/** A block that the node lacks counts as old. */
const isBefore = (view: NodeView, height: bigint, to: bigint): boolean =>
  (findBlockTime(view, height) ?? -1n) < to;

/** The newest block of a time before `to`, 0 for none: block times rise, so some headers tell. */
export function newestBefore(view: NodeView, to: bigint | undefined): bigint {
  const tip = view.tip().height;
  if (to === undefined) return tip;
  let found = 0n;
  // By powers of two, so that searches come by the same blocks wherever the tip is.
  for (let step = 1n << BigInt(tip.toString(2).length); step > 0n; step >>= 1n)
    if (found + step <= tip && isBefore(view, found + step, to)) found += step;
  return found;
}

/** The newest block that is known to be before `from`; 0 for none. */
export function findKnownBefore(view: NodeView, from: bigint | undefined): bigint {
  const height = from === undefined ? 0n : newestBefore(view, from);
  return height > 0n && findBlockTime(view, height) !== undefined ? height : 0n;
}

/** Throws HISTORY_PRUNED. */
export function readReceipts(view: NodeView, height: bigint): readonly Receipt[] {
  const receipts = view.receiptsOf(height);
  if (receipts !== undefined) return receipts;
  throw new ProtocolError(
    'HISTORY_PRUNED',
    'this node started from a snapshot and lacks older blocks: query a node that has all blocks',
    { height: `${height}` },
  );
}

export function scanLines<T extends LineAt>(
  view: NodeView,
  query: LinesQuery,
  pick: Pick<T>,
): LinesPage<T> | Promise<LinesPage<T>> {
  const at = atTip(view);
  const newest = newestBefore(view, query.to);
  const oldest = largest(findKnownBefore(view, query.from), query.above ?? 0n);
  const given = query.cursor === undefined ? undefined : placeOf(query.cursor);
  const start = given && given.height <= newest ? given : { height: newest, ...WHOLE };
  const entries: T[] = [];
  let height = start.height;
  let read = 0;
  const stop = height > oldest + MAX_BLOCKS ? height - MAX_BLOCKS : oldest;
  return scanBlocks(view, (): LinesPage<T> | undefined => {
    if (height <= stop || read >= MAX_RECEIPTS)
      return height > oldest ? { entries, cursor: height.toString(), at } : { entries, at };
    let receipts: readonly Receipt[];
    try {
      receipts = readReceipts(view, height);
    } catch (error) {
      // The page ends where the node's receipts do; only the next one is refused.
      const isDropped = isPruned(error);
      if (isDropped && height < start.height) return { entries, cursor: height.toString(), at };
      throw error;
    }
    // Most blocks of a quiet chain have none: nothing else is read of them.
    if (receipts.length > 0) {
      const time = findEventTime(view, height);
      const before = height === start.height ? start : { height, ...WHOLE };
      // `pick` may read the block, and so abandon this step.
      const taken: T[] = [];
      const more = takeBlock(
        { receipts, time, before, pick, room: RPC_PAGE - entries.length },
        taken,
      );
      entries.push(...taken);
      if (more) return { entries, cursor: entries.at(-1)?.place, at };
    }
    read += receipts.length;
    height--;
    return undefined;
  });
}

interface BlockScan<T> {
  readonly receipts: readonly Receipt[];
  readonly time: bigint;
  readonly before: Place;
  readonly pick: Pick<T>;
  /** Entries that the page can still take. */
  readonly room: number;
}

/** Adds what is picked of a block, last first; true where the page is full. */
function takeBlock<T>({ receipts, time, before, pick, room }: BlockScan<T>, out: T[]): boolean {
  const { height } = before;
  for (let r = Math.min(before.receipt, receipts.length - 1); r >= 0; r--) {
    const receipt = present(receipts[r], 'in range');
    const { lines } = receipt;
    const last = r === before.receipt ? Math.min(before.line, lines.length) : lines.length;
    for (let i = last - 1; i >= 0; i--) {
      const at = { place: `${height}:${r}:${i}`, time, height };
      const picked = pick(present(lines[i], 'in range'), at, receipt);
      if (picked === undefined) continue;
      if (out.length >= room) return true;
      out.push(picked);
    }
  }
  return false;
}
