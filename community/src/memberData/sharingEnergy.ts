// A member's energy in a `sharing` market. Billed days are shown as they were first billed, because
// a second version of the shares would show a neighbour's changed values. Open days have the
// member's own values and one rounded share for each whole day, as in `previewMember`.
import { sumOf } from '../../../core/src/amount.js';
import type { Direction } from '../../../market/src/sharing/model.js';
import { findLocalDay, formatDay } from '../../../bills/src/sharing/calendar.js';
import { findDayStart } from '../../../bills/src/calendar.js';
import type { Register } from '../register/database.js';
import { coversDay, listMemberPoints, normalisePoint, type Point } from '../register/points.js';
import { openPointNames } from '../register/pointNames.js';
import { readSettings } from '../register/settings.js';
import { readDayValues } from '../register/values.js';
import { listDays, listRuns, readMemberPoints } from '../sharing/frozen.js';
import { type Bucket, type Coverage, type Energy, type SpanEnergy, sumEnergy } from './model.js';
import { findOpenShares } from './openShares.js';

interface Days {
  readonly firstDay: number;
  readonly lastDay: number;
}

/** One point on one day, in 10^-6 kWh for each interval. */
interface Series {
  readonly direction: Direction;
  readonly metered: readonly bigint[];
  readonly shared?: readonly bigint[];
  readonly isProvisional?: boolean;
}

function readBilledDays(register: Register, member: number, days: Days): Map<number, Series[]> {
  const byDay = new Map<number, Series[]>();
  for (const whole of listRuns(register).filter(({ isClosed }) => isClosed)) {
    const firstDay = Math.max(whole.firstDay, days.firstDay);
    const lastDay = Math.min(whole.lastDay, days.lastDay);
    if (firstDay > lastDay) continue;
    const run = { ...whole, firstDay, lastDay };
    for (const point of readMemberPoints(register, member, { run }))
      byDay.set(point.day, [...(byDay.get(point.day) ?? []), point]);
  }
  return byDay;
}

/** Empty if none of the points has a value. */
function readOwnDay(register: Register, points: readonly Point[], day: number): Series[] {
  return points.flatMap((point) => {
    const { id, direction } = point;
    if (!coversDay(point, day)) return [];
    const values = readDayValues(register, { id, direction, quantity: 'metered', day });
    if (values === undefined) return [];
    const isProvisional = values.qualities.some((one) => !one || one === 'provisional');
    return [{ direction, metered: values.microKwh, isProvisional }];
  });
}

function addSeries(all: readonly Series[], pick: (values: readonly bigint[]) => bigint): Energy {
  const add = (field: 'metered' | 'shared'): Energy => {
    const [importWh = 0, exportWh = 0] = (['consumption', 'generation'] as const).map(
      (side) =>
        Number(sumOf(all.map((one) => (one.direction === side ? pick(one[field] ?? []) : 0n)))) /
        1000,
    );
    return { importWh, exportWh };
  };
  return { ...add('metered'), shared: all[0]?.shared && add('shared') };
}

/** Rounding must not lift a share above what the meter counted. */
const limitShare = (own: Energy, share: Energy | undefined): Energy | undefined =>
  share && {
    importWh: Math.min(share.importWh, own.importWh),
    exportWh: Math.min(share.exportWh, own.exportWh),
  };

export async function readSharingEnergy(
  register: Register,
  member: number,
  days: Days,
): Promise<SpanEnergy> {
  const { zone, intervalMs } = readSettings(register);
  const points = listMemberPoints(register, member);
  const billed = readBilledDays(register, member, days);
  const lastBilledDay = listRuns(register).findLast(({ isClosed }) => isClosed)?.lastDay ?? -1;
  const found = listDays(days)
    .map((day) => ({ day, series: billed.get(day) ?? readOwnDay(register, points, day) }))
    .filter(({ series }) => series.length > 0);
  const open = found.map(({ day }) => day).filter((day) => day > lastBilledDay);
  // The share of a running day grows with each live reading, and would give away every interval.
  const today = findLocalDay(zone, register.now());
  const ended = open.filter((day) => day < today);
  const { byDay, isPending } = await findOpenShares(register, member, ended);
  const daily = found.map(({ day, series }): Bucket => {
    const own = addSeries(series, sumOf);
    const shared = own.shared ?? limitShare(own, byDay.get(day));
    const startMs = findDayStart(zone, day);
    return { ...own, shared, startMs, isProvisional: !billed.has(day) };
  });
  const series = found[0]?.series ?? [];
  const listIntervals = (): Bucket[] =>
    (series[0]?.metered ?? []).map((_, i) => ({
      ...addSeries(series, (values) => values[i] ?? 0n),
      startMs: (daily[0]?.startMs ?? 0) + i * intervalMs,
      isProvisional: series.some(({ isProvisional }) => isProvisional),
    }));
  return {
    buckets: days.firstDay === days.lastDay ? listIntervals() : daily,
    periodMs: intervalMs,
    total: sumEnergy(daily),
    isOpen: open.length > 0,
    isPending,
  };
}

/** Only the days on which this member held the point count. */
function findValueDays(register: Register, point: Point): Partial<Days> {
  const sql = `SELECT min(day) AS firstDay, max(day) AS lastDay FROM deliveries
    WHERE point = ? AND direction = ? AND day BETWEEN ? AND ? AND quantity = 'metered'`;
  const held = [point.firstDay ?? 0, point.lastDay ?? Number.MAX_SAFE_INTEGER];
  return register.get<Partial<Days>>(sql, normalisePoint(point.id), point.direction, ...held) ?? {};
}

export function readSharingCoverage(register: Register, member: number): Coverage {
  const { zone } = readSettings(register);
  const all = listMemberPoints(register, member).map((point) => ({
    point,
    ...findValueDays(register, point),
  }));
  const findName = openPointNames(register, member);
  const today = findLocalDay(zone, register.now());
  const byMeter = new Map<string, Coverage['meters'][number]>();
  for (const { point, lastDay } of all) {
    const { id: number, direction } = point;
    const name = `${direction} ${normalisePoint(number)}`;
    const last = lastDay === undefined ? byMeter.get(name)?.lastDay : formatDay(lastDay);
    const own = findName(number);
    const { firstDay = 0 } = point;
    const start = !byMeter.has(name) && firstDay >= today && { startsOn: formatDay(firstDay) };
    byMeter.set(name, {
      ...byMeter.get(name),
      number,
      direction,
      lastDay: last,
      ...(own && { name: own }),
      ...start,
    });
  }
  const days = all.flatMap(({ firstDay, lastDay }) => [firstDay ?? [], lastDay ?? []].flat());
  const meters = [...byMeter.values()];
  if (days.length === 0) return { meters, range: undefined };
  const firstMs = findDayStart(zone, Math.min(...days));
  const lastMs = findDayStart(zone, Math.max(...days) + 1) - 1;
  return { meters, range: { firstMs, lastMs } };
}
