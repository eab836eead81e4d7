// A chart inside an HTML report, for values that are listed by period or by household. The marks
// are an SVG that stretches and the labels are HTML, so the text keeps its size at every width
// (decision 0043). The styles are in style.ts.
import { escapeHtml } from './html.js';

// The colours of the web UI, each of which stands for a source of energy.
export const ROOF = 'var(--roof)';
export const BATTERY = 'var(--battery)';
export const NEIGHBOURS = 'var(--neighbours)';
export const GRID = 'var(--grid)';
export const INK = 'var(--ink)';
export const ALARM = 'var(--alarm)';

/** Mixes a colour with the page's background. */
export const lighten = (colour: string): string => `color-mix(in srgb,${colour} 45%,var(--ground))`;

export interface FigureSeries {
  readonly name: string;
  /** Stands beside the name in the legend. */
  readonly total?: string;
  readonly kind: 'line' | 'dashed' | 'points' | 'bars';
  readonly colour: string;
  /** One value for each position on the x axis; undefined leaves a gap. */
  readonly values: readonly (number | undefined)[];
}

export interface Figure {
  readonly title: string;
  readonly unit: string;
  /** Returns the label of a position on the x axis. */
  readonly label: (index: number) => string;
  /** The labels are names, which are slanted if that lets more of them be shown. */
  readonly hasNames?: boolean;
  readonly isStacked?: boolean;
  readonly series: readonly FigureSeries[];
}

/** The SVG's coordinates run from 0 to this in both directions. */
const SIZE = 1000;
const MAX_BAR_WIDTH = 100;
const MAX_LABEL_LENGTH = 14;
const CHARACTER_PX = 8;
const SLANTED_LABEL_PX = 20;
/** The least width of the plot under each of the two sets of labels that style.ts switches. */
const PLOT_PX = { narrow: 280, broad: 480 } as const;
/** Distances between labels that give round times for periods of 5, 15 and 60 minutes. */
const LABEL_STEPS = [1, 2, 4, 6, 12, 24, 36, 72];

interface Scale {
  readonly ticks: readonly number[];
  /** The width of one position on the x axis. */
  readonly slot: number;
  readonly toY: (value: number) => number;
}

const round = (value: number, digits = 5): number => Number(value.toPrecision(digits));

/** The value from which a series is drawn: the bars below it on the same side of zero. */
function findBase({ series, isStacked }: Figure, one: FigureSeries, index: number): number {
  if (isStacked !== true || one.kind !== 'bars') return 0;
  const sign = Math.sign(one.values[index] ?? 0);
  return series
    .slice(0, series.indexOf(one))
    .map(({ kind, values }) => (kind === 'bars' ? (values[index] ?? 0) : 0))
    .reduce((sum, value) => sum + (Math.sign(value) === sign ? value : 0), 0);
}

/** The y axis always includes zero, and its ticks are 1, 2 or 5 times a power of ten apart. */
function computeScale(figure: Figure, length: number): Scale {
  const ends = figure.series.flatMap((one) =>
    one.values.map((value = 0, index) => value + findBase(figure, one, index)),
  );
  const [least, most] = [Math.min(0, ...ends), Math.max(0, ...ends)];
  const rough = (most - least || 1) / 5;
  const power = 10 ** Math.floor(Math.log10(rough));
  const step = power * ([1, 2, 5].find((factor) => factor * power >= rough) ?? 10);
  const first = Math.floor(round(least / step, 9));
  const count = Math.max(1, Math.ceil(round(most / step, 9)) - first);
  return {
    ticks: Array.from({ length: count + 1 }, (_, index) => round((first + index) * step)),
    slot: SIZE / Math.max(1, length),
    toY: (value) => round(SIZE * (1 - (value / step - first) / count)),
  };
}

function traceBars(figure: Figure, one: FigureSeries, { slot, toY }: Scale): readonly string[] {
  const group = figure.isStacked ? [one] : figure.series.filter(({ kind }) => kind === 'bars');
  const width = Math.min(MAX_BAR_WIDTH, (0.8 * slot) / group.length);
  return one.values.map((value = 0, index) => {
    if (value === 0) return '';
    const left = (index + 0.5) * slot + (group.indexOf(one) - group.length / 2) * width;
    const base = findBase(figure, one, index);
    return `M${round(left)} ${toY(base)}V${toY(base + value)}h${round(width)}V${toY(base)}z`;
  });
}

/** A line is drawn in steps, because each value holds for a whole position. */
function traceLine({ kind, values }: FigureSeries, { slot, toY }: Scale): readonly string[] {
  return values.map((value, index) => {
    if (value === undefined) return '';
    if (kind === 'points') return `M${round((index + 0.5) * slot)} ${toY(value)}h.01`;
    const start = values[index - 1] === undefined ? `M${round(index * slot)} ` : 'V';
    return `${start}${toY(value)}H${round((index + 1) * slot)}`;
  });
}

function renderMarks(figure: Figure, labels: readonly string[], scale: Scale): string {
  const { series, unit, title } = figure;
  const rules = scale.ticks.map(
    (tick) => `<path class="${tick === 0 ? 'zero' : 'rule'}" d="M0 ${scale.toY(tick)}H${SIZE}"/>`,
  );
  const marks = series.map((one) => {
    const parts = one.kind === 'bars' ? traceBars(figure, one, scale) : traceLine(one, scale);
    return `<path class="${one.kind}" style="color:${one.colour}" d="${parts.join('')}"/>`;
  });
  // A browser shows the title of the column under the pointer.
  const columns = labels.map((label, index) => {
    const lines = series.flatMap(({ name, values: { [index]: value } }) =>
      value === undefined ? [] : [`${name}: ${round(value, 4)}`],
    );
    const text = escapeHtml([`${label} (${unit})`, ...lines].join('\n'));
    const place = `x="${round(index * scale.slot)}" width="${round(scale.slot)}" height="${SIZE}"`;
    return `<rect ${place}><title>${text}</title></rect>`;
  });
  return (
    `<svg role="img" aria-label="${escapeHtml(title)}" viewBox="0 0 ${SIZE} ${SIZE}" ` +
    `preserveAspectRatio="none">${[...rules, ...marks, ...columns].join('')}</svg>`
  );
}

function shortenLabel(label: string): string {
  const characters = [...label];
  if (characters.length <= MAX_LABEL_LENGTH) return label;
  return `${characters.slice(0, MAX_LABEL_LENGTH - 1).join('')}…`;
}

/** Renders the labels twice, for a narrow and a broad plot, each time as many as fit. */
function renderLabels(all: readonly string[], hasNames: boolean): string {
  const labels = all.map(shortenLabel);
  const uprightPx = CHARACTER_PX * (Math.max(0, ...labels.map(({ length }) => length)) + 1);
  const rows = Object.entries(PLOT_PX).map(([name, plotPx]) => {
    const isSlanted = hasNames && uprightPx * labels.length > plotPx;
    const least = ((isSlanted ? SLANTED_LABEL_PX : uprightPx) * labels.length) / plotPx;
    const step = LABEL_STEPS.find((one) => one >= least) ?? Math.ceil(least);
    const spans = labels.map((label, index) => {
      const left = round((100 * (index + 0.5)) / labels.length);
      return index % step === 0 ? `<span style="left:${left}%">${escapeHtml(label)}</span>` : '';
    });
    const look = isSlanted ? ` slanted" style="height:${round(0.8 * uprightPx + 16)}px` : '';
    return `<div class="labels ${name}${look}">${spans.join('')}</div>`;
  });
  return rows.join('');
}

export function renderFigure(figure: Figure): string {
  const { title, unit, series } = figure;
  const length = Math.max(0, ...series.map(({ values }) => values.length));
  const labels = Array.from({ length }, (_, index) => figure.label(index));
  const scale = computeScale(figure, length);
  const legend = series.map(
    ({ name, total, kind, colour }) =>
      `<span><i class="${kind}" style="color:${colour}"></i>${escapeHtml(name)}` +
      `${total === undefined ? '' : ` <b>${escapeHtml(total)}</b>`}</span>`,
  );
  const ticks = scale.ticks.map(
    (tick) => `<span style="top:${round((100 * scale.toY(tick)) / SIZE)}%">${tick}</span>`,
  );
  return (
    `<figure><figcaption>${escapeHtml(title)}</figcaption>` +
    `<p class="legend">${legend.join('')}</p><p class="small quiet">${escapeHtml(unit)}</p>` +
    `<div class="plot">${renderMarks(figure, labels, scale)}${ticks.join('')}</div>` +
    `${renderLabels(labels, figure.hasNames === true)}</figure>`
  );
}
