// A day of a tie's flow against its capacity: sales above the line, purchases below.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { HOUR_MS } from '../../../../../core/src/time.js';
import { AsTable } from '../../../kit/asTable.js';
import { Drawing } from '../../../kit/drawing.js';
import { createScale, SCALE_LEFT, ScaleLines } from '../../../kit/scale.js';
import { findPreviousSpan, findSpan, type Span } from '../../../kit/spans.js';
import { clock, energy, power, unit } from '../../../show/numbers.js';
import type { ResultOf } from '../../kit/api.js';
import { useQuery } from '../../kit/hooks.js';
import { Notice } from '../../kit/notice.js';
import { words } from './words.js';

type Day = ResultOf<'ties_flow'>;
type Flow = Day['flows'][number];

interface ChartProps {
  readonly day: Day;
  readonly span: Span;
  readonly nowMs: number;
}

/** Of the bars with their scale, and of the times below them, px. */
const HEIGHT = 240;
const FOOT = 24;
const FIELDS = { sold: 'exportWh', bought: 'importWh', pending: 'pendingWh' } as const;
const KINDS = ['sold', 'bought', 'pending'] as const;

function drawDay({ day, span: { fromMs, toMs }, nowMs }: ChartProps, width: number): JSX.Element {
  const { flows, periodMs, exportW, importW } = day;
  const toPower = (wh: number): number => (wh * HOUR_MS) / periodMs;
  const high = Math.max(exportW, ...flows.map(({ exportWh }) => toPower(exportWh)));
  const low = Math.max(importW, ...flows.map((one) => toPower(one.importWh + one.pendingWh)));
  // The room above and below is for the labels of the capacities.
  const room = Math.max(high + low, 1000) / 12;
  const scale = createScale(-low - room, high + room, HEIGHT);
  const findX = (ms: number): number =>
    SCALE_LEFT + ((ms - fromMs) / (toMs - fromMs)) * (width - SCALE_LEFT);
  const barWidth = (findX(fromMs + periodMs) - SCALE_LEFT) * 0.85;
  const traceBars = (findEdges: (flow: Flow) => readonly number[]): string =>
    flows
      .map((flow) => {
        const [from, to] = findEdges(flow).map((wh) => scale.findY(toPower(wh)));
        return `M${findX(flow.startMs)} ${from}h${barWidth}V${to}h${-barWidth}z`;
      })
      .join('');
  const drawCapacity = (w: number, shift: number): JSX.Element => (
    <g>
      <path d={`M${SCALE_LEFT} ${scale.findY(w)}H${width}`} class="before" />
      <text x={width} y={scale.findY(w) + shift} text-anchor="end">
        {words().capacity} {power(Math.abs(w))}
      </text>
    </g>
  );
  const hours = Array.from({ length: 23 }, (_, i) => fromMs + i * HOUR_MS).filter(
    (ms) => Number(clock(ms).slice(0, 2)) % 6 === 0,
  );
  return (
    <>
      <ScaleLines scale={scale} width={width} unit="kW" per={1000} />
      <path d={traceBars(({ exportWh }) => [0, exportWh])} class="tie-sold" />
      <path d={traceBars(({ importWh }) => [0, -importWh])} class="tie-bought" />
      <path
        d={traceBars(({ importWh, pendingWh }) => [-importWh, -importWh - pendingWh])}
        class="tie-pending"
      />
      {drawCapacity(exportW, -5)}
      {drawCapacity(-importW, 15)}
      {hours.map((ms) => (
        <text key={ms} x={findX(ms)} y={HEIGHT + FOOT - 4} text-anchor="middle">
          {clock(ms)}
        </text>
      ))}
      {nowMs < toMs && <path d={`M${findX(nowMs)} 20V${HEIGHT}`} class="now" />}
    </>
  );
}

function Chart(props: ChartProps): JSX.Element {
  const { day, span } = props;
  const [pointedMs, point] = useState(-1);
  const chosen = day.flows.find(
    ({ startMs }) => pointedMs >= startMs && pointedMs < startMs + day.periodMs,
  );
  const sum = (kind: keyof typeof FIELDS): number =>
    (chosen ? [chosen] : day.flows).reduce((total, flow) => total + flow[FIELDS[kind]], 0);
  const describe = ({ startMs }: Flow): string =>
    `${clock(startMs)}–${clock(startMs + day.periodMs)}`;
  let drawnWidth = 0;
  const findTime = (part: number): number =>
    span.fromMs +
    ((part * drawnWidth - SCALE_LEFT) / (drawnWidth - SCALE_LEFT)) * (span.toMs - span.fromMs);
  return (
    <figure>
      <p class="small readout">
        {chosen && <b>{describe(chosen)}</b>}
        {KINDS.filter((kind) => kind !== 'pending' || sum(kind) > 0).map((kind) => (
          <span key={kind}>
            {kind === 'sold' ? '↑' : '↓'} {words()[kind]} {energy(sum(kind))}
          </span>
        ))}
      </p>
      <Drawing
        label={words().flow}
        height={HEIGHT + FOOT}
        draw={(width) => {
          drawnWidth = width;
          return drawDay(props, width);
        }}
        onPoint={(part) => point(part === undefined ? -1 : findTime(part))}
      />
      <AsTable
        heads={[words().time, ...KINDS.map((kind) => words()[kind])]}
        rows={() =>
          day.flows.map((flow) => ({
            head: describe(flow),
            cells: KINDS.map((kind) => energy(flow[FIELDS[kind]], 3)),
          }))
        }
      />
    </figure>
  );
}

export function FlowChart(props: { readonly account: string; readonly nowMs: number }) {
  const { account, nowMs } = props;
  const [chosen, choose] = useState<'yesterday' | 'today'>('today');
  const today = findSpan('day', nowMs, unit.value.timeZone);
  const span = chosen === 'today' ? today : findPreviousSpan(today);
  const query = useQuery('ties_flow', { account, fromMs: span.fromMs, toMs: span.toMs });
  return (
    <div>
      <div class="choice">
        {(['yesterday', 'today'] as const).map((name) => (
          <button
            key={name}
            type="button"
            class="plain"
            aria-pressed={name === chosen}
            onClick={() => choose(name)}
          >
            {words()[name]}
          </button>
        ))}
      </div>
      {query.data ? <Chart day={query.data} span={span} nowMs={nowMs} /> : <Notice of={query} />}
    </div>
  );
}
