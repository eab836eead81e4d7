// What a home has promised of each period, in whichever market. A promise is on the disk before
// anything that makes it leaves, and what follows from it is made of it byte by byte: so after a
// kill the same transactions go out again, and no watt-hour is sold a second time.
import type { Side } from '../../../core/src/tx.js';
import type { Bid, BidResult } from './bid.js';
import type { Keep } from './keep.js';

export interface Promised extends Bid, Partial<BidResult> {
  readonly market: string;
  readonly period: bigint;
  /** Start of delivery, chain ms. */
  readonly startMs: number;
  /** Among the promises of the period in that market: BID, or a deal. */
  readonly name: string;
  /** Id of what stands for it on the chain. */
  readonly note?: string | undefined;
  /** What it was before its owner changed it, oldest first; 0 Wh: nothing. */
  readonly earlier?: readonly Bid[] | undefined;
  /** Its prices in later bidding rounds, by round, as decimal texts of base units. */
  readonly laterPrices?: Readonly<Record<number, string>> | undefined;
  /** What it was when it ended. */
  readonly wantedWh?: bigint | undefined;
  /** Its owner wants it so. */
  readonly isWish?: boolean | undefined;
  /** What came of it is known: energyWh is what was traded, price what it cost on average. */
  readonly isOver: boolean;
}

/** What a home bids in a market. */
export const BID = 'bid';
/** What it agreed on with one other home. */
export const DEAL = 'deal/';
/** What it sells on of what it bought, or takes of what others sell on. */
export const RIGHT = 'right/';
/** What it offers on the ties of its market; a buyer's price includes the fee. */
export const TIE = 'tie';
export const soldOn = (name: string): string => `${RIGHT}${name}`;
export const dealWith = (account: string): string => `${DEAL}${account}`;

/** The energy of a bid that flows whether it is traded or not. */
export const computeFirmWh = ({ wantedWh, energyWh, flexibleWh = 0n }: Promised): bigint =>
  (wantedWh ?? energyWh) - flexibleWh;

/** A bid as it is kept. */
interface Written {
  readonly side: Side;
  readonly energyWh: string;
  readonly price: string;
  readonly flexibleWh?: string | undefined;
  readonly order?: string | undefined;
  readonly traded?: readonly [energyWh: string, money: string] | undefined;
}
export const written = ({ side, energyWh, price, flexibleWh, order, traded }: Bid): Written => ({
  side,
  energyWh: String(energyWh),
  price: String(price),
  ...(flexibleWh !== undefined && { flexibleWh: String(flexibleWh) }),
  ...(order !== undefined && { order }),
  ...(traded && { traded: [String(traded.energyWh), String(traded.money)] as const }),
});
export const readBid = ({ side, energyWh, price, flexibleWh, order, traded }: Written): Bid => ({
  side,
  energyWh: BigInt(energyWh),
  price: BigInt(price),
  ...(flexibleWh !== undefined && { flexibleWh: BigInt(flexibleWh) }),
  ...(order !== undefined && { order }),
  ...(traded && { traded: { energyWh: BigInt(traded[0]), money: BigInt(traded[1]) } }),
});

const HEAD = 'promise/';
const keyOf = ({ market, period, name }: Pick<Promised, 'market' | 'period' | 'name'>): string =>
  `${HEAD}${market}/${period}/${name}`;

function read(key: string, text: string): Promised {
  const [, market = '', period = '0', ...name] = key.split('/');
  const {
    earlier,
    side,
    energyWh,
    price,
    flexibleWh,
    wantedWh,
    forfeited,
    priceWithoutBid,
    ...rest
  } = JSON.parse(text) as Omit<Written, 'traded'> & {
    readonly startMs: number;
    readonly note?: string;
    readonly earlier?: readonly Written[];
    readonly wantedWh?: string;
    readonly forfeited?: string;
    readonly priceWithoutBid?: string;
    readonly isWish?: boolean;
    readonly isOver: boolean;
  };
  return {
    ...rest,
    ...(earlier && { earlier: earlier.map(readBid) }),
    ...(wantedWh !== undefined && { wantedWh: BigInt(wantedWh) }),
    ...(forfeited !== undefined && { forfeited: BigInt(forfeited) }),
    ...(priceWithoutBid !== undefined && { priceWithoutBid: BigInt(priceWithoutBid) }),
    ...{ market, period: BigInt(period), name: name.join('/') },
    ...readBid({ side, energyWh, price, flexibleWh }),
  };
}

const write = (promised: Promised): string =>
  JSON.stringify({
    startMs: promised.startMs,
    note: promised.note,
    isOver: promised.isOver,
    isWish: promised.isWish,
    ...written(promised),
    laterPrices: promised.laterPrices,
    earlier: promised.earlier?.map(written),
    wantedWh: promised.wantedWh?.toString(),
    outcome: promised.outcome,
    forfeited: promised.forfeited?.toString(),
    priceWithoutBid: promised.priceWithoutBid?.toString(),
  });

/** Settled and corrected by then, or of no use any more. */
const FORGOTTEN_MS = 2 * 86_400_000;

/** Promises by their keys, in groups. */
class Index<G> {
  readonly groups = new Map<G, Map<string, Promised>>();

  list(group: G): Promised[] {
    return [...(this.groups.get(group)?.values() ?? [])];
  }

  put(group: G, key: string, promised: Promised): void {
    this.groups.set(group, (this.groups.get(group) ?? new Map()).set(key, promised));
  }

  remove(group: G, key: string): void {
    const members = this.groups.get(group);
    members?.delete(key);
    if (members?.size === 0) this.groups.delete(group);
  }
}

/** Every list is in the order in which the promises were first made. */
export class Promises {
  readonly #keep: Keep;
  readonly #all = new Map<string, Promised>();
  readonly #byStart = new Index<number>();
  readonly #byPeriod = new Index<bigint>();
  /** All but those that had ended by `#listedMs`. */
  #current = new Map<string, Promised>();
  #listedMs = Number.NEGATIVE_INFINITY;
  #forgottenMs: number | undefined;

  constructor(keep: Keep) {
    this.#keep = keep;
    for (const [key, text] of keep.entries())
      if (key.startsWith(HEAD)) this.#put(key, read(key, text));
  }

  find(market: string, period: bigint, name: string): Promised | undefined {
    for (const one of this.#byPeriod.groups.get(period)?.values() ?? [])
      if (one.market === market && one.name === name) return one;
    return undefined;
  }

  of(market: string, period: bigint): readonly Promised[] {
    return this.#byPeriod.list(period).filter((one) => one.market === market);
  }

  get all(): Iterable<Promised> {
    return this.#all.values();
  }

  /** For the delivery that begins then, in any market. */
  listAt(startMs: number): readonly Promised[] {
    return this.#byStart.list(startMs);
  }

  /** Those whose outcome is unknown, and those that are over but matter until `findEndMs`. */
  listCurrent(nowMs: number, findEndMs: (promised: Promised) => number): readonly Promised[] {
    // A clock that was ahead has ended some too early.
    if (nowMs < this.#listedMs) this.#current = new Map(this.#all);
    this.#listedMs = nowMs;
    for (const [key, promised] of this.#current)
      if (promised.isOver && nowMs >= findEndMs(promised)) this.#current.delete(key);
    return [...this.#current.values()];
  }

  /** On the disk when it returns. */
  make(promised: Promised): void {
    const key = keyOf(promised);
    this.#keep.put(key, write(promised));
    this.#put(key, promised);
    this.#forget(promised.startMs - FORGOTTEN_MS);
  }

  /** So much of it was traded; the rest may be promised again. */
  end(promised: Promised, traded: Pick<Promised, 'energyWh' | 'price' | keyof BidResult>): void {
    this.make({ ...promised, wantedWh: promised.energyWh, ...traded, isOver: true });
  }

  /** Sold less bought for the delivery that begins then, Wh. */
  soldWh(startMs: number): bigint {
    let sum = 0n;
    for (const one of this.listAt(startMs))
      sum += one.side === 'sell' ? one.energyWh : -one.energyWh;
    return sum;
  }

  #put(key: string, promised: Promised): void {
    // One that had ended takes its old place again.
    if (this.#all.has(key) && !this.#current.has(key)) this.#current = new Map(this.#all);
    this.#all.set(key, promised);
    this.#current.set(key, promised);
    this.#byStart.put(promised.startMs, key, promised);
    this.#byPeriod.put(promised.period, key, promised);
  }

  #forget(beforeMs: number): void {
    if (beforeMs === this.#forgottenMs) return;
    this.#forgottenMs = beforeMs;
    const old: string[] = [];
    for (const startMs of this.#byStart.groups.keys()) {
      if (startMs >= beforeMs) continue;
      for (const promised of this.listAt(startMs)) {
        const key = keyOf(promised);
        this.#all.delete(key);
        this.#current.delete(key);
        this.#byStart.remove(startMs, key);
        this.#byPeriod.remove(promised.period, key);
        old.push(key);
      }
    }
    if (old.length > 0) this.#keep.drop(old);
  }
}
