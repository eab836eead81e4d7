// A period as a plan sees it: what the house needs, what energy costs then, and what the meter has
// to show. Energies here are Wh that come in from the street: below 0 the home feeds in.
import { largest, least } from '../../../../core/src/amount.js';
import { HOUR_MS } from '../../../../core/src/time.js';

/** Of the meter; undefined: no end on that side. */
export interface Range {
  readonly leastWh?: bigint | undefined;
  readonly mostWh?: bigint | undefined;
}

export interface Slot {
  /** Chain ms. Of the period that runs, what is left of it. */
  readonly startMs: number;
  readonly lengthMs: number;
  /** Without battery and car. */
  readonly houseWh: bigint;
  /** What a kWh will probably cost, and bring; base units. It never brings more than it costs. */
  readonly buy: bigint;
  readonly sell: bigint;
  /** What the home has traded comes before any price. */
  readonly promised: Range;
  /** And what its connection carries before that. */
  readonly connection: Range;
}

/** Wh of the meter that all cost the same. */
export interface Stretch {
  readonly fromWh: bigint;
  readonly toWh: bigint;
  readonly price: bigint;
  /** 0: the price decides. Above: drawing them breaks something; below: not drawing them does. */
  readonly strain: number;
}

export const BREAKS_PROMISE = 1;
export const OVERLOADS = 2;

/** Of the watt-hour that the meter counts after `wh`. */
function strainAt({ promised, connection }: Slot, wh: bigint): number {
  const outside = ({ leastWh, mostWh }: Range): number => {
    if (mostWh !== undefined && wh >= mostWh) return 1;
    return leastWh !== undefined && wh < leastWh ? -1 : 0;
  };
  return OVERLOADS * outside(connection) || BREAKS_PROMISE * outside(promised);
}

/** From the least that the meter may show to the most: each is dearer than the one before. */
export function stretchesOf(slot: Slot, fromWh: bigint, toWh: bigint): readonly Stretch[] {
  const { promised, connection, buy, sell } = slot;
  const corners = [0n, promised.leastWh, promised.mostWh, connection.leastWh, connection.mostWh];
  const inside = corners.filter((wh): wh is bigint => wh !== undefined && wh > fromWh && wh < toWh);
  const ends = [...new Set([fromWh, ...inside, toWh])].sort(ascending);
  return ends.slice(1).map((end, i) => {
    const begin = ends[i] as bigint;
    const price = begin < 0n ? sell : buy;
    return { fromWh: begin, toWh: end, price, strain: strainAt(slot, begin) };
  });
}

export const ascending = (a: bigint, b: bigint): number => (a === b ? 0 : a < b ? -1 : 1);

export const within = (wh: bigint, { leastWh = wh, mostWh }: Range): bigint =>
  least(largest(wh, leastWh), mostWh ?? largest(wh, leastWh));

/** Whole Wh that a power moves in a time, towards 0. */
export const energyOf = (powerW: bigint, ms: number): bigint =>
  (powerW * BigInt(ms)) / BigInt(HOUR_MS);

/** `value` x `times` / `per`, away from 0: what was promised is not missed by rounding. */
export function scaledUp(value: bigint, times: number, per: number): bigint {
  const [product, rest] = [value * BigInt(times), BigInt(per - 1)];
  return (product < 0n ? product - rest : product + rest) / BigInt(per);
}

export const powerOf = (wh: bigint, ms: number): bigint => scaledUp(wh, HOUR_MS, ms);
