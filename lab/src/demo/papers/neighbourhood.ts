// Paper 003: the five users of its figure 2 are each other's auctioneers on a summer evening, and a
// power flow shows what their trades do to the feeder.
import { largest } from '../../../../core/src/amount.js';
import { formatCount } from '../../../../core/src/plural.js';
import { HOUR_MS } from '../../../../core/src/time.js';
import type { Described } from '../../../../home/src/devices/equipment.js';
import { timeOfDay } from '../../../../operator/src/chainTime.js';
import { CHARGER_KW } from '../../cosim/day.js';
import { STREET_FILE, streetOf } from '../../cosim/street.js';
import { periodMsOf } from '../../network/genesis.js';
import { openSweep } from '../../powerFlow/sweep/engine.js';
import { type Figure, GRID, NEIGHBOURS } from '../../results/figure.js';
import { GENERATED_DAYS_BEFORE, GENERATED_START_MS, generateProfiles } from '../generate.js';
import { simulateGridAlone } from '../gridAlone.js';
import { listNetWh } from '../peaks.js';
import {
  cutProfiles,
  type Flows,
  type HomeProfile,
  PROFILE_MS,
  type Profiles,
  resample,
} from '../profiles.js';
import type { Evidence, Paper, Telling } from './paper.js';
import { sumField, sumValue } from './receipts.js';
import type { Scene } from './story.js';
import { createWords } from './words.js';

const USERS = ['N1', 'N2', 'N3', 'N4', 'N5'];
const PERIOD_MS = periodMsOf('neighbourhood');
/** The paper's street trades most between 17:00 and 20:00. The days before it are history. */
const START_MS = Date.UTC(2026, 5, 21 + GENERATED_DAYS_BEFORE, 19, 30);
const PERIODS = 4;
/** As in figure 2, N1 has energy to sell, and N3 and N5 need some. */
const GENERATOR: Described = { generator: { mostKw: 10, costPerKwh: '0.5' } };
const DRIVERS = ['N3', 'N5'];
const CHARGING_HOURS = { from: 19, to: 23 };

/** As in the paper, a car is a fixed load: it charges at the same time every evening. */
function addCar(home: HomeProfile): HomeProfile {
  const carWh = home.loadWh.map((_, i) => {
    const hour = new Date(GENERATED_START_MS + i * PROFILE_MS).getUTCHours();
    const isCharging = hour >= CHARGING_HOURS.from && hour < CHARGING_HOURS.to;
    return isCharging ? BigInt((1000 * CHARGER_KW * PROFILE_MS) / HOUR_MS) : 0n;
  });
  const add = (values: readonly bigint[]): readonly bigint[] =>
    values.map((wh, i) => wh + (carWh[i] ?? 0n));
  const netWh = add(listNetWh(home));
  return {
    ...home,
    loadWh: add(home.loadWh),
    importWh: netWh.map((wh) => largest(0n, wh)),
    exportWh: netWh.map((wh) => largest(0n, -wh)),
  };
}

function createProfiles(seed: number): Profiles {
  const area = { letter: 'N', pvShare: 1, businessW: 0 };
  const all = generateProfiles({
    seed,
    homes: USERS.length,
    days: GENERATED_DAYS_BEFORE + 1,
    area,
  });
  const homes = all.homes.map((home, i): HomeProfile => {
    const name = USERS[i] ?? home.name;
    const devices = i === 0 ? GENERATOR : undefined;
    return { ...(DRIVERS.includes(name) ? addCar(home) : home), name, devices };
  });
  const days = resample({ ...all, source: `paper 003, seed ${seed}`, homes }, PERIOD_MS);
  const from = (START_MS - GENERATED_START_MS) / PERIOD_MS;
  return cutProfiles(days, { from, periods: PERIODS, periodMs: PERIOD_MS });
}

function tellAuctions({ summary }: Evidence): Scene {
  const { auctioneers = [] } = summary;
  const isUnanimous = auctioneers.every(({ differed }) => differed === 0);
  const agreeing = auctioneers.filter(({ agreed }) => agreed > 0 && isUnanimous);
  const results = agreeing.reduce((sum, { agreed }) => sum + agreed, 0);
  return {
    name: 'Auctions',
    // One auctioneer alone would be a central auction.
    shown: {
      auctioneersAgreeing: agreeing.length > 1 ? agreeing.length : 0,
      resultsAgreed: results,
    },
    describe() {
      const { energy } = createWords(summary);
      const matched = agreeing.map(({ node, matchedWh }) => `${node} matched ${energy(matchedWh)}`);
      return (
        `Each home passed the bids that it could not match to its neighbour: ` +
        `${matched.join(', ')}. ` +
        `Their ${results} published results agreed with the chain's own.`
      );
    },
  };
}

function tellEscrow({ receipts, sales, summary }: Evidence): Scene {
  const paid = receipts
    .listEvents('entry')
    .filter((entry) => entry.getText('type') === 'energy' && entry.getAmount('locked') < 0n);
  return {
    name: 'Escrow',
    shown: { escrowPayments: paid.length },
    describe() {
      const { money } = createWords(summary);
      return (
        `${formatCount(sales.length, 'contract')} were worth ${money(sumValue(sales))}. ` +
        `The buyers' ` +
        `locked money paid ${money(-sumField(paid, 'locked'))} for the energy that the ` +
        `meters confirmed.`
      );
    },
  };
}

const MIN_CHANGE_VOLTS = 0.1;

/** One entry for each period. */
interface FeederState {
  readonly sourceKw: number[];
  /** At each home. */
  readonly volts: (readonly number[])[];
}

async function solveFeeder(homes: readonly Flows[], seed: number): Promise<FeederState> {
  const feeder = openSweep(
    { path: STREET_FILE, text: streetOf(seed, homes.length, 'demo') },
    'wide',
  );
  const none = homes.map(() => 0);
  const demands = Array.from({ length: PERIODS }, (_, period) => ({
    fromMinute: 0,
    minutes: (60 * PERIOD_MS) / HOUR_MS,
    loadKw: none,
    loadKvar: none,
    deviceKw: homes.map((home) => (Number(listNetWh(home)[period]) * HOUR_MS) / PERIOD_MS / 1000),
  }));
  const state: FeederState = { sourceKw: [], volts: [] };
  await feeder.solve(demands, ({ sourceKw, lowVolts }) => {
    state.sourceKw.push(sourceKw);
    state.volts.push([...lowVolts]);
  });
  await feeder.close();
  return state;
}

async function tell(evidence: Evidence, seed: number): Promise<Telling> {
  const { homes, market } = evidence.community;
  const traded = await solveFeeder(homes.metered.homes, seed);
  const alone = await solveFeeder(simulateGridAlone(homes, market), seed);
  const findPeakKw = ({ sourceKw }: FeederState): number => Math.max(...sourceKw);
  const describe = (state: FeederState): string => {
    const [low, high] = [Math.min(...state.volts.flat()), Math.max(...state.volts.flat())];
    return `${findPeakKw(state).toFixed(1)} kW at ${low.toFixed(1)} to ${high.toFixed(1)} V`;
  };
  const changes = USERS.map((_, home) =>
    traded.volts.map((volts, i) => (volts[home] ?? 0) - (alone.volts[i]?.[home] ?? 0)),
  );
  const feeder: Scene = {
    name: 'Feeder',
    shown: {
      peakLoweredWatts: Math.max(0, Math.round(1000 * (findPeakKw(alone) - findPeakKw(traded)))),
      voltagesChanged: changes.flat().filter((volts) => Math.abs(volts) >= MIN_CHANGE_VOLTS).length,
    },
    describe: () =>
      "N1's generator supplied its neighbours and their cars. The street drew up to " +
      `${describe(traded)} with trade, and ${describe(alone)} without.`,
  };
  const label = (index: number): string => timeOfDay(START_MS + index * PERIOD_MS);
  const power: Figure = {
    title: 'Power from the transformer',
    unit: 'kW',
    label,
    series: [
      { name: 'Without trade', colour: GRID, kind: 'bars', values: alone.sourceKw },
      { name: 'With trade', colour: NEIGHBOURS, kind: 'bars', values: traded.sourceKw },
    ],
  };
  const voltage: Figure = {
    title: 'How trade changes the voltage at each home, on average',
    unit: 'V',
    label: (index) => USERS[index] ?? '',
    hasNames: true,
    series: [
      {
        name: 'With trade, less without',
        colour: NEIGHBOURS,
        kind: 'bars',
        values: changes.map((steps) => steps.reduce((sum, volts) => sum + volts, 0) / PERIODS),
      },
    ],
  };
  return {
    scenes: [tellAuctions(evidence), tellEscrow(evidence), feeder],
    charts: [power, voltage],
  };
}

export function createNeighbourhoodPaper(seed: number): Paper {
  return {
    id: '003',
    subject: "neighbours are each other's auctioneers, on a simulated feeder",
    options: { market: 'neighbourhood', retail: '0.8', feedIn: '0.4' },
    params: {
      edges: USERS.slice(1).map((to, i) => [USERS[i], to]),
      // The default bars homes for ordinary forecast errors.
      mismatchAt: '1',
      mismatchMin: '0.5',
    },
    layout: { edges: [], places: USERS },
    profiles: createProfiles(seed),
    green: USERS.slice(1),
    departures: [
      "This invented street has figure 2's five homes; the tables' has 55.",
      "The paper only cites its auction rule; ours is a variant of McAfee's.",
      'It sets no limit for wrong forecasts; ours is that of a new community.',
    ],
    tell: (evidence) => tell(evidence, seed),
  };
}
