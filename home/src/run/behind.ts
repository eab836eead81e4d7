// Meters of roof and battery, behind that of the home: they tell its owner where energy came from.
// Nothing of them goes to the chain, and trading needs none of them.
import { setTimeout as sleep } from 'node:timers/promises';
import { DAY_MS } from '../../../core/src/time.js';
import type { Keep } from '../../../client/src/agent/keep.js';
import { type Counted, MeterPast } from '../../../client/src/agent/past.js';
import type { HomeEvents } from '../../../client/src/events.js';
import { describeFinding } from '../meters/advice.js';
import { Counter, type Finding } from '../meters/counter.js';
import { openCounterStore, openOverlapStore } from '../meters/counterState.js';
import type { Meter, MeterContext, MeterShows } from '../meters/meter.js';
import { openMeter } from '../meters/open.js';
import type { BehindSettings } from '../meters/settings.js';
import type { Flows } from '../../../client/src/my/flows.js';
import type { Aside } from '../../../client/src/my/periods.js';

export const BEHIND = ['roof', 'battery'] as const;
export type Behind = (typeof BEHIND)[number];

export interface BehindOptions {
  readonly settings: { readonly [B in Behind]?: BehindSettings | undefined };
  readonly keep: Keep;
  readonly flows: Flows;
  readonly events: Pick<HomeEvents, 'tell'>;
  /** Of the market that settles the meter, chain ms; undefined: not known yet. */
  readonly periodMs: () => number | undefined;
  /** Chain ms. */
  readonly now: () => number;
  /** Takes chain ms. */
  readonly printTime?: (chainMs: number) => string;
}

/** Days whose mean tells what the roof will probably make. */
const DAYS = 3;
/** Closing a serial device returns before the system has released it. */
export const RELEASE_MS = 500;

export class BehindMeters {
  readonly #options: BehindOptions;
  readonly #pasts = new Map<Behind, MeterPast>();
  readonly #counters = new Map<Behind, Counter>();
  readonly #meters = new Map<Behind, Meter>();
  #context: Omit<MeterContext, 'take' | 'trouble'> | undefined;
  #isClosed = false;

  constructor(options: BehindOptions) {
    this.#options = options;
    // An inverter is silent all night: what it made before a restart must not wait for it.
    for (const name of BEHIND) {
      const past = new MeterPast(options.keep, `${name}/`);
      if (past.since(0).length > 0) this.#pasts.set(name, past);
    }
  }

  get settings(): BehindOptions['settings'] {
    return this.#options.settings;
  }

  async open(context: Omit<MeterContext, 'take' | 'trouble'>): Promise<void> {
    this.#context = context;
    for (const name of BEHIND) await this.#openMeter(name);
  }

  /** Leaves a meter's connection to `work`, and opens it again afterwards. */
  async pause<T>(name: Behind, work: () => Promise<T>): Promise<T> {
    this.#meters.get(name)?.close();
    this.#meters.delete(name);
    try {
      await sleep(RELEASE_MS);
      return await work();
    } finally {
      await this.#openMeter(name);
    }
  }

  async #openMeter(name: Behind): Promise<void> {
    const settings = this.#options.settings[name];
    if (settings === undefined || this.#context === undefined || this.#isClosed) return;
    let told: string | undefined;
    const meter = await openMeter(settings, {
      ...this.#context,
      needs: 'export',
      findCounted: () => ({ own: this.#counterOf(name).counted }),
      overlapStore: openOverlapStore(this.#options.keep, name),
      take: (shown) => {
        told = undefined;
        this.note(name, shown);
      },
      trouble: (why) => {
        if (told === undefined)
          this.#options.events.tell('warning', 'meter', `the meter of the ${name}: ${why}`);
        told = why;
      },
    });
    this.#meters.get(name)?.close();
    this.#meters.set(name, meter);
    if (this.#isClosed) meter.close();
  }

  findNewest(name: Behind): MeterShows | undefined {
    return this.#counters.get(name)?.newest;
  }

  postOf(name: Behind): Meter['post'] {
    return this.#meters.get(name)?.post;
  }

  note(name: Behind, shown: MeterShows): void {
    this.#counterOf(name).take(shown);
  }

  /** Counts values that are due. Throws STORE_WRITE. */
  tick(): void {
    for (const counter of this.#counters.values()) counter.tick();
  }

  /** undefined: nobody measures them. */
  get aside(): ((startMs: number) => Aside) | undefined {
    if (this.#pasts.size === 0) return undefined;
    const [roof, battery] = BEHIND.map((name) => this.#countedBy(name));
    const nowMs = this.#options.now();
    return (startMs) => {
      const [made, given] = [roof?.get(startMs), battery?.get(startMs)];
      const expected = roof && startMs > nowMs ? usualAt(roof, startMs) : undefined;
      return {
        roofWh: made === undefined ? expected : BigInt(made.exportWh),
        batteryWh: given && BigInt(given.exportWh - given.importWh),
      };
    };
  }

  close(): void {
    this.#isClosed = true;
    for (const meter of this.#meters.values()) meter.close();
    for (const counter of this.#counters.values()) counter.close();
  }

  /** Many inverters show 0 every night, so a discarded value is no warning here. */
  #logFinding(name: Behind, finding: Finding): void {
    const { events, printTime } = this.#options;
    const text = `the meter of the ${name}: ${describeFinding(finding, printTime)}`;
    events.tell(finding.kind === 'stall' ? 'warning' : 'detail', 'meter', text);
  }

  #countedBy(name: Behind): ReadonlyMap<number, Counted> | undefined {
    const counted = this.#pasts.get(name)?.of(this.#options.periodMs() ?? 0);
    return counted && new Map(counted.map((one) => [one.startMs, one]));
  }

  #counterOf(name: Behind): Counter {
    const known = this.#counters.get(name);
    if (known !== undefined) return known;
    const { keep, flows, periodMs, now } = this.#options;
    const past = this.#pasts.get(name) ?? new MeterPast(keep, `${name}/`);
    const last = past.since(0).at(-1);
    const counter = new Counter({
      ...{ periodMs, now: Date.now, chainNow: now },
      last: last && { ...last, atMs: last.endMs },
      onEnd: ({ atMs: endMs, importWh, exportWh }) => past.add({ endMs, importWh, exportWh }),
      store: openCounterStore(keep, name),
      readAgain: () => this.#meters.get(name)?.readAgain?.(),
      onValue: (value) => flows[name].note({ ...value, endMs: value.atMs }),
      onRetract: (afterMs) => past.forgetAfter(afterMs),
      onFinding: (finding) => this.#logFinding(name, finding),
    });
    this.#pasts.set(name, past);
    this.#counters.set(name, counter);
    return counter;
  }
}

/** The sun of the last days at that time; undefined: there was none to see. */
function usualAt(roof: ReadonlyMap<number, Counted>, startMs: number): bigint | undefined {
  const before = Array.from({ length: DAYS }, (_, i) => roof.get(startMs - (i + 1) * DAY_MS));
  const known = before.filter((one) => one !== undefined);
  if (known.length === 0) return undefined;
  const sum = known.reduce((total, { exportWh }) => total + exportWh, 0);
  return BigInt(Math.round(sum / known.length));
}
