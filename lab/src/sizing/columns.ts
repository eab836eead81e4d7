// The columns and sentences that all results of network sizing are made of.
import { MAX_PEERS, SIZING_MAX_FRAMES, SIZING_PATIENCE_MS } from '../../../core/src/limits.js';
import { CONSENSUS_RANGES } from '../../../core/src/params.js';
import * as costs from './model/costs.js';
import type { Mining, MiningOutcome } from './model/proofOfWork.js';
import { type Ending, isBeyondUplink, type Outcome } from './model/run.js';
import type { Setting } from './model/setting.js';
import type { Axis, ColumnOf } from '../results/result.js';

/** Told how far the work is, as `Working.show` wants it. */
export type Progress = (what: string, done: number, of: number) => void;

interface Input {
  /** Of its column and axis. */
  readonly title: string;
  /** In a sentence, with its value in place of #. */
  readonly words: string;
}

export const INPUTS: { readonly [Name in keyof Setting]: Input } = {
  validators: { title: 'validators', words: '# validators' },
  latencyMs: { title: 'latency ms', words: '# ms latency' },
  lossPercent: { title: 'loss %', words: '# % loss' },
  committeePercent: { title: 'committee %', words: '# % committee' },
  uplinkMbps: { title: 'uplink Mbit/s', words: '# Mbit/s' },
  txPerSecond: { title: 'offered tx/s', words: '# tx/s offered' },
  heights: { title: 'heights', words: '# heights' },
  minBlockMs: { title: 'between blocks ms', words: '# ms at least between blocks' },
  maxIdleMs: { title: 'idle ms', words: '# ms at most between blocks' },
  proposeTimeoutMs: { title: 'propose timeout ms', words: '# ms propose timeout' },
  voteTimeoutMs: { title: 'vote timeout ms', words: '# ms vote timeout' },
  seed: { title: 'seed', words: 'seed #' },
};
export const INPUT_NAMES = Object.keys(INPUTS) as readonly (keyof Setting)[];

export const inputColumn = (name: keyof Setting): ColumnOf<Outcome> => ({
  ...{ name, title: INPUTS[name].title },
  of: ({ setting }) => setting[name],
});

export const inputsText = (setting: Setting, names: readonly (keyof Setting)[]): string =>
  names.map((name) => INPUTS[name].words.replace('#', `${setting[name]}`)).join(', ');

/** Those in which the settings differ. */
export const variedIn = (outcomes: readonly Outcome[]): readonly (keyof Setting)[] =>
  INPUT_NAMES.filter((name) => new Set(outcomes.map(({ setting }) => setting[name])).size > 1);

export function sameText(outcomes: readonly Outcome[]): string {
  const varied = variedIn(outcomes);
  const same = INPUT_NAMES.filter((name) => !varied.includes(name));
  const [first] = outcomes;
  return first === undefined ? '' : `Busbar, in every row: ${inputsText(first.setting, same)}.`;
}

export const over = (value: number | undefined, unit: number): number | null =>
  value === undefined ? null : value / unit;

const seconds = <Row>(name: string, title: string, ms: (row: Row) => number | undefined) => ({
  ...{ name, title, decimals: 2 },
  of: (row: Row) => over(ms(row), 1000),
});
const count = (name: string, title: string, of: (row: Outcome) => number | null) => ({
  ...{ name, title, decimals: 0, of },
});

export const COLUMNS = {
  confirmedP50: seconds<Outcome>('confirmedP50S', 'confirmed p50 s', (o) => o.txConfirmed?.p50Ms),
  confirmedP99: seconds<Outcome>('confirmedP99S', 'p99', (o) => o.txConfirmed?.p99Ms),
  finalP50: seconds<Outcome>('finalP50S', 'final p50 s', (o) => o.txFinal?.p50Ms),
  finalP99: seconds<Outcome>('finalP99S', 'p99', (o) => o.txFinal?.p99Ms),
  blockConfirmedP50: seconds<Outcome>(
    'blockConfirmedP50S',
    'block confirmed s',
    (o) => o.blockConfirmed?.p50Ms,
  ),
  blockConfirmedP99: seconds<Outcome>('blockConfirmedP99S', 'p99', (o) => o.blockConfirmed?.p99Ms),
  blockFinalP50: seconds<Outcome>('blockFinalP50S', 'block s', (o) => o.blockFinal?.p50Ms),
  blockFinalP99: seconds<Outcome>('blockFinalP99S', 'p99', (o) => o.blockFinal?.p99Ms),
  throughput: {
    name: 'finalTxPerSecond',
    title: 'tx/s',
    decimals: 1,
    of: (o) => o.txPerSecond ?? null,
  },
  rounds: { name: 'meanRounds', title: 'rounds', decimals: 2, of: (o) => o.rounds?.mean ?? null },
  mostRounds: count('mostRounds', 'most rounds', (o) => o.rounds?.most ?? null),
  forks: count('forks', 'forks', (o) => o.forks),
  finalHeights: count('finalHeights', 'final heights', (o) => o.heights),
  ending: { name: 'ending', title: 'end', of: (o) => o.ending },
  messages: count('messages', 'messages', (o) => over(o.perBlock?.all.frames, 1)),
  kilobytes: count('kilobytes', 'kB', (o) => over(o.perBlock?.all.bytes, 1000)),
  busiestMessages: count('busiestMessages', 'busiest node: messages', (o) =>
    over(o.perBlock?.busiest.frames, 1),
  ),
  busiestKilobytes: count('busiestKilobytes', 'kB', (o) => over(o.perBlock?.busiest.bytes, 1000)),
  day: {
    name: 'gigabytesPerDay',
    title: 'GB a day',
    decimals: 2,
    of: (o) => over(o.bytesPerDay, 1e9),
  },
} as const satisfies Record<string, ColumnOf<Outcome>>;

const percent = (name: string, title: string, share: (row: MiningOutcome) => number) => ({
  ...{ name, title, decimals: 2 },
  of: (row: MiningOutcome) => 100 * share(row),
});

export const MINING_COLUMNS = {
  nodes: { name: 'nodes', title: 'nodes', of: (o) => o.mining.nodes },
  latency: { name: 'latencyMs', title: 'latency ms', of: (o) => o.mining.latencyMs },
  forks: { name: 'forks', title: 'forks', of: (o) => o.forks },
  rate: percent('forkPercent', 'of blocks %', (o) => o.forkRate),
  expected: percent('expectedForkPercent', '1 - exp(-D/T) %', (o) => o.expectedForkRate),
  mean: seconds<MiningOutcome>('confirmedMeanS', 'confirmed mean s', (o) => o.confirmed.meanMs),
  p50: seconds<MiningOutcome>('confirmedP50S', 'p50', (o) => o.confirmed.p50Ms),
  p99: seconds<MiningOutcome>('confirmedP99S', 'p99', (o) => o.confirmed.p99Ms),
} as const satisfies Record<string, ColumnOf<MiningOutcome>>;

/** The same column for rows that hold such a row. */
export const within = <Outer, Row>(
  inner: (outer: Outer) => Row,
  columns: readonly ColumnOf<Row>[],
): readonly ColumnOf<Outer>[] =>
  columns.map((column) => ({ ...column, of: (outer) => column.of(inner(outer)) }));

/** Values that differ so many times get a logarithmic axis. */
const WIDE = 20;

export function axisFor(title: string, values: readonly (number | null)[]): Axis {
  const known = values.filter((value) => value !== null);
  const least = Math.min(...known);
  return least > 0 && Math.max(...known) >= WIDE * least
    ? { title, scale: 'log' }
    : { title, min: 0 };
}

export const miningText = ({ nodes, miners, intervalMs, blocks }: Mining): string =>
  `Proof of work: ${nodes} nodes with about 8 links each, ${miners} miners, ${blocks} blocks, ` +
  `one every T = ${intervalMs / 1000} s. The latency is that of one link, and D is the mean ` +
  'delay between two miners. A fork is a block outside the longest chain. A transaction is ' +
  'confirmed when it is in a block of that chain, and is never final. The paper prints no ' +
  'numbers: compare the shape.';

export const TIMES_TEXT =
  'The times to confirmed (two thirds of the committee have checked a transaction) and final ' +
  '(a quorum has precommitted it) run from sending the transaction until a node sees that ' +
  'state; "block" runs from the first proposal at a height until the block is final.';

export const MODEL_TEXTS: readonly string[] = [
  'Real: the consensus code, the committee draw, encodings and signatures. Modelled: a full ' +
    `mesh of the validators and two centres, links within ${100 * costs.LATENCY_SPREAD} % of the ` +
    'latency, one uplink and one thread a node, retransmission, fetching and catching up as the ' +
    `node does them; ${costs.SIGNATURE_MS} ms a signature, ${costs.TX_MS} ms to execute a ` +
    `transaction of ${costs.TX_BYTES} bytes, ${costs.DISK_MS} ms a synced write. A lost message ` +
    'is never delivered, which is harsher than lost packets under TCP.',
  'Not modelled: nodes that fail or lie, homes and full nodes, downlinks, TCP itself and the ' +
    'pings of idle links, the randomness beacon, the inclusion rule, and the work of markets.',
];

const LONGEST_MS = CONSENSUS_RANGES.voteTimeoutMs.max;

const ENDINGS: { readonly [E in Exclude<Ending, 'done'>]: string } = {
  stalled: `no further block reached all nodes in ${SIZING_PATIENCE_MS / 60_000} simulated minutes`,
  flooded:
    `one height took more than ${SIZING_MAX_FRAMES / 1e6} million messages, mostly ` +
    'retransmissions after timeouts, and the run was abandoned; try --propose-timeout ' +
    `${LONGEST_MS} --vote-timeout ${LONGEST_MS}, more bandwidth, or fewer validators`,
  choked: 'relaying transactions alone saturates the uplinks, and nothing becomes final',
};

/** A node names at most 2 x MAX_PEERS neighbours to its peers; two are centres. */
const MOST_IN_MESH = 2 * MAX_PEERS - 1;

/** What went wrong in some rows, and what a real chain would not take. */
export function warningsOf(outcomes: readonly Outcome[]): readonly string[] {
  const some = (is: (outcome: Outcome) => boolean, text: string) =>
    outcomes.some(is) ? [text] : [];
  const { min, max } = CONSENSUS_RANGES.committeeRatioPpm;
  const [least, most] = [min / 10_000, max / 10_000];
  return [
    ...some(
      ({ forks }) => forks > 0,
      'A FORK: two nodes have different final blocks. Please report it.',
    ),
    ...Object.entries(ENDINGS).flatMap(([ending, text]) =>
      some((outcome) => outcome.ending === ending, `${ending}: ${text}.`),
    ),
    ...some(
      isBeyondUplink,
      'In some rows a node has more to send in a day than its uplink carries: its queue grows, ' +
        'and a longer run would be slower than shown.',
    ),
    ...some(
      ({ setting: { committeePercent } }) => committeePercent < least || committeePercent > most,
      `A genesis file allows only committees of ${least} to ${most} %.`,
    ),
    ...some(
      ({ setting }) => setting.validators > MOST_IN_MESH,
      `With more than ${MOST_IN_MESH} validators, real nodes relay each transaction many times ` +
        'and have no connection left for a full node; the model ignores this.',
    ),
  ];
}
