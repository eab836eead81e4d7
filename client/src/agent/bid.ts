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

/** How a bid ends. Log, page and SDK use these words (docs/households/trading.md). */
export const OUTCOMES = ['notSent', 'void', 'unmatched', 'filled', 'forfeited'] as const;
export type Outcome = (typeof OUTCOMES)[number];

export interface BidResult {
  readonly outcome: Outcome;
  /** What the chain took of a forfeited bid's bond; undefined: not known. */
  readonly forfeited?: bigint | undefined;
  /** What the home expected to pay or get per kWh without the bid; undefined: it cannot tell. */
  readonly priceWithoutBid?: bigint | undefined;
}
