// The orders of a program that signs for itself. They are stored with the agent's memory, so that
// the next connection with the same store carries them on.
import type { PeriodIndex } from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import { printAccount } from '../../../core/src/ids.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';
import { DAY_MS } from '../../../core/src/time.js';
import { type Fate, findFate } from '../../../client/src/agent/fate.js';
import { MemoryKeep } from '../../../client/src/agent/keep.js';
import type { Place } from '../../../client/src/agent/meeting.js';
import { findPlace } from '../../../client/src/agent/wish.js';
import { bytesOf } from '../../../client/src/sending/transactions.js';
import { type ErrorCode, ProtocolError } from '../errors.js';
import { formatFate } from '../fate.js';
import { chooseKey, createRandomHex, parseOrder, refuse } from '../requests.js';
import type { CallOptions } from '../transport.js';
import type { Order, OrderRequest, PlacedOrder, WriteOptions } from '../types.js';
import { isTransient, sleep } from '../waiting.js';
import { AgentRunner } from './agentRunner.js';
import type { Unsigned } from './sender.js';
import { findNextPeriod, Queue, refreshClock, type Session } from './session.js';

/** Integers are decimal strings in base units. */
interface StoredOrder extends Fate {
  readonly key: string;
  /** The request, to refuse another one under the same key. */
  readonly intent: string;
  readonly market: string;
  readonly period: string;
  readonly startMs: number;
  readonly side: Order['side'];
  readonly energyWh: string;
  readonly price: string;
  /** The code with which the chain refused it. */
  refusal?: ErrorCode;
}

interface Stored {
  readonly format: 1;
  readonly seed: string;
  readonly keep: readonly (readonly [string, string])[];
  readonly orders: readonly StoredOrder[];
}

const NAME = 'orders';
const KEPT_MS = 2 * DAY_MS;
const TURNS_PER_PERIOD = 300;
const MIN_TURN_MS = 50;
const MAX_TURN_MS = 1000;
/** Real ms after which the account's balance is read again. */
const ACCOUNT_MS = 10_000;

const locate = ({ market, period }: StoredOrder): Place => ({
  market,
  period: BigInt(period) as PeriodIndex,
});

export class Orders {
  readonly #session: Session;
  readonly #seed: string;
  readonly #keep = new MemoryKeep();
  readonly #queue = new Queue();
  readonly #closing = new AbortController();
  #orders: StoredOrder[];
  #saved = '';
  #current: { readonly terms: string; readonly runner: AgentRunner } | undefined;
  #refreshedMs = Number.NEGATIVE_INFINITY;
  #running: Promise<void> | undefined;
  /** The last turn failed with it, and repeating may not help. */
  #failure: { readonly error: unknown } | undefined;

  private constructor(session: Session, stored: Stored | undefined) {
    this.#session = session;
    this.#seed = stored?.seed ?? createRandomHex(32);
    // The node may have forgotten old periods, and asking for one would fail every turn.
    const { orders = [], keep = [] } = stored ?? {};
    const oldestMs = session.clock.now() - KEPT_MS;
    const old = orders.filter(({ startMs }) => startMs <= oldestMs);
    this.#orders = orders.filter(({ startMs }) => startMs > oldestMs);
    for (const [name, value] of keep)
      if (!old.some(({ market, period }) => `${name}/`.includes(`/${market}/${period}/`)))
        this.#keep.put(name, value);
  }

  static async open(session: Session): Promise<Orders> {
    const text = await session.store.get(NAME);
    const orders = new Orders(session, typeof text === 'string' ? JSON.parse(text) : undefined);
    if (orders.#orders.length > 0) orders.#start();
    return orders;
  }

  async close(): Promise<void> {
    this.#closing.abort(new ProtocolError('USAGE', 'the connection is closed'));
    await this.#running;
  }

  async #save(): Promise<void> {
    const keep = [...this.#keep.entries()];
    const stored: Stored = { format: 1, seed: this.#seed, keep, orders: this.#orders };
    const text = JSON.stringify(stored);
    if (text !== this.#saved) await this.#session.store.set(NAME, text);
    this.#saved = text;
  }

  /** Reads the account and the markets again. Changed terms need a new agent. */
  async #refresh(options: CallOptions = {}): Promise<AgentRunner> {
    const session = this.#session;
    await refreshClock(session);
    const account = printAccount(session.account);
    const profile = await session.call('account_get', { account }, options);
    const { markets } = await session.call('chain_parameters', {}, options);
    const terms = JSON.stringify([profile.market, markets]);
    if (this.#current?.terms !== terms) {
      const runner = new AgentRunner(
        {
          session,
          keep: this.#keep,
          seed: bytesOf(this.#seed),
          save: () => this.#save(),
          onRefused: (id, refusal) => {
            for (const order of this.#orders) if (order.key === id) order.refusal ??= refusal;
          },
        },
        { markets, profile },
      );
      this.#current = { terms, runner };
    }
    this.#current.runner.updateAccount(profile);
    this.#refreshedMs = performance.now();
    return this.#current.runner;
  }

  /** Throws INSUFFICIENT_FUNDS if the transaction takes money that a sealed bid needs. */
  async checkSpending(tx: Unsigned): Promise<void> {
    if (this.#orders.some(({ isFinal }) => !isFinal))
      await this.#queue.run(async () => (await this.#refresh()).checkSpending(tx));
  }

  /** The next turn reads the account again, so that it seals no bid with money that is gone. */
  forgetBalance(): void {
    this.#refreshedMs = Number.NEGATIVE_INFINITY;
  }

  /** What has been traded until now belongs to the order that is about to be withdrawn. */
  async #catchUp(options: CallOptions): Promise<AgentRunner> {
    const runner = await this.#refresh(options);
    await runner.look();
    return runner;
  }

  /** Nothing changes unless the store has taken it. */
  async #change(runner: AgentRunner, change: () => void): Promise<void> {
    const [keep, orders] = [[...this.#keep.entries()], this.#orders.map((one) => ({ ...one }))];
    change();
    this.#settle(runner);
    try {
      await this.#save();
    } catch (error) {
      this.#keep.drop([...this.#keep.entries()].map(([name]) => name));
      for (const [name, value] of keep) this.#keep.put(name, value);
      [this.#orders, this.#current] = [orders, undefined];
      throw error;
    }
    this.#start();
  }

  async place(request: OrderRequest, options: WriteOptions): Promise<PlacedOrder> {
    const { units, clock } = this.#session;
    const { market: id, startMs, ...bid } = parseOrder(request, units);
    const key = chooseKey(options);
    const intent = [id, startMs, bid.side, bid.energyWh, bid.price].join('/');
    return this.#queue.run(async () => {
      this.#closing.signal.throwIfAborted();
      const earlier = this.#orders.find((order) => order.key === key);
      if (earlier?.intent === intent) return this.get(key);
      if (earlier !== undefined) refuse('key', 'one that no other request has used');
      const runner = await this.#catchUp(options);
      const market = runner.markets.find((one) => one.id === (id ?? runner.market));
      if (market === undefined) throw new ProtocolError('UNKNOWN_MARKET', `unknown market ${id}`);
      const start = BigInt(startMs ?? findNextPeriod(market, clock).period * market.periodMs);
      const place = findPlace(market, start);
      await this.#change(runner, () => {
        runner.setBid(place, { bid, order: key });
        this.#add({
          key,
          intent,
          market: market.id,
          period: String(place.period),
          startMs: Number(start),
          side: bid.side,
          energyWh: String(bid.energyWh),
          price: String(bid.price),
          state: 'placed',
          isFinal: false,
          filledWh: '0',
          filledPrice: null,
          code: null,
        });
      });
      return this.get(key);
    });
  }

  #add(order: StoredOrder): void {
    const oldestMs = this.#session.clock.now() - KEPT_MS;
    this.#orders = [...this.#orders.filter((one) => one.startMs > oldestMs), order];
  }

  #find(id: string): StoredOrder {
    const order = this.#orders.find(({ key }) => key === id);
    if (order !== undefined) return order;
    throw new ProtocolError('NOT_FOUND', 'this connection and its store know no such order');
  }

  #format(id: string): Order {
    const { kwh, price } = this.#session.units;
    const order = this.#find(id);
    return {
      id,
      market: order.market,
      start: new Date(order.startMs),
      side: order.side,
      kwh: kwh.format(order.energyWh),
      price: price.format(order.price),
      ...formatFate(order, this.#session.units),
    };
  }

  get(id: string): PlacedOrder {
    return {
      ...this.#format(id),
      result: async ({ signal } = {}) => {
        const known = this.#failure;
        for (; !this.#find(id).isFinal; await sleep(MIN_TURN_MS, signal)) {
          this.#closing.signal.throwIfAborted();
          if (this.#failure !== undefined && this.#failure !== known) throw this.#failure.error;
          this.#start();
        }
        return this.#format(id);
      },
      cancel: (options = {}) => this.#queue.run(() => this.#cancel(id, options)),
    };
  }

  async #cancel(id: string, options: CallOptions): Promise<Order> {
    this.#closing.signal.throwIfAborted();
    const order = this.#find(id);
    if (order.isFinal) return this.#format(id);
    const runner = await this.#catchUp(options);
    const place = locate(order);
    const { wished } = runner.inspect(place);
    if (wished?.order === id && wished.bid !== undefined)
      await this.#change(runner, () => runner.setBid(place, { bid: undefined, order: id }));
    return this.#format(id);
  }

  /** Brings the open orders up to date. */
  #settle(runner: AgentRunner): void {
    const nowMs = this.#session.clock.now();
    const findRefusal = (id: string | undefined): ErrorCode | undefined =>
      this.#orders.find(({ key }) => key === id)?.refusal;
    for (const stored of this.#orders.filter(({ isFinal }) => !isFinal)) {
      const market = present(
        runner.markets.find(({ id }) => id === stored.market),
        "an order's market",
      );
      const order = { ...stored, id: stored.key, start: String(stored.startMs) };
      const view = runner.inspect(locate(stored));
      Object.assign(stored, findFate({ order, view, nowMs, market, findRefusal }));
    }
  }

  #hasWork(runner: AgentRunner): boolean {
    return this.#orders.some(({ isFinal, state, market, period }) => {
      const { mechanism } = runner.markets.find(({ id }) => id === market) ?? {};
      const confirms = state === 'filled' && hasTrait(mechanism, 'signsContracts');
      return !isFinal || (confirms && runner.isWatching(market, BigInt(period)));
    });
  }

  /** Returns whether another turn is needed. */
  async #turn(): Promise<boolean> {
    try {
      const { isStepped } = this.#session.clock;
      const isFresh = !isStepped && performance.now() - this.#refreshedMs < ACCOUNT_MS;
      const runner = (isFresh ? this.#current?.runner : undefined) ?? (await this.#refresh());
      await runner.turn();
      this.#settle(runner);
      await this.#save();
      this.#failure = undefined;
      return this.#hasWork(runner);
    } catch (error) {
      if (isTransient(error)) return true;
      this.#failure = { error };
      // A signer or store may recover in time to reveal a bid.
      const nowMs = this.#session.clock.now();
      return this.#orders.some(({ isFinal, startMs }) => !isFinal && nowMs < startMs);
    }
  }

  #start(): void {
    this.#running ??= this.#run();
  }

  async #run(): Promise<void> {
    const { parameters, clock } = this.#session;
    const periodMs = Math.min(...parameters.markets.map((market) => Number(market.periodMs)));
    const partMs = clock.isStepped ? 0 : periodMs / clock.rate / TURNS_PER_PERIOD;
    const pauseMs = Math.min(Math.max(partMs, MIN_TURN_MS), MAX_TURN_MS);
    const { signal } = this.#closing;
    // The decision to stop is made in the queue, so that no new order is left without turns.
    const turn = async (): Promise<boolean> => {
      if (!signal.aborted && (await this.#turn())) return true;
      this.#running = undefined;
      return false;
    };
    while (await this.#queue.run(turn)) await sleep(pauseMs, signal).catch(() => undefined);
  }
}
