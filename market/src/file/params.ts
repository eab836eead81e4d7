// Parameters of a market in files (parameters 3): names, defaults and ranges are those of a chain
// (core/src/markets.ts), and what differs stands here with its reason. Parameters of other
// mechanisms are known by name and left unread.
import { MAX_AMOUNT, PPM, type Price, type WattHour } from '../../../core/src/amount.js';
import {
  type MarketParams as ChainParams,
  decimalsOf,
  defaultOf,
  MARKET_PARAMS,
  type Param,
  PARAM_NAMES,
  type ParamName,
  topOf,
} from '../../../core/src/markets.js';
import { parseDecimal } from '../../../core/src/decimal.js';
import { assert } from '../../../core/src/assert.js';
import { type Fields, refuse } from './document.js';

/** A file is about one period, and has the prices of that. */
const BY_TIME: readonly string[] = ['tariffs', 'utcOffset', 'summerTime', 'fixedPrice'];
/** What files have beside the parameters of a chain. */
const OWN = `periodMs commitment interval lines baseFlow floorPrice history amountBasis
  penaltySharing subsidy`;
const OF_CHAINS = PARAM_NAMES.map((name) => topOf(MARKET_PARAMS[name].file));
const NAMES: ReadonlySet<string> = new Set([
  ...OF_CHAINS.filter((name) => !BY_TIME.includes(name)),
  ...OWN.split(/\s+/),
]);

export const ENERGY_DECIMALS = 3;
/** priceDecimals of a genesis that says nothing. */
const DEFAULT_PRICE_DECIMALS = 3;

/** Units of prices and money in one file. */
export interface Scale {
  /** Decimals of the tick: those that prices may have and are printed with. */
  readonly tickDecimals: number;
  /** p: prices are integers in 10^-p currency per kWh, money in 10^-(p+3) currency. */
  readonly priceDecimals: number;
  /** The tick in units of 10^-p. */
  readonly tick: bigint;
}

/** What every mechanism's file has. */
export interface MarketParams {
  readonly scale: Scale;
  readonly feedIn: Price;
  readonly retail: Price;
  readonly bounds: boolean;
  readonly maxOrders: number;
  readonly minOrderWh: WattHour;
}

/** The `params` of a document. */
export const paramFields = (document: Fields): Fields => document.object('params', NAMES);

const TICK = /^(1|0\.0{0,8}1)$/;

function scaleOf(fields: Fields): Scale {
  const text = fields.has('tick') ? fields.values.tick : '0.001';
  if (typeof text !== 'string' || !TICK.test(text))
    return refuse('PARAM_RANGE', fields.at('tick'), 'must be a power of ten from 0.000000001 to 1');
  const tickDecimals = Math.max(0, text.length - 2);
  const priceDecimals = Math.max(DEFAULT_PRICE_DECIMALS, tickDecimals);
  return { tickDecimals, priceDecimals, tick: 10n ** BigInt(priceDecimals - tickDecimals) };
}

/** A price with at most the decimals of the tick. */
export function priceOf(fields: Fields, name: string, { tickDecimals, tick }: Scale): Price {
  const value = fields.has(name) ? fields.values[name] : undefined;
  if (typeof value === 'string' && value.startsWith('-'))
    refuse('AMOUNT_GRAMMAR', fields.at(name), `negative prices are not supported (${value})`);
  return (fields.amount(name, tickDecimals) * tick) as Price;
}

/** Twice the price of a deal: it is whole ticks or, as the mean of two quotes, half of one. */
export function halfTicksOf(value: unknown, field: string, { tickDecimals, tick }: Scale): bigint {
  const tenths = parseDecimal(value, { field, decimals: tickDecimals + 1 });
  if (tenths % 5n !== 0n) refuse('AMOUNT_GRAMMAR', field, 'expected a multiple of half a tick');
  const twice = (tenths / 5n) * tick;
  return twice > 2n * MAX_AMOUNT ? refuse('AMOUNT_RANGE', field, 'too large for a price') : twice;
}

/** An energy with at most three decimals. */
export const energyOf = (fields: Fields, name: string, otherwise?: WattHour): WattHour =>
  fields.amount(name, ENERGY_DECIMALS, otherwise) as WattHour;

/** Files could name more than a chain takes from the first release on, and still can. */
export const MORE_IN_FILES: { readonly [N in ParamName]?: bigint } = {
  maxSteps: 100n,
  cepDeals: 1000n,
  compensationPeriods: 10_000n,
};

/** By what a parameter is; the ranges of chains hold for counts and ratios, amounts can be any. */
function read(fields: Fields, name: ParamName): unknown {
  const param = MARKET_PARAMS[name] as Param;
  const { file, kind, min = 0n, max = 0n, words = [] } = param;
  const range = { from: min, to: MORE_IN_FILES[name] ?? max };
  if (kind === 'flag') return fields.flag(file, false);
  if (kind === 'word') return fields.word(file, words);
  if (kind === 'count') return fields.count(file, range);
  if (kind === 'ratio') return fields.ppm(file, range);
  const scale = scaleOf(fields);
  if (kind === 'price') return priceOf(fields, file, scale);
  const decimals = decimalsOf(param, scale.priceDecimals);
  assert(decimals !== undefined, `no file has ${kind}`);
  return fields.amount(file, decimals);
}

/** A parameter as a chain has it; where the file is silent, as it is in most markets. */
export function paramIn<N extends ParamName, T extends ChainParams[N]>(fields: Fields, name: N): T {
  const usual = defaultOf('uniform', name);
  const isSilent = !fields.has(MARKET_PARAMS[name].file);
  return (isSilent && usual !== undefined ? usual : read(fields, name)) as T;
}

export function marketParams(fields: Fields): MarketParams {
  const feedIn: Price = paramIn(fields, 'feedIn');
  const retail: Price = paramIn(fields, 'retail');
  if (feedIn > retail) refuse('PARAM_RANGE', fields.at('feedIn'), 'must not exceed retail');
  return {
    scale: scaleOf(fields),
    feedIn,
    retail,
    bounds: paramIn(fields, 'bounds'),
    maxOrders: paramIn(fields, 'maxOrders'),
    minOrderWh: paramIn(fields, 'minOrderWh'),
  };
}

const FEES: ReadonlySet<string> = new Set(['c1', 'c2', 'c3']);

/** Sum of the grid's fees per kWh (`wheeling`: c1, c2, c3), 0 where they are not charged. */
export function wheelingIn(fields: Fields, isOn = fields.flag('wheelingOn', false)): Price {
  if (!fields.has('wheeling')) return 0n as Price;
  const given = fields.object('wheeling', FEES);
  const scale = scaleOf(fields);
  let sum = 0n;
  for (const name of FEES) if (given.has(name)) sum += priceOf(given, name, scale);
  if (sum > MAX_AMOUNT) refuse('AMOUNT_RANGE', fields.at('wheeling'), 'too large for a price');
  return (isOn ? sum : 0n) as Price;
}

const COMMITMENTS = ['chain', 'sha1-price', 'cda1', 'dda1'] as const;
export type CommitmentForm = 'chain' | 'sha1-price' | 'cda1' | 'dda1';
/** The papers seal prices in thousandths of the currency. */
const SEALED_TICK_DECIMALS = 3;

/** The sealing of the file. The forms of papers 002 and 003 are for their markets alone. */
export function commitmentOf(fields: Fields, scale: Scale, own?: 'cda1' | 'dda1'): CommitmentForm {
  const form = fields.word('commitment', COMMITMENTS, 'chain');
  if (form === 'cda1' && form === own) return form;
  if ((form === 'cda1' || form === 'dda1') && form !== own)
    return refuse(
      'NOT_SUPPORTED',
      fields.at('commitment'),
      `${form} is not supported in this version`,
    );
  if (form !== 'chain' && scale.tickDecimals > SEALED_TICK_DECIMALS)
    refuse('PARAM_RANGE', fields.at('tick'), `must not be finer than the price text of ${form}`);
  return form;
}

/** The interval that a seal of papers/003 names. */
export const intervalOf = (fields: Fields): bigint =>
  BigInt(fields.count('interval', { from: 0, to: Number.MAX_SAFE_INTEGER }, 0));

export interface CepParams {
  readonly deals: number;
  readonly beta: { readonly num: bigint; readonly den: bigint };
}

const FRACTION = /^([1-9][0-9]{0,3})\/([1-9][0-9]{0,3})$/;

/** cepN and cepBeta ("10/9", or a decimal). */
export function cepParams(fields: Fields): CepParams {
  const deals = paramIn(fields, 'cepDeals');
  const text = fields.has('cepBeta') ? fields.values.cepBeta : '10/9';
  const parts = typeof text === 'string' ? FRACTION.exec(text) : null;
  if (parts !== null)
    return { deals, beta: { num: BigInt(parts[1] as string), den: BigInt(parts[2] as string) } };
  return { deals, beta: { num: fields.ppm('cepBeta', { from: 1n, to: 10n * PPM }), den: PPM } };
}
