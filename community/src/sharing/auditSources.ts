// The part of the audit that ties the register's values to the files that were imported.
import { constants } from 'node:buffer';
import { equalBytes } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { MAX_INTERVAL_FILE_BYTES } from '../../../core/src/limits.js';
import { formatDay } from '../../../bills/src/sharing/calendar.js';
import { readBytes } from '../../../formats/src/files/read.js';
import { recodeAsReleased } from '../../../formats/src/files/text.js';
import { readIntervalBytes } from '../../../formats/src/intervals/read.js';
import type { Register } from '../register/database.js';
import { listExtractLines } from '../register/extracts.js';
import { Calendar } from '../importing/delivery.js';
import { hashFile } from '../importing/importFile.js';
import { addSeries, type Deliveries, readOwnDeliveries } from '../importing/importPlan.js';
import { normalisePoint } from '../register/points.js';
import { readSettings } from '../register/settings.js';
import {
  locateSource,
  parseReading,
  restoreReaderOptions,
  type Source,
} from '../register/sources.js';

function readCopy(register: Register, hash: Uint8Array, maxBytes: number): Uint8Array {
  const bytes = readBytes(locateSource(register, hash), maxBytes);
  if (!equalBytes(hashFile(bytes), hash))
    throw new ProtocolError('CHECK_FAILED', 'the copy was changed after its import');
  return bytes;
}

function readDeliveries(register: Register, source: Source, bytes: Uint8Array): Deliveries {
  const deliveries: Deliveries = new Map();
  if (source.withdrawnMs !== undefined) return deliveries;
  const [calendar, reading] = [new Calendar(readSettings(register)), parseReading(source)];
  for (const name of [source.name, ...(reading.otherNames ?? [])])
    for (const series of readIntervalBytes(name, bytes, restoreReaderOptions(source)).series)
      addSeries(deliveries, series, { calendar, reading });
  return deliveries;
}

function compareSource(register: Register, source: Source, bytes: Uint8Array): string | undefined {
  const expected = readDeliveries(register, source, bytes);
  for (const [key, { id, day, data }] of readOwnDeliveries(register, source.id)) {
    if (!equalBytes(expected.get(key)?.data ?? new Uint8Array(0), data))
      return `the register has other values for ${id} on ${formatDay(day)}`;
    expected.delete(key);
  }
  const [missing] = expected.values();
  return (
    missing &&
    `the register lacks its values for ${normalisePoint(missing.id)} on ${formatDay(missing.day)}`
  );
}

function compareExtract(register: Register, source: number, hash: Uint8Array): string | undefined {
  // The extract of a compressed file may be larger than any file that can be imported.
  const bytes = readCopy(register, hash, constants.MAX_STRING_LENGTH);
  const kept = Buffer.from(bytes).toString().trimEnd().split('\n');
  const held = listExtractLines(register, source);
  const line = kept.find((one, i) => one !== held[i]) ?? held[kept.length];
  const series = line?.split(',', 4).join(' ');
  return series && `the register differs from the file's extract at ${series}`;
}

/** Reads a stored file or its extract again. Returns how the register differs, if it does. */
export function findSourceFault(register: Register, source: Source): string | undefined {
  try {
    if (source.isStored === 0 && source.extract !== undefined)
      return compareExtract(register, source.id, source.extract);
    const bytes = readCopy(register, source.hash, MAX_INTERVAL_FILE_BYTES);
    const fault = compareSource(register, source, bytes);
    if (fault === undefined || parseReading(source).asReleased !== true) return fault;
    const faults: string[] = [];
    for (const text of recodeAsReleased(bytes)) {
      const found = compareSource(register, source, text);
      if (found === undefined) return undefined;
      faults.push(found);
    }
    return faults[0] ?? fault;
  } catch (error) {
    if (error instanceof ProtocolError) return error.message;
    throw error;
  }
}
