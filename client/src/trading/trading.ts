// The home at work: what time makes due is done at each turn, and the chain is looked at when
// something may have changed there: a phase has begun, a transaction is under way, a period has
// ended, or a node tells of its account (watch.ts). An idle home looks once a period,
// and once more when the period's verifiers are drawn.
import type { PeriodIndex } from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import { equalBytes } from '../../../core/src/bytes.js';
import { encode } from '../../../core/src/codec/codec.js';
import type { AccountId } from '../../../core/src/ids.js';
import { ProtocolError } from '../../../core/src/errors.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { allTermsField, type MarketTerms, withTerms } from '../../../core/src/marketTerms.js';
import { supports } from '../../../core/src/rules.js';
import { marketOf } from '../../../state/src/chain.js';
import { Agent } from '../agent/agent.js';
import type { OwnAccount } from '../agent/chain.js';
import { readSendingMs } from '../agent/clock.js';
import { answerDuty, computeNextDrawMs, mustLeaveRoster } from '../agent/duty.js';
import { mustAvoidOthers } from '../agent/green.js';
import { habitOf } from '../agent/habits.js';
import type { HomeOptions, HomeTies } from '../agent/home.js';
import type { Keep } from '../agent/keep.js';
import { addMissedBid } from '../agent/missedBid.js';
import type { Parcel } from '../agent/outbox.js';
import type { Past } from '../agent/past.js';
import type { ProvenState } from '../verify/state.js';
import type { ProvenPeriod } from './period.js';
import { NodeMeeting } from './meeting.js';
import { Bill, findNextSettlementMs, sharedIn } from './bill.js';
import { type BondRisk, describeBondRisk, findBondRisk } from './bondRisk.js';
import { lookAt, ownAccount, type Seen } from './look.js';
import { detailed } from './details.js';
import { GreenHomes } from './green.js';
import { OBJECTION, objectionTo } from './objection.js';
import { type Outage, type OutageOptions, OutageWatch } from './outage.js';
import type { Outbound } from './outbound.js';
import { nextReading, type Reading } from './readings.js';
import { computeJitterMs } from './reconnect.js';
import { KnownTies } from './ties.js';
import { PoolHistory, omitWithheld } from '../agent/pool.js';

export interface TradingOptions extends OutageOptions {
  readonly account: AccountId;
  readonly state: Pick<ProvenState, 'ask'>;
  readonly outbound: Outbound;
  readonly keep: Keep;
  readonly past: Past;
  /** What the agent is handed besides. */
  readonly agent: Pick<
    HomeOptions,
    | 'wallet'
    | 'forecast'
    | 'strategy'
    | 'terms'
    | 'tell'
    | 'isLate'
    | 'isMovingOut'
    | 'isByHand'
    | 'devices'
  >;
  /** Whether the owner lets the home verify deliveries; absent: this program takes no duty. */
  readonly isVerifier?: boolean;
  /** Makes the one-time keys of offers on ties; absent: this program makes no such offers. */
  readonly createKeys?: HomeTies['createKeys'];
  /** Gets all market terms of the chain whenever they change. */
  readonly onMarketTerms?: (terms: readonly MarketTerms[]) => void;
}

/** What was proven last. */
export interface Known
  extends Pick<Seen, 'profile' | 'limits' | 'hasMandate' | 'correction' | 'isCountersigned'> {
  readonly height: bigint;
  /** Chain ms. */
  readonly timeMs: bigint;
}

/** While the chain is to do something: parts of a period between two looks, and wall ms. */
const SOON = { part: 600, leastMs: 100 };
const LATER = { part: 150, mostMs: 5000 };
const LONGER = 1.5;
/** After a moment that the schedule names, the chain takes some for its block, chain ms. */
const AFTER_MS = 1;

export class Trading {
  readonly #options: TradingOptions;
  readonly #bill: Bill;
  readonly #pool: PoolHistory;
  readonly #green: GreenHomes;
  readonly #ties: KnownTies;
  readonly outages: OutageWatch;
  #agent: Agent | undefined;
  #meeting: NodeMeeting | undefined;
  #market: MarketConfig | undefined;
  #known: Known | undefined;
  /** Monotonic ms. */
  #lookAt = Number.NEGATIVE_INFINITY;
  #pauseMs = 0;
  #isLooking = false;
  /** The last look has failed. */
  #isBlind = false;
  /** The newest block with news since the look that is under way began. */
  #newsHeight = 0;
  #wasAwaited = false;
  #hasFallen = false;
  #refusedMs = 0;
  #reading: Reading | undefined;
  #meters = 0;
  #sealed: readonly ProvenPeriod['news'][] = [];
  #bondRisk: BondRisk | undefined;
  /** Chain ms: a computer that slept, or whose clock was set, is late by its own count. */
  #dueMs = Number.POSITIVE_INFINITY;
  #trouble: { readonly text: string; readonly untilMs: number } | undefined;

  constructor(options: TradingOptions) {
    this.#options = options;
    this.#bill = new Bill(options.keep);
    this.#pool = new PoolHistory(options.keep);
    this.#green = new GreenHomes(options.nodes);
    this.#ties = new KnownTies(options);
    this.outages = new OutageWatch(options);
  }

  get known(): Known | undefined {
    return this.#known;
  }

  /** Whether the chain has any reading of the meter; undefined: not known yet. */
  get hasReadings(): boolean | undefined {
    return this.#known && (this.#known.profile.meter?.sequence ?? 0n) > 0n;
  }

  /** The meter shows less than the chain has of it. */
  get hasFallen(): boolean {
    return this.#hasFallen;
  }

  get market(): MarketConfig | undefined {
    return this.#market;
  }

  /** undefined: it is not known yet in which market the home trades. */
  get agent(): Agent | undefined {
    return this.#agent;
  }

  get bondRisk(): BondRisk | undefined {
    return this.#bondRisk;
  }

  /** Idle homes query the chain rarely, so this hurries the next query if a block is overdue. */
  checkOutage(): Outage | undefined {
    if (this.outages.isUnconfirmed && !this.#isLooking) this.hurry();
    return this.outages.outage;
  }

  get bill(): Pick<Bill, 'sum' | 'between' | 'noteBooked'> {
    return this.#bill;
  }

  /** Wall ms between two turns: a phase may be short where the chain's clock is fast. */
  get turnMs(): number {
    const { clock } = this.#options.home;
    const periodMs = Number(this.#market?.periodMs ?? 900_000) / clock.rate;
    return Math.min(1000, Math.max(50, periodMs / 100));
  }

  /** The chain ms at which a turn next has something to do, unless a block comes first. */
  findDueMs(): number {
    const { home, outbound, now } = this.#options;
    const [nowMs, { rate }] = [home.clock.now(), home.clock];
    return Math.min(
      nowMs + (this.#lookAt - now()) * rate,
      outbound.findDueMs(nowMs, rate),
      this.#agent?.findDueMs(nowMs) ?? Number.POSITIVE_INFINITY,
    );
  }

  findJitterMs(): number {
    const [market, { clock }] = [this.#market, this.#options.home];
    return market
      ? computeJitterMs({ market, clock, meters: this.#meters, sealed: this.#sealed })
      : 0;
  }

  /** Sees a transaction of the owner through. */
  send(parcel: Parcel): void {
    this.#options.outbound.add(parcel);
  }

  /** Of late. */
  hasSent(id: string): boolean {
    return this.#options.outbound.isOwn(id);
  }

  /** Something that the chain has to hear of, or that happened there, at a height if known. */
  hurry(height = Number.POSITIVE_INFINITY): void {
    if (height <= (this.#known?.height ?? 0n)) return;
    this.#newsHeight = Math.max(this.#newsHeight, height);
    this.#lookAt = Number.NEGATIVE_INFINITY;
  }

  /** Resolves when what was due is done. */
  async turn(): Promise<void> {
    const { home, outbound, now } = this.#options;
    const nowMs = home.clock.now();
    this.#bestOf(() => this.#agent?.turn(nowMs));
    this.#read(nowMs);
    this.#warnOfBond();
    const sent = outbound.flush(readSendingMs(home.clock));
    // What was just taken by a node is soon in a block.
    if (outbound.isAwaited && !this.#wasAwaited)
      this.#lookAt = Math.min(this.#lookAt, now() + this.#pausesMs.soon);
    this.#wasAwaited = outbound.isAwaited;
    const hasBooked = !this.#isBlind && this.#bill.listBooked().length > 0;
    const isDue = now() >= this.#lookAt || nowMs >= this.#dueMs || hasBooked;
    if (!this.#isLooking && isDue) await this.#look();
    await sent;
  }

  /**
   * A disk that is full and terms that cannot be read end nothing: the home promises nothing new
   * then, sees through what it has promised, and says so once an hour.
   */
  #bestOf(work: () => void): void {
    const { events, now } = this.#options;
    try {
      work();
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error;
      const { message: text } = error;
      if (text === this.#trouble?.text && now() < this.#trouble.untilMs) return;
      this.#trouble = { text, untilMs: now() + TROUBLE_MS };
      events.tell('warning', 'program', `no new bids: ${text}`);
    }
  }

  async #look(): Promise<void> {
    const { home, now } = this.#options;
    this.#isLooking = true;
    this.#newsHeight = 0;
    this.#dueMs = Number.POSITIVE_INFINITY;
    try {
      const [isFirst, askedMs] = [this.#agent === undefined, home.clock.now()];
      const seen = await this.#see().catch((error: unknown) => {
        this.#isBlind = true;
        throw error;
      });
      this.#isBlind = false;
      this.#sealed = seen.periods.filter(({ news }) => news.isSealed).map(({ news }) => news);
      this.#meters = seen.meters;
      this.#take(seen);
      this.#verify(seen);
      // A busy node may refuse the details of another period, which must not hold up a reveal.
      const rank = ({ news }: ProvenPeriod): number => (news.phase === 'reveal' ? 0 : 1);
      const periods = [...seen.periods].sort((a, b) => rank(a) - rank(b));
      for (const { news } of periods) await this.#show(news);
      await this.#meeting?.turn(this.#options.home.clock.now());
      await this.#followTies(seen);
      const block = { ...present(this.#known, 'it was just verified'), stepMs: seen.stepMs };
      if (await this.outages.noteBlock(block, askedMs)) this.hurry();
      // What the agent has promised, and has to see to, is known from now on.
      const isHurried = this.#newsHeight > (this.#known?.height ?? 0n);
      const pauseMs = isFirst || isHurried ? 0 : this.#pauseAfter(seen);
      this.#lookAt = now() + pauseMs;
      this.#dueMs = this.#options.home.clock.now() + pauseMs * this.#options.home.clock.rate;
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error;
      this.#lookAt = now() + this.#pausesMs.later;
      await this.outages.noteFailure(error);
    } finally {
      this.#isLooking = false;
      this.#warnOfBond();
    }
  }

  async #followTies({ ties, version }: Seen): Promise<void> {
    const { home, createKeys } = this.#options;
    for (const news of ties) this.#bestOf(() => this.#agent?.seeTies(news, home.clock.now()));
    const market = this.#market;
    if (createKeys === undefined || market === undefined || !supports(version, 'tie')) return;
    if (habitOf(market) !== undefined) await this.#ties.refresh(market, home.clock.now());
  }

  #warnOfBond(): void {
    if (this.#sealed.length === 0 && this.#bondRisk === undefined) return;
    const { home, events } = this.#options;
    // A halt voids the period, and then no bond is lost.
    const [agent, hasNode] = [this.#agent, !this.outages.mayMissBlocks];
    const risk = agent && findBondRisk(this.#sealed, { home, agent, hasNode });
    this.#bondRisk = risk;
    events.condition('bondAtRisk', risk !== undefined, risk && describeBondRisk(risk, home));
  }

  async #see(): Promise<Seen> {
    const { home, state, outbound, account } = this.#options;
    const nowMs = home.clock.now();
    const awaited = await outbound.listAwaited();
    const watched = this.#agent?.watched(nowMs).slice(0, MOST_WATCHED) ?? [];
    const since = { startMs: home.startMs, meter: this.#known?.profile.meter };
    const booked = this.#bill.listBooked();
    const due = this.#market ? this.#bill.listWanted(this.#market, nowMs, since) : [];
    const bills = [...new Set([...booked.map(({ period }) => period), ...due])];
    const offers = this.#agent?.listAwaitedOffers(nowMs).slice(-MOST_WATCHED) ?? [];
    const wanted = { account, watched, awaited, bills, offers, nowMs };
    const { value, height, timeMs } = await state.ask((leaves) => lookAt(leaves, wanted));
    const { profile, limits, hasMandate, correction, isCountersigned } = value;
    this.#known = { profile, limits, hasMandate, correction, isCountersigned, height, timeMs };
    this.#bill.forgetBooked(booked);
    return value;
  }

  #take({ profile, arrived, bills, terms, parking }: Seen): void {
    const { home, outbound, events } = this.#options;
    this.#learn(terms);
    const market = marketOf(home.chain, profile.market ?? '');
    const isSuspended = profile.status === 'suspended';
    events.condition('suspended', isSuspended, 'the community has suspended this account');
    if (market !== undefined && market !== this.#market) this.#begin(market);
    for (const id of arrived) outbound.end(id);
    if (profile.keyChange?.objected === false) this.#object(profile.keyChange);
    if (parking !== undefined) this.#bill.trackParked(parking.asked, parking.parked);
    for (const { period, billed } of bills) {
      const isNews = this.#bill.take(period, billed);
      if (!isNews || market === undefined) continue;
      const own = marketOf(home.chain, market.id, period) ?? market;
      const { startMs, pooled } = billed;
      this.#pool.add(startMs, pooled && omitWithheld(pooled, own, this.#agent?.account?.limits));
      if (market.mechanism !== 'metered') continue;
      this.#options.agent.tell(sharedIn(own, billed, home.clock.now()));
    }
  }

  #verify(seen: Seen): void {
    const { duty, isCountersigned } = seen;
    const { home, outbound, events, agent, isVerifier } = this.#options;
    if ((this.#market === undefined && !isCountersigned) || isVerifier === undefined) return;
    const isWilling = isVerifier && !mustLeaveRoster(seen.version, seen.profile.meter);
    const options = { chain: home.chain, wallet: agent.wallet, isWilling, nowMs: home.clock.now() };
    for (const parcel of answerDuty(duty, options)) {
      if (parcel.kind === 'attest' && !outbound.isOwn(parcel.id))
        events.tell('detail', 'market', "drawn to verify neighbours' deliveries; sending ballots");
      outbound.add(parcel);
    }
  }

  #object(change: { readonly fromMs: bigint }): void {
    const { home, outbound, events, agent } = this.#options;
    const { maxTxWindowMs } = home.chain.consensus;
    const nowMs = home.clock.now();
    const parcel = objectionTo(change, { wallet: agent.wallet, maxTxWindowMs, nowMs });
    if (!outbound.isOwn(parcel.id)) events.tell('warning', 'program', OBJECTION);
    outbound.add(parcel);
  }

  /** New terms are new markets: the agent begins again with them, and keeps its promises. */
  #learn(terms: Seen['terms']): void {
    const { home } = this.#options;
    const { chain } = home;
    if (areSameTerms(terms, chain.terms)) return;
    home.chain = { ...chain, terms, markets: withTerms(chain.markets, terms) };
    this.#options.onMarketTerms?.(terms);
  }

  async #show(news: ProvenPeriod['news']): Promise<void> {
    const { home, nodes, agent } = this.#options;
    const market = marketOf(home.chain, news.market);
    const view = this.#agent?.inspect({ market: news.market, period: news.period as PeriodIndex });
    if (market === undefined || view === undefined) return;
    const proven = { ...news, height: this.#known?.height ?? 0n };
    const { account } = agent.wallet;
    const told = await detailed(nodes, market, { proven, account });
    const whole = await addMissedBid(told, {
      ask: (query) => nodes.ask(query),
      account,
      market,
      view,
    });
    await this.#learnGreen((whole.sellers ?? []).map(({ account }) => account));
    await this.#learnGreen((whole.contracts ?? []).map(({ seller }) => seller));
    this.#bestOf(() => this.#agent?.see(whole, home.clock.now()));
  }

  async #learnGreen(sellers: readonly string[]): Promise<void> {
    let isWanted = false;
    this.#bestOf(() => {
      isWanted = mustAvoidOthers(this.#options.agent.terms(), this.#agent?.account);
    });
    if (isWanted) await this.#green.learn(sellers);
  }

  #begin(market: MarketConfig): void {
    const { home, outbound, keep, past, agent, nodes, createKeys, events } = this.#options;
    const { chain, startMs } = home;
    this.#market = market;
    this.#reading = undefined;
    // Readings go in order, and after a break too (readings.ts).
    const send = (parcel: Parcel): void => {
      if (parcel.kind !== 'reading') outbound.add(parcel);
    };
    this.#meeting = new NodeMeeting({
      ...{ markets: chain.markets, wallet: agent.wallet, send },
      ask: (question) => nodes.ask(question),
      tellAll: (message) => nodes.tellAll(message),
      onOffers: (offers) =>
        this.#learnGreen(offers.flatMap(({ side, account }) => (side === 'sell' ? account : []))),
    });
    this.#agent = new Agent({
      chain: { ...chain, startMs },
      market: market.id,
      ...{ keep, past },
      pool: this.#pool,
      ...agent,
      account: (): OwnAccount | undefined =>
        this.#known &&
        ownAccount(this.#known, this.#known.isCountersigned && events.standing.has('wrongBill')),
      ...{ send, meeting: this.#meeting },
      isBlind: () => this.#isBlind,
      isGreen: (seller) => this.#green.has(seller),
      ties: createKeys && { createKeys, listOpen: () => this.#ties.open },
    });
  }

  #read(nowMs: number): void {
    const { past, agent, home, outbound } = this.#options;
    const meter = this.#known?.profile.meter;
    // Without a market its binding has ended: the chain takes no readings until there is another.
    this.#hasFallen = false;
    if (this.#market === undefined || !meter?.market) return;
    const { maxTxWindowMs } = home.chain.consensus;
    const [market, last] = [this.#market, this.#reading];
    const options = { past, wallet: agent.wallet, market, maxTxWindowMs, last };
    const next = nextReading({ ...options, refusedMs: this.#refusedMs }, meter, nowMs);
    this.#hasFallen = next === 'fallen';
    if (next === undefined || next === 'fallen') return;
    this.#reading = next;
    // The next one may be taken, and ends the gap.
    if (outbound.isRefused(next)) this.#refusedMs = next.endMs;
    else outbound.add(next);
  }

  /** Wall ms between two looks, at first and after some. */
  get #pausesMs(): { readonly soon: number; readonly later: number } {
    const periodMs = Number(this.#market?.periodMs ?? 900_000) / this.#options.home.clock.rate;
    const soon = Math.max(SOON.leastMs, periodMs / SOON.part);
    return { soon, later: Math.max(soon, Math.min(LATER.mostMs, periodMs / LATER.part)) };
  }

  /** Wall ms until something may have changed. */
  #pauseAfter({ periods, duty, ties, isCountersigned }: Seen): number {
    const { home, outbound } = this.#options;
    const nowMs = home.clock.now();
    const periodMs = Number(this.#market?.periodMs ?? 900_000);
    const endMs = (Math.floor(nowMs / periodMs) + 1) * periodMs;
    const meetsMs = this.#meeting?.nextMs(nowMs) ?? endMs;
    const mayBeDrawn =
      duty.isWilling && duty.isEligible && !isCountersigned ? this.#market : undefined;
    const drawMs = mayBeDrawn ? computeNextDrawMs(mayBeDrawn, this.#known?.timeMs ?? 0n) : endMs;
    const stepsMs = periods.map(({ nextMs: at }) => at ?? endMs);
    // On a running chain, the news of a settlement comes before this time.
    const seenMs = Math.max(Number(this.#known?.timeMs), nowMs - this.outages.graceMs);
    const settleMs = this.#market ? findNextSettlementMs(this.#market, seenMs) : endMs;
    const checkMs = this.outages.outage ? nowMs : settleMs + this.outages.graceMs;
    const nextMs = Math.min(endMs, meetsMs, drawMs, checkMs, ...stepsMs);
    const awaitsDeadline = ties.some(({ period, timeMs }) => timeMs < Number(period) * periodMs);
    if (outbound.isAwaited || awaitsDeadline || nextMs <= nowMs || periods.some(isUnderWay)) {
      const { soon, later } = this.#pausesMs;
      this.#pauseMs = Math.min(later, Math.max(soon, this.#pauseMs * LONGER));
      return this.#pauseMs;
    }
    this.#pauseMs = 0;
    return (nextMs + AFTER_MS - nowMs) / home.clock.rate;
  }
}

/** The chain is about to take a step. */
const isUnderWay = ({ news: { phase } }: ProvenPeriod): boolean =>
  phase === 'closing' || phase === 'clearing';

const TROUBLE_MS = 3_600_000;

/** Periods of one look. */
const MOST_WATCHED = 8;

/** Terms can also be withdrawn, and others approved for the same period. */
const areSameTerms = (a: readonly MarketTerms[], b: readonly MarketTerms[]): boolean =>
  a.length === b.length &&
  equalBytes(encode(allTermsField, { all: a }), encode(allTermsField, { all: b }));
