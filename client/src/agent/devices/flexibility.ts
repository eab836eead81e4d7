// What a home's devices offer beyond their plan: energy that they sell or buy only if neighbours
// pay a price that makes it worth while. A home has one bid a period, so the flexible energy joins
// the bid for its forecast, and the devices then move as much of it as was traded (decision 0042).
import { largest, least } from '../../../../core/src/amount.js';
import { FLEXIBILITY_PAUSE_MS } from '../../../../core/src/limits.js';
import type { Side } from '../../../../core/src/tx.js';
import type { Bid } from '../bid.js';
import { type Deciding, type Decision, guessOf } from '../decide.js';
import { middleOf } from '../forecast.js';
import { habitOf } from '../habits.js';
import type { Devices } from '../home.js';
import { decideInTime } from '../inTime.js';
import type { PeriodWork } from '../periodWork.js';
import { BID, computeFirmWh, type Promised } from '../promises.js';

/** With a pool, a device's cost is found to within one of so many steps above the sharing price. */
const PRICE_STEPS = 32;

/** A home whose credit has fallen below this stops: its devices may not follow the meter. */
const LEAST_CREDIT = 90;

/** Adds the devices' flexibility to what the home has decided for a period, where it has any. */
export function addFlexibility(work: PeriodWork, decision: Decision): Decision {
  const { home, market, promises, period } = work;
  const { devices } = home;
  const firm = 'bid' in decision ? decision.bid : undefined;
  if (devices === undefined || market.id !== home.market) return decision;
  if (habitOf(market)?.keepsPrice !== true) return decision;
  if ('why' in decision && decision.why !== 'nothing') return decision;
  if ((home.account()?.credit ?? 0) < LEAST_CREDIT) return decision;
  if (hasUnansweredOffer(work)) return decision;
  const last = promises.find(market.id, period - 1n, BID);
  // A buyer in the internal price game names no price, so it needs a sign that energy is cheap.
  const isBlind = (side: Side): boolean => side === 'buy' && market.params.pricing === 'internal';
  for (const side of chooseSides(firm, last)) {
    if (isBlind(side) && !wasServed(last, side)) continue;
    const prices = listPrices(work, side, firm !== undefined || isBlind(side));
    const offer = findOffer(work, devices, { side, prices });
    if (offer === undefined || (isBlind(side) && last !== undefined && last.price > offer.price))
      continue;
    const widened = decideInTime(assumeOffer(work, offer), undefined);
    if (!('bid' in widened) || widened.bid.side !== side) continue;
    const flexibleWh = widened.bid.energyWh - (firm?.energyWh ?? 0n);
    if (flexibleWh > 0n) return { bid: { ...widened.bid, flexibleWh } };
  }
  return decision;
}

/**
 * Devices deliver a bid whose outcome is unknown, since it may have traded. A home that reaches no
 * node would thus burn fuel and empty its battery for nobody in every period.
 */
const hasUnansweredOffer = ({ promises, market, startMs }: PeriodWork): boolean =>
  [...promises.all].some((one) => {
    const ageMs = startMs - one.startMs;
    const isRecent = ageMs > Number(market.periodMs) && ageMs <= FLEXIBILITY_PAUSE_MS;
    return isRecent && one.flexibleWh !== undefined && !one.isOver;
  });

/** Whether a bid on that side found partners for all the energy that flows anyway. */
const wasServed = (last: Promised | undefined, side: Side): boolean =>
  last?.side === side && last.isOver && last.energyWh >= largest(1n, computeFirmWh(last));

/**
 * A home adds to a surplus only while neighbours take all of it, and likewise to its demand. With
 * neither, it stays on a side that has traded and otherwise tries the other one.
 */
function chooseSides(firm: Bid | undefined, last: Promised | undefined): readonly Side[] {
  if (firm !== undefined) return wasServed(last, firm.side) ? [firm.side] : [];
  const buysFirst = last !== undefined && (last.side === 'buy') === last.energyWh > 0n;
  return buysFirst ? ['buy', 'sell'] : ['sell', 'buy'];
}

/**
 * Lists the prices that are tried, the home's best first. Without a pool they are quarters of the
 * span between the grid's prices, and one beyond the middle would put firm energy at risk.
 */
function listPrices({ market }: PeriodWork, side: Side, hasFirm: boolean): readonly bigint[] {
  const { feedIn, retail, residualSharing, price } = market.params;
  if (!residualSharing)
    return (hasFirm ? [2n, 1n] : [3n, 2n, 1n]).map((quarter) => {
      const margin = ((retail - feedIn) * quarter) / 4n;
      return side === 'sell' ? feedIn + margin : retail - margin;
    });
  const rising = Array.from(
    { length: PRICE_STEPS },
    (_, step) => price + ((retail - price) * BigInt(step)) / BigInt(PRICE_STEPS),
  );
  return side === 'sell' ? rising.toReversed() : rising;
}

/** The price most attractive to neighbours at which the devices would move energy, and how much. */
function findOffer(
  { home, market, startMs, guessed }: PeriodWork,
  devices: Devices,
  { side, prices }: { readonly side: Side; readonly prices: readonly bigint[] },
): Bid | undefined {
  const house = guessed?.guess;
  if (house === undefined) return undefined;
  const { feedIn, retail, minOrderWh } = market.params;
  const { sellFrom = feedIn, buyUpTo = retail } = home.terms();
  // Each try is a plan. The home's best price goes first, since it often ends the bisection.
  let offer: Bid | undefined;
  for (let [from, to, at] = [0, prices.length, 0]; from < to; at = Math.floor((from + to) / 2)) {
    const tried = prices[at] as bigint;
    const price = side === 'sell' ? largest(sellFrom, tried) : least(buyUpTo, tried);
    const energyWh = devices.findFlexibleWh(startMs, { side, price }, house);
    if (energyWh < largest(1n, minOrderWh)) to = at;
    else [offer, from] = [{ side, energyWh, price }, at + 1];
  }
  return offer;
}

/**
 * The home as if the offer were a part of its forecast and the price one of its limits, so that its
 * strategy, its money and the market's rules apply as they do to any bid.
 */
function assumeOffer(work: PeriodWork, offer: Bid): Deciding {
  const { home, promises, market, startMs } = work;
  const guess = guessOf(work);
  const wh = Number(offer.side === 'sell' ? offer.energyWh : -offer.energyWh);
  const shifted = guess && {
    low: guess.low + wh,
    likely: guess.likely + wh,
    middle: middleOf(guess) + wh,
    high: guess.high + wh,
  };
  const limit = offer.side === 'sell' ? { sellFrom: offer.price } : { buyUpTo: offer.price };
  return {
    home: { ...home, devices: undefined, terms: () => ({ ...home.terms(), ...limit }) },
    promises,
    market,
    startMs,
    lastPrices: work.lastPrices,
    once: (name) => work.once(name),
    tell: (happening) => work.tell(happening),
    guessed: { newestMs: work.guessed?.newestMs, guess: shifted },
  };
}
