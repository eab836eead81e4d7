// The summary of a run as one JSON document, and as tables for people.
import { printLine, printTable } from '../../../operator/src/print.js';
import { deviceColumns, deviceDocument, titleDevices } from './deviceLines.js';
import { dutyColumns, dutyDocument } from './dutyWords.js';
import {
  AUCTIONEER_COLUMNS,
  AUCTIONEERS_TITLE,
  auctioneerDocument,
  feederDocument,
  feederFacts,
  fullestLines,
  LINES_TITLE,
  lineColumns,
} from './gridWords.js';
import { type EnergySplit, sumSplits } from './energySplit.js';
import { createSplitDocument, ENERGY_COLUMNS, ENERGY_TITLE } from './energyTable.js';
import { describeForesight } from './foresight.js';
import { listHeadline } from './headline.js';
import { dayTime, kWh, kWhMinimal, moneyWords, percent, whole } from './show.js';
import type { ByCoefficients } from './sharing.js';
import { areBillsKnown, type HomeLine, type PeriodLine, type Summary } from './summary.js';
import { listVerificationFacts } from './verifiers.js';

export interface Totals {
  readonly boundWh: bigint;
  readonly tradedWh: bigint;
  readonly split: EnergySplit;
  readonly bill: bigint;
  readonly gridOnly: bigint;
  readonly shared: ByCoefficients;
  readonly reward: bigint;
  /** Bonds of bids that were not opened in time. */
  readonly forfeited: bigint;
  readonly voids: readonly PeriodLine[];
  readonly withoutBids: readonly PeriodLine[];
}

export function totalsOf({ periods, homes }: Summary): Totals {
  const sum = <T>(of: readonly T[], value: (one: T) => bigint): bigint =>
    of.reduce((total, one) => total + value(one), 0n);
  return {
    boundWh: sum(periods, (p) => p.boundWh),
    tradedWh: sum(periods, (p) => p.tradedWh),
    split: sumSplits(periods.map(({ split }) => split)),
    bill: sum(homes, (h) => h.bill),
    gridOnly: sum(homes, (h) => h.gridOnly),
    shared: {
      static: sum(homes, (h) => h.shared.static),
      dynamic: sum(homes, (h) => h.shared.dynamic),
    },
    reward: sum(homes, (h) => h.reward),
    forfeited: sum(homes, (h) => h.forfeited),
    voids: periods.filter((p) => p.isVoid),
    withoutBids: periods.filter((p) => p.isWithoutBids),
  };
}

const rounded = (value: number, decimals: number): string =>
  Number.isNaN(value) ? '0' : String(Number(value.toFixed(decimals)));

type Words = ReturnType<typeof moneyWords>;

/** Without a market, by coefficients (./sharing.ts). */
const sharedBills = ({ moneyMinimal }: Words, bills: ByCoefficients) => ({
  static: moneyMinimal(bills.static),
  dynamic: moneyMinimal(bills.dynamic),
});

/** The JSON fields that say what the homes knew. `forecastError` applies only to `known`. */
export const createForecastFields = ({ foresightError }: Summary) => ({
  forecast: foresightError === undefined ? 'own' : 'known',
  forecastError: String(foresightError ?? 0),
  foresight: foresightError === undefined ? null : describeForesight(foresightError),
});

/** Decimal strings in kWh and currency, as everywhere at the edges. */
export function summaryDocument(summary: Summary, report: string) {
  const totals = totalsOf(summary);
  const words = moneyWords(summary.priceDecimals);
  const { moneyMinimal } = words;
  const { gain } = summary;
  const isKnown = areBillsKnown(summary);
  const savingOf = (gridOnly: bigint, bill: bigint): string | null =>
    isKnown ? moneyMinimal(gridOnly - bill) : null;
  return {
    source: summary.source,
    rate: summary.rate,
    ...createForecastFields(summary),
    wallSeconds: rounded(summary.wallSeconds, 1),
    energy: {
      traded: kWhMinimal(totals.tradedWh),
      bound: kWhMinimal(totals.boundWh),
      percentOfBound: percent(totals.tradedWh, totals.boundWh),
      sharedStatic: kWhMinimal(summary.sharedWh.static),
      sharedDynamic: kWhMinimal(summary.sharedWh.dynamic),
      settled: createSplitDocument(totals.split),
    },
    selfSufficiency: { alone: String(summary.alone), community: String(summary.community) },
    bills: {
      market: moneyMinimal(totals.bill),
      gridOnly: moneyMinimal(totals.gridOnly),
      ...sharedBills(words, totals.shared),
      saving: savingOf(totals.gridOnly, totals.bill),
      rewards: moneyMinimal(totals.reward),
    },
    gain: {
      possible: moneyMinimal(gain.possible),
      percent: (isKnown ? gain.percent?.toFixed(1) : undefined) ?? null,
      worseOff: isKnown ? gain.worseOff : null,
    },
    suspended: summary.suspended,
    chain: {
      height: String(summary.height),
      blocks: summary.blocks,
      transactions: summary.txs,
      transactionsPerSecond: rounded(summary.txPerSecond, 2),
      finalityMs: {
        p50: rounded(summary.finalityMs.p50, 0),
        p99: rounded(summary.finalityMs.p99, 0),
      },
      refused: summary.refused,
      lost: summary.lost,
      lostKinds: summary.lostKinds,
    },
    voidPeriods: totals.voids.map(({ period }) => String(period)),
    periodsWithoutBids: totals.withoutBids.map(({ period }) => String(period)),
    stateRoots: summary.roots.map((root) => ({ ...root, height: String(root.height) })),
    supply: Object.fromEntries(Object.entries(summary.supply).map(([k, v]) => [k, String(v)])),
    checks: summary.checks,
    periods: summary.periods.map((period) => createPeriodDocument(words, period)),
    homes: summary.homes.map((h) => ({
      ...homeDocument(words, h),
      saving: savingOf(h.gridOnly, h.bill),
    })),
    ...partsDocument(summary),
    ...(summary.verification && { verification: summary.verification }),
    validators: summary.duties.map(dutyDocument),
    report,
  };
}

/** What only some runs have. */
const partsDocument = ({ devices, feeder, auctioneers = [], priceDecimals }: Summary): object => ({
  ...(devices.length > 0 && { devices: devices.map((one) => deviceDocument(one, priceDecimals)) }),
  ...(feeder && { feeder: feederDocument(feeder, priceDecimals) }),
  ...(auctioneers.length > 0 && { auctioneers: auctioneers.map(auctioneerDocument) }),
});

const createPeriodDocument = ({ price }: Words, p: PeriodLine): object => ({
  period: String(p.period),
  start: new Date(p.startMs).toISOString(),
  surplus: kWhMinimal(p.surplusWh),
  deficit: kWhMinimal(p.deficitWh),
  bound: kWhMinimal(p.boundWh),
  traded: kWhMinimal(p.tradedWh),
  settled: createSplitDocument(p.split),
  trades: p.trades,
  bids: p.bids,
  opened: p.opened,
  price: p.price === undefined ? null : price(p.price),
  void: p.isVoid,
});

const homeDocument = (words: Words, h: HomeLine): object => ({
  name: h.name,
  account: h.account,
  pv: h.hasPv,
  import: kWhMinimal(h.importWh),
  export: kWhMinimal(h.exportWh),
  bought: kWhMinimal(h.boughtWh),
  sold: kWhMinimal(h.soldWh),
  settled: createSplitDocument(h.split),
  bill: words.moneyMinimal(h.bill),
  gridOnly: words.moneyMinimal(h.gridOnly),
  ...sharedBills(words, h.shared),
  reward: words.moneyMinimal(h.reward),
  forfeited: words.moneyMinimal(h.forfeited),
  selfSufficiency: String(h.selfSufficiency),
});

export function printSummary(summary: Summary, report: string): void {
  printLine();
  for (const [name, text] of listHeadline(summary)) printLine(`${name.padEnd(10)}${text}`);
  printHomes(summary);
  printTable(ENERGY_TITLE, summary.homes, ENERGY_COLUMNS);
  const { devices } = summary;
  printTable(titleDevices(devices), devices, deviceColumns(devices, summary.priceDecimals));
  printFacts(summary);
  printFeeder(summary);
  printTable(AUCTIONEERS_TITLE, summary.auctioneers ?? [], AUCTIONEER_COLUMNS);
  printTable(
    'Validators, each using the credit of one home',
    summary.duties,
    dutyColumns(summary.duties),
  );
  printChecks(summary, report);
}

export function printChecks({ checks }: Pick<Summary, 'checks'>, report: string): void {
  printTable('Checks', checks, [
    { title: '', of: (check) => (check.ok ? 'ok' : 'FAILED') },
    { title: 'what', of: (check) => check.name },
    { title: 'found', of: (check) => check.detail },
  ]);
  printLine(`Report with plots: ${report}`);
}

function printFeeder({ feeder, priceDecimals }: Summary): void {
  if (feeder === undefined) return;
  printTable(LINES_TITLE, fullestLines(feeder), lineColumns(feeder, priceDecimals));
  printTable('On the feeder', feederFacts(feeder, priceDecimals), [
    { title: '', of: ([name]) => name },
    { title: '', of: ([, text]) => text },
  ]);
}

function printHomes(summary: Summary): void {
  const { homes, source } = summary;
  const isKnown = areBillsKnown(summary);
  const { currency } = moneyWords(summary.priceDecimals);
  printLine();
  printTable(`Homes (${source})`, homes, [
    { title: 'home', of: (h) => h.name },
    { title: 'PV', of: (h) => (h.hasPv ? 'yes' : '') },
    { title: 'import kWh', of: (h) => kWh(h.importWh), right: true },
    { title: 'export kWh', of: (h) => kWh(h.exportWh), right: true },
    { title: 'grid only', of: (h) => currency(h.gridOnly), right: true },
    { title: 'static', of: (h) => currency(h.shared.static), right: true },
    { title: 'dynamic', of: (h) => currency(h.shared.dynamic), right: true },
    { title: 'bill', of: (h) => (isKnown ? currency(h.bill) : '?'), right: true },
    { title: 'saved', of: (h) => (isKnown ? currency(h.gridOnly - h.bill) : '?'), right: true },
    { title: 'reward', of: (h) => currency(h.reward), right: true },
    { title: 'self-suff. %', of: (h) => h.selfSufficiency.toFixed(1), right: true },
  ]);
}

function printFacts(summary: Summary): void {
  const totals = totalsOf(summary);
  const { shared, ...without } = totals;
  const { finalityMs, periods, sharedWh } = summary;
  const { currency } = moneyWords(summary.priceDecimals);
  const refused = Object.entries(summary.refused).map(([code, n]) => `${code} ${n}`);
  const late = Object.entries(summary.lostKinds).map(([kind, n]) => `${kind} ${n}`);
  const facts: readonly (readonly [string, string])[] = [
    ['self-sufficiency', `${summary.alone} % each alone, ${summary.community} % as a community`],
    [
      'without a market',
      `static coefficients ${currency(shared.static)} (${kWh(sharedWh.static)} kWh shared), ` +
        `dynamic ${currency(shared.dynamic)} (${kWh(sharedWh.dynamic)} kWh)`,
    ],
    ...listVerificationFacts(summary.verification),
    [
      'blocks',
      `${summary.blocks} in ${summary.wallSeconds.toFixed(0)} s, height ${summary.height}`,
    ],
    ['final after', `p50 ${whole(finalityMs.p50)} ms, p99 ${whole(finalityMs.p99)} ms (wall)`],
    ['transactions', `${summary.txs}, ${summary.txPerSecond.toFixed(1)} per second`],
    [
      'not accepted',
      `too late: ${late.join(', ') || 'none'}; refused: ${refused.join(', ') || 'none'}`,
    ],
    ['void periods', periodWords(without.voids, periods.length)],
    ['without bids', periodWords(without.withoutBids, periods.length)],
  ];
  printTable(
    'The day',
    facts.map(([name, value]) => ({ name, value })),
    [
      { title: '', of: (f) => f.name },
      { title: '', of: (f) => f.value },
    ],
  );
}

function periodWords(found: readonly PeriodLine[], of: number): string {
  const names = found.map(({ period, startMs }) => `${period} (${dayTime(startMs)})`);
  return found.length === 0 ? `none of ${of}` : `${found.length} of ${of}: ${names.join(', ')}`;
}
