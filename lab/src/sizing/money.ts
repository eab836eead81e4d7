// What a simulated network costs to run, at prices that the user enters (papers/003, 2.4;
// meters-and-grid "Network sizing"). An estimate in floating point, in the user's own currency.
import { DAY_MS } from '../../../core/src/time.js';
import { type ColumnOf, type ResultTable, tableOf } from '../results/result.js';
import { CENTRES } from './model/chain.js';
import type { Outcome } from './model/run.js';
import { formatCount } from '../../../core/src/plural.js';

/** One run of an experiment. */
export interface RunGain {
  readonly name: string;
  readonly homes: number;
  readonly durationMs: number;
  /** What all homes saved against the grid alone, less battery wear and fuel. */
  readonly gain: number;
  readonly transactions: number;
}

export interface Gains {
  readonly runs: readonly RunGain[];
  /** Sentences about the experiment's data. */
  readonly notes: readonly string[];
}

export interface Prices {
  /** For one node and month: machine, disk, electricity and care. */
  readonly nodePrice: number;
  /** For each GB that a node sends. */
  readonly trafficPrice: number;
  /** The households that share the cost; absent: the table has no share. */
  readonly homes?: number | undefined;
  /** Absent: costs are not set against gains. */
  readonly gains?: Gains | undefined;
}

const MONTH_DAYS = 30;
const MONTH_MS = MONTH_DAYS * DAY_MS;

/** Undefined for a run that did not finish, whose traffic says nothing about a month. */
function computeMonthlyCost(outcome: Outcome, { nodePrice, trafficPrice, homes }: Prices) {
  const { setting, perBlock, heights, simulatedMs, txPerSecond = 0 } = outcome;
  if (perBlock === undefined) return undefined;
  const gigabytes = (perBlock.all.wireBytes * heights * MONTH_MS) / simulatedMs / 1e9;
  const nodeCost = (setting.validators + CENTRES) * nodePrice;
  const trafficCost = gigabytes * trafficPrice;
  const total = nodeCost + trafficCost;
  const transactions = (txPerSecond * MONTH_MS) / 1000;
  return {
    gigabytes,
    nodeCost,
    trafficCost,
    total,
    perMillionTx: transactions > 0 ? (total * 1e6) / transactions : undefined,
    perHome: homes === undefined ? undefined : total / homes,
  };
}

const TITLES = {
  gigabytes: 'GB sent',
  nodeCost: 'nodes',
  trafficCost: 'traffic',
  total: 'total',
  perMillionTx: 'per million tx',
  perHome: 'per household',
} as const;

/** Each network with each run. Gains are scaled to 30 days. */
function tabulateBalance(
  outcomes: readonly Outcome[],
  inputs: readonly ColumnOf<Outcome>[],
  { prices, gains }: { readonly prices: Prices; readonly gains: Gains },
): ResultTable {
  const rows = outcomes.flatMap((outcome) =>
    gains.runs.map((run) => {
      const cost = computeMonthlyCost(outcome, prices)?.total;
      return { outcome, run, cost, gain: (run.gain * MONTH_MS) / run.durationMs };
    }),
  );
  type Row = (typeof rows)[number];
  const computeNet = ({ gain, cost }: Row): number | null =>
    cost === undefined ? null : gain - cost;
  const countBreakEven = ({ gain, cost, run }: Row): number | null =>
    cost === undefined || gain <= 0 ? null : Math.ceil((cost * run.homes) / gain);
  const about = { name: 'balance', title: `Gain against running cost for ${MONTH_DAYS} days` };
  return tableOf<Row>(about, rows, [
    ...inputs.map((column) => ({ ...column, of: ({ outcome }: Row) => column.of(outcome) })),
    { name: 'run', title: 'run', of: ({ run }) => run.name },
    { name: 'homes', title: 'households', of: ({ run }) => run.homes },
    { name: 'gain', title: 'gain', decimals: 2, of: ({ gain }) => gain },
    { name: 'cost', title: 'cost', decimals: 2, of: ({ cost }) => cost ?? null },
    { name: 'net', title: 'net', decimals: 2, of: computeNet },
    { name: 'breakEvenHomes', title: 'break-even households', of: countBreakEven },
  ]);
}

function describeGains({ runs, notes }: Gains): readonly string[] {
  const days = Math.round((runs[0]?.durationMs ?? 0) / DAY_MS);
  return [
    'Gain: what the households save against the grid alone when they bid by forecasts, less ' +
      `battery wear and fuel. It is scaled up or down from ${formatCount(days, 'day')} ` +
      'of data, so it holds only for that season. "Break-even" assumes the same gain per ' +
      'household and the same cost in a community of another size.',
    ...notes,
  ];
}

/** The tables of money and their notes, or none without prices. `inputs` tell the rows apart. */
export function reportCosts(
  outcomes: readonly Outcome[],
  inputs: readonly ColumnOf<Outcome>[],
  prices: Prices | undefined,
): { readonly tables: readonly ResultTable[]; readonly notes: readonly string[] } {
  if (prices === undefined) return { tables: [], notes: [] };
  const columns = (Object.keys(TITLES) as (keyof typeof TITLES)[])
    .filter((name) => name !== 'perHome' || prices.homes !== undefined)
    .map((name) => ({
      name,
      title: TITLES[name],
      decimals: 2,
      of: (outcome: Outcome) => computeMonthlyCost(outcome, prices)?.[name] ?? null,
    }));
  const about = { name: 'costs', title: `Running costs for ${MONTH_DAYS} days` };
  const { gains } = prices;
  const balance = gains === undefined ? [] : [tabulateBalance(outcomes, inputs, { prices, gains })];
  return {
    tables: [tableOf(about, outcomes, [...inputs, ...columns]), ...balance],
    notes: [
      `Costs: ${prices.nodePrice} a month for each validator and each of the ${CENTRES} centres, ` +
        `and ${prices.trafficPrice} for each GB that they send to each other at this load, day ` +
        'and night. Transactions and contracts pay no fee.',
      ...(gains === undefined ? [] : describeGains(gains)),
    ],
  };
}
