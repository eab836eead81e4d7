// The devices and their plan for people and programs: decimals as people write them, times of the
// wall clock, reasons in words.
import { magnitude, sumOf } from '../../../core/src/amount.js';
import { printFixed, printMinimal } from '../../../core/src/decimal.js';
import type { BatteryMode } from '../../../client/src/agent/devices/battery.js';
import type { Report } from '../../../client/src/agent/devices/heard.js';
import {
  type DeviceName,
  labelDevice,
  type LoadName,
} from '../../../client/src/agent/devices/names.js';
import { findStay, meterWhOf, type Step } from '../../../client/src/agent/devices/plan.js';
import type { SaleObstacle } from '../../../client/src/agent/devices/sales.js';
import type { MinuteAt } from '../../../client/src/agent/devices/stay.js';
import type { Device, Equipment, Steward } from '../../../client/src/agent/devices/steward.js';
import {
  batteryWords,
  CAR_WORDS,
  GENERATOR_WORDS,
  LOAD_WORDS,
} from '../../../client/src/agent/devices/words.js';
import type { HomeChain } from '../../../client/src/agent/homeChain.js';
import { timeText } from '../../../client/src/events.js';

export interface Showing extends Equipment {
  readonly steward: Steward;
  readonly home: HomeChain;
  readonly minuteAt: MinuteAt;
}

/** Energies are kWh, and below 0 they leave the battery, or the home. */
export interface PlannedPeriod {
  /** UTC, and by the household's clock. */
  readonly start: string;
  readonly at: string;
  /** What the house needs without its devices, and what the meter will count with them. */
  readonly house: string;
  readonly meter: string;
  /** What a kWh is expected to cost, and to bring. */
  readonly buy: string;
  readonly sell: string;
  /** `percent`: how full it is at the start. `mode`: only of a battery that evcc controls. */
  readonly battery: (Doing & { readonly percent: number; readonly mode?: BatteryMode }) | null;
  readonly car: Doing | null;
  readonly heatPump: Doing | null;
  readonly appliance: Doing | null;
  readonly generator: Doing | null;
}

interface Doing {
  readonly energy: string;
  /** One word for programs, and what it means. */
  readonly reason: string;
  readonly why: string;
}

export interface DeviceStatus {
  readonly device: DeviceName;
  /** How it stands and what it does. */
  readonly text: string;
  /** UTC; null: never. */
  readonly heardAt: string | null;
  readonly isSilent: boolean;
  readonly isFollowing: boolean;
}

const kWh = (wh: bigint): string => printMinimal(wh, 3);

const clockOf =
  ({ minuteAt }: Showing) =>
  (ms: number): string =>
    [Math.floor(minuteAt(ms) / 60), minuteAt(ms) % 60]
      .map((part) => String(part).padStart(2, '0'))
      .join(':');

/** Formats a planned time as a UTC timestamp. An accelerated chain plans by its own days. */
const formatUtc = ({ home: { clock } }: Showing, chainMs: number): string =>
  timeText(clock.rate === 1 ? clock.wallAt(chainMs) : chainMs);

const percentOf = ({ battery }: Showing, storedWh: bigint): number =>
  Math.round((100 * Number(storedWh)) / Number(battery?.capacityWh));

const describeStep = <Reason extends string>(
  step: { readonly wh: bigint; readonly why: Reason } | undefined,
  words: Readonly<Record<Reason, string>>,
): Doing | null =>
  step === undefined ? null : { energy: kWh(step.wh), reason: step.why, why: words[step.why] };

export function periodOf(showing: Showing, step: Step): PlannedPeriod {
  const { slot, battery } = step;
  const { clock, chain } = showing.home;
  return {
    start: timeText(clock.wallAt(slot.startMs)),
    at: clockOf(showing)(slot.startMs),
    house: kWh(slot.houseWh),
    meter: kWh(meterWhOf(step)),
    buy: printFixed(slot.buy, chain.priceDecimals),
    sell: printFixed(slot.sell, chain.priceDecimals),
    battery:
      battery === undefined
        ? null
        : {
            ...{ energy: kWh(battery.wh), percent: percentOf(showing, battery.storedWh) },
            ...{ reason: battery.why, why: batteryWords(battery, clockOf(showing)) },
            ...(battery.mode && { mode: battery.mode }),
          },
    car: describeStep(step.car, CAR_WORDS),
    heatPump: describeStep(step.heatPump, LOAD_WORDS),
    appliance: describeStep(step.appliance, LOAD_WORDS),
    generator: describeStep(step.generator, GENERATOR_WORDS),
  };
}

/** What a device does now; undefined: it is not in the plan. */
export function doingOf(showing: Showing, name: DeviceName): Doing | undefined {
  const step = showing.steward.plan?.steps[0];
  return (step && periodOf(showing, step)[name]) ?? undefined;
}

/** Describes what a device does now for the log, whose times are in UTC. */
export function describeForLog(showing: Showing, name: DeviceName): string | undefined {
  const battery = showing.steward.plan?.steps[0]?.battery;
  if (name !== 'battery' || battery === undefined) return doingOf(showing, name)?.why;
  return batteryWords(battery, (chainMs: number): string => formatUtc(showing, chainMs));
}

function describeState(showing: Showing, name: DeviceName, told: Report): string {
  const needs = `needs ${kWh(told.needsWh ?? 0n)} kWh`;
  switch (name) {
    case 'battery':
      return `${percentOf(showing, told.storedWh ?? 0n)} % full`;
    case 'car':
      return told.isPlugged ? `plugged in, ${needs}` : 'unplugged';
    case 'heatPump':
      return told.isPlugged ? needs : 'outside its hours';
    case 'appliance':
      return told.isPlugged ? `loaded, ${needs}` : 'not loaded';
    case 'generator':
      return 'available';
  }
}

export function statusOf(showing: Showing, { name, heard, targets }: Device): DeviceStatus {
  const { clock } = showing.home;
  const { last } = heard;
  const told = heard.standing(clock.now());
  const doing = told?.isPlugged === false ? undefined : doingOf(showing, name);
  const silence = last === undefined ? 'no report received yet' : 'silent';
  return {
    device: name,
    text:
      told === undefined
        ? silence
        : [describeState(showing, name, told), ...(doing ? [doing.why] : [])].join('; '),
    heardAt: last === undefined ? null : timeText(clock.wallAt(last.atMs)),
    isSilent: told === undefined,
    isFollowing: told !== undefined && targets.astray === undefined,
  };
}

const deedOf = (wh: bigint, [take, give]: readonly [string, string]): string =>
  `${wh < 0n ? give : take} ${kWh(magnitude(wh))} kWh`;

/** undefined: it follows. */
export function whyAstray({ name, targets: { astray } }: Device): string | undefined {
  if (astray === undefined) return undefined;
  return (
    `the ${labelDevice(name)} does not follow its power targets: in the last period it was ` +
    `asked to ${deedOf(astray.askedWh, ['take', 'give'])} but ` +
    `${deedOf(astray.movedWh, ['took', 'gave'])}. Check the program that controls it, because ` +
    'trades that rely on it may fail'
  );
}

const SALE_OBSTACLES: Readonly<Record<Exclude<SaleObstacle, 'paused'>, string>> = {
  modes:
    'evcc cannot make a battery export at a set power. Remove "batteryModes" from home.json and ' +
    'control the battery by power targets',
  market:
    'this market shares no energy without a contract. Ask the operator to turn on its parameter ' +
    '"residualSharing"',
  limit:
    "your lowest selling price is above the market's sharing price. Lower it with " +
    '"busbar home terms"',
};

/** undefined: the battery sells to neighbours, or its owner does not want it to. */
export function explainSaleObstacle({ steward: { saleObstacle } }: Showing): string | undefined {
  if (saleObstacle === undefined || saleObstacle === 'paused') return undefined;
  const why = SALE_OBSTACLES[saleObstacle];
  return `the battery cannot sell to neighbours, because ${why}, or remove "sellToNeighbours"`;
}

/** undefined: it will be ready. */
export function whyShort(showing: Showing, name: LoadName): string | undefined {
  const { plan } = showing.steward;
  const stay = plan && findStay(plan, name);
  // A charger with its own schedule reports a delay itself.
  if (plan === undefined || stay === undefined || stay.charger !== undefined) return undefined;
  const shortWh = stay.needsWh - sumOf(plan.steps.map((step) => step[name]?.wh ?? 0n));
  if (shortWh === 0n) return undefined;
  const limit = name === 'car' ? 'its charger' : 'its power';
  return (
    `the ${labelDevice(name)} will be ${kWh(shortWh)} kWh short at ` +
    `${formatUtc(showing, stay.toMs)}: ${limit} or the home's grid connection cannot deliver ` +
    'enough by then'
  );
}
