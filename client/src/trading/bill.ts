// What each settled period came to for the home, and what it would have been with the grid alone.
// The lines are proven; sums of days are made here.
import type { Leaves } from '../../../rpc/src/methods/read.js';
import { computeGridOnly, extractGridTerms } from '../../../core/src/gridOnly.js';
import { largest, type PeriodIndex } from '../../../core/src/amount.js';
import { ProtocolError } from '../../../core/src/errors.js';
import type { AccountId } from '../../../core/src/ids.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import { hasTrait } from '../../../core/src/mechanismTraits.js';
import { supports } from '../../../core/src/rules.js';
import { DAY_MS } from '../../../core/src/time.js';
import { netOf } from '../../../core/src/totals.js';
import { sumTraded } from '../../../core/src/traded.js';
import { ACCOUNTS, OLD_SETTLEMENTS, POSITIONS, SETTLEMENTS } from '../../../state/src/schema.js';
import { PARKED } from '../../../state/src/parking/tables.js';
import { TIE_POSITIONS } from '../../../state/src/ties/tables.js';
import { computeTieAmounts } from '../../../state/src/totals/ties.js';
import { addTiePosition, billOf } from '../../../state/src/totals/totals.js';
import { findForfeited } from '../../../state/src/markets/bonds.js';
import type { AgentEvent } from '../agent/events.js';
import type { Keep } from '../agent/keep.js';
import { extractPoolResult, type PoolResult } from '../agent/pool.js';
import { type Charges, sumCharges } from '../my/loss.js';

/** Money in base units, income positive; energies in Wh. */
export interface Billed extends Charges {
  readonly startMs: number;
  readonly money: bigint;
  readonly gridOnly: bigint;
  readonly soldWh: bigint;
  readonly boughtWh: bigint;
  /** What the period was settled with; absent: written down by an earlier release. */
  readonly importWh?: bigint;
  readonly exportWh?: bigint;
  /** A substitute counted: a reading that comes late corrects it. */
  readonly isGuess?: boolean;
  /** A purchase over a tie waits for its proof, which will correct the period. */
  readonly isUndecided?: boolean;
  /** Of a period that was corrected: by how much `money` is better than at first. */
  readonly cameBack?: bigint;
  /** Of a bill that was just read from the chain; `PoolHistory` stores it. */
  readonly pooled?: PoolResult;
}

const NAME = 'bill/';
const HELD = 'parked/';
export const KEPT_BILL_DAYS = 40;
const KEPT_MS = KEPT_BILL_DAYS * DAY_MS;
/** A period that nobody settled by then had no reading and no order. */
export const PATIENCE_MS = DAY_MS;

/** undefined: it is not settled, or nothing was at stake. */
export function billedIn(
  { read, chain }: Pick<Leaves, 'read' | 'chain'>,
  market: MarketConfig,
  { period, account }: { readonly period: bigint; readonly account: AccountId },
): Billed | undefined {
  const key = { market: market.id, period: period as PeriodIndex, account };
  const line = read(SETTLEMENTS, key);
  const position = read(POSITIONS, key);
  const mayHaveTies =
    supports(chain.version, 'tieOffer') && !hasTrait(market.mechanism, 'sharesByMeter');
  const tied = mayHaveTies ? read(TIE_POSITIONS, key) : undefined;
  if (line === undefined) return undefined;
  const moneyOf = (of: typeof line): bigint =>
    netOf(addTiePosition(billOf(market, of, position), tied));
  const [traded, overTies] = [sumTraded(line), computeTieAmounts(tied)];
  const pooled = extractPoolResult(market, line);
  const isCorrected = line.quality === 'corrected';
  const first = isCorrected ? read(OLD_SETTLEMENTS, { ...key, version: 1n }) : undefined;
  const bond = findForfeited(market, read(ACCOUNTS, account), position);
  return {
    startMs: Number(period * market.periodMs),
    money: moneyOf(line) - bond,
    gridOnly: computeGridOnly(extractGridTerms(market), line).income,
    soldWh: traded.soldWh + overTies.soldWh,
    boughtWh: traded.boughtWh + overTies.boughtWh,
    importWh: line.importWh,
    exportWh: line.exportWh,
    ...sumCharges([{ forfeited: bond, penalties: line.penalty + largest(0n, -line.reward) }]),
    isGuess: line.quality === 'substitute',
    ...((tied?.pendingWh ?? 0n) > 0n && { isUndecided: true }),
    ...(pooled && { pooled }),
    ...(isCorrected && { cameBack: moneyOf(line) - moneyOf(first ?? line) }),
  };
}

/** Returns those of `periods` that are parked: their lines may be missing or half written. */
export function findParked(
  { read, chain }: Pick<Leaves, 'read' | 'chain'>,
  market: string,
  periods: readonly bigint[],
): readonly bigint[] {
  if (!supports(chain.version, 'parksSteps')) return [];
  return periods.filter((one) => read(PARKED, { market, period: one as PeriodIndex }));
}

/** Where nobody bids, the bill alone tells what came of a period. Takes that period's terms. */
export function sharedIn(
  { id, params }: MarketConfig,
  { startMs, money, gridOnly, soldWh, boughtWh }: Billed,
  atMs: number,
): AgentEvent {
  return {
    ...{ what: 'shared', atMs, startMs, market: id },
    side: soldWh > 0n ? 'sell' : 'buy',
    energyWh: soldWh > 0n ? soldWh : boughtWh,
    ...(soldWh > 0n && boughtWh > 0n && { boughtWh }),
    price: params.price,
    gain: money - gridOnly,
  };
}

/** Returns the newest period whose deadline for readings has passed. */
export const findNewestDue = ({ periodMs, params }: MarketConfig, nowMs: number): bigint =>
  (BigInt(Math.floor(nowMs)) - params.readingDeadlineMs) / periodMs - 1n;

/** Returns the chain ms of the next deadline for readings. */
export const findNextSettlementMs = (market: MarketConfig, nowMs: number): number =>
  Number((findNewestDue(market, nowMs) + 2n) * market.periodMs + market.params.readingDeadlineMs);

/** Returns the chain ms from which the home's present meter is billed. */
export const findBilledFromMs = (market: MarketConfig | undefined, meter: Since['meter']): number =>
  Number((meter?.fromPeriod ?? 0n) * (market?.periodMs ?? 0n));

const UNDECIDED = 2n;

export const mayChange = (billed: Billed | undefined): boolean =>
  billed === undefined || (billed.isGuess ?? true) || billed.isUndecided === true;

/** Numbers in this order, with an empty text for an absent one; a later release may add some. */
const write = ({ importWh, exportWh, isGuess, isUndecided, cameBack, ...of }: Billed) =>
  [
    ...[of.money, of.gridOnly, of.soldWh, of.boughtWh],
    ...(importWh === undefined
      ? []
      : [importWh, exportWh ?? 0n, isGuess ? 1n : isUndecided ? UNDECIDED : 0n]),
    cameBack,
    of.forfeited,
    of.penalties,
  ]
    .join(' ')
    .trimEnd();

function read(startMs: number, text: string): Billed {
  const [money = 0n, gridOnly = 0n, soldWh = 0n, boughtWh = 0n, ...later] = text
    .split(' ')
    .map((part) => (part === '' ? undefined : BigInt(part)));
  const [importWh, exportWh, guess, cameBack, forfeited, penalties] = later;
  const sums = { startMs, money, gridOnly, soldWh, boughtWh };
  if (importWh === undefined || exportWh === undefined) return sums;
  return {
    ...sums,
    importWh,
    exportWh,
    isGuess: guess === 1n,
    ...(guess === UNDECIDED && { isUndecided: true }),
    ...(cameBack !== undefined && { cameBack }),
    ...sumCharges([{ forfeited, penalties }]),
  };
}

interface Booked {
  readonly period: bigint;
}

/** Where the home's bills begin. */
interface Since {
  /** Start of the chain's clock, chain ms. */
  readonly startMs: number;
  readonly meter: { readonly endMs: bigint; readonly fromPeriod: bigint } | null | undefined;
}

export class Bill {
  readonly #keep: Keep;
  readonly #billed = new Map<number, Billed>();
  /** Periods that ended and are not settled for good, and the poll that last asked for each. */
  readonly #awaited = new Map<bigint, number>();
  /** Starts of older periods with a substitute, and how often they were asked for again. */
  readonly #askedAgain = new Map<number, number>();
  /** Periods that were parked when they were last asked for; they are awaited without a limit. */
  readonly #parked = new Set<bigint>();
  /** Periods that the chain has booked since their bills were last fetched. */
  readonly #booked = new Set<Booked>();
  #newest: bigint | undefined;
  #polls = 0;

  constructor(keep: Keep) {
    this.#keep = keep;
    for (const [name, value] of keep.entries()) {
      if (name.startsWith(HELD)) this.#parked.add(BigInt(name.slice(HELD.length)));
      if (!name.startsWith(NAME)) continue;
      const startMs = Number(name.slice(NAME.length));
      this.#billed.set(startMs, read(startMs, value));
    }
  }

  /**
   * Takes a period that the account's journal names, with the version of its settlement. This finds
   * what polling has given up or never expects: very late settlements, and corrections.
   */
  noteBooked({ periodMs }: MarketConfig, period: bigint, version: number): void {
    const billed = this.#billed.get(Number(period * periodMs));
    if (billed === undefined || billed.isUndecided || version > 1) this.#booked.add({ period });
  }

  /** Pass the result to `forgetBooked` once a node has responded. */
  listBooked(): readonly Booked[] {
    return [...this.#booked].slice(0, MOST);
  }

  forgetBooked(fetched: readonly Booked[]): void {
    for (const one of fetched) this.#booked.delete(one);
  }

  /** Lists the periods to poll now: those of the last day, and older ones with a substitute. */
  listWanted(market: MarketConfig, nowMs: number, { startMs, meter }: Since): readonly bigint[] {
    const due = this.due(market, nowMs, Math.max(startMs, nowMs - PATIENCE_MS), meter?.fromPeriod);
    return [...due, ...this.corrected(market, nowMs, meter?.endMs ?? 0n)];
  }

  /** Periods whose lines may be there by now. `enrolled`: the first one of the home's meter. */
  due(market: MarketConfig, nowMs: number, fromMs: number, enrolled = 0n): readonly bigint[] {
    const { periodMs } = market;
    const settled = findNewestDue(market, nowMs);
    const hadMeter = this.between(0, Number(enrolled * periodMs)).length > 0;
    const oldest = largest(BigInt(Math.floor(fromMs)) / periodMs, hadMeter ? 0n : enrolled);
    const known = this.#newest ?? oldest - 1n;
    // Where it is above, the clock was ahead.
    const first = known > settled ? oldest : largest(oldest, known + 1n);
    for (let period = first; period <= settled; period++)
      if (mayChange(this.#billed.get(Number(period * periodMs)))) this.#awaited.set(period, 0);
    this.#newest = settled;
    for (const period of this.#parked) if (!this.#awaited.has(period)) this.#awaited.set(period, 0);
    // The first poll can come before the meter is enrolled, and then awaits a whole day.
    const givenUpMs = Math.max(nowMs - PATIENCE_MS, hadMeter ? 0 : Number(enrolled * periodMs));
    for (const period of this.#awaited.keys())
      if (Number(period * periodMs) < givenUpMs && !this.#parked.has(period))
        this.#awaited.delete(period);
    // A period without a bill is no reason to wait for the newest.
    const next = [...this.#awaited]
      .sort(([a, asked], [b, other]) => asked - other || Number(b - a))
      .slice(0, MOST);
    this.#polls++;
    for (const [period] of next) this.#awaited.set(period, this.#polls);
    return next.map(([period]) => period);
  }

  /**
   * Periods with a substitute that `due` has given up, and that a reading has reached since: a gap
   * may last for days. `readMs`: end of the newest reading that the chain has.
   */
  corrected({ periodMs }: MarketConfig, nowMs: number, readMs: bigint): readonly bigint[] {
    const askedOf = (startMs: number): number => this.#askedAgain.get(startMs) ?? 0;
    const starts = this.between(0, Math.min(nowMs - PATIENCE_MS, Number(readMs)))
      .filter(({ isGuess, startMs }) => isGuess === true && askedOf(startMs) < MOST_AGAIN)
      .map(({ startMs }) => startMs)
      .sort((a, b) => askedOf(a) - askedOf(b))
      .slice(0, MOST);
    for (const startMs of starts) this.#askedAgain.set(startMs, askedOf(startMs) + 1);
    return starts.map((startMs) => BigInt(startMs) / periodMs);
  }

  /** Records which of the periods that were asked for are parked, also across a restart. */
  trackParked(asked: readonly bigint[], parked: readonly bigint[]): void {
    const added = parked.filter((period) => !this.#parked.has(period));
    const released = asked.filter((period) => this.#parked.has(period) && !parked.includes(period));
    for (const period of added) this.#parked.add(period);
    for (const period of released) this.#parked.delete(period);
    try {
      for (const period of added) this.#keep.put(`${HELD}${period}`, '1');
      if (released.length > 0) this.#keep.drop(released.map((period) => `${HELD}${period}`));
    } catch (error) {
      // A full disk must not stop trading.
      if (!(error instanceof ProtocolError)) throw error;
    }
  }

  /** False: it was known. */
  take(period: bigint, billed: Billed): boolean {
    if (billed.isGuess !== true && billed.isUndecided !== true) this.#awaited.delete(period);
    const before = this.#billed.get(billed.startMs);
    if (before !== undefined && write(before) === write(billed)) return false;
    this.#billed.set(billed.startMs, billed);
    this.#write(billed);
    return true;
  }

  /** It is on the chain: a disk that is full is no reason to see to nothing else. */
  #write(billed: Billed): void {
    try {
      this.#keep.put(`${NAME}${billed.startMs}`, write(billed));
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error;
    }
    const old = [...this.#billed.keys()].filter((at) => at < billed.startMs - KEPT_MS);
    for (const at of old) for (const map of [this.#billed, this.#askedAgain]) map.delete(at);
    if (old.length > 0) this.#keep.drop(old.map((at) => `${NAME}${at}`));
  }

  find(startMs: number): Billed | undefined {
    return this.#billed.get(startMs);
  }

  /** Those that began in a span of chain time. */
  between(fromMs: number, toMs: number): readonly Billed[] {
    return [...this.#billed.values()].filter(({ startMs }) => startMs >= fromMs && startMs < toMs);
  }

  /** Their sums. */
  sum(fromMs: number, toMs: number): Billed {
    const sum = { startMs: fromMs, money: 0n, gridOnly: 0n, soldWh: 0n, boughtWh: 0n };
    for (const one of this.between(fromMs, toMs)) {
      sum.money += one.money;
      sum.gridOnly += one.gridOnly;
      sum.soldWh += one.soldWh;
      sum.boughtWh += one.boughtWh;
    }
    return sum;
  }
}

/** Lines that one look asks for: each takes proofs of two leaves or more. */
export const MOST = 16;
/** A correction takes some blocks, and a substitute that was right is never corrected. */
const MOST_AGAIN = 3;
