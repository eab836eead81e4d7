// How home programs in a `bilateral` market pair their offers (market-bilateral L2). Each computes
// the same pairs; in an anonymous market a node does too, to tell each home only its partners.
import { compareIntegers, least } from '../../core/src/amount.js';
import { type EnergySource, rankSource } from '../../core/src/sources.js';
import type { Side } from '../../core/src/tx.js';
import { findPass, type WithGreenRole } from './green.js';

export interface Offer extends WithGreenRole {
  readonly account: string;
  readonly side: Side;
  readonly energyWh: bigint;
  readonly price: bigint;
  /** Of a seller. */
  readonly source?: EnergySource | undefined;
  /** Breaks ties in an anonymous market, where homes do not know each other's accounts. */
  readonly id?: string;
}

export interface Pair {
  readonly seller: string;
  readonly buyer: string;
  readonly energyWh: bigint;
  readonly price: bigint;
}

/**
 * The largest seller agrees with the largest buyer, until one side has nothing left, at the mean of
 * what both had in mind; the same for everybody who sees the same offers. Sellers of the market's
 * preferred sources come first, and green ones serve those who want them before anybody else.
 */
export function pairsOf(
  offers: readonly Offer[],
  tick: bigint,
  sources: readonly string[] = [],
): readonly Pair[] {
  const rank = ({ source }: Offer): number => rankSource(sources, source);
  const side = (name: Side) =>
    offers
      .filter((one) => one.side === name)
      .map((one) => ({ ...one, restWh: one.energyWh }))
      .sort(
        (a, b) =>
          rank(a) - rank(b) ||
          compareIntegers(b.restWh, a.restWh) ||
          ((a.id ?? a.account) < (b.id ?? b.account) ? -1 : 1),
      );
  const [sellers, buyers] = [side('sell'), side('buy')];
  const pairInPass = (pass: number): readonly Pair[] =>
    sellers.flatMap((seller) =>
      buyers.flatMap((buyer): readonly Pair[] => {
        const energyWh = least(seller.restWh, buyer.restWh);
        if (energyWh === 0n || seller.price > buyer.price) return [];
        if (findPass(seller.greenRole, buyer.greenRole) !== pass) return [];
        seller.restWh -= energyWh;
        buyer.restWh -= energyWh;
        const price = ((seller.price + buyer.price) / (2n * tick)) * tick;
        return [{ seller: seller.account, buyer: buyer.account, energyWh, price }];
      }),
    );
  return [0, 1].flatMap(pairInPass);
}
