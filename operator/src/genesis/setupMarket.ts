// The founding settings: what every new chain and every new market gets, by whichever command it is
// made (decision 0084). They are written into the file, because the defaults of the format are part
// of chain ids and never change.
import { SETUP_NOTICE_DAYS } from '../../../core/src/leastNotice.js';
import {
  DEFAULT_PERIOD_MS,
  defaultOf,
  hasParam,
  MARKET_PARAMS,
  type Mechanism,
  OFFSETS,
  type ParamName,
} from '../../../core/src/markets.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';
import { SETUP_RETENTION } from '../../../core/src/retention.js';
import { NEWEST_VERSION } from '../../../core/src/rules.js';
import { DAY_MS, MINUTE_MS } from '../../../core/src/time.js';
import type { GenesisJson } from './genesisFile.js';
import { type MarketJson, marketJson } from './genesisMarket.js';
import { priceDecimalsFor } from './prices.js';

/** The settings of a new chain that belong to no market. */
export const SETUP_CHAIN = {
  layout: 'sheets',
  /** The least number: four leave room for a later price such as 8.03 cents. */
  priceDecimals: 4,
  consensus: {
    /** A transaction still gets its block at once. */
    maxIdleMs: 120_000,
    /** Each home then sends four countersignatures a day. */
    checkpointMinutes: 360,
    centreRetentionDays: SETUP_RETENTION.centreDays,
    nodeRetentionDays: SETUP_RETENTION.nodeDays,
    noticeDays: SETUP_NOTICE_DAYS,
  },
} as const;

/** So many good days in a row earn a point of credit back, and end the penalties. */
const WINDOWS_PER_CREDIT_POINT = 3;

/** A missing kWh costs a little more than a delivered one usually gains over the pool. */
const MIN_PENALTY = '0.3';

/**
 * With the defaults of `neighbourhood`, an error of 20 Wh counts towards a ban from bidding. Credit
 * windows judge the bids instead, so only an error above the whole bid and 0.5 kWh is flagged.
 */
const FORECAST_TOLERANCE = { mismatchAt: '1', mismatchMin: '0.5' };

/** An internal price tries every tick between the grid's prices, so a finer one is too costly. */
const INTERNAL_TICK = { decimals: 3, tick: '0.001' };

const offersParam = (mechanism: Mechanism, version: number, name: ParamName): boolean =>
  hasParam(mechanism, name) && version >= MARKET_PARAMS[name].broughtBy;

/** Lists the parameters of a new market that a rules version has, as a genesis file names them. */
export function listSetupParams(mechanism: Mechanism, version: number): MarketJson['params'] {
  const offers = (name: ParamName): boolean => offersParam(mechanism, version, name);
  return {
    ...(offers('anonymous') && { anonymous: true }),
    ...(offers('netting') && { netting: false }),
    ...(offers('adaptiveRounds') && { adaptiveRounds: true }),
    ...(offers('estimate') && { estimate: 'usual' }),
    ...(offers('bondByBid') && { bondByBid: true }),
    ...(offers('poolCounterparty') && { poolCounterparty: true }),
    ...(offers('residualSharing') && {
      residualSharing: true,
      creditWindowMs: DAY_MS,
      c: WINDOWS_PER_CREDIT_POINT,
      ...(offers('creditOnly') && { creditOnly: true }),
      ...(offers('minPenaltyPpm') && { minPenalty: MIN_PENALTY }),
      ...(offers('mismatchAtPpm') && FORECAST_TOLERANCE),
    }),
  };
}

/**
 * Lists the modules that a new market turns on. Where only delivered energy is paid, an inflated
 * bid would take contracts from the neighbours at no cost, so credit and penalties apply.
 */
export const listSetupModules = (mechanism: Mechanism, version: number): Record<string, boolean> =>
  offersParam(mechanism, version, 'residualSharing') && !hasTrait(mechanism, 'paysByContract')
    ? { credit: true, penalty: true }
    : {};

/** Shrinks the phases of bidding with the period, where those of the default would not fit. */
function scaleOffsets({ mechanism, periodMs, offsets, params }: MarketJson): MarketJson['offsets'] {
  if (periodMs === undefined || hasTrait(mechanism, 'negotiatesContracts')) return offsets;
  const usual = OFFSETS[mechanism].map(({ name, default: ms }) => offsets?.[name] ?? ms);
  const [first = 0, last = 0] = [usual[0], usual.at(-1)];
  const rounds = Number(params.rounds ?? defaultOf(mechanism, 'biddingRounds'));
  const endMs = hasTrait(mechanism, 'hasBiddingRounds') ? first + rounds * last : last;
  if (endMs < periodMs) return offsets;
  const scale = (ms: number): number => Math.floor((ms * periodMs) / DEFAULT_PERIOD_MS[mechanism]);
  const scaled = OFFSETS[mechanism].map(({ name, default: ms }) => [name, scale(ms)]);
  return { ...Object.fromEntries(scaled), ...offsets };
}

/** Shrinks the phases and the reading deadline that a short period cannot hold. */
export function fitToPeriod(market: MarketJson): MarketJson {
  const { mechanism, periodMs = DEFAULT_PERIOD_MS[mechanism], params } = market;
  const offsets = scaleOffsets(market);
  // A reading must arrive within the next period.
  const isLate =
    hasParam(mechanism, 'readingDeadlineMs') &&
    Number(defaultOf(mechanism, 'readingDeadlineMs')) > periodMs;
  const deadline = isLate && { readingDeadlineMs: Math.floor((2 * periodMs) / 3) };
  return { ...market, ...(offsets && { offsets }), params: { ...deadline, ...params } };
}

/** What a market's settings depend on. */
export interface MarketChain {
  readonly version: number;
  readonly priceDecimals: number;
}

/** Adds the founding settings that the market does not name itself. */
export function addSetupValues(given: MarketJson, chain: MarketChain): MarketJson {
  const { mechanism } = given;
  const modules = { ...listSetupModules(mechanism, chain.version), ...given.modules };
  // Penalties follow from credit.
  if (modules.credit === false) modules.penalty = given.modules?.penalty ?? false;
  const isTooFine =
    given.params.pricing === 'internal' && chain.priceDecimals > INTERNAL_TICK.decimals;
  const params = {
    ...listSetupParams(mechanism, chain.version),
    ...(isTooFine && { tick: INTERNAL_TICK.tick }),
    ...given.params,
  };
  return fitToPeriod({ ...given, params, ...(Object.keys(modules).length > 0 && { modules }) });
}

/** Decimal texts per kWh. */
interface Prices {
  readonly feedIn?: string | undefined;
  readonly retail?: string | undefined;
  readonly price?: string | undefined;
}

/** Throws AMOUNT_GRAMMAR. */
export const findSetupPriceDecimals = ({ price, feedIn, retail }: Prices): number =>
  Math.max(
    SETUP_CHAIN.priceDecimals,
    priceDecimalsFor({ '--price': price, '--feed-in': feedIn, '--retail': retail }),
  );

export interface NewChain {
  readonly currency: string;
  readonly priceDecimals: number;
  readonly market: MarketJson;
  /** Replaces consensus parameters. */
  readonly consensus?: object | undefined;
}

/** Creates the parts of a genesis file that hold settings, and name nobody. */
export function createChainSettings({ currency, priceDecimals, market, consensus }: NewChain) {
  // A period can be corrected only while its blocks are kept.
  const nodeRetentionDays = Math.max(
    SETUP_CHAIN.consensus.nodeRetentionDays,
    Number(market.params.correctionDays ?? 0),
  );
  return {
    format: NEWEST_VERSION,
    layout: SETUP_CHAIN.layout,
    money: { currency, priceDecimals },
    consensus: { ...SETUP_CHAIN.consensus, nodeRetentionDays, ...consensus },
    markets: [market],
  };
}

/** The answers to `busbar setup`. */
export interface SetupMarket extends Prices {
  readonly mechanism: Mechanism;
  /** The length of a delivery period; by default that of the mechanism. */
  readonly minutes?: number | undefined;
}

/** Creates the market of a community on one machine. Throws USAGE. */
export function createSetupMarket(wanted: SetupMarket): MarketJson {
  const { mechanism, feedIn, retail, price, minutes } = wanted;
  const isSharing = hasTrait(mechanism, 'publishesBooks');
  const given = marketJson(isSharing ? 'sharing' : 'spot', {
    mechanism,
    feedIn,
    retail,
    param: isSharing || price === undefined ? [] : [['price', price]],
    ...(minutes !== undefined && { periodMs: String(minutes * MINUTE_MS) }),
  });
  const priceDecimals = findSetupPriceDecimals(wanted);
  return addSetupValues(given, { version: NEWEST_VERSION, priceDecimals });
}

export interface SetupChain extends Pick<NewChain, 'currency' | 'consensus'> {
  readonly name: string;
  readonly market: SetupMarket;
  /** Public keys in hex. The centre is the only validator. */
  readonly centre: string;
  readonly grid: string;
}

/** Creates the genesis file of a community on one machine, without members. Throws USAGE. */
export function createSetupGenesis(chain: SetupChain): GenesisJson & { markets: MarketJson[] } {
  const { name, centre, grid } = chain;
  const priceDecimals = findSetupPriceDecimals(chain.market);
  return {
    name,
    time: 0,
    ...createChainSettings({ ...chain, priceDecimals, market: createSetupMarket(chain.market) }),
    centres: [{ name: 'centre', publicKey: centre }],
    validators: [{ name: 'centre', organisation: 'centre', publicKey: centre }],
    grid: { publicKey: grid },
    peers: [],
    accounts: [],
  };
}
