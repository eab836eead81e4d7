// Events to one connection. Each subscription is a cursor into the chain: it reads final blocks
// from the node as fast as the client reads and its budget allows, so nothing is queued, lost or
// sent twice. A client that stops reading is dropped with RPC_LIMIT.
import { ProtocolError } from '../../../core/src/errors.js';
import { RPC_MAX_SUBSCRIPTIONS } from '../../../core/src/limits.js';
import { type Budget, Slices } from './budget.js';
import { drained, isFull, type Reader } from './drain.js';
import { toJson } from '../protocol/encode.js';
import { type ChainEvent, type EventsOfBlock, TOPICS, type Topic } from '../protocol/events.js';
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
  readonly filters: readonly Filter[];
  /** Of the filters, the one whose events come last in a block. */
  readonly lastTopic: Topic;
  /** The last event that was sent or passed over. */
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

const wants = (filters: readonly Filter[], event: ChainEvent): boolean =>
  filters.some(
    ({ topic, about }) => topic === event.topic && (about === undefined || about === event.about),
  );

const lastTopicOf = (filters: readonly Filter[]): Topic =>
  TOPICS.findLast((topic) => filters.some((filter) => filter.topic === topic)) ?? TOPICS[0];

const cursorText = ({ height, index }: EventCursor): string => `${height}:${index}`;

export function createSubscriptions(needs: SubscriptionNeeds): Subscriptions {
  const active = new Map<string, Subscription>();
  let next = 1;
  let pumping = false;
  let stop: (() => void) | undefined;
  const poke = (): void => {
    if (pumping || active.size === 0) return;
    pumping = true;
    void pump(needs, active)
      .catch((error: unknown) => {
        active.clear();
        needs.onBug?.(error);
        needs.reader.drop('the events cannot be read');
      })
      .then(() => {
        pumping = false;
        const behind = [...active.values()].some((s) => s.height < needs.port.finalHeight());
        if (behind) setImmediate(poke);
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
      const lastTopic = lastTopicOf(filters);
      const subscription: Subscription = { id: String(next++), filters, lastTopic, ...start };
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

/** Brings every subscription to the newest final block. */
async function pump(needs: SubscriptionNeeds, active: Map<string, Subscription>): Promise<void> {
  const slices = new Slices(needs.budget);
  try {
    for (const subscription of [...active.values()])
      if (!(await advance({ needs, active, slices }, subscription))) return;
  } finally {
    slices.end();
  }
}

interface Pump {
  readonly needs: SubscriptionNeeds;
  readonly active: ReadonlyMap<string, Subscription>;
  readonly slices: Slices;
}

/** Sends what one subscription has not seen; false where the connection is over. */
async function advance(pump: Pump, subscription: Subscription): Promise<boolean> {
  const { port, reader, budget } = pump.needs;
  // A subscription waits for its turn however long that takes.
  const pace = budget.withoutRefusal;
  while (pump.active.has(subscription.id) && subscription.height <= port.finalHeight()) {
    const unpacking = port.unpackEvents?.(subscription.height, subscription.lastTopic, pace);
    if (unpacking !== undefined) await pump.slices.without(unpacking);
    const block = port.events(subscription.height);
    if (block === undefined && subscription.height > 0n) {
      reader.drop('this node no longer keeps the blocks after this cursor');
      return false;
    }
    if (block !== undefined && !(await sendBlock(pump, { subscription, block }))) return false;
    if (subscription.height >= port.finalHeight()) break;
    subscription.height += 1n;
    subscription.index = -1;
    await pump.slices.next();
  }
  return true;
}

/** Sends what is left of a block; false where the connection is over. */
async function sendBlock(
  { needs, active, slices }: Pump,
  at: { readonly subscription: Subscription; readonly block: EventsOfBlock },
): Promise<boolean> {
  const { subscription, block } = at;
  const events = block.upTo(subscription.lastTopic);
  const isFor = needs.filter?.();
  while (subscription.index + 1 < events.length) {
    if (slices.isFull()) await slices.next();
    if (isFull(needs.reader) && !(await slices.without(drained(needs.reader)))) return false;
    if (!active.has(subscription.id)) return true;
    subscription.index += 1;
    const event = events[subscription.index] as ChainEvent;
    if (!wants(subscription.filters, event)) continue;
    if (isFor?.(event) === false) continue;
    needs.send(
      `{"jsonrpc":"2.0","method":"event","params":{"subscription":"${subscription.id}",` +
        `"cursor":"${cursorText(subscription)}","topic":"${event.topic}",` +
        `"data":${dataText(event)}}}`,
    );
  }
  return true;
}
