// Where homes of a bilateral market find each other: everybody sees what the others would sell or
// buy, so all come to the same pairs, and of each pair one signature has to travel. How: whoever
// runs the agents.
import type { ListingTerms } from '../../../core/src/listing.js';
import { least, type PeriodIndex } from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { type EnergySource, rankSource } from '../../../core/src/sources.js';
import { findPass, type WithGreenRole } from '../../../market/src/green.js';
import { windowOf } from '../../../state/src/boundary/timing.js';
import type { Bid } from './bid.js';

export interface Offer extends Bid, WithGreenRole {
  readonly account: string;
  /** Of a seller. */
  readonly source?: EnergySource | undefined;
}

export interface Pair {
  readonly seller: string;
  readonly buyer: string;
  readonly energyWh: bigint;
  readonly price: bigint;
}

export type Place = Pick<ListingTerms, 'market' | 'period'>;

export interface Meeting {
  put(at: Place, offer: Offer): void;
  /** All of them, once no more may come; undefined: not known yet. */
  offers(at: Place): readonly Offer[] | undefined;
  /** The buyer's signature, for the seller. */
  hand(terms: ListingTerms, signature: Uint8Array): void;
  signatureOf(terms: ListingTerms): Uint8Array | undefined;
  /** The id that the listing has on the chain, for the buyer. */
  listed(terms: ListingTerms, id: string): void;
  listingOf(terms: ListingTerms): string | undefined;
}

/** Offers are made until then, chain ms: three quarters of a period before listings end. */
export function meetsMs(market: MarketConfig, period: bigint): bigint {
  const listing = windowOf(market, period as PeriodIndex, 'listing');
  return present(listing, 'a market of contracts').endMs - (market.periodMs * 3n) / 4n;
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
  const side = (name: Bid['side']) =>
    offers
      .filter((one) => one.side === name)
      .map((one) => ({ ...one, restWh: one.energyWh }))
      .sort(
        (a, b) =>
          rank(a) - rank(b) || Number(b.restWh - a.restWh) || (a.account < b.account ? -1 : 1),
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

/** Of homes in one process. */
export class MemoryMeeting implements Meeting {
  readonly #offers = new Map<string, Map<string, Offer>>();
  readonly #signatures = new Map<string, Uint8Array>();
  readonly #listings = new Map<string, string>();

  put(at: Place, offer: Offer): void {
    const name = `${at.market}/${at.period}`;
    const offers = this.#offers.get(name) ?? new Map<string, Offer>();
    this.#offers.set(name, offers.set(offer.account, offer));
  }
  offers(at: Place): readonly Offer[] {
    return [...(this.#offers.get(`${at.market}/${at.period}`)?.values() ?? [])];
  }
  hand(terms: ListingTerms, signature: Uint8Array): void {
    this.#signatures.set(nameOf(terms), signature);
  }
  signatureOf(terms: ListingTerms): Uint8Array | undefined {
    return this.#signatures.get(nameOf(terms));
  }
  listed(terms: ListingTerms, id: string): void {
    this.#listings.set(nameOf(terms), id);
  }
  listingOf(terms: ListingTerms): string | undefined {
    return this.#listings.get(nameOf(terms));
  }
}

const nameOf = ({ market, period, seller, buyer }: ListingTerms): string =>
  [market, period, seller, buyer].join('/');
