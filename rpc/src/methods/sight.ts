// What a token sees of whom: the one rule, for answers and events alike (decision 0021). What a
// meter counts and the number on it are for its own home and for the operator; so are name, place
// and money of a home, but for tokens that name no account. What the market publishes is for all.
import { keyText } from '../../../core/src/bytes.js';
import type { LineKind } from '../../../core/src/receipt.js';
import { type AccountId, accountIn, printAccount } from '../../../core/src/ids.js';
import type { TxKind } from '../../../core/src/tx.js';
import type { Session } from '../server/access.js';

/** How close a thing is to the home it tells of. */
type Closeness = 'public' | 'home' | 'meter' | 'operator';

/** Lines of receipts carry balances: none is public. */
const LINES: Readonly<Record<LineKind, Closeness>> = {
  trade: 'home',
  reading: 'meter',
  refusedReading: 'meter',
  settlement: 'meter',
  refused: 'home',
  certificate: 'home',
  entry: 'home',
  deal: 'home',
  standing: 'home',
  label: 'meter',
  grant: 'home',
  total: 'meter',
  tieTotal: 'meter',
  shared: 'meter',
  sharedTotal: 'meter',
  gapCorrection: 'meter',
  tie: 'home',
};

const BODIES: Readonly<Record<TxKind, Closeness>> = {
  admit: 'home',
  suspend: 'public',
  readmit: 'public',
  enrol: 'home',
  bindMeter: 'meter',
  bindHashedMeter: 'meter',
  issue: 'home',
  redeem: 'home',
  transfer: 'home',
  sealBid: 'public',
  revealBid: 'public',
  order: 'public',
  reduce: 'public',
  adjust: 'public',
  cancel: 'public',
  marketOrder: 'home',
  mandate: 'meter',
  orderFor: 'home',
  sealFor: 'home',
  revealFor: 'home',
  reading: 'meter',
  // The signer's household must not see its neighbours' registers; each sees its own lines.
  readings: 'operator',
  appointGateway: 'meter',
  correct: 'meter',
  activate: 'public',
  forecast: 'meter',
  flex: 'public',
  auction: 'public',
  choose: 'public',
  sign: 'public',
  confirm: 'public',
  dispute: 'public',
  resolve: 'public',
  rate: 'public',
  gridData: 'public',
  curtail: 'public',
  offer: 'public',
  list: 'public',
  listWithSource: 'public',
  ballot: 'public',
  confirmListing: 'public',
  offerRight: 'public',
  takeRight: 'public',
  offerPoints: 'public',
  takePoints: 'public',
  releasePoints: 'public',
  transferCertificate: 'public',
  retireCertificate: 'public',
  // Who would not buy, or wants green energy, says how it lives.
  limits: 'meter',
  unbindMeter: 'meter',
  nickname: 'public',
  source: 'public',
  greenPreference: 'home',
  approve: 'public',
  withdrawProposal: 'public',
  upgrade: 'public',
  join: 'public',
  leave: 'public',
  newKey: 'public',
  promote: 'public',
  replace: 'public',
  handOver: 'public',
  appoint: 'public',
  feeder: 'public',
  layout: 'public',
  reinstate: 'public',
  election: 'public',
  evidence: 'public',
  reclaim: 'public',
  beaconKey: 'public',
  terms: 'public',
  closeMarket: 'public',
  retry: 'public',
  unwind: 'public',
  verify: 'public',
  volunteer: 'home',
  attest: 'home',
  countersign: 'public',
  review: 'public',
  countersigning: 'public',
  lendCredit: 'public',
  describeMeter: 'meter',
  replaceMeter: 'meter',
  // What a centre does to the key of a home, all may see.
  replaceKey: 'public',
  keepKey: 'public',
  sharingTariff: 'public',
  sharingIndex: 'public',
  correctIndex: 'public',
  sharingPoints: 'public',
  sharingDay: 'public',
  sharingInvoices: 'public',
  sharingSources: 'public',
  sharingRun: 'public',
  tie: 'public',
  closeTie: 'public',
  writeOffTie: 'public',
  tieHeader: 'public',
  // Its body links a one-time key to the sender.
  tieOffer: 'meter',
  tieLock: 'public',
  tieAccept: 'public',
  tieCommit: 'public',
  tieRefund: 'public',
  tieReceipt: 'public',
  sealDocuments: 'public',
  signAudit: 'public',
};

/**
 * Leaves of the state by their kinds, whose numbers keep their meaning (docs/reference/state.md).
 * What is not named here is as close as a meter.
 */
const PUBLIC_LEAVES: ReadonlySet<number> = new Set([
  // Names that homes chose for their neighbours.
  ...[30, 31],
  // Keys that are announced.
  33,
  // Energy sources, of households and of listings.
  155,
  230,
  // The chain, its rules and its markets; keys, credit.
  ...[3, 4, 5, 6, 7, 8, 15, 20, 22, 23, 26, 85, 97, 98, 99, 100, 101, 102],
  // What markets publish: trades, open books, references, boards, prices, standings, feeder.
  ...[17, 24, 25, 43, 44, 45, 46, 47, 48],
  // Published offers, listings, rights; who verifies; certificates; grants; offers of points.
  ...[50, 51, 54, 55, 75, 78, 80, 82, 83, 84],
  // Former centres, and those for which others stand in; who signed twice, who had a vote.
  ...[107, 108, 109, 110, 111],
  // Heralds and their keys; terms of markets; who verifies deliveries.
  ...[105, 106, 112, 113],
  // Line losses of contracts, whose ids name nobody.
  231,
  // Numbers of bidding rounds.
  ...[165, 166],
  // The result of the election.
  170,
  // Until when households vote on deliveries.
  142,
  // Checkpoints, rosters, countersignatures, tallies without their items; lent credit.
  ...[143, 144, 145, 146, 147, 153, 154],
  // Parked and unwound periods.
  ...[120, 121],
  // The books of `sharing` markets.
  ...[130, 131, 132, 133, 134, 135, 136, 137, 138, 139],
  // Ties, their light clients, contracts and flows, which name no household.
  ...[190, 191, 192, 193, 198],
  // Seals of documents, and signed audits.
  ...[235, 236, 237],
]);
/** Accounts, balances, orders, positions, arrears, deliveries, contracts. */
const HOME_LEAVES: ReadonlySet<number> = new Set([
  ...[1, 2, 16, 18, 21, 27, 40, 41, 42, 49, 52, 53, 60, 61, 62, 63, 77, 81, 114],
  // Whether a household verifies. Its duties (141) tell of other meters, and are its own alone.
  140,
  // Green preferences.
  156,
]);

/** Public only while no market is anonymous: trades, books, standings, offers, listings, rights. */
const TRADING_LEAVES: ReadonlySet<number> = new Set([17, 24, 45, 50, 51, 54, 82]);
/** Those of them whose keys name nobody. A party proves its contract by the absence of others. */
const NAMELESS_TRADING: ReadonlySet<number> = new Set([17, 51, 54]);

/** Deliveries, disputes, what a contract is beside a trade: they have its key, and name nobody. */
const OF_TRADES: ReadonlySet<number> = new Set([27, 52, 114]);
/** By ids that name nobody: that there is none tells nothing of a home. */
const NAMELESS: ReadonlySet<number> = new Set([42]);

/** Batches of a divided step, and what a tally is made of: each tells of many other homes. */
const OPERATOR_LEAVES: ReadonlySet<number> = new Set([240, 241, 242, 148, 149]);

const closenessOf = (leaf: number): Closeness =>
  PUBLIC_LEAVES.has(leaf) ? 'public' : HOME_LEAVES.has(leaf) ? 'home' : 'meter';

export interface Leaf {
  readonly kind: number;
  readonly key: Uint8Array;
  readonly value: Uint8Array | null;
}

const holds = (bytes: Uint8Array, part: Uint8Array): boolean =>
  keyText(bytes).includes(keyText(part));

export interface Meters {
  /** The account of the meter that a participant has now. */
  meterOf(participant: Uint8Array): Uint8Array | undefined;
  /** The leaf of a trade, in which its parties stand. */
  tradeAt?(key: Uint8Array): Uint8Array | undefined;
  /** Whether the market is anonymous; without a market, whether any is. */
  isAnonymous?(market: string | undefined): boolean;
  /** The DSO signs and curtails contracts, and the regulator judges them. */
  overseesTrade?(account: AccountId): boolean;
}

/** Of a token without the scope `operate` or `oversee`. */
export class Sight {
  /** Accounts of the token and their meters, as bytes and as they are printed. */
  readonly #ids: readonly Uint8Array[];
  readonly #names: ReadonlySet<string>;
  /** A token that names no account belongs to no home: a program of the operator. */
  readonly #isOfHome: boolean;
  readonly #meters: Meters;

  constructor(accounts: ReadonlySet<string>, meters: Meters) {
    this.#isOfHome = accounts.size > 0;
    this.#meters = meters;
    this.#ids = [...accounts].flatMap((text) => {
      const id = accountIn(text);
      const meter = id && meters.meterOf(id);
      return [id, meter].filter((one) => one !== undefined);
    });
    this.#names = new Set(this.#ids.map((id) => printAccount(id as AccountId)));
  }

  /** What the meter of an account counts, and the number on it. */
  meter(account: string): boolean {
    return this.#names.has(account);
  }

  /** Name, place and money of an account, and what came of its contracts. */
  home(account: string): boolean {
    return !this.#isOfHome || this.meter(account);
  }

  /** Who is behind an order or trade of these accounts; `market` undefined: in any market. */
  trader(market: string | undefined, ...accounts: readonly string[]): boolean {
    if (!this.#isOfHome || this.#meters.isAnonymous?.(market) !== true) return true;
    if (accounts.some((one) => this.meter(one))) return true;
    return this.#ids.some((id) => this.#meters.overseesTrade?.(id as AccountId) === true);
  }

  /** Who sent a transaction. An offer's one-time key is public from the block that has it. */
  sender(kind: string, account: string): boolean {
    return kind !== 'tieOffer' || this.home(account);
  }

  /** A line of a receipt. */
  line(kind: string, account: string): boolean {
    return this.#sees(LINES[kind as LineKind], [account]);
  }

  /** The body of a transaction that concerns these accounts. */
  body(kind: string, accounts: readonly string[]): boolean {
    return kind === 'system' || this.#sees(BODIES[kind as TxKind], accounts);
  }

  /** A leaf of the state; its own ones name it in key or value. */
  leaf({ kind, key, value }: Leaf): boolean {
    if (OPERATOR_LEAVES.has(kind)) return false;
    const isWithheld = TRADING_LEAVES.has(kind) && !this.trader(undefined);
    if (isWithheld && value === null && NAMELESS_TRADING.has(kind)) return true;
    const closeness = isWithheld ? 'home' : closenessOf(kind);
    if (closeness === 'public' || (closeness === 'home' && !this.#isOfHome)) return true;
    if (value === null && NAMELESS.has(kind)) return true;
    const trade = OF_TRADES.has(kind) ? this.#meters.tradeAt?.(key) : undefined;
    const parts = [key, value, trade].filter((part) => part instanceof Uint8Array);
    return this.#ids.some((id) => parts.some((part) => holds(part, id)));
  }

  #sees(closeness: Closeness | undefined, accounts: readonly string[]): boolean {
    if (closeness === 'public') return true;
    if (closeness === 'operator') return false;
    return accounts.some((one) => (closeness === 'home' ? this.home(one) : this.meter(one)));
  }
}

/** undefined: it sees everything. */
export const sightOf = (
  { scopes, accounts }: Pick<Session, 'scopes' | 'accounts'>,
  meters: Meters,
): Sight | undefined =>
  scopes.has('operate') || scopes.has('oversee') ? undefined : new Sight(accounts, meters);
