// Each day as a bar: what came from neighbours at its foot, what came from the grid above it.
import { useState } from 'preact/hooks';
import { AsTable, type Row } from '../../kit/asTable.js';
import { Drawing } from '../../kit/drawing.js';
import { createScale, type Scale, SCALE_LEFT, ScaleLines } from '../../kit/scale.js';
import { paintOf, sourceNames, Swatch } from '../../kit/sources.js';
import { energy, shortDay } from '../../show/numbers.js';
import type { DaySum } from './sums.js';
import { communityWords } from './words.js';

/** px */
const HIGH = 220;
const FOOT = 22;
const MOST_WIDE = 56;
const BETWEEN = 3;
/** px that the name of a day takes. */
const LABEL = 56;

export function Days({ days }: { readonly days: readonly DaySum[] }) {
  const [chosen, choose] = useState<number>();
  const most = Math.max(1, ...days.map(({ sharedWh, gridWh }) => sharedWh + gridWh));
  const scale = createScale(0, most, HIGH);
  let drawnWidth = 0;
  const findDay = (part: number): number =>
    Math.floor(((part * drawnWidth - SCALE_LEFT) / (drawnWidth - SCALE_LEFT)) * days.length);
  const of = chosen === undefined ? undefined : days[chosen];
  const names = sourceNames();
  const total = (source: 'sharedWh' | 'gridWh'): number =>
    of?.[source] ?? days.reduce((sum, day) => sum + day[source], 0);
  return (
    <figure class="section">
      <p class="small readout" role="status">
        {of !== undefined && <b>{shortDay(of.startMs)}</b>}
        <span>
          <Swatch of="neighbours" />
          {names.neighbours} {energy(total('sharedWh'))}
        </span>
        <span>
          <Swatch of="grid" />
          {names.grid} {energy(total('gridWh'))}
        </span>
      </p>
      <Drawing
        label={communityWords().perDay}
        height={HIGH + FOOT}
        onPoint={(part) => choose(part === undefined ? undefined : findDay(part))}
        draw={(width) => {
          drawnWidth = width;
          return (
            <>
              <ScaleLines {...{ scale, width }} unit="kWh" per={1000} />
              <Bars {...{ days, scale, chosen }} step={(width - SCALE_LEFT) / days.length} />
            </>
          );
        }}
      />
      <Table days={days} />
    </figure>
  );
}

function Table({ days }: { readonly days: readonly DaySum[] }) {
  const { neighbours, grid } = sourceNames();
  const rows = (): readonly Row[] =>
    days.map(({ startMs, sharedWh, gridWh }) => ({
      head: shortDay(startMs),
      cells: [energy(sharedWh), energy(gridWh)],
    }));
  return <AsTable heads={[communityWords().day, neighbours, grid]} rows={rows} />;
}

interface BarsProps {
  readonly days: readonly DaySum[];
  readonly step: number;
  readonly scale: Scale;
  readonly chosen: number | undefined;
}

function Bars({ days, step, scale, chosen }: BarsProps) {
  const width = Math.min(MOST_WIDE, step - BETWEEN);
  const every = Math.ceil(LABEL / step);
  /** Letters at the edges stay inside. */
  const sideOf = (i: number): readonly [number, 'start' | 'middle' | 'end'] => {
    if (step < LABEL && i === 0) return [0, 'start'];
    return step < LABEL && i === days.length - 1 ? [1, 'end'] : [0.5, 'middle'];
  };
  return (
    <g transform={`translate(${SCALE_LEFT})`}>
      {days.map(({ startMs, sharedWh, gridWh }, i) => {
        const x = i * step + (step - width) / 2;
        const [shared, grid] = [HIGH - scale.findY(sharedWh), HIGH - scale.findY(gridWh)];
        const [part, anchor] = sideOf(i);
        return (
          <g key={startMs} opacity={chosen === undefined || chosen === i ? 1 : 0.5}>
            <rect
              {...{ x, width, y: HIGH - shared, height: shared }}
              fill={paintOf('neighbours')}
            />
            <rect {...{ x, width, y: HIGH - shared - grid, height: grid }} fill={paintOf('grid')} />
            {i % every === 0 && (
              <text x={(i + part) * step} y={HIGH + FOOT - 4} text-anchor={anchor}>
                {shortDay(startMs)}
              </text>
            )}
          </g>
        );
      })}
    </g>
  );
}
