// terms, closeMarket and withdrawTerms: tariffs, fees and rules of a market change from a delivery
// period on, a new market opens, an empty one closes, or such a change is taken back (consensus
// 8.5g, 8.5r). Periods that are traded already keep their terms.
import { type ChainMs, largest, MAX_AMOUNT } from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import { checkBeside, checkMarket } from '../../../core/src/checkMarket.js';
import { encode, tryDecode } from '../../../core/src/codec/codec.js';
import { type ErrorCode, ProtocolError } from '../../../core/src/errors.js';
import {
  BASE_FLOW_BYTES,
  GRID_DATA_REST_BYTES,
  MAX_LEAF_BYTES,
  MAX_LISTING_PERIODS,
  MAX_MARKET_TERMS,
  MAX_MARKETS,
  MAX_TERMS_AHEAD_MS,
} from '../../../core/src/limits.js';
import {
  defaultOf,
  findMarketVersion,
  hasParam,
  MARKET_PARAMS,
  type MarketConfig,
  marketField,
  OFFSETS,
  type Param,
  PARAM_NAMES,
  type ParamName,
  usesParam,
} from '../../../core/src/markets.js';
import { type MarketTerms, termsOf } from '../../../core/src/marketTerms.js';
import { equalBytes } from '../../../core/src/bytes.js';
import { priceRulesHold } from '../../../market/src/settle/penalty.js';
import { supports, type Version } from '../../../core/src/rules.js';
import { listTradingMarkets, firstOpenedAfter } from '../boundary/timing.js';
import { isClosing, marketOf } from '../chain.js';
import { computeMostOrders, isAuctionSound } from '../genesis/edges.js';
import { ACCOUNTS, CLOSED, ENROLLED, MARKETS, type Meter, METERS, PERIODS } from '../schema.js';
import { type CheckContext, enrolledFromMs } from '../tx/context.js';
import { connectionFits } from '../tx/locks.js';
import { looksAtLines } from '../markets/reputation/network.js';
import { FEEDER } from '../markets/reputation/tables.js';
import { canCostMoney } from '../../../core/src/leastNotice.js';
import { lacksNotice } from './leastNotice.js';
import { callOff } from './rivals.js';
import type { ChangeRule } from './rule.js';
import { MARKET_TERMS } from './tables.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';
import { readRetention } from '../retention/expiry.js';
import { isRetentionValid } from '../../../core/src/retention.js';

const CHANGING_KINDS: readonly string[] = ['price', 'money', 'ratio', 'energy', 'tariffs'];
/** Counts and words that a period reads when it is traded and settled, and nothing else does. */
const CHANGING: readonly ParamName[] = [
  'utcOffset',
  'summerTime',
  'fixedPrice',
  'netting',
  'anonymous',
  'residualSharing',
  'creditWindowMs',
  'estimate',
  'bondByBid',
  'poolCounterparty',
  'compensationPeriods',
  'deductionMax',
  'suspendBelow',
  'freeAtFullCredit',
];

/** Whether new terms may name another value. */
export function mayChange(name: ParamName, version: number): boolean {
  if (name === 'maxOrders') return supports(version, 'changesMaxOrders');
  return (
    name !== 'tick' &&
    (CHANGING_KINDS.includes(MARKET_PARAMS[name].kind) || CHANGING.includes(name))
  );
}

/** The market with what its new terms may not touch, as bytes. */
function fixedPart(market: MarketConfig, version: Version): Uint8Array {
  const usual = PARAM_NAMES.filter((name) => mayChange(name, version)).map((name) => [
    name,
    MARKET_PARAMS[name].default,
  ]);
  const params = { ...market.params, ...Object.fromEntries(usual), feedIn: 0n, retail: 0n };
  return encode(marketField, { ...market, params });
}

/** Start of the first period that nobody has traded for, in this market or through another one. */
export function firstFreeMs(
  markets: readonly MarketConfig[],
  { id }: Pick<MarketConfig, 'id'>,
  timeMs: bigint,
): bigint {
  const makers = listTradingMarkets(markets, id);
  return makers.map((one) => firstUntraded(one, timeMs) * one.periodMs).reduce(largest, 0n);
}

/** A listing is of a period that is open, and of those that follow it. */
const firstUntraded = (market: MarketConfig, timeMs: bigint): bigint =>
  firstOpenedAfter(market, timeMs) +
  (hasTrait(market.mechanism, 'negotiatesContracts') ? BigInt(MAX_LISTING_PERIODS) - 1n : 0n);

function isSound({ chain, world }: CheckContext, market: MarketConfig): boolean {
  if (Object.values(market.params).some((value) => typeof value === 'bigint' && value > MAX_AMOUNT))
    return false;
  try {
    checkMarket(market);
    checkBeside([...chain.markets.filter(({ id }) => id !== market.id), market]);
  } catch (cause) {
    if (cause instanceof ProtocolError) return false;
    throw cause;
  }
  if (market.params.penalty && !priceRulesHold(market.params)) return false;
  return world
    .entries(ACCOUNTS)
    .every(({ value: { pMaxImportW, pMaxExportW } }) =>
      [pMaxImportW, pMaxExportW].every((watts) => connectionFits([market], watts)),
    );
}

/** A new market has what a genesis file could give it, and nothing of another mechanism. */
const isWritable = ({ mechanism, params, offsets }: MarketConfig, version: Version): boolean =>
  isAuctionSound(params) &&
  OFFSETS[mechanism].every(
    ({ isIdle, default: usual }, i) => isIdle !== true || offsets[i] === BigInt(usual),
  ) &&
  PARAM_NAMES.every((name) => {
    const { isIdle } = MARKET_PARAMS[name] as Param;
    const [value, usual] = [params[name], defaultOf(mechanism, name, version)];
    const isOwn = usesParam({ mechanism, params }, name) && isIdle !== true;
    return isOwn || value === usual || (Array.isArray(value) && value.length === 0);
  });

const carriesOrders = ({ chain }: CheckContext, market: MarketConfig): boolean =>
  hasParam(market.mechanism, 'maxOrders') &&
  market.params.maxOrders <= computeMostOrders(market, chain.grids.get(market.id));

/** Why a new market cannot have the feeder that it needs. */
function checkFeederFor(
  { chain, world }: CheckContext,
  market: MarketConfig,
): ErrorCode | undefined {
  if (!looksAtLines(market)) return undefined;
  if (!hasTrait(market.mechanism, 'needsFeeder') || !supports(chain.version, 'feeder'))
    return 'NOT_SUPPORTED';
  const lines = world.get(FEEDER, '')?.lines.length ?? 0;
  // The market would claim to check branches, and check none.
  if (lines === 0 && market.params.security) return 'NOT_FOUND';
  const fits = lines * BASE_FLOW_BYTES + GRID_DATA_REST_BYTES <= chain.consensus.maxTxBytes;
  return fits ? undefined : 'PARAM_RANGE';
}

/** Whether the new parameters give a market its first trading graph (consensus 8.5s). */
const addsGraph = ({ chain }: CheckContext, before: MarketConfig, after: MarketConfig): boolean =>
  supports(chain.version, 'addsFirstFeeder') &&
  hasParam(before.mechanism, 'edges') &&
  before.params.edges.length === 0 &&
  after.params.edges.length > 0;

export const terms: ChangeRule<'terms'> = {
  check(context, { market: id, period, config }) {
    const { chain, timeMs } = context;
    if (config.id !== id) return 'BAD_ENCODING';
    if (findMarketVersion(config) > chain.version) return 'NOT_SUPPORTED';
    const before = marketOf(chain, id);
    if (isClosing(chain, id)) return 'UNKNOWN_MARKET';
    if (before === undefined) {
      if (chain.markets.length >= MAX_MARKETS) return 'NOT_SUPPORTED';
      const noFeeder = checkFeederFor(context, config);
      if (noFeeder !== undefined) return noFeeder;
      if (!isWritable(config, chain.version) || !isSound(context, config)) return 'PARAM_RANGE';
      if (!isRetentionValid(readRetention(context), [config])) return 'PARAM_RANGE';
      const fromMs = period * config.periodMs;
      if (fromMs <= timeMs || isFar(fromMs, timeMs)) return 'WRONG_PERIOD';
      return refuseRoom(context, termsFrom(period, config));
    }
    const isFirstGraph = addsGraph(context, before, config);
    const rest = isFirstGraph ? { ...config, params: { ...config.params, edges: [] } } : config;
    if (!equalBytes(fixedPart(before, chain.version), fixedPart(rest, chain.version)))
      return 'NOT_SUPPORTED';
    if (isFirstGraph && !isAuctionSound(config.params)) return 'PARAM_RANGE';
    const isMoreWork = isFirstGraph || config.params.maxOrders !== before.params.maxOrders;
    if (isMoreWork && !carriesOrders(context, config)) return 'PARAM_RANGE';
    const optional = ['residualSharing', 'bondByBid', 'minPenaltyPpm', 'poolCounterparty'] as const;
    for (const name of optional)
      if (config.params[name] && !hasParam(config.mechanism, name)) return 'PARAM_RANGE';
    // Bids that were made anonymously stay in the blocks.
    if (before.params.anonymous && !config.params.anonymous) return 'NOT_SUPPORTED';
    if (!isSound(context, config)) return 'PARAM_RANGE';
    const next = termsFrom(period, config);
    if (lacksNotice(context, before, next.fromMs) && canCostMoney(before, config))
      return 'NOTICE_TOO_SHORT';
    return refuseStart(context, before, period) ?? refuseRoom(context, next);
  },
  carryOut(context, { market: id, period, config }) {
    const isNew = marketOf(context.chain, id) === undefined;
    putTerms(context, termsFrom(period, config));
    callOff(context.world, id);
    if (isNew) context.world.set(MARKETS, id, config);
  },
};

export const closeMarket: ChangeRule<'closeMarket'> = {
  check(context, { market: id, period }) {
    const { chain, world } = context;
    const market = marketOf(chain, id);
    if (market === undefined || isClosing(chain, id)) return 'UNKNOWN_MARKET';
    const closed = { ...termsFrom(period, market), closed: true };
    if ((world.get(ENROLLED, id)?.meters ?? 0) > 0) return 'MARKET_NOT_EMPTY';
    // A home on its way to a market that is still to open stays here until then.
    const isLeaving = ({ value }: { readonly value: Meter }): boolean =>
      value.previousMarket === id && enrolledFromMs(chain, value) > closed.fromMs;
    if (world.entries(METERS).some(isLeaving)) return 'MARKET_NOT_EMPTY';
    return refuseStart(context, market, period) ?? refuseRoom(context, closed);
  },
  carryOut(context, { market: id, period }) {
    const market = present(
      marketOf(context.chain, id),
      'a market that is closed is one of the chain',
    );
    putTerms(context, { ...termsFrom(period, market), closed: true });
    callOff(context.world, id);
  },
};

/** Selects the entries of a market that were to apply from a delivery period on. */
const selectFrom =
  ({ market: id, period }: { readonly market: string; readonly period: bigint }) =>
  ({ market, fromMs }: MarketTerms): boolean =>
    market.id === id && fromMs >= period * market.periodMs;

export const withdrawTerms: ChangeRule<'withdrawTerms'> = {
  check({ chain, timeMs }, body) {
    const market = marketOf(chain, body.market);
    if (market === undefined) return 'UNKNOWN_MARKET';
    const own = termsOf(chain.terms, market.id);
    const first = own.find(selectFrom(body));
    if (first === undefined) return 'NOT_FOUND';
    if (first.fromMs < firstFreeMs(chain.markets, market, timeMs)) return 'WRONG_PERIOD';
    // Households may be on their way to a market that is still to open, and may have bid in the
    // belief that they are anonymous.
    const kept = own[own.indexOf(first) - 1];
    const isOpening = kept === undefined || kept.closed;
    return isOpening || kept.market.params.anonymous !== market.params.anonymous
      ? 'NOT_SUPPORTED'
      : undefined;
  },
  carryOut({ world, chain }, body) {
    const isWithdrawn = selectFrom(body);
    world.set(MARKET_TERMS, '', { all: chain.terms.filter((one) => !isWithdrawn(one)) });
    callOff(world, body.market);
  },
};

const termsFrom = (period: bigint, market: MarketConfig): MarketTerms => ({
  fromMs: (period * market.periodMs) as ChainMs,
  closed: false,
  market,
});

/** Terms that begin so late would keep all others out until then. */
const isFar = (fromMs: bigint, timeMs: bigint): boolean => fromMs > timeMs + MAX_TERMS_AHEAD_MS;

function refuseStart(
  { chain, timeMs }: CheckContext,
  market: MarketConfig,
  period: bigint,
): ErrorCode | undefined {
  const fromMs = period * market.periodMs;
  const planned = termsOf(chain.terms, market.id).at(-1)?.fromMs ?? 0n;
  const isEarly = fromMs < firstFreeMs(chain.markets, market, timeMs) || fromMs <= planned;
  return isEarly || isFar(fromMs, timeMs) ? 'WRONG_PERIOD' : undefined;
}

type At = Pick<CheckContext, 'world' | 'chain' | 'timeMs'>;

/** One leaf has the terms of all markets, and whoever reads the state has to be able to read it. */
function refuseRoom(at: At, next: MarketTerms): ErrorCode | undefined {
  const all = withNext(at, next);
  if (all.length > MAX_MARKET_TERMS) return 'OPEN_LIMIT';
  const bytes = encode(MARKET_TERMS.value, { all });
  const isReadable = tryDecode(MARKET_TERMS.value, bytes, { maxBytes: MAX_LEAF_BYTES });
  return isReadable === undefined ? 'OPEN_LIMIT' : undefined;
}

const putTerms = (at: At, next: MarketTerms): void =>
  at.world.set(MARKET_TERMS, '', { all: withNext(at, next) });

/** Terms by which a period may still be settled or corrected, and the newest of each market. */
const stillNeeded = (
  all: readonly MarketTerms[],
  { world, timeMs }: Pick<At, 'world' | 'timeMs'>,
): readonly MarketTerms[] =>
  all.filter(({ market }, i) => {
    const next = all.find((one, j) => j > i && one.market.id === market.id);
    if (next === undefined) return true;
    const keptMs = BigInt(market.params.correctionDays + 2) * 86_400_000n;
    // An outage or a dispute may keep a period open for longer.
    const [[open], [closed]] = [
      world.entries(PERIODS, market.id),
      world.entries(CLOSED, market.id),
    ];
    const isOpen = [open, closed].some(
      (one) => one !== undefined && one.key.period * market.periodMs < next.fromMs,
    );
    return isOpen || next.fromMs + keptMs > timeMs;
  });

/**
 * Market by market in the order in which they came, also where the first terms of one are needed no
 * more: a node that restarts has them in the order of one that did not.
 */
function withNext({ world, chain, timeMs }: At, next: MarketTerms): readonly MarketTerms[] {
  const known = world.get(MARKET_TERMS, '')?.all ?? [];
  const { id } = next.market;
  const held = marketOf(chain, id);
  const first = {
    ...{ fromMs: 0n as ChainMs, market: held ?? next.market },
    // A new market takes nothing for periods before those that were approved.
    closed: held === undefined,
  };
  const before = termsOf(known, id).length === 0 ? [first] : [];
  const all = [...stillNeeded(known, { world, timeMs }), ...before, next];
  const ids = new Set([...known, next].map(({ market }) => market.id));
  return [...ids].flatMap((one) => termsOf(all, one));
}
