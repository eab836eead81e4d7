// The member's days as stacked bars: the shared energy below, the grid's above it.
import { printFixed, printMinimal } from '../../../../core/src/decimal.js';
import { MARKS, written } from '../../../../bills/src/statement/numbers.js';
import type { ChartDay, Printable } from '../../../../bills/src/document/model.js';
import type { Language } from '../../../../messages/generated/languages.js';
import { type Box, COLOURS, HEADING, PAGE, type Sheet, SMALL, type TextStyle } from './sheet.js';
import type { PdfWords } from './words.js';

interface Bar {
  readonly day: string;
  /** Stands below the bar in place of its day. */
  readonly tick?: string;
  readonly wh: number;
  readonly sharedWh: number;
}

interface Chart {
  readonly direction: 'import' | 'export';
  readonly bars: readonly Bar[];
  readonly language: Language;
}

const HEIGHT = { least: 40, most: 56 };
const GAP = 10;
const AXIS: TextStyle = { ...SMALL, size: 7 };

function listBars(days: readonly ChartDay[], direction: Chart['direction']): Bar[] {
  return days.map(({ day, importWh, sharedImportWh, exportWh, sharedExportWh }) => {
    const [wh, sharedWh] =
      direction === 'import' ? [importWh, sharedImportWh] : [exportWh, sharedExportWh];
    // A DSO's own share can exceed the metered value.
    return { day, wh: Math.max(wh, sharedWh), sharedWh };
  });
}

/** 1, 2 or 5 times a power of ten, so that at most four steps reach the highest bar. */
function chooseStepWh(highestWh: number): number {
  for (let power = 1; ; power *= 10)
    for (const step of [power, 2 * power, 5 * power]) if (4 * step >= highestWh) return step;
}

function formatTick(day: string, isOneMonth: boolean, words: PdfWords): string {
  const [, month = 1, date = 1] = day.split('-').map(Number);
  if (isOneMonth) return String(date);
  return words.tick({ day: date, month });
}

export function drawPlot(
  sheet: Sheet,
  { bars, language }: Omit<Chart, 'direction'>,
  box: Box,
): void {
  const highestWh = Math.max(...bars.map(({ wh }) => wh));
  const stepWh = chooseStepWh(highestWh);
  const topWh = Math.ceil(highestWh / stepWh) * stepWh;
  const findY = (wh: number): number => box.y + box.height * (1 - wh / topWh);
  const [x, width] = [box.x + 8, box.width - 8];
  for (let wh = 0; wh <= topWh; wh += stepWh) {
    sheet.fill({ x, y: findY(wh), width, height: 0.12 }, wh === 0 ? COLOURS.quiet : COLOURS.line);
    const label = printMinimal(BigInt(wh), 3).replace('.', MARKS[language].decimal);
    sheet.write(label, { x: x - 1.5, y: findY(wh) + 0.9 }, { ...AXIS, align: 'right' });
  }
  const pitch = width / bars.length;
  const barWidth = Math.min(pitch * 0.72, 10);
  const isOneMonth = new Set(bars.map(({ day }) => day.slice(0, 7))).size === 1;
  const tickWidth = Math.max(...bars.map(({ tick }) => (tick ? sheet.measure(tick, AXIS) : 0)));
  const labelEvery = Math.ceil(Math.max(isOneMonth ? 4.5 : 12, tickWidth + 0.4) / pitch);
  for (const [i, { day, tick, wh, sharedWh }] of bars.entries()) {
    const middle = x + (i + 0.5) * pitch;
    const drawPart = (fromWh: number, toWh: number, colour: string): void => {
      const [y, height] = [findY(toWh), findY(fromWh) - findY(toWh)];
      if (height > 0) sheet.fill({ x: middle - barWidth / 2, y, width: barWidth, height }, colour);
    };
    drawPart(0, sharedWh, COLOURS.shared);
    drawPart(sharedWh, wh, COLOURS.grid);
    if (i % labelEvery !== 0) continue;
    const at = { x: middle, y: findY(0) + 3.5 };
    sheet.write(tick ?? formatTick(day, isOneMonth, sheet.words), at, { ...AXIS, align: 'centre' });
  }
}

function drawChart(sheet: Sheet, chart: Chart, box: Box): void {
  const { bars, direction, language } = chart;
  const { words } = sheet;
  const { title, shared, rest } = words.chart[direction];
  const wh = bars.reduce((sum, bar) => sum + bar.wh, 0);
  const sharedWh = bars.reduce((sum, bar) => sum + bar.sharedWh, 0);
  const formatKwh = (value: number): string =>
    `${written(printFixed(BigInt(Math.round(value)), 3), 1, language)} kWh`;
  const titleEnd = sheet.write(title, { x: box.x, y: box.y + 4 }, HEADING);
  sheet.write(formatKwh(wh), { x: titleEnd + 2.5, y: box.y + 4 }, { size: HEADING.size });
  const percent = Math.round((100 * sharedWh) / wh);
  const legend = [
    [COLOURS.shared, `${shared} ${formatKwh(sharedWh)} (${percent} %)`],
    [COLOURS.grid, `${rest} ${formatKwh(wh - sharedWh)}`],
  ] as const;
  const isNarrow = box.width < PAGE.width;
  let [x, y] = [box.x, box.y + 9];
  for (const [i, [colour, text]] of legend.entries()) {
    if (isNarrow && i > 0) [x, y] = [box.x, y + 4];
    sheet.fill({ x, y: y - 2.2, width: 2.4, height: 2.4 }, colour, 0.5);
    x = sheet.write(text, { x: x + 3.8, y }, SMALL) + 6;
  }
  sheet.write(words.perDay, { x: box.x + box.width, y }, { ...AXIS, align: 'right' });
  drawPlot(sheet, chart, { ...box, y: y + 3.5, height: box.y + box.height - y - 8 });
}

/** Draws each direction that has energy, and leaves `spare` mm of the page if it can. */
export function drawCharts(sheet: Sheet, { days, document }: Printable, spare: number): void {
  const charts = (['import', 'export'] as const)
    .map((direction) => ({ direction, bars: listBars(days, direction) }))
    .filter(({ bars }) => bars.some(({ wh }) => wh > 0));
  if (charts.length === 0) return;
  sheet.y += 5;
  sheet.reserve(HEIGHT.least);
  const height = Math.max(HEIGHT.least, Math.min(HEIGHT.most, PAGE.bottom - sheet.y - spare));
  const width = (PAGE.width + GAP) / charts.length - GAP;
  for (const [i, chart] of charts.entries()) {
    const box = { x: PAGE.left + i * (width + GAP), y: sheet.y, width, height };
    drawChart(sheet, { ...chart, language: document.language }, box);
  }
  sheet.y += height;
}
