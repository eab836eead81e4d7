// A chart as an SVG file that stands alone, drawn by ECharts without a browser (decision 0043).
import { BarChart, LineChart, ScatterChart } from 'echarts/charts';
import { GridComponent, LegendComponent, TitleComponent } from 'echarts/components';
import { init, use } from 'echarts/core';
import { SVGRenderer } from 'echarts/renderers';
import type { Axis, Chart, Series } from './result.js';

use([
  ...[BarChart, LineChart, ScatterChart],
  ...[GridComponent, LegendComponent, TitleComponent, SVGRenderer],
]);

const SIZE = { width: 860, height: 420 };
/** Okabe and Ito's, told apart by the colour-blind too; then enough for a run of each market. */
const COLOURS = [
  ...['#0072b2', '#d55e00', '#009e73', '#cc79a7', '#e69f00', '#56b4e9', '#444444'],
  ...['#882255', '#999933', '#332288'],
];
const INK = '#333333';
/** More names than so many stand aslant. */
const MAX_UPRIGHT = 12;
const HOURS_BETWEEN_MARKS = [0.25, 0.5, 1, 2, 3, 6, 12, 24, 48, 168];
const MAX_MARKS = 12;
const LEGEND_ROW_CHARACTERS = 130;
/** With one of these in a name no browser shows the file. */
const NOT_XML = /(?![\t\n\r])[\p{Cc}\ufffe\uffff]/gu;

export function svgOf(chart: Omit<Chart, 'name'>): string {
  const hasZero = chart.y.includesZero === true || chart.series.some(({ kind }) => kind === 'bars');
  const drawing = init(null, null, { renderer: 'svg', ssr: true, ...SIZE });
  drawing.setOption({
    ...{ animation: false, backgroundColor: '#ffffff', color: COLOURS },
    textStyle: { fontFamily: 'sans-serif', color: INK },
    title: { text: chart.title, left: 'center', top: 8, textStyle: { fontSize: 15 } },
    legend: {
      show: chart.series.length > 1,
      bottom: 6,
      formatter: withRoom,
    },
    grid: { left: 70, right: 30, top: 44, bottom: measureBottom(chart) },
    xAxis: { ...across(chart), nameGap: 28 },
    yAxis: { ...axisOf(chart.y), scale: !hasZero },
    series: chart.series.map(seriesOf),
  });
  const svg = drawing.renderToSVGString();
  drawing.dispose();
  return `${withOwnNames(svg).replace(NOT_XML, '?')}\n`;
}

/** ECharts lays out for Arial; who looks may have a font that is a fifth wider. */
const withRoom = (name: string): string => name + ' '.repeat(2 + Math.ceil(name.length / 3));

/** Returns the pixels below the plot area: labels of the x axis, and the rows of the legend. */
function measureBottom({ series }: Pick<Chart, 'series'>): number {
  const characters = series.reduce((sum, { name }) => sum + withRoom(name).length, 0);
  const rows = Math.max(series.length > 4 ? 2 : 1, Math.ceil(characters / LEGEND_ROW_CHARACTERS));
  return 56 + 20 * rows;
}

/** ECharts numbers its drawings and their styles through: a file would depend on those before. */
function withOwnNames(svg: string): string {
  const names = new Map<string, string>();
  return svg.replace(/>[^<]*<\/text>|\bzr\d+-[a-z]+-?\d+/g, (name) => {
    if (name.startsWith('>')) return name;
    if (!names.has(name)) names.set(name, `n${names.size}`);
    return names.get(name) ?? name;
  });
}

const axisOf = ({ title, scale, min, max, isWhole }: Axis) => ({
  ...{ type: scale === 'log' ? 'log' : 'value', min, max },
  ...{ name: title, nameLocation: 'middle', nameGap: 46, nameTextStyle: { color: INK } },
  axisLine: { onZero: false },
  ...(isWhole === true && { minInterval: 1 }),
});

function across({ x, series }: Pick<Chart, 'x' | 'series'>): object {
  const places = [...new Set(series.flatMap(({ points }) => points.map(([place]) => place)))];
  if (places.some((place) => typeof place === 'string')) {
    const axisLabel = places.length > MAX_UPRIGHT ? { rotate: 45 } : { interval: 0 };
    return { ...axisOf(x), type: 'category', data: places, axisLabel };
  }
  if (x.scale !== 'hours') return { ...axisOf(x), scale: true };
  const hours = (places as number[]).sort((a, b) => a - b);
  const [first = 0, last = first] = [hours[0], hours.at(-1)];
  const interval = HOURS_BETWEEN_MARKS.find((step) => (last - first) / step <= MAX_MARKS) ?? 720;
  return {
    ...axisOf(x),
    min: Math.floor(first / interval) * interval,
    max: Math.ceil(last / interval) * interval,
    ...{ interval, axisLabel: { formatter: interval < 24 ? clockText : dayText } },
  };
}

const two = (n: number): string => String(Math.floor(n)).padStart(2, '0');
const clockText = (hours: number): string => `${two(hours % 24)}:${two((hours * 60) % 60)}`;
const dayText = (hours: number): string => `day ${Math.floor(hours / 24) + 1}`;

function seriesOf({ name, kind, points }: Series): object {
  const all = {
    name,
    data: points,
    silent: true,
    emphasis: { disabled: true },
  };
  if (kind === 'bars') return { ...all, type: 'bar' };
  if (kind === 'points') return { ...all, type: 'scatter', symbolSize: 8 };
  const lineStyle = { width: 1.75, type: kind === 'dashed' ? 'dashed' : 'solid' };
  return { ...all, type: 'line', lineStyle, symbol: kind === 'marked' ? 'circle' : 'none' };
}
