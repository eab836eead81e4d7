// The orders that my_order places. Each becomes a manual order of the agent (agent/wishes.ts),
// which signs, seals and reveals it. This file remembers who placed it, its cost and its result.
import { createHash, randomUUID } from 'node:crypto';
import { largest, type PeriodIndex } from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { MY_KEY_KEPT_MS } from '../../../core/src/programLimits.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { marketOf } from '../../../state/src/chain.js';
import { tradesAtOnce } from '../../../state/src/markets/openBook/schedule.js';
import type { Agent } from '../../../client/src/agent/agent.js';
import type { Bid } from '../../../client/src/agent/bid.js';
import type { AgentEvent } from '../../../client/src/agent/events.js';
import { CARRIERS, findFate } from '../../../client/src/agent/fate.js';
import { changesUntilMs, habitOf } from '../../../client/src/agent/habits.js';
import type { HomeChain } from '../../../client/src/agent/homeChain.js';
import type { Keep } from '../../../client/src/agent/keep.js';
import type { Place } from '../../../client/src/agent/meeting.js';
import { BID } from '../../../client/src/agent/promises.js';
import { createWishError, findPlace, LEAD_MS } from '../../../client/src/agent/wish.js';
import type { Wished } from '../../../client/src/agent/wishes.js';
import type { EventLog } from './eventLog.js';
import type { MyOrder } from '../../../client/src/my/programMethods.js';
import { type Charge, computeCost } from './spending.js';
import type { ProgramToken } from './tokens.js';

export interface OrdersOptions {
  readonly home: HomeChain;
  readonly keep: Keep;
  readonly log: Pick<EventLog, 'add' | 'findLast'>;
  /** Throws NOT_READY. */
  readonly getAgent: () => Agent;
  /** By default the market of the home's meter. Throws NOT_READY, UNKNOWN_MARKET. */
  readonly getMarket: (id: string | undefined) => MarketConfig;
  /** Throws if the token's limit does not cover it. */
  readonly checkCharge: (charge: Charge) => void;
  readonly tell: (event: AgentEvent) => void;
}

export interface OrderRequest extends Pick<Bid, 'side' | 'energyWh' | 'price'> {
  readonly market?: string | undefined;
  readonly start?: bigint | undefined;
  readonly key?: string | undefined;
}

interface Stored extends Charge {
  readonly order: MyOrder;
  /** The parameters of the call, which a repeat must have too. */
  readonly request: string;
  /** The code with which the chain refused it. */
  readonly refusal?: string;
  /** It is stored, and so counted, before the agent gets it. */
  readonly isDraft?: boolean;
}

/** undefined: the member. */
export type Caller = ProgramToken | undefined;

const HEAD = 'order/';

const NO_ORDERS: Readonly<Record<string, string>> = {
  metered:
    'a metered market takes no orders, because it shares what the meters record at one price: ' +
    'the member sets price limits in the web UI or with my_terms, and my_periods has the results',
  sharing:
    "a sharing community takes no orders, because it divides the grid operator's meter values " +
    'by a key: sharing_books has its tariffs, and sharing_day its results',
};

const createId = (caller: Caller, key: string): string =>
  createHash('sha256').update(`${caller?.id}/${key}`).digest('hex').slice(0, 24);

export class Orders {
  readonly #options: OrdersOptions;
  readonly #all = new Map<string, Stored>();
  /** Orders whose newest event is known to match their record; a kill can come between the two. */
  readonly #checked = new Set<string>();

  constructor(options: OrdersOptions) {
    this.#options = options;
    for (const [name, text] of options.keep.entries())
      if (name.startsWith(HEAD)) this.#all.set(name.slice(HEAD.length), JSON.parse(text) as Stored);
  }

  get charges(): Iterable<Charge> {
    return this.#all.values();
  }

  get(id: string): MyOrder {
    return this.#getStored(id).order;
  }

  findProgram(id: string): string | undefined {
    return this.#all.get(id)?.order.program ?? undefined;
  }

  /** The first period that still takes an order; undefined: the market takes none. */
  findNext(market: MarketConfig): { readonly start: bigint; readonly until: number } | undefined {
    if (habitOf(market) === undefined) return undefined;
    const nowMs = this.#options.home.clock.now();
    for (let period = BigInt(Math.floor(nowMs)) / market.periodMs + 1n; ; period++) {
      const until = this.#computeDeadline(market, period);
      if (nowMs < until && !this.#isOffered({ market: market.id, period: period as PeriodIndex }))
        return { start: period * market.periodMs, until };
    }
  }

  /** Runs without a pause, so no other call comes between the check of the limit and the order. */
  place(caller: Caller, asked: OrderRequest): MyOrder {
    const { side, energyWh, price } = asked;
    const id = createId(caller, asked.key ?? randomUUID());
    const request = [side, energyWh, price, asked.market, asked.start].join('/');
    const earlier = this.#all.get(id);
    if (earlier !== undefined) {
      if (earlier.request === request) return earlier.order;
      throw new ProtocolError('USAGE', 'key: it was used for another order; choose a new one');
    }
    const { home, getMarket, checkCharge, tell } = this.#options;
    const usual = getMarket(asked.market);
    const next = this.findNext(usual);
    if (next === undefined)
      throw new ProtocolError('WRONG_MECHANISM', present(NO_ORDERS[usual.mechanism], 'advice'));
    const start = asked.start ?? next.start;
    const place = findPlace(usual, start);
    const market = marketOf(home.chain, usual.id, place.period) ?? usual;
    this.#checkFree(caller, place);
    const atMs = home.clock.now();
    const order: MyOrder = {
      id,
      program: caller?.name ?? null,
      market: market.id,
      start: String(start),
      until: String(this.#computeDeadline(market, place.period)),
      side,
      energyWh: String(energyWh),
      price: String(price),
      state: 'placed',
      isFinal: false,
      filledWh: '0',
      filledPrice: null,
      code: null,
    };
    const cost = String(computeCost(market, asked));
    const group = tradesAtOnce(market) ? undefined : `${market.id}/${start}`;
    const stored = { token: caller?.id ?? null, atMs, cost, group, order, request, isDraft: true };
    checkCharge(stored);
    this.#put(stored);
    this.#wish(place, { bid: { side, energyWh, price }, order: id });
    const about = { atMs, startMs: Number(start), market: market.id, side, energyWh, price };
    if (caller !== undefined) tell({ what: 'programOrder', program: caller.name, ...about });
    return this.#advance(id);
  }

  cancel(caller: Caller, id: string): MyOrder {
    const { order, token } = this.#getStored(id);
    if (caller !== undefined && caller.id !== token)
      throw new ProtocolError('NOT_ALLOWED', 'a program may cancel only its own orders');
    const { home, getAgent, tell } = this.#options;
    const place = this.#locate(order);
    const { wished } = getAgent().inspect(place);
    if (order.isFinal || wished?.order !== id || wished.bid === undefined) return order;
    this.#wish(place, { bid: undefined, order: id });
    const about = { atMs: home.clock.now(), startMs: Number(order.start), market: order.market };
    if (caller !== undefined) tell({ what: 'programCancel', program: caller.name, ...about });
    return this.#advance(id);
  }

  /** Returns the periods of revoked tokens to automatic trading, where there is still time. */
  withdraw(isRevoked: (token: string) => boolean): void {
    const { home, getAgent } = this.#options;
    const when = { nowMs: home.clock.now(), leadMs: LEAD_MS * home.clock.rate };
    for (const { token, order } of this.#all.values()) {
      if (token === null || when.nowMs >= Number(order.until) || !isRevoked(token)) continue;
      const place = this.#locate(order);
      if (getAgent().inspect(place).wished?.order === order.id)
        getAgent().wish(place, undefined, when);
    }
  }

  noteRefusal({ kind, code, market, startMs }: Extract<AgentEvent, { what: 'refused' }>): void {
    if (!CARRIERS.has(kind)) return;
    const place = this.#locate({ market, start: String(startMs) });
    const { promises } = this.#options.getAgent().inspect(place);
    const stored = this.#all.get(promises.find(({ name }) => name === BID)?.order ?? '');
    if (stored?.order.isFinal === false) this.#put({ ...stored, refusal: code });
  }

  /** Brings every open order up to date, and forgets old ones. */
  update(): void {
    const nowMs = this.#options.home.clock.now();
    for (const [id, stored] of this.#all) {
      if (!stored.order.isFinal) this.#updateOne(stored, nowMs);
      else if (nowMs > Number(stored.order.start) + MY_KEY_KEPT_MS) this.#drop(id);
    }
  }

  #updateOne(stored: Stored, nowMs: number): void {
    const { home, getAgent, getMarket, log } = this.#options;
    const { id } = stored.order;
    const place = this.#locate(stored.order);
    const view = getAgent().inspect(place);
    const isKnown = view.wished?.order === id || view.promises.some((one) => one.order === id);
    if (stored.isDraft === true && !isKnown) {
      this.#drop(id);
      return;
    }
    const market = marketOf(home.chain, place.market, place.period) ?? getMarket(place.market);
    const findRefusal = (of = ''): string | undefined => this.#all.get(of)?.refusal;
    const fate = findFate({ order: stored.order, view, nowMs, market, findRefusal });
    const order = { ...stored.order, ...fate };
    const text = JSON.stringify(order);
    if (stored.isDraft !== true && text === JSON.stringify(stored.order)) return;
    const published = this.#checked.has(id)
      ? undefined
      : log.findLast((one) => (one.type === 'order' && one.order.id === id ? one : undefined));
    if (JSON.stringify(published?.order) !== text) log.add({ type: 'order', order });
    const settled = order.isFinal && { cost: computeFinalCost(market, stored, order), group: id };
    this.#put({ ...stored, order, isDraft: false, ...settled });
    this.#checked.add(id);
  }

  #wish(place: Place, wished: Wished): void {
    const { home, getAgent } = this.#options;
    const when = { nowMs: home.clock.now(), leadMs: LEAD_MS * home.clock.rate };
    const id = present(wished.order, 'an id');
    const refusal = getAgent().wish(place, wished, when);
    const isDraft = this.#all.get(id)?.isDraft === true;
    if (refusal !== undefined && isDraft) this.#drop(id);
    // The market exists, but the agent does not trade in it.
    if (refusal?.code === 'UNKNOWN_MARKET') throw createWishError({ code: 'NOT_ENROLLED' });
    if (refusal !== undefined) throw createWishError(refusal);
    if (isDraft) this.#checked.add(id);
  }

  #advance(id: string): MyOrder {
    const { home, getAgent } = this.#options;
    getAgent().turn(home.clock.now());
    this.update();
    return this.get(id);
  }

  /** A program overrides neither the member nor another program. */
  #checkFree(caller: Caller, place: Place): void {
    if (this.#isOffered(place))
      throw new ProtocolError(
        'DUPLICATE_ORDER',
        "the home's offer for this period can no longer be changed: choose a later period",
      );
    const { wished } = this.#options.getAgent().inspect(place);
    if (caller === undefined || wished === undefined) return;
    const holder = this.#all.get(wished.order ?? '')?.token ?? null;
    if (holder === caller.id || (holder !== null && wished.bid === undefined)) return;
    throw new ProtocolError(
      'DUPLICATE_ORDER',
      `${holder === null ? 'the member' : 'another program'} has already decided on this ` +
        'period: choose another one',
    );
  }

  /** Whether the home has made an offer that cannot be replaced, or has finished trading. */
  #isOffered(place: Place): boolean {
    const { promises, isSaidOnce } = this.#options.getAgent().inspect(place);
    return promises.some(({ name, isOver }) => name === BID && (isSaidOnce || isOver));
  }

  #computeDeadline(market: MarketConfig, period: bigint): number {
    return Math.floor(changesUntilMs(market, period) - LEAD_MS * this.#options.home.clock.rate);
  }

  #locate({ market, start }: Pick<MyOrder, 'market' | 'start'>): Place {
    return findPlace(this.#options.getMarket(market), BigInt(start));
  }

  #getStored(id: string): Stored {
    const stored = this.#all.get(id);
    if (stored !== undefined) return stored;
    throw new ProtocolError(
      'NOT_FOUND',
      'no order has this id; the home keeps an order for two days after its period',
    );
  }

  #put(stored: Stored): void {
    this.#options.keep.put(HEAD + stored.order.id, JSON.stringify(stored));
    this.#all.set(stored.order.id, stored);
  }

  #drop(id: string): void {
    this.#all.delete(id);
    this.#checked.delete(id);
    this.#options.keep.drop([HEAD + id]);
  }
}

/** Only traded energy stays counted, unless a bond was lost or the result is unknown. */
function computeFinalCost(market: MarketConfig, stored: Stored, order: MyOrder): string {
  if (order.outcome === 'forfeited' || order.code === 'OUTCOME_UNKNOWN') return stored.cost;
  const price = largest(BigInt(order.price), BigInt(order.filledPrice ?? 0));
  return String(computeCost(market, { energyWh: BigInt(order.filledWh), price }));
}
