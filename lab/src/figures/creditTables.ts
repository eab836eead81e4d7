// Tables 2, 3, A1 and A2 of paper 004 beside our values (market-bilateral 4). Tables 2 and 3 are
// too wide for a terminal, so each is divided into its inputs and its results.
import { printMinimal } from '../../../core/src/decimal.js';
import { type CreditVectors, creditForm } from '../conformance/creditForm.js';
import { listCreditCells } from '../conformance/creditMisprints.js';
import type { PaperCell } from '../conformance/tally.js';
import type { Result, ResultTable } from '../results/result.js';
import { createComparison, indexCells } from './comparison.js';

type FindCell = (name: string) => PaperCell;

const SIDES = {
  sup: { table: 2, nodes: 'suppliers', partner: 'con', money: 'income' },
  con: { table: 3, nodes: 'consumers', partner: 'sup', money: 'outlay' },
} as const;

const formatKwh = (wh: number): string => printMinimal(BigInt(wh), 3);

function compareNodes(
  { tables2and3 }: CreditVectors,
  role: keyof typeof SIDES,
  find: FindCell,
): ResultTable[] {
  const side = SIDES[role];
  const nodes = Object.entries(tables2and3.nodes).filter(([, node]) => node.role === role);
  const inputs = nodes.map(([id, { n, metered_wh }]) => {
    const contracts = tables2and3.contracts.filter((contract) => contract[role] === id);
    const list = (format: (contract: (typeof contracts)[number]) => string): string =>
      contracts.map(format).join(', ') || '-';
    return [
      id,
      String(n),
      list((one) => (one.replacement ? `(${one[side.partner]})` : one[side.partner])),
      formatKwh(metered_wh),
      list((one) => formatKwh(one.qty_wh)),
      list((one) => printMinimal(BigInt(one.price_micro), 6)),
    ];
  });
  const results = nodes.map(([id]) => [
    id,
    ...['C', 'short', 'grid', 'T', 'share', 'money'].map((column) =>
      find(`tables2and3 ${id} ${column}`),
    ),
  ]);
  return [
    createComparison(
      {
        name: `table${side.table}-inputs`,
        title: `Table ${side.table}, inputs: ${side.nodes} (in brackets: new after a default)`,
        columns: {
          node: 'node',
          n: 'n',
          partners: 'partners',
          meteredKwh: 'metered kWh',
          contractKwh: 'contract kWh',
          price: 'yuan/kWh',
        },
      },
      inputs,
    ),
    createComparison(
      {
        name: `table${side.table}`,
        title: `Table ${side.table}, results: ${side.nodes} (money in yuan)`,
        columns: {
          node: 'node',
          credit: 'credit',
          shortKwh: 'short kWh',
          gridKwh: 'grid kWh',
          penalty: 'penalty',
          share: 'penalty share',
          [side.money]: side.money,
        },
      },
      results,
    ),
  ];
}

function comparePeriods({ tableA1A2 }: CreditVectors, find: FindCell): ResultTable[] {
  const findAll = (period: number, columns: string): PaperCell[] =>
    columns.split(' ').map((column) => find(`tableA1A2 ${period} ${column}`));
  return [
    createComparison(
      {
        name: 'table-a1',
        title: 'Table A1: 15 periods (energy in kWh, prices P in yuan/kWh, penalties T in yuan)',
        columns: {
          period: 'period',
          price: 'contract P',
          contractKwh: 'agreed',
          madeKwh: 'made',
          usedKwh: 'used',
          n: 'n',
          supplierPrice: 'supplier P',
          supplierPenalty: 'supplier T',
          consumerPrice: 'consumer P',
          consumerPenalty: 'consumer T',
        },
      },
      tableA1A2.map(({ period, q_treaty_wh, sup, con }) => [
        String(period),
        ...findAll(period, 'price'),
        ...[q_treaty_wh, sup.metered_wh, con.metered_wh].map(formatKwh),
        String(sup.n),
        ...findAll(period, 'P(supplier) T(supplier) P(consumer) T(consumer)'),
      ]),
    ),
    createComparison(
      {
        name: 'table-a2',
        title: 'Table A2: credit after each period',
        columns: { period: 'period', supplier: 'supplier', consumer: 'consumer' },
      },
      tableA1A2.map(({ period }) => [
        String(period),
        ...findAll(period, 'C(supplier) C(consumer)'),
      ]),
    ),
  ];
}

export function compareCreditTables(document: unknown): Pick<Result, 'tables' | 'notes'> {
  const vectors = creditForm.parse(document);
  const find = indexCells(listCreditCells(vectors));
  return {
    tables: [
      ...compareNodes(vectors, 'sup', find),
      ...compareNodes(vectors, 'con', find),
      ...comparePeriods(vectors, find),
    ],
    notes: [
      '* Nodes 1 and 4: the income is not the sum of the contracts and the share.',
      '* Nodes 6 and b: the share does not fit the penalty, and its error carries over.',
      '* Nodes 1, 3, 8, e and g: the last digit is cut off or rounded the wrong way.',
      '* Table A1: the penalty of period 3 follows from a price of 0.64, not 0.65.',
      "n counts a node's correct verifications in a row; in table A1, the supplier's.",
      "Shares come from one pool of all nodes, as in the paper's tables. A chain pays",
      'slightly different ones: it follows formula 10, which leaves out the parties.',
    ],
  };
}
