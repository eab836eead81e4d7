// What would have filled an order that found nobody, or only some: the auction is held again with a
// better price (market-call 7 to 10), by the rules of the chain.
import type { Price, WattHour } from '../../../../core/src/amount.js';
import { type CallOrder, clearCall } from '../../../../market/src/call/clear.js';
import type { ResultOf } from '../../../../rpc/src/client/typedClient.js';

export type Quote = NonNullable<ResultOf<'market_quotes'>['quotes']>[number];

export interface Fill {
  /** Base units per kWh: how much more, or for how much less. */
  readonly change: bigint;
  readonly energyWh: bigint;
}

const orderOf = ({ side, energyWh, price, green, onlyGreen }: Quote): CallOrder => ({
  ...{ side, green },
  greenRole: onlyGreen === true ? 'requires' : undefined,
  energyWh: BigInt(energyWh) as WattHour,
  price: BigInt(price) as Price,
});

/**
 * The smallest change of price that brings the most; undefined: nothing would have brought more.
 * Among equal prices the own order comes last, so that what is said here surely holds.
 */
export function fillOf(quotes: readonly Quote[], tick: bigint): Fill | undefined {
  const own = quotes.find((quote) => quote.own);
  if (own === undefined) return undefined;
  const others = quotes.filter((quote) => quote !== own).map(orderOf);
  const [order, isBuy] = [orderOf(own), own.side === 'buy'];
  const tradedAt = (price: bigint): bigint => {
    const book = [...others, { ...order, price: price as Price }];
    const left = clearCall(book, { tick }).remainingWh.at(-1) ?? 0n;
    return order.energyWh - left;
  };
  // Only where it passes somebody's price does anything change.
  const isBetter = (price: bigint): boolean => (isBuy ? price > order.price : price < order.price);
  const steps = [
    ...new Set(others.flatMap(({ price }) => [price, isBuy ? price + tick : price - tick])),
  ]
    .filter((price) => price >= 0n && isBetter(price))
    .sort((a, b) => (a < b === isBuy ? -1 : 1));
  const most = steps.length === 0 ? 0n : tradedAt(steps.at(-1) as bigint);
  if (most <= tradedAt(order.price)) return undefined;
  let [low, high] = [0, steps.length - 1];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (tradedAt(steps[middle] as bigint) < most) low = middle + 1;
    else high = middle;
  }
  const price = steps[low] as bigint;
  return { change: isBuy ? price - order.price : order.price - price, energyWh: most };
}
