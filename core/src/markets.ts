// Markets as data (parameters 3, 4): mechanisms, their offsets, and every parameter with its unit,
// default and range in one table. The canonical bytes, the genesis file and the reference page
// are made from it. What a mechanism does with its parameters is in market/ and state/.
import { PPM } from './amount.js';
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
import { MONEY_MORE } from './decimal.js';
import { bandAt, hasWeekdays, SUMMER_TIMES, type TariffBand, tariffsField } from './tariffs.js';
import {
  assignVersion,
  findFirstVersion,
  NEWEST_VERSION,
  type Version,
  VERSIONS,
} from './rules.js';
import { MAX_EDGES, MAX_MARKETS, MAX_ORDERS_PER_MARKET } from './limits.js';
import { CHAIN_DAY_MS } from './time.js';

/** Mechanisms whose meters report to the chain, and which settle there. */
export const TRADING_MECHANISMS = [
  'call',
  'two-round',
  'uniform',
  'continuous',
  'neighbourhood',
  'reputation',
  'bilateral',
  'metered',
] as const;
export const CHAIN_MECHANISMS = [...TRADING_MECHANISMS, 'sharing'] as const;
export type Mechanism = (typeof CHAIN_MECHANISMS)[number];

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

const edgeField = record('edge', { from: str(32), to: str(32) });
/** Two nodes of a trading graph (market-neighbourhood 1.3.1). */
export type TradingEdge = ValueOf<typeof edgeField>;

/** What one kind of value is in JSON and in memory. */
interface Kinds {
  /** true or false. */
  flag: boolean;
  /** One of some words. */
  word: string;
  /** A whole number in JSON that counts something. */
  count: number;
  /** A whole number of chain ms in JSON. */
  ms: bigint;
  /** A decimal text with at most six places, in ppm. */
  ratio: bigint;
  /** A decimal text in currency per kWh, as many places as prices have. */
  price: bigint;
  /** A decimal text in currency, three places more than prices. */
  money: bigint;
  /** A decimal text in kWh, in Wh. */
  energy: bigint;
  /** Pairs of texts: the edges of a graph. */
  edges: readonly TradingEdge[];
  /** A list of ids of markets. */
  names: readonly string[];
  /** What the grid charges and pays by season and time of day. */
  tariffs: readonly TariffBand[];
}
type Kind = keyof Kinds;
type Value<K extends Kind> = Kinds[K];

export interface Param<K extends Kind = Kind> {
  readonly kind: K;
  /** Name in files, with a dot where it stands in an object. */
  readonly file: string;
  /** Of every mechanism, or by mechanism; undefined: must be given. */
  readonly default: Value<K> | undefined;
  readonly by?: { readonly [M in Mechanism]?: Value<K> };
  readonly min?: bigint;
  readonly max?: bigint;
  readonly words?: readonly string[];
  /** Mechanisms that have it; absent: all. */
  readonly of?: readonly Mechanism[];
  /** It stands among `modules` of the file. */
  readonly module?: boolean;
  /** Defaults of later versions of the rules: each holds from its version on. */
  readonly later?: { readonly [V in Version]?: Value<K> };
  /** What it is where the file says nothing, by other parameters: there is no default to name. */
  readonly derived?: string;
  /** Version of the rules that brought it: earlier ones refuse it. */
  readonly broughtBy: Version;
  /** Nothing reads it yet. */
  readonly isIdle?: boolean;
}

const param = <K extends Kind>(
  kind: K,
  file: string,
  def: Value<K> | undefined,
  more: Omit<Param<K>, 'kind' | 'file' | 'default' | 'broughtBy'> = {},
): Omit<Param<K>, 'broughtBy'> => ({ kind, file, default: def, ...more });

/** Decimals of a parameter where it is a decimal text, else undefined. */
export function decimalsOf({ kind }: Param, priceDecimals: number): number | undefined {
  const of: { readonly [K in Kind]?: number } = {
    ratio: 6,
    energy: 3,
    price: priceDecimals,
    money: priceDecimals + MONEY_MORE,
  };
  return of[kind];
}

/** Energy is paid as delivered everywhere but in a call (settlement 4.1). */
const DELIVERED = TRADING_MECHANISMS.filter((mechanism) => mechanism !== 'call');
const UNJUDGED = { neighbourhood: false, reputation: false, metered: false, sharing: false };
const NEIGHBOURHOOD = ['neighbourhood'] as const;
const REPUTATION = ['reputation'] as const;
/** Least time between settlement and receipt, chain ms (market-reputation 1.10). */
export const MIN_RECEIPT_MS = 1_200_000n;

const PARAMS_OF_VERSION_1 = assignVersion(1, {
  tick: param('price', 'tick', 1n, { min: 1n }),
  feedIn: param('price', 'feedIn', undefined, { by: { sharing: 0n } }),
  retail: param('price', 'retail', undefined, { max: 10n ** 12n, by: { sharing: 0n } }),
  bounds: param('flag', 'bounds', true),
  maxOrders: param('count', 'maxOrders', 10_000, { min: 1n, max: BigInt(MAX_ORDERS_PER_MARKET) }),
  minOrderWh: param('energy', 'minOrder', 10n),
  readingDeadlineMs: param('ms', 'readingDeadlineMs', 600_000n, {
    min: 4n,
    by: { neighbourhood: 240_000n, sharing: 240_000n },
  }),
  correctionDays: param('count', 'correctionDays', 30, { min: 1n, max: 400n }),
  payment: param('word', 'payment', 'delivered', {
    words: ['delivered', 'contract'],
    by: { call: 'contract' },
  }),
  allocation: param('word', 'allocation', 'fifo', {
    words: ['fifo', 'pro-rata'],
    of: DELIVERED,
    by: { neighbourhood: 'pro-rata' },
  }),
  // Modules (settlement 4.3).
  balancing: param('flag', 'balancing', true, { module: true }),
  reward: param('flag', 'reward', false, { module: true, by: { call: true } }),
  credit: param('flag', 'credit', true, { module: true, by: { call: false, ...UNJUDGED } }),
  penalty: param('flag', 'penalty', true, { module: true, by: { call: false, ...UNJUDGED } }),
  wheelingOn: param('flag', 'wheelingOn', false, {
    module: true,
    of: DELIVERED,
    by: { reputation: true },
  }),
  // A default counts in the credit although nothing is charged for it (settlement 4.3).
  creditOnly: param('flag', 'creditOnly', false, { of: ['call'] }),
  // Labels per clean kWh and certificates; grants (market-reputation 1.11, 1.12).
  certificates: param('flag', 'certificates', false, { module: true, by: { reputation: true } }),
  points: param('flag', 'points', false, { module: true, by: { reputation: true } }),
  grantRegistration: param('money', 'grants.registration', 0n, { max: 10n ** 15n }),
  grantCleanKwh: param('money', 'grants.cleanKwh', 0n, { max: 10n ** 15n }),
  grantVerification: param('money', 'grants.verification', 0n, { max: 10n ** 15n }),
  grantBlock: param('money', 'grants.block', 0n, { max: 10n ** 15n }),
  // Accuracy reward (market-call 18, 19).
  rewardFactorPpm: param('ratio', 'rewardFactor', 20_000n, { max: PPM }),
  greenFactorPpm: param('ratio', 'greenFactor', 1_080_000n, { max: 10n * PPM }),
  coefficientFloorPpm: param('ratio', 'coefficientFloor', -PPM, {
    min: -999_999n * PPM,
    max: 0n,
  }),
  // Credit and penalty (market-bilateral 5-10).
  k1Ppm: param('ratio', 'k1', 5n * PPM, { max: 1000n * PPM, of: DELIVERED }),
  k2Ppm: param('ratio', 'k2', 5n * PPM, { max: 1000n * PPM, of: DELIVERED }),
  gPpm: param('ratio', 'g', 3n * PPM, { max: 1000n * PPM, of: DELIVERED }),
  muPpm: param('ratio', 'mu', 800_000n, { max: PPM - 1n, of: DELIVERED }),
  compensationPeriods: param('count', 'c', 10, { min: 1n, max: 1000n }),
  deductionMax: param('count', 'iMax', 8, { min: 1n, max: 30n }),
  freeAtFullCredit: param('flag', 'freeAtFullCredit', true, { of: DELIVERED }),
  // Homes trade some 30 Wh in a quarter of an hour (median of 20 homes with roofs): amounts above
  // that, as version 1 has them, switch the credit off.
  minVolumeWh: param('energy', 'minVolume', 1000n, { later: { 2: 20n } }),
  suspendBelow: param('count', 'suspendBelow', 60, { max: 100n }),
  tolAbsWh: param('energy', 'tolAbs', 100n, { later: { 2: 10n } }),
  tolRelPpm: param('ratio', 'tolRel', 20_000n, { max: PPM, later: { 2: 50_000n } }),
  // Grid's fees per kWh (market-reputation 1.10).
  wheelingC1: param('price', 'wheeling.c1', 0n, { max: 10n ** 12n, of: DELIVERED }),
  wheelingC2: param('price', 'wheeling.c2', 0n, { max: 10n ** 12n, of: DELIVERED }),
  wheelingC3: param('price', 'wheeling.c3', 0n, { max: 10n ** 12n, of: DELIVERED }),
  // Round 2 (market-two-round 7, 8).
  mode: param('word', 'mode', 'repeat', { words: ['repeat', 'single'], of: ['two-round'] }),
  betaPpm: param('ratio', 'beta', 100_000n, { min: 1n, max: PPM - 1n, of: ['two-round'] }),
  maxSteps: param('count', 'maxSteps', 2, { min: 1n, max: 64n, of: ['two-round'] }),
  // Distributed double auction and internal price (market-neighbourhood 1.2-1.4, 1.7).
  rule: param('word', 'rule', 'mcafee_sbb', {
    words: ['mcafee_sbb', 'mcafee_grid', 'average', 'reduce'],
    of: NEIGHBOURHOOD,
  }),
  edges: param('edges', 'edges', [], { of: NEIGHBOURHOOD }),
  tokensPerDay: param('count', 'tokensPerDay', 864, { max: PPM, of: NEIGHBOURHOOD }),
  mismatchAtPpm: param('ratio', 'mismatchAt', 100_000n, { max: 100n * PPM, of: NEIGHBOURHOOD }),
  mismatchMinWh: param('energy', 'mismatchMin', 200n, { min: 1n, of: NEIGHBOURHOOD }),
  suspectAfter: param('count', 'suspectAfter', 10, { min: 1n, max: 100n, of: NEIGHBOURHOOD }),
  pricing: param('word', 'pricing', 'auction', {
    words: ['auction', 'internal'],
    of: NEIGHBOURHOOD,
  }),
  e1Wh: param('energy', 'e1', 1000n, { min: 1n, of: NEIGHBOURHOOD }),
  // Bidding rounds, reputation and lines (market-reputation 1.3-1.10).
  security: param('flag', 'security', false, {
    module: true,
    of: ['reputation', 'neighbourhood'],
    by: { reputation: true },
  }),
  biddingRounds: param('count', 'rounds', 3, { min: 1n, max: 20n, of: REPUTATION }),
  windowPeriods: param('count', 'window', 12, { min: 1n, max: 100n, of: REPUTATION }),
  graceUnmatched: param('count', 'graceUnmatched', 10_000, { max: PPM, of: REPUTATION }),
  graceUnsigned: param('count', 'graceUnsigned', 20_000, { max: PPM, of: REPUTATION }),
  cepDeals: param('count', 'cepN', 30, { min: 1n, max: 100n, of: REPUTATION }),
  cepBeta: param('word', 'cepBeta', '10/9', { of: REPUTATION }),
  cepAlarmPpm: param('ratio', 'cepAlarm', 200_000n, { max: 100n * PPM, of: REPUTATION }),
  flagAtPpm: param('ratio', 'flagAt', 900_000n, { max: PPM, of: REPUTATION }),
  cUp: param('price', 'cUp', 0n, { max: 10n ** 12n, of: REPUTATION }),
  cDown: param('price', 'cDown', 0n, { max: 10n ** 12n, of: REPUTATION }),
  rangeSides: param('word', 'rangeSides', 'both', { words: ['both', 'buyers'], of: REPUTATION }),
  receiptMs: param('ms', 'receiptMs', 1_800_000n, { min: 1n, max: CHAIN_DAY_MS, of: REPUTATION }),
  disputeMs: param('ms', 'disputeMs', CHAIN_DAY_MS, {
    min: 60_000n,
    max: 30n * CHAIN_DAY_MS,
    of: REPUTATION,
  }),
  rankingReward: param('money', 'rankingReward', 0n, { max: 10n ** 15n, of: REPUTATION }),
  ratingMs: param('ms', 'ratingMs', 3_600_000n, { min: 1n, max: CHAIN_DAY_MS, of: REPUTATION }),
  // Negotiated contracts (market-bilateral L, V).
  fees: param('flag', 'fees', false, {
    module: true,
    of: ['bilateral'],
    by: { bilateral: true },
  }),
  handlingFee: param('money', 'handlingFee', 0n, { max: 10n ** 15n, of: ['bilateral'] }),
  beside: param('names', 'beside', [], { of: ['bilateral'] }),
  adjudicationMs: param('ms', 'adjudicationMs', CHAIN_DAY_MS, {
    min: 60_000n,
    max: 30n * CHAIN_DAY_MS,
    of: ['bilateral'],
    isIdle: true,
  }),
});

/** Section 3 of parameters.md; the order is that of the canonical bytes. */
export const MARKET_PARAMS = {
  ...PARAMS_OF_VERSION_1,
  ...assignVersion(3, {
    // What neighbours pay each other, known before (market-metered 5).
    price: param('price', 'price', 0n, {
      max: 10n ** 12n,
      of: ['metered'],
      derived: 'half way between `feedIn` and `retail` less wheeling',
    }),
  }),
  ...assignVersion(5, {
    // In place of `retail` and `feedIn`, by local time.
    tariffs: param('tariffs', 'tariffs', []),
    utcOffset: param('word', 'utcOffset', '+00:00'),
    summerTime: param('word', 'summerTime', 'none', { words: SUMMER_TIMES }),
  }),
  ...assignVersion(6, {
    // With `tariffs`: `price` applies in every band, in place of the middle of each.
    fixedPrice: param('flag', 'fixedPrice', false, { of: ['metered'] }),
    // A home's import and export of one period offset each other (market-metered 4).
    netting: param('flag', 'netting', true, { of: ['metered'] }),
  }),
} as const satisfies Record<string, Param>;

export type ParamName = keyof typeof MARKET_PARAMS;
export type MarketParams = {
  readonly [N in ParamName]: (typeof MARKET_PARAMS)[N] extends Param<infer K> ? Value<K> : never;
};
/** The field of a file that a parameter stands in: itself, or an object. */
export const topOf = (file: string): string => file.split('.')[0] as string;
export const PARAM_NAMES = Object.keys(MARKET_PARAMS) as readonly ParamName[];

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
  return is === usual || (Array.isArray(is) && is.length === 0);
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
  toWire: (params) => formOf(params).field.toWire(params),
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
]);

export const hasParam = (mechanism: Mechanism, name: ParamName): boolean => {
  if (mechanism === 'sharing') return false;
  if (mechanism === 'metered') return METERED_NAMES.has(name);
  const { of } = MARKET_PARAMS[name] as Param;
  return of === undefined || of.includes(mechanism);
};

/** The default of a parameter, or undefined where it must be given or follows from others. */
export function defaultOf(
  mechanism: Mechanism,
  name: ParamName,
  version: Version = NEWEST_VERSION,
): Value<Kind> | undefined {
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
const priceIn = ({ mechanism }: MarketConfig, params: MarketParams): bigint =>
  mechanism === 'metered' && !params.fixedPrice ? middlePrice(params) : params.price;

/** The market in each of its bands, or as it is. */
export const everyPrice = (market: MarketConfig): readonly MarketConfig[] =>
  market.params.tariffs.length === 0
    ? [market]
    : market.params.tariffs.map(({ feedIn, retail }) => {
        const params = { ...market.params, feedIn, retail, tariffs: [] };
        return { ...market, params: { ...params, price: priceIn(market, params) } };
      });
