// The items that each debit or payout settles. One order takes all of a member's items in its file
// (docs/operators/bank.md).
import type { Item } from '../ledger/entries.js';
import type { Register } from '../register/database.js';
import type { RegisterExtension } from '../register/extension.js';

export interface OrderPart {
  readonly item: string;
  readonly cents: bigint;
}

export const ORDER_PARTS: RegisterExtension = {
  name: 'orderParts',
  migrations: [
    `CREATE TABLE order_parts (
       "order" TEXT NOT NULL REFERENCES bank_orders ON DELETE CASCADE, item TEXT NOT NULL,
       cents INTEGER NOT NULL, PRIMARY KEY ("order", item)
     ) STRICT;
     CREATE INDEX order_parts_by_item ON order_parts (item);
     INSERT INTO order_parts SELECT endToEndId, item, cents FROM bank_orders;`,
  ],
};

/** SQL for a row of `bank_orders` that settles the item `?`. */
export const HAS_ITEM = 'endToEndId IN (SELECT "order" FROM order_parts WHERE item = ?)';

export function saveOrderParts(
  register: Register,
  endToEndId: string,
  parts: readonly OrderPart[],
): void {
  for (const { item, cents } of parts)
    register.run('INSERT INTO order_parts VALUES (?, ?, ?)', endToEndId, item, cents);
}

export const listOrderParts = (register: Register, endToEndId: string): OrderPart[] =>
  register
    .all<OrderPart>('SELECT item, cents FROM order_parts WHERE "order" = ?', endToEndId)
    .map(({ item, cents }) => ({ item, cents: BigInt(cents) }));

type Grouped = Pick<Item, 'member' | 'kind'> & { readonly run: number | undefined };

/**
 * The items of each order of a file. `items` are oldest first, and an order's come newest document
 * first: the order is named after that one, so a restored register that lacks any of them notices.
 * A requested payout stays alone, because its text shows that its points were paid.
 */
export function groupOrders<Open extends Grouped>(items: readonly Open[]): Open[][] {
  const groups = new Map<number | Open, Open[]>();
  for (const item of items) {
    const key = item.kind !== 'payout' ? item.member : item;
    const others = groups.get(key) ?? [];
    groups.set(key, item.run === undefined ? [...others, item] : [item, ...others]);
  }
  return [...groups.values()];
}
