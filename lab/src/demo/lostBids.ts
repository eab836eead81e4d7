// Finds the bids that the homes of a demo wanted to make but that never reached the market, and
// judges them: a run that lost bids or bonds shows the machine's speed, not the market's result.
import { sumOf } from '../../../core/src/amount.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';
import type { AgentEvent } from '../../../client/src/agent/events.js';
import type { Kind, OutboxOptions, Parcel } from '../../../client/src/agent/outbox.js';
import type { Writing } from '../../../client/src/agent/sentences.js';
import { createMoneyFormat, describePeriods } from './show.js';
import { formatCount } from '../../../core/src/plural.js';

/** A bid with several causes, such as a late reveal in a void period, counts under the first. */
const CAUSES = {
  void: 'in void periods',
  refused: 'refused',
  unrevealed: 'not revealed in time',
  expired: 'sent too late',
  unconfirmed: 'agreed but not confirmed in time',
  skipped: 'held back because the network was slow',
  missed: 'not made before bidding closed',
} as const;

type Cause = keyof typeof CAUSES;
const RANKED = Object.keys(CAUSES) as readonly Cause[];

export interface LostBid {
  readonly home: string;
  /** The start of the delivery period, chain ms. */
  readonly startMs: number;
  readonly cause: Cause;
  /** The kind of the transaction that was refused or expired. */
  readonly kind?: Kind;
  /** The chain's code, if it refused the bid. */
  readonly code?: string | undefined;
}

/** The transactions that a bid needs on its way to a contract. */
const BID_KINDS: ReadonlySet<Kind> = new Set<Kind>([
  'seal',
  'reveal',
  'order',
  'adjust',
  'flex',
  'choose',
  'sign',
  'list',
  'confirmListing',
  'tieOffer',
]);

/** What the homes and their outbox report of bids during a run. */
export class BidRecord {
  /** Transactions that no final block has shown yet, by id. */
  readonly #open = new Map<string, Omit<LostBid, 'cause'> & { readonly cause?: Cause }>();
  readonly #skipped: LostBid[] = [];
  /** Bids that ended without a trade. Only where homes agree in pairs is that a loss. */
  readonly untraded: LostBid[] = [];
  /** The homes that bid, by the start of each period on which any home decided. */
  readonly #bidders = new Map<number, string[]>();
  /** The options by which an outbox reports the transactions that it gives up. */
  readonly outboxHooks: Pick<OutboxOptions, 'onRefused' | 'onExpired'> = {
    onRefused: (parcel, code) => this.#drop(parcel, 'refused', code),
    onExpired: (parcel) => this.#drop(parcel, 'expired'),
  };

  onEvent(event: AgentEvent, home: string): void {
    const { startMs } = event;
    if (event.what === 'untraded') this.untraded.push({ home, startMs, cause: 'unconfirmed' });
    if (event.what !== 'bid' && event.what !== 'quiet') return;
    const bidders = this.#bidders.get(startMs) ?? [];
    this.#bidders.set(startMs, bidders);
    if (event.what === 'bid') bidders.push(home);
    else if (event.why === 'late') this.#skipped.push({ home, startMs, cause: 'skipped' });
  }

  /** Follows a transaction if it is part of a bid, and returns it. */
  track(parcel: Parcel, home: string): Parcel {
    const { id, kind, about } = parcel;
    if (about !== undefined && BID_KINDS.has(kind))
      this.#open.set(id, { home, startMs: about.startMs });
    return parcel;
  }

  #drop({ id, kind }: Parcel, cause: Cause, code?: string): void {
    const sent = this.#open.get(id);
    if (sent !== undefined)
      this.#open.set(id, { home: sent.home, startMs: sent.startMs, cause, kind, code });
  }

  /** A block that is seen late may hold a transaction that the outbox has already given up. */
  onFinal(ids: readonly string[]): void {
    for (const id of ids) this.#open.delete(id);
  }

  /** Returns undefined if no home decided whether to bid for the period. */
  findBidders(startMs: number): readonly string[] | undefined {
    return this.#bidders.get(startMs);
  }

  listLost(): readonly LostBid[] {
    const dropped = [...this.#open.values()].filter((one): one is LostBid => 'cause' in one);
    return [...dropped, ...this.#skipped];
  }

  /** Frees the memory of a community that never ends. */
  clear(): void {
    this.#open.clear();
    this.#bidders.clear();
    this.#skipped.length = 0;
    this.untraded.length = 0;
  }
}

export interface PeriodOutcome {
  readonly startMs: number;
  readonly isVoid: boolean;
  /** The number of homes that took part, also in an earlier run on the same network. */
  readonly bids: number;
  /** The homes whose sealed bids the chain did not see revealed. */
  readonly unrevealed: readonly string[];
}

/** Returns at most one loss for each home and period, in the order of the periods. */
export function findLostBids(
  record: BidRecord,
  periods: readonly PeriodOutcome[],
  { homes, mechanism }: { readonly homes: readonly string[]; readonly mechanism: string },
): readonly LostBid[] {
  if (hasTrait(mechanism, 'sharesByMeter')) return [];
  const dropped = record.listLost();
  // A refused listing leaves both partners without their contract, and is counted as refused.
  const isExplained = ({ startMs }: LostBid): boolean =>
    dropped.some((one) => one.startMs === startMs && one.cause === 'refused');
  const agreed = hasTrait(mechanism, 'negotiatesContracts') ? record.untraded : [];
  const recorded = [...dropped, ...agreed.filter((one) => !isExplained(one))];
  return periods.flatMap(({ startMs, isVoid, bids, unrevealed }) => {
    const blame = (names: readonly string[], cause: Cause): readonly LostBid[] =>
      names.map((home) => ({ home, startMs, cause }));
    const bidders = record.findBidders(startMs);
    const all = [
      ...blame(isVoid ? (bidders ?? homes) : [], 'void'),
      ...blame(unrevealed, 'unrevealed'),
      ...blame(bidders === undefined && bids === 0 ? homes : [], 'missed'),
      ...recorded.filter((one) => one.startMs === startMs),
    ];
    const rank = ({ cause }: LostBid): number => RANKED.indexOf(cause);
    // Of two entries with one key, a map keeps the later one.
    return [
      ...new Map(all.sort((a, b) => rank(b) - rank(a)).map((one) => [one.home, one])).values(),
    ];
  });
}

/** The codes by which a market bars a home whose meter too often differed from its bids. */
const BARRED: readonly (string | undefined)[] = ['SUSPENDED', 'SUSPECT'];
/** The codes for a home whose defaults have used up its money. */
const UNFUNDED: readonly (string | undefined)[] = ['ARREARS', 'INSUFFICIENT_FUNDS'];

const NOTHING_LOST = 'no bid or bond was lost';

interface Losses {
  readonly lostBids: readonly LostBid[];
  readonly homes: readonly { readonly name: string; readonly forfeited: bigint }[];
}

interface Terms extends Writing {
  /** The number of homes, from the first on, that were asked to default. */
  readonly unreliable?: number | undefined;
  /** 0 if the homes know their future exactly. */
  readonly forecastError: number | undefined;
}

/**
 * A market that bars a home for wrong forecasts follows its rules, at any speed. `--unreliable`
 * asks for such refusals, but its homes bid as punctually as the others. `--reversed-meter` asks
 * for none, because that home forecasts what its meter shows.
 */
function isSanction(
  { home, kind, code }: LostBid,
  defaulters: readonly string[],
  terms: Terms,
): boolean {
  if (defaulters.includes(home)) return BARRED.includes(code) || UNFUNDED.includes(code);
  // A seller's listing is also refused if its buyer is barred.
  const hasDefaulter = kind === 'list' && defaulters.length > 0;
  return BARRED.includes(code) && (terms.forecastError !== 0 || hasDefaulter);
}

export function checkNothingLost({ lostBids, homes }: Losses, terms: Terms) {
  const { unreliable = 0 } = terms;
  const defaulters = homes.slice(0, unreliable).map(({ name }) => name);
  const barred = lostBids.filter((one) => isSanction(one, defaulters, terms));
  const lost = lostBids.filter((one) => !isSanction(one, defaulters, terms));
  // An unreliable home that is barred between sealing and revealing forfeits that bond.
  const isExcused = (name: string): boolean =>
    defaulters.includes(name) &&
    barred.some(({ home, kind }) => home === name && kind === 'reveal');
  const forfeited = sumOf(homes.flatMap((home) => (isExcused(home.name) ? [] : [home.forfeited])));
  if (lost.length === 0 && forfeited === 0n) {
    const bidCount = formatCount(barred.length, 'bid');
    const refused = `; the market refused ${bidCount} of homes that it barred`;
    return { name: NOTHING_LOST, ok: true, detail: `none${barred.length > 0 ? refused : ''}` };
  }
  const found = [
    ...(lost.length > 0 ? [describeLost(lost)] : []),
    ...(forfeited > 0n
      ? [`bonds of ${createMoneyFormat(terms).amount(forfeited)} were forfeited`]
      : []),
  ];
  const isLate = lost.length === 0 || lost.some(({ cause }) => cause !== 'refused');
  const advice = isLate ? '. If you set --rate, leave it out or lower it' : '';
  return { name: NOTHING_LOST, ok: false, detail: `${found.join('; ')}${advice}` };
}

function describeLost(lost: readonly LostBid[]): string {
  const causes = RANKED.flatMap((cause) => {
    const found = lost.filter((one) => one.cause === cause);
    const codes = [...new Set(found.flatMap(({ code }) => code ?? []))].join(', ');
    return found.length === 0 ? [] : [`${found.length} ${CAUSES[cause]}${codes && ` (${codes})`}`];
  });
  const periods = describePeriods([...new Set(lost.map(({ startMs }) => startMs))]);
  return `${formatCount(lost.length, 'bid')} lost in ${periods}: ${causes.join(', ')}`;
}
