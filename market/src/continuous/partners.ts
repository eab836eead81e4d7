// The resting orders that an arriving one may take, in the order in which it takes them
// (market-uniform "continuous" 1, energy-sources 3).
import { compareIntegers } from '../../../core/src/amount.js';
import type { Side } from '../../../core/src/fields.js';
import { findPass, type GreenRole } from '../green.js';

interface Quote {
  readonly side: Side;
  readonly price: bigint;
  readonly type: string;
}

/** `book` is in the order of time. Green pairs come first, then price, then time. */
export function listPartners<T extends Quote>(
  arriving: Quote & { readonly greenRole: GreenRole | undefined },
  book: readonly T[],
  findRole: (resting: T) => GreenRole | undefined,
): T[] {
  const { side, price, type, greenRole } = arriving;
  const isSale = side === 'sell';
  const crossing = book
    .filter((other) => other.side !== side && other.type === type)
    .filter((other) => (isSale ? other.price >= price : other.price <= price))
    .sort((a, b) => (isSale ? -1 : 1) * compareIntegers(a.price, b.price));
  const passes: T[][] = [[], []];
  for (const other of crossing) {
    const role = findRole(other);
    const pass = isSale ? findPass(greenRole, role) : findPass(role, greenRole);
    if (pass !== undefined) passes[pass]?.push(other);
  }
  return passes.flat();
}
