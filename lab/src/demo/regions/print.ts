// The summary of two regions as one JSON document, and as tables for people.
import { largest, sumOf } from '../../../../core/src/amount.js';
import { timeOfDay } from '../../../../operator/src/chainTime.js';
import { type Column, printLine, printTable } from '../../../../operator/src/print.js';
import { CHANNEL_TITLES } from '../energySplit.js';
import { describeForecast } from '../headline.js';
import { createForecastFields, printChecks, summaryDocument, totalsOf } from '../printSummary.js';
import { kWh, kWhMinimal, moneyWords } from '../show.js';
import { areBillsKnown } from '../summary.js';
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
  const { source, rate, wallSeconds, priceDecimals } = regions[0].summary;
  const describeRegion = (region: RegionLine): object => {
    const { name, chainId, retail, feedIn } = region;
    const own = summaryDocument(region.summary, reports.findReport(name));
    const bills = { ...own.bills, ...describeBills([region], priceDecimals) };
    return { name, chainId, retail, feedIn, ...own, bills };
  };
  return {
    source,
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

export function listRegionColumns({ regions }: RegionsSummary): readonly Column<RegionLine>[] {
  const { currency } = moneyWords(regions[0].summary.priceDecimals);
  const showKnown = ({ summary }: RegionLine, money: bigint): string =>
    areBillsKnown(summary) ? currency(money) : '?';
  const figures: readonly Column<RegionLine>[] = [
    { title: 'homes', of: ({ summary }) => String(summary.homes.length) },
    { title: 'with PV', of: ({ summary }) => String(summary.homes.filter((h) => h.hasPv).length) },
    { title: 'retail', of: ({ retail }) => retail },
    { title: 'feed-in', of: ({ feedIn }) => feedIn },
    ...(['byContract', 'shared'] as const).map((channel) => ({
      title: `${CHANNEL_TITLES[channel]} kWh`,
      of: ({ summary }: RegionLine) => kWh(totalsOf(summary).split[channel].boughtWh),
    })),
    { title: 'grid only', of: ({ gridOnly }) => currency(gridOnly) },
    { title: 'alone', of: (region) => showKnown(region, region.alone) },
    { title: 'with the tie', of: (region) => showKnown(region, region.bill) },
    { title: 'saved', of: (region) => showKnown(region, region.alone - region.bill) },
    {
      title: 'gain %',
      of: ({ summary }) =>
        areBillsKnown(summary) ? (summary.gain.percent?.toFixed(1) ?? '-') : '?',
    },
    { title: 'suspended', of: ({ summary }) => String(summary.suspended) },
  ];
  return [
    { title: 'region', of: ({ name }) => name },
    ...figures.map((column) => ({ ...column, right: true })),
  ];
}

export function listFacts(summary: RegionsSummary): readonly string[] {
  const { regions, tie, periods } = summary;
  const [village, town] = regions;
  const { currency } = moneyWords(village.summary.priceDecimals);
  const [debtor, creditor] = village.end.balance > 0n ? [village, town] : [town, village];
  const full = periods.filter(({ isFull }) => isFull).map(({ startMs }) => timeOfDay(startMs));
  const missed = listMissed(summary).map(({ startMs }) => timeOfDay(startMs));
  const fees = sumOf(regions.map(({ importWh, end }) => importWh * end.fee));
  const cause =
    village.summary.foresightError === undefined
      ? 'the homes did not expect it, or this machine was too busy'
      : 'on a busy machine, try a lower --rate';
  return [
    describeForecast(village.summary),
    `The ${village.name} sold ${kWh(village.exportWh)} kWh to the ${town.name}, and bought ` +
      `${kWh(village.importWh)} kWh from it.`,
    full.length === 0
      ? 'The tie was never full.'
      : `The tie was full in ${full.length} of ${periods.length} periods, first at ${full[0]} ` +
        `and last at ${full.at(-1)} UTC.`,
    ...(missed.length === 0
      ? []
      : [
          `No contract was made for ${missed.join(', ')} UTC, although there was energy to ` +
            `trade; ${cause}.`,
        ]),
    `The ${debtor.name} owes the ${creditor.name} ${currency(debtor.end.balance)}. Buyers paid ` +
      `their own DSO ${currency(fees)} in fees, ${tie.fee} per kWh.`,
    '"Alone" is the bill for the same meter readings and local trades, with the grid in place of ' +
      'the tie.',
  ];
}

const MAX_ROWS = 24;
const BAR_COLUMNS = 40;

/** Draws a bar for each period, or for each hour of a whole day. */
function printFlow({ periods, capacityWh, tie }: RegionsSummary): void {
  const size = Math.ceil(periods.length / MAX_ROWS);
  const rows = Array.from({ length: Math.ceil(periods.length / size) }, (_, row) =>
    periods.slice(row * size, (row + 1) * size),
  );
  const computeLoad = (row: readonly TiePeriod[]): number =>
    Number(sumOf(row.map(({ soldWh }) => largest(...soldWh)))) / (row.length * Number(capacityWh));
  const drawBar = (row: readonly TiePeriod[]): string =>
    `${'#'.repeat(Math.floor(computeLoad(row) * BAR_COLUMNS)).padEnd(BAR_COLUMNS, '.')}|`;
  const capacityKw = tie.capacityW / 1000;
  printTable(`Flow over the tie ${tie.name}`, rows, [
    { title: 'UTC', of: ([first]) => timeOfDay(first?.startMs ?? 0) },
    { title: 'kW', of: (row) => (computeLoad(row) * capacityKw).toFixed(1), right: true },
    { title: `capacity ${capacityKw} kW|`, of: drawBar, right: true },
    { title: '', of: (row) => (row.every(({ isFull }) => isFull) ? 'full' : '') },
  ]);
}

export function printRegions(summary: RegionsSummary, { report }: Reports): void {
  printLine();
  printFlow(summary);
  const title = 'Bills of the regions; below zero, the homes are paid';
  printTable(title, summary.regions, listRegionColumns(summary));
  for (const fact of listFacts(summary)) printLine(fact);
  printLine();
  printChecks(summary, report);
}
