// The hours around now on one time axis: prices above, and the home's energy below.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { AsTable } from '../../kit/asTable.js';
import { Drawing } from '../../kit/drawing.js';
import { paintOf, Swatch, sourceNames } from '../../kit/sources.js';
import { clock, decimal, price, unit } from '../../show/numbers.js';
import { type Moment, type OwnPart, type PriceName, VISIBLE_WH } from './moments.js';
import { describeFlow, worthWords } from './words.js';

/** Positions in px. */
const LEFT = 44;
const [PRICES_TOP, PRICES_BOTTOM] = [44, 164];
const [BARS_TOP, BARS_BOTTOM] = [216, 304];
const AXIS_HEIGHT = 28;
const LABEL_WIDTH = 56;
/** The energy scale ends at a multiple of this. */
const STEP_WH = 50;

const PRICE_NAMES: readonly PriceName[] = ['retail', 'feedIn', 'shared', 'traded'];

interface LayerProps {
  readonly moments: readonly Moment[];
  readonly width: number;
  readonly findX: (ms: number) => number;
}

const Tick = ({ y, value }: { readonly y: number; readonly value: number }): JSX.Element => (
  <text x={LEFT - 8} y={y + 4} text-anchor="end">
    {decimal(value)}
  </text>
);

function PriceLines({ moments, width, findX }: LayerProps): JSX.Element {
  const all = moments.flatMap((one) => PRICE_NAMES.flatMap((name) => one[name] ?? []));
  const [low, high] = [Math.min(...all), Math.max(...all)];
  const findY = (value: number): number =>
    PRICES_BOTTOM - ((value - low) / (high - low || 1)) * (PRICES_BOTTOM - PRICES_TOP);
  const trace = (name: PriceName): string =>
    moments
      .map(({ [name]: value, startMs, endMs }, i) => {
        const move = moments[i - 1]?.[name] === undefined ? 'M' : 'L';
        return value === undefined
          ? ''
          : `${move}${findX(startMs)} ${findY(value)}H${findX(endMs)}`;
      })
      .join('');
  const renderLabel = (name: PriceName): JSX.Element | undefined => {
    const isTraded = name === 'traded';
    const last = moments.findLast((one) => one[name] !== undefined);
    if (last === undefined) return undefined;
    // Trades lie near the sharing price, so their label goes below the line.
    const x = isTraded ? Math.max(findX(last.endMs), LEFT + LABEL_WIDTH) : width;
    const y = findY(last[name] ?? 0) + (isTraded ? 18 : -6);
    return (
      <text x={x} y={y} text-anchor="end">
        {worthWords().prices[name]}
      </text>
    );
  };
  const { currency, priceDecimals } = unit.value;
  return (
    <g>
      <text y="12">{currency}/kWh</text>
      {[...new Set([low, (low + high) / 2, high])].map((value) => (
        <Tick
          key={value}
          y={findY(value)}
          value={Number((value / 10 ** priceDecimals).toPrecision(3))}
        />
      ))}
      {PRICE_NAMES.map((name) => (
        <g key={name} class={`price ${name}`}>
          <path d={trace(name)} />
          {renderLabel(name)}
        </g>
      ))}
    </g>
  );
}

/** Stacks what the home takes upwards from zero, and what it gives downwards. */
function stackParts({ agreedWh, sharedWh, gridWh, isSettled }: OwnPart) {
  const ends = { up: 0, down: 0 };
  const parts = [
    ['neighbours', agreedWh, true],
    ['neighbours', sharedWh, false],
    ['grid', gridWh, isSettled],
  ] as const;
  return parts
    .filter(([, wh]) => wh !== 0)
    .map(([source, wh, isCertain]) => {
      const side = wh > 0 ? 'up' : 'down';
      const fromWh = ends[side];
      ends[side] += wh;
      return { source, isCertain, fromWh, toWh: ends[side] };
    });
}

function OwnBars({ moments, width, findX }: LayerProps): JSX.Element {
  const bars = moments.flatMap(({ startMs, endMs, own }) =>
    own ? stackParts(own).map((part) => ({ startMs, endMs, ...part })) : [],
  );
  const steps = [0, ...bars.map(({ toWh }) => toWh / STEP_WH)];
  const low = Math.floor(Math.min(...steps)) * STEP_WH;
  const high = Math.ceil(Math.max(...steps)) * STEP_WH;
  const findY = (wh: number): number =>
    BARS_BOTTOM - ((wh - low) / (high - low)) * (BARS_BOTTOM - BARS_TOP);
  const ticks = [0, ...[low, high].filter((wh) => Math.abs(wh) > (high - low) / 6)];
  return (
    <g>
      <text y={BARS_TOP - 14}>{worthWords().ownAxis}</text>
      {ticks.map((wh) => (
        <Tick key={wh} y={findY(wh)} value={Math.abs(wh) / 1000} />
      ))}
      {bars.map(({ startMs, endMs, source, isCertain, fromWh, toWh }) => (
        <rect
          key={`${startMs} ${toWh}`}
          x={findX(startMs) + 1}
          y={findY(Math.max(fromWh, toWh))}
          width={findX(endMs) - findX(startMs) - 2}
          height={Math.abs(findY(toWh) - findY(fromWh))}
          fill={paintOf(source)}
          class={isCertain ? undefined : 'pale'}
        />
      ))}
      <path d={`M${LEFT} ${findY(0)}H${width}`} class="zero" />
    </g>
  );
}

function describeParts(moments: readonly Moment[]): readonly [neighbours: string, grid: string] {
  const parts = moments.flatMap(({ own }) => own ?? []);
  const isCertain = parts.every(({ isSettled }) => isSettled);
  const describe = (energies: readonly number[]): string =>
    [Math.max, Math.min]
      .map((pick) => energies.reduce((sum, wh) => sum + pick(0, wh), 0))
      .filter((wh) => Math.abs(wh) >= VISIBLE_WH)
      .map((wh) => describeFlow(wh, isCertain))
      .join(' · ') || '–';
  return [
    describe(parts.map(({ agreedWh, sharedWh }) => agreedWh + sharedWh)),
    describe(parts.map(({ gridWh }) => gridWh)),
  ];
}

const formatPrice = (value: number | undefined): string =>
  value === undefined ? '–' : price(value);

interface TimelineProps {
  readonly moments: readonly Moment[];
  readonly nowMs: number;
}

/** The values of one period, or the totals of several. */
function Readout({ moments }: Pick<TimelineProps, 'moments'>): JSX.Element {
  const [first] = moments;
  const [neighbours, grid] = describeParts(moments);
  const names = sourceNames();
  return (
    <p class="small readout">
      <b>
        {clock(first?.startMs ?? 0)}–{clock(moments.at(-1)?.endMs ?? 0)}
        {moments.length === 1 && ` · ${formatPrice(first?.traded ?? first?.shared)}`}
      </b>
      {moments.some(({ own }) => own) && (
        <>
          <span>
            <Swatch of="neighbours" />
            {names.neighbours} <span class="quiet">{neighbours}</span>
          </span>
          <span>
            <Swatch of="grid" />
            {names.grid} <span class="quiet">{grid}</span>
          </span>
        </>
      )}
    </p>
  );
}

export function Timeline({ moments, nowMs }: TimelineProps): JSX.Element | null {
  const [pointed, setPointed] = useState<number>();
  const [first, last] = [moments[0], moments.at(-1)];
  if (first === undefined || last === undefined) return null;
  const hasBars = moments.some(({ own }) => own && stackParts(own).length > 0);
  const bottom = hasBars ? BARS_BOTTOM : PRICES_BOTTOM;
  const chosen = pointed === undefined ? undefined : moments[pointed];
  const say = worthWords();
  const draw = (width: number): JSX.Element => {
    const findX = (ms: number): number =>
      LEFT + ((ms - first.startMs) / (last.endMs - first.startMs)) * (width - LEFT);
    const every = 4 * Math.ceil((LABEL_WIDTH * moments.length) / (width - LEFT) / 4);
    const labelled = moments.filter(
      ({ period, startMs }) => period % every === 0 && findX(startMs) < width - LABEL_WIDTH / 2,
    );
    return (
      <>
        {chosen && (
          <path
            class="chosen"
            d={`M${findX(chosen.startMs)} 20V${bottom}H${findX(chosen.endMs)}V20Z`}
          />
        )}
        <path d={`M${findX(nowMs)} 20V${bottom + 4}`} class="now" />
        <text x={findX(nowMs)} y="12" text-anchor="middle" class="strong">
          {clock(nowMs)}
        </text>
        <PriceLines moments={moments} width={width} findX={findX} />
        {hasBars && <OwnBars moments={moments} width={width} findX={findX} />}
        {labelled.map(({ startMs }) => (
          <text key={startMs} x={findX(startMs)} y={bottom + 22} text-anchor="middle">
            {clock(startMs)}
          </text>
        ))}
      </>
    );
  };
  const point = (part: number | undefined, width = 0): void =>
    setPointed(part && Math.floor(((part * width - LEFT) / (width - LEFT)) * moments.length));
  return (
    <figure class="timeline">
      <Drawing label={say.chart} height={bottom + AXIS_HEIGHT} draw={draw} onPoint={point} />
      <Readout moments={chosen ? [chosen] : moments} />
      {hasBars && <p class="small quiet">{say.estimates}</p>}
      <MomentTable moments={moments} />
    </figure>
  );
}

function MomentTable({ moments }: Pick<TimelineProps, 'moments'>): JSX.Element {
  const { time, prices } = worthWords();
  const names = PRICE_NAMES.filter((name) => moments.some((one) => one[name] !== undefined));
  const hasOwn = moments.some(({ own }) => own);
  const sources = hasOwn ? [sourceNames().neighbours, sourceNames().grid] : [];
  const listRows = () =>
    moments.map((one) => ({
      head: clock(one.startMs),
      cells: [
        ...names.map((name) => formatPrice(one[name])),
        ...(hasOwn ? describeParts([one]) : []),
      ],
    }));
  return (
    <AsTable heads={[time, ...names.map((name) => prices[name]), ...sources]} rows={listRows} />
  );
}
