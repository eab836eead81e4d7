// The tables of a demo's result. The report has all of them, and `--tables` prints most.
import type { Column } from '../../../platform/src/print.js';
import { computeSaving } from './costs.js';
import { deviceColumns, titleDevices } from './deviceLines.js';
import { dutyColumns } from './dutyWords.js';
import { CHANNEL_TITLES, CHANNELS } from './energySplit.js';
import { ENERGY_COLUMNS, ENERGY_TITLE } from './energyTable.js';
import {
  AUCTIONEER_COLUMNS,
  AUCTIONEERS_TITLE,
  feederFacts,
  fullestLines,
  LINES_TITLE,
  lineColumns,
} from './gridWords.js';
import type { Fact } from './headline.js';
import { createMoneyFormat, dayTime, describePeriods, kWh, moneyWords, whole } from './show.js';
import {
  areBillsKnown,
  type Check,
  type HomeLine,
  type PeriodLine,
  type Summary,
} from './summary.js';
import { totalsOf } from './summaryDocument.js';
import { listVerificationFacts } from './verifiers.js';

type Cells = readonly string[];

/** Neither the terminal nor the report shows a table without rows. */
export interface Table {
  readonly title: string;
  readonly rows: readonly Cells[];
  readonly columns: readonly Column<Cells>[];
}

export function createTable<Row>(
  title: string,
  rows: readonly Row[],
  columns: readonly Column<Row>[],
): Table {
  return {
    title,
    rows: rows.map((row) => columns.map(({ of }) => of(row))),
    columns: columns.map((column, index) => ({ ...column, of: (cells) => cells[index] ?? '' })),
  };
}

const tabulateFacts = (title: string, facts: readonly Fact[]): Table =>
  createTable(title, facts, [
    { title: '', of: ([name]) => name },
    { title: '', of: ([, text]) => text },
  ]);

export function tabulateBills(summary: Summary): Table {
  const isKnown = areBillsKnown(summary);
  const { currency } = moneyWords(summary.priceDecimals);
  const money = (title: string, of: (home: HomeLine) => bigint | undefined): Column<HomeLine> => ({
    title: `${title} ${summary.currency}`,
    right: true,
    of(home) {
      const amount = of(home);
      return amount === undefined ? '?' : currency(amount);
    },
  });
  const findSaving = (home: HomeLine): bigint | undefined => {
    const costs = summary.costs[summary.homes.indexOf(home)];
    return isKnown && costs ? computeSaving(costs) : undefined;
  };
  return createTable(`Bills of the homes (${summary.source})`, summary.homes, [
    { title: 'home', of: (home) => home.name },
    { title: 'PV', of: (home) => (home.hasPv ? 'yes' : '') },
    { title: 'import kWh', of: (home) => kWh(home.importWh), right: true },
    { title: 'export kWh', of: (home) => kWh(home.exportWh), right: true },
    money('grid only', (home) => home.gridOnly),
    money('static', (home) => home.shared.static),
    money('dynamic', (home) => home.shared.dynamic),
    money('bill', (home) => (isKnown ? home.bill : undefined)),
    money('saved', (home) => (isKnown ? home.gridOnly - home.bill : undefined)),
    ...(summary.devices.length === 0 ? [] : [money('after fuel and wear', findSaving)]),
    money('reward', (home) => home.reward),
    { title: 'self-suff. %', of: (home) => home.selfSufficiency.toFixed(1), right: true },
  ]);
}

export const tabulateEnergy = ({ homes }: Summary): Table =>
  createTable(ENERGY_TITLE, homes, ENERGY_COLUMNS);

export const tabulateDevices = (summary: Summary): Table =>
  createTable(
    titleDevices(summary.devices),
    summary.devices,
    deviceColumns(summary.devices, summary),
  );

export const tabulateValidators = ({ duties }: Summary): Table =>
  createTable('Validators, each using the credit of one home', duties, dutyColumns(duties));

export const tabulateAuctioneers = ({ auctioneers = [] }: Summary): Table =>
  createTable(AUCTIONEERS_TITLE, auctioneers, AUCTIONEER_COLUMNS);

export const tabulateChecks = (checks: readonly Check[]): Table =>
  createTable('Checks', checks, [
    { title: '', of: ({ ok }) => (ok ? 'ok' : 'FAILED') },
    { title: 'what', of: ({ name }) => name },
    { title: 'found', of: ({ detail }) => detail },
  ]);

export function tabulatePeriods({ periods, lostBids, priceDecimals, currency }: Summary): Table {
  const { price } = moneyWords(priceDecimals);
  const describeLosses = ({ startMs, isVoid }: PeriodLine): string =>
    isVoid ? 'void' : String(lostBids.filter((one) => one.startMs === startMs).length);
  return createTable('Delivery periods', periods, [
    { title: 'from (UTC)', of: ({ startMs }) => dayTime(startMs) },
    { title: 'surplus kWh', of: ({ surplusWh }) => kWh(surplusWh) },
    { title: 'deficit kWh', of: ({ deficitWh }) => kWh(deficitWh) },
    ...CHANNELS.map((channel) => ({
      title: `${CHANNEL_TITLES[channel]} kWh`,
      of: ({ split }: PeriodLine) => kWh(split[channel].boughtWh),
    })),
    { title: 'sold to the grid kWh', of: ({ split }) => kWh(split.grid.soldWh) },
    {
      title: `price ${currency}/kWh`,
      of: (one) => (one.price === undefined ? '' : price(one.price)),
    },
    { title: 'bids lost', of: describeLosses },
  ]);
}

export function tabulateRun(summary: Summary): Table {
  const { shared, voids, withoutBids } = totalsOf(summary);
  const { finalityMs, sharedWh } = summary;
  const { amount } = createMoneyFormat(summary);
  const listCounts = (counts: Readonly<Record<string, number>>): string =>
    Object.entries(counts)
      .map(([name, count]) => `${name} ${count}`)
      .join(', ') || 'none';
  const listPeriods = (found: readonly PeriodLine[]): string =>
    found.length === 0 ? 'none' : describePeriods(found.map(({ startMs }) => startMs));
  return tabulateFacts('The run', [
    ['self-sufficiency', `${summary.alone} % each alone, ${summary.community} % as a community`],
    [
      'without a market',
      `static coefficients ${amount(shared.static)} (${kWh(sharedWh.static)} kWh shared), ` +
        `dynamic ${amount(shared.dynamic)} (${kWh(sharedWh.dynamic)} kWh)`,
    ],
    ...listVerificationFacts(summary.verification),
    ['blocks', `${summary.blocks} in ${whole(summary.wallSeconds)} s, height ${summary.height}`],
    ['final after', `p50 ${whole(finalityMs.p50)} ms, p99 ${whole(finalityMs.p99)} ms (wall)`],
    ['transactions', `${summary.txs}, ${summary.txPerSecond.toFixed(1)} per second`],
    [
      'not accepted',
      `too late: ${listCounts(summary.lostKinds)}; refused: ${listCounts(summary.refused)}`,
    ],
    ['void', listPeriods(voids)],
    ['without bids', listPeriods(withoutBids)],
  ]);
}

/** The tables that `--tables` prints. */
export function listTables(summary: Summary): readonly Table[] {
  const { feeder } = summary;
  return [
    tabulateBills(summary),
    tabulateEnergy(summary),
    tabulateDevices(summary),
    tabulateRun(summary),
    ...(feeder === undefined
      ? []
      : [
          createTable(LINES_TITLE, fullestLines(feeder), lineColumns(feeder, summary)),
          tabulateFacts('On the feeder', feederFacts(feeder, summary)),
        ]),
    tabulateAuctioneers(summary),
    tabulateValidators(summary),
    tabulateChecks(summary.checks),
  ];
}
