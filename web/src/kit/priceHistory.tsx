// A market's prices over time, between what the grid charges and what it pays. It fetches nothing.
import type { JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import type UPlot from 'uplot';
import { marketPart } from '../../../messages/generated/market.js';
import type { ResultOf } from '../../../rpc/src/client/typedClient.js';
import { selectWords } from '../show/language.js';
import { energy, price, shortDay } from '../show/numbers.js';
import { withoutTrading } from '../show/withoutTrading.js';
import { AsTable, type Row } from './asTable.js';
import { type Lines, Plot, STEPPED, toItsEnd } from './plot.js';

type Market = ResultOf<'market_list'>['markets'][number];

const tradingWords = selectWords(marketPart, 'prices');

export const priceWords = withoutTrading(tradingWords, selectWords(marketPart, 'pricesMetered'));

export interface Point {
  readonly startMs: number;
  /** Base units per kWh. */
  readonly price: number | null;
  readonly energyWh: number;
  /** The grid's prices in that period; undefined: the node does not report them. */
  readonly grid: { readonly retail: string; readonly feedIn: string } | undefined;
}

const FEW = 12;

export function listPricePoints(
  told: ResultOf<'market_prices'>,
  lengthMs: number,
): readonly Point[] {
  const changes = new Map(told.gridPrices.map((one) => [Number(one.from), one]));
  let grid: Point['grid'];
  const points = told.prices.map((at, i) => {
    grid = changes.get(Number(told.from) + i) ?? grid;
    return {
      grid,
      startMs: (Number(told.from) + i) * lengthMs,
      price: at === null ? null : Number(at),
      energyWh: Number(told.energies[i]),
    };
  });
  // A young market begins with its first trade.
  const first = points.findIndex((point) => point.price !== null);
  return points.slice(Math.max(0, Math.min(first, points.length - FEW)));
}

export function PriceHistory({ points, market }: Omit<PriceLineProps, 'sentence'>): JSX.Element {
  const { none, range, same } = priceWords();
  const known = points.flatMap(({ price: at }) => (at === null ? [] : [at]));
  const [low, high] = [price(Math.min(...known)), price(Math.max(...known))];
  const sentence =
    known.length === 0 ? none : low === high ? same({ at: low }) : range({ low, high });
  return (
    <>
      <PriceLine points={points} market={market} sentence={sentence} />
      {known.length > 0 && <Days points={points} />}
    </>
  );
}

interface PriceLineProps {
  readonly points: readonly Point[];
  readonly market: Market;
  readonly sentence: string;
}

function PriceLine({ points, market, sentence }: PriceLineProps) {
  const data = useMemo(() => dataOf(points, market), [points, market]);
  const tell = (i: number): readonly [string, string] => {
    const at = points[i]?.price ?? null;
    return [at === null ? '–' : price(at), energy(points[i]?.energyWh ?? 0)];
  };
  return <Plot {...{ data, linesOf, tell }} of={market.id} label={sentence} quiet={sentence} />;
}

function dataOf(points: readonly Point[], { params, periodMs }: Market): UPlot.AlignedData {
  const shown = toItsEnd(points, Number(periodMs));
  return [
    shown.map(({ startMs }) => startMs / 1000),
    shown.map((one) => one.price),
    shown.map(({ grid }) => Number((grid ?? params).retail)),
    shown.map(({ grid }) => Number((grid ?? params).feedIn)),
  ];
}

function linesOf(colour: (name: string) => string): Lines {
  const { grid, gridPays } = priceWords();
  const flat = {
    ...STEPPED,
    stroke: colour('grid'),
    width: 1,
    dash: [4, 4],
    points: { show: false },
  };
  const prices = { ...STEPPED, stroke: colour('neighbours-ink'), width: 2 };
  return {
    series: [prices, flat, flat],
    names: [
      [2, grid],
      [3, gridPays],
    ],
    valueOf: (value) => price(Math.round(value), 2),
  };
}

interface Day {
  readonly startMs: number;
  readonly prices: readonly number[];
  readonly energyWh: number;
  readonly money: number;
}

function daysOf(points: readonly Point[]): readonly Day[] {
  const days = new Map<string, Day>();
  for (const { startMs, price: at, energyWh } of points) {
    if (at === null) continue;
    const name = shortDay(startMs);
    const day = days.get(name) ?? { startMs, prices: [], energyWh: 0, money: 0 };
    days.set(name, {
      ...day,
      prices: [...day.prices, at],
      energyWh: day.energyWh + energyWh,
      money: day.money + at * energyWh,
    });
  }
  return [...days.values()].reverse();
}

function Days({ points }: { readonly points: readonly Point[] }) {
  const rows = (): readonly Row[] =>
    daysOf(points).map(({ startMs, prices, energyWh, money }) => ({
      head: shortDay(startMs),
      cells: [
        price(Math.min(...prices)),
        price(Math.round(money / energyWh)),
        price(Math.max(...prices)),
        energy(energyWh),
      ],
    }));
  return <AsTable heads={Object.values(priceWords().columns)} rows={rows} />;
}
