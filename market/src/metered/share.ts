// Sharing what the meters counted (market-metered 4-8, 12): which part of each home's surplus goes
// to neighbours, which part of each need comes from them, and who is billed with whom. The price is
// known before and moves nobody's quantity. Knows no account, no time, no storage; the chain and
// `busbar market` call the same function.
import { least, type Money, type Price, sumOf, type WattHour } from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import type { MemberShare } from '../baseline/sharing.js';
import { largestRemainder } from '../shares.js';

/** What a home has said once; an absent limit keeps it off that side. */
export interface Terms {
  readonly sellFrom?: Price | undefined;
  readonly buyUpTo?: Price | undefined;
  readonly preferGreen: boolean;
}

/** Homes stand in ascending id: ties go to the earlier one. */
export interface MeteredHome {
  /** Export less import of the period: a home's own use comes first. */
  readonly netWh: bigint;
  /** undefined: it shares nothing in this period. */
  readonly terms: Terms | undefined;
  readonly green: boolean;
  /** What it can pay neighbours with. */
  readonly available: Money;
}

/** Per kWh. */
export interface SharePrices {
  /** From buyer to seller. */
  readonly price: Price;
  /** From buyer to the grid, beside it. */
  readonly wheeling: Price;
}

/** Energy of one home that another one is billed for. */
export interface Pair {
  readonly seller: number;
  readonly buyer: number;
  readonly energyWh: WattHour;
}

export interface Shared {
  /** Per home: above 0 what neighbours took, below 0 what came from them. */
  readonly matchedWh: readonly bigint[];
  readonly pairs: readonly Pair[];
}

/** Terms of a home that never set any: it shares at every price between those of the grid. */
export const defaultTerms = (tariffs: {
  readonly feedIn: Price;
  readonly retail: Price;
}): Terms => ({
  sellFrom: tariffs.feedIn,
  buyUpTo: tariffs.retail,
  preferGreen: false,
});

function offerOf({ netWh, terms }: MeteredHome, { price }: SharePrices): bigint {
  const sellFrom = terms?.sellFrom;
  return netWh > 0n && sellFrom !== undefined && sellFrom <= price ? netWh : 0n;
}

/** At most what it can pay for: neighbours are paid in full. */
function needOf({ netWh, terms, available }: MeteredHome, prices: SharePrices): bigint {
  const cost = prices.price + prices.wheeling;
  const buyUpTo = terms?.buyUpTo;
  if (netWh >= 0n || buyUpTo === undefined || buyUpTo < cost) return 0n;
  const covered = available > 0n ? available : 0n;
  return cost === 0n ? -netWh : least(-netWh, covered / cost);
}

/** The short side is served in full, the long one pro rata. */
export function share(homes: readonly MeteredHome[], prices: SharePrices): Shared {
  const offers = homes.map((home) => offerOf(home, prices));
  const needs = homes.map((home) => needOf(home, prices));
  const sharedWh = least(sumOf(offers), sumOf(needs));
  const sold = largestRemainder(sharedWh, offers);
  const bought = largestRemainder(sharedWh, needs);
  return {
    matchedWh: sold.map((wh, i) => wh - present(bought[i], 'a need per home')),
    pairs: pair(homes, sold, bought),
  };
}

/** Green sellers and those who prefer them first, then by id: origin moves, no quantity does. */
function pair(
  homes: readonly MeteredHome[],
  sold: readonly bigint[],
  bought: readonly bigint[],
): readonly Pair[] {
  const buyers = queueOf(bought, (i) => homes[i]?.terms?.preferGreen === true);
  const pairs: Pair[] = [];
  let next = 0;
  for (const { home: seller, wh } of queueOf(sold, (i) => homes[i]?.green === true)) {
    let rest = wh;
    while (rest > 0n) {
      const buyer = present(buyers[next], 'as much is bought as is sold');
      const energyWh = least(rest, buyer.wh);
      pairs.push({ seller, buyer: buyer.home, energyWh: energyWh as WattHour });
      rest -= energyWh;
      buyer.wh -= energyWh;
      if (buyer.wh === 0n) next++;
    }
  }
  return pairs;
}

function queueOf(
  energies: readonly bigint[],
  isFirst: (home: number) => boolean,
): readonly { readonly home: number; wh: bigint }[] {
  const all = energies.flatMap((wh, home) => (wh === 0n ? [] : [{ home, wh }]));
  return [...all.filter(({ home }) => isFirst(home)), ...all.filter(({ home }) => !isFirst(home))];
}

/** As sharing by coefficients tells it, to set the bills of both side by side. */
export const sharesOf = (matchedWh: readonly bigint[]): readonly MemberShare[] =>
  matchedWh.map((wh) => ({
    shareWh: 0n as WattHour,
    usedWh: (wh < 0n ? -wh : 0n) as WattHour,
    soldWh: (wh > 0n ? wh : 0n) as WattHour,
  }));

export interface GridRest {
  /** What the home pays the grid. */
  readonly charge: Money;
  /** What the grid pays the home. */
  readonly credit: Money;
}

/**
 * What neighbours did not take or bring is the grid's (market-metered 9). A corrected reading moves
 * this alone: what was matched stands (11).
 */
export function restWithGrid(
  energy: { readonly netWh: bigint; readonly matchedWh: bigint },
  tariffs: { readonly feedIn: Price; readonly retail: Price },
): GridRest {
  const restWh = energy.netWh - energy.matchedWh;
  return {
    charge: (restWh < 0n ? -restWh * tariffs.retail : 0n) as Money,
    credit: (restWh > 0n ? restWh * tariffs.feedIn : 0n) as Money,
  };
}
