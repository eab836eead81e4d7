// Runs a home's turns as a verifier, and warns its owner about signatures and the roster
// (confirmation 6 to 9). The audit raises the alarm for what a turn finds.
import type { HomeChain } from '../../../client/src/agent/homeChain.js';
import type { Confirmation } from '../../../client/src/confirm/confirmation.js';
import type { Countersigner } from '../../../client/src/confirm/countersigner.js';
import { type Turn, takeVerifierTurn } from '../../../client/src/confirm/turn.js';
import type { HomeEvents } from '../../../client/src/events.js';
import type { Trading } from '../../../client/src/trading/trading.js';

export interface ConfirmingOptions {
  readonly home: HomeChain;
  readonly events: HomeEvents;
  readonly signer: Countersigner;
  readonly trading: Pick<Trading, 'known' | 'send'>;
}

export class Confirming {
  readonly #options: ConfirmingOptions;

  constructor(options: ConfirmingOptions) {
    this.#options = options;
  }

  /** Undefined unless households countersign. */
  get confirmation(): Confirmation | undefined {
    const { signer, trading } = this.#options;
    return trading.known?.isCountersigned ? signer.confirmation : undefined;
  }

  /** Returns whether tallies are left. */
  takeTurn(turn: Omit<Turn, 'markets' | 'send'>): Promise<boolean> {
    const { signer, home, trading } = this.#options;
    return takeVerifierTurn(signer, {
      markets: home.chain.markets,
      send: (parcel) => trading.send(parcel),
      ...turn,
    });
  }

  /** Raises or ends the warnings. Call it after the turns, also after one that failed. */
  warn(): void {
    const { signer, events, trading } = this.#options;
    const missing = trading.known?.isCountersigned ? signer.missing : undefined;
    const text =
      missing === 'own'
        ? "the chain leaves out this home's countersignatures, or leaves it off the roster: ask " +
          'your operator'
        : `${missing?.missing} of ${missing?.known} known neighbours have not signed this ` +
          'history for two days. Their homes may be off, have found a fault, or be shown ' +
          'another chain: ask them in person';
    events.condition('missingSignatures', missing !== undefined, text);
  }
}
