// Finds the metering points whose values have stopped arriving through the inbox.
import { DAY_MS } from '../../../core/src/time.js';
import { findToday } from '../register/community.js';
import type { Register } from '../register/database.js';
import { findMember } from '../register/members.js';
import { coversDay, listPoints, normalisePoint } from '../register/points.js';

/** Grid operators deliver a day's values one or two days later, and some pause on weekends. */
const SILENT_DAYS = 4;
/** Files on so many of the last ten days with deliveries show that they come daily. */
const DAILY = { days: 5, of: 10 };

/** The day up to which every point should have values; undefined without a source's files. */
function findExpectedDay(register: Register): number | undefined {
  const ofInbox = "FROM inbox_files WHERE state = 'imported' AND kind = 'meters' AND source > 0";
  const last = register.get<{ ms?: number }>(`SELECT max(receivedMs) AS ms ${ofInbox}`)?.ms;
  if (last === undefined || !register.get('SELECT 1 FROM inbox_sources')) return undefined;
  const { days = 0 } =
    register.get<{ days: number }>(
      `SELECT count(DISTINCT receivedMs / ${DAY_MS}) AS days ${ofInbox} AND receivedMs > ?`,
      last - DAILY.of * DAY_MS,
    ) ?? {};
  if (days >= DAILY.days) return findToday(register) - 1;
  // Where files come monthly, a point is silent only if the others are not.
  return register.get<{ day?: number }>('SELECT max(day) AS day FROM deliveries')?.day;
}

export function listSilentPoints(register: Register): { name: string }[] {
  const day = findExpectedDay(register);
  if (day === undefined) return [];
  const firstDay = day - SILENT_DAYS + 1;
  const sql = 'SELECT DISTINCT point, direction FROM deliveries WHERE day >= ?';
  const rows = register.all<{ point: string; direction: string }>(sql, firstDay);
  const heard = new Set(rows.map(({ point, direction }) => `${direction} ${point}`));
  return listPoints(register)
    .filter((point) => coversDay(point, firstDay) && coversDay(point, day))
    .filter(({ id, direction }) => !heard.has(`${direction} ${normalisePoint(id)}`))
    .map(({ id, member }) => ({ name: findMember(register, member)?.name || id }));
}
