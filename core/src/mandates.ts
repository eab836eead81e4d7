// Transactions of aggregators: a household's mandate, and the bids that are sent under it.
import { bin, oneOf, optional, records } from './codec/codec.js';
import { account, chainMs, energyWh, hash, market, period, price } from './fields.js';

const bidFor = {
  market,
  period,
  /** The household for which the sender bids. */
  account,
  side: oneOf('sell', 'buy'),
  energyWh,
};

export const MANDATE_BODIES = records({
  mandate: {
    market,
    /** nil revokes the mandate; the other fields are then ignored. */
    aggregator: optional(account),
    /** Most energy in one period. */
    energyWh,
    /** Lowest selling price and highest buying price; nil forbids that side. */
    sellFrom: optional(price),
    buyUpTo: optional(price),
    untilMs: chainMs,
  },
  orderFor: { ...bidFor, price },
  sealFor: { ...bidFor, hash },
  revealFor: { ...bidFor, price, nonce: bin({ length: 16 }) },
});
