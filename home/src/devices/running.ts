// The devices of the running home: reports come in and go to the steward, its targets go out
// again and again, and the owner is told what goes wrong. Loaded only where home.json has devices.
import { ProtocolError } from '../../../core/src/errors.js';
import { DEVICE_SILENT_MS } from '../../../core/src/limits.js';
import { MINUTE_MS } from '../../../core/src/time.js';
import type { Report } from '../../../client/src/agent/devices/heard.js';
import {
  type DeviceName,
  labelDevice,
  LOAD_NAMES,
} from '../../../client/src/agent/devices/names.js';
import { type MinuteAt, utcMinuteAt } from '../../../client/src/agent/devices/stay.js';
import { type Device, Steward } from '../../../client/src/agent/devices/steward.js';
import type { HomeChain } from '../../../client/src/agent/homeChain.js';
import type { Keep } from '../../../client/src/agent/keep.js';
import { oneLine } from '../alerts/message.js';
import { type HomeEvents, timeText } from '../../../client/src/events.js';
import type { MeterShows } from '../meters/meter.js';
import { equipmentOf } from './equipment.js';
import type { EvccDriver } from './evcc/driver.js';
import { parseReport } from './report.js';
import { type DeviceSettings, withoutDevice } from './settings.js';
import {
  type DeviceStatus,
  describeForLog,
  doingOf,
  explainSaleObstacle,
  type PlannedPeriod,
  periodOf,
  type Showing,
  statusOf,
  whyAstray,
  whyShort,
} from './shown.js';
import { openWays, type Way } from './ways.js';
import { isRealTime } from '../../../client/src/agent/clock.js';

export interface DevicesOptions {
  readonly dir: string;
  readonly account: string;
  readonly settings: DeviceSettings;
  readonly home: HomeChain;
  readonly keep: Keep;
  readonly events: Pick<HomeEvents, 'tell'>;
}

/** As it goes out. Powers are W that the device, or the home, takes; below 0 it gives. */
export interface SentTarget {
  readonly device: DeviceName;
  readonly powerW: number;
  readonly meterLeastW: number | null;
  readonly meterMostW: number | null;
  /** UTC. Without a newer target the device then does as it does by itself. */
  readonly until: string;
  readonly reason: string;
  readonly why: string;
}

export interface ShownPlan {
  readonly currency: string;
  /** What needs a person. */
  readonly attention: readonly string[];
  readonly periods: readonly PlannedPeriod[];
}

/** A target is said again so often, and holds so long; chain ms. */
const AGAIN_MS = MINUTE_MS;
const HOLDS_MS = 5 * MINUTE_MS;

/** Days of a chain that runs faster than life are those of UTC. */
function minuteAtIn({ clock }: HomeChain): MinuteAt {
  if (!isRealTime(clock)) return utcMinuteAt;
  return (ms) => {
    const local = new Date(clock.wallAt(ms));
    return local.getHours() * 60 + local.getMinutes();
  };
}

export class RunningDevices {
  readonly steward: Steward;
  /** Is told what the battery's own counters come to. */
  onBattery: ((shown: MeterShows) => void) | undefined;
  readonly #options: DevicesOptions;
  readonly #showing: Showing;
  readonly #beganMs: number;
  #ways: readonly Way[] = [];
  #evcc: EvccDriver | undefined;
  readonly #sent = new Map<DeviceName, { readonly what: string; readonly atMs: number }>();
  readonly #reasons = new Map<DeviceName, string>();
  /** Why the newest report was refused. */
  readonly #refused = new Map<DeviceName, string>();
  /** What the log has told of, and is not over. */
  #told: ReadonlySet<string> = new Set();

  private constructor(options: DevicesOptions) {
    const { settings, home, keep } = options;
    const given = {
      ...equipmentOf(settings, home.chain.priceDecimals, 'home.json: devices'),
      withholdsFlexibility: settings.flexible !== true,
      minuteAt: minuteAtIn(home),
    };
    this.#options = options;
    this.steward = new Steward({ ...given, keep });
    this.#showing = { ...given, home, steward: this.steward };
    this.#beganMs = home.clock.now();
  }

  /** Throws what is wrong with the settings. */
  static async open(options: DevicesOptions): Promise<RunningDevices> {
    const devices = new RunningDevices(options);
    const { evcc } = options.settings;
    if (evcc !== undefined) {
      const { EvccDriver } = await import('./evcc/driver.js');
      devices.#evcc = new EvccDriver({
        ...{ ...options, ...devices.#showing, settings: evcc },
        take: (name, report) => devices.#take(name, report),
      });
    }
    devices.#ways = await openWays({
      ...options,
      names: devices.#targeted,
      hear(name, text) {
        try {
          devices.hear(name, text);
        } catch (error) {
          // Nobody waits for an answer: the status says why.
          if (!(error instanceof ProtocolError)) throw error;
        }
      },
    });
    devices.#evcc?.start();
    return devices;
  }

  /** Gives the target that holds. Throws NOT_FOUND, CONFIG, FILE_FORMAT, STORE_WRITE. */
  hear(name: DeviceName, text: string): SentTarget | null {
    if (this.#evcc?.drives(name))
      throw new ProtocolError(
        'CONFIG',
        `evcc reports the ${name} of this home: stop the other program's reports, or change ` +
          '"devices.evcc" in home.json',
      );
    if (!this.#targeted.includes(name)) throw withoutDevice(name);
    try {
      this.#take(name, parseReport(name, text, this.#showing.battery?.capacityWh ?? 0n));
    } catch (error) {
      if (error instanceof ProtocolError) this.#refused.set(name, oneLine(error.message));
      throw error;
    }
    this.#refused.delete(name);
    return this.#targetOf(name) ?? null;
  }

  /** After the agent has had its turn. */
  turn(): void {
    const { events } = this.#options;
    for (const name of this.#targeted) this.#send(name);
    const troubles = this.#troubles();
    for (const [about, text] of troubles)
      if (!this.#told.has(about)) events.tell('warning', 'devices', text);
    this.#told = new Set(troubles.keys());
  }

  get attention(): readonly string[] {
    return [...this.#troubles().values()];
  }

  get status(): readonly DeviceStatus[] {
    return this.steward.devices.map((device) => statusOf(this.#showing, device));
  }

  get plan(): ShownPlan {
    const periods = this.steward.plan?.steps.map((step) => periodOf(this.#showing, step)) ?? [];
    return { currency: this.#options.home.currency, attention: this.attention, periods };
  }

  async close(): Promise<void> {
    for (const way of this.#ways) way.close();
    await this.#evcc?.close();
  }

  /** The devices that send reports and get power targets. */
  get #targeted(): readonly DeviceName[] {
    return this.steward.devices.map(({ name }) => name).filter((name) => !this.#evcc?.drives(name));
  }

  #take(name: DeviceName, report: Omit<Report, 'atMs'>): void {
    this.steward.hear(name, { ...report, atMs: Math.floor(this.#options.home.clock.now()) });
    const last = this.steward.devices.find((one) => one.name === name)?.heard.last;
    if (name === 'battery' && last !== undefined) this.onBattery?.(last);
  }

  #targetOf(device: DeviceName): SentTarget | undefined {
    const { clock } = this.#options.home;
    const nowMs = clock.now();
    const [target, doing] = [this.steward.target(device, nowMs), doingOf(this.#showing, device)];
    if (target === undefined || doing === undefined) return undefined;
    const wattsOf = (w: bigint | undefined): number | null => (w === undefined ? null : Number(w));
    return {
      ...{ device, powerW: Number(target.powerW) },
      ...{ meterLeastW: wattsOf(target.meterLeastW), meterMostW: wattsOf(target.meterMostW) },
      until: timeText(Math.ceil(clock.wallAt(nowMs + HOLDS_MS) / 1000) * 1000),
      ...{ reason: doing.reason, why: doing.why },
    };
  }

  #send(name: DeviceName): void {
    const target = this.#targetOf(name);
    if (target === undefined) return;
    const { events, home } = this.#options;
    const atMs = home.clock.now();
    const what = [target.powerW, target.meterLeastW, target.meterMostW].join();
    const before = this.#sent.get(name);
    if (before?.what === what && Math.abs(atMs - before.atMs) < AGAIN_MS) return;
    this.#sent.set(name, { what, atMs });
    for (const way of this.#ways) way.send(name, JSON.stringify(target));
    if (this.#reasons.get(name) !== target.reason)
      events.tell(
        'detail',
        'devices',
        `the ${labelDevice(name)} ${describeForLog(this.#showing, name)}`,
      );
    this.#reasons.set(name, target.reason);
  }

  /** By what they are about. */
  #troubles(): ReadonlyMap<string, string> {
    const all: (readonly [about: string, text: string | undefined])[] = [
      ...this.#ways.map((way, i) => [`way ${i}`, way.trouble()] as const),
      ...(this.#evcc?.troubles ?? []),
      ['battery sales', explainSaleObstacle(this.#showing)],
      ...this.steward.devices.flatMap((device) => {
        const { name } = device;
        const [silent, refused] = [this.#whySilent(device), this.#refused.get(name)];
        return [
          [
            `${name} refused`,
            refused && `the newest report of the ${labelDevice(name)} was ignored: ${refused}`,
          ],
          [`${name} silent`, silent],
          [`${name} astray`, silent === undefined ? whyAstray(device) : undefined],
        ] as const;
      }),
      ...LOAD_NAMES.map((name) => [`${name} short`, whyShort(this.#showing, name)] as const),
    ];
    return new Map(all.flatMap(([about, text]) => (text === undefined ? [] : [[about, text]])));
  }

  #whySilent({ name, heard }: Device): string | undefined {
    const { clock } = this.#options.home;
    const nowMs = clock.now();
    // After a start it has its time to speak.
    if (heard.standing(nowMs) !== undefined || nowMs - this.#beganMs <= DEVICE_SILENT_MS)
      return undefined;
    const since = timeText(clock.wallAt(heard.last?.atMs ?? this.#beganMs));
    const label = labelDevice(name);
    const quiet = name === 'battery' ? '; the home makes no bids meanwhile' : '';
    if (this.#evcc?.drives(name)) return `evcc has not shown the ${label} since ${since}${quiet}`;
    const what = `the ${label} has sent no report since ${since}, so it gets no power targets`;
    return `${what}${quiet}. Check the program that sends its reports`;
  }
}
