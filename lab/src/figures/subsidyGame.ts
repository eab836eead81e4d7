// Papers/002 figure 5: the game of the DSO, the providers and the users (market-reputation 1.17).
import { between, chance } from '../../../client/src/agent/draw.js';
import {
  chooseSubsidy,
  type Follower,
  playSubsidy,
  type SubsidyGame,
  type SubsidyOutcome,
} from '../../../market/src/reputation/subsidyGame.js';
import { type Chart, type ColumnOf, tableOf } from '../results/result.js';
import { figure, number, numbers, steps } from './figure.js';

/** Prices are thousandths of the currency per kWh, so money is millionths. */
const [FEED_IN, RETAIL] = [80, 300];
const toPrice = (units: bigint): number => Number(units) / 1e3;
const toKwh = (wh: bigint): number => Number(wh) / 1e3;
const toMoney = (units: bigint): number => Number(units) / 1e6;

/** Clean providers ask the most, so that a subsidy has something to move. */
const GROUPS = [
  { name: 'clean', side: 'sell', isClean: true, limits: [150, 290] },
  { name: 'other', side: 'sell', isClean: false, limits: [120, 200] },
  { name: 'users', side: 'buy', isClean: false, limits: [130, 260] },
] as const;

type Sizes = Readonly<Record<(typeof GROUPS)[number]['name'] | 'seed', number>>;

const drawFollowers = (sizes: Sizes): readonly Follower[] =>
  GROUPS.flatMap(({ name, side, isClean, limits: [lowest, highest] }) =>
    steps(1, sizes[name]).map((i) => {
      const draw = (what: string, from: number, to: number): bigint =>
        BigInt(Math.round(between(from, to, chance(sizes.seed, `${name} ${what}`, i))));
      const [energyWh, limit] = [draw('energy', 1000, 4000), draw('limit', lowest, highest)];
      return { side, isClean, energyWh, limit };
    }),
  );

interface Move {
  readonly budget: bigint;
  readonly chosen: SubsidyOutcome;
  readonly bruteForce: SubsidyOutcome;
}

/** `outcomes`: of every subsidy, ascending from 0. */
const findBest = (outcomes: readonly SubsidyOutcome[], budget: bigint): SubsidyOutcome =>
  outcomes.reduce((best, one) => (one.cost <= budget && one.cleanWh > best.cleanWh ? one : best));

const listOutcomeColumns = <Row>(find: (row: Row) => SubsidyOutcome): ColumnOf<Row>[] => [
  { name: 'subsidy', title: 'subsidy', decimals: 3, of: (row) => toPrice(find(row).subsidy) },
  { name: 'cleanKwh', title: 'clean kWh', decimals: 3, of: (row) => toKwh(find(row).cleanWh) },
  { name: 'tradedKwh', title: 'all kWh', decimals: 3, of: (row) => toKwh(find(row).tradedWh) },
  { name: 'cost', title: 'cost', decimals: 3, of: (row) => toMoney(find(row).cost) },
];

const MOVE_COLUMNS: readonly ColumnOf<Move>[] = [
  { name: 'budget', title: 'budget', decimals: 2, of: ({ budget }) => toMoney(budget) },
  ...listOutcomeColumns<Move>(({ chosen }) => chosen),
  {
    name: 'bruteForceSubsidy',
    title: 'brute force: subsidy',
    decimals: 3,
    of: ({ bruteForce }) => toPrice(bruteForce.subsidy),
  },
  {
    name: 'bruteForceCleanKwh',
    title: 'clean kWh',
    decimals: 3,
    of: ({ bruteForce }) => toKwh(bruteForce.cleanWh),
  },
];

function createChart(outcomes: readonly SubsidyOutcome[], moves: readonly Move[]): Chart {
  const plot = (all: readonly SubsidyOutcome[], of: 'cleanWh' | 'tradedWh') =>
    all.map((one) => [toPrice(one.subsidy), toKwh(one[of])] as const);
  const chosen = moves.map((move) => move.chosen);
  return {
    name: 'game',
    title: 'How the followers answer to a subsidy',
    x: { title: 'subsidy per clean kWh' },
    y: { title: 'kWh traded', includesZero: true },
    series: [
      { name: 'clean energy', kind: 'line', points: plot(outcomes, 'cleanWh') },
      { name: 'all energy', kind: 'dashed', points: plot(outcomes, 'tradedWh') },
      { name: "the DSO's choice for a budget", kind: 'points', points: plot(chosen, 'cleanWh') },
    ],
  };
}

export const subsidyGame = figure(
  {
    id: '002-5',
    title: 'the subsidy game of the DSO, the providers and the users',
    parameters: {
      budget: numbers("the DSO's budget for one period", '0,0.25,0.5,1,2,4', { min: 0, max: 1000 }),
      clean: number('providers of clean energy', 8, { min: 1, max: 200, isWhole: true }),
      other: number('providers of other energy', 3, { min: 0, max: 200, isWhole: true }),
      users: number('users', 10, { min: 1, max: 200, isWhole: true }),
      seed: number('draws their energies and limits', 1, { min: 0, max: 1e6, isWhole: true }),
    },
  },
  ({ budget: budgets, ...sizes }) => {
    const followers = drawFollowers(sizes);
    const game: SubsidyGame = { followers, budget: 0n, tick: 1n, lowestAsk: BigInt(FEED_IN) };
    const outcomes = steps(0, RETAIL - FEED_IN).map((units) => playSubsidy(game, BigInt(units)));
    const moves = budgets.map((money): Move => {
      const budget = BigInt(Math.round(money * 1e6));
      const chosen = chooseSubsidy({ ...game, budget });
      return { budget, chosen, bruteForce: findBest(outcomes, budget) };
    });
    const same = moves.filter(({ chosen, bruteForce }) => chosen.subsidy === bruteForce.subsidy);
    const answers = { name: 'followers', title: 'Each subsidy', isLong: true };
    return {
      notes: [
        'The paper draws this game without numbers, so the followers are drawn at random.',
        `The choice of busbar grid run equals brute force over all ${outcomes.length} subsidies ` +
          `for ${same.length} of ${moves.length} budgets.`,
      ],
      tables: [
        tableOf({ name: 'leader', title: "The DSO's choice" }, moves, MOVE_COLUMNS),
        tableOf(
          answers,
          outcomes,
          listOutcomeColumns<SubsidyOutcome>((one) => one),
        ),
      ],
      charts: [createChart(outcomes, moves)],
    };
  },
);
