// The resting orders that an arriving one may take, in the order in which it takes them
// (market-uniform "continuous" 1, energy-sources 3).
import { assert } from '../../../core/src/assert.js';
import type { Side } from '../../../core/src/fields.js';
import { findPass, type GreenRole } from '../green.js';

interface Quote {
  readonly side: Side;
  readonly price: bigint;
  readonly type: string;
}

interface RestingQuote extends Quote {
  /** Its position in time. */
  readonly place: bigint;
}

/** Counts the orders with a better price than `limit`, and those at it with a lower place. */
function countAhead(queue: readonly RestingQuote[], limit: bigint, before?: bigint): number {
  let [low, high] = [0, queue.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    const { side, price, place } = queue[middle] as RestingQuote;
    const isBetter = side === 'sell' ? price < limit : price > limit;
    if (isBetter || (price === limit && (before === undefined || place < before))) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** One queue for each side and generation type: best price first, then earliest. */
export class RestingOrders<T extends RestingQuote> {
  readonly #queues = { sell: new Map<string, T[]>(), buy: new Map<string, T[]>() };

  add(order: T): void {
    const queue = this.#queues[order.side].get(order.type) ?? [];
    this.#queues[order.side].set(order.type, queue);
    queue.splice(countAhead(queue, order.price, order.place), 0, order);
  }

  remove(order: T): void {
    const queue = this.#queues[order.side].get(order.type) ?? [];
    const index = queue.indexOf(order, countAhead(queue, order.price, order.place));
    assert(index >= 0, 'the order rests');
    queue.splice(index, 1);
  }

  /** Green pairs come first, then price, then time. Roles are looked up only as far as needed. */
  *listPartners(
    { side, price, type, greenRole }: Quote & { readonly greenRole: GreenRole | undefined },
    findRole: (resting: T) => GreenRole | undefined,
  ): Iterable<T> {
    const isSale = side === 'sell';
    const queue = this.#queues[isSale ? 'buy' : 'sell'].get(type) ?? [];
    const crossing = countAhead(queue, price);
    // An order without a role is in no green pair.
    for (const pass of greenRole === undefined ? [1] : [0, 1])
      for (let index = 0; index < crossing; index++) {
        const other = queue[index] as T;
        const role = findRole(other);
        if (pass === (isSale ? findPass(greenRole, role) : findPass(role, greenRole))) yield other;
      }
  }
}
