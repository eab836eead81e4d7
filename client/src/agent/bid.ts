// What a home wants of a market in one period.

export interface Bid {
  readonly side: 'sell' | 'buy';
  readonly energyWh: bigint;
  /** Base units per kWh. */
  readonly price: bigint;
  /** The part of the energy that the home's devices move only if it is traded. */
  readonly flexibleWh?: bigint | undefined;
  /** Id of the order of my_order that it carries out. */
  readonly order?: string | undefined;
  /** Of a withdrawn bid: all that the account had traded in the period by then. */
  readonly traded?: { readonly energyWh: bigint; readonly money: bigint } | undefined;
}
