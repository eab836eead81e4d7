// Figures 5, 6 and 7 of papers/003: the paper's proof of work, and Busbar beside it. Each takes
// plain numbers, all with defaults, and throws PARAM_RANGE for one that is out of its range.
import { adviseMining, type MiningStep } from './model/advice.js';
import { type MiningOutcome, mine, miningOf } from './model/proofOfWork.js';
import type { Outcome } from './model/run.js';
import { filledIn, settingOf } from './model/setting.js';
import { type Result, type Series, tableOf } from '../results/result.js';
import { adviceResult } from './advice.js';
import {
  COLUMNS,
  MINING_COLUMNS,
  MODEL_TEXTS,
  miningText,
  type Progress,
  sameText,
  warningsOf,
  within,
} from './columns.js';
import { settingsOf, simulateAll } from './sweep.js';
import { WISH_BOUNDS } from './wanted.js';

const BOTH_DEFAULTS = {
  /** Of proof of work. */
  ...{ nodes: 200, miners: 40, intervalMs: 15_000, blocks: 2000 },
  /** Of Busbar: a validator for each miner. */
  ...{ validators: 40, heights: 10, txPerSecond: 10, uplinkMbps: 100 },
  seed: 1,
};

export const LATENCY_FIGURE_DEFAULTS = {
  ...BOTH_DEFAULTS,
  latenciesMs: [50, 100, 250, 500, 1000, 2000, 4000] as readonly number[],
};

export const SIZING_FIGURE_DEFAULTS = {
  ...BOTH_DEFAULTS,
  ...{ validators: 16, latencyMs: 2000, maxForkPercent: 2 },
  wantedMs: WISH_BOUNDS.wantedMs.default,
  mostValidators: WISH_BOUNDS.mostValidators.default,
};

type OptionsOf<Defaults> = Readonly<Partial<Defaults>> & { readonly progress?: Progress };
export type LatencyFigureOptions = OptionsOf<typeof LATENCY_FIGURE_DEFAULTS>;
export type SizingFigureOptions = OptionsOf<typeof SIZING_FIGURE_DEFAULTS>;

interface Pair {
  readonly mined: MiningOutcome;
  readonly voted: Outcome;
}

/** Both at each latency, and what has to be said of them. */
function sideBySide(options: LatencyFigureOptions) {
  const all = { ...LATENCY_FIGURE_DEFAULTS, ...options };
  const latencies = all.latenciesMs.toSorted((a, b) => a - b);
  const { validators, heights, txPerSecond, uplinkMbps, seed } = all;
  const lists = {
    ...{ validators: [validators], heights: [heights], txPerSecond: [txPerSecond] },
    ...{ uplinkMbps: [uplinkMbps], seed: [seed], latencyMs: latencies },
  };
  const mining = miningOf(all);
  const outcomes = simulateAll(settingsOf(lists, true), all.progress);
  const pairs = outcomes.map((voted): Pair => {
    return { voted, mined: mine({ ...mining, latencyMs: voted.setting.latencyMs }) };
  });
  const line = (name: string, kind: Series['kind'], y: (pair: Pair) => number | null): Series => ({
    ...{ name, kind },
    points: pairs.map((pair) => [pair.mined.mining.latencyMs / 1000, y(pair)]),
  });
  const timeouts =
    "Busbar's timeouts are four times the latency, at least the genesis defaults and at most 10 s.";
  const notes = [miningText(mining), `${sameText(outcomes)} ${timeouts}`, ...MODEL_TEXTS];
  return { pairs, line, notes: [...warningsOf(outcomes), ...notes] };
}

const mined = ({ mined }: Pair): MiningOutcome => mined;
const voted = ({ voted }: Pair): Outcome => voted;
const LATENCY = { title: 'latency of a link, s', min: 0 };

/** Figure 5: forks against latency. */
export function forksFigure(options: LatencyFigureOptions = {}): Result {
  const { pairs, line, notes } = sideBySide(options);
  const { latency, forks, rate, expected } = MINING_COLUMNS;
  const title = 'Forks against latency';
  const table = tableOf({ name: 'forks', title }, pairs, [
    ...within(mined, [latency, { ...forks, title: 'proof of work: forks' }, rate, expected]),
    ...within(voted, [
      { ...COLUMNS.forks, name: 'busbarForks', title: 'Busbar: forks' },
      { ...COLUMNS.finalHeights, name: 'busbarBlocks', title: 'of blocks' },
    ]),
  ]);
  const series = [
    line('proof of work', 'marked', (pair) => rate.of(pair.mined)),
    line('1 - exp(-D/T)', 'dashed', (pair) => expected.of(pair.mined)),
    line('Busbar', 'marked', ({ voted: { forks, heights } }) =>
      heights === 0 ? null : (100 * forks) / heights,
    ),
  ];
  const chart = {
    name: 'forks',
    title,
    x: LATENCY,
    y: { title: 'forks, % of blocks', min: 0 },
    series,
  };
  return { title, notes, tables: [table], charts: [chart] };
}

/** Figure 6: confirmation time against latency. */
export function confirmationFigure(options: LatencyFigureOptions = {}): Result {
  const { pairs, line, notes } = sideBySide(options);
  const { latency, mean, p50 } = MINING_COLUMNS;
  const { confirmedP50, finalP50, finalP99 } = COLUMNS;
  const title = 'Confirmation time against latency';
  const table = tableOf({ name: 'confirmation', title }, pairs, [
    ...within(mined, [latency, { ...mean, title: 'proof of work: mean s' }, p50]),
    ...within(voted, [
      { ...confirmedP50, name: 'busbarConfirmedP50S', title: 'Busbar: confirmed p50 s' },
      { ...finalP50, name: 'busbarFinalP50S' },
      { ...finalP99, name: 'busbarFinalP99S' },
    ]),
  ]);
  const series = [
    line('proof of work, mean', 'marked', (pair) => mean.of(pair.mined)),
    line('proof of work, median', 'dashed', (pair) => p50.of(pair.mined)),
    line('Busbar final, median', 'marked', (pair) => finalP50.of(pair.voted)),
    line('Busbar confirmed, median', 'dashed', (pair) => confirmedP50.of(pair.voted)),
  ];
  const y = { title: 'from the sending of a transaction, s', min: 0 };
  return {
    title,
    notes,
    tables: [table],
    charts: [{ name: 'confirmation', title, x: LATENCY, y, series }],
  };
}

/** Figure 7: the loop that sizes a network, for both. */
export function sizingFigure(options: SizingFigureOptions = {}): Result {
  const all = { ...SIZING_FIGURE_DEFAULTS, ...options };
  const bounds = {
    ...WISH_BOUNDS,
    maxForkPercent: { default: all.maxForkPercent, min: 0, max: 100 },
  };
  const { maxForkPercent, ...wish } = filledIn(bounds, all);
  const [mining, setting] = [miningOf(all), settingOf(all)];
  const steps = adviseMining(mining, {
    forkRate: maxForkPercent / 100,
    confirmedMs: wish.wantedMs,
  });
  const ours = adviceResult(setting, { ...wish, progress: all.progress });
  const { nodes, latency, rate, mean } = MINING_COLUMNS;
  const about = { name: 'sizing-proof-of-work', title: 'Sizing proof of work' };
  const table = tableOf(about, steps, [
    ...within(
      ({ outcome }: MiningStep) => outcome,
      [nodes, latency, { ...rate, title: 'forks %' }, mean],
    ),
    { name: 'satisfies', title: 'satisfies', of: (step) => (step.isSatisfying ? 'yes' : 'no') },
  ]);
  const points = steps.map(
    ({ outcome }) => [`${outcome.mining.latencyMs}`, rate.of(outcome)] as const,
  );
  const series: Series[] = [
    { name: 'forks', kind: 'bars', points },
    { name: 'wanted', kind: 'dashed', points: points.map(([name]) => [name, maxForkPercent]) },
  ];
  const x = { title: 'latency of a link at each step, ms' };
  const loop =
    `For proof of work the latency is halved until at most ${maxForkPercent} % of the blocks ` +
    'are forks and the mean confirmation is within the target time.';
  return {
    title: 'Iterative sizing of a network',
    notes: [...ours.notes, loop, miningText(mining)],
    tables: [table, ...ours.tables.map((one) => ({ ...one, title: 'Sizing Busbar' }))],
    charts: [{ ...about, x, y: { title: 'forks, % of blocks', min: 0 }, series }, ...ours.charts],
  };
}
