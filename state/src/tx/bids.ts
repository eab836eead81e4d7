// sealBid, revealBid and cancel (settlement 2.2): how a bid is sealed, opened and taken back, the
// mechanism of its market says (markets/mechanism.ts).
import { present } from '../../../core/src/assert.js';
import { checkFloor } from '../../../market/src/reputation/quote.js';
import { marketOf } from '../chain.js';
import { reveal } from '../markets/call/reveal.js';
import { seal } from '../markets/call/seal.js';
import type { BidRules, MarketRule } from '../markets/mechanism.js';
import { CHAIN } from '../mechanisms.js';
import type { TxRule } from './context.js';
import type { TermsRule } from './terms.js';

type Kind = 'sealBid' | 'revealBid' | 'cancel';

/** Where nothing is sealed, the rules of call say why: no phase of the market takes it. */
const NOTHING_SEALED: BidRules = { seal, reveal, cancel: () => 'WRONG_MECHANISM' };

/** The rule of a kind, by the market that a transaction names. */
const byMarket =
  <K extends Kind>(ruleIn: (rules: BidRules) => MarketRule<K> | undefined): TxRule<K> =>
  (context, tx) => {
    const market = marketOf(context.chain, tx.body.market, tx.body.period);
    if (market === undefined) return 'UNKNOWN_MARKET';
    const rule = ruleIn(CHAIN[market.mechanism].bids) ?? present(ruleIn(NOTHING_SEALED), 'a rule');
    return rule(context, market, tx);
  };

/**
 * Why a bid is not worth sending, by what it says: where it is sealed, its opening would be refused
 * for it, or be without effect.
 */
export const refuseTerms: TermsRule = (market, terms, bidder) =>
  CHAIN[market.mechanism].bids.terms?.(market, terms, bidder) ?? checkFloor(terms, bidder.floor);

export const sealBid = byMarket<'sealBid'>((rules) => rules.seal);
export const revealBid = byMarket<'revealBid'>((rules) => rules.reveal);
export const cancel = byMarket<'cancel'>((rules) => rules.cancel);
