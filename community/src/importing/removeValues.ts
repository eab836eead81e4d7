// Removes the values of a source that is withdrawn or read anew.
import type { Register } from '../register/database.js';
import { findFirstShareDay, reviseShareDay } from '../register/settings.js';

/** Inside a transaction. The values of the `spared` points, given in normal form, stay. */
export function removeValues(
  register: Register,
  source: number,
  spared: readonly string[] = [],
): void {
  const own = 'source = ?1 AND point NOT IN (SELECT value FROM json_each(?2))';
  const values = [source, JSON.stringify(spared)];
  const days = `SELECT DISTINCT day FROM deliveries WHERE ${own}`;
  for (const { day } of register.all<{ day: number }>(days, ...values)) markRevised(register, day);
  const shares = `SELECT 1 FROM deliveries
    WHERE ${own} AND day = ?3 AND quantity = 'shared' LIMIT 1`;
  const hadFirstShares = register.get(shares, ...values, findFirstShareDay(register)) !== undefined;
  register.run(`DELETE FROM deliveries WHERE ${own}`, ...values);
  register.run(`DELETE FROM night_generation WHERE ${own}`, ...values);
  register.run('DELETE FROM dso_totals WHERE source = ?', source);
  if (hadFirstShares) reviseShareDay(register);
}

/** Notes that a known source has changed a day, if that is closed. Inside a transaction. */
export function markRevised(register: Register, day: number): void {
  const sql = 'SELECT day, max(run) FROM run_days WHERE day = ? GROUP BY day';
  register.run(`INSERT OR REPLACE INTO revised_days ${sql}`, day);
}

/** Whether a source that was known at the close has changed this version of a day since. */
export const isRevised = (register: Register, at: { day: number; run: number }): boolean =>
  register.get('SELECT 1 FROM revised_days WHERE day = ? AND run = ?', at.day, at.run) !==
  undefined;
