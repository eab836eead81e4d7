// Energy over a day, week, month or year as stacked bars. What the home used is above the line, by
// where it came from; what it gave is below, by where it went. The chart fetches nothing.
import { useMemo, useState } from 'preact/hooks';
import { HOUR_MS, MINUTE_MS } from '../../../core/src/time.js';
import { kitPart } from '../../../messages/generated/kit.js';
import { selectWords } from '../show/language.js';
import { day, energy, month, percent, time } from '../show/numbers.js';
import { AsTable, type Row } from './asTable.js';
import { Drawing } from './drawing.js';
import {
  type Bar,
  type BySource,
  compareUse,
  computeTotals,
  createBars,
  type EnergyBucket,
  sumSources,
} from './energyBars.js';
import { createScale, type Scale, SCALE_LEFT, ScaleLines } from './scale.js';
import { GivenPatterns, paintGiven, paintOf, sourceNames, SOURCES, Swatch } from './sources.js';
import { findPreviousSpan, listEdges, type Span } from './spans.js';
import { describeSpan } from './spanSwitch.js';

export type { EnergyBucket };

const words = selectWords(kitPart, 'energyChart');

export interface EnergyChartProps {
  /** What it shows, for a screen reader. */
  readonly label: string;
  readonly span: Span;
  /** They are added up into periods (a day), days (a week or month) or months (a year). */
  readonly buckets: readonly EnergyBucket[];
  /** Those of the span before, whose use is drawn as a line. */
  readonly previous?: readonly EnergyBucket[] | undefined;
  /** The length of a day's bars; the default is a quarter of an hour. */
  readonly periodMs?: number | undefined;
  readonly nowMs?: number | undefined;
  /** The sources are not known, so only the totals are named. */
  readonly isUnsplit?: boolean | undefined;
  /** What was given gets colours of its own and stripes, so that it never looks like use. */
  readonly marksGiven?: boolean | undefined;
  /** The address of a bar's details. */
  readonly findLink?: ((bar: Bar) => string | undefined) | undefined;
}

/** Of the bars with their scale, and of the times below them, px. */
const HEIGHT = 280;
const FOOT = 24;
const SIDES = ['used', 'given'] as const;

export function EnergyChart(props: EnergyChartProps) {
  const { label, span, buckets, previous, periodMs = 15 * MINUTE_MS, nowMs, findLink } = props;
  const { marksGiven, isUnsplit } = props;
  const [pointed, point] = useState<number>();
  /** A tapped bar stays chosen, so that its link can be reached. */
  const [tappedMs, tap] = useState<number>();
  const [edges, bars, before] = useMemo(
    () =>
      [
        listEdges(span, periodMs),
        createBars(buckets, span, periodMs),
        createBars(previous ?? [], findPreviousSpan(span), periodMs),
      ] as const,
    [span.kind, span.fromMs, buckets, previous, periodMs],
  );
  if (bars.length === 0) return <p class="note">{words().empty}</p>;
  const count = edges.length - 1;
  const line = before.filter(({ state, index }) => state !== 'missing' && index < count);
  const high = Math.max(10, ...[...bars, ...line].map(({ used }) => sumSources(used)));
  const scale = createScale(-Math.max(...bars.map(({ given }) => sumSources(given))), high, HEIGHT);
  const chosen = bars.find((bar) =>
    pointed === undefined ? bar.startMs === tappedMs : bar.index === pointed,
  );
  let drawnWidth = 0;
  const findIndex = (part: number): number =>
    Math.floor(((part * drawnWidth - SCALE_LEFT) / (drawnWidth - SCALE_LEFT)) * count);
  const draw = (width: number) => {
    drawnWidth = width;
    const layout = { scale, step: (width - SCALE_LEFT) / count };
    return (
      <>
        {chosen && <path d={outline(chosen, layout, [20, HEIGHT])} fill="var(--line)" />}
        <ScaleLines scale={scale} width={width} {...selectUnit(scale)} />
        {marksGiven && <GivenPatterns />}
        <Columns bars={bars} layout={layout} marksGiven={marksGiven} />
        <path d={traceUse(line, layout)} class="before" />
        <Times {...{ span, edges, layout, nowMs }} />
      </>
    );
  };
  return (
    <figure class="energy-chart">
      <Readout {...{ span, bars, chosen, findLink, isUnsplit, marksGiven }} />
      <Drawing
        {...{ label, draw }}
        height={HEIGHT + FOOT}
        onPoint={(part) => point(part === undefined ? undefined : findIndex(part))}
        onTap={(part) => tap(edges[findIndex(part)])}
      />
      <Key {...{ span, bars, line, nowMs }} />
      <Table {...{ span, bars, findLink, isUnsplit }} />
    </figure>
  );
}

/** The scale has room for four digits. */
const selectUnit = ({ ticks }: Scale): { unit: string; per: number } =>
  ticks.some((wh) => Math.abs(wh) >= 10_000_000)
    ? { unit: 'MWh', per: 1_000_000 }
    : { unit: 'kWh', per: 1000 };

interface Layout {
  readonly scale: Scale;
  /** From one bar to the next, px. */
  readonly step: number;
}

function outline({ index }: Bar, { step }: Layout, [from, to]: readonly number[]): string {
  const gap = step < 5 ? step / 6 : Math.max(1, step / 5);
  return `M${SCALE_LEFT + index * step + gap / 2} ${from}h${step - gap}V${to}h${gap - step}z`;
}

/** One shape for each source and state, because a day has hundreds of parts. */
function Columns({
  bars,
  layout,
  marksGiven,
}: Pick<PartProps, 'bars' | 'marksGiven'> & { readonly layout: Layout }) {
  const { findY } = layout.scale;
  const shapes = new Map<string, string>();
  for (const bar of bars)
    for (const side of SIDES) {
      let wh = 0;
      for (const source of SOURCES) {
        const from = findY(wh);
        wh += (bar[side][source] ?? 0) * (side === 'used' ? 1 : -1);
        if (from === findY(wh)) continue;
        const fill = marksGiven && side === 'given' ? paintGiven(source) : paintOf(source);
        const key = `${fill} ${bar.state ?? ''}`;
        shapes.set(key, (shapes.get(key) ?? '') + outline(bar, layout, [from, findY(wh)]));
      }
    }
  const gaps = bars.filter(({ state }) => state === 'missing');
  return (
    <g>
      <path d={gaps.map((bar) => outline(bar, layout, [28, findY(0)])).join('')} class="missing" />
      {[...shapes].map(([key, d]) => {
        const [fill, state] = key.split(' ');
        return <path key={key} d={d} fill={fill} class={state} />;
      })}
    </g>
  );
}

const traceUse = (bars: readonly Bar[], { scale, step }: Layout): string =>
  bars
    .map(({ index, used }, i) => {
      const move = bars[i - 1]?.index === index - 1 ? 'L' : 'M';
      return `${move}${SCALE_LEFT + index * step} ${scale.findY(sumSources(used))}h${step}`;
    })
    .join('');

const TICK_FORMATS = {
  week: { weekday: 'short' },
  month: { day: 'numeric' },
  year: { month: 'short' },
} as const;

interface TimesProps extends Pick<EnergyChartProps, 'span' | 'nowMs'> {
  readonly edges: readonly number[];
  readonly layout: Layout;
}

const formatClock = ({ timeZone }: Span, ms: number): string =>
  time(ms, { hour: '2-digit', minute: '2-digit', timeZone });

function Times({ span, edges, layout: { step }, nowMs = 0 }: TimesProps) {
  const { kind, fromMs, toMs } = span;
  const clock = (ms: number): string => formatClock(span, ms);
  const width = step * (edges.length - 1);
  const findX = (ms: number): number => SCALE_LEFT + ((ms - fromMs) / (toMs - fromMs)) * width;
  const print = (x: number, text: string) => (
    <text key={x} x={x} y={HEIGHT + FOOT - 4} text-anchor="middle">
      {text}
    </text>
  );
  if (kind !== 'day') {
    const every = Math.ceil(36 / step);
    const printAt = (ms: number, i: number) =>
      i % every === 0 && print(SCALE_LEFT + (i + 0.5) * step, time(ms, TICK_FORMATS[kind]));
    return <g>{edges.slice(0, -1).map(printAt)}</g>;
  }
  const hours = Array.from({ length: 23 }, (_, i) => fromMs + i * HOUR_MS);
  const marked = hours.filter((ms) => Number(clock(ms).slice(0, 2)) % (width < 500 ? 6 : 3) === 0);
  return (
    <g>
      {marked.map((ms) => print(findX(ms), clock(ms)))}
      {nowMs > fromMs && nowMs < toMs && <path d={`M${findX(nowMs)} 20V${HEIGHT}`} class="now" />}
    </g>
  );
}

function describeBar(span: Span, { startMs, endMs }: Bar): string {
  if (span.kind === 'day') return `${formatClock(span, startMs)}–${formatClock(span, endMs)}`;
  return span.kind === 'year' ? month(startMs) : day(startMs);
}

interface PartProps
  extends Pick<EnergyChartProps, 'span' | 'findLink' | 'nowMs' | 'isUnsplit' | 'marksGiven'> {
  readonly bars: readonly Bar[];
}

const listSources = (bars: readonly Bar[], side: 'used' | 'given') =>
  SOURCES.filter((source) => bars.some((bar) => (bar[side][source] ?? 0) > 0));

/** The legend with the totals, or with the values of the bar under the pointer. */
function Readout(props: PartProps & { chosen: Bar | undefined }) {
  const { span, bars, chosen, findLink, isUnsplit, marksGiven } = props;
  const shown = chosen ?? computeTotals(bars);
  const print = (wh = 0): string => energy(wh, chosen && span.kind === 'day' ? 2 : 1);
  const link = chosen && findLink?.(chosen);
  return (
    <div class="small legend">
      <p class="quiet">
        {chosen ? describeBar(span, chosen) : words().total}
        {chosen?.state && ` · ${words()[chosen.state]}`}{' '}
        {link && <a href={link}>{words().details}</a>}
      </p>
      {SIDES.filter((side) => listSources(bars, side).length > 0).map((side) => (
        <p key={side}>
          <b>
            {side === 'used' ? '↑' : '↓'} {words()[side]} {print(sumSources(shown[side]))}
          </b>
          {listSources(isUnsplit ? [] : bars, side).map((source) => (
            <span key={source}>
              <Swatch of={source} isGiven={marksGiven && side === 'given'} />
              {sourceNames()[source]} {print(shown[side][source])}
            </span>
          ))}
        </p>
      ))}
    </div>
  );
}

/** Explains the line and the paler bars, where there are any. */
function Key({ span, bars, line, nowMs = Infinity }: PartProps & { line: readonly Bar[] }) {
  const change = compareUse(bars, line, nowMs);
  const states = [...new Set(bars.flatMap(({ state }) => state ?? []))];
  return (
    <p class="small quiet chart-key">
      {line.length > 0 && (
        <span>
          <i class="before" />
          {change === undefined || Math.abs(change) < 0.005
            ? `${words().used}:`
            : words().change({ part: percent(Math.abs(change)), isMore: change > 0 })}{' '}
          {describeSpan(findPreviousSpan(span))}
        </span>
      )}
      {states.map((state) => (
        <span key={state}>
          <i class={state} />
          {words()[state]}
        </span>
      ))}
    </p>
  );
}

function Table({ span, bars, findLink, isUnsplit }: PartProps) {
  const columns = SIDES.flatMap((side) => {
    const sources = listSources(bars, side);
    if (sources.length === 0) return [];
    const parts = sources.map((source) => ({
      side,
      head: `${side === 'used' ? '↑' : '↓'} ${sourceNames()[source]}`,
      read: (wh: BySource): number => wh[source] ?? 0,
    }));
    return [{ side, head: words()[side], read: sumSources }, ...(isUnsplit ? [] : parts)];
  });
  const listRows = (): readonly Row[] =>
    bars.map((bar) => {
      const name = describeBar(span, bar) + (bar.state ? ` (${words()[bar.state]})` : '');
      const link = findLink?.(bar);
      return {
        head: link === undefined ? name : <a href={link}>{name}</a>,
        cells: columns.map(({ side, read }) =>
          bar.state === 'missing' ? '–' : energy(read(bar[side]), 3),
        ),
      };
    });
  return <AsTable heads={[words().time, ...columns.map(({ head }) => head)]} rows={listRows} />;
}
