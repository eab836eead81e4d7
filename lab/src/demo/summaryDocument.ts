// The summary of a run as one JSON document.
import {
  COST_NAMES,
  type Costs,
  computeSaving,
  countWorseOff,
  type HomeCosts,
  sumCosts,
} from './costs.js';
import { deviceDocument } from './deviceLines.js';
import { dutyDocument } from './dutyWords.js';
import { auctioneerDocument, feederDocument } from './gridWords.js';
import { type EnergySplit, sumSplits } from './energySplit.js';
import { createSplitDocument } from './energyTable.js';
import { describeForesight } from './foresight.js';
import type { LostBid } from './lostBids.js';
import { kWhMinimal, moneyWords, percent } from './show.js';
import type { ByCoefficients } from './sharing.js';
import { areBillsKnown, type HomeLine, type PeriodLine, type Summary } from './summary.js';
import type { Story } from './papers/story.js';
import type { Peak, Peaks } from './peaks.js';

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

function createCostDocument({ moneyMinimal }: Words, homes: readonly HomeCosts[]): object {
  const sums = sumCosts(homes);
  const print = (costs: Costs): object =>
    Object.fromEntries(COST_NAMES.map((name) => [name, moneyMinimal(costs[name])]));
  return {
    market: print(sums.market),
    gridOnly: print(sums.gridOnly),
    saving: moneyMinimal(computeSaving(sums)),
    worseOff: countWorseOff(homes),
  };
}

const printPeak = ({ importW, exportW }: Peak): Record<'importKw' | 'exportKw', string> => ({
  importKw: kWhMinimal(importW),
  exportKw: kWhMinimal(exportW),
});

const printPeaks = ({ withMarket, withoutMarket }: Peaks): Record<keyof Peaks, object> => ({
  withMarket: printPeak(withMarket),
  withoutMarket: printPeak(withoutMarket),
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
  const { gain, beyondSharing, peaks } = summary;
  const isKnown = areBillsKnown(summary);
  const savingOf = (gridOnly: bigint, bill: bigint): string | null =>
    isKnown ? moneyMinimal(gridOnly - bill) : null;
  return {
    source: summary.source,
    currency: summary.currency,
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
      beyondSharing: beyondSharing === undefined ? null : moneyMinimal(beyondSharing),
    },
    costs: isKnown ? createCostDocument(words, summary.costs) : null,
    peaks: peaks && printPeaks(peaks),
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
    lostBids: summary.lostBids.map(createLossDocument),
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
    ...(summary.confirmation && { confirmation: summary.confirmation }),
    validators: summary.duties.map(dutyDocument),
    report,
  };
}

/** What only some runs have. */
const partsDocument = ({
  devices,
  feeder,
  auctioneers = [],
  paper,
  priceDecimals,
}: Summary): object => ({
  ...(paper && { paper: createPaperDocument(paper) }),
  ...(devices.length > 0 && { devices: devices.map((one) => deviceDocument(one, priceDecimals)) }),
  ...(feeder && { feeder: feederDocument(feeder, priceDecimals) }),
  ...(auctioneers.length > 0 && { auctioneers: auctioneers.map(auctioneerDocument) }),
});

const createPaperDocument = (story: Story): object => ({
  id: story.id,
  shown: story.shown,
  story: Object.fromEntries(story.scenes),
  departures: story.departures,
  tablesCommand: story.tablesCommand,
});

const createLossDocument = ({ startMs, home, cause, code }: LostBid): object => ({
  start: new Date(startMs).toISOString(),
  home,
  cause,
  code: code ?? null,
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
