// Every market parameter with its unit, default and range (parameters 3). The canonical bytes, the
// genesis file and the reference page are generated from this table.
import { PPM } from './amount.js';
import { record, str, type ValueOf } from './codec/codec.js';
import { MONEY_MORE } from './decimal.js';
import { MAX_ORDERS_PER_MARKET } from './limits.js';
import { type Mechanism, TRADING_MECHANISMS } from './mechanisms.js';
import { assignVersion, type Version } from './rules.js';
import { SUMMER_TIMES, type TariffBand } from './tariffs.js';
import { CHAIN_DAY_MS } from './time.js';

export const edgeField = record('edge', { from: str(32), to: str(32) });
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
export type Kind = keyof Kinds;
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
    // Energy sources, best first, by which home programs rank sellers (energy-sources 5).
    sources: param('names', 'sources', [], { of: ['reputation', 'bilateral'] }),
    // A home's import and export of one period offset each other (market-metered 4).
    netting: param('flag', 'netting', true, { of: ['metered'] }),
    // The market's state gives beta, in place of `cepBeta` (market-reputation 1.8).
    cepFactors: param('flag', 'cepFactors', false, { of: REPUTATION }),
    // Recent periods give the number of bidding rounds, up to `rounds` (market-reputation 1.3).
    adaptiveRounds: param('flag', 'adaptiveRounds', false, { of: REPUTATION }),
    // Households see their neighbours' orders and trades without accounts.
    anonymous: param('flag', 'anonymous', false),
  }),
  ...assignVersion(7, {
    // Neighbours share what their contracts leave, as in `metered` (settlement 12).
    residualSharing: param('flag', 'residualSharing', false),
    // Credit judges a household's bias over this time; 0: each period (market-bilateral G11).
    creditWindowMs: param('ms', 'creditWindowMs', 0n, { max: 30n * CHAIN_DAY_MS }),
    // A credit window stays open until its contracts reach this energy.
    creditWindowWh: param('energy', 'creditWindowVolume', 2000n, { max: 10n ** 12n }),
    // A window's bias is a default above this part of its contracted energy.
    tolBiasPpm: param('ratio', 'tolBias', 400_000n, { max: PPM }),
    // The share of a trade's energy that each branch on its path loses (market-reputation 1.18).
    branchLossPpm: param('ratio', 'branchLoss', 0n, { max: PPM / 10n, of: REPUTATION }),
    // A silent meter is billed its highest recent import, or its mean (meters-and-grid "Missing").
    estimate: param('word', 'estimate', 'peak', { words: ['peak', 'usual'] }),
  }),
  ...assignVersion(8, {
    // A bond follows the bid instead of the connection (settlement 2.7).
    bondByBid: param('flag', 'bondByBid', false, { of: ['call', 'neighbourhood', 'reputation'] }),
    // A missing kWh costs at least this part of retail less feed-in (market-bilateral G13).
    minPenaltyPpm: param('ratio', 'minPenalty', 0n, { max: PPM, of: DELIVERED }),
  }),
  ...assignVersion(9, {
    // Shared energy is bought from the pool and sold to it, not between pairs (settlement 14).
    poolCounterparty: param('flag', 'poolCounterparty', false),
  }),
} as const satisfies Record<string, Param>;

export type ParamName = keyof typeof MARKET_PARAMS;
type AllParams = {
  readonly [N in ParamName]: (typeof MARKET_PARAMS)[N] extends Param<infer K> ? Value<K> : never;
};
/** Programs of 0.8.0 or 0.9.0 send a market without these, which then have their defaults. */
type LaterName = 'bondByBid' | 'minPenaltyPpm' | 'poolCounterparty';
export type MarketParams = Omit<AllParams, LaterName> & Partial<Pick<AllParams, LaterName>>;
/** The field of a file that a parameter stands in: itself, or an object. */
export const topOf = (file: string): string => file.split('.')[0] as string;
export const PARAM_NAMES = Object.keys(MARKET_PARAMS) as readonly ParamName[];
