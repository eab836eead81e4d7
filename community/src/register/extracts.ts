// A source file that holds an erased member's values cannot be kept. Its extract is kept instead: a
// CSV file with all of its values that the register still has (docs/operators/register.md).
import { createHash } from 'node:crypto';
import { formatDay } from '../../../bills/src/sharing/calendar.js';
import { printMinimal } from '../../../core/src/decimal.js';
import type { Register } from './database.js';
import { storeSourceFile } from './sources.js';
import {
  type Delivery,
  NO_VERSION,
  QUALITIES,
  readQuality,
  readSlot,
  type SeriesDay,
  SLOT_BYTES,
} from './values.js';

const TITLES = 'point,direction,quantity,day,version,kWh of each interval';

function formatValue(data: Uint8Array, slot: number): string {
  const quality = QUALITIES[readQuality(data, slot)];
  if (quality === undefined) return '';
  const kwh = printMinimal(readSlot(data, slot), 6);
  return quality === 'measured' ? kwh : `${kwh} ${quality}`;
}

function formatRow({
  id,
  direction,
  quantity,
  day,
  versionMs,
  data,
}: SeriesDay & Delivery): string {
  const version = versionMs === NO_VERSION ? '' : new Date(versionMs).toISOString();
  const values = Array.from({ length: data.length / SLOT_BYTES }, (_, i) => formatValue(data, i));
  // A spreadsheet must not take the point for a formula.
  const point = `"${id.replace(/^[=+@-]/, "'$&").replaceAll('"', '""')}"`;
  return [point, direction, quantity, formatDay(day), version, ...values].join();
}

/**
 * The lines of a source's extract, from the register's values. The audit compares stored extracts
 * with them, so their form never changes.
 */
export function listExtractLines(register: Register, source: number): string[] {
  const rows = register.all<SeriesDay & Delivery>(
    `SELECT point AS id, * FROM deliveries WHERE source = ?
     ORDER BY point, direction, quantity, day, versionMs`,
    source,
  );
  return [TITLES, ...rows.map(formatRow)];
}

/** Inside a transaction. A source without values has none. Throws STORE_WRITE. */
export function storeExtract(register: Register, source: number): void {
  const lines = listExtractLines(register, source);
  const bytes = Buffer.from(`${lines.join('\n')}\n`);
  const hash = lines.length > 1 ? createHash('sha256').update(bytes).digest() : undefined;
  if (hash !== undefined) storeSourceFile(register, hash, bytes);
  register.run('UPDATE sources SET extract = ? WHERE id = ?', hash, source);
}
