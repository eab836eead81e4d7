// What each home of a demo tells its owner: the keeper of `busbar home` over a profile in place of
// a meter, and over bills that are asked for when somebody looks.
import { toHex } from '../../../core/src/bytes.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { takesMeters } from '../../../core/src/mechanismTraits.js';
import { HOUR_MS } from '../../../core/src/time.js';
import type { ChainClock } from '../../../client/src/agent/clock.js';
import type { AgentEvent } from '../../../client/src/agent/events.js';
import type { Outbox } from '../../../client/src/agent/outbox.js';
import type { Past } from '../../../client/src/agent/past.js';
import { AskedBills } from '../../../client/src/my/askedBills.js';
import type { Flow } from '../../../client/src/my/flows.js';
import { Keeper, type KeeperOptions } from '../../../client/src/my/keeper.js';
import { MemoryNews } from '../../../client/src/my/news.js';
import type { Aside } from '../../../client/src/my/periods.js';
import { showBillAlarm } from '../../../home/src/setup/alarms.js';
import type { Alarms } from '../../../home/src/setup/householdMethods.js';
import { CommunitySignal } from '../../../home/src/signal/community.js';
import type { SignalSlot } from '../../../home/src/signal/signal.js';
import type { Genesis } from '../../../state/src/genesis/genesis.js';
import { chainOf } from '../../../state/src/genesis/start.js';
import type { Home } from './homes.js';
import type { NodePool } from './pool.js';
import { flowedBy, type Metered, type Profiles } from './profiles.js';
import type { Signers } from './signers.js';

export interface KeepersOptions {
  readonly genesis: Genesis;
  readonly market: MarketConfig;
  readonly clock: ChainClock;
  readonly profiles: Profiles;
  readonly homes: () => readonly Home[];
  readonly pool: NodePool;
  readonly outbox: Outbox;
  readonly signers?: Signers | undefined;
}

export class Keepers {
  readonly #options: KeepersOptions;
  readonly #keepers = new Map<string, Keeper>();
  readonly #news = new Map<string, MemoryNews>();
  readonly #signal = new CommunitySignal({
    call: (name, params) => this.#options.pool.reader().call(name, params),
  });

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

  /** The result of `my_alarms`. */
  listAlarms(account: string): Alarms {
    const { signers } = this.#options;
    const alarm = signers?.alarms.get(account);
    return {
      omissions: [],
      confirmation: signers?.findConfirmation(account),
      bill: alarm && showBillAlarm(alarm),
    };
  }

  /** Returns false if there was no alarm. */
  dismissAlarm(account: string): boolean {
    return this.#options.signers?.alarms.delete(account) ?? false;
  }

  async #listSignal(member: string): Promise<readonly SignalSlot[]> {
    const { genesis, market, clock } = this.#options;
    if (!takesMeters(market)) return [];
    const terms = { market, terms: [], priceDecimals: genesis.priceDecimals };
    return (await this.#signal.compute({ nowMs: clock.now(), member, market: terms })).slots;
  }

  #newsOf(home: string): MemoryNews {
    const news = this.#news.get(home) ?? new MemoryNews();
    this.#news.set(home, news);
    return news;
  }

  #keeping(home: Home): KeeperOptions {
    const { genesis, market, clock, pool, outbox, signers } = this.#options;
    const { chainId, name, currency, priceDecimals, markets, chainStartMs, consensus } = genesis;
    const { wallet, agent, profile } = home;
    const bills = new AskedBills({
      ...{ chain: chainOf(genesis), account: wallet.id, market, clock },
      node: () => pool.reader(),
      startMs: Number(chainStartMs),
    });
    return {
      ...{ keeper: 'demo', name: wallet.name, wallet, clock, markets },
      past: this.#selectPast(home),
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
        profile.hasPv || profile.devices?.battery ? (ms) => this.#aside(home, ms) : undefined,
      steward: home.devices?.steward,
      billed: bills.between,
      listSignal: () => this.#listSignal(wallet.account),
      billedFromMs: () => this.#options.profiles.startMs,
      terms: {
        read: () => home.terms,
        change: (changes) => {
          home.terms = { ...home.terms, ...changes };
        },
      },
      news: this.#newsOf(profile.name),
      attention() {
        const alarm = signers?.alarms.get(wallet.account);
        return alarm ? [{ about: 'wrongBill', text: alarm.text }] : [];
      },
      nodes: () => [],
      blame: () => undefined,
    };
  }

  /**
   * The history before the run has the meter's values, but not the roof's. Shown together with the
   * run, the home would seem to give away more than it made.
   */
  #selectPast({ past, profile }: Home): Past {
    if (!profile.hasPv) return past;
    const { profiles } = this.#options;
    return {
      of: (periodMs) => past.of(periodMs).filter(({ startMs }) => startMs >= profiles.startMs),
      since: (atMs) => past.since(atMs),
      add: (registers) => past.add(registers),
    };
  }

  /** Periods of the run that are over at a moment. */
  #endedAt(ms: number): number {
    const { profiles, market } = this.#options;
    return Math.floor((ms - profiles.startMs) / Number(market.periodMs));
  }

  /** Place of the period of a moment in the profiles. */
  #indexAt(ms: number): number {
    const { profiles } = this.#options;
    const index = this.#endedAt(ms);
    // Of the time before it there is no profile.
    return profiles.repeats === true && index > 0 ? index % profiles.periods : index;
  }

  /** What flows in the whole period of a moment; undefined: nothing is known of it. */
  #periodAt(
    { profile, devices }: Home,
    ms: number,
  ): (Metered & { batteryWh?: bigint }) | undefined {
    if (devices !== undefined) return devices.periods[this.#endedAt(ms)];
    const at = this.#indexAt(ms);
    const [importWh, exportWh = 0n] = [profile.importWh[at], profile.exportWh[at]];
    return importWh === undefined ? undefined : { importWh, exportWh };
  }

  /** Of the energy of a period, until now where it runs. */
  #flowed(wh: bigint | undefined, startMs: number, nowMs: number): bigint | undefined {
    const periodMs = Number(this.#options.market.periodMs);
    return wh && flowedBy(wh, { startMs, periodMs, nowMs });
  }

  #aside(home: Home, startMs: number): Aside {
    const { hasPv, pvWh, devices } = home.profile;
    const nowMs = this.#options.clock.now();
    const takenWh = devices?.battery && this.#periodAt(home, startMs)?.batteryWh;
    return {
      roofWh: hasPv ? this.#flowed(pvWh[this.#indexAt(startMs)], startMs, nowMs) : undefined,
      batteryWh: this.#flowed(takenWh && -takenWh, startMs, nowMs),
    };
  }

  #shown(home: Home) {
    const { profiles, market, clock } = this.#options;
    const nowMs = clock.now();
    const ended = this.#endedAt(nowMs);
    // Devices have not begun a period before they have their targets for it.
    if (ended < 0 || ended > (home.devices?.periods.length ?? ended)) return undefined;
    const startMs = profiles.startMs + ended * Number(market.periodMs);
    const [before, running] = [home.registersAt(ended), this.#periodAt(home, nowMs)];
    return {
      endMs: nowMs,
      importWh: before.importWh + (this.#flowed(running?.importWh, startMs, nowMs) ?? 0n),
      exportWh: before.exportWh + (this.#flowed(running?.exportWh, startMs, nowMs) ?? 0n),
    };
  }

  #flow(home: Home): Flow | undefined {
    const { market, clock } = this.#options;
    const { hasPv, pvWh, devices } = home.profile;
    const atMs = clock.now();
    const running = this.#periodAt(home, atMs);
    const wattsOf = (wh = 0n): number => (Number(wh) * HOUR_MS) / Number(market.periodMs);
    if (running === undefined) return undefined;
    return {
      atMs,
      importW: wattsOf(running.importWh),
      exportW: wattsOf(running.exportWh),
      roofW: hasPv ? wattsOf(pvWh[this.#indexAt(atMs)]) : undefined,
      ...(devices?.battery && { batteryW: wattsOf(-(running.batteryWh ?? 0n)) }),
    };
  }
}
