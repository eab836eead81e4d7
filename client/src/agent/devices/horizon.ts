// The time that a plan looks at, as slots: what the house will need without its devices, what
// energy will probably cost, and what the home has traded.
import { largest, least } from '../../../../core/src/amount.js';
import { marketAt } from '../../../../core/src/marketTerms.js';
import { type MarketConfig, pricedAt, wheelingOf } from '../../../../core/src/markets.js';
import { houseGuessOf } from '../decide.js';
import { standsFor } from '../farAhead.js';
import { habitOf } from '../habits.js';
import type { Sight } from '../home.js';
import { BID, computeFirmWh } from '../promises.js';
import type { Gain } from './gains.js';
import { priceDemand } from './sales.js';
import { energyOf, type Range, type Slot, scaledUp } from './slot.js';
import { hasTrait, hasPool } from '../../../../core/src/mechanismTraits.js';
import { allowsSharing } from '../pool.js';
import { limitsIn } from '../markets/metered.js';

/** What the meter has to show in the periods from one on, by their start; absent: no bid yet. */
export function promisedFrom({ promises, market }: Sight, fromMs: number): Map<number, Range> {
  const all = new Map<number, Range>();
  for (const { startMs } of promises.all) {
    if (startMs < fromMs || all.has(startMs)) continue;
    const bid = promises.find(market.id, BigInt(startMs) / market.periodMs, BID);
    // There a home is flagged whose meter is far from its bid, whether it traded or not.
    if (
      hasTrait(market.mechanism, 'flagsDeviations') &&
      bid &&
      (bid.wantedWh ?? bid.energyWh) > 0n
    ) {
      const saidWh = largest(bid.energyWh, computeFirmWh(bid));
      const wh = bid.side === 'buy' ? saidWh : -saidWh;
      all.set(startMs, { leastWh: wh, mostWh: wh });
      continue;
    }
    const wh = -promises.soldWh(startMs);
    all.set(startMs, { leastWh: wh > 0n ? wh : undefined, mostWh: wh < 0n ? wh : undefined });
  }
  return all;
}

/** Periods after the one that runs for which the home may be bidding now. */
export const periodsBidFor = ({ markets }: Sight): number =>
  Math.max(...markets.map((market) => 1 + Number(habitOf(market)?.ahead?.({ market }) ?? 0n)));

export interface Span {
  /** In the period that runs, chain ms. */
  readonly fromMs: number;
  readonly toMs: number;
  readonly gainAt: (startMs: number) => Gain;
  /** The cost of a generator, which must not export for a price that the plan only hopes for. */
  readonly sellsUpTo?: bigint | undefined;
  /** The battery sells to neighbours without bids. */
  readonly isSelling: boolean;
}

type Need = Required<Pick<Slot, 'houseWh' | 'marginWh'>>;

/** The safety margin, as a part of the distance from a forecast's mean to its worst decile. */
const MARGIN_PART = 0.5;

export class Horizon {
  /** Forecasts take milliseconds each: they stand until the meter has counted another period. */
  readonly #needs = new Map<number, Need>();
  #newestMs: number | undefined;

  slots(sight: Sight, { fromMs, toMs, gainAt, sellsUpTo, isSelling }: Span): readonly Slot[] {
    const { home, market } = sight;
    const periodMs = Number(market.periodMs);
    const firstMs = fromMs - (fromMs % periodMs);
    const newestMs = home.past.of(periodMs).at(-1)?.startMs;
    if (newestMs !== this.#newestMs) this.#needs.clear();
    this.#newestMs = newestMs;
    for (const startMs of this.#needs.keys()) if (startMs < firstMs) this.#needs.delete(startMs);
    const promised = promisedFrom(sight, firstMs);
    const [account, ownTerms] = [home.account(), home.terms()];
    const { paused } = ownTerms;
    return Array.from({ length: Math.ceil((toMs - firstMs) / periodMs) }, (_, i): Slot => {
      const startMs = firstMs + i * periodMs;
      const lengthMs = Math.min(periodMs, startMs + periodMs - fromMs);
      const partOf = (wh: bigint | undefined) => wh && scaledUp(wh, lengthMs, periodMs);
      const { leastWh, mostWh } = promised.get(startMs) ?? {};
      // Once bids are made, whatever else flows does so to or from the grid.
      const isClosed = habitOf(market) !== undefined && (i === 0 || promised.has(startMs));
      const terms = findMarketAt(sight, startMs);
      const pool = hasPool(terms) && !paused ? home.pool : undefined;
      const need = this.#needIn(sight, standsFor(startMs, firstMs, periodMs));
      const houseWh = partOf(need.houseWh) ?? 0n;
      // A running generator hides the pool from its home, so it stops now and then to look.
      const isCautious = sellsUpTo === undefined || i > 1;
      const supply = pool?.estimate('buy', { startMs, periodMs, isCautious });
      const demand = pool?.estimate('sell', { startMs, periodMs, isCautious: houseWh < 0n });
      const sale = isSelling && demand ? priceDemand(demand, terms) : undefined;
      const limits = limitsIn(terms, ownTerms, account);
      const gain =
        supply && demand
          ? computePoolGain(terms, {
              buy: allowsSharing('buy', terms, limits) ? supply.share : 0,
              sell: houseWh < 0n && allowsSharing('sell', terms, limits) ? demand.share : 0,
            })
          : isClosed || paused
            ? NO_GAIN
            : gainAt(startMs);
      const { buy, sell } = pricesAt(terms, { gain, sellsUpTo });
      return {
        startMs: Math.max(startMs, fromMs),
        lengthMs,
        buy,
        sell,
        houseWh,
        marginWh: partOf(need.marginWh) ?? 0n,
        // Devices that all counted on an endless pool would make a new peak together.
        beyondPool: supply && {
          leastWh: least(0n, houseWh),
          mostWh: largest(houseWh, partOf(BigInt(Math.round(supply.wh))) ?? 0n),
          buy: terms.params.retail,
          sell: terms.params.feedIn,
        },
        sale: sale && { wh: partOf(sale.wh) ?? 0n, price: sale.price },
        promised: { leastWh: partOf(leastWh), mostWh: partOf(mostWh) },
        connection: {
          leastWh: account && -energyOf(account.pMaxExportW, lengthMs),
          mostWh: account && energyOf(account.pMaxImportW, lengthMs),
        },
      };
    });
  }

  /** Where nobody can tell, nothing: the battery then follows the meter. */
  #needIn({ home, promises, market }: Sight, startMs: number): Need {
    const known = this.#needs.get(startMs);
    if (known !== undefined) return known;
    // The bid of a period tells the owner of a file that fails.
    const unheard = { once: () => false, tell: () => undefined, guessed: undefined };
    const guess = houseGuessOf({ home, promises, market, startMs, ...unheard });
    const need = {
      houseWh: -BigInt(Math.round(guess?.likely ?? 0)),
      marginWh: BigInt(
        Math.round(
          guess ? (guess.likely - guess.low) * MARGIN_PART : findHighestNeed(home, market),
        ),
      ),
    };
    this.#needs.set(startMs, need);
    return need;
  }
}

/** On its first day a home has no forecast for the night, and must not take that for no need. */
function findHighestNeed(home: Sight['home'], market: MarketConfig): number {
  const periodMs = Number(market.periodMs);
  const counted = home.past.of(periodMs);
  const past = home.devices?.house(counted, periodMs) ?? counted;
  return past.reduce((most, { importWh }) => Math.max(most, importWh), 0);
}

const NO_GAIN: Gain = { sell: 0n, buy: 0n };

/**
 * A plan counts on the pool only from this share on. Below it, shifted energy mostly takes the
 * neighbours' part, and a battery would risk much by a wrong forecast to gain little.
 */
const MIN_PLANNED_SHARE = 0.75;

function computePoolGain(market: MarketConfig, shares: Record<keyof Gain, number>): Gain {
  const { price, retail, feedIn } = market.params;
  const scale = (span: bigint, share: number): bigint =>
    share < MIN_PLANNED_SHARE ? 0n : largest(0n, span);
  return {
    buy: scale(retail - wheelingOf(market) - price, shares.buy),
    sell: scale(price - feedIn, shares.sell),
  };
}

interface Hope extends Pick<Span, 'sellsUpTo'> {
  readonly gain: Gain;
}

export function findMarketAt({ home, market }: Sight, startMs: number): MarketConfig {
  const at = BigInt(startMs);
  return marketAt(home.chain.terms ?? [], market, at) ?? pricedAt(market, at);
}

function pricesAt({ params }: MarketConfig, { gain, sellsUpTo }: Hope) {
  const buy = largest(params.feedIn, params.retail - gain.buy);
  const hoped = least(buy, params.feedIn + gain.sell);
  return { buy, sell: largest(params.feedIn, least(hoped, sellsUpTo ?? hoped)) };
}
