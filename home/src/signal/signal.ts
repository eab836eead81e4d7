// The price signal: what a member can expect to pay and earn per kWh in the next 48 hours
// (docs/households/price-signal.md). It uses only published sums, and has no I/O.
import { HOUR_MS, MINUTE_MS } from '../../../core/src/time.js';
import { chance } from '../../../client/src/agent/draw.js';
import {
  type CommunityPast,
  createCommunityForecast,
  type ExpectedHour,
  type FindSun,
} from './forecast.js';

export const SLOT_MS = 15 * MINUTE_MS;
/** One more than 48 hours have, because the first slot has begun. */
export const SIGNAL_SLOTS = (48 * HOUR_MS) / SLOT_MS + 1;

/** In currency per kWh, with fees and VAT. */
export interface SlotTariff {
  readonly gridBuy: number;
  readonly gridSell: number;
  readonly sharedBuy: number;
  readonly sharedSell: number;
}

export interface SignalInput {
  readonly nowMs: number;
  /** Any text that differs between members and stays the same, such as the account. */
  readonly member: string;
  readonly findTariff: (startMs: number) => SlotTariff;
  readonly past: CommunityPast;
  readonly findSun?: FindSun | undefined;
}

export interface SignalSlot {
  readonly startMs: number;
  readonly endMs: number;
  /** The expected price of drawing, in currency per kWh. */
  readonly buy: number;
  /** For a charger that picks the cheapest slots: the neighbours' price in the member's turn. */
  readonly staggeredBuy: number;
  /** The expected price of feeding in. */
  readonly sell: number;
  /** What the community is expected to feed in beyond its demand. */
  readonly spareW: number;
  /** Neighbours are expected to have power to spare, and it is this member's turn to use it. */
  readonly hasSpare: boolean;
}

/** The offset moves a price by at most this part of the grid's price, up or down. */
export const MAX_OFFSET = 0.01;
/** A member's rank holds for this long, so that a charger is not switched in every slot. */
const TURN_MS = HOUR_MS;
/** What a member is taken to switch on when there is power to spare. */
const APPLIANCE_W = 2000;
/** The weight of a slot without spare power, per home. */
const BASE_WEIGHT_W = 250;
const PRICE_SCALE = 1e6;

const NOTHING_SHARED: ExpectedHour = { boughtPart: 0, chargedPart: 0, soldPart: 0, spareW: 0 };

const roundPrice = (price: number): number => Math.round(price * PRICE_SCALE) / PRICE_SCALE;

const mixPrices = (grid: number, shared: number, part: number): number =>
  grid + (shared - grid) * part;

/** Computes a value once for the slots in a row that have the same key. */
function reuseLast<T>(compute: (key: number) => T): (key: number) => T {
  let last: { readonly key: number; readonly value: T } | undefined;
  return (key) => {
    if (last?.key !== key) last = { key, value: compute(key) };
    return last.value;
  };
}

/**
 * From 0, the best, to 1. Of slots with equal prices, each is a member's first choice with a
 * probability in proportion to its weight (Efraimidis and Spirakis, weighted random sampling).
 */
const computeRank = (turn: number, spareWPerHome: number): number =>
  1 - (1 - turn) ** (BASE_WEIGHT_W / (BASE_WEIGHT_W + spareWPerHome));

/** The first slot is the one that is running. */
export function computeSignal(input: SignalInput): SignalSlot[] {
  const { nowMs, member, findTariff, past, findSun = () => undefined } = input;
  const forecast = reuseLast(createCommunityForecast(past, findSun));
  const drawTurn = reuseLast((turn) => chance(0, member, turn));
  // Members' turns begin in different slots of the hour.
  const shiftMs = chance(0, member, 'shift') * TURN_MS;
  const firstMs = Math.floor(nowMs / SLOT_MS) * SLOT_MS;
  return Array.from({ length: SIGNAL_SLOTS }, (_, i): SignalSlot => {
    const startMs = firstMs + i * SLOT_MS;
    const { gridBuy, gridSell, sharedBuy, sharedSell } = findTariff(startMs);
    const hourMs = startMs - (startMs % HOUR_MS);
    const { boughtPart, chargedPart, soldPart, spareW } = forecast(hourMs) ?? NOTHING_SHARED;
    const spareWPerHome = spareW / Math.max(1, past.homes);
    const turn = drawTurn(Math.floor((startMs + shiftMs) / TURN_MS));
    // A planner takes any discount, however small. So a surplus that covers a part of the load is
    // offered in full to that part of the members, and not at all to the others.
    const ownBuy = turn < chargedPart ? sharedBuy : gridBuy;
    const offset = MAX_OFFSET * Math.abs(gridBuy) * (2 * computeRank(turn, spareWPerHome) - 1);
    return {
      startMs,
      endMs: startMs + SLOT_MS,
      buy: roundPrice(mixPrices(gridBuy, sharedBuy, boughtPart)),
      staggeredBuy: roundPrice(ownBuy + offset),
      sell: roundPrice(mixPrices(gridSell, sharedSell, soldPart)),
      spareW: Math.round(spareW),
      hasSpare: turn < spareWPerHome / APPLIANCE_W,
    };
  });
}
