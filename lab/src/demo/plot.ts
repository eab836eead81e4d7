// Plots as inline SVG, without a library: a frame with axes, and bars, lines and points in it.
// Coordinates are for the screen only.

export interface PlotSeries {
  readonly name: string;
  readonly colour: string;
  /** 'level': one value, across the whole plot. */
  readonly kind: 'bars' | 'line' | 'points' | 'level';
  /** By index; undefined: nothing there. */
  readonly values: readonly (number | undefined)[];
}

export interface PlotOptions {
  readonly title: string;
  readonly unit: string;
  /** Text under index i; not all are shown, unless `isNamed`. */
  readonly label: (index: number) => string;
  /** Each index is somebody: their names are written aslant where there are many. */
  readonly isNamed?: boolean;
  /** No two series have a bar at one index: each bar has the whole width. */
  readonly sharesPlace?: boolean;
  readonly series: readonly PlotSeries[];
}

const WIDTH = 900;
const HEIGHT = 260;
const LEFT = 60;
const RIGHT = 12;
const TOP = 14;
const BOTTOM = 34;
const TICKS = 4;
const MAX_LABELS = 12;
/** Aslant they take less width, and more height. */
const MAX_NAMES = 48;
const NAMES_HEIGHT = 50;
const MAX_NAME = 14;

export const escapeHtml = (text: string): string =>
  text.replace(/[&<>"']/g, (c) => `&#${c.codePointAt(0)};`);

const short = (value: number): string => value.toFixed(1);

/** The next 1, 2 or 5 times a power of ten. */
function niceStep(range: number): number {
  const raw = range / TICKS || 1;
  const power = 10 ** Math.floor(Math.log10(raw));
  const step = [1, 2, 5, 10].find((n) => n * power >= raw) ?? 10;
  return step * power;
}

interface Scale {
  readonly count: number;
  readonly low: number;
  readonly high: number;
  readonly step: number;
  readonly x: (index: number) => number;
  readonly y: (value: number) => number;
}

function scaleOf(series: readonly PlotSeries[]): Scale {
  const count = Math.max(1, ...series.map(({ values }) => values.length));
  const all = series.flatMap(({ values }) => values.filter((v) => v !== undefined));
  const step = niceStep(Math.max(0, ...all) - Math.min(0, ...all));
  const low = Math.floor(Math.min(0, ...all) / step) * step;
  const high = Math.max(low + step, Math.ceil(Math.max(0, ...all) / step) * step);
  const wide = (WIDTH - LEFT - RIGHT) / count;
  const tall = HEIGHT - TOP - BOTTOM;
  return {
    count,
    low,
    high,
    step,
    x: (index) => LEFT + wide * (index + 0.5),
    y: (value) => TOP + (tall * (high - value)) / (high - low),
  };
}

function axes({ low, high, step, y }: Scale): string {
  const decimals = Math.max(0, -Math.floor(Math.log10(step)));
  const parts: string[] = [];
  for (let value = low; value <= high + step / 2; value += step) {
    const at = short(y(value));
    parts.push(
      `<line x1="${LEFT}" x2="${WIDTH - RIGHT}" y1="${at}" y2="${at}" class="grid"/>`,
      `<text x="${LEFT - 6}" y="${at}" class="tick right">${value.toFixed(decimals)}</text>`,
    );
  }
  return parts.join('');
}

function labels({ count, x }: Scale, label: (i: number) => string, isAslant: boolean): string {
  const every = Math.ceil(count / (isAslant ? MAX_NAMES : MAX_LABELS));
  const y = HEIGHT - BOTTOM + 16;
  const parts: string[] = [];
  for (let i = 0; i < count; i += every) {
    const at = short(x(i));
    const place = isAslant
      ? `class="tick end" transform="rotate(-45 ${at} ${y})"`
      : 'class="tick mid"';
    const text = label(i);
    const shown = isAslant && text.length > MAX_NAME ? `${text.slice(0, MAX_NAME - 1)}…` : text;
    parts.push(`<text x="${at}" y="${y}" ${place}>${escapeHtml(shown)}</text>`);
  }
  return parts.join('');
}

function draw(series: PlotSeries, scale: Scale, place: { index: number; of: number }): string {
  const { x, y, count } = scale;
  const { values, colour, kind } = series;
  const at = values.flatMap((value, i) => (value === undefined ? [] : [{ value, i }]));
  if (kind === 'line') {
    const points = at.map(({ value, i }) => `${short(x(i))},${short(y(value))}`);
    const pen = `fill="none" stroke="${colour}" stroke-width="2"`;
    return `<polyline points="${points.join(' ')}" ${pen}/>`;
  }
  if (kind === 'level') {
    const level = short(y(values[0] ?? 0));
    const pen = `stroke="${colour}" stroke-width="2" stroke-dasharray="6 4"`;
    return `<line x1="${LEFT}" x2="${WIDTH - RIGHT}" y1="${level}" y2="${level}" ${pen}/>`;
  }
  if (kind === 'points')
    return at
      .map(
        ({ value, i }) =>
          `<circle cx="${short(x(i))}" cy="${short(y(value))}" r="3" fill="${colour}"/>`,
      )
      .join('');
  const slot = (WIDTH - LEFT - RIGHT) / count;
  const wide = (slot * 0.8) / place.of;
  return at
    .map(({ value, i }) => {
      const left = x(i) - slot * 0.4 + wide * place.index;
      const [top, bottom] = [y(Math.max(0, value)), y(Math.min(0, value))];
      const size = `width="${short(wide)}" height="${short(bottom - top)}"`;
      return `<rect x="${short(left)}" y="${short(top)}" ${size} fill="${colour}"/>`;
    })
    .join('');
}

/** A figure with its legend. */
export function plot({ title, unit, label, isNamed, sharesPlace, series }: PlotOptions): string {
  const scale = scaleOf(series);
  const isAslant = isNamed === true && scale.count > MAX_LABELS;
  const height = HEIGHT + (isAslant ? NAMES_HEIGHT : 0);
  const bars = series.filter(({ kind }) => kind === 'bars' && sharesPlace !== true);
  const drawn = series.map((one) =>
    draw(one, scale, { index: Math.max(0, bars.indexOf(one)), of: Math.max(1, bars.length) }),
  );
  const legend = series
    .map(({ name, colour }) => `<span style="color:${colour}">&#9632;</span> ${escapeHtml(name)}`)
    .join(' &nbsp; ');
  const head = `<figcaption>${escapeHtml(title)} <small>(${escapeHtml(unit)})</small></figcaption>`;
  const view = `viewBox="0 0 ${WIDTH} ${height}" role="img" aria-label="${escapeHtml(title)}"`;
  const body = axes(scale) + labels(scale, label, isAslant) + drawn.join('');
  const drawing = `<div class="wide"><svg ${view}>${body}</svg></div>`;
  return `<figure>${head}${drawing}<p class="legend">${legend}</p></figure>`;
}
