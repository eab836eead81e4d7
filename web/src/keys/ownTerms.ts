// The terms of a home in a browser. In a market with a pool they stand on the chain, and hold
// whether a page is open or not (market-metered 1). It bids nothing by itself, so elsewhere it has
// none.
import { ProtocolError } from '../../../core/src/errors.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { hasPool } from '../../../core/src/mechanismTraits.js';
import { extractSourcing, type Sourcing } from '../../../client/src/agent/chain.js';
import { findPendingPreference } from '../../../client/src/agent/green.js';
import { limitsIn, limitsText, termsFrom } from '../../../client/src/agent/markets/metered.js';
import { DEFAULT_TERMS, type Terms } from '../../../client/src/agent/terms.js';
import type { Trading } from '../../../client/src/trading/trading.js';
import { type Json, toJson } from '../../../rpc/src/protocol/encode.js';

type Body = Readonly<Record<string, Json>>;

export class OwnTerms {
  readonly #trading: Pick<Trading, 'market' | 'known'>;
  /** Sent, and not on the chain yet. */
  #wanted: Terms | undefined;

  constructor(trading: Pick<Trading, 'market' | 'known'>) {
    this.#trading = trading;
  }

  readonly read = (): Terms => {
    const { market, known } = this.#trading;
    if (market === undefined || !hasPool(market)) return DEFAULT_TERMS;
    const sourcing = this.#sourcing;
    const onChain = termsFrom(market, known?.limits, sourcing);
    const describe = (terms: Terms): string => limitsText(limitsIn(market, terms, { sourcing }));
    const isThere = (wanted: Terms): boolean =>
      describe(wanted) === describe(onChain) &&
      findPendingPreference(wanted, { sourcing }) === undefined;
    if (this.#wanted !== undefined && isThere(this.#wanted)) this.#wanted = undefined;
    return this.#wanted ?? onChain;
  };

  readonly change = (changes: Partial<Terms>): void => {
    this.#requirePool();
    this.#wanted = { ...this.read(), ...changes };
  };

  /** `hand`: signs a transaction and hands it in. What is refused has changed nothing. */
  async send(hand: (kind: string, body: Body) => Promise<unknown>): Promise<void> {
    const [terms, before] = [this.read(), this.#sourcing];
    const preference = findPendingPreference(terms, { sourcing: before });
    // The preference goes first, and both hold from the next period on.
    const sourcing = before && { ...before, preference: preference ?? before.preference };
    const limits = toJson(limitsIn(this.#requirePool(), terms, { sourcing }));
    try {
      if (preference !== undefined) await hand('greenPreference', { market: '', preference });
      await hand('limits', limits as Body);
    } catch (error) {
      this.#wanted = undefined;
      throw error;
    }
  }

  get #sourcing(): Sourcing | undefined {
    const { known } = this.#trading;
    return known && extractSourcing(known.profile);
  }

  #requirePool(): MarketConfig {
    const { market } = this.#trading;
    if (market !== undefined && hasPool(market)) return market;
    throw new ProtocolError('NOT_SUPPORTED', 'a browser does not bid automatically');
  }
}
