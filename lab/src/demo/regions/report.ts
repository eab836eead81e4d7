// The report of two regions: the tie and the bills, with links to the report of each region.
import { timeOfDay } from '../../../../operator/src/chainTime.js';
import { BLUE, GREEN, GREY, ORANGE, RED, renderFigure } from '../../results/figure.js';
import { escapeHtml, renderPage, renderTable } from '../../results/html.js';
import { renderChecks } from '../report.js';
import { listFacts, listRegionColumns } from './print.js';
import type { RegionLine, RegionsSummary } from './summary.js';

function renderFlow({ regions, tie, periods, capacityWh }: RegionsSummary): string {
  const toKw = (wh: bigint): number => (Number(wh) / Number(capacityWh)) * (tie.capacityW / 1000);
  const sellers = ([0, 1] as const).filter((side) => side === 0 || regions[side].exportWh > 0n);
  return renderFigure({
    title: 'Flow over the tie, and its capacity; times are UTC',
    unit: 'kW',
    label: (index) => timeOfDay(periods[index]?.startMs ?? 0),
    series: [
      ...sellers.map((side) => ({
        name: `sold by the ${regions[side].name}`,
        colour: side === 0 ? GREEN : BLUE,
        kind: 'bars' as const,
        values: periods.map(({ soldWh }) => toKw(soldWh[side])),
      })),
      {
        name: 'possible without a limit',
        colour: ORANGE,
        kind: 'line',
        values: periods.map(({ wantedWh }) => toKw(wantedWh)),
      },
      {
        name: 'capacity',
        colour: RED,
        kind: 'dashed',
        values: periods.map(() => toKw(capacityWh)),
      },
    ],
  });
}

function renderBills({ regions }: RegionsSummary): string {
  const listAmounts = (of: (region: RegionLine) => bigint): readonly number[] =>
    regions.map((region) => Number(of(region)) / 10 ** (region.summary.priceDecimals + 3));
  return renderFigure({
    title: "Each region's bills; below zero, its homes are paid",
    unit: 'currency',
    label: (index) => regions[index]?.name ?? '',
    series: [
      { name: 'grid only', colour: GREY, kind: 'bars', values: listAmounts((r) => r.gridOnly) },
      { name: 'alone', colour: BLUE, kind: 'bars', values: listAmounts((r) => r.alone) },
      { name: 'with the tie', colour: GREEN, kind: 'bars', values: listAmounts((r) => r.bill) },
    ],
  });
}

export function renderRegions(summary: RegionsSummary): string {
  const { regions, checks } = summary;
  const columns = listRegionColumns(summary);
  const facts = listFacts(summary).map((fact) => `<li>${escapeHtml(fact)}</li>`);
  const links = regions.map(
    ({ name, chainId }) =>
      `<li><a href="${name}/report.html">The ${name}'s homes and market</a>, on chain ` +
      `<code>${chainId}</code></li>`,
  );
  return renderPage(`Busbar demo: a village and a town, ${regions[0].summary.source}`, [
    `<ul>${facts.join('')}</ul>`,
    '<h2>The tie</h2>',
    renderFlow(summary),
    '<h2>The regions</h2>',
    renderBills(summary),
    renderTable(
      columns.map(({ title }) => title),
      regions.map((region) => columns.map(({ of }) => of(region))),
    ),
    `<ul>${links.join('')}</ul>`,
    '<h2>Checks</h2>',
    renderChecks(checks),
  ]);
}
