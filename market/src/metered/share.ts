// Sharing what the meters counted (market-metered 4-8, 12): which part of each home's surplus goes
// to neighbours, which part of each need comes from them, and who is billed with whom. The price is
// known before and moves nobody's quantity. Knows no account, no time, no storage; the chain and
// `busbar market` call the same function.
import {
  largest,
  least,
  type Money,
  type Price,
  sumOf,
  type WattHour,
} from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import {
  applyNetting,
  computeGridOnly,
  type GridTerms,
  type PeriodEnergy,
} from '../../../core/src/gridOnly.js';
import type { Traded } from '../../../core/src/traded.js';
import type { MemberShare } from '../baseline/sharing.js';
import { type GreenRole, pairShares, restrictShares } from '../green.js';
import { largestRemainder } from '../shares.js';

/** What a home has said once; an absent limit keeps it off that side. */
export interface Terms {
  readonly sellFrom?: Price | undefined;
  readonly buyUpTo?: Price | undefined;
  readonly preferGreen: boolean;
}

/** Homes stand in ascending id: ties go to the earlier one. */
export interface MeteredHome extends PeriodEnergy {
  /** undefined: it shares nothing in this period. */
  readonly terms: Terms | undefined;
  readonly green: boolean;
  /** By its green preference, which holds in every market. */
  readonly buyerRole?: GreenRole | undefined;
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

export interface ShareRules extends SharePrices {
  /** A home's export covers its own import first (market-metered 4). */
  readonly isNetted: boolean;
}

/** Energy of one home that another one is billed for. Without netting both can be the same home. */
export interface Pair {
  readonly seller: number;
  readonly buyer: number;
  readonly energyWh: WattHour;
}

export interface Shared {
  /** Per home. With netting, a home only sells or only buys. */
  readonly traded: readonly Traded[];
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

export function offerOf(home: MeteredHome, { price, isNetted }: ShareRules): bigint {
  const sellFrom = home.terms?.sellFrom;
  return sellFrom !== undefined && sellFrom <= price ? applyNetting(home, isNetted).exportWh : 0n;
}

/** At most what it can pay for: neighbours are paid in full. */
export function needOf(home: MeteredHome, { price, wheeling, isNetted }: ShareRules): bigint {
  const cost = price + wheeling;
  const buyUpTo = home.terms?.buyUpTo;
  if (buyUpTo === undefined || buyUpTo < cost) return 0n;
  const { importWh } = applyNetting(home, isNetted);
  const covered = home.available > 0n ? home.available : 0n;
  return cost === 0n ? importWh : least(importWh, covered / cost);
}

/** The short side is served in full, the long one pro rata. */
export function share(homes: readonly MeteredHome[], rules: ShareRules): Shared {
  const offers = homes.map((home) => offerOf(home, rules));
  const needs = homes.map((home) => needOf(home, rules));
  // A home on its own shares nothing: that would be netting by another name (market-metered 8).
  const hasNeighbours = offers.filter((wh, i) => wh > 0n || needs[i] !== 0n).length > 1;
  const sharedWh = hasNeighbours ? least(sumOf(offers), sumOf(needs)) : 0n;
  const sellers = homes.map(({ green }): GreenRole | undefined => (green ? 'sells' : undefined));
  const buyers = homes.map(findBuyerRole);
  const { sold, bought } = restrictShares(
    { mostWh: offers, sharesWh: largestRemainder(sharedWh, offers), roles: sellers },
    { mostWh: needs, sharesWh: largestRemainder(sharedWh, needs), roles: buyers },
  );
  return {
    traded: sold.map((soldWh, i) => ({ soldWh, boughtWh: present(bought[i], 'a need per home') })),
    pairs: pairShares({ sold, bought }, { sellers, buyers }),
  };
}

const findBuyerRole = ({ buyerRole, terms }: MeteredHome): GreenRole | undefined =>
  buyerRole ?? (terms?.preferGreen === true ? 'prefers' : undefined);

/** As sharing by coefficients tells it, to set the bills of both side by side. */
export const sharesOf = (traded: readonly Traded[]): readonly MemberShare[] =>
  traded.map(({ soldWh, boughtWh }) => ({
    shareWh: 0n as WattHour,
    usedWh: boughtWh as WattHour,
    soldWh: soldWh as WattHour,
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
export function restWithGrid(energy: PeriodEnergy, traded: Traded, terms: GridTerms): GridRest {
  const [importWh, exportWh] = [energy.importWh - traded.boughtWh, energy.exportWh - traded.soldWh];
  // After a correction a home can have sold more than it fed in, or bought more than it drew.
  const { charge, credit } = computeGridOnly(terms, {
    importWh: largest(importWh, 0n) + largest(-exportWh, 0n),
    exportWh: largest(exportWh, 0n) + largest(-importWh, 0n),
  });
  return { charge: charge as Money, credit: credit as Money };
}
