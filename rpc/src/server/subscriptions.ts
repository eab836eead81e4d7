// Events to one connection. Each subscription is a cursor into the chain: it reads final blocks
// from the node as fast as the client reads and its budget allows, so nothing is queued, lost or
// sent twice. A client that stops reading is dropped with RPC_LIMIT.
import { ProtocolError } from '../../../core/src/errors.js';
import { RPC_MAX_SUBSCRIPTIONS } from '../../../core/src/limits.js';
import { type Budget, Slices } from './budget.js';
import { drained, isFull, type Reader } from './drain.js';
import { toJson } from '../protocol/encode.js';
import { type ChainEvent, TOPICS, type Topic } from '../protocol/events.js';
import type { EventCursor, Filter, Subscriber } from './method.js';
import type { NodePort } from './ports.js';

export interface SubscriptionNeeds {
  readonly port: Pick<NodePort, 'events' | 'unpackEvents' | 'finalHeight' | 'onFinal'>;
  send(text: string): void;
  readonly reader: Reader;
  readonly budget: Budget;
  /** Which events the client may have now; undefined: all. */
  readonly filter?: () => ((event: ChainEvent) => boolean) | undefined;
  /** Told of our own mistakes; the connection ends. */
  onBug?(error: unknown): void;
}

export interface Subscriptions extends Subscriber {
  close(): void;
}

interface Subscription {
  readonly id: string;
  /** Of its filters. */
  readonly names: readonly string[];
  /** Of the filters, the one whose events come last in a block. */
  readonly lastTopic: Topic;
  /** The next event that may be sent. */
  height: bigint;
  index: number;
}

/** JSON of the data of an event, made once for all who read it. */
const encoded = new WeakMap<ChainEvent, string>();
function dataText(event: ChainEvent): string {
  const known = encoded.get(event);
  if (known !== undefined) return known;
  const text = JSON.stringify(toJson(event.data));
  encoded.set(event, text);
  return text;
}

/** For a list of events, the indexes of those of each topic, and of each subject in it. */
const indexes = new WeakMap<readonly ChainEvent[], Map<string, number[]>>();

const nameFilter = (topic: Topic, about: string | undefined): string =>
  about === undefined ? topic : `${topic}:${about}`;

function indexEvents(events: readonly ChainEvent[]): ReadonlyMap<string, readonly number[]> {
  const byName = indexes.get(events) ?? new Map<string, number[]>();
  if (indexes.has(events)) return byName;
  for (const [index, { topic, about }] of events.entries())
    for (const name of [topic, nameFilter(topic, about)])
      if (byName.get(name)?.push(index) === undefined) byName.set(name, [index]);
  indexes.set(events, byName);
  return byName;
}

/** The indexes of the events that a subscription wants, in ascending order. */
function listWanted({ names }: Subscription, events: readonly ChainEvent[]): readonly number[] {
  const byName = indexEvents(events);
  if (names.length === 1) return byName.get(names[0] as string) ?? [];
  return [...new Set(names.flatMap((name) => byName.get(name) ?? []))].sort((a, b) => a - b);
}

const lastTopicOf = (filters: readonly Filter[]): Topic =>
  TOPICS.findLast((topic) => filters.some((filter) => filter.topic === topic)) ?? TOPICS[0];

const cursorText = ({ height, index }: EventCursor): string => `${height}:${index}`;

export function createSubscriptions(needs: SubscriptionNeeds): Subscriptions {
  const active = new Map<string, Subscription>();
  let next = 1;
  let pumping = false;
  let stop: (() => void) | undefined;
  const isBehind = (): boolean =>
    [...active.values()].some(({ height }) => height <= needs.port.finalHeight());
  const poke = (): void => {
    if (pumping || !isBehind()) return;
    pumping = true;
    void pump(needs, active)
      .catch((error: unknown) => {
        active.clear();
        needs.onBug?.(error);
        needs.reader.drop('the events cannot be read');
      })
      .then(() => {
        pumping = false;
        if (isBehind()) setImmediate(poke);
      });
  };
  return {
    subscribe(filters, from) {
      // It may have gone while its call waited for a turn: nothing would ever end this.
      if (!needs.reader.isOpen())
        throw new ProtocolError('NOT_SUPPORTED', 'the connection is closed');
      if (active.size >= RPC_MAX_SUBSCRIPTIONS)
        throw new ProtocolError('RPC_LIMIT', 'too many subscriptions on this connection', {
          limit: RPC_MAX_SUBSCRIPTIONS,
        });
      const start = from ?? endOf(needs.port, needs.port.finalHeight());
      checkKept(needs.port, start);
      const subscription: Subscription = {
        id: String(next++),
        names: filters.map(({ topic, about }) => nameFilter(topic, about)),
        lastTopic: lastTopicOf(filters),
        height: start.height,
        index: start.index + 1,
      };
      active.set(subscription.id, subscription);
      stop ??= needs.port.onFinal(poke);
      // After the answer to this call.
      setImmediate(poke);
      return { subscription: subscription.id, cursor: cursorText(start) };
    },
    unsubscribe: (id) => active.delete(id),
    close() {
      active.clear();
      stop?.();
      stop = undefined;
    },
  };
}

/** The last event of a block. */
const endOf = (port: SubscriptionNeeds['port'], height: bigint): EventCursor => ({
  height,
  index: Math.max(0, (port.events(height)?.upTo('account').length ?? 0) - 1),
});

/** A cursor of another node may be a block ahead; one further on is of no chain that is here. */
function checkKept(port: SubscriptionNeeds['port'], from: EventCursor): void {
  const first = from.height + 1n;
  const newest = port.finalHeight();
  if (from.height > newest + 1n)
    throw new ProtocolError('NOT_FOUND', `cursor: must not be above the newest block, ${newest}`, {
      height: newest.toString(),
    });
  if (first > newest || port.events(first) !== undefined) return;
  throw new ProtocolError(
    'HISTORY_PRUNED',
    'this node no longer keeps the block after this cursor',
    {
      height: first.toString(),
    },
  );
}

/**
 * Brings every subscription to the newest final block. It waits only through `slices`: all
 * connections begin in one tick, and any other wait would charge each for the work of the others.
 */
async function pump(needs: SubscriptionNeeds, active: Map<string, Subscription>): Promise<void> {
  const { port, reader, budget } = needs;
  const slices = new Slices(budget);
  // A subscription waits for its turn however long that takes.
  const pace = budget.withoutRefusal;
  try {
    for (const subscription of [...active.values()])
      while (active.has(subscription.id) && subscription.height <= port.finalHeight()) {
        if (slices.isFull() || !slices.isFree()) await slices.next();
        const unpacking = port.unpackEvents?.(subscription.height, subscription.lastTopic, pace);
        if (unpacking !== undefined) await slices.without(unpacking);
        if (isFull(reader) && !(await slices.without(drained(reader)))) return active.clear();
        if (!active.has(subscription.id)) break;
        const block = port.events(subscription.height);
        if (block === undefined && subscription.height > 0n) {
          active.clear();
          return reader.drop('this node no longer keeps the blocks after this cursor');
        }
        sendEvents({ needs, slices }, subscription, block?.upTo(subscription.lastTopic) ?? []);
      }
  } finally {
    slices.end();
  }
}

/** Sends what is left of a block, or as much of it as the slice and the reader allow. */
function sendEvents(
  { needs, slices }: { readonly needs: SubscriptionNeeds; readonly slices: Slices },
  subscription: Subscription,
  events: readonly ChainEvent[],
): void {
  const wanted = listWanted(subscription, events).filter((index) => index >= subscription.index);
  const isFor = wanted.length > 0 ? needs.filter?.() : undefined;
  for (const index of wanted) {
    const event = events[index] as ChainEvent;
    if (isFor?.(event) !== false)
      needs.send(
        `{"jsonrpc":"2.0","method":"event","params":{"subscription":"${subscription.id}",` +
          `"cursor":"${cursorText({ height: subscription.height, index })}",` +
          `"topic":"${event.topic}","data":${dataText(event)}}}`,
      );
    subscription.index = index + 1;
    if (slices.isFull() || isFull(needs.reader)) return;
  }
  subscription.height += 1n;
  subscription.index = 0;
}
