// events_subscribe, events_unsubscribe, and what a final block tells, in one order: 0 its header, 1
// the block, then per transaction, boundary steps first: what it means for a market, for its
// sender, and each line of its receipt for the account of the line.
import { z } from 'zod';
import { present } from '../../../core/src/assert.js';
import { type Block, decodeBlock } from '../../../core/src/block.js';
import { toHex } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { sha256 } from '../../../core/src/hash.js';
import { txIdOf } from '../../../core/src/tx.js';
import { type ChainEvent, type EventsOfBlock, TOPICS, type Topic } from '../protocol/events.js';
import type { CallContext, EventCursor, Filter, Subscriber } from '../server/method.js';
import { findTraded } from './eventPrices.js';
import { account, count, flag, text } from './forms.js';
import { method } from './method.js';
import { blockBytesOf, headerOf, keptFor } from './read.js';
import {
  type ReceiptView,
  showReceipt,
  showSystemTx,
  showTx,
  type TransactionView,
} from './show.js';
import type { Sight } from './sight.js';
import type { NodeView } from './view.js';

/** One that is mistyped would be waited for in vain. */
const isAccount = (given: string): boolean => account('').safeParse(given).success;

const topic = z
  .string()
  .regex(/^(headers|blocks|market(:[a-z][a-z0-9-]{0,31})?|account(:bb1[02-9ac-hj-np-z]{1,60})?)$/)
  .refine((given) => !given.startsWith('account:') || isAccount(given.slice('account:'.length)), {
    error: 'expected an account id',
  })
  .describe('headers, blocks, market, market:ID, account, account:ID');

const eventCursor = z
  .string()
  .regex(/^[0-9]{1,18}:[0-9]{1,9}$/)
  .describe('"height:index" of the last event received');

function filterOf(given: string): Filter {
  const [name, about] = given.split(':');
  return { topic: TOPICS.find((known) => known === name) as Topic, about };
}

function parseCursor(given: string): EventCursor {
  const [height = '0', index = '0'] = given.split(':');
  return { height: BigInt(height), index: Number(index) };
}

/** It stands for a place after all events of a block. */
const END = 999_999_999;

/** A cursor from before a revert may lie beyond the restored block. */
function moveBack({ lastRevert }: NodeView, from: EventCursor, reverts?: number): EventCursor {
  if (lastRevert === undefined || reverts === undefined || reverts === lastRevert.count)
    return from;
  const height = BigInt(lastRevert.height);
  return from.height > height ? { height, index: END } : from;
}

function subscriberOf({ subscriber }: CallContext): Subscriber {
  if (subscriber !== undefined) return subscriber;
  throw new ProtocolError('NOT_SUPPORTED', 'events are only available over the WebSocket at /ws');
}

export const eventMethods = {
  events_subscribe: method({
    scope: 'read',
    household: true,
    summary:
      'Starts notifications `event` {subscription, cursor, topic, data} of final blocks, from ' +
      'the next block or, with a cursor, from the event after it, without gaps or duplicates. ' +
      'It needs the WebSocket.',
    params: z.strictObject({
      topics: z.array(topic).min(1).max(16).describe('topics to subscribe to'),
      cursor: eventCursor.optional(),
      reverts: count(
        'as returned to the previous subscription; after a further revert, events then continue ' +
          'from the restored block',
      ).optional(),
    }),
    result: z.object({
      subscription: text('subscription id on this connection'),
      cursor: text('cursor from which the events continue'),
      reverts: count('on a stepped chain: number of reverts to a snapshot so far').optional(),
    }),
    run(view, { topics, cursor, reverts }, caller) {
      const from = cursor === undefined ? undefined : moveBack(view, parseCursor(cursor), reverts);
      return {
        ...subscriberOf(caller).subscribe(topics.map(filterOf), from),
        ...(view.isStepped === true && { reverts: view.lastRevert?.count ?? 0 }),
      };
    },
    forHomes: 'same',
    hidden:
      "Other households' events are omitted as in `chain_block`; with anonymous trade, all are.",
  }),
  events_unsubscribe: method({
    scope: 'read',
    household: true,
    summary: 'Ends a subscription on this connection.',
    params: z.strictObject({ subscription: z.string().max(20).describe('subscription id') }),
    result: z.object({ unsubscribed: flag('false: no subscription has that id') }),
    run: (_, { subscription }, caller) => ({
      unsubscribed: subscriberOf(caller).unsubscribe(subscription),
    }),
    forHomes: 'same',
  }),
};

/** Events keep their cursors: who sees fewer of them goes on from the same places. */
export function isEventFor({ topic: of, about, data }: ChainEvent, sight: Sight): boolean {
  if (of !== 'account') return true;
  const { line, kind } = data as { line?: { readonly kind: string }; kind?: string };
  if (line !== undefined) return sight.line(line.kind, about);
  // The id of a transaction is also that of its order.
  return sight.trader(undefined, about) && sight.sender(kind ?? '', about);
}

/** Blocks whose events are kept, as far as they were made up: many read the newest ones. */
const KEPT = 8;
const keptEvents = keptFor(() => new Map<bigint, EventsOfBlock>());

/** undefined: the block is not kept. */
export function eventsOf(view: NodeView, height: bigint): EventsOfBlock | undefined {
  const kept = keptEvents(view);
  const known = kept.get(height);
  if (known !== undefined) return known;
  const made = height < 1n || height > view.tip().height ? undefined : madeEvents(view, height);
  if (made === undefined) return undefined;
  kept.set(height, made);
  for (const old of kept.keys()) if (kept.size > KEPT) kept.delete(old);
  return made;
}

function madeEvents(view: NodeView, height: bigint): EventsOfBlock | undefined {
  const isKept = view.stateOf(height) !== undefined || view.blockBytes(height) !== undefined;
  if (!isKept) return undefined;
  const { head, hash } = headerOf(view, height);
  const { tag: _, ...fields } = head;
  const header: ChainEvent = { topic: 'headers', about: '', data: { hash, ...fields } };
  const headers = [header];
  const blockPart = once(() => {
    const block = present(decodeBlock(blockBytesOf(view, height)), 'a stored block decodes');
    const ids = block.txs.map((tx) => txIdOf(view.chain.chainId, tx));
    const transactions = [...block.systemTxs.map((tx) => sha256(tx)), ...ids];
    const data = { hash, height, time: head.time, transactions };
    return { block, events: [header, { topic: 'blocks' as const, about: '', data }] };
  });
  const all = once(() => {
    const { block, events } = blockPart();
    return [...events, ...eventsOfTxs(view, block)];
  });
  return {
    height,
    upTo: (last) => (last === 'headers' ? headers : last === 'blocks' ? blockPart().events : all()),
  };
}

/** What `make` gives, made at the first call. */
function once<T>(make: () => T): () => T {
  let made: { readonly value: T } | undefined;
  return () => (made ??= { value: make() }).value;
}

function eventsOfTxs(view: NodeView, block: Block): readonly ChainEvent[] {
  const { height } = block.head;
  const receipts = present(view.receiptsOf(height), 'a stored block has its receipts');
  const byId = new Map(receipts.map((r) => [toHex(r.id), showReceipt(r)]));
  const txs = [
    ...block.systemTxs.map(showSystemTx),
    ...block.txs.map((tx) => showTx(view.chain.chainId, tx)),
  ];
  return txs.flatMap((tx) => [...eventsOfTx(tx, byId.get(toHex(tx.id)), { view, height })]);
}

function* eventsOfTx(
  { id, kind, sender, body }: TransactionView,
  receipt: ReceiptView | undefined,
  { view, height }: { readonly view: NodeView; readonly height: bigint },
): Iterable<ChainEvent> {
  const { market, period } = body;
  if (typeof market === 'string' && market !== '') {
    const step = kind === 'system' ? { step: body.step } : {};
    const mark = body.parked === true && { parked: true };
    const data = { type: kind, ...step, ...mark, market, period: period ?? null, id, height };
    const traded = findTraded(view, body, receipt?.lines ?? []);
    yield { topic: 'market', about: market, data: traded ? { ...data, ...traded } : data };
  }
  const code = receipt?.code ?? 'OK';
  if (sender !== null)
    yield {
      topic: 'account',
      about: sender,
      data: { type: 'transaction', account: sender, id, kind, code, height },
    };
  for (const { kind: type, account: of, fields, before, after } of receipt?.lines ?? []) {
    const line = { kind: type, fields, before, after };
    yield { topic: 'account', about: of, data: { type: 'line', account: of, id, height, line } };
  }
}
