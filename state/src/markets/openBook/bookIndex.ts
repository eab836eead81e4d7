// The sorted book of a `continuous` period, kept from one transaction of a block to the next, so
// that an arriving order does not read and sort all others. It follows every write and every undo
// of the tables that it is derived from, so it changes no result.
// It does change how many reads a transaction makes, and not equally on all nodes. The difference
// is a few reads for each of an account's at most 32 orders, and consensus 5b.2 allows 1,000 for
// each account, so only a runaway loop reaches that bound, with or without the index.
import type { Price, WattHour } from '../../../../core/src/amount.js';
import { keyText } from '../../../../core/src/bytes.js';
import type { AccountId } from '../../../../core/src/ids.js';
import { supports } from '../../../../core/src/rules.js';
import type { Side } from '../../../../core/src/tx.js';
import { RestingOrders } from '../../../../market/src/continuous/partners.js';
import type { GreenRole } from '../../../../market/src/green.js';
import { ARRIVALS } from '../../confirmation/tables.js';
import { ACCOUNTS, BOOK, type OpenOrder, periodGroup, type PeriodKey } from '../../schema.js';
import { GREEN_CHOICES, SOURCES } from '../../sources/tables.js';
import { findPeriodVersion } from '../../versions/versions.js';
import type { World } from '../../world.js';
import type { BookAt, BookOrder } from './book.js';

export interface IndexedOrder extends BookOrder {
  readonly side: Side;
  readonly price: Price;
  readonly type: string;
  readonly place: bigint;
  readonly remainingWh: WattHour;
  /** Null until it is looked up. */
  role: GreenRole | undefined | null;
}

class BookIndex {
  readonly #world: World;
  readonly #key: PeriodKey;
  readonly #keepsTypes: boolean;
  readonly #resting = new RestingOrders<IndexedOrder>();
  readonly #byAccount = new Map<string, readonly IndexedOrder[]>();
  readonly #owners = new Map<bigint, AccountId>();
  /** The accounts whose orders or roles may have changed. */
  readonly #stale = new Map<string, AccountId>();

  constructor({ world, ledger, market, key }: BookAt) {
    const version = findPeriodVersion(ledger.chain, market, key.period);
    this.#world = world;
    this.#key = key;
    this.#keepsTypes = supports(version, 'continuousKeepsTypes');
    for (const entry of world.entries(BOOK, periodGroup(key)))
      this.#add(entry.key.account, entry.value.orders);
    const markStale = (account: AccountId | undefined): void => {
      if (account !== undefined) this.#stale.set(keyText(account), account);
    };
    world.watch(BOOK, ({ period, account }) =>
      markStale(period === key.period ? account : undefined),
    );
    world.watch(ARRIVALS, ({ place }) => markStale(this.#owners.get(place)));
    world.watch(ACCOUNTS, markStale);
    world.watch(SOURCES, markStale);
    world.watch(GREEN_CHOICES, markStale);
  }

  countOrders(): number {
    this.#refresh();
    return this.#owners.size;
  }

  /** `findRole` may depend on the watched tables alone, except for an order that resells. */
  listPartners(
    { side, price, type }: OpenOrder,
    greenRole: GreenRole | undefined,
    findRole: (other: BookOrder) => GreenRole | undefined,
  ): Iterable<IndexedOrder> {
    this.#refresh();
    const arriving = { side, price, type: this.#keepsTypes ? type : '', greenRole };
    return this.#resting.listPartners(arriving, (other) => {
      if (other.role !== null) return other.role;
      const role = findRole(other);
      if (other.order.right === undefined) other.role = role;
      return role;
    });
  }

  #add(account: AccountId, orders: readonly OpenOrder[]): void {
    const own = orders.map((order): IndexedOrder => {
      const { side, price, place, energyWh: remainingWh } = order;
      const type = this.#keepsTypes ? order.type : '';
      return { account, order, side, price, type, place, remainingWh, role: null };
    });
    this.#byAccount.set(keyText(account), own);
    for (const order of own) {
      this.#resting.add(order);
      this.#owners.set(order.place, account);
    }
  }

  #refresh(): void {
    const { market, period } = this.#key;
    // A read throws at the limit of a transaction's work, so all reads come before any change.
    const fresh = [...this.#stale.values()].map((account) => ({
      account,
      orders: this.#world.get(BOOK, { market, period, account })?.orders ?? [],
    }));
    // All are removed first, because the next transaction takes the place of one that was undone.
    for (const name of this.#stale.keys())
      for (const order of this.#byAccount.get(name) ?? []) {
        this.#resting.remove(order);
        this.#owners.delete(order.place);
      }
    for (const { account, orders } of fresh) this.#add(account, orders);
    this.#stale.clear();
  }
}

const INDEXES = new WeakMap<World, Map<string, BookIndex>>();

export function openIndex(at: BookAt): BookIndex {
  const indexes = INDEXES.get(at.world) ?? new Map<string, BookIndex>();
  const index = indexes.get(periodGroup(at.key)) ?? new BookIndex(at);
  INDEXES.set(at.world, indexes.set(periodGroup(at.key), index));
  return index;
}
