// A meter as the program of a home or a gateway has it: what it shows becomes registers at the
// ends of periods, which are on the disk before anybody sends them, and somebody is told when it is
// silent.
import { setTimeout as sleep } from 'node:timers/promises';
import { ProtocolError } from '../../../core/src/errors.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { DAY_MS } from '../../../core/src/time.js';
import { formatEnglish } from '../../../messages/src/explainedError.js';
import type { Explanation } from '../../../messages/src/explanation.js';
import { readWallMs } from '../../../client/src/agent/clock.js';
import type { Keep } from '../../../client/src/agent/keep.js';
import type { MeterPast } from '../../../client/src/agent/past.js';
import type { HomeChain } from '../../../client/src/agent/homeChain.js';
import { type HomeEvents, timeText } from '../../../client/src/events.js';
import { describeFinding, explainFall, STALL_REMEDY } from '../meters/advice.js';
import { type ChainMeter, explainNotCarried } from '../meters/carried.js';
import { Counter, type Finding } from '../meters/counter.js';
import { openCounterStore, openOverlapStore } from '../meters/counterState.js';
import { describeMeter, type Meter, type MeterContext, type MeterShows } from '../meters/meter.js';
import { netSince } from '../meters/netting.js';
import { openMeter } from '../meters/open.js';
import type { MeterSettings } from '../meters/settings.js';
import { Flows } from '../../../client/src/my/flows.js';
import { BehindMeters, type BehindOptions, RELEASE_MS } from './behind.js';
import { canFollow, type ChainRegisters } from '../../../client/src/trading/readings.js';

export interface GaugeOptions {
  readonly dir: string;
  readonly settings: MeterSettings;
  /** Of roof and battery. */
  readonly behind?: BehindOptions['settings'];
  readonly home: Pick<HomeChain, 'clock'>;
  readonly keep: Keep;
  readonly past: MeterPast;
  readonly market: () => MarketConfig | undefined;
  /** undefined: not known yet, or no meter is bound. */
  readonly onChain: () => ChainMeter | undefined;
  /** Whether a node has answered since the start. */
  readonly hasSeenChain?: () => boolean;
  readonly events: HomeEvents;
  /** Each value that counts, and each end of a period once it is on the disk. */
  readonly onCounted?: (what: 'shown' | 'kept', registers: MeterShows) => void;
}

/** Some devices tell every quarter of an hour. */
const SILENT_MS = 40 * 60_000;
/** A fall is reported once it has lasted this part of a period. */
const FALL_PART = 1 / 3;
/** An adapter that is often wrong is logged once in this time, wall ms. */
const DISCARD_LOG_MS = 3_600_000;
const LOOKS_PER_PERIOD = 20;
const MOST_MS = 1000;
const LEAST_MS = 50;
const BEGAN = 'simulated';
const PERIOD = 'periodMs';
const UNHEARD = 'no value has been received yet';

export class Gauge {
  readonly counter: Counter;
  readonly flows = new Flows();
  readonly behind: BehindMeters;
  readonly #options: GaugeOptions;
  #settings: MeterSettings;
  #context: MeterContext | undefined;
  #meter: Meter | undefined;
  #isClosed = false;
  #isFallen = false;
  #wrong: string | undefined;
  #trouble = UNHEARD;
  #keptPeriodMs: number | undefined;
  #discardLoggedAt = Number.NEGATIVE_INFINITY;
  readonly #openedAt: number;
  readonly #wallMs = (): number => readWallMs(this.#options.home.clock);

  constructor(options: GaugeOptions) {
    const { past, home, keep, events, behind = {}, onCounted } = options;
    this.#options = options;
    this.#openedAt = this.#wallMs();
    this.#settings = options.settings;
    const kept = new Map(keep.entries()).get(PERIOD);
    this.#keptPeriodMs = kept === undefined ? undefined : Number(kept);
    const periodMs = (): number | undefined => this.#periodMs;
    this.behind = new BehindMeters({
      ...{ settings: behind, keep, events, periodMs, flows: this.flows },
      now: () => home.clock.now(),
      printTime: this.#printTime,
    });
    const last = past.since(0).at(-1);
    this.counter = new Counter({
      periodMs,
      last: last && { ...last, atMs: last.endMs },
      deadlineMs: () => {
        const market = options.market();
        return market && Number(market.params.readingDeadlineMs);
      },
      store: openCounterStore(keep, 'meter'),
      followsChain: (value) => this.#followsChain(value),
      readAgain: () => this.#meter?.readAgain?.(),
      onFinding: (finding) => this.#logFinding(finding),
      onValue: (value) => {
        this.flows.home.note({ ...value, endMs: value.atMs });
        onCounted?.('shown', value);
      },
      onEnd: (end) => {
        past.add({ endMs: end.atMs, importWh: end.importWh, exportWh: end.exportWh });
        this.#keepPeriod();
        onCounted?.('kept', end);
      },
      now: this.#wallMs,
      chainNow: () => home.clock.now(),
      onRetract: (afterMs) => past.forgetAfter(afterMs),
    });
  }

  get settings(): MeterSettings {
    return this.#settings;
  }

  get about(): string {
    return this.#meter === undefined ? 'not connected yet' : describeMeter(this.#meter);
  }

  get counts(): Meter['counts'] {
    return this.#meter?.counts;
  }

  /** After a start without a node nobody says which market it is: periods end as they did. */
  get #periodMs(): number | undefined {
    const market = this.#options.market();
    return market === undefined ? this.#keptPeriodMs : Number(market.periodMs);
  }

  #keepPeriod(): void {
    const periodMs = this.#periodMs;
    if (periodMs === this.#keptPeriodMs) return;
    this.#options.keep.put(PERIOD, String(periodMs));
    this.#keptPeriodMs = periodMs;
  }

  /** `known`: what the chain has of the meter. Throws what is wrong with the settings. */
  async open(known: ChainRegisters): Promise<void> {
    const { dir, home, market, events, keep, onChain, hasSeenChain = () => true } = this.#options;
    const { clock } = home;
    const periodMs = Number(market()?.periodMs ?? 900_000) / clock.rate;
    const context = {
      dir,
      now: () => clock.now(),
      chainAt: (wallMs: number) => clock.now() - (this.#wallMs() - wallMs) * clock.rate,
      began: this.#began(known),
      everyMs: Math.max(LEAST_MS, Math.min(MOST_MS, periodMs / LOOKS_PER_PERIOD)),
    };
    this.#context = {
      ...{ ...context, take: this.#take },
      findCounted: () => {
        const own = this.counter.counted;
        return own || hasSeenChain() ? { own, chain: onChain()?.known } : undefined;
      },
      overlapStore: openOverlapStore(keep, 'meter'),
      takeRoof: (shown) => this.behind.note('roof', shown),
      trouble: (why) => {
        // Who has just set a meter up wants to know now, and not when it counts as silent.
        if (this.#trouble === UNHEARD && this.counter.heardAt === undefined)
          events.tell('warning', 'meter', why);
        this.#trouble = why;
      },
    };
    this.#meter = await openMeter(this.#settings, this.#context);
    await this.behind.open(context);
    if (this.#isClosed) this.close();
  }

  /** Reads the meter in another way from now on. Throws what is wrong with the settings. */
  switchTo(settings: MeterSettings): Promise<void> {
    return this.pause(async () => {
      this.#settings = settings;
      this.#trouble = UNHEARD;
    });
  }

  /** Leaves the meter's connection to `work`, and opens it again afterwards. */
  async pause<T>(work: () => Promise<T>): Promise<T> {
    const wasWired = this.#meter?.counts !== undefined;
    this.#meter?.close();
    this.#meter = undefined;
    try {
      if (wasWired) await sleep(RELEASE_MS);
      return await work();
    } finally {
      await this.#reopen();
    }
  }

  async #reopen(): Promise<void> {
    if (this.#context === undefined || this.#isClosed) return;
    const meter = await openMeter(this.#settings, this.#context);
    // Two pauses may overlap, and the home may stop meanwhile.
    this.#meter?.close();
    this.#meter = meter;
    if (this.#isClosed) meter.close();
  }

  /** Why the chain would refuse these registers now; undefined: it would take them. */
  checkValue(registers: Omit<MeterShows, 'atMs'>, isNetted = false): Explanation | undefined {
    const chain = this.#options.onChain();
    if (chain === undefined) return undefined;
    const displayed = { ...registers, atMs: this.#options.home.clock.now() };
    const shown = isNetted ? netSince(chain.known, displayed) : displayed;
    return this.#followsChain(shown) ? explainNotCarried(chain, shown) : explainFall(shown, chain);
  }

  /** Asks the meter for a value now, if it can be asked. */
  read(): void {
    this.#meter?.readAgain?.();
  }

  get post(): Meter['post'] {
    return this.#meter?.post;
  }

  /** Why the newest value was left out; undefined: it was not. */
  get wrong(): string | undefined {
    return this.#wrong;
  }

  /** The meter keeps showing less than before, or than the chain has. */
  get isFallen(): boolean {
    return this.#isFallen;
  }

  /** Describes a stall of the last day; undefined: there was none. */
  get stalled(): string | undefined {
    const { stall } = this.counter;
    if (stall === undefined || this.#options.home.clock.now() - stall.untilMs > DAY_MS)
      return undefined;
    return `${describeFinding({ kind: 'stall', stall }, this.#printTime)}. ${STALL_REMEDY}`;
  }

  readonly #printTime = (chainMs: number): string =>
    timeText(this.#options.home.clock.wallAt(chainMs));

  #logFinding(finding: Finding): void {
    const { events } = this.#options;
    const text = describeFinding(finding, this.#printTime);
    if (finding.kind === 'stall') events.tell('warning', 'meter', `${text}. ${STALL_REMEDY}`);
    else if (this.#wallMs() - this.#discardLoggedAt >= DISCARD_LOG_MS) {
      this.#discardLoggedAt = this.#wallMs();
      events.tell('warning', 'meter', text);
    }
  }

  #followsChain(value: MeterShows): boolean {
    const chain = this.#options.onChain();
    return chain !== undefined && canFollow(chain.known, value);
  }

  /** One wrong value would be refused by the chain, and keep back right ones for a period. */
  readonly #take = (shown: MeterShows): void => {
    const known = this.#options.onChain();
    const excess = known && explainNotCarried(known, shown);
    const why = excess && formatEnglish(excess);
    if (why !== undefined && this.#wrong === undefined)
      this.#options.events.tell('warning', 'meter', why);
    this.#wrong = why;
    if (why === undefined) return this.counter.take(shown);
    this.#trouble = why;
    throw new ProtocolError('READING_IMPLAUSIBLE', why);
  };

  /**
   * Call at every turn. Counts values that are due, and reports a meter that is silent or keeps
   * showing less than before. `isBelowChain`: the readings that wait are below the chain's newest.
   */
  check(isBelowChain: boolean): void {
    const { events, onChain } = this.#options;
    this.#countDue();
    const { heardAt } = this.counter;
    const since = heardAt ?? this.#openedAt;
    const isSilent = this.#wallMs() - since > SILENT_MS + (this.#meter?.pauseMs ?? 0);
    const fallen = this.#findFallen(isBelowChain);
    // After a start nobody knows yet: what stood before stands on.
    if (heardAt === undefined && !isSilent && fallen === undefined) return;
    const why = [this.#trouble, this.#meter?.missing].filter(Boolean).join('; ');
    const text =
      fallen === undefined || isSilent
        ? `the meter has sent no value since ${timeText(since)}: ${why}`
        : formatEnglish(explainFall(fallen, onChain()));
    events.condition('meterSilent', isSilent || fallen !== undefined, text);
  }

  #countDue(): void {
    try {
      this.counter.tick();
      this.behind.tick();
    } catch (error) {
      // A full disk must not end the program: the next turn tries again.
      if (!(error instanceof ProtocolError)) throw error;
      this.#trouble = error.message;
    }
  }

  /**
   * The newest value, if the meter keeps showing less than before and the chain would refuse it.
   */
  #findFallen(isBelowChain: boolean): MeterShows | undefined {
    const { fall, newest } = this.counter;
    const lastedMs = fall === undefined ? -1 : fall.newest.atMs - fall.first.atMs;
    const isLasting = isBelowChain || lastedMs >= (this.#periodMs ?? 0) * FALL_PART;
    // Counting starts anew a period before the next reading waits: the report stands meanwhile.
    this.#isFallen =
      newest !== undefined &&
      !this.#followsChain(newest) &&
      (isLasting || (this.#isFallen && this.#options.onChain() !== undefined));
    return this.#isFallen ? newest : undefined;
  }

  close(): void {
    this.#isClosed = true;
    this.#meter?.close();
    this.counter.close();
    this.behind.close();
  }

  /** A simulated meter goes on from what the chain had when it was first read. */
  #began({ endMs, importWh, exportWh }: ChainRegisters): MeterShows {
    const { keep } = this.#options;
    for (const [name, value] of keep.entries()) {
      if (name !== BEGAN) continue;
      const [atMs = 0n, ...rest] = value.split(' ').map(BigInt);
      return { atMs: Number(atMs), importWh: rest[0] ?? 0n, exportWh: rest[1] ?? 0n };
    }
    if (this.#settings.kind === 'simulated') keep.put(BEGAN, [endMs, importWh, exportWh].join(' '));
    return { atMs: Number(endMs), importWh, exportWh };
  }
}
