// What a token sees of whom: the one rule, for answers and events alike (decision 0021). What a
// meter counts and the number on it are for its own home and for the operator; so are name, place
// and money of a home, but for tokens that name no account. What the market publishes is for all.
import { keyText } from '../../../core/src/bytes.js';
import type { LineKind } from '../../../core/src/receipt.js';
import { type AccountId, accountIn, printAccount } from '../../../core/src/ids.js';
import type { TxKind } from '../../../core/src/tx.js';
import type { Session } from '../server/access.js';
import { TABLES } from '../../../state/src/schema.js';
import type { AnyTable, Visibility } from '../../../state/src/table.js';

/** How close a thing is to the home it tells of. */
type Closeness = Exclude<Visibility, 'trading'>;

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
  withdrawTerms: 'public',
  leastNotice: 'public',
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
  forget: 'public',
  sharingTariff: 'public',
  sharingIndex: 'public',
  correctIndex: 'public',
  sharingPoints: 'public',
  sharingDay: 'public',
  sharingInvoices: 'public',
  sharingSources: 'public',
  sharingWithheld: 'public',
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
  markInvoiced: 'public',
  feeList: 'public',
  retention: 'public',
};

type Policy = Pick<AnyTable, 'visibility' | 'ownedBy' | 'isAbsencePublic'>;
const POLICIES = new Map<number, Policy>(TABLES.map((table) => [table.kind, table]));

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
  /** The households that were drawn for the tally with this key. */
  listVerifiers?(key: Uint8Array): readonly Uint8Array[];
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
    const policy = POLICIES.get(kind);
    // A path takes only the lowest byte of a kind, so an unknown kind can lead to a real leaf.
    if (policy === undefined || policy.visibility === 'operator') return false;
    const { visibility, ownedBy, isAbsencePublic } = policy;
    if (visibility === 'public' || (value === null && isAbsencePublic)) return true;
    if (visibility === 'trading' && this.trader(undefined)) return true;
    if (visibility === 'home' && !this.#isOfHome) return true;
    const trade = ownedBy === 'trade' ? this.#meters.tradeAt?.(key) : undefined;
    const verifiers = ownedBy === 'tally' ? (this.#meters.listVerifiers?.(key) ?? []) : undefined;
    const parts = (verifiers ?? (ownedBy === 'key' ? [key] : [key, value, trade])).filter(
      (part) => part instanceof Uint8Array,
    );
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
