// The summary of two regions as one JSON document, and in words and tables.
import { largest, sumOf } from '../../../../core/src/amount.js';
import { timeOfDay } from '../../../../operator/src/chainTime.js';
import type { Column } from '../../../../platform/src/print.js';
import { CHANNEL_TITLES } from '../energySplit.js';
import {
  describeForecast,
  describeSaving,
  type Fact,
  type Lead,
  UNKNOWN_SAVING,
} from '../headline.js';
import { type PrintOptions, printResult } from '../printResult.js';
import {
  createMoneyFormat,
  describePeriods,
  formatEnergy,
  kWh,
  kWhMinimal,
  moneyWords,
} from '../show.js';
import { areBillsKnown } from '../summary.js';
import { createForecastFields, summaryDocument, totalsOf } from '../summaryDocument.js';
import { createTable, type Table, tabulateChecks } from '../tables.js';
import { listMissed, type RegionLine, type RegionsSummary, type TiePeriod } from './summary.js';

/** Where the reports are. */
export interface Reports {
  readonly report: string;
  readonly findReport: (region: string) => string;
}

function describeBills(regions: readonly RegionLine[], priceDecimals: number): object {
  const { moneyMinimal } = moneyWords(priceDecimals);
  const sum = (field: 'bill' | 'alone' | 'gridOnly'): bigint =>
    sumOf(regions.map((region) => region[field]));
  const isKnown = regions.every(({ summary }) => areBillsKnown(summary));
  return {
    market: moneyMinimal(sum('bill')),
    alone: moneyMinimal(sum('alone')),
    gridOnly: moneyMinimal(sum('gridOnly')),
    saving: isKnown ? moneyMinimal(sum('gridOnly') - sum('bill')) : null,
    savingByTie: isKnown ? moneyMinimal(sum('alone') - sum('bill')) : null,
  };
}

function describeTie(summary: RegionsSummary): object {
  const { regions, tie, periods } = summary;
  const { moneyMinimal } = moneyWords(regions[0].summary.priceDecimals);
  return {
    name: tie.name,
    energy: kWhMinimal(summary.energyWh),
    capacityReached: periods.some(({ isFull }) => isFull),
    capacityKw: String(tie.capacityW / 1000),
    capacityPerPeriod: kWhMinimal(summary.capacityWh),
    fee: tie.fee,
    ends: regions.map(({ name, exportWh, importWh, end }) => ({
      region: name,
      export: kWhMinimal(exportWh),
      import: kWhMinimal(importWh),
      balance: moneyMinimal(end.balance),
    })),
    missedPeriods: listMissed(summary).map(({ period }) => String(period)),
    periods: periods.map(({ period, startMs, soldWh, isFull }) => ({
      period: String(period),
      start: new Date(startMs).toISOString(),
      energy: kWhMinimal(sumOf(soldWh)),
      capacityReached: isFull,
    })),
  };
}

/** Each of `regions` has the document of the demo of one region. */
export function createDocument(summary: RegionsSummary, reports: Reports): object {
  const { regions, checks } = summary;
  const { source, rate, wallSeconds, priceDecimals, currency } = regions[0].summary;
  const describeRegion = (region: RegionLine): object => {
    const { name, chainId, retail, feedIn } = region;
    const own = summaryDocument(region.summary, reports.findReport(name));
    const bills = { ...own.bills, ...describeBills([region], priceDecimals) };
    return { name, chainId, retail, feedIn, ...own, bills };
  };
  return {
    source,
    currency,
    rate,
    ...createForecastFields(regions[0].summary),
    wallSeconds: wallSeconds.toFixed(1),
    bills: describeBills(regions, priceDecimals),
    suspended: regions.reduce((sum, region) => sum + region.summary.suspended, 0),
    ties: [describeTie(summary)],
    regions: regions.map(describeRegion),
    checks,
    report: reports.report,
  };
}

export function tabulateRegions({ regions }: RegionsSummary): Table {
  const { currency } = moneyWords(regions[0].summary.priceDecimals);
  const unit = regions[0].summary.currency;
  const showKnown = ({ summary }: RegionLine, money: bigint): string =>
    areBillsKnown(summary) ? currency(money) : '?';
  const figures: readonly Column<RegionLine>[] = [
    { title: 'homes', of: ({ summary }) => String(summary.homes.length) },
    { title: 'with PV', of: ({ summary }) => String(summary.homes.filter((h) => h.hasPv).length) },
    { title: `retail ${unit}/kWh`, of: ({ retail }) => retail },
    { title: `feed-in ${unit}/kWh`, of: ({ feedIn }) => feedIn },
    ...(['byContract', 'shared'] as const).map((channel) => ({
      title: `${CHANNEL_TITLES[channel]} kWh`,
      of: ({ summary }: RegionLine) => kWh(totalsOf(summary).split[channel].boughtWh),
    })),
    { title: `grid only ${unit}`, of: ({ gridOnly }) => currency(gridOnly) },
    { title: `alone ${unit}`, of: (region) => showKnown(region, region.alone) },
    { title: `with the tie ${unit}`, of: (region) => showKnown(region, region.bill) },
    { title: `saved ${unit}`, of: (region) => showKnown(region, region.alone - region.bill) },
    {
      title: 'gain %',
      of: ({ summary }) =>
        areBillsKnown(summary) ? (summary.gain.percent?.toFixed(1) ?? '-') : '?',
    },
    { title: 'suspended', of: ({ summary }) => String(summary.suspended) },
  ];
  return createTable('Bills of the regions; below zero, the homes are paid', regions, [
    { title: 'region', of: ({ name }) => name },
    ...figures.map((column) => ({ ...column, right: true })),
  ]);
}

export function describeRegionsLead({ regions }: RegionsSummary): Lead {
  if (!regions.every(({ summary }) => areBillsKnown(summary))) return UNKNOWN_SAVING;
  const saved = sumOf(regions.map(({ alone, bill }) => alone - bill));
  const than = 'with the tie than without it, for both regions together';
  return describeSaving(saved, regions[0].summary, than);
}

export const capitalise = (name: string): string => name.charAt(0).toUpperCase() + name.slice(1);

function describeRegionBills({ name, summary, bill, alone, gridOnly }: RegionLine): Fact {
  const { amount } = createMoneyFormat(summary);
  const bills =
    `bills of ${amount(bill)}${bill < 0n ? ' (an income)' : ''}, against ${amount(alone)} ` +
    `without the tie and ${amount(gridOnly)} with the grid alone`;
  return [capitalise(name), areBillsKnown(summary) ? bills : 'its bills are not known'];
}

export function listFacts(summary: RegionsSummary): readonly Fact[] {
  const { regions, periods } = summary;
  const [village, town] = regions;
  const { amount, price } = createMoneyFormat(village.summary);
  const [debtor, creditor] = village.end.balance > 0n ? [village, town] : [town, village];
  const full = periods.filter(({ isFull }) => isFull).map(({ startMs }) => startMs);
  const missed = listMissed(summary).map(({ startMs }) => startMs);
  const fees = sumOf(regions.map(({ importWh, end }) => importWh * end.fee));
  const cause =
    village.summary.foresightError === undefined ? '; the homes may not have expected it' : '';
  const unused: Fact = [
    'Unused',
    `no contract in ${describePeriods(missed)}, although there was energy to trade${cause}`,
  ];
  return [
    ...regions.map(describeRegionBills),
    [
      'Tie',
      `the ${village.name} sold ${formatEnergy(village.exportWh)} to the ${town.name} and bought ` +
        `${formatEnergy(village.importWh)}; the tie was ` +
        (full.length === 0 ? 'never full' : `full in ${describePeriods(full)}`),
    ],
    ...(missed.length === 0 ? [] : [unused]),
    [
      'Balance',
      `the ${debtor.name} owes the ${creditor.name} ${amount(debtor.end.balance)}; buyers paid ` +
        `their own DSO ${amount(fees)} in fees, at ${price(town.end.fee)}`,
    ],
    ['Forecast', describeForecast(village.summary)],
  ];
}

const MAX_ROWS = 24;
const BAR_COLUMNS = 40;

/** Draws a bar for each period, or for each hour of a whole day. */
function tabulateFlow({ periods, capacityWh, tie }: RegionsSummary): Table {
  const size = Math.ceil(periods.length / MAX_ROWS);
  const rows = Array.from({ length: Math.ceil(periods.length / size) }, (_, row) =>
    periods.slice(row * size, (row + 1) * size),
  );
  const computeLoad = (row: readonly TiePeriod[]): number =>
    Number(sumOf(row.map(({ soldWh }) => largest(...soldWh)))) / (row.length * Number(capacityWh));
  const drawBar = (row: readonly TiePeriod[]): string =>
    `${'#'.repeat(Math.floor(computeLoad(row) * BAR_COLUMNS)).padEnd(BAR_COLUMNS, '.')}|`;
  const capacityKw = tie.capacityW / 1000;
  return createTable(`Flow over the tie ${tie.name}`, rows, [
    { title: 'UTC', of: ([first]) => timeOfDay(first?.startMs ?? 0) },
    { title: 'kW', of: (row) => (computeLoad(row) * capacityKw).toFixed(1), right: true },
    { title: `capacity ${capacityKw} kW|`, of: drawBar, right: true },
    { title: '', of: (row) => (row.every(({ isFull }) => isFull) ? 'full' : '') },
  ]);
}

export function printRegions(summary: RegionsSummary, options: PrintOptions): void {
  const { checks } = summary;
  const tables = [tabulateFlow(summary), tabulateRegions(summary), tabulateChecks(checks)];
  const lead = describeRegionsLead(summary);
  printResult({ lead, facts: listFacts(summary), checks, tables }, options);
}
