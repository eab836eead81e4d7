// chain_events: the events of all accounts, oldest first, for programs that copy the history. It
// reads receipts only, which pruning keeps, and returns the stored bytes without decoding them.
import { z } from 'zod';
import { least } from '../../../core/src/amount.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { EVENT_PAGE_BLOCKS, EVENT_PAGE_LINES } from '../../../core/src/limits.js';
import { isLineOf, LINE_KINDS, type LineKind } from '../../../core/src/receipt.js';
import { bytes, cursor, integer, list, stated, text } from './forms.js';
import { refused } from './hide.js';
import { method } from './method.js';
import { atTip, findEventTime, scanBlocks } from './read.js';
import { entryType } from './show.js';
import type { NodeView } from './view.js';

/** More than there are types of journal entries. */
const MAX_ENTRY_TYPES = 64;

const question = z.strictObject({
  kinds: z
    .array(z.enum(Object.keys(LINE_KINDS) as [LineKind, ...LineKind[]]))
    .max(Object.keys(LINE_KINDS).length)
    .describe('kinds of events to return: see lines.md'),
  entryType: text('return only the `entry` events of this type').optional(),
  entryTypes: z
    .array(text('type of a journal entry'))
    .max(MAX_ENTRY_TYPES)
    .describe('like `entryType`, for several types')
    .optional(),
  cursor: cursor.describe('a height, or the `next` of a previous page; default: 1').optional(),
});
type Question = z.output<typeof question>;

const receipt = z.object({
  height: integer('block height'),
  time: integer('block time, chain ms'),
  lines: list(bytes('canonical bytes of an event: see lines.md')),
});

export const chainEventMethods = {
  chain_events: method({
    scope: 'read',
    summary: 'Lists the events of all accounts by receipt, oldest first.',
    params: question,
    result: stated({
      receipts: list(receipt).describe('receipts that have such events; none is split'),
      next: text('"height:receipt" where the next page begins; beyond `at` after the last page'),
    }),
    run: readPage,
    forHomes() {
      throw refused('the events of all accounts');
    },
    hidden: 'Requires `operate` or `oversee`.',
  }),
};

const ANY_ACCOUNT = new Uint8Array(0);

function isWanted(line: Uint8Array, asked: Question): boolean {
  if (!asked.kinds.some((kind) => isLineOf(line, kind, ANY_ACCOUNT))) return false;
  if (asked.entryType === undefined && asked.entryTypes === undefined) return true;
  const type = entryType(line);
  return (
    type === undefined || type === asked.entryType || asked.entryTypes?.includes(type) === true
  );
}

function readPage(view: NodeView, asked: Question) {
  const at = atTip(view);
  const [first = 1n, skipped = 0n] = (asked.cursor ?? '1').split(':').map(BigInt);
  const end = least(first + EVENT_PAGE_BLOCKS, at.height + 1n);
  const receipts: z.output<typeof receipt>[] = [];
  let linesRead = 0;
  let height = first === 0n ? 1n : first;
  return scanBlocks(view, () => {
    if (height >= end) return { receipts, next: `${height}:0`, at };
    const stored = view.receiptsOf(height) ?? refuseMissing(view, height);
    const time = stored.length === 0 ? 0n : findEventTime(view, height);
    for (const [index, { lines: all }] of stored.entries()) {
      if (height === first && index < skipped) continue;
      if (linesRead >= EVENT_PAGE_LINES) return { receipts, next: `${height}:${index}`, at };
      linesRead += all.length;
      const lines = all.filter((line) => isWanted(line, asked));
      if (lines.length > 0) receipts.push({ height, time, lines });
    }
    height++;
    return undefined;
  });
}

/** A node lacks only its oldest receipts, so a binary search finds the first that it has. */
function refuseMissing(view: NodeView, height: bigint): never {
  let [missing, kept] = [height, view.tip().height + 1n];
  while (kept - missing > 1n) {
    const middle = (missing + kept) / 2n;
    if (view.receiptsOf(middle) === undefined) missing = middle;
    else kept = middle;
  }
  throw new ProtocolError('HISTORY_PRUNED', `this node has events only from block ${kept} on`, {
    height: String(height),
    from: String(kept),
  });
}
