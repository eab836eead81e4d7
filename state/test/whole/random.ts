// Random values for the generators: the simulator's generator, extended to bigint.
import { createPrng, type Prng } from '../../../lab/src/discreteEvents/prng.js';

export interface Random extends Prng {
  /** from <= x <= to; `from` if the range is empty. */
  amount(from: bigint, to: bigint): bigint;
  /** Like `amount`, but each order of magnitude is equally likely. */
  magnitude(from: bigint, to: bigint): bigint;
  bytes(length: number): Uint8Array;
  /** Each item with a probability. */
  some<T>(items: readonly T[], probability: number): T[];
  /** One item, or none of an empty list. */
  one<T>(items: readonly T[]): T[];
}

export function createRandom(seed: number): Random {
  const prng = createPrng(seed);
  const amount = (from: bigint, to: bigint): bigint => {
    const wide = (BigInt(prng.next()) << 32n) | BigInt(prng.next());
    return to <= from ? from : from + (wide % (to - from + 1n));
  };
  return {
    ...prng,
    amount,
    magnitude(from, to) {
      const span = to > from ? to - from : 0n;
      return amount(from, from + (span >> BigInt(prng.below(span.toString(2).length))));
    },
    bytes: (length) => new Uint8Array(length).map(() => prng.next()),
    some: (items, probability) => items.filter(() => prng.chance(probability)),
    one: (items) => (items.length === 0 ? [] : [prng.pick(items)]),
  };
}
