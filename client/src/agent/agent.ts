// The agent of a home. Whoever runs it tells it the time, what the chain shows of the periods that
// it watches, and what the meter counted; it says what is to be sent. It has no disk, clock or
// network of its own: many run in one process, and a test kills and starts it as it likes.
import { largest, type PeriodIndex } from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import { type MarketConfig, wheelingOf } from '../../../core/src/markets.js';
import { marketAt } from '../../../core/src/marketTerms.js';
import { hasPool, hasTrait } from '../../../core/src/mechanismTraits.js';
import type { Bid, BidResult } from './bid.js';
import { decideResult } from './bidResult.js';
import { addFlexibility } from './devices/flexibility.js';
import { PeriodWork } from './periodWork.js';
import { statePreference } from './green.js';
import { habitOf } from './habits.js';
import type { HomeOptions } from './home.js';
import type { OwnAccount } from './chain.js';
import { decideInTime } from './inTime.js';
import { Subsidies } from './markets/gridPrices.js';
import { StandingLimits } from './markets/metered.js';
import type { LastPrices, PeriodNews } from './news.js';
import { Outlook } from './outlook.js';
import { computeBidGain, gainOf, isCleared, type Traded, tradedOf, tradesFor } from './outcome.js';
import type { Registers } from './past.js';
import type { Place } from './meeting.js';
import { BID, computeFirmWh, type Promised, Promises, RIGHT, TIE } from './promises.js';
import { isNeeded } from './spending.js';
import { closeOffer, decideTieOffer, offerAcross, type TieNews } from './ties.js';
import { isTakenBack, refuseWish, takenBack, type When, type WishRefusal } from './wish.js';
import { type Wished, Wishes } from './wishes.js';
import { listTradingMarkets } from '../../../state/src/boundary/timing.js';

export interface Watched {
  readonly market: string;
  readonly period: bigint;
}

/** What the agent knows of its own part in a period. */
export interface PeriodView extends Pick<PeriodWork, 'quiet' | 'order'> {
  readonly wished: Wished | undefined;
  readonly promises: readonly Promised[];
  /** An offer in this market cannot be replaced. */
  readonly isSaidOnce: boolean;
}

interface Ended {
  readonly promised: Promised;
  readonly traded: Traded;
  readonly result: BidResult;
  /** What the home offers on ties of the energy that is left. */
  readonly offer: Bid | undefined;
}

export class Agent {
  readonly #home: HomeOptions;
  readonly #promises: Promises;
  readonly #wishes: Wishes;
  readonly #limits = new StandingLimits();
  readonly #subsidies = new Subsidies();
  /** The one that settles the meter, and those in which its homes may agree on contracts. */
  readonly #markets: readonly MarketConfig[];
  readonly #works = new Map<string, PeriodWork>();
  readonly #lastPrices = new Map<string, LastPrices>();
  #hasBegun = false;
  /** Chain ms before which a turn finds nothing to do. */
  #dueMs = Number.NEGATIVE_INFINITY;
  /** End of the newest period that was counted in this life of the program. */
  #countedMs = Number.NEGATIVE_INFINITY;

  constructor(home: HomeOptions) {
    this.#home = home;
    this.#promises = new Promises(home.keep);
    this.#wishes = new Wishes(home.keep);
    this.#markets = listTradingMarkets(home.chain.markets, home.market);
  }

  /** For people who look: what it does and will do. `freshMs`: how long a forecast stands. */
  outlook(freshMs: number): Outlook {
    return new Outlook({
      ...{ home: this.#home, promises: this.#promises, markets: this.#markets, freshMs },
      wishes: this.#wishes,
      lastPrices: this.#lastPrices,
      quietIn: ({ market, period }) => this.#works.get(`${market}/${period}`)?.quiet,
    });
  }

  /**
   * What the owner wants by hand; undefined: the agent decides again. Gives why that cannot be, and
   * then nothing has changed. `leadMs`: chain ms that a change needs to reach the chain.
   */
  wish(place: Place, wished: Wished | undefined, when: When): WishRefusal | undefined {
    const market = this.#markets.find(({ id }) => id === place.market);
    if (market === undefined) return { code: 'UNKNOWN_MARKET' };
    const work = this.#workOf(market, place.period, when.nowMs);
    const refusal = refuseWish(work, { wished, current: this.#wishes.at(place) }, when);
    if (refusal !== undefined) return refusal;
    if (wished === undefined) this.#wishes.drop([place]);
    else this.#wishes.put(place, wished);
    const promised = this.#promises.find(place.market, place.period, BID);
    if (promised !== undefined) this.#promises.make(takenBack(promised, work.order?.traded));
    work.isDecided = false;
    work.quiet = undefined;
    this.#dueMs = Number.NEGATIVE_INFINITY;
    return undefined;
  }

  inspect(place: Place): PeriodView {
    const market = this.#markets.find(({ id }) => id === place.market);
    const { quiet, order } = this.#works.get(`${place.market}/${place.period}`) ?? {};
    return {
      quiet,
      order,
      wished: this.#wishes.at(place),
      promises: this.#promises.of(place.market, place.period),
      isSaidOnce: market !== undefined && habitOf(market)?.isSaidOnce === true,
    };
  }

  /** The home's own account, as it was seen last. */
  get account(): OwnAccount | undefined {
    return this.#home.account();
  }

  get isMovingOut(): boolean {
    return this.#home.isMovingOut?.() === true;
  }

  /** Whether a sealed bid could not be opened any more without that money. */
  needs(amount: bigint): boolean {
    const { account } = this;
    const bids = [...this.#promises.all].flatMap((promised) => {
      const market = this.#markets.find(({ id }) => id === promised.market);
      return market === undefined || promised.name === TIE ? [] : [{ market, promised }];
    });
    return account !== undefined && isNeeded(amount, bids, account);
  }

  /** Periods of which it wants to see the newest final state, those that hurry first. */
  watched(nowMs: number): readonly Watched[] {
    const found = new Map<string, Watched>();
    for (const { market, period, startMs, name } of this.#listCurrent(nowMs)) {
      if (name === TIE) continue;
      found.set(`${startMs}/${market}`, { market, period });
      // The contracts of any market stand in the one that settles them.
      found.set(`${startMs}/${this.#home.market}`, { market: this.#home.market, period });
    }
    // The next bid starts from the prices that this period leaves, even if the home sits it out.
    for (const { id: market, mechanism, periodMs } of this.#markets) {
      if (!hasTrait(mechanism, 'hasBiddingRounds')) continue;
      const period = BigInt(Math.floor(nowMs)) / periodMs + 1n;
      found.set(`${period * periodMs}/${market}`, { market, period });
    }
    return [...found.values()].reverse();
  }

  /** Periods whose offers on ties are past their deadline, and wait for `seeTies`. */
  listAwaitedOffers(nowMs: number): readonly bigint[] {
    return this.#listCurrent(nowMs)
      .filter(({ name, isOver, startMs }) => name === TIE && !isOver && startMs <= nowMs)
      .map(({ period }) => period);
  }

  /** What the final state shows of the home's contracts over ties. */
  seeTies(news: TieNews, nowMs: number): void {
    closeOffer(this.#workOf(this.#own, news.period, nowMs), news);
  }

  /** Whether the home has, or had, something at stake in a period. */
  takesPart({ market, period }: Watched): boolean {
    return this.#promises.of(market, period).length > 0;
  }

  /**
   * Whether a turn may find something to do, if the owner's terms and green preference are what
   * they were at the last turn. A program in which those change takes every turn.
   */
  isDue(nowMs: number): boolean {
    return nowMs >= this.#dueMs;
  }

  /**
   * The chain ms of the next turn on a stepped clock. Work that has no deadline, such as steering
   * devices, gets `TURNS_PER_PERIOD` turns.
   */
  findDueMs(nowMs: number): number {
    const strideMs = Number(this.#own.periodMs) / TURNS_PER_PERIOD;
    const dueMs = this.isDue(nowMs) ? (Math.floor(nowMs / strideMs) + 1) * strideMs : this.#dueMs;
    // The nodes make the block of a boundary one ms after it.
    return dueMs + 1;
  }

  /** What time alone makes due. */
  turn(nowMs: number): void {
    if (!this.#hasBegun) this.#beginAgain(nowMs);
    const [home, promises, markets] = [this.#home, this.#promises, this.#markets];
    home.devices?.turn({ home, promises, markets, market: this.#own }, nowMs);
    const dueMs = home.isBlind?.()
      ? nowMs
      : Math.min(...markets.map((market) => this.#trade(market, nowMs)));
    this.#dueMs = home.devices === undefined ? dueMs : nowMs;
    for (const [name, { startMs, market, period }] of this.#works)
      if (startMs + KEPT_PERIODS * Number(market.periodMs) < nowMs) {
        this.#works.delete(name);
        this.#wishes.drop([{ market: market.id, period }]);
      }
  }

  /** What the final state shows of a period. */
  see(news: PeriodNews, nowMs: number): void {
    this.#subsidies.see(news, this.#home.wallet.account);
    const market = this.#markets.find(({ id }) => id === news.market);
    if (market === undefined) return;
    if (news.lastPrices !== undefined) this.#lastPrices.set(market.id, news.lastPrices);
    const work = this.#workOf(market, news.period, nowMs);
    work.order = news.order;
    const bid = this.#promises.find(market.id, news.period, BID);
    if (bid !== undefined) habitOf(market)?.follow?.(work, bid, news);
    else if (news.isSealed === true && this.account?.barred !== 'mandate' && work.once('lost'))
      work.tell({ what: 'lostOpening' });
    if (market.id === this.#home.market && isCleared(news)) this.#close(work, news);
    // A bid that has changed may have to be said anew.
    if (this.#promises.find(market.id, news.period, BID) !== bid) this.#dueMs = nowMs;
  }

  /** What the meter showed at the end of a period: kept for forecasts, then sent. In order. */
  count(registers: Registers, nowMs: number): void {
    if (registers.endMs <= this.#countedMs) return;
    this.#home.past.add(registers);
    this.#countedMs = registers.endMs;
    this.#send(registers, nowMs);
  }

  /** Readings may have been written down, and not sent. */
  #beginAgain(nowMs: number): void {
    this.#hasBegun = true;
    for (const { id, periodMs } of this.#markets) {
      const old = this.#wishes.in(id).filter((period) => Number((period + 1n) * periodMs) < nowMs);
      this.#wishes.drop(old.map((period) => ({ market: id, period: period as PeriodIndex })));
    }
    const { readingDeadlineMs } = this.#own.params;
    for (const one of this.#home.past.since(nowMs - Number(readingDeadlineMs)))
      this.#send(one, nowMs);
  }

  get #own(): MarketConfig {
    const { chain, market } = this.#home;
    return present(
      chain.markets.find(({ id }) => id === market),
      'the market of the meter',
    );
  }

  #send(registers: Registers, nowMs: number): void {
    const { wallet, market } = this.#home;
    const { endMs } = registers;
    const untilMs = endMs + Number(this.#own.params.readingDeadlineMs);
    if (nowMs >= untilMs) return;
    const window = { from: BigInt(endMs), until: BigInt(untilMs) };
    const signed = wallet.read(market, registers, window);
    this.#home.send({ kind: 'reading', fromMs: endMs + 1, untilMs, ...signed });
  }

  #workOf(of: MarketConfig, period: bigint, nowMs: number): PeriodWork {
    const name = `${of.id}/${period}`;
    let work = this.#works.get(name);
    if (work === undefined) {
      const market = marketAt(this.#home.chain.terms ?? [], of, period * of.periodMs) ?? of;
      work = new PeriodWork({ home: this.#home, promises: this.#promises, market, period });
      this.#works.set(name, work);
      // The next turn forgets it again if it is old.
      this.#dueMs = Math.min(this.#dueMs, work.startMs + KEPT_PERIODS * Number(of.periodMs));
    }
    work.subsidy = this.#subsidies.find(of.id, period);
    work.nowMs = nowMs;
    work.lastPrices = this.#lastPrices.get(of.id);
    return work;
  }

  #listCurrent(nowMs: number): readonly Promised[] {
    return this.#promises.listCurrent(nowMs, (one) => this.#endOf(one, nowMs));
  }

  /** Until when a promise that is over is looked at, chain ms. */
  #endOf({ market: id, period, energyWh }: Promised, nowMs: number): number {
    const market = this.#markets.find((one) => one.id === id);
    if (market === undefined || energyWh === 0n) return 0;
    return habitOf(market)?.lastsMs?.(this.#workOf(market, period, nowMs)) ?? 0;
  }

  /** Returns the chain ms at which the market needs the next turn. */
  #trade(market: MarketConfig, nowMs: number): number {
    const habit = habitOf(market);
    const coming = BigInt(Math.floor(nowMs / Number(market.periodMs))) + 1n;
    const comingMs = Number(coming * market.periodMs);
    if (market.id === this.#home.market && this.#home.isByHand !== true) {
      const next = this.#workOf(market, coming, nowMs);
      statePreference(next);
      if (hasPool(next.market)) this.#limits.turn(next);
    }
    if (habit === undefined) return comingMs;
    if (habit.isOpenTo?.(this.#home) === false) return comingMs;
    if (market.id === this.#home.market && this.#home.ties !== undefined)
      offerAcross(this.#workOf(market, coming, nowMs));
    const work = this.#workOf(market, coming + (habit.ahead?.({ market }) ?? 0n), nowMs);
    const { startMs, endMs } = work.window(habit.phase);
    if (nowMs < startMs) return Math.min(Number(startMs), comingMs);
    if (nowMs >= endMs) return comingMs;
    const promised = this.#promises.find(market.id, work.period, BID);
    const needsBid = promised === undefined || isTakenBack(promised);
    const bid = needsBid ? this.#bid(work) : promised;
    const dueMs = habit.go !== undefined || (needsBid && !work.isDecided) ? nowMs : comingMs;
    if (bid === undefined) return dueMs;
    if (!bid.isOver && work.once(`say/${bid.earlier?.length ?? 0}/${bid.energyWh}`))
      habit.say(work, bid);
    habit.go?.(work, bid);
    return dueMs;
  }

  /** Decided once for a period; what is not known yet may be known in a moment. */
  #bid(work: PeriodWork): Promised | undefined {
    const { market, period, startMs } = work;
    const before = this.#promises.find(market.id, period, BID);
    if (work.isDecided) return before;
    const wished = this.#wishes.at({ market: market.id, period });
    const planned = decideInTime(work, wished);
    const decision = wished === undefined ? addFlexibility(work, planned) : planned;
    work.isDecided = !('why' in decision) || decision.why !== 'unknown';
    if ('why' in decision) {
      if (work.isDecided) work.quiet = decision.why;
      if (work.once(decision.why)) work.tell({ what: 'quiet', ...decision });
      return before;
    }
    const isWish = wished === undefined ? undefined : true;
    const { earlier } = before ?? {};
    const open = { name: BID, isOver: false, isWish, earlier, wantedWh: undefined };
    this.#promises.make({ market: market.id, period, startMs, ...open, ...decision.bid });
    const { side, energyWh, price } = decision.bid;
    work.tell({ what: 'bid', side, energyWh, price });
    return this.#promises.find(market.id, period, BID);
  }

  /** What was traded is known, in whichever market it was promised. */
  #close(work: PeriodWork, news: PeriodNews): void {
    const { account } = this.#home.wallet;
    const ofPeriod = this.#promises.listAt(work.startMs);
    const ended: Omit<Ended, 'offer'>[] = [];
    for (const promised of ofPeriod) {
      if (promised.name === TIE) continue;
      const isRight = promised.name.startsWith(RIGHT);
      // What is sold on may still be taken until delivery begins.
      if (promised.isOver || (isRight && news.phase === 'matched')) continue;
      const trades = isRight ? [] : tradesFor(promised, ofPeriod, news.trades);
      const traded = tradedOf(account, trades);
      const { energyWh, money } = traded;
      const price = energyWh === 0n ? promised.price : money / energyWh;
      const isOrder = promised.name === BID && promised.market === news.market;
      const result = decideResult(work, news, { side: promised.side, tradedWh: energyWh, isOrder });
      this.#promises.end(promised, { energyWh, price, ...result });
      if (!isRight) ended.push({ promised, traded, result });
    }
    // The owner is told what goes to the grid, which depends on the offer.
    const offer = ended.length > 0 ? decideTieOffer(work) : undefined;
    for (const one of ended) this.#tellOf(work, { ...one, offer });
    if (offer !== undefined) offerAcross(work);
  }

  #tellOf(work: PeriodWork, { promised, traded, result, offer }: Ended): void {
    const { side, energyWh: wanted } = promised;
    const { energyWh, money } = traded;
    const { outcome, forfeited, priceWithoutBid } = result;
    // A withdrawn bid can still forfeit, if its cancellation did not arrive.
    if (wanted === 0n && outcome !== 'forfeited') return;
    // Flexible energy that was not traded does not flow, so none of it goes to the grid.
    const offeredWh = promised.name === BID ? (offer?.energyWh ?? 0n) : 0n;
    const firmWh = computeFirmWh(promised) - offeredWh;
    if (outcome === 'void') work.tell({ what: 'void' });
    else if (outcome === 'notSent') work.tell({ what: 'notSent', side, energyWh: wanted });
    else if (outcome === 'forfeited')
      work.tell({ what: 'forfeited', wasSent: work.has('reveal'), amount: forfeited });
    else if (outcome === 'unmatched') {
      if (firmWh > 0n) work.tell({ what: 'untraded', side, energyWh: firmWh });
    } else {
      const { feedIn, retail } = work.market.params;
      const gain = gainOf(side, traded, { feedIn, retail: retail - wheelingOf(work.market) });
      const restWh = largest(0n, firmWh - energyWh);
      const bidGain =
        priceWithoutBid === undefined ? undefined : computeBidGain(side, traded, priceWithoutBid);
      work.tell({ what: 'traded', side, energyWh, price: money / energyWh, gain, bidGain, restWh });
    }
  }
}

/** Work is forgotten that long after delivery began. */
const KEPT_PERIODS = 8;
const TURNS_PER_PERIOD = 15;
