// What a market is to the co-simulation: a function from the day to what the homes then draw.
// Trading changes the physics through that alone (meters-and-grid "Co-simulation"); a market side
// sees no feeder, and the physics sees no price.
import type { Day } from './day.js';

/** Mean powers of one home, one for each step of the Day. */
export interface Drawn {
  /** Its reactive power follows, at the power factor of the step. */
  readonly loadKw: readonly number[];
  /** Above 0 where it generates. */
  readonly pvKw: readonly number[];
  readonly carKw: readonly number[];
  /** Above 0 where it charges. Absent: it has none. */
  readonly batteryKw?: readonly number[] | undefined;
  /** Heat pump and appliance together. Absent: it has neither. */
  readonly shiftableKw?: readonly number[] | undefined;
  /** Above 0 where it generates. Absent: it has none. */
  readonly generatorKw?: readonly number[] | undefined;
}

export interface Traded {
  /** In the order of the Day. */
  readonly homes: readonly Drawn[];
  /** Between neighbours, for each step. */
  readonly tradedKw: readonly number[];
  /** Per kWh, for each step; null where nothing is traded. */
  readonly price: readonly (number | null)[];
  /** Sentences: which market it is, and what homes do differently for it. */
  readonly notes: readonly string[];
}

/** The market of papers/003, beside the mechanisms of a chain. */
export const INTERNAL_PRICE = 'internal-price';

export type MarketSide = (day: Day) => Promise<Traded>;
