// What a running home does for the member's programs: it places their orders within their limits,
// and records events for them. Its records are in state/programs.jsonl.
import { findBounds } from '../../../bills/src/calendar.js';
import { MONEY_MORE, printMinimal } from '../../../core/src/decimal.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { printAccount } from '../../../core/src/ids.js';
import { MY_KEY_KEPT_MS, MY_MAX_DAILY_ACTIONS } from '../../../core/src/programLimits.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';
import type { BodyOf } from '../../../core/src/tx.js';
import { marketOf } from '../../../state/src/chain.js';
import type { Agent } from '../../../client/src/agent/agent.js';
import type { AgentEvent } from '../../../client/src/agent/events.js';
import type { HomeChain } from '../../../client/src/agent/homeChain.js';
import type { Keep } from '../../../client/src/agent/keep.js';
import type { MyNews } from '../../../client/src/my/my.js';
import type { Nodes } from '../../../client/src/nodes.js';
import { getTimeZone } from '../../../client/src/timeZone.js';
import { EventLog } from './eventLog.js';
import type { MyProgram } from '../../../client/src/my/programMethods.js';
import { Orders } from './orders.js';
import { PriceFeed } from './priceFeed.js';
import { type Charge, sumCharges } from './spending.js';
import type { ProgramToken, ProgramTokens } from './tokens.js';
import { Waiting } from './waiting.js';
import { listTradingMarkets } from '../../../state/src/boundary/timing.js';

export interface ProgramsOptions {
  readonly home: HomeChain;
  readonly keep: Keep;
  readonly tokens: ProgramTokens;
  readonly nodes: Pick<Nodes, 'ask'>;
  readonly agent: () => Agent | undefined;
  /** The market of the home's meter. */
  readonly market: () => MarketConfig | undefined;
  readonly balance: () => { readonly available: bigint; readonly locked: bigint } | undefined;
  /** Writes to the home's log and news. */
  readonly tell: (event: AgentEvent) => void;
}

const TRANSFER = 'transfer/';

const createNotReady = (): ProtocolError =>
  new ProtocolError(
    'NOT_READY',
    'the home is starting, or its meter is not in a market yet: try again shortly',
  );

export class Programs {
  readonly log: EventLog;
  readonly orders: Orders;
  readonly waiting = new Waiting();
  readonly options: ProgramsOptions;
  readonly #transfers = new Map<string, Charge>();
  readonly #feeds = new Map<string, PriceFeed>();
  #balance: string | undefined;
  #isClosed = false;

  constructor(options: ProgramsOptions) {
    const { home, keep, tell } = options;
    this.options = options;
    this.log = new EventLog(keep, () => home.clock.now());
    this.orders = new Orders({
      home,
      keep,
      tell,
      log: this.log,
      getAgent: () => this.getAgent(),
      getMarket: (id) => this.getMarket(id),
      checkCharge: (charge) => this.#checkCharge(charge),
    });
    for (const [name, text] of keep.entries())
      if (name.startsWith(TRANSFER)) this.#transfers.set(name, JSON.parse(text) as Charge);
    this.#balance = this.log.findLast((event) =>
      event.type === 'balance' ? `${event.available}/${event.locked}` : undefined,
    );
  }

  getAgent(): Agent {
    const agent = this.options.agent();
    if (agent === undefined) throw createNotReady();
    return agent;
  }

  getMarket(id: string | undefined): MarketConfig {
    const { home, market: findOwn } = this.options;
    const market = id === undefined ? findOwn() : marketOf(home.chain, id);
    if (market !== undefined) return market;
    if (id === undefined) throw createNotReady();
    throw new ProtocolError('UNKNOWN_MARKET', `unknown market ${id}: market_list has the markets`);
  }

  /** Runs a call on up-to-date records, and answers the calls that wait for its effect. */
  act<T>(action: () => T): T {
    if (this.#isClosed) throw createNotReady();
    this.log.start();
    this.#update();
    try {
      return action();
    } finally {
      this.waiting.wake();
    }
  }

  describe(token: ProgramToken): MyProgram {
    const { id, name, dailyLimit, origins, sinceMs, usedMs } = token;
    const spentToday = String(sumCharges(this.#listToday(id)));
    const lastUsed = usedMs?.toString() ?? null;
    return { id, name, dailyLimit, spentToday, origins, since: String(sinceMs), lastUsed };
  }

  /** Counts a transfer before it is sent. A refusal is a node's word, so it stays counted. */
  chargeTransfer(
    token: ProgramToken,
    { id, firstId }: { readonly id: string; readonly firstId: string },
    { to, amount }: BodyOf<'transfer'>,
  ): void {
    const { home, keep, tell } = this.options;
    const atMs = home.clock.now();
    const charge = { token: token.id, atMs, cost: String(amount), group: firstId };
    this.#checkCharge(charge);
    keep.put(TRANSFER + id, JSON.stringify(charge));
    this.#transfers.set(TRANSFER + id, charge);
    const about = { atMs, startMs: Math.floor(atMs), market: '', program: token.name };
    tell({ what: 'programTransfer', to: printAccount(to), amount, ...about });
  }

  /** Takes each entry of the home's news. */
  note(event: AgentEvent, news: MyNews): void {
    this.#record(() => {
      if (event.what === 'refused') this.orders.noteRefusal(event);
      this.log.add({ type: 'news', news });
    });
  }

  /** Withdraws the orders of revoked tokens, records what has changed, and ends waiting calls. */
  update(): void {
    if (!this.#isClosed) this.#record(() => this.#update());
    this.waiting.wake();
  }

  async turn(): Promise<void> {
    this.update();
    if (!this.log.isStarted) return;
    await Promise.all(this.#listFeeds().map((feed) => feed.turn()));
    this.waiting.wake();
  }

  close(): void {
    this.#isClosed = true;
    this.waiting.wake(true);
  }

  /** A full disk stops no trade that is under way; orders catch up at a later turn. */
  #record(work: () => void): void {
    if (!this.log.isStarted) return;
    try {
      work();
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error;
    }
  }

  #update(): void {
    const { home, keep, tokens, agent, balance } = this.options;
    if (agent() !== undefined) {
      this.orders.withdraw((token) => !tokens.has(token));
      this.orders.update();
    }
    const { available, locked } = balance() ?? {};
    if (available !== undefined && this.#balance !== `${available}/${locked}`) {
      this.log.add({ type: 'balance', available: String(available), locked: String(locked) });
      this.#balance = `${available}/${locked}`;
    }
    for (const [name, { atMs }] of this.#transfers) {
      if (home.clock.now() < atMs + MY_KEY_KEPT_MS) continue;
      this.#transfers.delete(name);
      keep.drop([name]);
    }
  }

  /** Of the markets in which the home trades. A sharing community has tariffs, not prices. */
  #listFeeds(): readonly PriceFeed[] {
    const { home, nodes, market: findOwn } = this.options;
    const own = findOwn();
    if (own === undefined || hasTrait(own.mechanism, 'publishesBooks')) return [];
    const options = { nodes, clock: home.clock, log: this.log, isClosed: () => this.#isClosed };
    return listTradingMarkets(home.chain.markets, own.id).map((market) => {
      const feed = this.#feeds.get(market.id) ?? new PriceFeed(market, options);
      this.#feeds.set(market.id, feed);
      return feed;
    });
  }

  /** Later days count too, so that a clock that is set back frees no money. */
  #listToday(token: string): readonly Charge[] {
    const { home } = this.options;
    const { fromMs } = findBounds(getTimeZone(home), 'day', Math.floor(home.clock.now()));
    return [...this.orders.charges, ...this.#transfers.values()].filter(
      (one) => one.token === token && one.atMs >= fromMs,
    );
  }

  #checkCharge(charge: Charge): void {
    if (charge.token === null) return;
    const { tokens, home } = this.options;
    const limit = BigInt(tokens.get(charge.token).dailyLimit ?? 0);
    const today = this.#listToday(charge.token);
    if (today.length >= MY_MAX_DAILY_ACTIONS)
      throw new ProtocolError(
        'RPC_LIMIT',
        `a program may send at most ${MY_MAX_DAILY_ACTIONS} orders and transfers in a day`,
        { limit: MY_MAX_DAILY_ACTIONS },
      );
    if (sumCharges([...today, charge]) <= limit) return;
    const spent = sumCharges(today);
    const print = (money: bigint): string =>
      `${printMinimal(money, home.chain.priceDecimals + MONEY_MORE)} ${home.currency}`;
    throw new ProtocolError(
      'SPENDING_LIMIT',
      `nothing was sent: this counts as ${print(BigInt(charge.cost))}, and the program has used ` +
        `${print(spent)} of its daily limit of ${print(limit)}. Ask for less, wait until ` +
        'tomorrow, or create a token with a higher limit',
      { limit: String(limit), spent: String(spent), cost: charge.cost },
    );
  }
}
