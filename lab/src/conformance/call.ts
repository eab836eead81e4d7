// golden/call.json through the code that ships (market-call 2, 4): sealing, clearing, incomes and
// balance losses as documents of `market clear` and `market settle`; and for the papers' tables the
// cells that are misprinted, with what is printed, what is consistent, and what we compute.
import { parseDecimal, printMinimal } from '../../../core/src/decimal.js';
import { clearDocument } from '../../../market/src/file/clear.js';
import { buyPriceOf } from '../../../market/src/file/clearReport.js';
import { refuse } from '../../../market/src/file/document.js';
import { ENERGY_DECIMALS } from '../../../market/src/file/params.js';
import { settleDocument } from '../../../market/src/file/settle.js';
import type { PaperAccount, SettleReport } from '../../../market/src/file/settlePrint.js';
import { sealPriceText } from '../../../market/src/seal.js';
import {
  callForm,
  clearDocumentOf,
  type GoldenCall,
  type GoldenIncome,
  type GoldenLoss,
  type GoldenTrade,
  type Recipe,
  settleDocumentOf,
} from './callForm.js';
import { readForm } from './form.js';
import { compareLeaves } from './leaves.js';
import { createTally, isMisprint, type PaperCell, type Report } from './tally.js';

/** Cells of a table, by name. */
type Cells = Readonly<Record<string, string>>;

export function runCall(document: unknown): Report {
  const golden = readForm(callForm, document, 'call');
  const tally = createTally();
  const tables = tablesOf(golden);
  for (const table of tables) compareLeaves(tally, table.name, table);
  return { ...tally.outcome(), misprints: listCallCells(golden, tables).filter(isMisprint) };
}

interface Table {
  readonly name: string;
  readonly want: Cells;
  readonly got: Cells;
}

function tablesOf(golden: GoldenCall): readonly Table[] {
  const recipes = [
    ['recipe_with_138', { basis: 'rounded-average', misprinted: misprintedOf(golden) }],
    ['consistent_printed_basis', { basis: 'rounded-average' }],
    ['consistent_eq6_basis', { basis: 'exact' }],
  ] as const;
  const clearing = clearingCells(golden);
  const table = (name: string, want: Cells, got: Cells): Table => ({ name, want, got });
  const exact = settleOf(golden, { basis: 'exact' }, 'exact');
  return [
    table('table1', hashCells(golden, 'sha1_of_price_text'), sealCells(golden)),
    table('table2', tradeCells(golden.table2_computed), clearing.trades),
    table('unmatched', golden.unmatched_kwh, clearing.unmatched),
    ...recipes.map(([name, recipe]) =>
      table(
        `table3 ${name}`,
        incomeCells(golden[`table3_${name}`]),
        computedIncomes(golden, recipe),
      ),
    ),
    table(
      'amount',
      cells(Object.entries(golden.amount_A_eq6).map(([user, text]) => [user, minimal(text)])),
      cells(exact.map(({ id, amount }) => [id, amount])),
    ),
    lossTable(golden, 'table4_recipe_with_138', misprintedOf(golden)),
    lossTable(golden, 'table4_consistent_154'),
  ];
}

const cells = (all: readonly (readonly [string, string])[]): Cells => Object.fromEntries(all);

const MICRO_DECIMALS = 6;
const minimal = (text: string): string =>
  printMinimal(parseDecimal(text, { field: 'amount', decimals: MICRO_DECIMALS }), MICRO_DECIMALS);

/** The 138 kWh of CPS (E2). */
const misprintedOf = (golden: GoldenCall): string | undefined =>
  golden.table3_recipe_with_138.CPS?.kwh;

const hashCells = (golden: GoldenCall, of: 'sha1_of_price_text' | 'printed_sha1'): Cells =>
  cells(golden.table1.map((user) => [`${user.user} hash`, user[of]]));

const sealCells = (golden: GoldenCall): Cells =>
  cells(golden.table1.map(({ user, price }) => [`${user} hash`, sealPriceText(price)]));

/** Trades are compared by the pair, since the numbers of two of them are misprinted (E3). */
const tradeCells = (trades: readonly GoldenTrade[]): Cells =>
  cells(
    trades.flatMap(({ seller, buyer, ...row }) =>
      Object.entries(row).map(([name, value]) => [`${seller}-${buyer} ${name}`, String(value)]),
    ),
  );

function clearingCells(golden: GoldenCall): { readonly trades: Cells; readonly unmatched: Cells } {
  const report = clearDocument(clearDocumentOf(golden, 'sha1_of_price_text'));
  const trades = report.trades.map((trade, i) => {
    const { seller, buyer, energy: kwh, queue } = trade;
    const row = { no: i + 1, seller, buyer, kwh, price: buyPriceOf(trade) };
    return queue === undefined ? row : { ...row, queue };
  });
  const none = golden.table1.map(({ user }) => [user, '0'] as const);
  const left = report.unmatched.map(({ id, energy }) => [id, energy] as const);
  return { trades: tradeCells(trades), unmatched: cells([...none, ...left]) };
}

function settleOf(
  golden: GoldenCall,
  recipe: Recipe,
  mode: 'exact' | 'paper',
): readonly PaperAccount[] {
  const report = settleDocument(settleDocumentOf(golden, recipe), mode) as SettleReport;
  return report.accounts as readonly PaperAccount[];
}

const incomeCells = (incomes: Readonly<Record<string, GoldenIncome>>): Cells =>
  cells(
    Object.entries(incomes).flatMap(([user, row]) =>
      Object.entries(row).map(([name, value]) => [`${user} ${name}`, value]),
    ),
  );

function computedIncomes(golden: GoldenCall, recipe: Recipe): Cells {
  const rows = settleOf(golden, recipe, 'paper').map((account): [string, GoldenIncome] => [
    account.id,
    {
      kwh: account.traded,
      avg_price: account.averagePrice,
      reward: account.reward,
      net_income: account.netIncome,
      reward_rate_pct: account.rewardRate,
    },
  ]);
  return incomeCells(Object.fromEntries(rows));
}

type LossName = 'table4_recipe_with_138' | 'table4_consistent_154' | 'table4_printed';

const signOf = ({ deviation_kwh: wh }: Pick<GoldenLoss, 'deviation_kwh'>): string =>
  wh.startsWith('-') ? '-' : '+';

const lossCells = (rows: readonly GoldenLoss[]): Cells =>
  cells(
    rows.flatMap(({ user, ...row }) =>
      Object.entries(row).map(([name, value]) => [`${user}${signOf(row)} ${name}`, value]),
    ),
  );

function lossTable(golden: GoldenCall, name: LossName, misprinted?: string): Table {
  const rows = golden[name];
  const computed = rows.map((row) => computedLoss(golden, row, misprinted));
  return { name: name.replace('_', ' '), want: lossCells(rows), got: lossCells(computed) };
}

/** Kilowatt-hours plus a deviation, as text. */
function shifted(kwh: string, deviation: string): string {
  const [base, by] = [kwh, deviation].map((text) =>
    parseDecimal(text, { field: 'kwh', decimals: ENERGY_DECIMALS, signed: true }),
  ) as [bigint, bigint];
  return printMinimal(base + by, ENERGY_DECIMALS);
}

function computedLoss(golden: GoldenCall, row: GoldenLoss, misprinted?: string): GoldenLoss {
  const { user, deviation_kwh } = row;
  const recipe: Recipe = { basis: 'rounded-average', misprinted };
  const traded = accountOf(golden, user, recipe).traded;
  const metered = { [user]: shifted(traded, deviation_kwh) };
  const account = accountOf(golden, user, { ...recipe, metered });
  return {
    user,
    deviation_kwh: account.deviation,
    balance_loss: account.balanceLoss,
    reward: account.reward,
    net_loss: account.netLoss,
    loss_rate_pct: account.lossRate,
  };
}

function accountOf(golden: GoldenCall, user: string, recipe: Recipe): PaperAccount {
  const account = settleOf(golden, recipe, 'paper').find(({ id }) => id === user);
  return account ?? refuse('FILE_FORMAT', 'vectors', `${user} is not in table 1`);
}

/** Lists the hashes of table 1 and every cell of tables 2 to 4. */
export function listCallCells(
  golden: GoldenCall,
  tables: readonly Table[] = tablesOf(golden),
): readonly PaperCell[] {
  const printed: readonly (readonly [string, Cells])[] = [
    ['table1', hashCells(golden, 'printed_sha1')],
    ['table2', tradeCells(golden.table2_printed)],
    ['table3 consistent_printed_basis', incomeCells(golden.table3_printed)],
    ['table4 consistent_154', lossCells(golden.table4_printed)],
  ];
  return printed.flatMap(([name, texts]) => {
    const table = tables.find((candidate) => candidate.name === name) as Table;
    return Object.entries(texts).map(([cell, text]): PaperCell => {
      const consistent = table.want[cell] ?? 'nothing';
      const computed = table.got[cell] ?? 'nothing';
      return { cell: `${name.split(' ')[0]} ${cell}`, printed: text, consistent, computed };
    });
  });
}
