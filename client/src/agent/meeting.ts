// Where homes of a bilateral market find each other: everybody sees what the others would sell or
// buy, so all come to the same pairs, and of each pair one signature has to travel. How: whoever
// runs the agents.
import type { ListingTerms } from '../../../core/src/listing.js';
import type { PeriodIndex } from '../../../core/src/amount.js';
import { present } from '../../../core/src/assert.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import type { Offer, Pair } from '../../../market/src/offerPairs.js';
import { windowOf } from '../../../state/src/boundary/timing.js';

export type { Offer, Pair };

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
