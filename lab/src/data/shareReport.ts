// The tables and the plot of `busbar data share`.
import { csvText } from '../../../formats/src/files/csvOut.js';
import { printLine, printTable } from '../../../platform/src/print.js';
import { svgOf } from '../results/chart.js';
import type { Allocation, KeyComparison } from './share.js';

type KeyResult = KeyComparison['keys'][number];

/** With more consumers the bars become too thin, and the plot shows only the totals. */
const MAX_PLOTTED_CONSUMERS = 30;

const nameKey = ({ key, shares }: KeyResult): string =>
  shares === undefined ? key : `${key}, ${shares} shares`;

export function printAllocation({ shared, points, differences }: Allocation): void {
  printTable('Metering points (kWh)', points, [
    { title: 'point', of: (point) => point.id },
    { title: 'direction', of: (point) => point.direction },
    { title: 'measured', of: (point) => point.measured, right: true },
    { title: 'shared', of: (point) => point.shared, right: true },
  ]);
  printTable("Intervals in which the DSO's figure differs (kWh)", differences ?? [], [
    { title: 'from', of: (one) => one.start },
    { title: 'point', of: (one) => one.id },
    { title: 'direction', of: (one) => one.direction },
    { title: 'DSO', of: (one) => one.delivered, right: true },
    { title: 'computed', of: (one) => one.computed, right: true },
    { title: 'booked', of: (one) => (one.kind === 'unreconciled' ? 'computed' : 'DSO') },
  ]);
  if (differences?.length === 0) printLine("The DSO's figures agree with the key within 1 Wh.");
  printLine(`Shared: ${shared} kWh`);
}

export function printComparison(comparison: KeyComparison): void {
  const { consumption, generation, keys, suggestedShares } = comparison;
  printTable(`Keys (${consumption} kWh consumed, ${generation} kWh generated)`, keys, [
    { title: 'key', of: nameKey },
    { title: 'shared kWh', of: (result) => result.shared, right: true },
  ]);
  printTable('Suggested static shares', suggestedShares, [
    { title: 'point', of: (row) => row.point },
    { title: 'share', of: (row) => row.share },
  ]);
}

/** The suggested shares as the CSV table that `--shares` reads. */
export const formatShares = ({ suggestedShares }: KeyComparison): string =>
  csvText([['point', 'share'], ...suggestedShares.map((row) => [row.point, row.share])], 'en');

/** An SVG file of what each consumer gets under each key. */
export function plotComparison({ keys, suggestedShares }: KeyComparison): string {
  const listBars = ({ points, shared }: KeyResult): [string, number][] =>
    suggestedShares.length > MAX_PLOTTED_CONSUMERS
      ? [['all', Number(shared)]]
      : points
          .filter((point) => point.direction === 'consumption')
          .map((point) => [point.id, Number(point.shared)]);
  return svgOf({
    title: 'Shared energy by key',
    x: { title: '' },
    y: { title: 'shared (kWh)' },
    series: keys.map((result) => ({
      name: `${nameKey(result)}: ${Number(result.shared).toFixed(1)} kWh`,
      kind: 'bars',
      points: listBars(result),
    })),
  });
}
