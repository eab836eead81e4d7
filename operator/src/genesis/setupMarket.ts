// The market of a new community. `busbar setup` writes it, and an experiment with
// `preset = "setup"` runs it. The demo starts from the same default parameters.
import {
  DEFAULT_PERIOD_MS,
  defaultOf,
  hasParam,
  MARKET_PARAMS,
  type Mechanism,
  OFFSETS,
} from '../../../core/src/markets.js';
import { SETUP_NOTICE_DAYS } from '../../../core/src/leastNotice.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';
import { NEWEST_VERSION } from '../../../core/src/rules.js';
import { DAY_MS } from '../../../core/src/time.js';
import type { GenesisJson } from './genesisFile.js';
import { createMarketJson, listNewMarketParams } from './genesisMarket.js';
import { priceDecimalsFor } from './prices.js';
import { SETUP_RETENTION } from '../../../core/src/retention.js';

/** Prices are decimal texts per kWh. */
export interface SetupMarket {
  readonly mechanism: Mechanism;
  readonly feedIn?: string | undefined;
  readonly retail?: string | undefined;
  readonly price?: string | undefined;
  /** The length of a delivery period; by default that of the mechanism. */
  readonly minutes?: number | undefined;
}

/** A transaction still gets its block at once. */
export const MAX_IDLE_MS = 120_000;
/** Each home then sends four countersignatures a day. */
export const CHECKPOINT_MINUTES = 360;
/** In shorter periods than this, the default deadline for readings may not fit. */
const SHORT_PERIOD_MINUTES = 10;
/** Four decimals leave room for a later price such as 8.03 cents. */
const MIN_PRICE_DECIMALS = 4;
/** So many good days in a row earn a point of credit back, and end the penalties. */
const WINDOWS_PER_CREDIT_POINT = 3;

/** A missing kWh costs a little more than a delivered one usually gains over the pool. */
const MIN_PENALTY = '0.3';

/**
 * With the defaults of `neighbourhood`, an error of 20 Wh counts towards a ban from bidding. Credit
 * windows judge the bids instead, so only an error above the whole bid and 0.5 kWh is flagged.
 */
const FORECAST_TOLERANCE = { mismatchAt: '1', mismatchMin: '0.5' };

const hasResidualSharing = (mechanism: Mechanism, version: number): boolean =>
  hasParam(mechanism, 'residualSharing') && version >= MARKET_PARAMS.residualSharing.broughtBy;

/**
 * Lists the parameters that `setup` and the demo write, as a genesis file has them. Give each only
 * from the rules version that introduced it: older experiment files ask for those of version 6.
 */
export const listSetupParams = (mechanism: Mechanism, version: number): object => ({
  ...listNewMarketParams(mechanism, version),
  ...(hasParam(mechanism, 'estimate') &&
    version >= MARKET_PARAMS.estimate.broughtBy && { estimate: 'usual' }),
  ...(hasParam(mechanism, 'bondByBid') &&
    version >= MARKET_PARAMS.bondByBid.broughtBy && { bondByBid: true }),
  ...(hasParam(mechanism, 'poolCounterparty') &&
    version >= MARKET_PARAMS.poolCounterparty.broughtBy && { poolCounterparty: true }),
  ...(hasResidualSharing(mechanism, version) && {
    residualSharing: true,
    creditWindowMs: DAY_MS,
    c: WINDOWS_PER_CREDIT_POINT,
    ...(hasParam(mechanism, 'creditOnly') && { creditOnly: true }),
    ...(hasParam(mechanism, 'minPenaltyPpm') &&
      version >= MARKET_PARAMS.minPenaltyPpm.broughtBy && { minPenalty: MIN_PENALTY }),
    ...(hasParam(mechanism, 'mismatchAtPpm') && FORECAST_TOLERANCE),
  }),
});

/**
 * Lists the modules that `setup` and the demo turn on. Where only delivered energy is paid, an
 * inflated bid would take contracts from the neighbours at no cost, so credit and penalties apply.
 */
export const listSetupModules = (mechanism: Mechanism, version: number): object =>
  hasResidualSharing(mechanism, version) && !hasTrait(mechanism, 'paysByContract')
    ? { credit: true, penalty: true }
    : {};

/** Shrinks the phases of bidding with the period, where those of the default would not fit. */
function scaleOffsets({ mechanism, minutes }: SetupMarket): [string, string][] {
  const offsets = OFFSETS[mechanism];
  if (minutes === undefined || hasTrait(mechanism, 'negotiatesContracts')) return [];
  const [first = 0, last = 0] = [offsets[0]?.default, offsets.at(-1)?.default];
  const endMs = hasTrait(mechanism, 'hasBiddingRounds')
    ? first + Number(defaultOf(mechanism, 'biddingRounds', NEWEST_VERSION)) * last
    : last;
  if (endMs < minutes * 60_000) return [];
  const scale = (ms: number): number =>
    Math.floor((ms * minutes * 60_000) / DEFAULT_PERIOD_MS[mechanism]);
  return offsets.map((offset) => [offset.name, String(scale(offset.default))]);
}

/** Creates the market as the genesis file has it. Throws USAGE. */
export function createSetupMarket(wanted: SetupMarket): { readonly params: object } {
  const { mechanism, feedIn, retail, price, minutes } = wanted;
  const isSharing = hasTrait(mechanism, 'publishesBooks');
  const param: [string, string][] = [];
  if (!isSharing && price !== undefined) param.push(['price', price]);
  if (hasParam(mechanism, 'anonymous')) param.push(['anonymous', 'true']);
  // A reading must arrive within the next period.
  if (!isSharing && minutes !== undefined && minutes < SHORT_PERIOD_MINUTES)
    param.push(['readingDeadlineMs', String(minutes * 40_000)]);
  const period = minutes === undefined ? {} : { periodMs: String(minutes * 60_000) };
  const options = { mechanism, feedIn, retail, param, offset: scaleOffsets(wanted), ...period };
  const json = createMarketJson(isSharing ? 'sharing' : 'spot', options, NEWEST_VERSION);
  const modules = listSetupModules(mechanism, NEWEST_VERSION);
  return {
    ...json,
    params: { ...listSetupParams(mechanism, NEWEST_VERSION), ...json.params },
    ...(Object.keys(modules).length > 0 && { modules }),
  };
}

export const findSetupPriceDecimals = ({ price, feedIn, retail }: SetupMarket): number =>
  Math.max(MIN_PRICE_DECIMALS, priceDecimalsFor({ price, feedIn, retail }));

export interface SetupChain {
  readonly name: string;
  readonly currency: string;
  readonly market: SetupMarket;
  /** Public keys in hex. The centre is the only validator. */
  readonly centre: string;
  readonly grid: string;
  /** Replaces consensus parameters. */
  readonly consensus?: Readonly<Record<string, number>> | undefined;
}

/** Creates the genesis file of a new community, which has no members yet. Throws USAGE. */
export function createSetupGenesis(chain: SetupChain): GenesisJson {
  const { name, currency, market, centre, grid, consensus } = chain;
  return {
    format: NEWEST_VERSION,
    layout: 'sheets',
    name,
    time: 0,
    money: { currency, priceDecimals: findSetupPriceDecimals(market) },
    consensus: {
      maxIdleMs: MAX_IDLE_MS,
      checkpointMinutes: CHECKPOINT_MINUTES,
      centreRetentionDays: SETUP_RETENTION.centreDays,
      nodeRetentionDays: SETUP_RETENTION.nodeDays,
      noticeDays: SETUP_NOTICE_DAYS,
      ...consensus,
    },
    centres: [{ name: 'centre', publicKey: centre }],
    validators: [{ name: 'centre', organisation: 'centre', publicKey: centre }],
    grid: { publicKey: grid },
    peers: [],
    accounts: [],
    markets: [createSetupMarket(market)],
  };
}
