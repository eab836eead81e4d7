// A street whose cars and batteries behave as evcc does on a tariff, slot by slot, in a `metered`
// market. docs/research/devices.md states the assumptions.
import { DAY_MS, HOUR_MS } from '../../core/src/time.js';
import { between, chance } from '../../client/src/agent/draw.js';
import type { CommunityHour } from '../../home/src/signal/forecast.js';
import { PAST_DAYS } from '../../home/src/signal/published.js';
import {
  computeSignal,
  SIGNAL_SLOTS,
  SLOT_MS,
  type SlotTariff,
} from '../../home/src/signal/signal.js';
import type { HomeProfile, Profiles } from '../src/demo/profiles.js';

export interface Behaviour {
  /** What evcc has as its tariff; `none`: cars charge on arrival. */
  readonly prices: 'none' | 'grid' | 'buy' | 'staggeredBuy';
  /** Whether the batteries of homes without a roof charge below a price limit. */
  readonly chargesBatteries: boolean;
}

export const BEHAVIOURS = {
  'on arrival': { prices: 'none', chargesBatteries: false },
  'own sun': { prices: 'grid', chargesBatteries: false },
  unstaggered: { prices: 'buy', chargesBatteries: true },
  'signal, cars': { prices: 'staggeredBuy', chargesBatteries: false },
  signal: { prices: 'staggeredBuy', chargesBatteries: true },
} as const satisfies Record<string, Behaviour>;

export interface Street {
  readonly profiles: Profiles;
  /** Of the cars' trips and the members' names. */
  readonly seed: number;
  readonly hasNightTariff: boolean;
}

export interface Outcome {
  sharedWh: number;
  importPeakW: number;
  exportPeakW: number;
  /** What all homes paid the grid, less what it paid them. */
  cost: number;
  /** What cars lacked when they left for work. */
  missedWh: number;
}

const SLOTS_PER_HOUR = HOUR_MS / SLOT_MS;
const CHARGER_WH = 11_000 / SLOTS_PER_HOUR;
/** One phase at 6 A. */
const MIN_CHARGER_WH = 1380 / SLOTS_PER_HOUR;
const BATTERY = { capacityWh: 7000, slotWh: 3500 / SLOTS_PER_HOUR, efficiency: 0.9, limit: 0.23 };
const COMMUTES = 0.6;

function findTariff({ hasNightTariff }: Street, startMs: number): SlotTariff {
  const hour = (startMs % DAY_MS) / HOUR_MS;
  const gridBuy = hasNightTariff && (hour >= 22 || hour < 6) ? 0.24 : 0.3;
  const shared = (gridBuy + 0.08) / 2;
  return { gridBuy, gridSell: 0.08, sharedBuy: shared, sharedSell: shared };
}

interface Trip {
  readonly leavesMs: number;
  readonly returnsMs: number;
  readonly usedWh: number;
  /** The owner has a repeating plan that fills the car by then. */
  readonly isPlanned: boolean;
}

/** One trip a day: to work on fixed weekdays, and an errand on the others. */
function listTrips({ seed, profiles }: Street, name: string): Trip[] {
  const draw = (...what: readonly (string | number)[]): number =>
    chance(seed, name, 'car', ...what);
  const firstDay = Math.floor(profiles.startMs / DAY_MS);
  const days = Math.ceil((profiles.periods * SLOT_MS) / DAY_MS) + 8;
  const always = Math.floor(5 * draw('always'));
  const trips = Array.from({ length: days }, (_, i): Trip => {
    const day = firstDay + i;
    const weekday = (day + 3) % 7;
    const isPlanned = weekday < 5 && (weekday === always || draw('works', weekday) < COMMUTES);
    const leaves = isPlanned ? between(6.5, 8.5, draw('leaves')) : between(9, 18, draw(day, 'at'));
    const hours = isPlanned ? between(8.5, 11, draw(day, 'for')) : between(1, 3, draw(day, 'for'));
    const toMs = (hour: number): number =>
      day * DAY_MS + Math.round(hour * SLOTS_PER_HOUR) * SLOT_MS;
    const usedWh = isPlanned ? between(5e3, 13e3, draw('km')) : between(1e3, 6e3, draw(day, 'km'));
    return { leavesMs: toMs(leaves), returnsMs: toMs(leaves + hours), usedWh, isPlanned };
  });
  return trips.filter(({ leavesMs }) => leavesMs >= profiles.startMs);
}

interface Home {
  readonly profile: HomeProfile;
  /** Those that have not ended. */
  readonly trips: Trip[];
  lacksWh: number;
  storedWh: number;
  /** From the slot that is running. */
  rates: number[];
}

/** evcc takes the cheapest slots before the plan's time, and the latest among equals. */
function isPlannedNow({ trips, rates, lacksWh }: Home, nowMs: number): boolean {
  const dueMs = trips.find(({ isPlanned }) => isPlanned)?.leavesMs ?? Number.POSITIVE_INFINITY;
  const slots = (dueMs - nowMs) / SLOT_MS;
  const [now = 0, ...later] = rates.slice(0, slots);
  // It also leaves for later whatever fits after the end of the rates.
  const better = later.filter((rate) => rate <= now).length + Math.max(0, slots - rates.length);
  return better * CHARGER_WH < lacksWh;
}

/** Returns what the meter counts in the slot; above 0 the home draws. */
function runSlot(home: Home, behaviour: Behaviour, at: { slot: number; nowMs: number }): number {
  const { loadWh, pvWh, hasPv } = home.profile;
  const houseWh = Number(loadWh[at.slot]) - Number(pvWh[at.slot]);
  const isPlugged = at.nowMs < (home.trips[0]?.leavesMs ?? 0) && home.lacksWh > 0;
  const isFast = isPlugged && (behaviour.prices === 'none' || isPlannedNow(home, at.nowMs));
  const solarWh = isPlugged && -houseWh >= MIN_CHARGER_WH ? -houseWh : 0;
  const carWh = Math.min(home.lacksWh, CHARGER_WH, isFast ? CHARGER_WH : solarWh);
  home.lacksWh -= carWh;
  const netWh = houseWh + carWh;
  const isCheap = behaviour.chargesBatteries && !hasPv && (home.rates[0] ?? 1) <= BATTERY.limit;
  const roomWh = (BATTERY.capacityWh - home.storedWh) / BATTERY.efficiency;
  const inWh = Math.min(BATTERY.slotWh, roomWh, isCheap ? roomWh : Math.max(0, -netWh));
  // evcc holds the battery while the car charges at full power.
  const outWh = isCheap || isFast ? 0 : Math.min(BATTERY.slotWh, home.storedWh, Math.max(0, netWh));
  home.storedWh += inWh * BATTERY.efficiency - outWh;
  return netWh + inWh - outWh;
}

/** Returns what the car lacks if it leaves for work now. */
function moveCar(home: Home, nowMs: number): number {
  const [trip] = home.trips;
  if (trip?.returnsMs === nowMs) {
    home.lacksWh += trip.usedWh;
    home.trips.shift();
  }
  return trip?.isPlanned && trip.leavesMs === nowMs ? home.lacksWh : 0;
}

/** The community begins without a past. evcc fetches its tariff every hour, by default. */
export function simulateStreet(street: Street, behaviour: Behaviour, fetchHours = 1): Outcome {
  const { profiles, seed } = street;
  const homes = profiles.homes.map((profile): Home => {
    return { profile, trips: listTrips(street, profile.name), lacksWh: 0, storedWh: 0, rates: [] };
  });
  const outcome: Outcome = { sharedWh: 0, importPeakW: 0, exportPeakW: 0, cost: 0, missedWh: 0 };
  const hours: { -readonly [K in keyof CommunityHour]: number }[] = [];
  const listRates = ({ profile }: Home, nowMs: number): number[] => {
    const { prices } = behaviour;
    if (prices === 'none') return [];
    if (prices === 'grid')
      return Array.from(
        { length: SIGNAL_SLOTS },
        (_, i) => findTariff(street, nowMs + i * SLOT_MS).gridBuy,
      );
    // As a home gets them from a node: without the last whole hour.
    const published = hours.slice(-24 * PAST_DAYS - 1, -1);
    return computeSignal({
      nowMs,
      member: `${seed}/${profile.name}`,
      past: { homes: homes.length, hours: published },
      findTariff: (startMs) => findTariff(street, startMs),
    }).map((slot) => slot[prices]);
  };
  for (let slot = 0; slot < profiles.periods; slot++) {
    const nowMs = profiles.startMs + slot * SLOT_MS;
    let [supplyWh, demandWh] = [0, 0];
    for (const home of homes) {
      if (slot % (fetchHours * SLOTS_PER_HOUR) === 0) home.rates = listRates(home, nowMs);
      outcome.missedWh += moveCar(home, nowMs);
      const wh = runSlot(home, behaviour, { slot, nowMs });
      supplyWh += Math.max(0, -wh);
      demandWh += Math.max(0, wh);
      home.rates.shift();
    }
    const sharedWh = Math.min(supplyWh, demandWh);
    if (nowMs % HOUR_MS === 0)
      hours.push({ startMs: nowMs, supplyWh: 0, demandWh: 0, sharedWh: 0 });
    const hour = hours.at(-1);
    if (hour !== undefined) {
      hour.supplyWh += supplyWh;
      hour.demandWh += demandWh;
      hour.sharedWh += sharedWh;
    }
    const { gridBuy, gridSell } = findTariff(street, nowMs);
    outcome.sharedWh += sharedWh;
    outcome.importPeakW = Math.max(outcome.importPeakW, (demandWh - supplyWh) * SLOTS_PER_HOUR);
    outcome.exportPeakW = Math.max(outcome.exportPeakW, (supplyWh - demandWh) * SLOTS_PER_HOUR);
    outcome.cost += ((demandWh - sharedWh) * gridBuy - (supplyWh - sharedWh) * gridSell) / 1000;
  }
  return outcome;
}
