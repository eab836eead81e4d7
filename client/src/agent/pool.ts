// What the sharing pool will do for a home, learned from its own bills (decision 0054). The pool
// serves its shorter side in full and the other pro rata, so each bill shows which side was short.
// These are forecasts, so they use floating point; no money of the chain is computed from them.
import { ProtocolError } from '../../../core/src/errors.js';
import { type MarketConfig, wheelingOf } from '../../../core/src/markets.js';
import { hasPool, hasTrait } from '../../../core/src/mechanismTraits.js';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../../core/src/time.js';
import { sumTraded, type Traded, type TradedLine } from '../../../core/src/traded.js';
import type { Side } from '../../../core/src/tx.js';
import type { Keep } from './keep.js';
import type { StoredLimits } from './chain.js';
import type { Price } from '../../../core/src/amount.js';
import type { Terms as ShareTerms } from '../../../market/src/metered/share.js';
import { isWithinLimits } from '../../../market/src/tally/pool.js';

/** Where the energy went that a home's contracts left in one period. */
export interface PoolResult {
  readonly soldWh: number;
  readonly boughtWh: number;
  /** To the grid, and from it. */
  readonly fedWh: number;
  readonly drawnWh: number;
  /** The reading was missing, so nothing was shared. */
  readonly isGuess: boolean;
}

export interface PoolLine extends TradedLine {
  readonly shared?: Traded | undefined;
  readonly quality: string;
  readonly importWh: bigint;
  readonly exportWh: bigint;
  readonly gridCharge: bigint;
  readonly gridCredit: bigint;
}

/** Takes the market with the prices of the line's period; undefined: it has no pool. */
export function extractPoolResult(market: MarketConfig, line: PoolLine): PoolResult | undefined {
  if (!hasPool(market)) return undefined;
  const { retail, feedIn } = market.params;
  const traded = sumTraded(line);
  const shared = hasTrait(market.mechanism, 'sharesByMeter') ? traded : line.shared;
  // At a price of 0 the grid's money shows no energy, but the balance of the meter does.
  const restWh = Number(line.importWh - line.exportWh - traded.boughtWh + traded.soldWh);
  const drawnWh = retail === 0n ? Math.max(0, restWh) : Number(line.gridCharge / retail);
  const fedWh = feedIn === 0n ? Math.max(0, drawnWh - restWh) : Number(line.gridCredit / feedIn);
  const [soldWh, boughtWh] = [Number(shared?.soldWh ?? 0n), Number(shared?.boughtWh ?? 0n)];
  // A generator delivers exactly its contracts. They show that neighbours lacked energy.
  const isExact = soldWh + boughtWh + fedWh + drawnWh < MIN_OBSERVED_WH;
  const isGuess = line.quality === 'substitute';
  return { soldWh: isExact ? Number(traded.soldWh) : soldWh, boughtWh, fedWh, drawnWh, isGuess };
}

/** Whether a home's price limits let it share on that side; without any, they do. */
export function allowsSharing(
  side: Side,
  market: MarketConfig,
  limits: StoredLimits | undefined,
): boolean {
  const prices = { price: market.params.price as Price, wheeling: wheelingOf(market) as Price };
  return limits === undefined || isWithinLimits(limits as ShareTerms, side, prices);
}

/** Energy that the home's own limits kept out says nothing about the pool. */
export const omitWithheld = (
  result: PoolResult,
  market: MarketConfig,
  limits: StoredLimits | undefined,
): PoolResult => ({
  ...result,
  fedWh: allowsSharing('sell', market, limits) ? result.fedWh : 0,
  drawnWh: allowsSharing('buy', market, limits) ? result.drawnWh : 0,
});

export interface PoolEstimate {
  /** The part of an export that the pool will take, or of an import that it will cover: 0 to 1. */
  readonly share: number;
  /** The energy of a whole period up to which that share can be trusted. */
  readonly wh: number;
}

export interface PoolQuery {
  readonly startMs: number;
  readonly periodMs: number;
  /** Expects nothing of an hour that no bill shows. */
  readonly isCautious?: boolean;
}

/** A bill of the other side shows whether the pool was short, but not by how much. */
type Observation = Pick<PoolEstimate, 'share'> & Partial<PoolEstimate>;

const NAME = 'pool/';
const MAX_CACHED = 2000;
const HISTORY_DAYS = 7;
/** The weight of a day, relative to the day after it. */
const DAY_FADING = 0.8;
/** A home without bills bids near the sharing price, and its battery tries a small sale. */
const PRIOR_SHARE = 0.8;
const PRIOR_WEIGHT = 0.25;
/** The power of a first try, and what is added after each period that was served in full. */
const STEP_W = 100;
const GROWTH = 1.25;
/** The newest bill counts while it is this recent, and its weight fades each quarter hour. */
const RECENT_MS = 4 * HOUR_MS;
const RECENT_FADING = 0.85;
const QUARTER_MS = 15 * MINUTE_MS;
/** The share of less energy than this is mostly rounding. */
const MIN_OBSERVED_WH = 5;

const computeStepWh = (periodMs: number): number => (STEP_W * periodMs) / HOUR_MS;

function observe(result: PoolResult, side: Side, periodMs: number): Observation | undefined {
  const isSale = side === 'sell';
  const sharedWh = isSale ? result.soldWh : result.boughtWh;
  const gridWh = isSale ? result.fedWh : result.drawnWh;
  if (sharedWh + gridWh >= MIN_OBSERVED_WH)
    return gridWh > 0
      ? { share: sharedWh / (sharedWh + gridWh), wh: sharedWh }
      : { share: 1, wh: GROWTH * sharedWh + computeStepWh(periodMs) };
  const otherGridWh = isSale ? result.drawnWh : result.fedWh;
  const otherWh = otherGridWh + (isSale ? result.boughtWh : result.soldWh);
  return otherWh < MIN_OBSERVED_WH ? undefined : { share: otherGridWh > 0 ? 1 : 0 };
}

export class PoolHistory {
  readonly #keep: Keep;
  readonly #results = new Map<number, PoolResult>();
  /** Devices plan a whole day several times between two bills. */
  readonly #estimates = new Map<string, PoolEstimate>();
  #revision = 0;
  #newestMs = Number.NEGATIVE_INFINITY;

  constructor(keep: Keep) {
    this.#keep = keep;
    for (const [name, text] of keep.entries())
      if (name.startsWith(NAME)) this.#set(Number(name.slice(NAME.length)), JSON.parse(text));
  }

  /** Changes whenever an estimate may have. */
  get revision(): number {
    return this.#revision;
  }

  add(startMs: number, result: PoolResult | undefined): void {
    if (result === undefined) return;
    const isNewDay = Math.floor(startMs / DAY_MS) > Math.floor(this.#newestMs / DAY_MS);
    this.#set(startMs, result);
    const oldestMs = startMs - HISTORY_DAYS * DAY_MS;
    const old = isNewDay ? [...this.#results.keys()].filter((ms) => ms < oldestMs) : [];
    for (const ms of old) this.#results.delete(ms);
    try {
      this.#keep.put(`${NAME}${startMs}`, JSON.stringify(result));
      if (old.length > 0) this.#keep.drop(old.map((ms) => `${NAME}${ms}`));
    } catch (error) {
      // A full disk must not stop trading.
      if (!(error instanceof ProtocolError)) throw error;
    }
  }

  estimate(side: Side, query: PoolQuery): PoolEstimate {
    const key = `${side} ${query.startMs / query.periodMs} ${query.isCautious === true}`;
    const estimate = this.#estimates.get(key) ?? this.#computeEstimate(side, query);
    if (this.#estimates.size >= MAX_CACHED) this.#estimates.clear();
    this.#estimates.set(key, estimate);
    return estimate;
  }

  /** The usual share at that time of day, plus a fading part of the newest bill's deviation. */
  #computeEstimate(side: Side, query: PoolQuery): PoolEstimate {
    const { startMs, periodMs } = query;
    const newest = this.#findNewest(side, startMs, periodMs);
    const stepWh = computeStepWh(periodMs);
    const { share, wh = newest?.wh ?? stepWh } = this.#computeUsual(side, query);
    if (newest === undefined) return { share, wh: Math.max(stepWh, wh) };
    const weight = RECENT_FADING ** ((startMs - newest.startMs - periodMs) / QUARTER_MS);
    const then = this.#computeUsual(side, { ...query, startMs: newest.startMs });
    return {
      share: Math.min(1, Math.max(0, share + weight * (newest.share - then.share))),
      wh: Math.max(stepWh, wh + weight * ((newest.wh ?? wh) - wh)),
    };
  }

  #set(startMs: number, result: PoolResult): void {
    this.#results.set(startMs, result);
    this.#newestMs = Math.max(this.#newestMs, startMs);
    this.#estimates.clear();
    this.#revision++;
  }

  #findNewest(
    side: Side,
    beforeMs: number,
    periodMs: number,
  ): (Observation & { readonly startMs: number }) | undefined {
    if (beforeMs - this.#newestMs > 2 * RECENT_MS) return undefined;
    const lastMs = Math.min(this.#newestMs, beforeMs - periodMs);
    for (let ageMs = 0; ageMs < RECENT_MS; ageMs += periodMs) {
      const startMs = lastMs - ageMs;
      const result = this.#results.get(startMs);
      // While the readings are missing, everything is settled with the grid.
      const observed = result?.isGuess ? { share: 0 } : result && observe(result, side, periodMs);
      if (observed !== undefined) return { startMs, ...observed };
    }
    return undefined;
  }

  /** The mean over that period and its two neighbours on earlier days. */
  #computeUsual(side: Side, { startMs, periodMs, isCautious }: PoolQuery): Observation {
    let [shares, shareWeights] = [isCautious ? 0 : PRIOR_SHARE * PRIOR_WEIGHT, PRIOR_WEIGHT];
    let [energies, energyWeights] = [0, 0];
    for (let day = 1, weight = 1; day <= HISTORY_DAYS; day++, weight *= DAY_FADING)
      for (let offsetMs = -periodMs; offsetMs <= periodMs; offsetMs += periodMs) {
        const result = this.#results.get(startMs - day * DAY_MS + offsetMs);
        const observed = result?.isGuess === false ? observe(result, side, periodMs) : undefined;
        if (observed === undefined) continue;
        shares += weight * observed.share;
        shareWeights += weight;
        if (observed.wh === undefined) continue;
        energies += weight * observed.wh;
        energyWeights += weight;
      }
    const share = shares / shareWeights;
    return energyWeights === 0 ? { share } : { share, wh: energies / energyWeights };
  }
}

/** What a home can expect without a bid. Prices are base units per kWh, without network fees. */
export interface PoolOutlook {
  /** The sharing price. */
  readonly price: number;
  /** The parts of its need and of its surplus that the pool will cover, from 0 to 1. */
  readonly buyShare: number;
  readonly sellShare: number;
  /** The means over pool and grid, on the tick. A contract beyond them is worse than no bid. */
  readonly buyPrice: number;
  readonly sellPrice: number;
}

/** Takes the market with the prices of that period; undefined: it has no pool. */
export function estimatePool(
  history: PoolHistory | undefined,
  market: MarketConfig,
  startMs: number,
): PoolOutlook | undefined {
  if (!hasPool(market)) return undefined;
  const { price, feedIn, retail, tick } = market.params;
  const findShare = (side: Side): number =>
    history?.estimate(side, { startMs, periodMs: Number(market.periodMs) }).share ?? PRIOR_SHARE;
  const [buyShare, sellShare] = [findShare('buy'), findShare('sell')];
  const computeGap = (span: bigint, share: number): number =>
    Number(tick) * Math.floor((Number(span) * (1 - share)) / Number(tick) + 1e-6);
  return {
    price: Number(price),
    buyShare,
    sellShare,
    buyPrice: Number(price) + computeGap(retail - wheelingOf(market) - price, buyShare),
    sellPrice: Number(price) - computeGap(price - feedIn, sellShare),
  };
}
