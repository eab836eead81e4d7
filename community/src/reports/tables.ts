// The register's tables of billed energy, and their part in export, erasure and retention. Both
// remove whose energy it was and keep the community's sums, so that old reports stay true.
import { z } from 'zod';
import { formatDay } from '../../../market/src/sharing/dates.js';
import { defineMeta, type Register } from '../register/database.js';
import type { RegisterExtension } from '../register/extension.js';
import { NEEDS_SCRUB_META } from '../register/settings.js';
import { addEnergy, type Energy, findMonth, NO_ENERGY, NOBODY, SUMS } from './energyStore.js';

const COLUMNS = `day INTEGER NOT NULL, member INTEGER NOT NULL, used INTEGER NOT NULL,
  generated INTEGER NOT NULL, bought INTEGER NOT NULL, sold INTEGER NOT NULL,
  PRIMARY KEY (day, member)`;

const listAmounts = (row: string): string => `${row}.number, json_extract(${row}.data, '$.to'),
  ${row}.member, ${row}.grossCents,
  CAST(json_extract(${row}.data, '$.savingCents."$n"') AS INTEGER)`;

// A month is named by its first day. `document_amounts` repeats what reports add up of a document,
// so that none has to be parsed.
const FIRST_SCHEMA = `
CREATE TABLE energy_days (${COLUMNS}) STRICT, WITHOUT ROWID;
CREATE TABLE energy_months (${COLUMNS}) STRICT, WITHOUT ROWID;
CREATE TABLE energy_hours (day INTEGER PRIMARY KEY, data TEXT NOT NULL) STRICT;
CREATE TABLE document_amounts (
  document TEXT PRIMARY KEY REFERENCES documents (number) ON DELETE CASCADE,
  lastDate TEXT NOT NULL, member INTEGER NOT NULL, grossCents INTEGER NOT NULL, savingCents INTEGER
) STRICT, WITHOUT ROWID;
INSERT INTO document_amounts SELECT ${listAmounts('documents')} FROM documents;
CREATE TRIGGER document_has_amounts AFTER INSERT ON documents BEGIN
  INSERT INTO document_amounts VALUES (${listAmounts('NEW')});
END;
`;

/** Moves the rows that `where` selects, with its one parameter, to nobody. */
function dropOwners(register: Register, table: string, where: string, value: number): void {
  const rows = `FROM ${table} WHERE member != ${NOBODY} AND ${where}`;
  register.run(
    `INSERT INTO ${table} SELECT day, ${NOBODY}, ${SUMS} ${rows} GROUP BY day
     ON CONFLICT DO UPDATE SET used = used + excluded.used, bought = bought + excluded.bought,
       generated = generated + excluded.generated, sold = sold + excluded.sold`,
    value,
  );
  register.run(`DELETE ${rows}`, value);
}

const OWNED_META = defineMeta('firstOwnedDay', z.number());

/** Before this day, the chain's retention has left only each member's months. */
export const readFirstOwnedDay = (register: Register): number => register.readMeta(OWNED_META) ?? 0;

/** Removes whose energy it was in the whole months before `day`. Returns whether that is new. */
export function expireDays(register: Register, day: number): boolean {
  const { firstDay } = findMonth(day);
  if (firstDay <= readFirstOwnedDay(register)) return false;
  register.transact(() => {
    dropOwners(register, 'energy_days', 'day < ?', firstDay);
    register.writeMeta(OWNED_META, firstDay);
    register.writeMeta(NEEDS_SCRUB_META, true);
  });
  return true;
}

const MICRO_KWH_PER_KWH = 1_000_000;

/**
 * An erased member's days would show their absences. What they had in one month of one run is
 * therefore spread evenly over those days, and their meter's totals keep only whole kWh.
 */
export function flattenDays(register: Register, member: number): void {
  const rows = register.all<Energy & { day: number; run?: number }>(
    `SELECT *, (SELECT run FROM document_runs WHERE energy_days.day BETWEEN firstDay AND lastDay)
     AS run FROM energy_days WHERE member = ? ORDER BY day`,
    member,
  );
  const spans = new Map<string, typeof rows>();
  for (const row of rows) {
    const key = `${row.run} ${findMonth(row.day).firstDay}`;
    if (!spans.get(key)?.push(row)) spans.set(key, [row]);
  }
  const roundUp = (microKwh: number): number =>
    Math.ceil(microKwh / MICRO_KWH_PER_KWH) * MICRO_KWH_PER_KWH;
  const update = `UPDATE energy_days SET (used, generated, bought, sold) = (?, ?, ?, ?)
    WHERE day = ? AND member = ?`;
  for (const days of spans.values()) {
    const { used, generated, bought, sold } = days.reduce(addEnergy, NO_ENERGY);
    for (const [i, { day }] of days.entries()) {
      const parts = [roundUp(used), roundUp(generated), bought, sold].map((sum) =>
        Math.floor((sum + i) / days.length),
      );
      register.run(update, ...parts, day, member);
    }
  }
  for (const { firstDay, lastDay } of new Map(
    rows.map(({ day }) => [findMonth(day).firstDay, findMonth(day)]),
  ).values())
    register.run(
      `UPDATE energy_months SET (used, generated, bought, sold) = (SELECT ${SUMS} FROM energy_days
         WHERE member = ?1 AND day BETWEEN ?2 AND ?3) WHERE member = ?1 AND day = ?2`,
      ...[member, firstDay, lastDay],
    );
}

export const ENERGY_TABLES: RegisterExtension = {
  name: 'energy',
  migrations: [FIRST_SCHEMA],
  exportMember: (register, { id }) =>
    register
      .all<Energy & { day: number }>(
        'SELECT * FROM energy_months WHERE member = ? ORDER BY day',
        id,
      )
      .map(({ day, used, generated, bought, sold }) => ({
        month: formatDay(day).slice(0, -3),
        usedMicroKwh: String(used),
        generatedMicroKwh: String(generated),
        boughtMicroKwh: String(bought),
        soldMicroKwh: String(sold),
      })),
  eraseMember(register, { id }) {
    flattenDays(register, id);
    for (const table of ['energy_days', 'energy_months'])
      dropOwners(register, table, 'member = ?', id);
    return [];
  },
  applyRetention(register, { valuesBeforeDay, invoicesBeforeDay }) {
    // A member's days show their absences, and go with the values. Months say what invoices say.
    const firstKeptDay = findMonth(Math.max(0, valuesBeforeDay)).firstDay;
    dropOwners(register, 'energy_days', 'day < ?', firstKeptDay);
    dropOwners(register, 'energy_months', 'day < ?', Math.min(firstKeptDay, invoicesBeforeDay));
  },
};
