// Runs a home's turns as a verifier, and warns its owner about signatures and the roster
// (confirmation 6 to 9). The audit raises the alarm for what a turn finds.
import type { HomeChain } from '../../../client/src/agent/homeChain.js';
import { type Confirmation, nameNeighbour } from '../../../client/src/confirm/confirmation.js';
import type { Countersigner, Missing } from '../../../client/src/confirm/countersigner.js';
import { type Turn, takeVerifierTurn } from '../../../client/src/confirm/turn.js';
import type { WrongWeight } from '../../../client/src/confirm/weights.js';
import type { HomeEvents } from '../../../client/src/events.js';
import type { Notice } from '../../../client/src/notices/notices.js';
import type { Trading } from '../../../client/src/trading/trading.js';
import { printFixed } from '../../../core/src/decimal.js';
import type { AccountId } from '../../../core/src/ids.js';

export interface WarningOptions {
  readonly events: HomeEvents;
  readonly signer: Countersigner;
  readonly trading: Pick<Trading, 'known'>;
}

export interface ConfirmingOptions extends WarningOptions {
  readonly home: HomeChain;
  readonly notices: { add(notices: readonly Notice[]): void };
  readonly trading: Pick<Trading, 'known' | 'send'>;
}

function describeMissing(found: Missing): string {
  if (found === 'own')
    return (
      "the chain leaves out this home's countersignatures, or leaves it off the roster: ask your " +
      'operator'
    );
  const { missing, known } = found;
  return (
    `${missing.length} of ${known} known neighbours have not signed this history for two days: ` +
    `${missing.map(nameNeighbour).join(', ')}. Their homes may be off, have found a fault, or be ` +
    "shown another chain: ask them in person. If one has gone, say so on the home's page, under " +
    'Settings, Bills and history'
  );
}

const formatWeight = (ppm: number): string => `${printFixed(BigInt(ppm), 4)} %`;

function describeWeight({ subject, found, limit }: WrongWeight): string {
  const fault =
    subject === 'own'
      ? `this home the weight ${formatWeight(found)}, although its credit and record give at least`
      : `another household the weight ${formatWeight(found)}, although the rules allow at most`;
  return (
    `today's roster gives ${fault} ${formatWeight(limit)}. The operator may be choosing the ` +
    'verifiers, so their periods do not count as confirmed: ask your operator and your neighbours'
  );
}

const NO_WARNINGS = { missing: undefined, wrongWeight: undefined };

function updateWarnings({ signer, events, trading }: WarningOptions): void {
  const { missing, wrongWeight } = trading.known?.isCountersigned ? signer : NO_WARNINGS;
  events.condition('missingSignatures', missing !== undefined, missing && describeMissing(missing));
  const weightText = wrongWeight && describeWeight(wrongWeight);
  events.condition('wrongRoster', wrongWeight !== undefined, weightText);
}

/** Takes the owner's word that a missing neighbour has gone. Returns false if it is not missing. */
export function forgetNeighbour(options: WarningOptions, account: AccountId): boolean {
  const wasMissing = options.signer.forgetNeighbour(account);
  updateWarnings(options);
  return wasMissing;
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
  takeTurn(turn: Omit<Turn, 'markets' | 'send' | 'announce'>): Promise<boolean> {
    const { signer, home, trading, notices } = this.#options;
    const atMs = turn.block.header.time;
    return takeVerifierTurn(signer, {
      markets: home.chain.markets,
      send: (parcel) => trading.send(parcel),
      announce(left) {
        const values = { name: { unit: 'text', value: nameNeighbour(left) } } as const;
        notices.add([{ kind: 'neighbourLeft', atMs, subject: left.account, values }]);
      },
      ...turn,
    });
  }

  /** Raises or ends the warnings. Call it after the turns, also after one that failed. */
  warn(): void {
    updateWarnings(this.#options);
  }
}
