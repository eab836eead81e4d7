// Deletes what has outlived its retention period. It runs after the first write of each day,
// unless the date is in doubt, and never deletes an open item.
import { DAY_MS } from '../../../core/src/time.js';
import type { Register } from '../register/database.js';
import { deleteMember, listObstacles, recordErasures, scrubRegister } from './erase.js';
import { EXTENSIONS } from './extensions.js';
import { RETENTION_GRACE_DAYS } from '../register/limits.js';
import { findMember, type Member } from '../register/members.js';
import {
  FIRST_KEPT_DAY_META,
  NEEDS_SCRUB_META,
  readFirstKeptDay,
  readRetention,
  type Retention,
  RETENTION_DAY_META,
} from '../register/settings.js';
import { DROP_SOURCES } from '../register/sources.js';
import { isDateTrusted } from '../register/trustedDate.js';

function findFirstNeededDay(register: Register, graceMs: number): number {
  const recent = register.get<{ day?: number }>(
    `SELECT min((SELECT min(day) FROM deliveries WHERE source = sources.id)) AS day
     FROM sources WHERE importedMs > ?`,
    graceMs,
  );
  const unbilled = EXTENSIONS.map((extension) => extension.findFirstNeededDay?.(register));
  return Math.min(...[recent?.day, ...unbilled].map((day) => day ?? Infinity));
}

function deleteValues(register: Register, beforeDay: number): void {
  const sql = 'SELECT max(day) AS day FROM deliveries WHERE day < ?';
  const lastDay = register.get<{ day?: number }>(sql, beforeDay)?.day;
  if (lastDay === undefined) return;
  register.run(
    `${DROP_SOURCES}, extract = NULL WHERE id IN (SELECT source FROM deliveries WHERE day < ?)`,
    beforeDay,
  );
  register.run('DELETE FROM deliveries WHERE day < ?', beforeDay);
  register.writeMeta(FIRST_KEPT_DAY_META, Math.max(readFirstKeptDay(register), lastDay + 1));
}

/** Members whose last point ended before that day, and who have no account on the chain. */
function listFormerMembers(register: Register, beforeDay: number, graceMs: number): Member[] {
  const rows = register.all<{ id: number }>(
    `SELECT members.id FROM members JOIN points ON member = members.id
     WHERE changedMs <= ?2 AND account = '' GROUP BY members.id
     HAVING max(coalesce(lastDay, ?1)) < ?1`,
    ...[beforeDay, graceMs],
  );
  return rows
    .flatMap(({ id }) => findMember(register, id) ?? [])
    .filter((member) => listObstacles(register, member).length === 0);
}

const countChanges = (register: Register): number =>
  register.get<{ count: number }>('SELECT total_changes() AS count')?.count ?? 0;

/** The first days that are kept. Whole months expire, so the database is rewritten once a month. */
export const computeKeptDays = (now: Date, { valueMonths, invoiceYears }: Retention) => ({
  expiryDay: Date.UTC(now.getUTCFullYear(), now.getUTCMonth() - valueMonths) / DAY_MS,
  invoicesBeforeDay: Date.UTC(now.getUTCFullYear() - invoiceYears, 0) / DAY_MS,
});

export function applyRetention(register: Register): void {
  const now = new Date(register.now());
  const today = Math.floor(now.getTime() / DAY_MS);
  if (register.readMeta(RETENTION_DAY_META) === today || !isDateTrusted(register)) return;
  const { expiryDay, invoicesBeforeDay } = computeKeptDays(now, readRetention(register));
  const graceMs = now.getTime() - RETENTION_GRACE_DAYS * DAY_MS;
  const hasDeleted = register.transact(() => {
    register.writeMeta(RETENTION_DAY_META, today);
    const changesBefore = countChanges(register);
    const valuesBeforeDay = Math.min(expiryDay, findFirstNeededDay(register, graceMs));
    for (const extension of EXTENSIONS)
      extension.applyRetention?.(register, { valuesBeforeDay, invoicesBeforeDay });
    deleteValues(register, valuesBeforeDay);
    const former = listFormerMembers(register, valuesBeforeDay, graceMs);
    for (const member of former) deleteMember(register, member);
    if (countChanges(register) === changesBefore) return false;
    register.writeMeta(NEEDS_SCRUB_META, true);
    if (former.length > 0) recordErasures(register, former);
    return true;
  });
  if (hasDeleted) scrubRegister(register);
}
