// The summary of a run of two regions: what crossed the tie, the bills with and without it, and the
// checks that span both chains (ties 8.2). Pure.
import { largest, least, sumOf } from '../../../../core/src/amount.js';
import { sureNetWh, type Taste } from '../foresight.js';
import { createMoneyFormat, dayTime, kWh } from '../show.js';
import type { Check, Summary } from '../summary.js';
import type { EndBooks } from './flows.js';
import { mapPair, type Pair, type Region, type TieTerms } from './scenario.js';

export interface RegionRun extends Region {
  readonly chainId: string;
  readonly summary: Summary;
  readonly end: EndBooks;
}

export interface RegionLine extends RegionRun {
  readonly bill: bigint;
  /** With the same meter readings, but without the tie. */
  readonly alone: bigint;
  readonly gridOnly: bigint;
  readonly exportWh: bigint;
  readonly importWh: bigint;
}

export interface TiePeriod {
  readonly period: bigint;
  readonly startMs: number;
  /** What each region sold to the other. */
  readonly soldWh: Pair<bigint>;
  /** What one region was sure to have left and the other to lack, whatever the capacity. */
  readonly wantedWh: bigint;
  readonly isFull: boolean;
}

export interface RegionsSummary {
  readonly regions: Pair<RegionLine>;
  readonly tie: TieTerms;
  readonly capacityWh: bigint;
  readonly energyWh: bigint;
  readonly periods: readonly TiePeriod[];
  /** Those of the tie, then those of each chain. */
  readonly checks: readonly Check[];
}

export function summariseRegions(
  runs: Pair<RegionRun>,
  { tie, taste }: { readonly tie: TieTerms; readonly taste: Taste },
): RegionsSummary {
  const regions = mapPair(runs, sumRegion);
  const { capacityWh } = runs[0].end;
  const periods = runs[0].summary.periods.map(({ period, startMs }, index): TiePeriod => {
    const soldWh = mapPair(runs, ({ end }) => end.flows[index]?.exportWh ?? 0n);
    const [a, b] = mapPair(runs, ({ profiles }) =>
      sumOf(profiles.homes.map((home) => sureNetWh(home, index, taste))),
    );
    const wantedWh = largest(0n, largest(least(a, -b), least(b, -a)));
    return { period, startMs, soldWh, wantedWh, isFull: soldWh.includes(capacityWh) };
  });
  const energyWh = sumOf(regions.map(({ exportWh }) => exportWh));
  const isIdle = energyWh === 0n && periods.every(({ wantedWh }) => wantedWh === 0n);
  const checks = [
    // A wrong forecast can make a contract a loss, which is no fault of the chains.
    ...(runs[0].summary.foresightError === undefined ? [] : [checkSavings(regions, isIdle)]),
    checkBalances(regions),
    checkFlows(regions, periods),
    ...regions.flatMap(({ name, summary }) =>
      summary.checks.map((check) => ({ ...check, name: `${name}: ${check.name}` })),
    ),
  ];
  return { regions, tie, capacityWh, energyWh, periods, checks };
}

/** The periods in which the regions had something to trade, but nothing crossed. */
export const listMissed = ({ periods }: RegionsSummary): readonly TiePeriod[] =>
  periods.filter(({ wantedWh, soldWh }) => wantedWh > 0n && sumOf(soldWh) === 0n);

function sumRegion(run: RegionRun): RegionLine {
  const { homes, savedByTies } = run.summary;
  const bill = sumOf(homes.map((home) => home.bill));
  return {
    ...run,
    bill,
    alone: bill + savedByTies,
    gridOnly: sumOf(homes.map(({ gridOnly }) => gridOnly)),
    exportWh: sumOf(run.end.flows.map(({ exportWh }) => exportWh)),
    importWh: sumOf(run.end.flows.map(({ importWh }) => importWh)),
  };
}

function checkSavings(regions: Pair<RegionLine>, isIdle: boolean): Check {
  if (isIdle)
    return {
      name: 'no region pays more than alone',
      ok: regions.every(({ bill, alone }) => bill <= alone),
      detail: 'in these hours, neither region had energy left that the other lacked',
    };
  const { amount } = createMoneyFormat(regions[0].summary);
  const bills = regions.map(
    ({ name, bill, alone }) => `${name} ${amount(bill)} instead of ${amount(alone)}`,
  );
  const isUnused = regions.every(({ exportWh }) => exportWh === 0n);
  const advice = isUnused ? '; no contract was made in time: leave out --rate, or lower it' : '';
  return {
    name: 'both regions pay less than alone',
    ok: regions.every(({ bill, alone }) => bill < alone),
    detail: `${bills.join(', ')}${advice}`,
  };
}

function checkBalances(regions: Pair<RegionLine>): Check {
  const { exact } = createMoneyFormat(regions[0].summary);
  return {
    name: "the tie's balances add up to zero",
    ok: sumOf(regions.map(({ end }) => end.balance)) === 0n,
    detail: regions.map(({ name, end }) => `${name} ${exact(end.balance)}`).join(', '),
  };
}

function checkFlows([village, town]: Pair<RegionLine>, periods: readonly TiePeriod[]): Check {
  const describeFaults = (seller: RegionLine, buyer: RegionLine): readonly string[] =>
    periods.flatMap(({ startMs }, index) => {
      const exportWh = seller.end.flows[index]?.exportWh ?? 0n;
      const importWh = buyer.end.flows[index]?.importWh ?? 0n;
      const { capacityWh } = seller.end;
      if (exportWh === importWh && exportWh <= capacityWh) return [];
      return [
        `${dayTime(startMs)} UTC: ${seller.name} exported ${kWh(exportWh)} and ${buyer.name} ` +
          `imported ${kWh(importWh)} of at most ${kWh(capacityWh)} kWh`,
      ];
    });
  const faults = [...describeFaults(village, town), ...describeFaults(town, village)];
  return {
    name: 'export equals import, within the capacity',
    ok: faults.length === 0,
    detail: faults.join('; ') || `${periods.length} periods`,
  };
}
