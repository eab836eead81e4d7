// The day: what the home used, stacked by where it came from, and below the line what it sold. Left
// of now it is measured, right of it planned and hatched; a gap looks like one.
import { useRef, useState } from 'preact/hooks';
import type { MyPeriod } from '../../../../home/src/my/my.js';
import { AsTable, type Row } from '../../kit/asTable.js';
import { Drawing } from '../../kit/drawing.js';
import { paintOf, type Source, sourceNames, SOURCES, Swatch } from '../../kit/sources.js';
import { clock, energy } from '../../show/numbers.js';
import { storyOf } from '../trade/story.js';
import { type Shares, sharesOfPeriod } from './shares.js';
import { todayWords } from './words.js';

interface DayProps {
  readonly periods: readonly MyPeriod[];
  /** Chain ms: midnight, the next one, and now. */
  readonly fromMs: number;
  readonly toMs: number;
  readonly nowMs: number;
}

/** px: of the bars, and of the hours below. */
const HIGH = 190;
const FOOT = 22;

interface Bar {
  readonly of: MyPeriod;
  readonly shares: Shares;
  readonly up: number;
  readonly down: number;
}

const barOf = (of: MyPeriod): Bar => {
  const shares = sharesOfPeriod(of);
  const up = SOURCES.reduce((sum, source) => sum + shares.used[source], 0);
  return { of, shares, up, down: shares.left.neighbours + shares.left.grid };
};

export function DayChart({ periods, fromMs, toMs, nowMs }: DayProps) {
  const [pointed, point] = useState<number>();
  /** By a tap: it stays, so that its story can be opened. */
  const [kept, keep] = useState<number>();
  const last = useRef<number>(undefined);
  const chosen = pointed ?? kept;
  const bars = periods.map(barOf);
  const up = Math.max(1, ...bars.map((bar) => bar.up));
  const down = Math.max(0, ...bars.map((bar) => bar.down));
  const scale = (HIGH - 8) / (up + down);
  const base = 4 + up * scale;
  const partOf = (ms: number): number => (ms - fromMs) / (toMs - fromMs);
  const pick = (part: number | undefined): void => {
    const atMs = fromMs + (part ?? -1) * (toMs - fromMs);
    const found = bars.findLastIndex((bar) => Number(bar.of.start) <= atMs);
    point(found < 0 ? undefined : found);
    if (found >= 0) last.current = found;
  };
  return (
    <figure>
      <Readout bar={chosen === undefined ? undefined : bars[chosen]} />
      <Drawing
        label={todayWords().day}
        height={HIGH + FOOT}
        onPoint={pick}
        onTap={() => keep(last.current)}
        draw={(width) => (
          <>
            <Columns
              {...{ bars, base, scale, chosen }}
              xOf={({ start }) => partOf(Number(start)) * width}
              width={Math.max(1, width / Math.max(periods.length, 24) - 1)}
            />
            <path d={`M0 ${base}H${width}`} class="hair" />
            <path d={`M${partOf(nowMs) * width} 0V${HIGH}`} class="now" />
            <Hours {...{ fromMs, toMs, width }} />
          </>
        )}
      />
      <Table bars={bars} />
    </figure>
  );
}

const QUARTERS = [0, 1, 2, 3, 4];

function Hours({ fromMs, toMs, width }: Omit<DayProps, 'periods' | 'nowMs'> & { width: number }) {
  return (
    <g>
      {QUARTERS.map((quarter) => (
        <text
          key={quarter}
          x={(quarter / 4) * width}
          y={HIGH + FOOT - 4}
          text-anchor={quarter === 0 ? 'start' : quarter === 4 ? 'end' : 'middle'}
        >
          {clock(fromMs + ((toMs - fromMs) * quarter) / 4)}
        </text>
      ))}
    </g>
  );
}

interface ColumnsProps {
  readonly bars: readonly Bar[];
  readonly base: number;
  readonly scale: number;
  readonly chosen: number | undefined;
  readonly xOf: (period: MyPeriod) => number;
  readonly width: number;
}

/** One shape for all that came from a source: a day has hundreds of parts. */
function Columns({ bars, base, scale, chosen, xOf, width }: ColumnsProps) {
  const shapes = new Map<string, string>();
  const missing: MyPeriod[] = [];
  for (const { of, shares } of bars) {
    if (of.state === 'missing') {
      missing.push(of);
      continue;
    }
    const add = (source: Source, y: number, height: number): void => {
      const fill = paintOf(source, of.state === 'planned');
      const shape = `M${xOf(of)} ${y}h${width}v${height}h${-width}z`;
      if (height >= 0.3) shapes.set(fill, (shapes.get(fill) ?? '') + shape);
    };
    let [top, bottom] = [base, base];
    for (const source of SOURCES) {
      const height = shares.used[source] * scale;
      top -= height;
      add(source, top, height);
    }
    for (const source of LEFT) {
      const height = shares.left[source] * scale;
      add(source, bottom, height);
      bottom += height;
    }
  }
  const at = chosen === undefined ? undefined : bars[chosen]?.of;
  return (
    <>
      {[...shapes].map(([fill, d]) => (
        <path key={fill} {...{ d, fill }} />
      ))}
      {missing.map((of) => (
        <rect
          key={of.start}
          {...{ x: xOf(of), width, y: base - 24, height: 24 }}
          fill="none"
          stroke="var(--quiet)"
          stroke-dasharray="2 2"
        />
      ))}
      {at && <rect {...{ x: xOf(at), width, height: HIGH }} fill="var(--ground)" opacity="0.4" />}
    </>
  );
}

const LEFT = ['neighbours', 'grid'] as const;

/** Sums of the day while nothing is pointed at: the legend with its figures. */
function Readout({ bar }: { readonly bar: Bar | undefined }) {
  const names = sourceNames();
  if (bar === undefined)
    return (
      <p class="small quiet readout">
        {SOURCES.map((source) => (
          <span key={source}>
            <Swatch of={source} />
            {names[source]}
          </span>
        ))}
      </p>
    );
  const parts = SOURCES.filter((source) => bar.shares.used[source] > 0);
  return (
    <p class="small readout" role="status">
      <b>{clock(bar.of.start)}</b>
      {parts.map((source) => (
        <span key={source}>
          <Swatch of={source} />
          {energy(bar.shares.used[source], 2)}
        </span>
      ))}
      {bar.down > 0 && <span>{todayWords().sold(energy(bar.down, 2))}</span>}
      {bar.of.state !== 'planned' && <a href={storyOf(bar.of.start)}>{todayWords().story}</a>}
    </p>
  );
}

function Table({ bars }: { readonly bars: readonly Bar[] }) {
  const { time, used, soldAs } = todayWords();
  const rows = (): readonly Row[] =>
    bars.map(({ of, shares, up, down }) => ({
      head: <a href={storyOf(of.start)}>{clock(of.start)}</a>,
      cells: [up, ...SOURCES.map((source) => shares.used[source]), down].map((wh) => energy(wh, 3)),
    }));
  const heads = [time, used, ...SOURCES.map((source) => sourceNames()[source]), soldAs];
  return <AsTable heads={heads} rows={rows} />;
}
