// Terms of a market in words: what new ones say otherwise than those before (consensus 8.5g).
import { printMinimal } from '../../../core/src/decimal.js';
import {
  decimalsOf,
  usesParam,
  type MarketConfig,
  MARKET_PARAMS,
  type Param,
  PARAM_NAMES,
  type ParamName,
} from '../../../core/src/markets.js';
import { termsOf } from '../../../core/src/marketTerms.js';
import type { TariffBand } from '../../../core/src/tariffs.js';
import { formatWeekdays } from '../../../core/src/weekdays.js';
import type { Chain } from '../chain.js';

const MINUTES = 60n;
const two = (value: bigint): string => value.toString().padStart(2, '0');

function bandText(band: TariffBand, decimals: number): string {
  const { season, fromMinute, retail, feedIn, weekdays } = band;
  const days = weekdays === undefined ? '' : `${formatWeekdays(weekdays)} `;
  const [day, minute] = [BigInt(season), BigInt(fromMinute)];
  const from = `${two(minute / MINUTES)}:${two(minute % MINUTES)}`;
  const prices = [retail, feedIn].map((price) => printMinimal(price, decimals)).join('/');
  return `${two(day / 100n)}-${two(day % 100n)} ${days}${from} ${prices}`;
}

function textOf(market: MarketConfig, name: ParamName, priceDecimals: number): string {
  const value = market.params[name];
  if (name === 'tariffs')
    return market.params.tariffs.map((band) => bandText(band, priceDecimals)).join(', ');
  if (name === 'edges') return market.params.edges.map(({ from, to }) => `${from}:${to}`).join();
  if (typeof value !== 'bigint') return String(value);
  return printMinimal(value, decimalsOf(MARKET_PARAMS[name] as Param, priceDecimals) ?? 0);
}

export interface Difference {
  /** The parameter, as a genesis file names it. */
  readonly name: string;
  /** Empty for a list without entries. */
  readonly before: string;
  readonly after: string;
}

export const listDifferences = (
  before: MarketConfig,
  after: MarketConfig,
  priceDecimals: number,
): readonly Difference[] =>
  PARAM_NAMES.filter((name) => usesParam(after, name)).flatMap((name) => {
    const was = textOf(before, name, priceDecimals);
    const is = textOf(after, name, priceDecimals);
    return was === is ? [] : [{ name: MARKET_PARAMS[name].file, before: was, after: is }];
  });

/** "retail 0.3 -> 0.45" for each parameter that differs. */
export const differencesOf = (
  before: MarketConfig,
  after: MarketConfig,
  priceDecimals: number,
): readonly string[] =>
  listDifferences(before, after, priceDecimals).map(({ name, before: was, after: is }) => {
    const empty = name === 'tariffs' || name === 'edges' ? 'none' : '';
    return `${name} ${was || empty} -> ${is || empty}`;
  });

/** What held before terms that begin at a time; undefined: the market is new. */
export function heldBefore(
  { terms, markets }: Chain,
  id: string,
  fromMs: bigint,
): MarketConfig | undefined {
  const own = termsOf(terms, id);
  if (own.length === 0) return markets.find((market) => market.id === id);
  return own.filter((one) => one.fromMs < fromMs && !one.closed).at(-1)?.market;
}
