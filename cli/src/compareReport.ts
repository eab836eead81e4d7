// The HTML of `busbar market compare`: one file that needs nothing from anywhere, with the table
// and a plot of each of its quantities.
import type { CompareReport } from '../../market/src/file/compare.js';
import { type Compared, comparedLines, COMPARISON, comparisonRows } from './printMarket.js';
import {
  BATTERY,
  GRID,
  lighten,
  NEIGHBOURS,
  ROOF,
  renderFigure,
  type FigureSeries,
} from '../../lab/src/results/figure.js';
import { renderPage, renderTable } from '../../lab/src/results/html.js';

export function compareReport(report: CompareReport, file: string): string {
  const compared = comparedLines(report).flatMap(({ name, result }) =>
    result === undefined ? [] : [{ name, ...result }],
  );
  const series = (
    look: Omit<FigureSeries, 'values'>,
    of: (one: Compared) => string | null,
  ): FigureSeries => ({
    ...look,
    // For the screen only.
    values: compared.map((one) => (of(one) === null ? undefined : Number(of(one)))),
  });
  const figure = (title: string, unit: string, shown: readonly FigureSeries[]): string =>
    renderFigure({
      title,
      unit,
      label: (i) => compared[i]?.name ?? '',
      hasNames: true,
      series: shown,
    });
  const bars = (name: string, colour: string) => ({ name, colour, kind: 'bars' }) as const;
  const points = (name: string, colour: string) => ({ name, colour, kind: 'points' }) as const;
  return renderPage('Markets compared', [
    renderTable(['orders'], [[file]]),
    renderTable(COMPARISON, comparisonRows(report)),
    figure('Traded between neighbours', 'kWh', [
      series(bars('volume', NEIGHBOURS), ({ volume }) => volume),
    ]),
    figure('Prices of the trades', 'currency per kWh', [
      series(bars('average', GRID), ({ prices }) => prices.average),
      series(points('least', BATTERY), ({ prices }) => prices.least),
      series(points('most', ROOF), ({ prices }) => prices.most),
    ]),
    figure('Welfare: the value of the trades to buyers and sellers together', 'currency', [
      series(bars('welfare', NEIGHBOURS), ({ welfare }) => welfare),
    ]),
    figure(
      'What buyers pay and sellers receive, including energy traded with the grid',
      'currency',
      [
        series(bars('buyers with the grid alone', GRID), (one) => one.gridOnlyBuyersPay),
        series(bars('buyers pay', BATTERY), (one) => one.buyersPay),
        series(bars('sellers with the grid alone', lighten(GRID)), (one) => one.gridOnlySellersGet),
        series(bars('sellers get', ROOF), (one) => one.sellersGet),
      ],
    ),
  ]);
}
