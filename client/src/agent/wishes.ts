// What the owner of a home wants to sell or buy by hand in a period to come, in place of what the
// agent would have done. On the disk: it outlives a kill as a promise does.
import type { Bid } from './bid.js';
import type { Keep } from './keep.js';
import type { Place } from './meeting.js';
import { readBid, written } from './promises.js';

/** undefined: neither. */
export interface Wished {
  readonly bid: Bid | undefined;
  /** Id of the order of my_order that it places or cancels. */
  readonly order?: string | undefined;
}

const HEAD = 'wish/';
const keyOf = ({ market, period }: Place): string => `${HEAD}${market}/${period}`;

export class Wishes {
  readonly #keep: Keep;
  readonly #all = new Map<string, Wished>();

  constructor(keep: Keep) {
    this.#keep = keep;
    for (const [key, text] of keep.entries()) {
      if (!key.startsWith(HEAD)) continue;
      const kept = JSON.parse(text) as ReturnType<typeof written> | Pick<Wished, 'order'> | null;
      const bid = kept !== null && 'side' in kept ? readBid(kept) : undefined;
      this.#all.set(key, { bid, order: kept?.order });
    }
  }

  /** undefined: the agent decides. */
  at(place: Place): Wished | undefined {
    return this.#all.get(keyOf(place));
  }

  /** Periods of a market that there is a wish for. */
  in(market: string): readonly bigint[] {
    const head = `${HEAD}${market}/`;
    return [...this.#all.keys()].flatMap((key) =>
      key.startsWith(head) ? [BigInt(key.slice(head.length))] : [],
    );
  }

  put(place: Place, wished: Wished): void {
    const { bid, order } = wished;
    const kept = order === undefined ? bid && written(bid) : { ...(bid && written(bid)), order };
    this.#keep.put(keyOf(place), JSON.stringify(kept ?? null));
    this.#all.set(keyOf(place), wished);
  }

  drop(places: readonly Place[]): void {
    const keys = places.map(keyOf).filter((key) => this.#all.delete(key));
    if (keys.length > 0) this.#keep.drop(keys);
  }
}
