// How homes of a bilateral market find each other over their nodes: offers stand on the chain, the
// signature of a buyer waits for its seller at every node that the buyer knows, and listings are on
// the chain again. What a node tells here costs nothing if it is false: the chain takes no listing
// without both signatures, and each home signs for itself.
import {
  type ChainMs,
  largest,
  type PeriodIndex,
  type Price,
  type WattHour,
} from '../../../core/src/amount.js';
import { computeAlias } from '../../../core/src/anonymity.js';
import { present } from '../../../core/src/assert.js';
import { fromHex, toHex } from '../../../core/src/bytes.js';
import { parseAccount, printAccount } from '../../../core/src/ids.js';
import type { ListingTerms } from '../../../core/src/listing.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { windowOf } from '../../../state/src/boundary/timing.js';
import type { Caller } from '../agent/news.js';
import { idOf } from '../agent/periodWork.js';
import { type Meeting, meetsMs, type Offer, type Place } from '../agent/meeting.js';
import type { Parcel } from '../agent/outbox.js';
import type { Wallet } from '../agent/wallet.js';

export interface NodeMeetingOptions {
  readonly markets: readonly MarketConfig[];
  readonly wallet: Wallet;
  readonly send: (parcel: Parcel) => void;
  /** The answer of the first node that has one. */
  readonly ask: <T>(question: (node: Caller) => Promise<T>) => Promise<T>;
  /** Called with offers before the agent sees them. */
  readonly onOffers?: (offers: readonly Offer[]) => Promise<void>;
  /** To every node; those that do not answer are left out. */
  readonly tellAll: (message: (node: Caller) => Promise<unknown>) => Promise<void>;
}

/** A delivery period that the home wants contracts for. */
interface Room extends Place {
  readonly market: string;
  readonly config: MarketConfig;
  offers: readonly Offer[] | undefined;
  /** By the text of their terms. */
  readonly signatures: Map<string, Uint8Array>;
  readonly listings: Map<string, string>;
  /** Chain ms at which it is looked at again. */
  nextMs: bigint;
}

/** Looks in the time that is left for listings. */
const LOOKS = 30n;

export class NodeMeeting implements Meeting {
  readonly #options: NodeMeetingOptions;
  readonly #rooms = new Map<string, Room>();
  readonly #toHand: { readonly terms: ListingTerms; readonly signature: Uint8Array }[] = [];

  constructor(options: NodeMeetingOptions) {
    this.#options = options;
  }

  /** When it wants its next turn, chain ms; undefined: nobody is to be met. */
  nextMs(nowMs: number): number | undefined {
    const moments = [...this.#rooms.values()]
      .filter(({ config, period }) => nowMs < listingOf(config, period).endMs)
      .map(({ config, period, nextMs }) => Number(largest(nextMs, meetsMs(config, period))));
    return moments.length === 0 ? undefined : Math.min(...moments);
  }

  /** Hands over what waits, and asks what the others did. Throws where no node answers. */
  async turn(nowMs: number): Promise<void> {
    for (const { terms, signature } of this.#toHand.splice(0)) await this.#tell(terms, signature);
    for (const [name, room] of this.#rooms) {
      const { endMs } = listingOf(room.config, room.period);
      if (endMs + room.config.periodMs < nowMs) this.#rooms.delete(name);
      if (nowMs < meetsMs(room.config, room.period) || nowMs < room.nextMs) continue;
      room.nextMs = BigInt(Math.floor(nowMs)) + room.config.periodMs / LOOKS;
      await this.#look(room);
    }
  }

  put(at: Place, { side, energyWh, price }: Offer): void {
    const { market, period } = at;
    const { config } = this.#roomOf(at);
    const { endMs: until } = listingOf(config, period);
    const body = {
      ...{ market, side, firstPeriod: period, lastPeriod: period, until: until as ChainMs },
      energyWh: energyWh as WattHour,
      price: price as Price,
    };
    const window = { from: until - config.periodMs, until };
    const name = `${market}/${period}`;
    const signed = this.#options.wallet.sign({ kind: 'offer', body, name }, window);
    const untilMs = Number(meetsMs(config, period));
    const about = { market, startMs: Number(period * config.periodMs) };
    const fromMs = Number(window.from) + 1;
    this.#options.send({ ...signed, kind: 'offer', fromMs, untilMs, about });
  }

  offers(at: Place): readonly Offer[] | undefined {
    return this.#roomOf(at).offers;
  }

  hand(terms: ListingTerms, signature: Uint8Array): void {
    this.#toHand.push({ terms, signature });
  }

  signatureOf(terms: ListingTerms): Uint8Array | undefined {
    return this.#roomOf(terms).signatures.get(nameOf(terms));
  }

  listed(): void {
    // The chain shows it to the buyer.
  }

  listingOf(terms: ListingTerms): string | undefined {
    return this.#roomOf(terms).listings.get(nameOf(terms));
  }

  #roomOf({ market, period }: Place): Room {
    const name = `${market}/${period}`;
    const config = present(
      this.#options.markets.find(({ id }) => id === market),
      'a market of the chain',
    );
    const room = this.#rooms.get(name) ?? {
      ...{ market, period, config, offers: undefined, nextMs: 0n },
      signatures: new Map<string, Uint8Array>(),
      listings: new Map<string, string>(),
    };
    this.#rooms.set(name, room);
    return room;
  }

  async #tell(terms: ListingTerms, signature: Uint8Array): Promise<void> {
    const { market, period, energyWh, price, seller, buyer } = terms;
    const asked = {
      ...{ market, period: String(period), energyWh: String(energyWh), price: String(price) },
      ...{ seller: printAccount(seller), buyer: printAccount(buyer) },
      signature: toHex(signature),
    };
    await this.#options.tellAll((node) => node.call('listing_sign', asked));
  }

  async #look(room: Room): Promise<void> {
    const { ask, tellAll, wallet } = this.#options;
    const { market } = room;
    const at = { market, period: String(room.period) };
    if (room.offers === undefined) {
      const offers = await ask((node) => offersAt(node, room));
      await this.#options.onOffers?.(offers);
      room.offers = offers;
    }
    const { account } = wallet;
    await tellAll(async (node) => {
      const { signatures } = await node.call('listing_signed', { ...at, account });
      for (const { signature, ...terms } of signatures)
        room.signatures.set(textOf(terms), present(fromHex(signature), 'hex'));
    });
    const listed = await ask(async (node) => {
      const { listings } = await node.call('account_contracts', { account });
      const own = listings.filter((one) => one.market === market);
      return own.map(({ id, ...terms }) => [textOf(terms), toHex(idOf(id))] as const);
    });
    for (const [terms, id] of listed) room.listings.set(terms, id);
  }
}

const listingOf = (market: MarketConfig, period: bigint) =>
  present(windowOf(market, period as PeriodIndex, 'listing'), 'a market of contracts');

/** Offers of agents: for that period alone, until its listings end. One for each account. */
async function offersAt(node: Caller, { market, period, config }: Room): Promise<readonly Offer[]> {
  const until = String(listingOf(config, period).endMs);
  const found = new Map<string, Offer>();
  let cursor: string | undefined;
  do {
    const asked = { market, period: String(period), ...(cursor !== undefined && { cursor }) };
    const page = await node.call('offer_list', asked);
    for (const { id, side, energyWh, price, pairedWith, ...offer } of page.offers) {
      // In an anonymous market, a node names only the home's partners.
      const account = printAccount(
        offer.account === undefined ? computeAlias(idOf(id)) : parseAccount(offer.account),
      );
      if (offer.firstPeriod === offer.lastPeriod && offer.until === until && price !== null)
        found.set(pairedWith === undefined ? account : id, {
          ...(pairedWith && { id }),
          ...{ account, side },
          energyWh: largest(0n, BigInt(energyWh)),
          price: BigInt(price),
          source: offer.source,
          greenRole: offer.greenRole,
        });
    }
    cursor = page.cursor;
  } while (cursor !== undefined);
  return [...found.values()];
}

interface Written {
  readonly period: string;
  readonly seller: string;
  readonly buyer: string;
  readonly energyWh: string;
  readonly price: string;
}

const textOf = ({ period, seller, buyer, energyWh, price }: Written): string =>
  [period, seller, buyer, energyWh, price].join('/');

const nameOf = ({ period, seller, buyer, energyWh, price }: ListingTerms): string =>
  textOf({
    ...{ period: String(period), energyWh: String(energyWh), price: String(price) },
    ...{ seller: printAccount(seller), buyer: printAccount(buyer) },
  });
