// Notes every reading, order and payment that a household has signed, so that the audit can compare
// the bills with them (light-clients 5.2). The home's own are noted before they leave.
import { largest } from '../../../core/src/amount.js';
import type { Keep } from '../agent/keep.js';
import { equalBytes, toHex } from '../../../core/src/bytes.js';
import type { Side } from '../../../core/src/fields.js';
import type { AccountId } from '../../../core/src/ids.js';
import { MAX_LISTING_PERIODS, POINT_RESERVATION_MS } from '../../../core/src/limits.js';
import type { ListingTerms } from '../../../core/src/listing.js';
import { type MarketConfig, wheelingOf } from '../../../core/src/markets.js';
import { takesMeters } from '../../../core/src/mechanismTraits.js';
import { DAY_MS } from '../../../core/src/time.js';
import type { BodyOf, TxKind } from '../../../core/src/tx.js';
import { handlingOf } from '../../../state/src/markets/bilateral/terms.js';
import type { Wallet } from '../agent/wallet.js';
import { Records } from './records.js';

/** Own readings and bids wait so long for a record, and a period's account at least so long. */
export const NOTES_MS = 3n * BigInt(DAY_MS);

/** A lock covers the energy, its fees, and a penalty or a seller's proceeds. */
export const LOCK_FACTOR = 4n;

export interface OwnBid {
  readonly side: Side;
  readonly energyWh: bigint;
  readonly price: bigint;
  /** The book of an open order. */
  readonly type?: string | undefined;
}

/** What the home has signed for one delivery period. */
export interface OwnOrders {
  /** Of its transactions, and of the terms that it has countersigned. */
  readonly ids: readonly string[];
  readonly bids: readonly OwnBid[];
  /** What a transaction has allowed beyond those bids. */
  readonly unlimited: readonly ('price' | 'energy')[];
  /** What it has done that takes energy out of an order or a contract. */
  readonly undone?: readonly ('withdrawal' | 'resale')[];
  /** Prices that it has accepted beside those of its bids. */
  readonly prices?: readonly bigint[];
  readonly tieQuotes?: readonly OwnBid[];
  /** The contracts of its listings that begin with this period. */
  readonly listed?: bigint;
  /** A node has shown an aggregator's order whose signature the home could not verify. */
  readonly isUnproved?: boolean;
}

/** A signature that lets money leave the account, or stay locked, outside one period. */
export interface Commitment {
  readonly id: string;
  readonly amount: bigint;
  /** Chain ms. */
  readonly untilMs: bigint;
  readonly pays: boolean;
  readonly locks: boolean;
}

export type Mandate = Omit<BodyOf<'mandate'>, 'aggregator'> & { readonly aggregator: string };

export interface OwnReading {
  readonly importWh: bigint;
  readonly exportWh: bigint;
  /** The home has signed two different values, and cannot know which one counted. */
  readonly isAmbiguous?: true;
}

const UNLIMITED: Partial<Record<TxKind, OwnOrders['unlimited']>> = {
  adjust: ['price'],
  choose: ['price'],
  flex: ['price', 'energy'],
  takeRight: ['price', 'energy'],
};
const UNDOING: Partial<Record<TxKind, OwnOrders['undone']>> = {
  cancel: ['withdrawal'],
  reduce: ['withdrawal'],
  marketOrder: ['withdrawal'],
  offerRight: ['resale'],
  takeRight: ['resale'],
};
const BID_KINDS: readonly TxKind[] = ['revealBid', 'order', 'marketOrder', 'revealFor', 'orderFor'];
export const NO_ORDERS: OwnOrders = { ids: [], bids: [], unlimited: [] };

/** A signed transaction. `untilMs` is the last chain ms at which a block can take it. */
export interface SignedTx {
  readonly id: string;
  readonly kind: TxKind;
  readonly body: BodyOf<TxKind>;
  readonly untilMs: bigint;
}

function describeOrder({ id, kind, body }: SignedTx): OwnOrders {
  const { side, energyWh, price, type } = body as BodyOf<'marketOrder'>;
  const isBid = BID_KINDS.includes(kind);
  return {
    ids: [id],
    bids: isBid ? [{ side, energyWh, price: price ?? 0n, type }] : [],
    unlimited: isBid && price === undefined ? ['price'] : (UNLIMITED[kind] ?? []),
    undone: 'right' in body && body.right ? ['resale'] : (UNDOING[kind] ?? []),
    prices: 'prices' in body && kind === 'adjust' ? (body as BodyOf<'adjust'>).prices : [],
    tieQuotes:
      'quote' in body ? [{ side, energyWh: body.quote.energyWh, price: body.quote.price }] : [],
  };
}

export class OwnNotes {
  readonly orders: Records<OwnOrders>;
  readonly readings: Records<OwnReading>;
  readonly commitments: Records<Commitment>;
  readonly mandates: Records<Mandate>;
  readonly #account: AccountId;
  readonly #listMarkets: () => readonly MarketConfig[];

  /** Orders are stored by their delivery period, readings by their time, and the rest by id. */
  constructor(account: AccountId, keep: Keep, listMarkets: () => readonly MarketConfig[]) {
    this.#account = account;
    this.#listMarkets = listMarkets;
    this.orders = new Records(keep, 'audit/bid/');
    this.readings = new Records(keep, 'audit/reading/');
    this.commitments = new Records(keep, 'audit/commitment/');
    this.mandates = new Records(keep, 'audit/mandate/');
  }

  /** The latest end of a mandate that the household has signed, in chain ms. */
  get delegatedMs(): bigint {
    return this.mandates.list().reduce((last, { untilMs }) => largest<bigint>(last, untilMs), 0n);
  }

  /**
   * Returns undefined for a note that may lack bids: they were dropped as old, or a full disk has
   * kept a sealed bid's note but not that of its reveal.
   */
  findOrders(period: bigint, periodMs: bigint, nowMs: bigint): OwnOrders | undefined {
    const orders = this.orders.get(`${period}`);
    return period * periodMs >= nowMs - NOTES_MS && orders?.bids.length ? orders : undefined;
  }

  noteReading(endMs: bigint, { importWh, exportWh }: OwnReading): void {
    const old = this.readings.get(`${endMs}`);
    if (old === undefined) this.readings.put(`${endMs}`, { importWh, exportWh });
    else if (!old.isAmbiguous && (old.importWh !== importWh || old.exportWh !== exportWh))
      this.readings.put(`${endMs}`, { ...old, isAmbiguous: true });
  }

  noteTx(tx: SignedTx): void {
    const { id, kind, body } = tx;
    if (kind === 'list' || kind === 'listWithSource') this.noteTerms(body as BodyOf<'list'>, id);
    else if (kind === 'mandate') this.noteMandate(id, body as BodyOf<'mandate'>);
    else if (kind === 'transfer') {
      const { amount } = body as BodyOf<'transfer'>;
      this.#commit({ id, amount, untilMs: tx.untilMs, pays: true, locks: false });
    } else if (kind === 'offerPoints') {
      const { amount, until } = body as BodyOf<'offerPoints'>;
      this.#commit({ id, amount, untilMs: until + POINT_RESERVATION_MS, pays: true, locks: true });
    } else if ('period' in body && typeof body.period === 'bigint')
      this.addOrders(body.period, describeOrder(tx));
  }

  /** A revocation may never reach the chain, so a mandate counts until it expires. */
  noteMandate(id: string, { aggregator, ...terms }: BodyOf<'mandate'>): void {
    if (aggregator !== undefined && this.mandates.get(id) === undefined)
      this.mandates.put(id, { ...terms, aggregator: toHex(aggregator) });
  }

  noteTerms(terms: ListingTerms, txId?: string): void {
    const { seller, buyer, period, count, energyWh, price } = terms;
    const id = txId ?? [toHex(seller), toHex(buyer), period, count, energyWh, price].join();
    const side = equalBytes(seller, this.#account) ? 'sell' : 'buy';
    const orders = { ids: [id], bids: [{ side, energyWh, price }], unlimited: [] } as const;
    const markets = this.#listMarkets().filter(takesMeters);
    const market = markets.find((one) => one.id === terms.market);
    // The chain refuses such a listing.
    if (count > MAX_LISTING_PERIODS || market === undefined) return;
    if (this.orders.get(`${period}`)?.ids.includes(id)) return;
    const listed = BigInt(count);
    for (let index = 0n; index < listed; index++)
      this.addOrders(period + index, { ...orders, listed: index === 0n ? listed : 0n });
    if (count === 1 && markets.length === 1) return;
    // Its locks move from its first period to those of its contracts, even in other markets.
    const value = energyWh * (largest(price, market.params.retail) + wheelingOf(market));
    const amount = listed * (LOCK_FACTOR * value + handlingOf(market));
    const day = ((period + listed) * market.periodMs + NOTES_MS) / BigInt(DAY_MS);
    const [name, untilMs] = [`listings/${day}`, day * BigInt(DAY_MS)];
    const sum = amount + (this.commitments.get(name)?.amount ?? 0n);
    this.commitments.put(name, { id: name, amount: sum, untilMs, pays: false, locks: true });
  }

  addOrders(period: bigint, more: OwnOrders): void {
    const old = this.orders.get(`${period}`) ?? NO_ORDERS;
    if (more.ids.some((id) => old.ids.includes(id))) return;
    const join = <T>(a: readonly T[] = [], b: readonly T[] = []): T[] => [...new Set([...a, ...b])];
    this.orders.put(`${period}`, {
      ids: join(old.ids, more.ids),
      bids: join(old.bids, more.bids),
      unlimited: join(old.unlimited, more.unlimited),
      undone: join(old.undone, more.undone),
      prices: join(old.prices, more.prices),
      tieQuotes: join(old.tieQuotes, more.tieQuotes),
      listed: (old.listed ?? 0n) + (more.listed ?? 0n),
      ...((old.isUnproved || more.isUnproved) && { isUnproved: true }),
    });
  }

  #commit(commitment: Commitment): void {
    if (this.commitments.get(commitment.id) === undefined)
      this.commitments.put(commitment.id, commitment);
  }

  /** Returns a wallet that notes what it signs. */
  watch(wallet: Wallet): Wallet {
    return {
      ...wallet,
      sign: (draft, window) => {
        const signed = wallet.sign(draft, window);
        this.noteTx({ id: signed.id, kind: draft.kind, body: draft.body, untilMs: window.until });
        return signed;
      },
      countersign: (terms) => {
        this.noteTerms(terms);
        return wallet.countersign(terms);
      },
      read: (market, registers, window) => {
        this.noteReading(BigInt(registers.endMs), registers);
        return wallet.read(market, registers, window);
      },
    };
  }
}
