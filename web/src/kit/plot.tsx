// Lines over time: uPlot draws a month of 2,976 periods in a few ms. Colours, letters, the axis of
// time and the names beside the lines are the same on every view.
import { useEffect, useRef, useState } from 'preact/hooks';
import UPlot from 'uplot';
import { language } from '../show/language.js';
import { clock, shortDay, unit } from '../show/numbers.js';

type Colour = (name: string) => string;

/** What differs from plot to plot. */
export interface Lines {
  readonly series: readonly UPlot.Series[];
  readonly bands?: UPlot.Band[];
  /** Names that stand over the lines, by the number of the line from 1. */
  readonly names: readonly (readonly [number, string])[];
  /** Writes a value of the upright axis. */
  readonly valueOf: (value: number) => string;
}

interface PlotProps {
  /** Another one begins a new plot. */
  readonly of: string;
  /** What it shows, for who does not see it. */
  readonly label: string;
  /** Seconds first; the same list until something in it changes. */
  readonly data: UPlot.AlignedData;
  readonly linesOf: (colour: Colour) => Lines;
  /** Of the period at which somebody points, by its place: what matters, and what is beside it. */
  readonly tell: (index: number) => readonly [string, string];
  /** What stands there while nobody points. */
  readonly quiet: string;
}

/** Periods hold from their start to their end. */
export const STEPPED = {
  paths: UPlot.paths.stepped?.({ align: 1 }) as UPlot.Series.PathBuilder,
  points: { show: false },
};

/** The last period is as long as the others, though none follows. */
export function toItsEnd<P extends { readonly startMs: number }>(
  points: readonly P[],
  periodMs: number,
): readonly P[] {
  const last = points.at(-1);
  return last ? [...points, { ...last, startMs: last.startMs + periodMs }] : [];
}

/** px */
const HIGH = 220;

export function Plot({ of, label, data, linesOf, tell, quiet }: PlotProps) {
  const [chosen, point] = useState<number | null>(null);
  const place = useRef<HTMLDivElement>(null);
  const plot = useRef<UPlot>(undefined);
  const isDark = useDark();
  const spoken = language.value;
  useEffect(() => {
    const { current } = place;
    if (current === null) return undefined;
    const made = new UPlot(
      optionsOf(current, linesOf, point),
      data.map(() => []) as never,
      current,
    );
    plot.current = made;
    const observer = new ResizeObserver(() =>
      made.setSize({ width: current.clientWidth, height: HIGH }),
    );
    observer.observe(current);
    return () => {
      observer.disconnect();
      made.destroy();
    };
  }, [of, isDark, spoken]);
  useEffect(() => {
    const { current } = plot;
    if (current === undefined) return;
    // Who has drawn a part nearer keeps it.
    const isWhole = showsAll(current);
    current.setData(data, isWhole);
    if (!isWhole) current.redraw();
  }, [data, isDark, spoken]);
  const startMs = chosen === null ? undefined : Number(data[0][chosen]) * 1000;
  // Beyond the last period there is its end.
  const isPeriod = chosen !== null && chosen < data[0].length - 1;
  const [told, beside] = isPeriod ? tell(chosen) : [];
  return (
    <figure>
      <p class="small readout" role="status">
        {startMs === undefined || told === undefined ? (
          <span class="quiet">{quiet}</span>
        ) : (
          <>
            <b>
              {shortDay(startMs)} {clock(startMs)}
            </b>
            <span>{told}</span>
            <span class="quiet">{beside}</span>
          </>
        )}
      </p>
      <div ref={place} class="plot" role="img" aria-label={label} />
    </figure>
  );
}

function showsAll({ data, scales }: UPlot): boolean {
  const [from, to] = [data[0][0], data[0].at(-1)];
  const { min, max } = scales.x ?? {};
  if (from === undefined || to === undefined || min == null || max == null) return true;
  return min <= from && max >= to;
}

function useDark(): boolean {
  const query = matchMedia('(prefers-color-scheme: dark)');
  const [isDark, set] = useState(query.matches);
  useEffect(() => {
    const look = (): void => set(query.matches);
    query.addEventListener('change', look);
    return () => query.removeEventListener('change', look);
  }, []);
  return isDark;
}

const FONT = '13px system-ui, sans-serif';
const DAY_S = 86_400;
/** px: of a letter at most, and between the values and the lines. */
const LETTER = 7.5;
const BESIDE = 12;

const widthOf = (_: UPlot, values: readonly string[] | null): number =>
  BESIDE + LETTER * Math.max(0, ...(values ?? []).map(({ length }) => length));

function optionsOf(
  place: HTMLElement,
  linesOf: PlotProps['linesOf'],
  onPoint: (index: number | null) => void,
): UPlot.Options {
  const colours = getComputedStyle(place);
  const colour: Colour = (name) => colours.getPropertyValue(`--${name}`).trim();
  const { series, names, valueOf, ...others } = linesOf(colour);
  const axis = {
    stroke: colour('quiet'),
    font: FONT,
    grid: { show: false },
    ticks: { show: false },
  };
  return {
    ...others,
    width: place.clientWidth,
    height: HIGH,
    legend: { show: false },
    cursor: { y: false, points: { size: 8 }, drag: { x: true, y: false } },
    tzDate: (seconds) => UPlot.tzDate(new Date(seconds * 1000), unit.value.timeZone),
    scales: {
      y: { range: (_, low, high) => [low - (high - low) * 0.08, high + (high - low) * 0.16] },
    },
    axes: [
      { ...axis, values: (_, splits, __, ___, step) => splits.map((at) => timeOf(at, step)) },
      { ...axis, size: widthOf, values: (_, splits) => splits.map(valueOf) },
    ],
    series: [{}, ...series],
    hooks: {
      setCursor: [({ cursor }) => onPoint(cursor.idx ?? null)],
      draw: [(made) => label(made, names, colour('quiet'))],
    },
  };
}

function timeOf(seconds: number, step: number): string {
  const isDay = step >= DAY_S || clock(seconds * 1000) === '00:00';
  return isDay ? shortDay(seconds * 1000) : clock(seconds * 1000);
}

/** Lines have their names beside them, not in a legend. */
function label({ ctx, bbox, data, valToPos }: UPlot, names: Lines['names'], colour: string): void {
  ctx.save();
  ctx.font = FONT.replace('13', String(13 * devicePixelRatio));
  ctx.fillStyle = colour;
  ctx.textAlign = 'right';
  for (const [index, name] of names) {
    const at = data[index]?.[0];
    if (typeof at !== 'number') continue;
    ctx.fillText(name, bbox.left + bbox.width, valToPos(at, 'y', true) - 6 * devicePixelRatio);
  }
  ctx.restore();
}
