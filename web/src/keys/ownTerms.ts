// The terms of a home in a browser. In a metered market they stand on the chain, and hold whether a
// page is open or not (market-metered 1). Elsewhere it bids nothing by itself, so it has none.
import { ProtocolError } from '../../../core/src/errors.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { limitsIn, limitsText, termsFrom } from '../../../home/src/agent/markets/metered.js';
import { DEFAULT_TERMS, type Terms } from '../../../home/src/agent/terms.js';
import type { Trading } from '../../../home/src/run/trading.js';
import { type Json, toJson } from '../../../rpc/src/protocol/encode.js';

export class OwnTerms {
  readonly #trading: Pick<Trading, 'market' | 'known'>;
  /** Sent, and not on the chain yet. */
  #wanted: Terms | undefined;

  constructor(trading: Pick<Trading, 'market' | 'known'>) {
    this.#trading = trading;
  }

  readonly read = (): Terms => {
    const { market, known } = this.#trading;
    if (market?.mechanism !== 'metered') return DEFAULT_TERMS;
    const onChain = termsFrom(market, known?.limits);
    const isThere = (wanted: Terms): boolean =>
      limitsText(limitsIn(market, wanted)) === limitsText(limitsIn(market, onChain));
    if (this.#wanted !== undefined && isThere(this.#wanted)) this.#wanted = undefined;
    return this.#wanted ?? onChain;
  };

  readonly change = (changes: Partial<Terms>): void => {
    this.#metered();
    this.#wanted = { ...this.read(), ...changes };
  };

  /** `hand`: signs limits and hands them in. What is refused has changed nothing. */
  async send(hand: (body: Readonly<Record<string, Json>>) => Promise<unknown>): Promise<void> {
    const body = toJson(limitsIn(this.#metered(), this.read()));
    try {
      await hand(body as Readonly<Record<string, Json>>);
    } catch (error) {
      this.#wanted = undefined;
      throw error;
    }
  }

  #metered(): MarketConfig {
    const { market } = this.#trading;
    if (market?.mechanism === 'metered') return market;
    throw new ProtocolError('NOT_SUPPORTED', 'a browser does not bid automatically');
  }
}
