// How much a battery can sell to neighbours, estimated from the home's own bills (decision 0054).
// Exports are shared pro rata, so a bill whose export was not sold in full shows a surplus in the
// street. Every seller then cuts its export to what it sold, and together they meet the demand.
// These are forecasts, so they use floating point; no money of the chain is computed from them.
import { largest } from '../../../../core/src/amount.js';
import { applyNetting, type PeriodEnergy } from '../../../../core/src/gridOnly.js';
import type { MarketConfig } from '../../../../core/src/markets.js';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../../../core/src/time.js';

/** What a settled period came to for the home. Sold and bought include contracts. */
export interface SettledEnergy extends Partial<PeriodEnergy> {
  readonly startMs: number;
  readonly soldWh: bigint;
  readonly boughtWh: bigint;
  /** The reading was missing, so nothing was shared. */
  readonly isGuess?: boolean;
}

export interface Demand {
  /** The part of an export that neighbours will buy, from 0 to 1. */
  readonly share: number;
  /** The export that they will probably take, in Wh of a whole period. */
  readonly wh: number;
}

/** A period without export shows whether neighbours lacked energy, but not how much. */
type Observation = Pick<Demand, 'share'> & Partial<Demand>;

const HISTORY_DAYS = 7;
/** The weight of a day, relative to the day after it. */
const DAY_FADING = 0.8;
/** An unknown time of day counts as demand, with this weight, so that the battery tries it. */
const PRIOR_WEIGHT = 0.5;
/** The power of a first try, and what is added after each export that was sold in full. */
const STEP_W = 100;
const GROWTH = 1.25;
/** The newest bill counts while it is this recent, and its weight fades each quarter hour. */
const RECENT_MS = 75 * MINUTE_MS;
const RECENT_FADING = 0.85;
const QUARTER_MS = 15 * MINUTE_MS;
/** The share of less energy than this is mostly rounding. */
const MIN_OBSERVED_WH = 5n;

const computeStepWh = ({ periodMs }: MarketConfig): number => (STEP_W * Number(periodMs)) / HOUR_MS;

function observe(
  settled: SettledEnergy | undefined,
  market: MarketConfig,
): Observation | undefined {
  if (settled === undefined || settled.isGuess === true) return undefined;
  const metered = { importWh: settled.importWh ?? 0n, exportWh: settled.exportWh ?? 0n };
  const { importWh, exportWh } = applyNetting(metered, market.params.netting);
  // What a contract brought beyond the meter was passed on, and is left out.
  const soldWh = largest(0n, settled.soldWh - largest(0n, settled.boughtWh - importWh));
  const boughtWh = settled.boughtWh - largest(0n, settled.soldWh - exportWh);
  if (exportWh < MIN_OBSERVED_WH)
    return importWh < MIN_OBSERVED_WH ? undefined : { share: boughtWh < importWh ? 1 : 0 };
  if (soldWh < exportWh) return { share: Number(soldWh) / Number(exportWh), wh: Number(soldWh) };
  return { share: 1, wh: GROWTH * Number(exportWh) + computeStepWh(market) };
}

export class NeighbourDemand {
  readonly #settled = new Map<number, SettledEnergy>();
  #revision = 0;

  /** Changes whenever the estimate may have. */
  get revision(): number {
    return this.#revision;
  }

  add(settled: SettledEnergy): void {
    this.#settled.set(settled.startMs, settled);
    this.#revision++;
    for (const startMs of this.#settled.keys())
      if (startMs < settled.startMs - (HISTORY_DAYS + 1) * DAY_MS) this.#settled.delete(startMs);
  }

  /** What was usual at that time of day, moved towards the newest bill for the coming hours. */
  estimate(market: MarketConfig, nowMs: number): (startMs: number) => Demand {
    const periodMs = Number(market.periodMs);
    const newest = this.#findNewest(market, nowMs);
    const stepWh = computeStepWh(market);
    return (startMs) => {
      const { share, wh = newest?.wh ?? stepWh } = this.#computeUsual(market, startMs);
      if (newest === undefined) return { share, wh: Math.max(stepWh, wh) };
      const weight = RECENT_FADING ** ((startMs - newest.startMs - periodMs) / QUARTER_MS);
      return {
        share: share + weight * (newest.share - share),
        wh: Math.max(stepWh, wh + weight * ((newest.wh ?? wh) - wh)),
      };
    };
  }

  #findNewest(
    market: MarketConfig,
    nowMs: number,
  ): (Observation & { readonly startMs: number }) | undefined {
    const periodMs = Number(market.periodMs);
    const currentMs = nowMs - (nowMs % periodMs);
    const oldestMs = currentMs - Math.max(RECENT_MS, 2 * periodMs);
    for (let startMs = currentMs - periodMs; startMs >= oldestMs; startMs -= periodMs) {
      const settled = this.#settled.get(startMs);
      // While the readings are missing, every export goes to the grid.
      const observed = settled?.isGuess === true ? { share: 0 } : observe(settled, market);
      if (observed !== undefined) return { startMs, ...observed };
    }
    return undefined;
  }

  /** The mean over that period and its two neighbours on earlier days. */
  #computeUsual(market: MarketConfig, startMs: number): Observation {
    const periodMs = Number(market.periodMs);
    let [shares, shareWeights, energies, energyWeights] = [PRIOR_WEIGHT, PRIOR_WEIGHT, 0, 0];
    for (let day = 1; day <= HISTORY_DAYS; day++) {
      const weight = DAY_FADING ** (day - 1);
      for (const offsetMs of [-periodMs, 0, periodMs]) {
        const observed = observe(this.#settled.get(startMs - day * DAY_MS + offsetMs), market);
        if (observed === undefined) continue;
        shares += weight * observed.share;
        shareWeights += weight;
        if (observed.wh === undefined) continue;
        energies += weight * observed.wh;
        energyWeights += weight;
      }
    }
    const share = shares / shareWeights;
    return energyWeights === 0 ? { share } : { share, wh: energies / energyWeights };
  }
}
