// What the agent of a home is handed: it has no disk, clock or network of its own. `busbar home`
// runs one on a real household, `busbar demo` many in one process.
import type { MarketConfig } from '../../../core/src/markets.js';
import type { KeyPair } from '../../../core/src/ids.js';
import type { Bid } from './bid.js';
import type { ChainFacts, OpenTie, OwnAccount } from './chain.js';
import type { AgentEvent } from './events.js';
import type { Forecast, Guess } from './forecast.js';
import type { Keep } from './keep.js';
import type { Meeting } from './meeting.js';
import type { Parcel } from './outbox.js';
import type { Counted, Past } from './past.js';
import type { Promises } from './promises.js';
import type { Strategy } from './strategy.js';
import type { Terms } from './terms.js';
import type { Wallet } from './wallet.js';
import type { PoolHistory } from './pool.js';

export interface HomeOptions {
  readonly chain: ChainFacts;
  /** The market that settles the home's meter. */
  readonly market: string;
  readonly wallet: Wallet;
  /** What outlives a kill: of this home alone. */
  readonly keep: Keep;
  readonly past: Past;
  /** Absent: the home does not follow its bills. */
  readonly pool?: PoolHistory | undefined;
  readonly forecast: Forecast;
  readonly strategy: Strategy;
  /** Asked before each bid, as they are then. */
  readonly terms: () => Terms;
  /** undefined: not known yet, so nothing is opened. */
  readonly account: () => OwnAccount | undefined;
  /** Hands a transaction in from `fromMs` on, again and again until it is final or too late. */
  readonly send: (parcel: Parcel) => void;
  readonly tell: (event: AgentEvent) => void;
  /** Whether an account is known to feed in green energy; absent: nobody is. */
  readonly isGreen?: (account: string) => boolean;
  /** Where contracts are agreed on by two; absent: the home has no way to the others. */
  readonly meeting?: Meeting;
  /** A sealed bid would probably be opened too late. */
  readonly isLate?: () => boolean;
  /** Whether a period lies after a simulation's end. Devices plan for it, but nothing is traded. */
  readonly isAfterEnd?: (startMs: number) => boolean;
  /** The household is moving out, or has done so: it places no new orders. */
  readonly isMovingOut?: () => boolean;
  /** The home cannot verify the chain, so it could not follow a bid up, and makes none. */
  readonly isBlind?: () => boolean;
  /** Its owner alone decides: nothing is promised that was not wished for. */
  readonly isByHand?: boolean;
  /** From 0 up to 1, by delivery; absent: drawn from its key. */
  readonly luck?: (startMs: number) => number;
  /**
   * Wh of its own use in a delivery that it would give up for a good price, where the market has
   * one internal price. The home then has to use less by what it sold beyond its bid.
   */
  readonly flexibleWh?: ((startMs: number) => bigint) | undefined;
  /** Absent: it plans no device. */
  readonly devices?: Devices | undefined;
  /** Absent: it offers nothing to other regions. */
  readonly ties?: HomeTies | undefined;
}

export interface HomeTies {
  /** Of the market that settles the home's meter. */
  listOpen(): readonly OpenTie[];
  /** A new random key, which signs one quote and is not kept. */
  createKeys(): KeyPair;
}

/** The devices as the agent has them (devices/steward.ts). */
export interface Devices {
  /** Before the agent bids: plans again where something has changed. */
  turn(sight: Sight, nowMs: number): void;
  /** What the meter would have counted without them: no forecast is to learn their plan. */
  house(past: readonly Counted[], periodMs: number): readonly Counted[];
  /** What the meter will count of a guess of the house. */
  atMeter(guess: Guess, startMs: number, periodMs: number): Guess;
  /** Wh that they would sell, or buy, beyond their plan if a period had that price. */
  findFlexibleWh(startMs: number, at: Pick<Bid, 'side' | 'price'>, house: Guess): bigint;
}

/** What the agent shows them. */
export interface Sight {
  readonly home: HomeOptions;
  readonly promises: Promises;
  /** That settles the meter, and all in which the home trades. */
  readonly market: MarketConfig;
  readonly markets: readonly MarketConfig[];
}
