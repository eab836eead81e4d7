// Looks after a home's devices: hears what they did, plans again from there, and says what
// each is to do now. The agent asks it what they add to a forecast. As the agent it has no disk,
// clock or network: `busbar home` (home/src/devices) and `busbar demo` run the same one.
import { largest, least, sumOf } from '../../../../core/src/amount.js';
import { FLEXIBILITY_PAUSE_MS } from '../../../../core/src/limits.js';
import { DAY_MS } from '../../../../core/src/time.js';
import type { Bid } from '../bid.js';
import type { AgentEvent } from '../events.js';
import type { Guess } from '../forecast.js';
import { sellsAsGreen } from '../green.js';
import type { Devices, Sight } from '../home.js';
import type { Keep } from '../keep.js';
import { type Counted, netOf } from '../past.js';
import { type Battery, storedOf } from './battery.js';
import type { Stay } from './car.js';
import { Gains } from './gains.js';
import { Heard, type Report } from './heard.js';
import { findMarketAt, Horizon, periodsBidFor, promisedFrom, type Span } from './horizon.js';
import { DEVICE_NAMES, type DeviceName, type LoadName } from './names.js';
import {
  type DevicePlan,
  following,
  type Generator,
  meterWhOf,
  type Planning,
  planDevices,
  planMeterWh,
} from './plan.js';
import { findSaleObstacle, type SaleObstacle } from './sales.js';
import { energyOf, within } from './slot.js';
import { type Car, isWithinHours, type MinuteAt, type Moment, nextAt, stayOf } from './stay.js';
import { type Target, Targets, targetOf } from './targets.js';

export interface Equipment {
  readonly battery?: Battery | undefined;
  readonly car?: Car | undefined;
  readonly appliance?: Car | undefined;
  readonly heatPump?: Car | undefined;
  readonly generator?: Generator | undefined;
}

export interface StewardOptions extends Equipment {
  readonly keep: Keep;
  readonly minuteAt: MinuteAt;
  /** The owner has not allowed bids for what the devices would do at a better price. */
  readonly withholdsFlexibility?: boolean;
}

export interface Device {
  readonly name: DeviceName;
  readonly mostW: bigint;
  readonly heard: Heard;
  readonly targets: Targets;
}

/** Devices may report every second: a plan follows them so often in a period. */
const PLANS_PER_PERIOD = 5;
/** Targets are kept until their periods are judged. */
const KEPT_PERIODS = 3;
/** Within such a part of its capacity from an end, a battery may refuse. */
const NEARLY = 20n;
/** An appliance that has used such a part of its energy has begun: standby takes less. */
const BEGUN = 50n;

export class Steward implements Devices {
  readonly devices: readonly Device[];
  readonly #options: StewardOptions;
  readonly #gains: Gains;
  readonly #horizon = new Horizon();
  #saleObstacle: SaleObstacle | undefined;
  #plan: (DevicePlan & Planning) | undefined;
  /** All that the plan was made from, in short. */
  #madeOf = '';
  #house: { readonly inputs: readonly unknown[]; readonly past: readonly Counted[] } | undefined;
  #periodMs: number | undefined;
  #nowMs = 0;

  constructor(options: StewardOptions) {
    const { keep, heatPump, minuteAt } = options;
    this.#options = options;
    this.#gains = new Gains(keep);
    this.devices = DEVICE_NAMES.flatMap((name) => {
      const own = options[name];
      if (own === undefined) return [];
      const findRenewalMs =
        name === 'heatPump' && heatPump !== undefined
          ? (afterMs: number): number => nextAt(heatPump.toMinute, afterMs, minuteAt)
          : undefined;
      const heard = new Heard({ ...own, name, keep, findRenewalMs });
      return [{ name, mostW: own.mostW, heard, targets: new Targets() }];
    });
  }

  get equipment(): Equipment {
    return this.#options;
  }

  /** From now on; undefined: no device is heard. */
  get plan(): (DevicePlan & Planning) | undefined {
    return this.#plan;
  }

  get saleObstacle(): SaleObstacle | undefined {
    return this.#saleObstacle;
  }

  /** undefined: there is none, and the device does as it does by itself. */
  target(name: DeviceName, nowMs: number): Target | undefined {
    const [step, device] = [this.#plan?.steps[0], this.#device(name)];
    const target = step && device && targetOf(step, name, device.mostW);
    return target && nowMs < target.toMs ? target : undefined;
  }

  hear(name: DeviceName, report: Report): void {
    const { heatPump, minuteAt } = this.#options;
    const isPlugged =
      name === 'heatPump' && heatPump !== undefined
        ? isWithinHours(heatPump, minuteAt(report.atMs))
        : report.isPlugged;
    this.#device(name)?.heard.take({ ...report, isPlugged }, this.#periodMs);
  }

  /** What the agent tells: it learns from it what the market pays. */
  note(event: AgentEvent): void {
    this.#gains.note(event);
  }

  house(past: readonly Counted[], periodMs: number): readonly Counted[] {
    // One plan asks for some thirty forecasts, all from the same past.
    const reports = this.devices.flatMap(({ heard }) => [heard.last, heard.standing(this.#nowMs)]);
    const inputs = [past, periodMs, ...reports];
    if (this.#house === undefined || this.#house.inputs.some((one, i) => one !== inputs[i]))
      this.#house = { inputs, past: this.#subtractDevices(past, periodMs) };
    return this.#house.past;
  }

  #subtractDevices(past: readonly Counted[], periodMs: number): readonly Counted[] {
    return past.flatMap((counted) => {
      const movedWh = this.#movedIn(counted.startMs, periodMs);
      if (movedWh === undefined) return [];
      if (movedWh === 0n) return [counted];
      const overWh = netOf(counted) + Number(movedWh);
      const { startMs } = counted;
      return [{ startMs, importWh: Math.max(0, -overWh), exportWh: Math.max(0, overWh) }];
    });
  }

  atMeter(guess: Guess, startMs: number, periodMs: number): Guess {
    const step = this.#plan?.steps.find(({ slot }) => slot.startMs === startMs);
    const { battery, generator } = this.#options;
    const isPast = startMs + periodMs <= this.#nowMs;
    // A battery without targets holds the meter at 0 while it can, and nobody knows for how long.
    if (this.#isBatterySilent && !isPast) return { low: 0, likely: 0, high: 0 };
    const others = DEVICE_NAMES.filter((name) => name !== 'battery');
    const plannedWh = sumOf(others.map((name) => step?.[name]?.wh ?? 0n));
    const fixedWh = isPast ? (this.#movedIn(startMs, periodMs) ?? 0n) : plannedWh;
    // A generator that runs follows the meter, as far as its power allows.
    const adjustGenerator = (restWh: bigint): bigint => {
      const wh = step?.generator?.wh ?? 0n;
      if (step === undefined || generator === undefined || wh === 0n || isPast) return 0n;
      const offWh = meterWhOf(step) - (step.battery?.wh ?? 0n) - restWh;
      return within(wh + offWh, { leastWh: -energyOf(generator.mostW, periodMs), mostWh: 0n }) - wh;
    };
    // What a battery trades with the pool needs no bid, and a contract would make that final.
    const why = step?.battery?.why;
    const isPooled =
      why === 'neighbours' || (why === 'cheap' && step?.slot.beyondPool !== undefined);
    const batteryStep =
      step?.battery && isPooled
        ? { ...step.battery, hold: { leastWh: 0n, mostWh: 0n } }
        : step?.battery;
    const withDevices = (overWh: number): number => {
      const unheldWh = fixedWh - BigInt(Math.round(overWh));
      const restWh = unheldWh + adjustGenerator(unheldWh);
      const at = { restWh, ms: periodMs };
      return -Number(restWh + (battery && batteryStep ? following(battery, batteryStep, at) : 0n));
    };
    const { low, likely, middle = likely, high } = guess;
    return {
      ...{ low: withDevices(low), likely: withDevices(likely) },
      ...{ middle: withDevices(middle), high: withDevices(high) },
    };
  }

  findFlexibleWh(
    startMs: number,
    { side, price }: Pick<Bid, 'side' | 'price'>,
    house: Guess,
  ): bigint {
    if (this.#options.withholdsFlexibility === true) return 0n;
    const plan = this.#plan;
    // Modes and a charger's own schedule cannot deliver the part of a bid that is traded.
    if (plan?.battery?.modes !== undefined || plan?.stay?.charger !== undefined) return 0n;
    const index = plan?.slots.findIndex((slot) => slot.startMs === startMs) ?? -1;
    const step = plan?.steps[index];
    if (plan === undefined || step === undefined || this.#isBatterySilent) return 0n;
    // Plans go on from a device's reports, but neighbours must not rely on one that fails.
    if (this.devices.some(({ targets }) => startMs - targets.astrayMs <= FLEXIBILITY_PAUSE_MS))
      return 0n;
    // A battery does not bid for what it can trade through the pool: a contract's price leaves too
    // little margin for a wrong forecast.
    const isBatteryFixed = side === 'sell' ? this.#isSelling : step.slot.beyondPool !== undefined;
    const battery = isBatteryFixed ? undefined : plan.battery;
    if (!battery && !plan.generator && !plan.stay && !plan.heatPump) return 0n;
    const { buy, sell } = step.slot;
    const prices =
      side === 'sell'
        ? { buy: largest(buy, price), sell: price }
        : { buy: price, sell: least(sell, price) };
    const slots = plan.slots.with(index, {
      ...step.slot,
      ...prices,
      beyondPool: undefined,
      isForSale: side === 'sell',
    });
    // A battery offers only what the home could spare on a bad day.
    const isCautious = battery !== undefined && step.slot.beyondPool !== undefined;
    // An appliance cannot run on a part of its bid, so it stays where it was planned.
    const withFixedLoads = slots.map((slot, i) => ({
      ...slot,
      houseWh:
        slot.houseWh +
        (isCautious && i > index ? (slot.marginWh ?? 0n) : 0n) +
        (plan.steps[i]?.appliance?.wh ?? 0n) +
        (battery ? 0n : (plan.steps[i]?.battery?.wh ?? 0n)),
    }));
    const meterWh = planMeterWh(
      { ...plan, battery, slots: withFixedLoads, appliance: undefined },
      index,
    );
    const plannedWh = meterWhOf(step);
    // Only what crosses the meter in the bid's direction can be traded.
    const moreWh =
      side === 'sell' ? least(plannedWh, 0n) - meterWh : meterWh - largest(plannedWh, 0n);
    // Without a battery, the devices keep back what it takes to make up for the house's error.
    const errorWh = side === 'sell' ? house.likely - house.low : house.high - house.likely;
    return largest(0n, moreWh - (plan.battery === undefined ? BigInt(Math.ceil(errorWh)) : 0n));
  }

  /** The battery's spare energy goes to neighbours without bids. */
  get #isSelling(): boolean {
    return this.#options.battery?.sellsToNeighbours === true && this.#saleObstacle === undefined;
  }

  get #isBatterySilent(): boolean {
    const battery = this.#device('battery');
    return battery !== undefined && battery.heard.standing(this.#nowMs) === undefined;
  }

  turn(sight: Sight, nowMs: number): void {
    const periodMs = Number(sight.market.periodMs);
    const startMs = Math.floor(nowMs / periodMs) * periodMs;
    [this.#periodMs, this.#nowMs] = [periodMs, nowMs];
    const standings = this.devices.map(({ heard }) => heard.standing(nowMs));
    const newest = sight.home.past.of(periodMs).at(-1);
    const partMs = Math.ceil(periodMs / PLANS_PER_PERIOD);
    const { battery } = this.#options;
    if (battery?.sellsToNeighbours === true)
      this.#saleObstacle = findSaleObstacle(
        battery,
        findMarketAt(sight, startMs),
        sight.home.terms(),
      );
    const madeOf = [
      sight.home.pool?.revision,
      ...[startMs, newest?.startMs, this.#isReleased(sight)],
      this.#device('car')?.heard.last?.charger?.runs?.map(({ toMs }) => toMs),
      ...standings.map((one) => one && `${Math.floor(one.atMs / partMs)} ${one.isPlugged}`),
      ...[...promisedFrom(sight, startMs)].map(([at, one]) => [at, one.leastWh, one.mostWh]),
    ].join();
    if (madeOf === this.#madeOf) return;
    if (newest !== undefined) this.#judge(newest, periodMs);
    // It begins where the devices were heard; a rest of seconds would be all rounding.
    const heardMs = Math.max(startMs, ...standings.map((one) => one?.atMs ?? startMs));
    const fromMs = Math.min(heardMs, startMs + periodMs - partMs);
    const isHeard = standings.some((one) => one !== undefined);
    this.#plan = isHeard ? this.#planFrom(sight, fromMs) : undefined;
    this.#madeOf = madeOf;
    for (const { name, targets } of this.devices) {
      const target = this.target(name, nowMs);
      if (target !== undefined) targets.give(target, startMs - KEPT_PERIODS * periodMs);
    }
  }

  #planFrom(sight: Sight, fromMs: number): DevicePlan & Planning {
    const { battery, minuteAt } = this.#options;
    const periodMs = Number(sight.market.periodMs);
    const startMs = fromMs - (fromMs % periodMs);
    const bidUntilMs = startMs + (1 + periodsBidFor(sight)) * periodMs;
    const moment: Moment = { nowMs: fromMs, bidUntilMs, minuteAt };
    const stay = this.#findStay('car', moment);
    const appliance = this.#findStay('appliance', moment);
    const heatPump = this.#findStay('heatPump', moment);
    const heardGenerator = this.#at('generator', fromMs) && this.#options.generator;
    const isForHouseOnly = sellsAsGreen(sight.home.account());
    const generator = heardGenerator && { isForHouseOnly, ...heardGenerator };
    let gainAt: Span['gainAt'] | undefined;
    const slots = this.#horizon.slots(sight, {
      fromMs,
      toMs: Math.max(startMs + DAY_MS, ...[stay, appliance, heatPump].map((one) => one?.toMs ?? 0)),
      sellsUpTo: generator?.cost,
      isSelling: this.#isSelling,
      gainAt: (atMs) => {
        gainAt ??= this.#gains.expected(sight.home.past.of(periodMs), fromMs);
        return gainAt(atMs);
      },
    });
    const storedWh = this.#at('battery', fromMs)?.storedWh;
    const modes = this.#isReleased(sight) ? (['normal'] as const) : battery?.modes;
    const held = battery && storedWh !== undefined ? { ...battery, modes, storedWh } : undefined;
    const planning: Planning = { slots, battery: held, stay, appliance, heatPump, generator };
    return { ...planDevices(planning), ...planning };
  }

  /** A paused home leaves a battery with modes to itself. */
  #isReleased({ home }: Sight): boolean {
    return this.#options.battery?.modes !== undefined && home.terms().paused;
  }

  #findStay(name: LoadName, moment: Moment): Stay | undefined {
    const [load, told] = [this.#options[name], this.#at(name, moment.nowMs)];
    if (load === undefined || told === undefined) return undefined;
    const stay = stayOf(load, told, moment);
    const isRunning = load.needsWh - stay.needsWh > load.needsWh / BEGUN;
    return { isRunning, charger: told.charger, ...stay };
  }

  /** How a device stands at a moment, if it did as it was told since it was heard. */
  #at(name: DeviceName, atMs: number): Report | undefined {
    const device = this.#device(name);
    const told = device?.heard.standing(this.#nowMs);
    if (device === undefined || told === undefined) return undefined;
    const { battery } = this.#options;
    const wh = device.targets.askedWh(told.atMs, atMs);
    if (name !== 'battery' || battery === undefined)
      return { ...told, needsWh: largest(0n, (told.needsWh ?? 0n) - wh) };
    const storedWh = (told.storedWh ?? 0n) + storedOf(battery, wh);
    return { ...told, storedWh: within(storedWh, { leastWh: 0n, mostWh: battery.capacityWh }) };
  }

  #judge(counted: Counted, periodMs: number): void {
    const { startMs } = counted;
    const { capacityWh = 0n, reserveWh = 0n } = this.#options.battery ?? {};
    for (const { name, heard, targets } of this.devices) {
      // An appliance's power follows its programme, not its target.
      if (name === 'appliance') continue;
      const told = heard.standing(this.#nowMs);
      const movedWh = heard.movedIn(startMs, periodMs, this.#nowMs);
      if (told === undefined || movedWh === undefined || told.charger !== undefined) continue;
      const { storedWh, isPlugged, needsWh } = told;
      const nearWh = capacityWh / NEARLY;
      targets.judge({
        ...{ startMs, periodMs, movedWh, meterWh: -BigInt(netOf(counted)) },
        cannotTake:
          storedWh === undefined ? !isPlugged || needsWh === 0n : storedWh >= capacityWh - nearWh,
        cannotGive: storedWh !== undefined && storedWh <= reserveWh + nearWh,
      });
    }
  }

  #movedIn(startMs: number, periodMs: number): bigint | undefined {
    let sum = 0n;
    for (const { heard } of this.devices) {
      const wh = heard.movedIn(startMs, periodMs, this.#nowMs);
      if (wh === undefined) return undefined;
      sum += wh;
    }
    return sum;
  }

  #device(name: DeviceName): Device | undefined {
    return this.devices.find((one) => one.name === name);
  }
}
