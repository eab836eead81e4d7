// What a home will probably do, for people who look: it promises nothing, sends nothing, and costs
// nothing while nobody asks. Forecasts take milliseconds each, so they are made one at a time, with
// a pause for whatever else the program has to do.
import type { PeriodIndex } from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import { type MarketConfig, wheelingOf } from '../../../core/src/markets.js';
import { marketAt } from '../../../core/src/marketTerms.js';
import { HOUR_MS } from '../../../core/src/time.js';
import type { Side } from '../../../core/src/tx.js';
import type { Bid } from './bid.js';
import { type Deciding, houseGuessOf } from './decide.js';
import type { QuietReason } from './events.js';
import { NEAR_PERIODS, standsFor } from './farAhead.js';
import type { Guess } from './forecast.js';
import { changesUntilMs, habitOf } from './habits.js';
import { Hindsight } from './hindsight.js';
import type { HomeOptions } from './home.js';
import { decideInTime } from './inTime.js';
import type { LastPrices } from './news.js';
import type { Place } from './meeting.js';
import { type Promised, type Promises, RIGHT, TIE } from './promises.js';
import { isTakenBack } from './wish.js';
import type { Wishes } from './wishes.js';
import { estimatePool, type PoolOutlook } from './pool.js';

export interface Plan extends Pick<Promised, 'outcome' | 'forfeited'> {
  readonly market: string;
  readonly startMs: number;
  /** Until when its owner can change it, chain ms. */
  readonly untilMs: number;
  readonly state: 'planned' | 'sent' | 'traded' | 'untraded' | 'none';
  readonly bid: Bid | undefined;
  readonly why: QuietReason | undefined;
  /** Its owner wants it so. */
  readonly isWish: boolean;
  /** Id of the order of my_order that it comes from. */
  readonly order: string | undefined;
}

export interface OutlookOptions {
  readonly home: HomeOptions;
  readonly promises: Promises;
  /** By market. */
  readonly lastPrices?: ReadonlyMap<string, LastPrices>;
  readonly wishes: Pick<Wishes, 'at' | 'in'>;
  /** In which the home trades. */
  readonly markets: readonly MarketConfig[];
  /** Chain ms for which a forecast stands, whatever the meter has counted meanwhile. */
  readonly freshMs: number;
  /** Why the home is known to do nothing in a period. */
  readonly quietIn: (at: Place) => QuietReason | undefined;
}

interface Made {
  /** Of the house alone. */
  readonly guess: Guess | undefined;
  readonly atMs: number;
}

/** So far ahead it is said until when something lasts. */
const LASTS_MS = 24 * HOUR_MS;

/** Whoever else has something to do has a turn. */
const pause = (): Promise<void> => new Promise((resolve) => setTimeout(resolve));

export class Outlook {
  /** What it expected of periods that are over. */
  readonly hindsight: Hindsight;
  readonly #options: OutlookOptions;
  readonly #own: MarketConfig;
  /** By the start of the period. */
  readonly #made = new Map<number, Made>();

  constructor(options: OutlookOptions) {
    const { markets, home } = options;
    this.#options = options;
    this.#own = present(
      markets.find(({ id }) => id === home.market),
      'the market of the meter',
    );
    this.hindsight = new Hindsight({ home, promises: options.promises, market: this.#own });
  }

  get #periodMs(): number {
    return Number(this.#own.periodMs);
  }

  /** Makes the forecasts that questions about that time need. */
  async prepare(toMs: number, nowMs: number): Promise<void> {
    for (const [startMs, { atMs }] of this.#made)
      if (startMs < nowMs - this.#periodMs || atMs + this.#options.freshMs <= nowMs)
        this.#made.delete(startMs);
    const coming = (Math.floor(nowMs / this.#periodMs) + 1) * this.#periodMs;
    for (let startMs = coming; startMs < toMs; startMs += this.#periodMs) {
      const stands = standsFor(startMs, nowMs, this.#periodMs);
      if (this.#made.has(stands)) continue;
      const guess = houseGuessOf(this.#deciding(this.#own, stands, undefined));
      this.#made.set(stands, { guess, atMs: nowMs });
      await pause();
    }
  }

  /** Wh that will be over; below 0: needed. undefined: nobody can tell. */
  expected(startMs: number, nowMs: number): number | undefined {
    return this.#atMeter(this.#made.get(standsFor(startMs, nowMs, this.#periodMs)), startMs)
      ?.likely;
  }

  /** What the home can expect of a period without a bid; undefined: its market has no pool. */
  estimatePool(startMs: number): PoolOutlook | undefined {
    const { pool, chain } = this.#options.home;
    const market = marketAt(chain.terms ?? [], this.#own, BigInt(startMs)) ?? this.#own;
    return estimatePool(pool, market, startMs);
  }

  /** The pool's share for display. Unlike `estimatePool`, it assumes none without bills. */
  estimateShare(side: Side, startMs: number): number {
    if (this.estimatePool(startMs) === undefined) return 0;
    const query = { startMs, periodMs: this.#periodMs, isCautious: true };
    return this.#options.home.pool?.estimate(side, query).share ?? 0;
  }

  /** What is sold and bought by contract for a delivery, Wh. */
  tradedFor(startMs: number): { readonly soldWh: bigint; readonly boughtWh: bigint } {
    const done = this.#promisedFor(startMs).filter(({ isOver }) => isOver);
    const sumOf = (of: Side): bigint =>
      done.reduce((sum, { side, energyWh }) => (side === of ? sum + energyWh : sum), 0n);
    return { soldWh: sumOf('sell'), boughtWh: sumOf('buy') };
  }

  /** Of the periods to come, in order of time; those that nothing can be said of are left out. */
  async plans(nowMs: number): Promise<readonly Plan[]> {
    const coming = BigInt(Math.floor(nowMs / this.#periodMs)) + 1n;
    await this.prepare(Number(coming) * this.#periodMs + LASTS_MS, nowMs);
    const own = Array.from({ length: NEAR_PERIODS }, (_, i) =>
      this.planFor(this.#own, coming + BigInt(i), nowMs),
    );
    const last = coming + BigInt(NEAR_PERIODS) - 1n;
    const others = this.#options.markets.flatMap((market) =>
      this.#busyIn(market, nowMs)
        .filter((period) => market !== this.#own || period > last)
        .map((period) => this.planFor(market, period, nowMs)),
    );
    return [...own, ...others]
      .filter((plan) => plan !== undefined)
      .sort((a, b) => a.startMs - b.startMs);
  }

  /** undefined: it is too late to do anything, and nothing was done. */
  planFor(market: MarketConfig, period: bigint, nowMs: number): Plan | undefined {
    const startMs = Number(period * market.periodMs);
    const untilMs = changesUntilMs(market, period);
    const place = { market: market.id, period: period as PeriodIndex };
    const wished = this.#options.wishes.at(place);
    const isWish = wished !== undefined;
    const at = { market: market.id, startMs, untilMs, isWish, order: wished?.order };
    const promised = promisedPlan(
      this.#promisedFor(startMs).filter((one) => one.market === market.id),
    );
    if (promised !== undefined) return { ...at, ...promised, why: undefined };
    const quiet = this.#options.quietIn(place);
    if (quiet !== undefined) return { ...at, state: 'none', bid: undefined, why: quiet };
    if (nowMs >= untilMs) return undefined;
    const made = this.#made.get(startMs);
    const { terms = [] } = this.#options.home.chain;
    const priced = marketAt(terms, market, period * market.periodMs) ?? market;
    if (habitOf(market) === undefined)
      return { ...at, ...this.#shared(priced, this.#atMeter(made, startMs)) };
    const deciding = this.#deciding(priced, startMs, made);
    // The floor price holds only for the period that is taking bids.
    const isLater = startMs - nowMs > Number(market.periodMs);
    const known = deciding.lastPrices;
    const lastPrices = known && isLater ? { cep: known.cep, floor: undefined } : known;
    const decision = decideInTime({ ...deciding, lastPrices }, wished);
    return 'bid' in decision
      ? { ...at, state: 'planned', bid: decision.bid, why: undefined }
      : { ...at, state: 'none', bid: undefined, why: decision.why };
  }

  /** Until when more is over, or needed, chain ms; undefined: for longer than it can tell. */
  lasts(startMs: number, side: Side, nowMs: number): number | undefined {
    for (let at = startMs + this.#periodMs; at < nowMs + LASTS_MS; at += this.#periodMs) {
      const likely = this.expected(at, nowMs);
      if (likely === undefined) return undefined;
      if (side === 'sell' ? likely <= 0 : likely >= 0) return at;
    }
    return undefined;
  }

  /** Periods to come in which something stands, or is wanted by hand. */
  #busyIn({ id, periodMs }: MarketConfig, nowMs: number): readonly bigint[] {
    const { promises, wishes } = this.#options;
    const promised = [...promises.all].flatMap((one) => (one.market === id ? [one.period] : []));
    const all = new Set([...promised, ...wishes.in(id)]);
    return [...all].filter((period) => Number(period * periodMs) > nowMs);
  }

  #promisedFor(startMs: number): readonly Promised[] {
    return [...this.#options.promises.all].filter(
      (one) => one.startMs === startMs && !one.name.startsWith(RIGHT),
    );
  }

  /** Where nobody bids: at the price of the community, within the owner's limits. */
  #shared(market: MarketConfig, guess: Guess | undefined): Pick<Plan, 'state' | 'bid' | 'why'> {
    const none = (why: QuietReason) => ({ state: 'none' as const, bid: undefined, why });
    const { home } = this.#options;
    const { price, feedIn, retail } = market.params;
    const terms = home.terms();
    if (terms.paused) return none('paused');
    if (guess === undefined) return none('unknown');
    const energyWh = BigInt(Math.abs(Math.round(guess.likely)));
    const side = guess.likely > 0 ? 'sell' : 'buy';
    if (energyWh === 0n) return none('nothing');
    if (side === 'buy' && terms.onlyGreen && home.account()?.sourcing === undefined)
      return none('green');
    const { sellFrom = feedIn, buyUpTo = retail } = terms;
    const isWithin = side === 'sell' ? price >= sellFrom : price + wheelingOf(market) <= buyUpTo;
    if (!isWithin) return none('terms');
    return { state: 'planned', bid: { side, energyWh, price }, why: undefined };
  }

  /** With what battery and car will do. */
  #atMeter(made: Made | undefined, startMs: number): Guess | undefined {
    const guess = made?.guess;
    return guess && (this.#options.home.devices?.atMeter(guess, startMs, this.#periodMs) ?? guess);
  }

  /** Work of which nothing is written down, and of which nobody is told. */
  #deciding(market: MarketConfig, startMs: number, made: Made | undefined): Deciding {
    const { home, promises } = this.#options;
    const newestMs = home.past.of(Number(market.periodMs)).at(-1)?.startMs;
    return {
      ...{ home, promises, market, startMs },
      lastPrices: this.#options.lastPrices?.get(market.id),
      once: () => false,
      tell: () => undefined,
      guessed: made && { newestMs, guess: made.guess },
    };
  }
}

/** What stands, or what came of it; undefined: nothing was promised. */
function promisedPlan(
  all: readonly Promised[],
): Pick<Plan, 'state' | 'bid' | 'outcome' | 'forfeited'> | undefined {
  const [first] = all;
  // What was taken back is nothing.
  if (first === undefined || all.every(isTakenBack)) return undefined;
  // An offer on ties must not hide what was traded with neighbours.
  const hasTraded = all.some(({ name, energyWh }) => name !== TIE && energyWh > 0n);
  const shown = hasTraded ? all.filter(({ name }) => name !== TIE) : all;
  const open = shown.filter(({ isOver }) => !isOver);
  const of = open.length > 0 ? open : shown;
  const sumOf = (pick: (one: Promised) => bigint): bigint =>
    of.reduce((sum, one) => sum + pick(one), 0n);
  const energyWh = sumOf((one) => one.energyWh);
  if (energyWh === 0n) {
    const wantedWh = sumOf((one) => one.wantedWh ?? 0n);
    const { side, price, forfeited } = first;
    // A bid that its owner withdrew is missing from the chain on purpose.
    const outcome = wantedWh === 0n && first.outcome === 'notSent' ? undefined : first.outcome;
    return { state: 'untraded', bid: { side, energyWh: wantedWh, price }, outcome, forfeited };
  }
  const price = sumOf((one) => one.energyWh * one.price) / energyWh;
  const state = open.length > 0 ? 'sent' : 'traded';
  return { state, bid: { side: first.side, energyWh, price } };
}
