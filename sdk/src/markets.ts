// Reads prices and coming periods. A home passes these calls on to a node, so both use this code.
import { present } from '../../core/src/assert.js';
import { hasTrait } from '../../core/src/mechanismTraits.js';
import { hasResult, isTrading } from '../../client/src/agent/outcome.js';
import type { ParamsOf, ResultOf } from '../../rpc/src/client/typedClient.js';
import type { Units } from './amounts.js';
import { ProtocolError } from './errors.js';
import { refuse } from './requests.js';
import { followReverts } from './reverts.js';
import type { Call, CallOptions } from './transport.js';
import type { Balance, InMarket, ListOptions, Period, Price, WatchOptions } from './types.js';
import { endOnAbort, retry, sleep } from './waiting.js';

type ReadMethod = 'account_get' | 'market_period' | 'market_prices';

export interface MarketNow {
  readonly id: string;
  readonly mechanism: string;
  readonly periodMs: number;
  readonly nowMs: number;
  /** The start of the first period that takes orders or, without orders, of the next one. */
  readonly nextMs: number;
  /** The deadline for that period's orders. */
  readonly deadlineMs: number | undefined;
}

export interface MarketSource {
  readonly call: Call;
  readonly units: Units;
  /** Chain time per real time. */
  readonly rate: number;
  /** The clock may jump at any moment. */
  readonly isStepped: boolean | undefined;
  readonly fetchMarket: (id: string | undefined, options: CallOptions) => Promise<MarketNow>;
}

const MAX_COUNT = 3000;
const POLLS_PER_PERIOD = 100;
const MIN_POLL_MS = 100;
const MAX_POLL_MS = 10_000;
/** Real ms that `watchPeriods` leaves a program for its order. */
const MIN_NOTICE_MS = 2000;

export function checkCount(count: number): number {
  const isValid = Number.isInteger(count) && count >= 1 && count <= MAX_COUNT;
  return isValid ? count : refuse('count', `a whole number from 1 to ${MAX_COUNT}`);
}

/** The cursor of a price or period is the period's number. */
export function parseCursor(cursor: string | undefined): number | undefined {
  if (cursor === undefined) return undefined;
  return /^[0-9]{1,12}$/.test(cursor) ? Number(cursor) : refuse('cursor', 'that of an item');
}

export class MarketReader {
  readonly #source: MarketSource;

  constructor(source: MarketSource) {
    this.#source = source;
  }

  #call<M extends ReadMethod>(method: M, params: ParamsOf<M>, options: CallOptions) {
    return this.#source.call(method, params, options) as Promise<ResultOf<M>>;
  }

  async fetchMarket(options: CallOptions & InMarket): Promise<MarketNow> {
    const market = await this.#source.fetchMarket(options.market, options);
    if (!hasTrait(market.mechanism, 'publishesBooks')) return market;
    throw new ProtocolError(
      'WRONG_MECHANISM',
      `${market.id} is a sharing market, which has tariffs instead of orders and traded prices: ` +
        'sharing_books has the tariffs, and sharing_day the results',
    );
  }

  async getBalance(account: string, options: CallOptions = {}): Promise<Balance> {
    const { available, locked } = await this.#call('account_get', { account }, options);
    if (available === undefined) refuse('token', `one that may read the balance of ${account}`);
    const { money } = this.#source.units;
    return { available: money.format(available), locked: money.format(locked) };
  }

  /** The periods from `from` up to `to`, exclusive, as far as the node still has them. */
  async #list(market: MarketNow, [from, to]: readonly [number, number], options: CallOptions) {
    const { price, kwh } = this.#source.units;
    const found: Price[] = [];
    for (let end = to; end > Math.max(0, from);) {
      const params = { market: market.id, to: String(end), periods: String(end - from) };
      const page = await this.#call('market_prices', params, options);
      const items = page.prices.map((mean, i): Price => {
        const period = Number(page.from) + i;
        const change = page.gridPrices.findLast((one) => Number(one.from) <= period);
        const grid = present(change, 'the first period has grid prices');
        return {
          market: market.id,
          start: new Date(period * market.periodMs),
          end: new Date((period + 1) * market.periodMs),
          price: mean === null ? null : price.format(mean),
          kwh: kwh.format(page.energies[i] ?? 0n),
          retail: price.format(grid.retail),
          feedIn: price.format(grid.feedIn),
          cursor: String(period),
        };
      });
      found.unshift(...items);
      end = page.cursor === undefined ? 0 : Number(page.from);
    }
    return found;
  }

  async #isPriceFinal(market: MarketNow, period: number, options: CallOptions): Promise<boolean> {
    const params = { market: market.id, period: String(period) };
    return hasResult(market.mechanism, await this.#call('market_period', params, options));
  }

  async #findNewestFinal(market: MarketNow, options: CallOptions): Promise<number> {
    let period = market.nextMs / market.periodMs - 1;
    while (period >= 0 && !(await this.#isPriceFinal(market, period, options))) period--;
    return period;
  }

  /** The first period whose price was not final yet at a time, by the market's schedule. */
  async #findFirstOpen(market: MarketNow, timeMs: number, options: CallOptions): Promise<number> {
    const wasOpen = async (period: number): Promise<boolean> => {
      const params = { market: market.id, period: String(period) };
      const { phases, settlement } = await this.#call('market_period', params, options);
      if (hasTrait(market.mechanism, 'sharesByMeter')) return Number(settlement.settleAt) > timeMs;
      return phases.some(({ name, end }) => isTrading(name) && Number(end) > timeMs);
    };
    let period = Math.floor(timeMs / market.periodMs);
    while (!(await wasOpen(period))) period++;
    while (period > 0 && (await wasOpen(period - 1))) period--;
    return period;
  }

  #pause({ periodMs }: MarketNow, signal: AbortSignal | undefined): Promise<void> {
    const { rate, isStepped } = this.#source;
    const ms = isStepped ? 0 : periodMs / rate / POLLS_PER_PERIOD;
    return sleep(Math.min(Math.max(ms, MIN_POLL_MS), MAX_POLL_MS), signal);
  }

  async getPrices(options: ListOptions = {}): Promise<Price[]> {
    const count = checkCount(options.count ?? 96);
    const market = await this.fetchMarket(options);
    const to = (await this.#findNewestFinal(market, options)) + 1;
    return this.#list(market, [to - count, to], options);
  }

  async getPeriods(options: ListOptions = {}): Promise<Period[]> {
    const count = checkCount(options.count ?? 4);
    return this.#listNext(await this.fetchMarket(options), count, options);
  }

  async #listNext(market: MarketNow, count: number, options: CallOptions): Promise<Period[]> {
    const { nextMs, periodMs, deadlineMs } = market;
    const from = nextMs / periodMs;
    const listed = await this.#list(market, [from, from + count], options);
    return listed.map(({ price: _price, kwh: _kwh, ...period }) => ({
      ...period,
      deadline:
        deadlineMs === undefined ? null : new Date(period.start.getTime() - nextMs + deadlineMs),
    }));
  }

  watchPrices(options: WatchOptions & InMarket = {}): AsyncIterableIterator<Price> {
    return endOnAbort(this.#followPrices(options), options.signal);
  }

  async *#followPrices(options: WatchOptions & InMarket): AsyncIterable<Price> {
    const after = parseCursor(options.cursor);
    const findRevert = await followReverts(this.#source, options);
    const market = await retry(() => this.fetchMarket(options), options);
    let newest = await retry(() => this.#findNewestFinal(market, options), options);
    let next = after === undefined ? Math.max(0, newest) : after + 1;
    for (;;) {
      // Where the node has forgotten the first period of a backlog, this throws HISTORY_PRUNED.
      const isFinal = await retry(() => this.#isPriceFinal(market, next, options), options);
      const to = isFinal ? Math.min(Math.max(next, newest) + 1, next + MAX_COUNT) : next;
      const prices = await retry(() => this.#list(market, [next, to], options), options);
      const revert = await findRevert();
      if (revert !== undefined) {
        const findOpen = () => this.#findFirstOpen(market, Number(revert.time), options);
        newest = (await retry(findOpen, options)) - 1;
        next = Math.min(next, newest + 1);
        continue;
      }
      yield* prices;
      next = to;
      if (!isFinal) await this.#pause(market, options.signal);
    }
  }

  /** `complete` adds to each period what only a home knows. */
  /** A period for which `isReady` is false is held back until half a period before its deadline. */
  watchPeriods<T>(
    options: WatchOptions & InMarket,
    complete: (periods: Period[]) => Promise<T[]>,
    isReady: (item: T) => boolean = () => true,
  ): AsyncIterableIterator<T> {
    return endOnAbort(this.#followPeriods(options, complete, isReady), options.signal);
  }

  async #fetchWithNotice(options: CallOptions & InMarket): Promise<MarketNow> {
    const market = await this.fetchMarket(options);
    const { nowMs, nextMs, periodMs, deadlineMs } = market;
    const noticeMs = Math.min(MIN_NOTICE_MS * this.#source.rate, periodMs / 2);
    if (deadlineMs === undefined || deadlineMs - nowMs >= noticeMs) return market;
    return { ...market, nextMs: nextMs + periodMs, deadlineMs: deadlineMs + periodMs };
  }

  async *#followPeriods<T>(
    options: WatchOptions & InMarket,
    complete: (periods: Period[]) => Promise<T[]>,
    isReady: (item: T) => boolean,
  ): AsyncIterable<T> {
    let last = parseCursor(options.cursor) ?? -1;
    const findRevert = await followReverts(this.#source, options);
    for (;;) {
      const market = await retry(() => this.#fetchWithNotice(options), options);
      const { nowMs, nextMs, periodMs, deadlineMs = nowMs } = market;
      const period = nextMs / periodMs;
      const list = async (): Promise<T[]> => complete(await this.#listNext(market, 1, options));
      const items = period > last ? await retry(list, options) : [];
      if ((await findRevert()) !== undefined) {
        last = -1;
        continue;
      }
      const canWait = deadlineMs - nowMs > periodMs / 2;
      if (period <= last || (canWait && !items.every(isReady))) {
        await this.#pause(market, options.signal);
        continue;
      }
      yield* items;
      last = period;
    }
  }
}
