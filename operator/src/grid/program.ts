// What the DSO does in one market (market-reputation 1.9, 1.10, 1.17): it signs contracts,
// publishes base flows and the subsidy, and curtails. Clock, node and key are passed in, so
// `busbar grid run`, the demo and the simulations run the same code. It stores nothing: what is due
// follows from the chain, and the same state gives the same transaction after a restart.
import type { Money, PeriodIndex, Price, WattHour } from '../../../core/src/amount.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { MAX_CONTRACTS_PER_TX } from '../../../core/src/limits.js';
import { type MarketConfig, pricedAt } from '../../../core/src/markets.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';
import { HOUR_MS } from '../../../core/src/time.js';
import { type Caller, fetchPeriod, type PeriodNews } from '../../../client/src/agent/news.js';
import type { Parcel } from '../../../client/src/agent/outbox.js';
import { idOf } from '../../../client/src/agent/periodWork.js';
import type { Draft, Wallet } from '../../../client/src/agent/wallet.js';
import {
  chooseSubsidy,
  predictFloor,
  type SubsidyOutcome,
} from '../../../market/src/reputation/subsidyGame.js';
import { pagesOf } from '../connection/allPages.js';
import { type Published, publishedBy } from './feeder.js';
import { computeFlows, createGrid, findOverload, type FlowSource } from './branches.js';
import type { PeriodEvent } from './events.js';
import { Followers } from './followers.js';

export interface GridProgramOptions {
  readonly market: MarketConfig;
  readonly wallet: Pick<Wallet, 'account' | 'sign'>;
  /** Absent: the base flows stay as they were published. */
  readonly flows?: FlowSource | undefined;
  /** For the subsidy of one period. Absent: subsidy and budget stay as they were published. */
  readonly budget?: bigint | undefined;
  /** May be given the same transaction again. */
  readonly send: (parcel: Parcel) => void;
  readonly tell?: ((event: PeriodEvent) => void) | undefined;
}

/** The branches are checked so many times in a period. */
const CHECKS_PER_PERIOD = 60;
/** The first checks of a delivery are left out: its flows have yet to be measured. */
const UNMEASURED_CHECKS = 5;

/** A chain may have no feeder, or get one for later periods (consensus 8.5s). */
function ignoreMissingFeeder(error: unknown): undefined {
  if (error instanceof ProtocolError && error.code === 'WRONG_MECHANISM') return undefined;
  throw error;
}

export class GridProgram {
  readonly #options: GridProgramOptions;
  readonly #followers = new Followers();
  /** Of the period that takes bids: signatures by their contracts, and lapsed contracts. */
  #bidding = { period: -1n, signatures: new Map<string, Parcel>(), missed: 0 };
  /** The newest period whose data is dealt with, and the forecast that it was made of. */
  #published = '';
  #checked = -1;
  /** The newest curtailment, and how much of its period had been curtailed before it. */
  #cut: { readonly after: string; readonly parcel: Parcel } | undefined;

  constructor(options: GridProgramOptions) {
    this.#options = options;
  }

  get account(): string {
    return this.#options.wallet.account;
  }

  /** Fetches the period that takes bids, and signs. Throws what a call to the node throws. */
  async watch(node: Caller, nowMs: number): Promise<void> {
    const { id: market, mechanism, periodMs } = this.#options.market;
    if (!hasTrait(mechanism, 'signsContracts')) return;
    const period = BigInt(Math.floor(nowMs)) / periodMs + 1n;
    this.see(await fetchPeriod(node, { market, period, account: this.account }));
  }

  /** For a caller that has fetched a period for the DSO's account already. */
  see(news: PeriodNews): void {
    const { market, period, contracts } = news;
    const { send, tell } = this.#options;
    if (contracts === undefined || period < this.#bidding.period) return;
    if (period > this.#bidding.period) this.#bidding = { period, signatures: new Map(), missed: 0 };
    if (this.#budget !== undefined) this.#followers.see(news, this.#options.market.params.tick);
    const unsigned = contracts.filter(({ signed }) => !signed.grid);
    const due = unsigned.filter(({ waits }) => waits === 'sign');
    for (let i = 0; i < due.length; i += MAX_CONTRACTS_PER_TX) {
      const ids = due.slice(i, i + MAX_CONTRACTS_PER_TX).map(({ id }) => id);
      send({ ...this.#sign(period, ids), untilMs: Number(due[i]?.deadline) });
    }
    const missed = unsigned.filter(({ state }) => state === 'CANCELLED').length;
    if (missed <= this.#bidding.missed) return;
    tell?.({ what: 'missed', market, period, contracts: missed - this.#bidding.missed });
    this.#bidding.missed = missed;
  }

  /** Publishes base flows and subsidy where they change. Throws ProtocolError. */
  async publish(node: Caller, nowMs: number): Promise<void> {
    const { market, flows, budget, send, tell } = this.#options;
    if (flows === undefined && budget === undefined) return;
    // Bids for the next period are open, so what is published now holds for the one after it.
    const period = BigInt(Math.floor(nowMs)) / market.periodMs + 2n;
    const power = flows?.forecast(...this.#span(period));
    const key = `${period}/${[...(power ?? [])].join()}`;
    if (key === this.#published) return;
    const old = await publishedBy({ client: node }, market.id);
    const oldWh = old.lines.map(({ baseWh }) => BigInt(baseWh));
    const baseWh =
      power === undefined || oldWh.length === 0
        ? oldWh
        : computeFlows(createGrid(old.lines), power, this.#hours);
    const move = this.#lead(period - 2n);
    const before = readPrices(market, old);
    const prices = {
      ...before,
      subsidy: (move?.subsidy ?? before.subsidy) as Price,
      budget: (this.#budget ?? before.budget) as Money,
    };
    this.#published = key;
    const hasNewFlows = baseWh.join() !== oldWh.join();
    const hasNewSubsidy = prices.subsidy !== before.subsidy || prices.budget !== before.budget;
    if (!hasNewFlows && !hasNewSubsidy) return;
    const body = { market: market.id, baseWh, ...prices };
    send(this.#during(period - 2n, { kind: 'gridData', body, name: old.at.height }));
    const about = { market: market.id, period };
    if (hasNewFlows) tell?.({ what: 'baseFlows', ...about, baseWh });
    if (hasNewSubsidy && move !== undefined) tell?.({ what: 'subsidy', ...about, ...move });
  }

  /** Relieves one branch at a time, because a cut changes the flow on others too. */
  async curtail(node: Caller, nowMs: number): Promise<void> {
    const { market, flows, send, tell } = this.#options;
    if (!hasTrait(market.mechanism, 'needsFeeder') || !market.params.security) return;
    const check = Math.floor((nowMs * CHECKS_PER_PERIOD) / Number(market.periodMs));
    if (check === this.#checked || check % CHECKS_PER_PERIOD < UNMEASURED_CHECKS) return;
    const period = (BigInt(Math.floor(nowMs)) / market.periodMs) as PeriodIndex;
    const asked = { market: market.id, period: String(period) };
    const pages = await pagesOf((more) => node.call('market_lines', { ...asked, ...more })).catch(
      ignoreMissingFeeder,
    );
    if (pages === undefined) {
      this.#checked = check;
      return;
    }
    const lines = pages.flatMap((page) => page.lines);
    const [startMs, endMs] = this.#span(period);
    const power = flows?.measure(startMs, nowMs) ?? flows?.forecast(startMs, endMs);
    const measured = power && computeFlows(createGrid(lines), power, this.#hours);
    this.#checked = check;
    const after = `${period}/${pages[0]?.cuts.curtailedWh}`;
    if (this.#cut?.after === after) return send(this.#cut.parcel);
    const overload = findOverload(lines, measured);
    if (overload === undefined) return;
    const { line, energyWh } = overload;
    const body = { market: market.id, period, line, energyWh: energyWh as WattHour };
    this.#cut = { after, parcel: this.#during(period, { kind: 'curtail', body, name: after }) };
    send(this.#cut.parcel);
    tell?.({ what: 'curtailing', market: market.id, period, ...overload });
  }

  get #hours(): number {
    return Number(this.#options.market.periodMs) / HOUR_MS;
  }

  get #budget(): bigint | undefined {
    const { market, budget } = this.#options;
    return hasTrait(market.mechanism, 'takesDsoPrices') ? budget : undefined;
  }

  #span(period: bigint): [startMs: number, endMs: number] {
    const { periodMs } = this.#options.market;
    return [Number(period * periodMs), Number((period + 1n) * periodMs)];
  }

  /** Plays the game against the followers of a period whose bidding has ended. */
  #lead(period: bigint): SubsidyOutcome | undefined {
    const budget = this.#budget;
    if (budget === undefined) return undefined;
    const { market } = this.#options;
    const priced = pricedAt(market, (period + 2n) * market.periodMs);
    const { tick, feedIn: lowestAsk } = priced.params;
    const followers = this.#followers.list(period);
    if (followers === undefined) return undefined;
    // The period in between is still taking bids. Its cheapest trade will set the floor price.
    const { floor, subsidy = 0n } = this.#followers.findConditions(period + 1n);
    const game = { followers, budget, tick, lowestAsk, floor };
    return chooseSubsidy({ ...game, floor: predictFloor(game, subsidy) });
  }

  #sign(period: bigint, ids: readonly string[]): Parcel {
    const name = ids.join();
    const known = this.#bidding.signatures.get(name);
    if (known !== undefined) return known;
    const market = this.#options.market.id;
    const body = { market, period: period as PeriodIndex, contracts: ids.map(idOf) };
    const signed = this.#during(period - 1n, { kind: 'sign', body, name: '' });
    const parcel: Parcel = { ...signed, kind: 'sign' };
    this.#bidding.signatures.set(name, parcel);
    this.#options.tell?.({ what: 'signing', market, period, contracts: ids.length });
    return parcel;
  }

  /** Signs a transaction that is valid while a period is delivered. */
  #during(period: bigint, draft: Draft): Parcel {
    const [fromMs, untilMs] = this.#span(period);
    const window = { from: BigInt(fromMs), until: BigInt(untilMs - 1) };
    return { ...this.#options.wallet.sign(draft, window), kind: 'transaction', fromMs, untilMs };
  }
}

/** The prices that stand. A market that takes none from the DSO accepts only zeros. */
function readPrices({ mechanism }: MarketConfig, published: Published) {
  const read = (text: string): bigint =>
    hasTrait(mechanism, 'takesDsoPrices') ? BigInt(text) : 0n;
  return {
    c1: read(published.c1) as Price,
    c2: read(published.c2) as Price,
    c3: read(published.c3) as Price,
    cUp: read(published.cUp) as Price,
    cDown: read(published.cDown) as Price,
    subsidy: read(published.subsidy) as Price,
    budget: read(published.budget) as Money,
  };
}
