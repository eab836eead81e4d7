// What stands in for the public sums of an interval that is withheld (market-sharing 4.9). A member
// gets only the references of their own direction, which say little more than their own share does.
import { least } from '../../../core/src/amount.js';
import type { IntervalSums } from './allocate.js';
import type { Direction, SharingKey } from './model.js';

/** A finer part would let a member work out the two sums whose quotient it is. */
export const REFERENCE_SCALE = 10_000n;

export interface Reference {
  /** The part of the direction's measured energy that is shared, of `REFERENCE_SCALE`. */
  readonly part: bigint;
  /** The measured generation, for consumers whose share may be a fixed fraction of it. */
  readonly generation?: bigint | undefined;
}

export interface ReferencedDay {
  readonly key: SharingKey;
  readonly hasFractions: boolean;
}

export function computeReference(
  { key, hasFractions }: ReferencedDay,
  direction: Direction,
  sums: IntervalSums,
): Reference {
  const { consumption, generation, shared } = sums;
  const divide = (amount: bigint): bigint =>
    sums[direction] === 0n ? 0n : (amount * REFERENCE_SCALE) / sums[direction];
  if (key === 'priority') return { part: 0n };
  if (direction === 'generation') return { part: divide(shared) };
  if (key === 'static') return { part: 0n, generation };
  // Under `as-delivered`, a member compares the DSO's figure with what each key would give.
  const part = divide(least(consumption, generation));
  return key === 'as-delivered' && hasFractions ? { part, generation } : { part };
}

/** Sums from which `computeExpectedShare` gives a share of that direction. */
export const expandReference = (direction: Direction, reference: Reference): IntervalSums => ({
  consumption: REFERENCE_SCALE,
  generation: direction === 'generation' ? REFERENCE_SCALE : (reference.generation ?? 0n),
  shared: reference.part,
});

/** By how much a share may exceed the one that follows from a part, which is rounded down. */
export const computeReferenceTolerance = (measured: bigint): bigint =>
  measured / REFERENCE_SCALE + 1n;
