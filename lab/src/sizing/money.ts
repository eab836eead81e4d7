// What a simulated network costs to run, at prices that the user enters (papers/003, 2.4;
// meters-and-grid "Network sizing"). An estimate in floating point, in the user's own currency.
import { DAY_MS } from '../../../core/src/time.js';
import { type ColumnOf, type ResultTable, tableOf } from '../results/result.js';
import { CENTRES } from './model/chain.js';
import type { Outcome } from './model/run.js';

export interface Prices {
  /** For one node and month: machine, disk, electricity and care. */
  readonly nodePrice: number;
  /** For each GB that a node sends. */
  readonly trafficPrice: number;
  /** The households that share the cost; absent: the table has no share. */
  readonly homes?: number | undefined;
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
    ...{ gigabytes, nodeCost, trafficCost, total },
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

/** The table `costs` and its note, or neither without prices. `inputs` tell the rows apart. */
export function reportCosts(
  outcomes: readonly Outcome[],
  inputs: readonly ColumnOf<Outcome>[],
  prices: Prices | undefined,
): { readonly tables: readonly ResultTable[]; readonly notes: readonly string[] } {
  if (prices === undefined) return { tables: [], notes: [] };
  const columns = (Object.keys(TITLES) as (keyof typeof TITLES)[])
    .filter((name) => name !== 'perHome' || prices.homes !== undefined)
    .map((name) => ({
      ...{ name, title: TITLES[name], decimals: 2 },
      of: (outcome: Outcome) => computeMonthlyCost(outcome, prices)?.[name] ?? null,
    }));
  const about = { name: 'costs', title: `Running costs for ${MONTH_DAYS} days` };
  return {
    tables: [tableOf(about, outcomes, [...inputs, ...columns])],
    notes: [
      `Costs: ${prices.nodePrice} a month for each validator and each of the ${CENTRES} centres, ` +
        `and ${prices.trafficPrice} for each GB that they send to each other at this load, day ` +
        'and night. Transactions and contracts pay no fee.',
    ],
  };
}
