// Markets as data (parameters 3, 4): the offsets of each mechanism, a market's canonical bytes and
// its prices. What a mechanism does with its parameters is in market/ and state/.
import {
  bool,
  type Field,
  i64,
  list,
  MISFIT,
  oneOf,
  record,
  str,
  u32,
  u64,
  type ValueOf,
} from './codec/codec.js';
import { bandAt, hasWeekdays, tariffsField } from './tariffs.js';
import { findFirstVersion, NEWEST_VERSION, type Version, VERSIONS } from './rules.js';
import { MAX_EDGES, MAX_MARKETS } from './limits.js';
import {
  edgeField,
  type Kind,
  MARKET_PARAMS,
  type MarketParams,
  type Param,
  PARAM_NAMES,
  type ParamName,
} from './marketParams.js';
import { CHAIN_MECHANISMS, type Mechanism } from './mechanisms.js';
import { hasPool } from './mechanismTraits.js';

export {
  decimalsOf,
  MARKET_PARAMS,
  type MarketParams,
  MIN_RECEIPT_MS,
  type Param,
  PARAM_NAMES,
  type ParamName,
  topOf,
  type TradingEdge,
} from './marketParams.js';
export { CHAIN_MECHANISMS, type Mechanism, TRADING_MECHANISMS } from './mechanisms.js';

interface Offset {
  readonly name: string;
  /** ms from the start of the period before delivery, where nothing else is said. */
  readonly default: number;
  /** The value of `busbar demo` and `dev`. */
  readonly demo: number;
  /** Nothing reads it yet. */
  readonly isIdle?: boolean;
}
const offset = (name: string, def: number, demo = def): Offset => ({ name, default: def, demo });

/** Section 4 of parameters.md; the order is that of the canonical bytes. */
export const OFFSETS: { readonly [M in Mechanism]: readonly Offset[] } = {
  call: [
    offset('close', 180_000, 300_000),
    offset('clear', 300_000, 600_000),
    offset('pay', 780_000),
  ],
  'two-round': [offset('round1', 480_000), offset('round2', 600_000)],
  uniform: [offset('clear', 600_000)],
  // From the start of delivery.
  continuous: [offset('open', -86_400_000), offset('gate', -300_000)],
  neighbourhood: [offset('reveal', 60_000), offset('clear', 90_000)],
  // reveal, choose and match from `commit`; bidding round n begins (n - 1) x every later.
  reputation: [
    offset('commit', 60_000),
    offset('reveal', 180_000),
    offset('choose', 300_000, 480_000),
    offset('match', 420_000, 600_000),
    offset('every', 600_000, 900_000),
  ],
  // Periods before delivery; ms after the reading deadline.
  bilateral: [offset('review', 2), { ...offset('ballots', 300_000), isIdle: true }],
  // Nobody sends anything for a period but its meters.
  metered: [],
  sharing: [],
};

const FIELD_OF: { readonly [K in Kind]: Field<unknown> } = {
  flag: bool as Field<unknown>,
  word: str(32) as Field<unknown>,
  count: u32 as Field<unknown>,
  ms: u64 as Field<unknown>,
  ratio: i64 as Field<unknown>,
  price: u64 as Field<unknown>,
  money: u64 as Field<unknown>,
  energy: u64 as Field<unknown>,
  edges: list(edgeField, MAX_EDGES) as Field<unknown>,
  names: list(str(32), MAX_MARKETS) as Field<unknown>,
  tariffs: tariffsField as Field<unknown>,
};

/** Every parameter, also those of other mechanisms: they then have their defaults. */
const paramsOf = (names: readonly ParamName[]): Field<MarketParams> =>
  record(
    'market parameters',
    Object.fromEntries(names.map((name) => [name, FIELD_OF[MARKET_PARAMS[name].kind]])),
  ) as unknown as Field<MarketParams>;

/** Parameters by the versions of the rules that brought them. */
const sinceOf = (name: ParamName): Version => MARKET_PARAMS[name].broughtBy;
const FORMS = [...new Set(PARAM_NAMES.map(sinceOf))]
  .sort((a, b) => a - b)
  .map((version) => {
    const later = PARAM_NAMES.filter((name) => sinceOf(name) > version);
    const defaults = later.map((name) => [name, MARKET_PARAMS[name].default]);
    return {
      field: paramsOf(PARAM_NAMES.filter((name) => sinceOf(name) <= version)),
      later,
      defaults: Object.fromEntries(defaults) as Partial<MarketParams>,
    };
  });

const isDefault = (params: MarketParams, name: ParamName): boolean => {
  const [is, usual] = [params[name], MARKET_PARAMS[name].default];
  return is === undefined || is === usual || (Array.isArray(is) && is.length === 0);
};
/** The shortest form that has all that is not as it was before somebody thought of it. */
const formOf = (params: MarketParams) =>
  FORMS.find(({ later }) => later.every((name) => isDefault(params, name))) as (typeof FORMS)[0];

/**
 * Parameters that a later version brought stand in the bytes of markets that use one of them, and
 * of no other: so what a released version fixed keeps its bytes (docs/decisions/0025).
 */
const marketParamsField: Field<MarketParams> = {
  ...paramsOf(PARAM_NAMES),
  toWire: (params) => formOf(params).field.toWire({ ...FORMS[0]?.defaults, ...params }),
  fromWire(wire) {
    for (const form of FORMS) {
      const read = form.field.fromWire(wire);
      if (read === MISFIT) continue;
      const params = { ...read, ...form.defaults };
      return formOf(params) === form ? params : MISFIT;
    }
    return MISFIT;
  },
};

export const marketField = record('market', {
  id: str(32),
  mechanism: oneOf(...CHAIN_MECHANISMS),
  periodMs: u64,
  /** ms, in the order of the mechanism's OFFSETS. */
  offsets: list(i64, 16),
  params: marketParamsField,
});
export type MarketConfig = ValueOf<typeof marketField>;

/** The oldest rules version that has the market's mechanism and every parameter that it sets. */
export function findMarketVersion({ mechanism, params }: MarketConfig): number {
  const used = PARAM_NAMES.filter((name) => !isDefault(params, name));
  const byBands = params.tariffs.some(hasWeekdays) ? findFirstVersion('pricesByWeekday') : 1;
  return Math.max(findFirstVersion(mechanism), byBands, ...used.map(sinceOf));
}

/** Length of a period where the file says nothing, chain ms. */
export const DEFAULT_PERIOD_MS: { readonly [M in Mechanism]: number } = {
  call: 900_000,
  'two-round': 900_000,
  uniform: 900_000,
  continuous: 900_000,
  neighbourhood: 300_000,
  reputation: 3_600_000,
  bilateral: 900_000,
  metered: 900_000,
  sharing: 900_000,
};

/** A market that takes no orders and judges nobody has few of those that all others have. */
const METERED_NAMES: ReadonlySet<ParamName> = new Set([
  'tick',
  'feedIn',
  'retail',
  'readingDeadlineMs',
  'correctionDays',
  'estimate',
  'wheelingOn',
  'wheelingC1',
  'wheelingC2',
  'wheelingC3',
  'certificates',
  'points',
  'grantRegistration',
  'grantCleanKwh',
  'grantVerification',
  'grantBlock',
  'price',
  'fixedPrice',
  'netting',
  'tariffs',
  'utcOffset',
  'summerTime',
  'poolCounterparty',
]);

export const hasParam = (mechanism: Mechanism, name: ParamName): boolean => {
  if (mechanism === 'sharing') return false;
  if (mechanism === 'metered') return METERED_NAMES.has(name);
  const { of } = MARKET_PARAMS[name] as Param;
  return of === undefined || of.includes(mechanism);
};

/** The parameters of `metered` that a trading market has while `residualSharing` is on. */
export const POOL_PARAMS: readonly ParamName[] = ['price', 'fixedPrice', 'netting'];

interface MarketWithPool {
  readonly mechanism: Mechanism;
  readonly params: { readonly residualSharing: boolean };
}

/** Whether a parameter has an effect in this market, by its mechanism and its other parameters. */
export const usesParam = ({ mechanism, params }: MarketWithPool, name: ParamName): boolean =>
  hasParam(mechanism, name) || (params.residualSharing && POOL_PARAMS.includes(name));

/** The default of a parameter, or undefined where it must be given or follows from others. */
export function defaultOf(
  mechanism: Mechanism,
  name: ParamName,
  version: Version = NEWEST_VERSION,
): Param['default'] {
  const { by, default: def, later = {}, derived } = MARKET_PARAMS[name] as Param;
  if (derived !== undefined && hasParam(mechanism, name)) return undefined;
  const first = by?.[mechanism] ?? def;
  return VERSIONS.reduce((value, one) => (one <= version ? (later[one] ?? value) : value), first);
}

type Fees = Pick<MarketParams, 'wheelingOn' | 'wheelingC1' | 'wheelingC2' | 'wheelingC3'>;

/** Sum of the grid's fees per kWh where they are on (P_T of market-reputation 1.10). */
export const wheelingOf = ({ params }: { readonly params: Fees }): bigint =>
  params.wheelingOn ? params.wheelingC1 + params.wheelingC2 + params.wheelingC3 : 0n;

type Tariffs = Pick<MarketParams, 'feedIn' | 'retail' | 'tick'> & Fees;

/** Half way between what the grid pays and charges, less its fees, down to the tick. */
export function middlePrice(params: Tariffs): bigint {
  const { feedIn, retail, tick } = params;
  const middle = (feedIn + retail - wheelingOf({ params })) / 2n;
  return middle > 0n ? (middle / tick) * tick : 0n;
}

/** The market as it is for a delivery period that begins then: with the prices of that time. */
export function pricedAt(market: MarketConfig, startMs: bigint): MarketConfig {
  const band = bandAt(market.params, startMs);
  if (band === undefined) return market;
  const { feedIn, retail } = band;
  const params = { ...market.params, feedIn, retail };
  return { ...market, params: { ...params, price: priceIn(market, params) } };
}

/** The price between neighbours in a band: its middle, unless `fixedPrice` is on. */
const priceIn = (market: MarketConfig, params: MarketParams): bigint =>
  hasPool(market) && !params.fixedPrice ? middlePrice(params) : params.price;

/** The market in each of its bands, or as it is. */
export const everyPrice = (market: MarketConfig): readonly MarketConfig[] =>
  market.params.tariffs.length === 0
    ? [market]
    : market.params.tariffs.map(({ feedIn, retail }) => {
        const params = { ...market.params, feedIn, retail, tariffs: [] };
        return { ...market, params: { ...params, price: priceIn(market, params) } };
      });
