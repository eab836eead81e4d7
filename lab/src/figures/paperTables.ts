// `busbar figures 000-tables` to `004-tables`: the result tables of each paper beside our values.
// The cells are those that `busbar conformance` compares, except for paper 003, which has none.
import { shipped } from '../../../operator/src/installation.js';
import { listCallCells } from '../conformance/call.js';
import { callForm } from '../conformance/callForm.js';
import { listReputationCells } from '../conformance/reputation.js';
import { reputationForm } from '../conformance/reputationForm.js';
import type { PaperCell } from '../conformance/tally.js';
import { listTwoRoundCells, twoRoundForm } from '../conformance/twoRound.js';
import { gridResult } from '../cosim/grid.js';
import { type Result, rowsOf, shownValue, type Value } from '../results/result.js';
import { createComparison, type Entry, indexCells, LEGEND } from './comparison.js';
import { compareCreditTables } from './creditTables.js';
import type { Figure } from './figure.js';
import { objectIn } from './paperFile.js';

type Tables = Pick<Result, 'tables' | 'notes'>;

const HASH_DIGITS = 8;

const shortenHash = ({ cell, printed, consistent, computed }: PaperCell): PaperCell => ({
  cell,
  printed: printed.slice(0, HASH_DIGITS),
  consistent: consistent.slice(0, HASH_DIGITS),
  computed: computed.slice(0, HASH_DIGITS),
});

const CALL_LAYOUTS = {
  bids: {
    name: 'table1',
    title: 'Table 1: sealed bids at 9:00 (prices in yuan/kWh; negative energy is bought)',
    columns: { user: 'user', kwh: 'kWh', price: 'price', hash: 'SHA-1, first digits' },
  },
  trades: {
    name: 'table2',
    title: 'Table 2: trades at 9:10',
    columns: { trade: 'trade', seller: 'seller', buyer: 'buyer', kwh: 'kWh', price: 'yuan/kWh' },
  },
  incomes: {
    name: 'table3',
    title: 'Table 3: settlement without deviations (money in yuan)',
    columns: {
      user: 'user',
      kwh: 'traded kWh',
      price: 'mean yuan/kWh',
      reward: 'reward',
      netIncome: 'net income',
      rewardPercent: 'reward %',
    },
  },
  losses: {
    name: 'table4',
    title: 'Table 4: settlement with deviations of 5 % (money in yuan)',
    columns: {
      user: 'user',
      deviationKwh: 'deviation kWh',
      balancingLoss: 'balancing loss',
      reward: 'reward',
      netLoss: 'net loss',
      lossPercent: 'loss %',
    },
  },
};

export function compareCallTables(document: unknown): Tables {
  const golden = callForm.parse(document);
  const find = indexCells(listCallCells(golden));
  const findAll = (row: string, columns: string): PaperCell[] =>
    columns.split(' ').map((column) => find(`${row} ${column}`));
  const bids = golden.table1.map(({ user, declared_kwh, price }) => [
    user,
    String(declared_kwh),
    price,
    shortenHash(find(`table1 ${user} hash`)),
  ]);
  const trades = golden.table2_printed.map(({ seller, buyer }) => {
    const row = `table2 ${seller}-${buyer}`;
    return [find(`${row} no`), seller, buyer, ...findAll(row, 'kwh price')];
  });
  const incomes = Object.keys(golden.table3_printed).map((user) => [
    user,
    ...findAll(`table3 ${user}`, 'kwh avg_price reward net_income reward_rate_pct'),
  ]);
  const losses = golden.table4_printed.map(({ user, deviation_kwh }) => {
    const row = `table4 ${user}${deviation_kwh.startsWith('-') ? '-' : '+'}`;
    return [user, ...findAll(row, 'deviation_kwh balance_loss reward net_loss loss_rate_pct')];
  });
  return {
    tables: [
      createComparison(CALL_LAYOUTS.bids, bids),
      createComparison(CALL_LAYOUTS.trades, trades),
      createComparison(CALL_LAYOUTS.incomes, incomes),
      createComparison(CALL_LAYOUTS.losses, losses),
    ],
    notes: [
      "* Table 1: the hash printed for A is not that of A's price.",
      '* Table 2: trades 3 and 4 are swapped; A bids more than B, so it trades first.',
      '* Tables 3 and 4: the 16 kWh that CPS sells to EV are left out of its 154 kWh.',
      'ESS is storage, CPS a controllable generator, EV a car; A and B are loads.',
      'Amounts use the rounded mean price, as the paper does; a chain pays exact sums.',
    ],
  };
}

function compareTwoRoundTables(document: unknown): Tables {
  const vectors = twoRoundForm.parse(document);
  const find = indexCells(listTwoRoundCells(vectors));
  const columns = { seller: 'seller', buyer: 'buyer', kwh: 'kWh', price: 'yuan/kWh' };
  const trades = vectors.input.table2_printed.map((_, row) =>
    Object.keys(columns).map((column) => find(`table2 ${row} ${column}`)),
  );
  const claims = [
    ['buyers pay', find('claims buyers_total_spend_change_pct')],
    ['sellers get', find('claims sellers_total_income_change_pct')],
  ];
  return {
    tables: [
      createComparison({ name: 'table2', title: 'Table 2: matching results', columns }, trades),
      createComparison(
        {
          name: 'claims',
          title: 'Change against trading with the grid alone',
          columns: { side: 'side', percent: 'change %' },
        },
        claims,
      ),
    ],
    notes: [
      'These values have no misprint.',
      'S3 and B3 trade in the second round, after the agent has adjusted their quotes.',
      'For the amounts behind the percentages, run busbar figures 001-4',
    ],
  };
}

function compareReputationTables(document: unknown): Tables {
  const vectors = reputationForm.parse(document);
  const find = indexCells(listReputationCells(vectors));
  const { table2, table3 } = vectors;
  const asks = Object.entries(table2.asks);
  const quotes = Object.entries(table2.bids).map(([buyer, bid], row) => [
    buyer,
    String(bid),
    find(`table2 ${row} buyers`),
    ...(asks[row] ?? []).map(String),
    find(`table2 ${row} sellers`),
  ]);
  const describeNode = (id = ''): Entry[] => [
    id,
    String(table3[id]?.grade_pct),
    find(`table3 ${id}`),
  ];
  const choices = table2.buyers_desc.map((buyer, row) => [
    ...describeNode(buyer),
    ...describeNode(table2.sellers_asc[row]),
  ]);
  return {
    tables: [
      createComparison(
        {
          name: 'table2',
          title: 'Table 2: quotes and their order (the paper gives no unit)',
          columns: {
            buyer: 'buyer',
            bid: 'bid',
            buyerOrder: 'highest first',
            seller: 'seller',
            ask: 'ask',
            sellerOrder: 'lowest first',
          },
        },
        quotes,
      ),
      createComparison(
        {
          name: 'table3',
          title: 'Table 3: the partners that each may choose, by its rank in reputation',
          columns: {
            buyer: 'buyer',
            buyerTopPercent: 'top %',
            sellers: 'may choose',
            seller: 'seller',
            sellerTopPercent: 'top %',
            buyers: 'may choose',
          },
        },
        choices,
      ),
    ],
    notes: [
      '* D2 has the rank of U1, so it may choose only one partner: "or" is missing.',
      '* D3 asks 97, which U2 (100) and U1 (97) bid, but U3 (95) does not.',
    ],
  };
}

/** The paper prints two decimals, and three in its last row. */
const FEEDER_DECIMALS = [2, 2, 2, 2, 3];
/** Scenario 2 of the last row, as the printed difference implies it. */
const FEEDER_MISPRINTS: Readonly<Record<string, string>> = { '8.665': '8.865' };

async function compareFeederTable(): Promise<Tables> {
  const { tables } = await gridResult();
  const measures = tables.filter(({ name }) => name === 'scenarios').flatMap(rowsOf);
  const rows = measures.map((row, i): Entry[] => {
    const format = (value: Value = null): string =>
      shownValue(value, { name: '', title: '', decimals: FEEDER_DECIMALS[i] ?? 2 });
    const compare = (paper: string, ours: string): PaperCell => {
      const printed = format(row[paper]);
      const consistent = FEEDER_MISPRINTS[printed] ?? printed;
      return { cell: ours, printed, consistent, computed: format(row[ours]) };
    };
    return [
      String(row.measure),
      compare('paper1', 'scenario1'),
      compare('paper2', 'scenario2'),
      compare('paperDifference', 'difference'),
    ];
  });
  const columns = {
    measure: 'measure',
    scenario1: 'without trading',
    scenario2: 'with trading',
    difference: 'difference',
  };
  return {
    tables: [
      createComparison({ name: 'table2', title: 'Table 2: a day on the feeder', columns }, rows),
    ],
    notes: [
      '* 8.665 - 8.866 is not the printed -0.001; 8.865 is probably meant.',
      "The values are not expected to be equal: the paper's PV and cars are not",
      'published, so Busbar simulates a synthetic street. That street was tuned to the',
      'paper, so close values prove nothing. For the whole run, use busbar sim grid',
    ],
  };
}

const readVectors = (path: string): unknown => objectIn(shipped(`test/vectors/${path}.json`));

function defineTables(
  paper: string,
  subject: string,
  compare: () => Tables | Promise<Tables>,
): Figure {
  const make = async (): Promise<Result> => {
    const { tables, notes } = await compare();
    return { title: `Paper ${paper}: ${subject}`, tables, notes: [LEGEND, ...notes], charts: [] };
  };
  return {
    id: `${paper}-tables`,
    title: `tables of ${subject}`,
    parameters: {},
    prepare: () => make,
  };
}

export const PAPER_TABLES: readonly Figure[] = [
  defineTables('000', 'the sealed-bid spot market', () =>
    compareCallTables(readVectors('call/call')),
  ),
  defineTables('001', 'the double auction in two rounds', () =>
    compareTwoRoundTables(readVectors('two-round/two-round')),
  ),
  defineTables('002', 'the auction with reputation', () =>
    compareReputationTables(readVectors('reputation/reputation')),
  ),
  defineTables('003', 'trading on a distribution feeder', compareFeederTable),
  defineTables('004', 'bilateral contracts with credit', () =>
    compareCreditTables(readVectors('dpoa/dpoa-credit')),
  ),
];
