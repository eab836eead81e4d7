// What one seed consists of: chains, regions, households and the ends of ties, with the simulator's
// own record of each. The checks compare the chains with these records.
import type { Hash } from '../../../../core/src/hash.js';
import type { AccountId, PublicKey } from '../../../../core/src/ids.js';
import type { Mechanism } from '../../../../core/src/markets.js';
import type { TieContract, TieEnd, TieQuote, TieSide } from '../../../../core/src/ties.js';
import type { BodyOf, Tx, TxKind } from '../../../../core/src/tx.js';
import type { Prng } from '../../../../lab/src/discreteEvents/prng.js';
import { TIE_CLIENTS, type TieClient } from '../../../../state/src/ties/tables.js';
import type { Coverage } from '../coverage.js';
import type { Plain, Sealed, SimChain } from './chain.js';

/** Long periods let a few blocks outlast `correctionDays`. */
export const PERIOD_HOURS = 6n;
export const PERIOD_MS = PERIOD_HOURS * 3_600_000n;
/** The default of `trustingPeriodMs`. */
export const TRUSTING_PERIOD_MS = 400n * 24n * 3_600_000n;
export const CONNECTION_WH = 1000n * PERIOD_HOURS;
export const START_MONEY = 100_000_000n;
/** Neighbours trade at one price, so that their bills are known without a model of each market. */
export const LOCAL_PRICE = 150n;
export const UNITS = { currency: 'EUR', priceDecimals: 3, periodMs: PERIOD_MS };

export interface Message {
  readonly key: PublicKey;
  readonly kind: TxKind;
  readonly body: object;
  /** The validators approve it in the same block. */
  readonly isProposal?: boolean;
  /** The name of a forgery that the chain must refuse whatever its state. */
  readonly forgery?: string;
}

export const createMessage = <K extends TxKind>(
  key: PublicKey,
  kind: K,
  body: Plain<BodyOf<K>>,
): Message => ({ key, kind, body: body as object });

export interface Site {
  readonly name: string;
  readonly chain: SimChain;
  readonly relay: PublicKey;
  /** A full node that can become a validator. */
  readonly spare: PublicKey;
  readonly regions: Region[];
  /** For the next block. */
  inbox: Message[];
  /** The chain makes no block before this tick. */
  haltedUntil: number;
  /** A header of a second history that its validators have signed. */
  fork: Sealed | undefined;
}

export interface Region {
  readonly site: Site;
  readonly at: TieEnd;
  readonly mechanism: Mechanism;
  readonly retail: bigint;
  readonly feedIn: bigint;
  readonly homes: Home[];
  readonly ends: End[];
}

/** The newest settlement event of a period. */
export interface Bill {
  readonly side: TieSide | undefined;
  readonly tradedWh: bigint;
  readonly importWh: bigint;
  readonly exportWh: bigint;
}

export interface Home {
  readonly region: Region;
  readonly key: PublicKey;
  readonly meterKey: PublicKey;
  readonly account: AccountId;
  readonly bills: Map<bigint, Bill>;
  readonly deals: Deal[];
  importWh: bigint;
  exportWh: bigint;
  startMoney: bigint;
  hasOrdered: boolean;
  isSuspended: boolean;
  /** `tie` events that are due and have not been seen. */
  eventsDue: number;
}

export interface Offer {
  readonly home: Home;
  readonly period: bigint;
  readonly side: TieSide;
  readonly quote: TieQuote;
  readonly signature: Uint8Array;
  readonly fee: bigint;
  isReplaced: boolean;
}

export interface Terms {
  readonly exportW: bigint;
  readonly importW: bigint;
  readonly fee: bigint;
  readonly limit: bigint;
}

export interface End {
  readonly tie: string;
  readonly region: Region;
  readonly account: AccountId;
  peer: End;
  /** undefined until the validators have opened the end. */
  terms: Terms | undefined;
  highestLimit: bigint;
  readonly offers: Offer[];
  /** The contracts in which this end buys. */
  readonly purchases: Deal[];
  balance: bigint;
  /** A bank payment from the other centre that this one has not yet issued. */
  incoming: bigint;
  isClosed: boolean;
  isPaused: boolean;
  isFrozen: boolean;
  /** The other chain has shown this end a header of unknown rules. */
  sawNewerRules: boolean;
  /** The header that the next block must freeze the end with has been sent. */
  mustFreeze: boolean;
}

export interface Deal {
  readonly id: Hash;
  readonly contract: TieContract;
  readonly amount: bigint;
  readonly fee: bigint;
  readonly deadlineMs: bigint;
  /** undefined: the lock exists only in a second history. */
  readonly buyer: Home | undefined;
  seller: Home | undefined;
  lock: 'open' | 'committed' | 'refunded' | 'writtenOff' | 'invented';
  sale: 'none' | 'accepted' | 'receipted';
  /** One end acted on a proof from a second history. */
  isLie: boolean;
}

export interface Scene {
  readonly random: Prng;
  readonly coverage: Coverage;
  readonly sites: readonly Site[];
  readonly ends: readonly End[];
  readonly trace: ((line: string) => void) | undefined;
  tick: number;
  nowMs: bigint;
  /** Told of each transaction that a block holds. */
  onAccepted: (end: End, tx: Tx) => void;
}

/** A rule of docs/spec/ties.md does not hold. */
export class Violation extends Error {}

export function check(holds: boolean, rule: string): asserts holds {
  if (!holds) throw new Violation(rule);
}

export function checkEqual(actual: bigint | number, expected: bigint | number, rule: string): void {
  if (actual !== expected) throw new Violation(`${rule}: ${actual}, expected ${expected}`);
}

export const sumOver = <T>(items: readonly T[], count: (item: T) => bigint): bigint =>
  items.reduce((sum, item) => sum + count(item), 0n);

export const drawAmount = ({ random }: Pick<Scene, 'random'>, from: number, to: number): bigint =>
  BigInt(random.between(from, to));

export const isLocal = (end: End): boolean => end.region.site === end.peer.region.site;

export const listEnds = (site: Site): End[] => site.regions.flatMap(({ ends }) => ends);

export const listHomes = (site: Site): Home[] => site.regions.flatMap(({ homes }) => homes);

export const readClient = (end: End): TieClient | undefined =>
  end.region.site.chain.world.get(TIE_CLIENTS, end.account);

export const nameEnd = (end: End) => ({ market: end.region.at.market, tie: end.tie });
