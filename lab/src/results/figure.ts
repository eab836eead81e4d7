// A chart inside an HTML report, for values that are listed by period or by household.
import { svgOf } from './chart.js';
import { escapeHtml } from './html.js';
import type { Series } from './result.js';

export const BLUE = '#2f6fb2';
export const ORANGE = '#e08a1e';
export const GREEN = '#3a9a5b';
export const RED = '#c62828';
export const GREY = '#9aa0a6';

export interface FigureSeries extends Omit<Series, 'points'> {
  /** One value for each position on the x axis; undefined leaves a gap. */
  readonly values: readonly (number | undefined)[];
}

export interface Figure {
  readonly title: string;
  readonly unit: string;
  /** Returns the label of a position on the x axis. */
  readonly label: (index: number) => string;
  readonly isStacked?: boolean;
  readonly series: readonly FigureSeries[];
}

const MAX_LABEL_LENGTH = 14;

const shortenLabel = (text: string): string =>
  text.length > MAX_LABEL_LENGTH ? `${text.slice(0, MAX_LABEL_LENGTH - 1)}…` : text;

export function renderFigure({ title, unit, label, isStacked = false, series }: Figure): string {
  const length = Math.max(0, ...series.map(({ values }) => values.length));
  const svg = svgOf({
    title: '',
    x: { title: '', labels: Array.from({ length }, (_, index) => shortenLabel(label(index))) },
    y: { title: unit, includesZero: true },
    isStacked,
    hasLegend: true,
    series: series.map(({ values, ...look }) => ({
      ...look,
      points: values.map((value, index) => [index, value ?? null]),
    })),
  });
  const caption = escapeHtml(title);
  // HTML needs no namespaces. The ids and styles of several charts on one page would collide; the
  // axes cover all values, so nothing needs clipping.
  const inline = svg
    .replace(/^<svg [^>]*>/, (tag) => tag.replace(/ xmlns(:\w+)?="[^"]*"/g, ''))
    .replace(/ clip-path="[^"]*"|<(defs|style) ?>.*?<\/\1>/gs, '')
    .replace('<svg ', () => `<svg role="img" aria-label="${caption}" `);
  return `<figure><figcaption>${caption}</figcaption><div class="wide">${inline}</div></figure>`;
}
