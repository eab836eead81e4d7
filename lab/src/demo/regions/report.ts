// The report of two regions: the tie and the bills, with links to the report of each region.
import { timeOfDay } from '../../../../operator/src/chainTime.js';
import { GRID, INK, lighten, NEIGHBOURS, ROOF, renderFigure } from '../../results/figure.js';
import { renderPage } from '../../results/html.js';
import { describeSaving } from '../headline.js';
import {
  type KeyFigure,
  renderChecks,
  renderDetails,
  renderFacts,
  renderOpening,
  renderScope,
  renderSection,
  renderText,
} from '../reportParts.js';
import { formatEnergy } from '../show.js';
import { areBillsKnown } from '../summary.js';
import { capitalise, describeRegionsLead, listFacts, tabulateRegions } from './print.js';
import type { RegionLine, RegionsSummary } from './summary.js';

function renderFlow({ regions, tie, periods, capacityWh }: RegionsSummary): string {
  const toKw = (wh: bigint): number => (Number(wh) / Number(capacityWh)) * (tie.capacityW / 1000);
  const sellers = ([0, 1] as const).filter((side) => side === 0 || regions[side].exportWh > 0n);
  return renderFigure({
    title: 'Flow over the tie, and its capacity',
    unit: 'kW',
    isStacked: true,
    label: (index) => timeOfDay(periods[index]?.startMs ?? 0),
    series: [
      ...sellers.map((side) => ({
        name: `Sold by the ${regions[side].name}`,
        total: formatEnergy(regions[side].exportWh),
        colour: side === 0 ? NEIGHBOURS : lighten(NEIGHBOURS),
        kind: 'bars' as const,
        values: periods.map(({ soldWh }) => toKw(soldWh[side])),
      })),
      {
        name: 'Possible without a limit',
        colour: ROOF,
        kind: 'line',
        values: periods.map(({ wantedWh }) => toKw(wantedWh)),
      },
      {
        name: 'Capacity',
        colour: INK,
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
    unit: regions[0].summary.currency,
    label: (index) => regions[index]?.name ?? '',
    series: [
      {
        name: 'With the grid alone',
        colour: GRID,
        kind: 'bars',
        values: listAmounts((r) => r.gridOnly),
      },
      {
        name: 'Without the tie',
        colour: lighten(NEIGHBOURS),
        kind: 'bars',
        values: listAmounts((r) => r.alone),
      },
      {
        name: 'With the tie',
        colour: NEIGHBOURS,
        kind: 'bars',
        values: listAmounts((r) => r.bill),
      },
    ],
  });
}

function listKeyFigures({ regions, energyWh, periods }: RegionsSummary): readonly KeyFigure[] {
  const savings = regions
    .filter(({ summary }) => areBillsKnown(summary))
    .map(({ name, summary, alone, bill }) => {
      const { figure, text, isLoss } = describeSaving(alone - bill, summary, 'with the tie');
      return {
        name: `${capitalise(name)} ${isLoss ? 'loses' : 'saves'}`,
        value: figure,
        note: text,
      };
    });
  const full = periods.filter(({ isFull }) => isFull).length;
  return [
    ...savings,
    { name: 'Over the tie', value: formatEnergy(energyWh), note: 'in both directions' },
    { name: 'The tie was full in', value: `${full} of ${periods.length}`, note: 'periods' },
  ];
}

export function renderRegions(summary: RegionsSummary): string {
  const { regions, checks } = summary;
  const links = regions.map(
    ({ name, chainId }) =>
      `<p><a href="${name}/report.html">The ${name}'s homes and market</a>` +
      `<small>Chain ${chainId}</small></p>`,
  );
  const lead = describeRegionsLead(summary);
  return renderPage('Busbar demo: a village and a town', [
    renderScope(regions[0].summary),
    renderOpening({ lead, checks, figures: listKeyFigures(summary), chart: renderFlow(summary) }),
    renderSection('In short', [renderFacts(listFacts(summary))]),
    renderSection('Regions', [
      ...(regions.every((region) => areBillsKnown(region.summary)) ? [renderBills(summary)] : []),
      renderText(
        'The bills without the tie ("alone") have the same meter readings and local trades, with ' +
          'the grid in place of the tie.',
        'small quiet',
      ),
      renderDetails(tabulateRegions(summary)),
      ...links,
    ]),
    renderChecks(checks),
  ]);
}
