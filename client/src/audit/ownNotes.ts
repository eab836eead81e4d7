// Notes every reading and bid that a home signs, before it leaves, so that the audit can compare
// the bill with them (light-clients 5.2).
import { largest } from '../../../core/src/amount.js';
import type { Keep } from '../agent/keep.js';
import { equalBytes, toHex } from '../../../core/src/bytes.js';
import type { Side } from '../../../core/src/fields.js';
import type { AccountId } from '../../../core/src/ids.js';
import { MAX_LISTING_PERIODS } from '../../../core/src/limits.js';
import type { ListingTerms } from '../../../core/src/listing.js';
import type { BodyOf, TxKind } from '../../../core/src/tx.js';
import type { Wallet } from '../agent/wallet.js';
import { NOTES_MS } from './books.js';
import { Records } from './records.js';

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
}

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
const BID_KINDS: readonly TxKind[] = ['revealBid', 'order', 'marketOrder'];
const NO_ORDERS: OwnOrders = { ids: [], bids: [], unlimited: [] };

export class OwnNotes {
  readonly orders: Records<OwnOrders>;
  readonly readings: Records<OwnReading>;
  readonly #mandate: Records<bigint>;
  readonly #account: AccountId;

  /** Orders are stored by their delivery period, and readings by their time. */
  constructor(account: AccountId, keep: Keep) {
    this.#account = account;
    this.orders = new Records(keep, 'audit/bid/');
    this.readings = new Records(keep, 'audit/reading/');
    this.#mandate = new Records(keep, 'audit/mandate');
  }

  /** The latest end of a mandate that the home has signed, in chain ms. */
  get delegatedMs(): bigint {
    return this.#mandate.get('') ?? 0n;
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

  noteTx(id: string, kind: TxKind, body: BodyOf<TxKind>): void {
    if (kind === 'list' || kind === 'listWithSource') {
      this.noteTerms(body as BodyOf<'list'>, id);
      return;
    }
    if (kind === 'mandate')
      this.#mandate.put('', largest(this.delegatedMs, (body as BodyOf<'mandate'>).untilMs));
    if (!('period' in body) || typeof body.period !== 'bigint') return;
    const { side, energyWh, price, type } = body as BodyOf<'marketOrder'>;
    const isBid = BID_KINDS.includes(kind);
    const bids = isBid ? [{ side, energyWh, price: price ?? 0n, type }] : [];
    const unlimited = isBid && price === undefined ? ['price' as const] : (UNLIMITED[kind] ?? []);
    const undone = 'right' in body && body.right ? ['resale' as const] : UNDOING[kind];
    this.#add(body.period, { ids: [id], bids, unlimited, undone });
  }

  noteTerms({ seller, buyer, period, count, energyWh, price }: ListingTerms, txId?: string): void {
    const id = txId ?? [toHex(seller), toHex(buyer), period, count, energyWh, price].join();
    const side = equalBytes(seller, this.#account) ? 'sell' : 'buy';
    const orders = { ids: [id], bids: [{ side, energyWh, price }], unlimited: [] } as const;
    // The chain refuses a longer listing.
    const periods = count > MAX_LISTING_PERIODS ? 0 : count;
    for (let index = 0; index < periods; index++) this.#add(period + BigInt(index), orders);
  }

  #add(period: bigint, more: OwnOrders): void {
    const old = this.orders.get(`${period}`) ?? NO_ORDERS;
    if (more.ids.some((id) => old.ids.includes(id))) return;
    this.orders.put(`${period}`, {
      ids: [...old.ids, ...more.ids],
      bids: [...old.bids, ...more.bids],
      unlimited: [...new Set([...old.unlimited, ...more.unlimited])],
      undone: [...new Set([...(old.undone ?? []), ...(more.undone ?? [])])],
    });
  }

  /** Returns a wallet that notes what it signs. */
  watch(wallet: Wallet): Wallet {
    return {
      ...wallet,
      sign: (draft, window) => {
        const signed = wallet.sign(draft, window);
        this.noteTx(signed.id, draft.kind, draft.body);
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
