// The sizing loop of a Busbar network as a result: its steps, and what they come to in words.
import { type Advice, advise, type Step, slowestMs } from './model/advice.js';
import type { Setting } from './model/setting.js';
import { type Chart, type Result, tableOf } from '../results/result.js';
import {
  COLUMNS,
  inputColumn,
  MODEL_TEXTS,
  type Progress,
  sameText,
  warningsOf,
  within,
} from './columns.js';
import { type Prices, reportCosts } from './money.js';
import { wantedText } from './wanted.js';

export interface AdviceOptions {
  readonly wantedMs: number;
  readonly mostValidators: number;
  readonly progress?: Progress | undefined;
  readonly prices?: Prices | undefined;
}

const secondsText = (ms: number): string => `${(ms / 1000).toFixed(1)} s`;
const costText = ({ outcome }: Step): string =>
  `${((outcome.bytesPerDay ?? 0) / 1e9).toFixed(2)} GB a day`;

function verdictOf(given: Setting, { advised }: Advice): string {
  const { setting } = advised.outcome;
  if (!advised.isSatisfying)
    return 'Advice: no tested configuration meets the target. Reduce latency, loss or load.';
  const { validators, uplinkMbps, proposeTimeoutMs, voteTimeoutMs } = setting;
  const changes = [
    validators > given.validators &&
      `grow to ${validators} validators, which still meets the target`,
    validators < given.validators && `shrink to ${validators} validators`,
    uplinkMbps > given.uplinkMbps && `more bandwidth: ${uplinkMbps} Mbit/s`,
    voteTimeoutMs > given.voteTimeoutMs &&
      `longer timeouts: proposeTimeoutMs ${proposeTimeoutMs}, voteTimeoutMs ${voteTimeoutMs}`,
  ].filter((change) => change !== false);
  const then =
    `99 % of transactions are then final within ` + `${secondsText(slowestMs(advised.outcome))}`;
  return `Advice: ${changes.join('; ') || 'keep the configuration as it is'}. ${then}.`;
}

function runningCostOf({ steps: [given], advised }: Advice): readonly string[] {
  if (!advised.isSatisfying) return [];
  const before = given !== advised && given?.outcome.ending === 'done';
  const asGiven = before ? `, compared with ${costText(given)} for the given configuration` : '';
  return [`Running cost: the busiest node sends ${costText(advised)} at this load${asGiven}.`];
}

/** Short enough to stand under a bar. */
function nameOf({ change, outcome: { setting } }: Step): string {
  if (change === 'longer timeouts') return `wait ${setting.proposeTimeoutMs / 1000} s`;
  if (change === 'more bandwidth') return `${setting.uplinkMbps} Mbit/s`;
  return change === 'grow' || change === 'shrink' ? `N = ${setting.validators}` : change;
}

function chartOf({ steps }: Advice, wantedMs: number): Chart {
  const points = steps.map((step, i) => {
    const ms = slowestMs(step.outcome);
    return [`${i + 1}: ${nameOf(step)}`, Number.isFinite(ms) ? ms / 1000 : null] as const;
  });
  return {
    ...{ name: 'sizing', title: 'Sizing Busbar: each iteration', x: { title: 'step' } },
    y: { title: 's', min: 0 },
    series: [
      { name: '99 % final within', kind: 'bars', points },
      { name: 'wanted', kind: 'dashed', points: points.map(([name]) => [name, wantedMs / 1000]) },
    ],
  };
}

export function adviceResult(given: Setting, options: AdviceOptions): Result {
  const { wantedMs, mostValidators, progress } = options;
  const advice = advise(given, {
    ...{ finalMs: wantedMs, mostValidators },
    onProgress: (step, done) => progress?.(`Step ${step}, heights`, done, given.heights),
  });
  const { steps, taken } = advice;
  const outcomes = steps.map(({ outcome }) => outcome);
  const inputs = (['validators', 'uplinkMbps', 'proposeTimeoutMs'] as const).map(inputColumn);
  const { finalP99, throughput, rounds, forks, day, ending } = COLUMNS;
  const figures = [{ ...finalP99, title: 'final p99 s' }, throughput, rounds, forks, day, ending];
  const yes = (is: boolean): string => (is ? 'yes' : 'no');
  const table = tableOf({ name: 'sizing', title: 'Iterations' }, steps, [
    { name: 'change', title: 'change', of: ({ change }) => change },
    ...within(({ outcome }: Step) => outcome, [...inputs, ...figures]),
    { name: 'satisfies', title: 'satisfies', of: ({ isSatisfying }) => yes(isSatisfying) },
    { name: 'taken', title: 'taken', of: (step) => yes(taken.includes(step)) },
  ]);
  const costs = reportCosts(outcomes, inputs, options.prices);
  return {
    title: 'Sizing a network of validators',
    notes: [
      ...[verdictOf(given, advice), ...runningCostOf(advice), wantedText(wantedMs)],
      ...[...costs.notes, ...warningsOf(outcomes), sameText(outcomes), ...MODEL_TEXTS],
    ],
    tables: [table, ...costs.tables],
    charts: [chartOf(advice, wantedMs)],
  };
}
