// The imports that the register knows, with what each has brought.
import { formatDay } from '../../../bills/src/sharing/calendar.js';
import type { Register } from '../register/database.js';
import { parseReading, type Source } from '../register/sources.js';
import { countValues } from '../register/values.js';

export interface ImportEntry {
  readonly id: number;
  /** Empty once erasure or retention has removed it. */
  readonly name: string;
  readonly importedMs: number;
  readonly format: string;
  readonly profile: string | undefined;
  readonly points: number;
  readonly days: number;
  readonly firstDay: string | undefined;
  readonly lastDay: string | undefined;
  /** All that it has brought, also those that are no longer in force. */
  readonly values: number;
  readonly withdrawnMs: number | undefined;
}

export const listSourceDays = (register: Register, source: number): number[] =>
  register
    .all<{ day: number }>(
      `SELECT day FROM deliveries WHERE source = ?1
       UNION SELECT day FROM dso_totals WHERE source = ?1 ORDER BY day`,
      source,
    )
    .map(({ day }) => day);

export function describeImport(register: Register, source: Source): ImportEntry {
  const { id, name, importedMs, format, withdrawnMs } = source;
  const days = listSourceDays(register, id);
  const points = new Set<string>();
  let values = 0;
  const sql = 'SELECT point, data FROM deliveries WHERE source = ? AND day = ?';
  for (const day of days)
    for (const { point, data } of register.all<{ point: string; data: Uint8Array }>(sql, id, day)) {
      points.add(point);
      values += countValues(data);
    }
  const [firstDay, lastDay] = [days[0], days.at(-1)].map((day) =>
    day === undefined ? undefined : formatDay(day),
  );
  return {
    id,
    name,
    importedMs,
    format,
    profile: parseReading(source).profile,
    points: points.size,
    days: days.length,
    firstDay,
    lastDay,
    values,
    withdrawnMs,
  };
}

/** Newest first. `before` is the id at which the previous page ended. */
export function listImports(
  register: Register,
  page: { readonly limit?: number | undefined; readonly before?: number | undefined } = {},
): { imports: ImportEntry[]; hasMore: boolean } {
  const { limit = 50, before = Number.MAX_SAFE_INTEGER } = page;
  return register.read(() => {
    const sql = 'SELECT * FROM sources WHERE id < ? ORDER BY id DESC LIMIT ?';
    const sources = register.all<Source>(sql, before, limit + 1);
    const imports = sources.slice(0, limit).map((source) => describeImport(register, source));
    return { imports, hasMore: sources.length > limit };
  });
}
