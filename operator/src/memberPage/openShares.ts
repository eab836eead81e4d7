// Each member's share of the days that are not billed yet. A day's allocation needs everybody's
// values, so it is computed once for all members, and only the rounded sums of the day are kept.
import { createHash } from 'node:crypto';
import { setImmediate } from 'node:timers/promises';
import { sumOf } from '../../../core/src/amount.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { allocateShares } from '../../../market/src/sharing/allocate.js';
import { writeTaggedJson } from '../../../rpc/src/protocol/taggedJson.js';
import { createLocalDay } from '../../../rpc/src/sharing/calendar.js';
import type { Register } from '../register/database.js';
import { coversDay, listPoints, type Point } from '../register/points.js';
import { readSettings } from '../register/settings.js';
import { readDay } from '../register/values.js';
import { collectPoint, Findings, MIN_HIDING_MEMBERS } from '../sharing/days.js';
import { roundDayShare } from '../sharing/status.js';
import { Cache } from './cache.js';
import type { Energy } from './model.js';

/** By the member's id. */
type DayShares = ReadonlyMap<number, Energy>;

const MAX_CACHED_DAYS = 800;
/** One request allocates this many days of single points, and leaves the rest to the next. */
const MAX_POINT_DAYS = 4000;

const cache = new Cache<DayShares>(MAX_CACHED_DAYS);

/**
 * Empty while values are missing: a share would then depend on the few neighbours whose values have
 * arrived, and its next change on the one whose values follow.
 */
function allocateDay(register: Register, day: number, all: readonly Point[]): DayShares {
  const { zone, intervalMs, key } = readSettings(register);
  const calendar = createLocalDay(zone, day, intervalMs);
  const findings = new Findings();
  const source = { calendar, key, findings, lookUp: readDay(register, day) };
  const points = all.flatMap((point) => (coversDay(point, day) ? collectPoint(point, source) : []));
  const byMember = new Map<number, { importWh: number; exportWh: number }>();
  const isTooSmall = new Set(points.map(({ member }) => member)).size < MIN_HIDING_MEMBERS;
  if (isTooSmall || findings.list().some(({ kind }) => kind === 'gap')) return byMember;
  try {
    for (const [i, { direction, shared }] of allocateShares(key, points).entries()) {
      const member = points[i]?.member ?? 0;
      const sum = byMember.get(member) ?? { importWh: 0, exportWh: 0 };
      const wh = Number(roundDayShare(sumOf(shared)) / 1000n);
      sum[direction === 'consumption' ? 'importWh' : 'exportWh'] += wh;
      byMember.set(member, sum);
    }
  } catch (error) {
    // Fractions above 100 % are the operator's to correct. The member's own values still show.
    if (!(error instanceof ProtocolError)) throw error;
  }
  return byMember;
}

/** Every import, replacement and deletion of a value changes the rows of its day. */
const readDayVersion = (register: Register, day: number): string | undefined =>
  register.get<{ version: string }>(
    "SELECT count(*) || ' ' || total(rowid) || ' ' || total(source) AS version " +
      'FROM deliveries WHERE day = ?',
    day,
  )?.version;

export interface OpenShares {
  readonly byDay: ReadonlyMap<number, Energy | undefined>;
  readonly isPending: boolean;
}

export async function findOpenShares(
  register: Register,
  member: number,
  days: readonly number[],
): Promise<OpenShares> {
  const byDay = new Map<number, Energy | undefined>();
  if (days.length === 0) return { byDay, isPending: false };
  const points = listPoints(register);
  const facts = writeTaggedJson([readSettings(register).key, points]);
  const common = createHash('sha256').update(facts).digest('hex');
  let pointDays = 0;
  for (const day of days) {
    const version = `${common} ${readDayVersion(register, day)}`;
    let shares = cache.find(register, day, version);
    if (shares === undefined && pointDays < MAX_POINT_DAYS) {
      shares = cache.save(register, day, allocateDay(register, day, points), version);
      pointDays += points.length;
      // Other requests share this thread.
      await setImmediate();
    }
    if (shares !== undefined) byDay.set(day, shares.get(member));
  }
  return { byDay, isPending: byDay.size < days.length };
}
