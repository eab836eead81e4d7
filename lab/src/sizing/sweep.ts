// Every combination of some lists of inputs, simulated: tables of time and traffic, their plots,
// and the paper's proof of work at the same latencies.
import { ProtocolError } from '../../../core/src/errors.js';
import { SIZING_MAX_SETTINGS } from '../../../core/src/limits.js';
import { mine, miningOf } from './model/proofOfWork.js';
import { type Outcome, simulate } from './model/run.js';
import { type Setting, settingOf, withFittingTimeouts } from './model/setting.js';
import { type Axis, type Chart, type Result, tableOf } from '../results/result.js';
import {
  axisFor,
  COLUMNS,
  INPUT_NAMES,
  INPUTS,
  inputColumn,
  inputsText,
  MINING_COLUMNS,
  MODEL_TEXTS,
  miningText,
  type Progress,
  sameText,
  TIMES_TEXT,
  variedIn,
  warningsOf,
} from './columns.js';
import { type Prices, reportCosts } from './money.js';

export type Lists = { readonly [Name in keyof Setting]?: readonly number[] };

/** A plot with more lines cannot be read; the tables have all. */
const MAX_SERIES = 7;

/** Throws PARAM_RANGE. */
export function settingsOf(lists: Lists, fitsTimeouts: boolean): readonly Setting[] {
  const count = Object.values(lists).reduce((product, list) => product * list.length, 1);
  if (count > SIZING_MAX_SETTINGS) {
    const why = `${count} combinations, but at most ${SIZING_MAX_SETTINGS} can be run at once`;
    throw new ProtocolError(
      'PARAM_RANGE',
      `the lists give ${why}: give fewer values for the options`,
      {
        limit: 'SIZING_MAX_SETTINGS',
      },
    );
  }
  let all: readonly Partial<Setting>[] = [{}];
  for (const name of INPUT_NAMES)
    all = all.flatMap((one) => lists[name]?.map((value) => ({ ...one, [name]: value })) ?? [one]);
  return all.map(settingOf).map((one) => (fitsTimeouts ? withFittingTimeouts(one) : one));
}

export function simulateAll(settings: readonly Setting[], progress?: Progress): readonly Outcome[] {
  return settings.map((setting, i) => {
    const which = inputsText(setting, ['validators', 'latencyMs']);
    const what = `Setting ${i + 1} of ${settings.length} (${which}), heights`;
    return simulate(setting, { onProgress: (done) => progress?.(what, done, setting.heights) });
  });
}

interface Plot {
  readonly name: string;
  readonly title: string;
  /** Along x, if it is varied. */
  readonly along: keyof Setting;
  readonly yTitle: string;
  /** Absent: both axes are plain. */
  readonly mayBeLog?: boolean;
  readonly y: (outcome: Outcome) => number | null;
}

/** A line for each combination of the other inputs; none where nothing is varied. */
function chartOf(outcomes: readonly Outcome[], plot: Plot): Chart[] {
  const { name, title, along, yTitle, y, mayBeLog } = plot;
  const axis = mayBeLog === true ? axisFor : (named: string): Axis => ({ title: named, min: 0 });
  const varied = variedIn(outcomes);
  const x = varied.includes(along) ? along : varied[0];
  if (x === undefined) return [];
  // Timeouts that were fitted to the latency make no lines of their own.
  const follows = (input: keyof Setting): boolean =>
    varied.includes('latencyMs') &&
    input !== 'latencyMs' &&
    new Set(outcomes.map(({ setting }) => `${setting.latencyMs} ${setting[input]}`)).size ===
      new Set(outcomes.map(({ setting }) => setting.latencyMs)).size;
  const others = varied.filter((input) => input !== x && !follows(input));
  const lines = new Map<string, [number, number | null][]>();
  for (const outcome of outcomes.toSorted((a, b) => a.setting[x] - b.setting[x])) {
    const line = inputsText(outcome.setting, others);
    const point: [number, number | null] = [outcome.setting[x], y(outcome)];
    lines.set(line, [...(lines.get(line) ?? []), point]);
  }
  const shown = [...lines].slice(0, MAX_SERIES);
  const points = shown.flatMap(([, line]) => line);
  return [
    {
      name,
      title:
        shown.length < lines.size ? `${title} (${shown.length} of ${lines.size} lines)` : title,
      x: axis(
        INPUTS[x].title,
        points.map(([place]) => place),
      ),
      y: axis(
        yTitle,
        points.map(([, value]) => value),
      ),
      series: shown.map(([line, points]) => ({ name: line || title, kind: 'marked', points })),
    },
  ];
}

const PLOTS: readonly Plot[] = [
  {
    ...{ name: 'finality', title: 'From sending to final, median', along: 'latencyMs' },
    ...{
      yTitle: 's',
      y: (outcome) => COLUMNS.finalP50.of(outcome) ?? COLUMNS.blockFinalP50.of(outcome),
    },
  },
  {
    ...{ name: 'messages', title: 'Messages per block, all nodes together', along: 'validators' },
    ...{ yTitle: 'messages', mayBeLog: true, y: COLUMNS.messages.of },
  },
  {
    ...{ name: 'cost', title: 'What the busiest node sends', along: 'validators' },
    ...{ yTitle: 'GB a day', mayBeLog: true, y: COLUMNS.day.of },
  },
];

export function sweepResult(
  settings: readonly Setting[],
  progress?: Progress,
  prices?: Prices,
): Result {
  const outcomes = simulateAll(settings, progress);
  const shown = new Set<keyof Setting>(['validators', 'latencyMs', ...variedIn(outcomes)]);
  const inputs = [...shown].map(inputColumn);
  const { seed } = settings[0] ?? settingOf({});
  const latencies = [...new Set(settings.map(({ latencyMs }) => latencyMs))];
  const mined = latencies.map((latencyMs) => mine(miningOf({ latencyMs, seed })));
  const { nodes: _, ...ofMining } = MINING_COLUMNS;
  const c = COLUMNS;
  const costs = reportCosts(outcomes, inputs, prices);
  return {
    title: 'A network of validators, simulated',
    notes: [
      ...warningsOf(outcomes),
      ...costs.notes,
      ...[sameText(outcomes), TIMES_TEXT, ...MODEL_TEXTS, miningText(miningOf({}))],
    ],
    tables: [
      tableOf({ name: 'time', title: 'Time' }, outcomes, [
        ...[...inputs, c.confirmedP50, c.confirmedP99, c.finalP50, c.finalP99, c.blockFinalP50],
        ...[c.throughput, c.rounds, c.forks, c.ending],
      ]),
      tableOf({ name: 'traffic', title: 'Sent for each block' }, outcomes, [
        ...[...inputs, c.messages, c.kilobytes, c.busiestMessages, c.busiestKilobytes, c.day],
      ]),
      ...costs.tables,
      tableOf({ name: 'proof-of-work', title: 'Proof of work' }, mined, Object.values(ofMining)),
      tableOf({ name: 'all', title: 'Every input and figure', isLong: true }, outcomes, [
        ...INPUT_NAMES.map(inputColumn),
        ...Object.values(COLUMNS),
      ]),
    ],
    charts: PLOTS.flatMap((plot) => chartOf(outcomes, plot)),
  };
}
