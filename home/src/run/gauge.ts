// The meter of the home as the program has it: what it shows becomes registers at the ends of
// periods, and somebody is told when it is silent.
import { ProtocolError } from '../../../core/src/errors.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import type { Keep } from '../agent/keep.js';
import type { MeterPast } from '../agent/past.js';
import type { HomeChain } from '../chain.js';
import { type HomeEvents, timeText } from '../events.js';
import { type ChainMeter, whyNotCarried } from '../meters/carried.js';
import { Counter } from '../meters/counter.js';
import type { Meter, MeterShows } from '../meters/meter.js';
import { openMeter } from '../meters/open.js';
import type { MeterSettings } from '../meters/settings.js';
import { Flows } from '../my/flows.js';
import { BehindMeters, type BehindOptions } from './behind.js';
import type { ChainRegisters } from './readings.js';

export interface GaugeOptions {
  readonly dir: string;
  readonly settings: MeterSettings;
  /** Of roof and battery. */
  readonly behind?: BehindOptions['settings'];
  readonly home: HomeChain;
  readonly keep: Keep;
  readonly past: MeterPast;
  readonly market: () => MarketConfig | undefined;
  /** undefined: not known yet, or no meter is bound. */
  readonly onChain: () => ChainMeter | undefined;
  readonly events: HomeEvents;
}

/** Some devices tell every quarter of an hour. */
const SILENT_MS = 40 * 60_000;
const LOOKS_PER_PERIOD = 20;
const MOST_MS = 1000;
const LEAST_MS = 50;
const BEGAN = 'simulated';

export class Gauge {
  readonly counter: Counter;
  readonly flows = new Flows();
  readonly behind: BehindMeters;
  readonly #options: GaugeOptions;
  #meter: Meter | undefined;
  #isClosed = false;
  #wrong: string | undefined;
  #trouble = 'it was not heard of yet';
  readonly #openedAt = Date.now();

  constructor(options: GaugeOptions) {
    const { past, market, home } = options;
    this.#options = options;
    const periodMs = (): number | undefined => {
      const found = market();
      return found && Number(found.periodMs);
    };
    const { keep, events, behind = {} } = options;
    this.behind = new BehindMeters({
      ...{ settings: behind, keep, events, periodMs, flows: this.flows },
      now: () => home.clock.now(),
    });
    const last = past.since(0).at(-1);
    this.counter = new Counter({
      periodMs,
      last: last && { ...last, atMs: last.endMs },
      onEnd: ({ atMs: endMs, importWh, exportWh }) => past.add({ endMs, importWh, exportWh }),
      now: Date.now,
      chainNow: () => home.clock.now(),
      onClockBack: () => past.forgetAfter(home.clock.now()),
    });
  }

  get about(): string {
    return this.#meter?.about ?? 'not opened yet';
  }

  /** `known`: what the chain has of the meter. Throws what is wrong with the settings. */
  async open(known: ChainRegisters): Promise<void> {
    const { dir, settings, home, market } = this.#options;
    const { clock } = home;
    const periodMs = Number(market()?.periodMs ?? 900_000) / clock.rate;
    const context = {
      dir,
      now: () => clock.now(),
      chainAt: (wallMs: number) => clock.now() - (Date.now() - wallMs) * clock.rate,
      began: this.#began(known),
      everyMs: Math.max(LEAST_MS, Math.min(MOST_MS, periodMs / LOOKS_PER_PERIOD)),
    };
    this.#meter = await openMeter(settings, {
      ...{ ...context, take: this.#take },
      takeRoof: (shown) => this.behind.note('roof', shown),
      trouble: (why) => {
        this.#trouble = why;
      },
    });
    await this.behind.open(context);
    if (this.#isClosed) this.close();
  }

  get post(): Meter['post'] {
    return this.#meter?.post;
  }

  /** Why the newest value was left out; undefined: it was not. */
  get wrong(): string | undefined {
    return this.#wrong;
  }

  /** One wrong value would be refused by the chain, and keep back right ones for a period. */
  readonly #take = (shown: MeterShows): void => {
    const known = this.#options.onChain();
    const why = known && whyNotCarried(known, shown);
    if (why !== undefined && this.#wrong === undefined)
      this.#options.events.tell('warning', 'meter', why);
    this.#wrong = why;
    if (why === undefined) {
      this.flows.home.note({ ...shown, endMs: shown.atMs });
      return this.counter.take(shown);
    }
    this.#trouble = why;
    throw new ProtocolError('READING_IMPLAUSIBLE', why);
  };

  /** Tells whether the meter is silent, or shows less than the chain has. */
  check(hasFallen: boolean): void {
    const { heardAt } = this.counter;
    const since = heardAt ?? this.#openedAt;
    const isSilent = Date.now() - since > SILENT_MS;
    // After a start nobody knows yet: what stood before stands on.
    if (heardAt === undefined && !isSilent && !hasFallen) return;
    const at = timeText(since);
    const text = hasFallen
      ? 'the meter shows less than the community has of it. If it was replaced, ask your ' +
        'operator to bind the new one'
      : `the meter has told nothing since ${at}: ${this.#trouble}`;
    this.#options.events.condition('meterSilent', isSilent || hasFallen, text);
  }

  close(): void {
    this.#isClosed = true;
    this.#meter?.close();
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
    if (this.#options.settings.kind === 'simulated')
      keep.put(BEGAN, [endMs, importWh, exportWh].join(' '));
    return { atMs: Number(endMs), importWh, exportWh };
  }
}
