// The two regions of the demo and their tie: homes, tariffs, terms and the pace of the market.
import { ProtocolError } from '../../../../core/src/errors.js';
import type { Mechanism } from '../../../../core/src/markets.js';
import { takesTies } from '../../../../state/src/ties/ends.js';
import { REGION_NAMES } from '../../network/former.js';
import { mechanismOf, periodMsOf } from '../../network/genesis.js';
import { type Area, GENERATED_DAYS_BEFORE, generateProfiles } from '../generate.js';
import { type Profiles, resample, selectPeriods } from '../profiles.js';

export interface ScenarioOptions {
  readonly market?: string | undefined;
  /** Of each region. */
  readonly homes?: number | undefined;
  readonly seed: number;
  /** Absent: the homes forecast, and need earlier days. */
  readonly forecastError?: number | undefined;
  readonly from: number;
  readonly periods?: number | undefined;
}

export interface Region {
  readonly name: string;
  /** Decimal currency per kWh. */
  readonly retail: string;
  readonly feedIn: string;
  readonly profiles: Profiles;
}

export type Pair<T> = readonly [village: T, town: T];

export const mapPair = <T, U>([a, b]: Pair<T>, map: (one: T, side: 0 | 1) => U): Pair<U> => [
  map(a, 0),
  map(b, 1),
];

export interface TieTerms {
  readonly name: string;
  /** In each direction. */
  readonly capacityW: number;
  /** Decimal currency, the fee per kWh. */
  readonly fee: string;
  readonly limit: string;
}

interface Pace {
  readonly offsets?: Readonly<Record<string, number>>;
  /** Chain ms of the shortest step that needs an answer, be it of the market or of the tie. */
  readonly phaseMs: number;
}

export interface Scenario extends Pace {
  readonly mechanism: Mechanism;
  readonly regions: Pair<Region>;
  readonly tie: TieTerms;
}

const DEFAULT_HOMES = 10;
const VILLAGE: Area = { letter: 'V', pvShare: 0.8, businessW: 0 };
const TOWN: Area = { letter: 'T', pvShare: 0.2, businessW: 2000 };
/** Less than the village has left and the town lacks at noon, and more than early and late. */
const CAPACITY_W_PER_HOME = 1000;
/** Currency; more than a day of the full tie costs. */
const LIMIT_PER_HOME = 10;

/**
 * Offer, lock and acceptance each need a final block between local clearing and delivery, so the
 * markets clear earlier than in the demo of one region.
 */
const PACES: { readonly [M in Mechanism]?: Pace } = {
  call: { offsets: { close: 180_000, clear: 420_000 }, phaseMs: 160_000 },
  uniform: { offsets: { clear: 300_000 }, phaseMs: 200_000 },
  continuous: { offsets: { gate: -540_000 }, phaseMs: 180_000 },
  'two-round': { offsets: { round1: 300_000, round2: 480_000 }, phaseMs: 140_000 },
  neighbourhood: { phaseMs: 30_000 },
  bilateral: { phaseMs: 300_000 },
  reputation: { phaseMs: 120_000 },
};

/** Throws USAGE, WRONG_MECHANISM. */
export function createScenario(options: ScenarioOptions): Scenario {
  const { seed, homes = DEFAULT_HOMES } = options;
  const mechanism = mechanismOf(options.market);
  const pace = PACES[mechanism];
  if (!takesTies({ mechanism }) || pace === undefined)
    throw new ProtocolError(
      'WRONG_MECHANISM',
      `--market ${mechanism} cannot be used with --regions 2, because ties need a market with ` +
        `bids: choose one of ${Object.keys(PACES).join(', ')}`,
    );
  const periodMs = periodMsOf(mechanism);
  const daysBefore = options.forecastError === undefined ? GENERATED_DAYS_BEFORE : 0;
  const generate = (area: Area): Profiles => {
    const day = resample(generateProfiles({ seed, homes, days: 1, daysBefore, area }), periodMs);
    return selectPeriods(day, options, periodMs);
  };
  const [village, town] = REGION_NAMES;
  return {
    ...pace,
    mechanism,
    regions: [
      { name: village, retail: '0.30', feedIn: '0.08', profiles: generate(VILLAGE) },
      { name: town, retail: '0.32', feedIn: '0.07', profiles: generate(TOWN) },
    ],
    // The fee covers the difference between the tariffs (decision 0050).
    tie: {
      name: 'valley',
      capacityW: homes * CAPACITY_W_PER_HOME,
      fee: '0.02',
      limit: String(homes * LIMIT_PER_HOME),
    },
  };
}
