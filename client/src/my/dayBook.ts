// A home's energy day by day. Single periods are kept for a few weeks only, so the totals of each
// day are kept apart: the web UI compares a year with the one before.
import { DAY_MS, HOUR_MS } from '../../../core/src/time.js';
import type { Keep } from '../agent/keep.js';
import { PAST_DAYS } from '../agent/past.js';
import { findBounds, listDayStarts } from '../../../bills/src/calendar.js';
import type { MyDay, MyPeriod } from './my.js';
import { computePeriodShares, type Shares } from './shares.js';
import { formatCharges, sumCharges } from './loss.js';

const NAME = 'day/';
const KEPT_DAYS = 2 * 366;
/** Late readings and corrections change a day's totals for this long. */
const OPEN_DAYS = 14;

/** Adds up the periods of one day; undefined: none of them was measured. */
export function sumDay(startMs: number, periods: readonly MyPeriod[]): MyDay | undefined {
  const known = periods.filter(({ state }) => state !== 'planned' && state !== 'missing');
  if (known.length === 0) return undefined;
  const shares = known.map(computePeriodShares);
  const sum = (pick: (one: Shares) => number): string =>
    String(shares.reduce((total, one) => total + pick(one), 0));
  const sumUnsettled = (side: keyof Shares): { unsettled?: string } => {
    const unsettled = sum((one) => one[side].unsettled ?? 0);
    return unsettled === '0' ? {} : { unsettled };
  };
  const made = known.flatMap(({ roofWh }) => (roofWh === undefined ? [] : BigInt(roofWh)));
  const saved = known.flatMap(({ money, gridOnly }) =>
    money === null ? [] : BigInt(money) - BigInt(gridOnly ?? 0),
  );
  const total = (all: readonly bigint[]): string | null =>
    all.length === 0 ? null : String(all.reduce((a, b) => a + b));
  // In some time zones a day begins within a period.
  const beginsLate = Number(periods[0]?.start) - startMs >= HOUR_MS;
  const lacksRoof = ({ state, roofWh, exportWh }: MyPeriod): boolean =>
    made.length > 0 && state === 'settled' && roofWh === undefined && exportWh !== '0';
  const isGap = ({ state }: MyPeriod): boolean => state === 'missing' || state === 'substitute';
  return {
    start: String(startMs),
    hasGaps: beginsLate || periods.some((period) => isGap(period) || lacksRoof(period)),
    madeWh: total(made),
    usedWh: {
      roof: sum(({ used }) => used.roof),
      battery: sum(({ used }) => used.battery),
      neighbours: sum(({ used }) => used.neighbours),
      grid: sum(({ used }) => used.grid),
      ...sumUnsettled('used'),
    },
    givenWh: {
      battery: sum(({ given }) => given.battery),
      neighbours: sum(({ given }) => given.neighbours),
      grid: sum(({ given }) => given.grid),
      ...sumUnsettled('given'),
    },
    storedWh: {
      neighbours: sum(({ stored }) => stored.neighbours),
      grid: sum(({ stored }) => stored.grid),
      ...sumUnsettled('stored'),
    },
    saved: total(saved),
    ...formatCharges(sumCharges(known)),
  };
}

export interface DayBookOptions {
  readonly keep: Keep;
  readonly timeZone: string;
  readonly listPeriods: (fromMs: number, toMs: number) => Promise<readonly MyPeriod[]>;
}

export class DayBook {
  readonly #options: DayBookOptions;
  /** JSON of each day, by its start. */
  readonly #days = new Map<number, string>();

  constructor(options: DayBookOptions) {
    this.#options = options;
    for (const [name, value] of options.keep.entries())
      if (name.startsWith(NAME)) this.#days.set(Number(name.slice(NAME.length)), value);
  }

  /** The days that begin in a range and have any reading, oldest first. */
  async list(fromMs: number, toMs: number, nowMs: number): Promise<readonly MyDay[]> {
    const days = new Map<number, MyDay>();
    for (const [startMs, text] of this.#days)
      if (startMs >= fromMs && startMs < toMs) days.set(startMs, JSON.parse(text) as MyDay);
    for (const day of await this.#sumOpenDays(fromMs, toMs, nowMs))
      days.set(Number(day.start), day);
    return [...days].sort(([a], [b]) => a - b).map(([, day]) => day);
  }

  /** Writes down the days that are over. Throws STORE_WRITE. */
  async record(nowMs: number): Promise<void> {
    const { keep, timeZone } = this.#options;
    for (const day of await this.#sumOpenDays(
      0,
      findBounds(timeZone, 'day', nowMs).fromMs,
      nowMs,
    )) {
      const text = JSON.stringify(day);
      if (this.#days.get(Number(day.start)) === text) continue;
      keep.put(NAME + day.start, text);
      this.#days.set(Number(day.start), text);
    }
    // Counted by days, not by the clock: a clock that jumps ahead must not erase them.
    const old = [...this.#days.keys()].sort((a, b) => b - a).slice(KEPT_DAYS);
    for (const startMs of old) this.#days.delete(startMs);
    keep.drop(old.map((startMs) => `${NAME}${startMs}`));
  }

  /** Days that may still change, and those that are not written down yet. */
  async #sumOpenDays(fromMs: number, toMs: number, nowMs: number): Promise<readonly MyDay[]> {
    const { timeZone, listPeriods } = this.#options;
    const firstMs = Math.max(fromMs, Math.floor(nowMs) - PAST_DAYS * DAY_MS);
    if (firstMs >= Math.min(toMs, nowMs)) return [];
    const edges = listDayStarts(timeZone, firstMs, Math.min(toMs, nowMs));
    const days: MyDay[] = [];
    for (const [i, endMs] of edges.slice(1).entries()) {
      const startMs = edges[i] as number;
      if (startMs < firstMs || this.#isClosed(startMs, endMs, nowMs)) continue;
      const day = sumDay(startMs, await listPeriods(startMs, Math.min(endMs, nowMs)));
      if (day !== undefined) days.push(day);
    }
    return days;
  }

  /** After a change of the time zone, the old days stay and no new ones overlap them. */
  #isClosed(startMs: number, endMs: number, nowMs: number): boolean {
    if (this.#days.has(startMs)) return endMs < nowMs - OPEN_DAYS * DAY_MS;
    return [...this.#days.keys()].some((other) => Math.abs(other - startMs) < DAY_MS / 2);
  }
}
