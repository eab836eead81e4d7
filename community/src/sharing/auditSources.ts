// The part of the audit that ties the register's values to the files that were imported.
import { createHash } from 'node:crypto';
import { equalBytes } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { MAX_INTERVAL_FILE_BYTES } from '../../../core/src/limits.js';
import { formatDay } from '../../../bills/src/sharing/calendar.js';
import { readBytes } from '../../../formats/src/files/read.js';
import { readIntervalBytes } from '../../../formats/src/intervals/read.js';
import type { Register } from '../register/database.js';
import { Calendar, fillGaps, packSeries } from '../register/delivery.js';
import { normalisePoint } from '../register/points.js';
import { readSettings } from '../register/settings.js';
import { locateSource, parseReaderOptions, type Source } from '../register/sources.js';
import { NO_VERSION } from '../register/values.js';

function readDeliveries(register: Register, source: Source): Map<string, Uint8Array> {
  const bytes = readBytes(locateSource(register, source.hash), MAX_INTERVAL_FILE_BYTES);
  if (!equalBytes(createHash('sha256').update(bytes).digest(), source.hash))
    throw new ProtocolError('CHECK_FAILED', 'the copy was changed after its import');
  const calendar = new Calendar(readSettings(register));
  const file = readIntervalBytes(source.name, bytes, parseReaderOptions(source.options));
  const deliveries = new Map<string, Uint8Array>();
  for (const { point, direction, quantity, versionMs = NO_VERSION, values } of file.series)
    for (const [day, data] of packSeries(calendar, values, point).days) {
      const key = JSON.stringify([day, normalisePoint(point), direction, quantity, versionMs]);
      const earlier = deliveries.get(key);
      if (earlier !== undefined) fillGaps(data, earlier);
      deliveries.set(key, data);
    }
  return deliveries;
}

/** Reads a stored file again. Returns how the register differs from it, or undefined. */
export function findSourceFault(register: Register, source: Source): string | undefined {
  let expected: Map<string, Uint8Array>;
  try {
    expected = readDeliveries(register, source);
  } catch (error) {
    if (error instanceof ProtocolError) return error.message;
    throw error;
  }
  type Row = { day: number; point: string; versionMs: number; data: Uint8Array };
  const sql = 'SELECT * FROM deliveries WHERE source = ?';
  for (const row of register.all<Row & Record<'direction' | 'quantity', string>>(sql, source.id)) {
    const { day, point, direction, quantity, versionMs, data } = row;
    const key = JSON.stringify([day, point, direction, quantity, versionMs]);
    if (!equalBytes(expected.get(key) ?? new Uint8Array(0), data))
      return `the register has other values for ${point} on ${formatDay(day)}`;
    expected.delete(key);
  }
  const [missing] = expected.keys();
  if (missing === undefined) return undefined;
  const [day, point] = JSON.parse(missing) as [number, string];
  return `the register lacks its values for ${point} on ${formatDay(day)}`;
}
