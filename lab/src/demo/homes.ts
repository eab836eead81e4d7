// The homes of a demo: the agent of `busbar home` for each of them in one process, and a meter that
// counts what its profile says. They look at the chain together.
import { largest, sumOf } from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import { type MarketConfig, pricedAt } from '../../../core/src/markets.js';
import { supports } from '../../../core/src/rules.js';
import { deriveSource } from '../../../core/src/sources.js';
import { Agent } from '../../../client/src/agent/agent.js';
import type { OwnAccount } from '../../../client/src/agent/chain.js';
import { chance } from '../../../client/src/agent/draw.js';
import type { AgentEvent } from '../../../client/src/agent/events.js';
import type { Forecast } from '../../../client/src/agent/forecast.js';
import { findPendingPreference } from '../../../client/src/agent/green.js';
import type { HomeOptions } from '../../../client/src/agent/home.js';
import type { Keep } from '../../../client/src/agent/keep.js';
import { type Meeting, MemoryMeeting } from '../../../client/src/agent/meeting.js';
import type { PeriodNews } from '../../../client/src/agent/news.js';
import type { Parcel } from '../../../client/src/agent/outbox.js';
import {
  type Counted,
  MeterPast,
  type Past,
  type Registers,
} from '../../../client/src/agent/past.js';
import { ownStrategy, type Strategy } from '../../../client/src/agent/strategy.js';
import { DEFAULT_TERMS, type Terms } from '../../../client/src/agent/terms.js';
import type { Wallet } from '../../../client/src/agent/wallet.js';
import { equipmentOf } from '../../../home/src/devices/equipment.js';
import { FULL_CREDIT } from '../../../core/src/draw.js';
import type { Genesis } from '../../../state/src/genesis/genesis.js';
import { DemoDevices, sumLoadsWh } from './devices.js';
import { boasting, foresight, type Taste } from './foresight.js';
import {
  type HomeProfile,
  type Metered,
  type Profiles,
  registerAt,
  registersOf,
} from './profiles.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';
import {
  extractPoolResult,
  PoolHistory,
  type PoolLine,
  omitWithheld,
} from '../../../client/src/agent/pool.js';
import { limitsIn } from '../../../client/src/agent/markets/metered.js';

export interface HomesOptions {
  readonly genesis: Genesis;
  readonly market: MarketConfig;
  readonly profiles: Profiles;
  /** In the order of the homes of the profiles. */
  readonly wallets: readonly Wallet[];
  readonly keepOf: (home: string) => Keep;
  readonly taste: Taste;
  /** Of every home, from its meter; absent: it knows its profile, but for an error. */
  readonly forecast?: Forecast | undefined;
  /** Replaces the forecast of a home with one that is derived from it. */
  readonly wrapForecast?: ((forecast: Forecast, home: string) => Forecast) | undefined;
  /** Absent: the built-in one. */
  readonly strategyOf?: ((home: string) => Strategy) | undefined;
  /** Absent: those that a home begins with. */
  readonly termsOf?: ((home: string) => Terms) | undefined;
  /** Where a home looks for partners; absent: all homes meet in one place. */
  readonly findMeeting?: ((home: string) => Meeting) | undefined;
  /** Carries a meter's registers to its home's agent; absent: the agent gets them at once. */
  readonly carryRegisters?: ((home: Home, registers: Registers) => void) | undefined;
  /** What the chain shows of an account now; absent: all stand as they began. */
  readonly standingOf?: ((account: string) => Standing | undefined) | undefined;
  readonly send: (parcel: Parcel, home: string) => void;
  readonly isLate?: (() => boolean) | undefined;
  /** Absent: the homes offer nothing to other regions. */
  readonly ties?: HomeOptions['ties'];
  /** Nobody changes the terms of a home, so its agent takes a turn only when one is due. */
  readonly hasFixedTerms?: boolean | undefined;
  /** What a home did and why. */
  readonly tell?: (event: AgentEvent, home: string) => void;
}

/** How the homes of a scenario differ from the usual ones. */
export type Cast = Pick<
  HomesOptions,
  'wrapForecast' | 'strategyOf' | 'termsOf' | 'findMeeting' | 'carryRegisters'
>;

/** What an account has made of its conduct. */
export type Standing = Pick<OwnAccount, 'credit' | 'barred' | 'sourcing'>;

export interface Home {
  readonly profile: HomeProfile;
  readonly wallet: Wallet;
  readonly agent: Agent;
  readonly past: Past;
  readonly pool: PoolHistory;
  terms: Terms;
  readonly devices: DemoDevices | undefined;
  /** By period: how much less it used, for having sold that. */
  readonly givenUpWh: bigint[];
  /** What its meter shows after so many periods. */
  readonly registersAt: (ended: number) => Metered;
}

type Shared = Pick<HomeOptions, 'meeting' | 'isGreen'>;

export class Homes {
  readonly #options: HomesOptions;
  readonly #homes: readonly Home[];
  readonly #first: bigint;
  readonly #periodMs: number;
  /** Homes that would have bid where the network was too slow. */
  readonly #late = new Map<number, number>();
  readonly #read = new Set<bigint>();

  constructor(options: HomesOptions) {
    this.#options = options;
    const { profiles, wallets, market } = options;
    this.#periodMs = Number(market.periodMs);
    this.#first = BigInt(profiles.startMs) / market.periodMs;
    const common = new MemoryMeeting();
    const { findMeeting = () => common } = options;
    const green = new Set(wallets.flatMap((one, i) => (this.#isGreen(i) ? [one.account] : [])));
    const isGreen = (account: string): boolean => green.has(account);
    this.#homes = profiles.homes.map((profile, i) =>
      this.#open(profile, i, { meeting: findMeeting(profile.name), isGreen }),
    );
  }

  get all(): readonly Home[] {
    return this.#homes;
  }

  /** The profiles as the meters counted them: with all devices, and with the loads in the load. */
  get metered(): Profiles {
    const { profiles } = this.#options;
    const homes = this.#homes.map(({ profile, devices, givenUpWh }): HomeProfile => {
      if (devices === undefined) return givenUpWh.length === 0 ? profile : less(profile, givenUpWh);
      devices.countersAt(profiles.periods);
      const periods = devices.periods.slice(0, profiles.periods);
      return {
        ...profile,
        loadWh: periods.map((period, i) => sumLoadsWh(period) + (profile.loadWh[i] ?? 0n)),
        importWh: periods.map(({ importWh }) => importWh),
        exportWh: periods.map(({ exportWh }) => exportWh),
      };
    });
    return { ...profiles, homes };
  }

  /** Whether a home waits for the chain to show its green preference. */
  get awaitsPreference(): boolean {
    return this.#homes.some(({ terms, agent }) => findPendingPreference(terms, agent.account));
  }

  /** Delivery periods of the run. */
  get periods(): readonly bigint[] {
    const { periods } = this.#options.profiles;
    return Array.from({ length: periods }, (_, i) => this.#first + BigInt(i));
  }

  /** The delivery period that comes next. */
  comingPeriod(nowMs: number): bigint {
    return BigInt(Math.floor(nowMs / this.#periodMs)) + 1n;
  }

  /** Where no home waits for anything: the next one, or what was shared last where nobody bids. */
  quietPeriod(nowMs: number): bigint {
    const { mechanism, params } = this.#options.market;
    if (!hasTrait(mechanism, 'sharesByMeter')) return this.comingPeriod(nowMs);
    return this.comingPeriod(nowMs - Number(params.readingDeadlineMs)) - 2n;
  }

  /** Index of a delivery period in the profiles; undefined: not of this run. */
  indexOf(period: bigint): number | undefined {
    const { periods, repeats } = this.#options.profiles;
    const index = Number(period - this.#first);
    return index >= 0 && (index < periods || repeats === true) ? index % periods : undefined;
  }

  /** Homes that wanted to trade in a period. */
  biddersIn(period: bigint): number {
    const at = { market: this.#options.market.id, period };
    const late = this.#late.get(Number(period) * this.#periodMs) ?? 0;
    return late + this.#homes.filter(({ agent }) => agent.takesPart(at)).length;
  }

  /** Periods that somebody has to see, those that hurry first. */
  watched(nowMs: number): readonly bigint[] {
    const periods = new Set<bigint>();
    for (const { agent } of this.#homes)
      for (const { period } of agent.watched(nowMs)) periods.add(period);
    return [...periods].sort((a, b) => Number(b - a));
  }

  /** Meters count first: what has just flowed tells most of what comes. */
  turn(nowMs: number): void {
    // The first reading is that of the registers at the start of the first delivery.
    const ended = this.comingPeriod(nowMs) - 1n;
    for (const next of [ended - 1n, ended]) this.#countAt(next, nowMs);
    for (const { agent, devices } of this.#homes) {
      if (this.#options.hasFixedTerms !== true || agent.isDue(nowMs)) agent.turn(nowMs);
      if (this.indexOf(ended) !== undefined) devices?.follow(Number(ended - this.#first));
    }
  }

  see(news: PeriodNews, nowMs: number): void {
    for (const { agent } of this.#homes) agent.see(news, nowMs);
  }

  /** Shows each home its own line of a settled period. */
  settle(period: bigint, findLine: (wallet: Wallet) => PoolLine | undefined): void {
    const startMs = period * this.#options.market.periodMs;
    const market = pricedAt(this.#options.market, startMs);
    for (const { wallet, pool, terms, agent } of this.#homes) {
      const line = findLine(wallet);
      const result = line && extractPoolResult(market, line);
      const limits = limitsIn(market, terms, agent.account);
      pool.add(Number(startMs), result && omitWithheld(result, market, limits));
    }
  }

  /** Registers at the start of `next`, the period after the one that ends there. */
  #countAt(next: bigint, nowMs: number): void {
    const ended = Number(next - this.#first);
    const { periods, repeats } = this.#options.profiles;
    if ((ended > periods && repeats !== true) || this.#read.has(next)) return;
    this.#read.add(next);
    const endMs = Number(next) * this.#periodMs;
    const { carryRegisters } = this.#options;
    for (const home of this.#homes) {
      const { agent, devices, registersAt } = home;
      // Bids for the first periods are made before any meter is read.
      devices?.report(ended);
      if (ended < 0) continue;
      const { importWh, exportWh } = registersAt(ended);
      if (carryRegisters === undefined) agent.count({ endMs, importWh, exportWh }, nowMs);
      else carryRegisters(home, { endMs, importWh, exportWh });
    }
  }

  #isGreen(index: number): boolean {
    return this.#options.genesis.accounts[index]?.green === true;
  }

  #open(profile: HomeProfile, index: number, shared: Shared): Home {
    const { genesis, profiles, wallets, keepOf, termsOf } = this.#options;
    const keep = keepOf(profile.name);
    const history = historyOf(profile, profiles.startMs, this.#periodMs);
    const past = withHistory(new MeterPast(keep), history);
    const wallet = present(wallets[index], 'a wallet per home');
    const terms = termsOf?.(profile.name) ?? DEFAULT_TERMS;
    const equipment = profile.devices && equipmentOf(profile.devices, genesis.priceDecimals);
    const devices =
      equipment &&
      new DemoDevices({ equipment, profile, profiles, keep, periodMs: this.#periodMs });
    const pool = new PoolHistory(keep);
    const own = { profile, wallet, past, pool, terms, devices, givenUpWh: [] as bigint[] };
    const [imports, exports] = [registersOf(profile.importWh), registersOf(profile.exportWh)];
    const agent = this.#agentOf(own, { ...shared, keep, terms: () => home.terms }, index);
    const home: Home = {
      ...own,
      agent,
      registersAt: (ended) =>
        devices?.countersAt(ended) ?? {
          importWh: registerAt(imports, ended),
          exportWh: registerAt(exports, ended) + sumOf(own.givenUpWh.slice(0, ended)),
        },
    };
    return home;
  }

  #agentOf(
    { profile, wallet, past, pool, devices, givenUpWh }: Omit<Home, 'agent' | 'registersAt'>,
    shared: Shared & Pick<HomeOptions, 'keep' | 'terms'>,
    index: number,
  ): Agent {
    const { genesis, market, profiles, taste, isLate } = this.#options;
    const { chainId, chainStartMs, priceDecimals, markets } = genesis;
    const given = present(genesis.accounts[index], 'an account of each home');
    // What it had at the start covers any bid of its connection.
    const sourcing = supports(genesis.format, 'source')
      ? { source: deriveSource(given.green), preference: undefined }
      : undefined;
    const account: OwnAccount = {
      ...given,
      available: given.balance,
      credit: FULL_CREDIT,
      barred: undefined,
      sourcing,
    };
    const usual = this.#options.forecast ?? foresight(profile, taste, profiles);
    const forecast = this.#options.wrapForecast?.(usual, profile.name) ?? usual;
    const flexible = devices === undefined ? profile.flexibleWh : undefined;
    const indexAt = (startMs: number): number => (startMs - profiles.startMs) / this.#periodMs;
    return new Agent({
      ...shared,
      chain: { chainId, startMs: Number(chainStartMs), priceDecimals, markets },
      market: market.id,
      ...{ wallet, past, pool },
      forecast: index < (taste.unreliable ?? 0) ? boasting(forecast) : forecast,
      strategy: this.#options.strategyOf?.(profile.name) ?? ownStrategy,
      account: () => ({ ...account, ...this.#options.standingOf?.(wallet.account) }),
      send: (parcel) => this.#options.send(parcel, profile.name),
      devices: devices?.steward,
      ties: this.#options.ties,
      flexibleWh: flexible && ((startMs) => flexible[indexAt(startMs)] ?? 0n),
      tell: (event) => {
        if (flexible !== undefined && event.what === 'traded' && event.side === 'sell') {
          const at = indexAt(event.startMs);
          while (givenUpWh.length < at) givenUpWh.push(0n);
          givenUpWh[at] = largest(0n, event.energyWh - (profile.exportWh[at] ?? 0n));
        }
        devices?.steward.note(event);
        this.#take(event, profile.name);
      },
      ...(isLate && { isLate }),
      // A contract for a later period would move money that no bill of the run shows.
      isAfterEnd: (startMs) => indexAt(startMs) >= profiles.periods && profiles.repeats !== true,
      luck: (startMs) => chance(taste.seed, profile.name, 'price', indexAt(startMs)),
    });
  }

  #take(event: AgentEvent, home: string): void {
    // Before and after the run nobody knows what homes will use.
    if (this.indexOf(BigInt(event.startMs / this.#periodMs)) === undefined) return;
    if (event.what === 'quiet' && event.why === 'late')
      this.#late.set(event.startMs, (this.#late.get(event.startMs) ?? 0) + 1);
    this.#options.tell?.(event, home);
  }
}

/** What a home gives up of its load, its meter counts as fed in. */
const less = (profile: HomeProfile, givenUpWh: readonly bigint[]): HomeProfile => ({
  ...profile,
  loadWh: profile.loadWh.map((wh, i) => largest(0n, wh - (givenUpWh[i] ?? 0n))),
  exportWh: profile.exportWh.map((wh, i) => wh + (givenUpWh[i] ?? 0n)),
});

/** What its meter counted before the first period. */
function historyOf({ before }: HomeProfile, startMs: number, periodMs: number): readonly Counted[] {
  const count = before?.importWh.length ?? 0;
  return Array.from({ length: count }, (_, i) => ({
    startMs: startMs - (count - i) * periodMs,
    importWh: Number(before?.importWh[i]),
    exportWh: Number(before?.exportWh[i]),
  }));
}

function withHistory(past: Past, history: readonly Counted[]): Past {
  if (history.length === 0) return past;
  let joined: { readonly own: readonly Counted[]; readonly all: readonly Counted[] } | undefined;
  return {
    of(periodMs) {
      const own = past.of(periodMs);
      if (joined?.own !== own) joined = { own, all: history.concat(own) };
      return joined.all;
    },
    since: (atMs) => past.since(atMs),
    add: (registers) => past.add(registers),
  };
}
