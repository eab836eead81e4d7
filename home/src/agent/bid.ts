// What a home wants of a market in one period.

export interface Bid {
  readonly side: 'sell' | 'buy';
  readonly energyWh: bigint;
  /** Base units per kWh. */
  readonly price: bigint;
  /** The part of the energy that the home's devices move only if it is traded. */
  readonly flexibleWh?: bigint | undefined;
}
