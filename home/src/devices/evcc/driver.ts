// evcc as the driver of battery and car. The home changes no setting of evcc, and uses only what
// ends by itself: a battery mode, which evcc drops after a minute, and a charging plan.
import { ProtocolError } from '../../../../core/src/errors.js';
import { DAY_MS, HOUR_MS } from '../../../../core/src/time.js';
import type { BatteryMode } from '../../../../client/src/agent/devices/battery.js';
import type { Report } from '../../../../client/src/agent/devices/heard.js';
import type { DeviceName } from '../../../../client/src/agent/devices/names.js';
import { nextAt } from '../../../../client/src/agent/devices/stay.js';
import type { Keep } from '../../../../client/src/agent/keep.js';
import { reasonOf } from '../../alerts/alerts.js';
import { type HomeEvents, timeText } from '../../../../client/src/events.js';
import { readTerms } from '../../folder/terms.js';
import type { EvccSettings } from '../settings.js';
import type { Showing } from '../shown.js';
import { EvccApi, type EvccState, findVehicle } from './api.js';
import {
  type CarAtPoint,
  createCarReport,
  findGoal,
  hasUnknownMode,
  isChargeUnknown,
} from './car.js';
import {
  type ChargingPoint,
  findChargingPoint,
  saveChargingPoint,
  warnOfSharedTitle,
} from './chargingPoint.js';
import { formatCount } from '../../../../core/src/plural.js';

export interface EvccOptions extends Showing {
  readonly dir: string;
  readonly settings: EvccSettings;
  readonly keep: Keep;
  readonly events: Pick<HomeEvents, 'tell'>;
  readonly take: (name: DeviceName, report: Omit<Report, 'atMs'>) => void;
}

const DEFAULT_SECONDS = 10;
/** Wall ms for which a mode that was sent is surely still the home's; evcc keeps it for 60 s. */
const MODE_HELD_MS = 50_000;
/** A longer gap between two powers says nothing about the energy, wall ms. */
const MAX_GAP_MS = 120_000;
/** The deadline of the current charge, wall ms; 0: the car has left since. */
const HANDED_OVER = 'devices/evcc/deadline';
/** Is kept from the home's first mode until the battery is known to be normal again. */
const SWITCHED = 'devices/evcc/switched';

/** evcc answers with these numbers, although its state has the names. */
const MODE_NUMBERS = { normal: 1, hold: 2, charge: 3, holdcharge: 4 } as const;

const isForced = (mode: string | null | undefined): boolean =>
  mode != null && mode !== 'unknown' && mode !== 'normal';

export class EvccDriver {
  readonly #options: EvccOptions;
  readonly #api: EvccApi;
  readonly #troubles = new Map<string, string | undefined>();
  #timer: NodeJS.Timeout | undefined;
  #turning: Promise<void> | undefined;
  #isClosed = false;
  #sent: { readonly mode: BatteryMode; readonly atMs: number } | undefined;
  #isReleasing = false;
  /** Few batteries have counters for both directions in evcc, so the home sums their power. */
  readonly #counted = { takenWh: 0, givenWh: 0, atMs: Number.NEGATIVE_INFINITY };
  #deadlineMs: number;
  #hasSwitched: boolean;
  /** The settings with the charging point as it was last seen, and as home.json has it. */
  #seen: EvccSettings;
  #saved: EvccSettings;

  /** Throws FILE_FORMAT. */
  constructor(options: EvccOptions) {
    this.#options = options;
    this.#api = new EvccApi(options.dir, options.settings);
    this.#seen = options.settings;
    this.#saved = options.settings;
    const kept = new Map(options.keep.entries());
    this.#deadlineMs = Number(kept.get(HANDED_OVER) ?? 0);
    this.#hasSwitched = kept.has(SWITCHED);
  }

  /** By what they are about; undefined: it is over. */
  get troubles(): ReadonlyMap<string, string | undefined> {
    return this.#troubles;
  }

  drives(name: DeviceName): boolean {
    const { batteryModes, loadpoint } = this.#options.settings;
    return name === 'battery' ? batteryModes !== undefined : name === 'car' && !!loadpoint;
  }

  start(): void {
    const { everySeconds = DEFAULT_SECONDS } = this.#options.settings;
    this.#turning = this.#try('evcc', () => this.#turn()).then(() => {
      if (!this.#isClosed) this.#timer = setTimeout(() => this.start(), everySeconds * 1000);
    });
  }

  /** Releases the battery. A charging plan stays, so that the car is ready in time. */
  async close(): Promise<void> {
    this.#isClosed = true;
    clearTimeout(this.#timer);
    await this.#turning;
    await this.#try('evcc battery', () => this.#release());
  }

  async #try(about: string, work: () => Promise<string | undefined>): Promise<void> {
    this.#troubles.set(about, await work().catch((error) => `evcc: ${reasonOf(error)}`));
  }

  async #turn(): Promise<string | undefined> {
    const state = await this.#api.readState();
    if (this.#isClosed) return undefined;
    if (state.apiReady === false) {
      for (const about of ['evcc battery', 'evcc car']) this.#troubles.delete(about);
      return 'evcc is still starting';
    }
    await this.#try('evcc battery', () => this.#driveBattery(state));
    await this.#try('evcc car', () => this.#driveCar(state));
    return undefined;
  }

  /** Returns what the owner should know. */
  async #driveBattery(state: EvccState): Promise<string | undefined> {
    if (!this.drives('battery')) return undefined;
    const { battery, batteryMode, batteryModeExternal: external } = state;
    const isOurs = this.#sent !== undefined && external === this.#sent.mode;
    if (!isOurs || performance.now() - (this.#sent?.atMs ?? 0) > MODE_HELD_MS)
      this.#sent = undefined;
    if (!isForced(batteryMode)) this.#isReleasing = false;
    if (this.#sent === undefined) await this.#restoreNormal(state);
    if (battery === undefined) {
      await this.#release();
      return 'evcc shows no charge level of the battery: check the battery in evcc';
    }
    this.#reportBattery(battery.powerW, battery.percent);
    const mode = readTerms(this.#options.dir).paused ? 'normal' : this.#findMode();
    // Releasing, unlike the mode `normal`, lets the owner's own battery settings in evcc act.
    if (mode === 'normal') return this.#release();
    if (state.batteryGridChargeActive && mode !== 'charge') {
      await this.#release();
      return `the home does not switch the battery to "${mode}" during evcc's grid charging`;
    }
    // Waiting also matters after a mode has expired: evcc starts no new timer for a mode that
    // arrives before it has switched back, and would keep that one for ever.
    const isTaken = isForced(batteryMode) || (external != null && external !== 'unknown');
    if (this.#sent === undefined && isTaken)
      return this.#isReleasing
        ? undefined
        : `the home does not switch the battery to "${mode}" while evcc's own settings or ` +
            'another program control it; see the battery settings in evcc';
    return this.#send(mode);
  }

  /** After a crash, evcc knows no mode and sets none, but the battery may keep the last one. */
  async #restoreNormal({ battery, batteryMode, batteryModeExternal }: EvccState): Promise<void> {
    if (!this.#hasSwitched || battery?.isControllable === false) return;
    if (isForced(batteryMode) || isForced(batteryModeExternal)) return;
    if (batteryMode !== 'normal') {
      await this.#api.send('POST', 'batterymode/normal');
      await this.#api.send('DELETE', 'batterymode');
    }
    this.#hasSwitched = false;
    this.#options.keep.drop([SWITCHED]);
  }

  async #send(mode: BatteryMode): Promise<string | undefined> {
    const before = this.#sent?.mode;
    if (!this.#hasSwitched) this.#options.keep.put(SWITCHED, '1');
    this.#hasSwitched = true;
    // The request may take effect although its answer is lost.
    this.#sent = { mode, atMs: performance.now() };
    // evcc answers a refusal with success and the mode that still holds.
    const answer = await this.#api.send('POST', `batterymode/${mode}`);
    if (answer !== MODE_NUMBERS[mode] && answer !== mode)
      return `evcc did not accept the battery mode "${mode}": check "batteryModes" in home.json`;
    if (mode !== before) this.#log(`evcc switches the battery to "${mode}"`);
    return undefined;
  }

  async #release(): Promise<undefined> {
    if (this.#sent === undefined) return;
    await this.#api.send('DELETE', 'batterymode');
    [this.#sent, this.#isReleasing] = [undefined, true];
    this.#log('evcc returns the battery to its normal mode');
  }

  /** The second step bridges the moment between a period's end and the next plan. */
  #findMode(): BatteryMode {
    const { steward, home } = this.#options;
    const nowMs = home.clock.now();
    const steps = steward.plan?.steps.slice(0, 2);
    const step = steps?.find(({ slot }) => nowMs < slot.startMs + slot.lengthMs);
    return step?.battery?.mode ?? 'normal';
  }

  #reportBattery(powerW: number, percent: number): void {
    const { battery, home, take } = this.#options;
    const [counted, atMs] = [this.#counted, home.clock.now()];
    const gapMs = atMs - counted.atMs;
    if (gapMs > 0 && gapMs / home.clock.rate <= MAX_GAP_MS)
      counted[powerW > 0 ? 'givenWh' : 'takenWh'] += (Math.abs(powerW) * gapMs) / HOUR_MS;
    counted.atMs = atMs;
    take('battery', {
      storedWh: BigInt(Math.round((Number(battery?.capacityWh) * percent) / 100)),
      takenWh: BigInt(Math.floor(counted.takenWh)),
      givenWh: BigInt(Math.floor(counted.givenWh)),
    });
  }

  /** Returns what the owner should know. */
  async #driveCar(state: EvccState): Promise<string | undefined> {
    const { car, home, take } = this.#options;
    if (car === undefined || !this.drives('car')) return undefined;
    const found = findChargingPoint(state, this.#seen);
    this.#troubles.set('evcc title', found && warnOfSharedTitle(state, found));
    if (found === undefined) {
      const { loadpoint, loadpointTitle: title } = this.#seen;
      throw new ProtocolError(
        'CONFIG',
        `there is no charging point ${title ? `"${title}"` : loadpoint} for a car, so the car ` +
          'gets no plan: connect again under Settings, evcc, or with busbar home connect evcc',
      );
    }
    const { point, loadpoint } = found;
    const warning =
      `the home does not know evcc's charging mode "${point.mode}", and plans as for "smart": ` +
      'update Busbar, or choose another mode in evcc';
    this.#troubles.set('evcc mode', hasUnknownMode(point) ? warning : undefined);
    const at = { car, point, vehicle: findVehicle(state, point) };
    const { clock } = home;
    const report = createCarReport(at, (ms) => Math.round((ms - clock.wallAt(0)) * clock.rate));
    if (report === undefined) return undefined;
    await this.#try('evcc settings', async () => this.#follow(found));
    take('car', report);
    if (point.connected !== true) return this.#noteDeadline(0);
    if (point.mode === 'off')
      return 'the car will not charge, because its charging point is switched off in evcc';
    if (point.planOverrun)
      return (
        'evcc expects the car to be ready ' +
        `${formatCount(Math.ceil(point.planOverrun / 60), 'minute')} late`
      );
    if (point.mode === 'now' || point.vehicleDetectionActive) return undefined;
    return this.#handOver(at, loadpoint);
  }

  /** Settings that have only a number get the title that evcc first shows under it. */
  #follow(found: ChargingPoint): undefined {
    const { loadpoint, title } = found;
    if (loadpoint !== this.#seen.loadpoint || title !== this.#seen.loadpointTitle) {
      this.#seen = { ...this.#seen, loadpoint, loadpointTitle: title };
      this.#log(`the car's charging point in evcc is "${title}", now number ${loadpoint}`);
    }
    if (this.#saved === this.#seen) return;
    saveChargingPoint(this.#options.dir, this.#saved, found);
    this.#saved = this.#seen;
  }

  /** Once for each stay and deadline, so that the owner can change or delete the plan. */
  async #handOver(at: CarAtPoint, loadpoint: number): Promise<string | undefined> {
    const { home, minuteAt } = this.#options;
    const { effectivePlanTime } = at.point;
    const wallMs = home.clock.wallAt(home.clock.now());
    if (wallMs < this.#deadlineMs) return undefined;
    if (effectivePlanTime != null) {
      // evcc deletes an expired plan in its next cycle.
      if (effectivePlanTime <= wallMs) return undefined;
      this.#log(`the car keeps the plan that evcc has for ${timeText(effectivePlanTime)}`);
      // A plan for next week that the owner deletes must not leave the car without one until then.
      return this.#noteDeadline(Math.min(effectivePlanTime, wallMs + DAY_MS));
    }
    if (isChargeUnknown(at))
      return 'the car has no charging plan, as its charge level is unknown: check it in evcc';
    const goal = findGoal(at, loadpoint);
    // This is asked again: at first, evcc may still show the charge level of the last stay.
    if (goal === undefined) return undefined;
    const readyMs = home.clock.wallAt(nextAt(at.car.toMinute, home.clock.now(), minuteAt));
    await this.#api.send('POST', `${goal.path}/${timeText(readyMs)}`);
    this.#log(`evcc will charge the car ${goal.text} by ${timeText(readyMs)}`);
    return this.#noteDeadline(readyMs);
  }

  #noteDeadline(wallMs: number): undefined {
    if (wallMs !== this.#deadlineMs) this.#options.keep.put(HANDED_OVER, String(wallMs));
    this.#deadlineMs = wallMs;
  }

  #log(text: string): void {
    this.#options.events.tell('news', 'devices', text);
  }
}
