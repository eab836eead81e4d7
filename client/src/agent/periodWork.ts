// A delivery period of a market as a home works on it: its phases, and the way for what is due in
// them. What is sent in which market: the files of markets/.
import { asHash, type Hash } from '../../../core/src/hash.js';
import type { PeriodIndex } from '../../../core/src/amount.js';
import { fromHex } from '../../../core/src/bytes.js';
import { present } from '../../../core/src/assert.js';
import type { MarketConfig } from '../../../core/src/markets.js';
import type { TxKind } from '../../../core/src/tx.js';
import type { PhaseName, Window as PhaseWindow } from '../../../state/src/boundary/schedule.js';
import { windowOf } from '../../../state/src/boundary/timing.js';
import type { Happening, QuietReason } from './events.js';
import type { Guess } from './forecast.js';
import type { HomeOptions } from './home.js';
import type { LastPrices, PeriodNews } from './news.js';
import type { Kind } from './outbox.js';
import type { Promised, Promises } from './promises.js';
import type { Draft, Signed, Window } from './wallet.js';
import { scheduleOf } from '../../../state/src/schedules.js';

const POOL = { isResidualShared: true } as const;

/** Transactions are handed in this long after a boundary at the earliest, chain ms. */
const AFTER_MS = 1;

export interface PeriodWorkOptions {
  readonly home: HomeOptions;
  readonly promises: Promises;
  readonly market: MarketConfig;
  readonly period: bigint;
}

interface Sending<K extends TxKind> {
  readonly kind: Kind;
  readonly tx: Omit<Draft<K>, 'name'> & { readonly name?: string };
  /** In which it is taken, chain ms. */
  readonly within: Pick<PhaseWindow, 'startMs' | 'endMs'>;
  /** Of the signed bytes; where nothing is said, the period before delivery. */
  readonly valid?: Window;
  /** Id of what has to be final before. */
  readonly after?: string | undefined;
}

export class PeriodWork {
  readonly home: HomeOptions;
  readonly promises: Promises;
  readonly market: MarketConfig;
  readonly period: PeriodIndex;
  /** Start of delivery, chain ms. */
  readonly startMs: number;
  /** Chain ms. */
  nowMs = 0;
  /** What the home expects of its house then, since its meter counted one that began then. */
  guessed: { readonly newestMs: number | undefined; readonly guess: Guess | undefined } | undefined;
  /** Of the market, as the home saw them last. */
  lastPrices: LastPrices | undefined;
  /** The account's order, as the home saw it last. */
  order: PeriodNews['order'];
  /** Whether the home bids is settled. */
  isDecided = false;
  /** Why it does not, where that is settled. */
  quiet: QuietReason | undefined;
  /** What the home earns from the DSO for each kWh that it sells. */
  subsidy?: bigint;
  readonly #done = new Set<string>();

  constructor({ home, promises, market, period }: PeriodWorkOptions) {
    this.home = home;
    this.promises = promises;
    this.market = market;
    this.period = period as PeriodIndex;
    this.startMs = Number(period * market.periodMs);
  }

  /** True at the first call with a name: what was handed over before a restart goes out again. */
  once(name: string): boolean {
    if (this.#done.has(name)) return false;
    this.#done.add(name);
    return true;
  }

  /** Whether `once` was called with a name. */
  has(name: string): boolean {
    return this.#done.has(name);
  }

  window(phase: PhaseName, biddingRound = 1): PhaseWindow {
    return present(windowOf(this.market, this.period, phase, biddingRound), `the phase ${phase}`);
  }

  get untilDelivery(): Pick<PhaseWindow, 'startMs' | 'endMs'> {
    return { startMs: BigInt(Math.floor(this.nowMs)), endMs: BigInt(this.startMs) };
  }

  /** Written down before anything that it makes due leaves. */
  promise(promised: Pick<Promised, 'name' | 'side' | 'energyWh' | 'price'>): void {
    const { market, period, startMs } = this;
    this.promises.make({ ...promised, market: market.id, period, startMs, isOver: false });
  }

  /** The window of a phase at a time, where there are several of that name. */
  windowAt(phase: PhaseName, timeMs: bigint): PhaseWindow | undefined {
    return scheduleOf(this.market, this.period).windows.find(
      ({ name, startMs, endMs }) => name === phase && startMs <= timeMs && timeMs < endMs,
    );
  }

  /** Hands a transaction over for its phase. undefined: it is over. */
  send<K extends TxKind>({ kind, tx, within, valid, after }: Sending<K>): Signed | undefined {
    const [from, until] = [within.startMs, Number(within.endMs)];
    if (this.nowMs >= until) return undefined;
    const window = valid ?? this.#usual;
    const signed = this.sign(tx, window);
    const fromMs = Math.max(Number(from), Number(window.from)) + AFTER_MS;
    const about = { market: this.market.id, startMs: this.startMs };
    const parcel = { kind, fromMs, untilMs: until, about, ...signed };
    this.home.send(after === undefined ? parcel : { after, ...parcel });
    return signed;
  }

  /** The same for the same: what was sent before has the id that this gives. */
  sign<K extends TxKind>(tx: Sending<K>['tx'], window: Window = this.#usual): Signed {
    const name = `${this.market.id}/${this.period}/${tx.name ?? ''}`;
    return this.home.wallet.sign({ kind: tx.kind, body: tx.body, name }, window);
  }

  /** For a bid and its opening: whoever looks at one learns nothing of the other. */
  get #usual(): Window {
    const before = this.startMs - Number(this.market.periodMs);
    return { from: BigInt(before), until: BigInt(this.startMs) };
  }

  tell(happening: Happening): void {
    const { startMs, nowMs: atMs } = this;
    // A spread that adds fields is slow (STYLE.md).
    const about = { atMs, startMs, market: this.market.id };
    this.home.tell(Object.assign({}, happening, about, this.market.params.residualSharing && POOL));
  }
}

/** An id of the chain as transactions carry it. */
export const idOf = (hex: string): Hash => asHash(present(fromHex(hex, 32), 'an id of the chain'));
