// The supply and demand curves of an auction, as steps over the energy.
import type { JSX } from 'preact';
import { energy, price } from '../show/numbers.js';
import { Drawing } from './drawing.js';

interface Quote {
  readonly side: string;
  readonly energyWh: string | bigint;
  readonly price: string | bigint;
  /** The reader's own order, which is marked. */
  readonly own?: boolean;
}

interface Step {
  readonly of: Quote;
  /** kWh before it, in the order of price. */
  readonly from: number;
  readonly to: number;
  readonly price: number;
}

function stepsOf(quotes: readonly Quote[], side: Quote['side']): readonly Step[] {
  let from = 0;
  return quotes
    .filter((quote) => quote.side === side)
    .map((of) => {
      const step = { of, from, to: from + Number(of.energyWh), price: Number(of.price) };
      from = step.to;
      return step;
    });
}

/** px */
const HIGH = 200;
const FOOT = 22;
const LETTER = 8;
const TOP = 22;

type Scale = (value: number) => number;
interface Scales {
  readonly x: Scale;
  readonly y: Scale;
}

const pathOf = (steps: readonly Step[], { x, y }: Scales): string =>
  steps
    .map(({ from, to, price: at }, i) => `${i === 0 ? 'M' : 'L'}${x(from)} ${y(at)}H${x(to)}`)
    .join('')
    // From step to step the line goes straight up or down.
    .replace(/L(\S+) (\S+)H/g, 'V$2H');

interface CurvesProps {
  readonly label: string;
  /** On each side, the best price comes first. */
  readonly quotes: readonly Quote[];
  readonly names: { readonly offered: string; readonly wanted: string; readonly own?: string };
  /** The traded energy, at its mean price. */
  readonly mark?:
    | { readonly energyWh: number; readonly price: number; readonly name: string }
    | undefined;
}

export function Curves({ label, quotes, names, mark }: CurvesProps): JSX.Element {
  const [sells, buys] = [stepsOf(quotes, 'sell'), stepsOf(quotes, 'buy')];
  const draw = (width: number) => <Lines {...{ sells, buys, width, names, mark }} />;
  return <Drawing label={label} height={HIGH + FOOT} draw={draw} />;
}

function Mark({ x, y, width, name }: Record<'x' | 'y' | 'width', number> & { name: string }) {
  const isRight = x > width / 2;
  return (
    <g transform={`translate(${x} ${y})`}>
      <circle r={5} class="strong" />
      <text x={isRight ? -10 : 10} y={4} text-anchor={isRight ? 'end' : 'start'} class="strong">
        {name}
      </text>
    </g>
  );
}

interface LinesProps extends Pick<CurvesProps, 'names' | 'mark'> {
  readonly sells: readonly Step[];
  readonly buys: readonly Step[];
  readonly width: number;
}

function Lines({ sells, buys, width, names, mark }: LinesProps) {
  const all = [...sells, ...buys];
  const most = Math.max(...all.map(({ to }) => to));
  const [low, high] = [Math.min(...all.map((s) => s.price)), Math.max(...all.map((s) => s.price))];
  const room = Math.max(1, high - low);
  const left = LETTER * (price(high, 2).length + 1);
  const x: Scale = (wh) => left + (wh / most) * (width - left - 2);
  const y: Scale = (at) => TOP + ((high - at) / room) * (HIGH - TOP - 14);
  const own = all.find(({ of }) => of.own);
  const { offered, wanted, own: you } = names;
  const lastSell = sells.at(-1);
  // Both names would stand in one place.
  const isOwnFirst = own !== undefined && own === buys[0];
  const namedBuy = [isOwnFirst ? buys.at(-1) : buys[0]].find((buy) => buy !== own);
  return (
    <g>
      {[...new Set([high, low])].map((at) => (
        <text key={at} x={0} y={y(at) + 4}>
          {price(at, 2)}
        </text>
      ))}
      <path d={pathOf(sells, { x, y })} class="curve supply" />
      <path d={pathOf(buys, { x, y })} class="curve demand" />
      {own && <path d={`M${x(own.from)} ${y(own.price)}H${x(own.to)}`} class="curve own" />}
      {own && (
        <text
          x={x((own.from + own.to) / 2)}
          y={y(own.price) - 9}
          text-anchor="middle"
          class="strong"
        >
          {you}
        </text>
      )}
      {mark && <Mark x={x(mark.energyWh)} y={y(mark.price)} name={mark.name} width={width} />}
      {lastSell && (
        <text x={x(lastSell.to)} y={y(lastSell.price) + 18} text-anchor="end">
          {offered}
        </text>
      )}
      {namedBuy && (
        <text
          x={x(isOwnFirst ? namedBuy.to : 0)}
          y={y(namedBuy.price) - 8}
          text-anchor={isOwnFirst ? 'end' : 'start'}
        >
          {wanted}
        </text>
      )}
      <text x={left} y={HIGH + FOOT - 4}>
        0
      </text>
      <text x={width} y={HIGH + FOOT - 4} text-anchor="end">
        {energy(most)}
      </text>
    </g>
  );
}
