// What each home of a demo tells its owner: the keeper of `busbar home` over a profile in place of
// a meter, and over bills that are asked for when somebody looks.
import { toHex } from '../../../core/src/bytes.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { HOUR_MS } from '../../../core/src/time.js';
import type { ChainClock } from '../../../home/src/agent/clock.js';
import type { AgentEvent } from '../../../home/src/agent/events.js';
import type { Outbox } from '../../../home/src/agent/outbox.js';
import { AskedBills } from '../../../home/src/my/askedBills.js';
import type { Flow } from '../../../home/src/my/flows.js';
import { Keeper, type KeeperOptions } from '../../../home/src/my/keeper.js';
import { MemoryNews } from '../../../home/src/my/news.js';
import type { Genesis } from '../../../state/src/genesis/genesis.js';
import { chainOf } from '../../../state/src/genesis/start.js';
import type { Home } from './homes.js';
import type { NodePool } from './pool.js';
import { flowedBy, type Profiles, registerAt } from './profiles.js';

export interface KeepersOptions {
  readonly genesis: Genesis;
  readonly market: MarketConfig;
  readonly clock: ChainClock;
  readonly profiles: Profiles;
  readonly homes: () => readonly Home[];
  readonly pool: NodePool;
  readonly outbox: Outbox;
}

export class Keepers {
  readonly #options: KeepersOptions;
  readonly #keepers = new Map<string, Keeper>();
  readonly #news = new Map<string, MemoryNews>();

  constructor(options: KeepersOptions) {
    this.#options = options;
  }

  note(event: AgentEvent, home: string): void {
    this.#newsOf(home).note(event);
  }

  /** By the name or the account of the home; undefined: there is none. */
  of(nameOrAccount: string): Keeper | undefined {
    const home = this.#options
      .homes()
      .find(({ wallet }) => [wallet.name, wallet.account].includes(nameOrAccount));
    if (home === undefined) return undefined;
    const { name } = home.wallet;
    const keeper = this.#keepers.get(name) ?? new Keeper(this.#keeping(home));
    this.#keepers.set(name, keeper);
    return keeper;
  }

  #newsOf(home: string): MemoryNews {
    const news = this.#news.get(home) ?? new MemoryNews();
    this.#news.set(home, news);
    return news;
  }

  #keeping(home: Home): KeeperOptions {
    const { genesis, market, clock, pool, outbox } = this.#options;
    const { chainId, name, currency, priceDecimals, markets, chainStartMs, consensus } = genesis;
    const { wallet, past, agent, profile } = home;
    const bills = new AskedBills({
      ...{ chain: chainOf(genesis), account: wallet.id, market, clock },
      node: () => pool.reader(),
      startMs: Number(chainStartMs),
    });
    return {
      ...{ keeper: 'demo', name: wallet.name, wallet, clock, markets, past },
      chain: { id: toHex(chainId), name, currency, priceDecimals, timeZone: 'UTC' },
      maxTxWindowMs: consensus.maxTxWindowMs,
      async handIn(parcel) {
        const [answer] = await pool.submit([parcel.bytes]);
        if (answer?.status !== 'rejected') outbox.add(parcel);
        return answer ?? { status: 'unknown' };
      },
      tellAll: async (message) => void (await Promise.allSettled(pool.clients.map(message))),
      agent: () => agent,
      market: () => market,
      shown: () => this.#shown(home),
      flows: { now: () => this.#flow(home) },
      aside: () =>
        profile.hasPv
          ? (startMs) => ({ roofWh: this.#flowed(profile.pvWh, startMs, clock.now()) })
          : undefined,
      billed: bills.between,
      terms: {
        read: () => home.terms,
        change: (changes) => {
          home.terms = { ...home.terms, ...changes };
        },
      },
      news: this.#newsOf(profile.name),
      attention: () => [],
      nodes: () => [],
      blame: () => undefined,
    };
  }

  /** Place of the period of a moment in the profiles. */
  #indexAt(ms: number): number {
    const { profiles, market } = this.#options;
    const index = Math.floor((ms - profiles.startMs) / Number(market.periodMs));
    // Of the time before it there is no profile.
    return profiles.repeats === true && index > 0 ? index % profiles.periods : index;
  }

  /** In a period, until now where it runs; undefined: there is no profile of it. */
  #flowed(wh: readonly bigint[], startMs: number, nowMs: number): bigint | undefined {
    const all = wh[this.#indexAt(startMs)];
    const periodMs = Number(this.#options.market.periodMs);
    return all && flowedBy(all, { startMs, periodMs, nowMs });
  }

  #shown({ imports, exports, profile }: Home) {
    const { profiles, market, clock } = this.#options;
    const periodMs = Number(market.periodMs);
    const nowMs = clock.now();
    const ended = Math.floor((nowMs - profiles.startMs) / periodMs);
    if (ended < 0) return undefined;
    const since = (wh: readonly bigint[]): bigint =>
      this.#flowed(wh, profiles.startMs + ended * periodMs, nowMs) ?? 0n;
    return {
      endMs: nowMs,
      importWh: registerAt(imports, ended) + since(profile.importWh),
      exportWh: registerAt(exports, ended) + since(profile.exportWh),
    };
  }

  #flow({ profile }: Home): Flow | undefined {
    const { market, clock } = this.#options;
    const atMs = clock.now();
    const at = this.#indexAt(atMs);
    const wattsOf = (wh: readonly bigint[]): number =>
      (Number(wh[at] ?? 0n) * HOUR_MS) / Number(market.periodMs);
    if (profile.importWh[at] === undefined) return undefined;
    return {
      atMs,
      importW: wattsOf(profile.importWh),
      exportW: wattsOf(profile.exportWh),
      roofW: profile.hasPv ? wattsOf(profile.pvWh) : undefined,
    };
  }
}
