// When a battery charges and when it gives, so that bill and wear together are least. Every
// watt-hour that it could hold more after a period is an offer with a price; where it would run
// empty the cheapest offers so far are taken, where it would run over the dearest are dropped.
// Costs only ever rise with the amount, so this finds the best of all plans (decision 0042).
import { largest, least } from '../../../../core/src/amount.js';
import {
  energyOf,
  type Range,
  type Slot,
  type Stretch,
  stretchesOf,
  within,
  listLoadStretches,
} from './slot.js';

/**
 * `normal` keeps the meter at 0, `hold` does so without discharging and `holdcharge` without
 * charging; `charge` charges at full power. These are evcc's names.
 */
export const BATTERY_MODES = ['normal', 'hold', 'charge', 'holdcharge'] as const;
export type BatteryMode = (typeof BATTERY_MODES)[number];

export interface Battery {
  /** What it gives from full to empty. */
  readonly capacityWh: bigint;
  /** In either direction. */
  readonly mostW: bigint;
  /** Of what goes in, so much never comes out again. All of it is counted on the way in. */
  readonly lossPercent: bigint;
  /** Base units for each kWh that it gives. */
  readonly wear: bigint;
  /** It is never emptied below. */
  readonly reserveWh: bigint;
  /** It can only be switched between these, which include `normal`; absent: it takes any power. */
  readonly modes?: readonly BatteryMode[] | undefined;
  /** Its owner lets it sell what the home will not need (sales.ts). */
  readonly sellsToNeighbours?: boolean | undefined;
}

const PERCENT = 100n;
const keptOf = ({ lossPercent }: Battery): bigint => PERCENT - lossPercent;

/** By how much it is fuller after it took so much; below 0 it gave. */
export const storedOf = (battery: Battery, wh: bigint): bigint =>
  wh > 0n ? (wh * keptOf(battery)) / PERCENT : wh;

/** What it has to take for that. */
const takenFor = (battery: Battery, storedWh: bigint): bigint =>
  storedWh > 0n ? (storedWh * PERCENT + keptOf(battery) - 1n) / keptOf(battery) : storedWh;

/** What it can take in a time, and below 0 give, when it holds so much. */
export function abilityOf(battery: Battery, storedWh: bigint, ms: number): Range {
  const { capacityWh, reserveWh, mostW } = battery;
  const mostWh = energyOf(mostW, ms);
  return {
    leastWh: -within(storedWh - reserveWh, { leastWh: 0n, mostWh }),
    mostWh: within(takenFor(battery, capacityWh - storedWh), { leastWh: 0n, mostWh }),
  };
}

/** Whether a kWh that would bring `sell` is better stored, to save one that costs `buy`. */
export const storingPays = (battery: Battery, { sell, buy }: Pick<Slot, 'sell' | 'buy'>): boolean =>
  sell * PERCENT < (buy - battery.wear) * keptOf(battery);

/**
 * Base units that a kWh is worth which is still stored when the plan ends: more than the sun's cost
 * to store, less than it saves. So the end is no reason to empty it, nor to fill it from the grid.
 */
export function worthAtEnd(battery: Battery, slots: readonly Slot[]): bigint {
  const lowest = (of: (slot: Slot) => bigint): bigint => slots.map(of).reduce(least);
  const saves = lowest(({ buy, generator }) => least(buy, generator?.cost ?? buy)) - battery.wear;
  const costs = (lowest(({ sell }) => sell) * PERCENT) / keptOf(battery);
  return largest(0n, least(saves, (saves + costs) / 2n));
}

/** So many Wh more in the battery after a slot, at one cost. */
interface Offer {
  readonly slot: number;
  readonly cost: bigint;
  leftWh: bigint;
}

/** Above any price (those of a chain end at 10^12), also with losses and over all slots. */
const STRAIN = 1n << 80n;

/**
 * Costs are prices times the percent that are kept, which makes losses whole numbers. Their last
 * digits tell equal prices apart: it charges from the peak of the exports first, which leaves the
 * scarce surplus of the morning to neighbours; otherwise it charges and gives as early as it can,
 * since what is near is surer, and does nothing where it would gain nothing.
 */
class Costs {
  readonly #battery: Battery;
  readonly #slots: number;
  readonly #digits: bigint;

  constructor(battery: Battery, slots: number) {
    this.#battery = battery;
    this.#slots = slots;
    this.#digits = BigInt(4 * slots + 2);
  }

  ofCharging({ price, isPeak }: Stretch, slot: number, isFast: boolean): bigint {
    const rank = isPeak ? 0 : isFast ? 2 : 1;
    return price * PERCENT * this.#digits + BigInt(slot + 1 + rank * this.#slots);
  }

  ofNotGiving(price: bigint, slot: number): bigint {
    return this.ofStored(price - this.#battery.wear) - BigInt(slot + 1);
  }

  ofStored(worth: bigint): bigint {
    return worth * keptOf(this.#battery) * this.#digits;
  }
}

/**
 * The most that it may give in a slot. No mode feeds in. At a negative price no battery does, even
 * where making room would pay, except for energy that was sold at a price of its own.
 */
function computeGivableWh(battery: Battery, slot: Slot): bigint {
  const mostWh = energyOf(battery.mostW, slot.lengthMs);
  if (battery.modes !== undefined) return within(slot.houseWh, upTo(mostWh));
  if (slot.sell >= 0n) return mostWh;
  return within(slot.houseWh - least(0n, slot.promised.mostWh ?? 0n), upTo(mostWh));
}

/** What it takes in each slot, Wh; below 0 it gives. */
export function planBattery(
  battery: Battery,
  storedWh: bigint,
  slots: readonly Slot[],
): readonly bigint[] {
  const costs = new Costs(battery, slots.length);
  // It begins with giving all that it can; each offer that is taken is a step back from that.
  const changes = slots.map((slot) => -computeGivableWh(battery, slot));
  // The cheapest come first.
  const offers: Offer[] = [];
  let offeredWh = 0n;
  let lowestWh = storedWh;
  let floorWh = least(battery.reserveWh, storedWh);
  const take = (offer: Offer, wh: bigint): void => {
    offer.leftWh -= wh;
    offeredWh -= wh;
    changes[offer.slot] = (changes[offer.slot] as bigint) + wh;
    lowestWh += wh;
  };
  for (const [i, slot] of slots.entries()) {
    const own = offersIn(slot, i, { battery, costs });
    lowestWh += changes[i] as bigint;
    // Below its reserve it fills up as fast as breaks nothing.
    const harmless = own.reduce(
      (sum, one) => (one.cost < STRAIN / 2n ? sum + one.leftWh : sum),
      0n,
    );
    floorWh = least(battery.reserveWh, floorWh + largest(0n, harmless + (changes[i] as bigint)));
    for (const offer of own) {
      offers.splice(findDearer(offers, offer.cost), 0, offer);
      offeredWh += offer.leftWh;
    }
    for (let first = offers[0]; first && lowestWh < floorWh; first = offers[0]) {
      take(first, least(floorWh - lowestWh, first.leftWh));
      if (first.leftWh === 0n) offers.shift();
    }
    const roomWh = largest(battery.capacityWh, storedWh) - lowestWh;
    for (let last = offers.at(-1); last && offeredWh > roomWh; last = offers.at(-1)) {
      const droppedWh = least(offeredWh - roomWh, last.leftWh);
      last.leftWh -= droppedWh;
      offeredWh -= droppedWh;
      if (last.leftWh === 0n) offers.pop();
    }
  }
  const worth = costs.ofStored(worthAtEnd(battery, slots));
  for (const offer of offers) if (offer.cost < worth) take(offer, offer.leftWh);
  return slots.map((slot, i) => takenIn(slot, battery, changes[i] as bigint));
}

/** The index of the first of the sorted offers that costs more. */
function findDearer(offers: readonly Offer[], cost: bigint): number {
  let [from, to] = [0, offers.length];
  while (from < to) {
    const middle = (from + to) >> 1;
    if ((offers[middle] as Offer).cost <= cost) from = middle + 1;
    else to = middle;
  }
  return from;
}

const upTo = (mostWh: bigint): Range => ({ leastWh: 0n, mostWh });

/** The first Wh of an export get the price of the slot's sale, but never more than they save. */
function listDischargeStretches(slot: Slot, fromWh: bigint): readonly Stretch[] {
  const { sale, houseWh, buy, generator } = slot;
  if (sale === undefined || fromWh >= 0n) return stretchesOf(slot, fromWh, houseWh);
  const soldFromWh = largest(fromWh, -sale.wh);
  const price = least(sale.price, least(buy, generator?.cost ?? buy));
  return [
    ...stretchesOf(slot, fromWh, soldFromWh),
    ...stretchesOf(slot, soldFromWh, 0n).map((one) => ({
      ...one,
      price: largest(one.price, price),
    })),
    ...stretchesOf(slot, 0n, houseWh),
  ];
}

/** Beside a pool, a battery imports at its power divided by this, where that costs no more. */
const GENTLE_PART = 4n;

function offersIn(
  slot: Slot,
  index: number,
  { battery, costs }: { readonly battery: Battery; readonly costs: Costs },
): readonly Offer[] {
  const { houseWh, beyondPool } = slot;
  const { mostW, modes } = battery;
  const gentleW = beyondPool === undefined || modes !== undefined ? mostW : mostW / GENTLE_PART;
  const createOffer = ({ fromWh, toWh, strain }: Stretch, cost: bigint): Offer => ({
    slot: index,
    cost: strain === 0 ? cost : cost + BigInt(strain) * STRAIN,
    leftWh: storedOf(battery, toWh - houseWh) - storedOf(battery, fromWh - houseWh),
  });
  return [
    ...listDischargeStretches(slot, houseWh - computeGivableWh(battery, slot)).map((one) =>
      createOffer(one, costs.ofNotGiving(one.price, index)),
    ),
    ...listLoadStretches(slot, { mostW, gentleW }).map((one) =>
      createOffer(one, costs.ofCharging(one, index, one.isFast)),
    ),
  ];
}

/** Where it stores all that is over, it takes all: no watt-hour is left by rounding. */
function takenIn(slot: Slot, battery: Battery, changeWh: bigint): bigint {
  if (changeWh <= 0n) return changeWh;
  const { houseWh, lengthMs } = slot;
  const ends = stretchesOf(slot, houseWh, houseWh + energyOf(battery.mostW, lengthMs));
  const end = ends.find(({ toWh }) => storedOf(battery, toWh - houseWh) === changeWh);
  return end === undefined ? takenFor(battery, changeWh) : end.toWh - houseWh;
}
