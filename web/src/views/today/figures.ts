// A home's periods and days as buckets of the energy chart, and the figures beside it.
import { DAY_MS } from '../../../../core/src/time.js';
import { findBounds, listDayStarts } from '../../../../bills/src/calendar.js';
import type { MyDay, MyPeriod } from '../../../../client/src/my/my.js';
import { computePeriodShares } from '../../../../client/src/my/shares.js';
import { type BySource, type EnergyBucket, SOURCES } from '../../kit/energyBars.js';
import type { Span } from '../../kit/spans.js';

const STATES: Partial<Record<MyPeriod['state'], EnergyBucket['state']>> = {
  planned: 'planned',
  missing: 'missing',
  substitute: 'estimated',
};

export const convertPeriod = (period: MyPeriod): EnergyBucket => ({
  startMs: Number(period.start),
  state: STATES[period.state],
  ...computePeriodShares(period),
});

const convertWh = (wh: Readonly<Record<string, string | undefined>>): BySource =>
  Object.fromEntries(Object.entries(wh).map(([source, value]) => [source, Number(value ?? 0)]));

const convertDay = (day: MyDay): EnergyBucket => ({
  startMs: Number(day.start),
  state: day.hasGaps ? 'estimated' : undefined,
  used: convertWh(day.usedWh),
  given: convertWh(day.givenWh),
});

/** A day without any reading is a gap, and makes its month incomplete. */
export function convertDays(days: readonly MyDay[], span: Span, nowMs: number): EnergyBucket[] {
  const { kind, toMs, timeZone } = span;
  const known = new Map(days.map((day) => [Number(day.start), convertDay(day)]));
  const [firstMs] = known.keys();
  if (firstMs === undefined) return [];
  const fromMs = kind === 'year' ? findBounds(timeZone, 'month', firstMs).fromMs : firstMs;
  // Days that were recorded in another time zone begin at another hour.
  const findStart = (ms: number): number => findBounds(timeZone, 'day', ms).fromMs;
  const seen = new Set([...known.keys()].map((ms) => findStart(ms + DAY_MS / 2)));
  const gaps = listDayStarts(timeZone, fromMs, Math.min(toMs, findStart(nowMs)))
    .slice(0, -1)
    .filter((startMs) => !seen.has(startMs))
    .map((startMs): EnergyBucket => ({ startMs, state: 'missing', used: {}, given: {} }));
  return [...known.values(), ...gaps];
}

export interface Figures {
  /** Undefined where the roof is not measured. */
  readonly madeWh: number | undefined;
  readonly usedWh: number;
  readonly receivedWh: number;
  readonly sharedWh: number;
  /** Imported and exported in periods that wait for their settlement. */
  readonly unsettledWh: number;
  /** The parts of the use that came from the roof, and from anywhere but the grid. */
  readonly selfSufficiency: number | undefined;
  readonly local: number | undefined;
  /** The home exports, but its roof has no meter: what it uses of the roof is unknown. */
  readonly isRoofUnknown: boolean;
  readonly saved: bigint | undefined;
}

const sumWh = (days: readonly MyDay[], pick: (day: MyDay) => string | null | undefined): number =>
  days.reduce((total, day) => total + Number(pick(day) ?? 0), 0);

/** The use by its origin: what the battery gives has the origins of what it was charged with. */
function traceUse(days: readonly MyDay[]) {
  const chargedWh = sumWh(days, ({ givenWh }) => givenWh.battery);
  const batteryWh = sumWh(days, ({ usedWh }) => usedWh.battery);
  const trace = (source: 'neighbours' | 'grid' | 'unsettled'): number =>
    sumWh(days, ({ usedWh }) => usedWh[source]) +
    (batteryWh * sumWh(days, ({ storedWh }) => storedWh[source])) / (chargedWh || 1);
  const all = SOURCES.reduce((sum, from) => sum + sumWh(days, ({ usedWh }) => usedWh[from]), 0);
  const known = all - trace('unsettled');
  const local = known - trace('grid');
  return { all, known, local, own: local - trace('neighbours') };
}

export function computeFigures(days: readonly MyDay[]): Figures {
  const withRoof = days.filter(({ madeWh }) => madeWh !== null);
  const [use, useWithRoof] = [traceUse(days), traceUse(withRoof)];
  const hasRoof = withRoof.length > 0;
  const sharedWh = sumWh(days, ({ givenWh }) => givenWh.neighbours);
  const sumSide = (side: 'usedWh' | 'givenWh' | 'storedWh', part: 'grid' | 'unsettled'): number =>
    sumWh(days, (day) => day[side][part]);
  const unsettledOutWh = sumSide('givenWh', 'unsettled');
  const isRoofUnknown = !hasRoof && sharedWh + sumSide('givenWh', 'grid') + unsettledOutWh > 0;
  const saved = days.flatMap((day) => (day.saved === null ? [] : BigInt(day.saved)));
  return {
    usedWh: use.all,
    sharedWh,
    isRoofUnknown,
    unsettledWh: sumSide('usedWh', 'unsettled') + sumSide('storedWh', 'unsettled') + unsettledOutWh,
    receivedWh:
      sumWh(days, ({ usedWh }) => usedWh.neighbours) +
      sumWh(days, ({ storedWh }) => storedWh.neighbours),
    madeWh: hasRoof ? sumWh(days, ({ madeWh }) => madeWh) : undefined,
    selfSufficiency: useWithRoof.all > 0 ? useWithRoof.own / useWithRoof.all : undefined,
    local: use.known > 0 && !isRoofUnknown ? use.local / use.known : undefined,
    saved: saved.length === 0 ? undefined : saved.reduce((a, b) => a + b),
  };
}
