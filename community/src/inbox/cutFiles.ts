// Files that are only partly written: how they show, and how a file that continues one replaces it
// (docs/spec/billing.md, "The inbox").
import { createHash } from 'node:crypto';
import { rmSync } from 'node:fs';
import { basename } from 'node:path';
import { findLocalDay } from '../../../bills/src/sharing/calendar.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { MAX_INTERVAL_FILE_BYTES } from '../../../core/src/limits.js';
import { attempt } from '../../../formats/src/files/fileError.js';
import { readBytes } from '../../../formats/src/files/read.js';
import { isNem12 } from '../../../formats/src/intervals/nem12.js';
import type { DataFile } from '../../../formats/src/intervals/read.js';
import type { SeriesTotal } from '../../../formats/src/intervals/totals.js';
import {
  beginsAlike,
  endsInDate,
  lacksCells,
  lacksDigits,
} from '../../../formats/src/table/cutRow.js';
import { listTables } from '../../../formats/src/table/open.js';
import type { Row } from '../../../formats/src/table/table.js';
import { isZip } from '../../../formats/src/table/zip.js';
import { explain } from '../../../messages/src/explanation.js';
import { hashStarts, splitsRow } from '../importing/fileStarts.js';
import { readCommunity } from '../register/community.js';
import type { Register } from '../register/database.js';
import { type InboxFile, IS_BOOKED, locateCopy, readCopy } from '../register/inboxTables.js';
import { normalisePoint } from '../register/points.js';
import { listSourcesOfHash, locateSource, type Source } from '../register/sources.js';
import { withdrawImports } from '../sharing/withdrawImports.js';

export const INCOMPLETE = explain('errors.inbox.incomplete');
export const REPLACED = explain('errors.inbox.replaced');

export type Start = Pick<InboxFile, 'startBytes' | 'startHash'>;

const LINE_FEED = 0x0a;
/** Text in UTF-16 can end in fewer. */
const MIN_ZEROS = 4;
/** The rows with which the last one is compared. */
const COMPARED_ROWS = 200;
/** Different files share their titles, so only this much after the first line identifies one. */
const MIN_TELLING_BYTES = 40;
/** XML, JSON and EDIFACT have an end mark, which their readers demand. */
const MARKUP = /^\W{0,8}?(<|[{[]\s*["{[]|UN[AB])/;

const trimZeros = (bytes: Uint8Array): Uint8Array =>
  bytes.subarray(0, bytes.findLastIndex((byte) => byte !== 0) + 1);

/**
 * Windows gives a copy its full length first, and the part that is not yet written reads as 0.
 * Binary files have zeros of their own.
 */
export function endsInZeros(bytes: Uint8Array): boolean {
  const written = trimZeros(bytes);
  return bytes.length - written.length >= MIN_ZEROS && !written.includes(0);
}

/** Whether it is a text table whose last line has no end. */
export const isOpenEnded = (bytes: Uint8Array): boolean =>
  trimZeros(bytes).at(-1) !== LINE_FEED &&
  !isZip(bytes) &&
  !MARKUP.test(Buffer.from(bytes.subarray(0, 100)).toString('latin1'));

/** Of a table of meter data that is open-ended. */
export function endsInCutRow({ name, bytes }: DataFile): boolean {
  let rows: Row[] = [];
  const failure = attempt(() => {
    const table = listTables(name, bytes).find(({ head }) => head.at(-2)?.cells[1] !== undefined);
    if (table?.isUnterminated && !isNem12(table))
      table.visitRows((row) => {
        if (rows.push(row) > 2 * COMPARED_ROWS) rows = rows.slice(COMPARED_ROWS);
      });
  });
  const last = rows.pop();
  if (failure !== undefined || last === undefined) return false;
  const others = rows.filter((row) => beginsAlike(last, row));
  // A time that is cut can be another one, and no row shows its full form.
  if (others.length === 0) return endsInDate(last);
  return lacksCells(last, others) || lacksDigits(last, others);
}

/** Whether a longer file that begins with these bytes has supplied the values already. */
export function isStartOfImported(
  register: Register,
  { bytes }: DataFile,
  totals: readonly SeriesTotal[],
): boolean {
  const sql = `SELECT * FROM sources WHERE isStored
    AND id IN (SELECT source FROM deliveries WHERE day = ? AND point BETWEEN ? AND ? || 'z')`;
  const [first] = totals;
  if (first === undefined) return false;
  const [day, id] = [
    findLocalDay(readCommunity(register).zone, first.fromMs),
    normalisePoint(first.point),
  ];
  return register.all<Source>(sql, day, id, id).some(({ hash }) => {
    try {
      const whole = readBytes(locateSource(register, hash), MAX_INTERVAL_FILE_BYTES);
      return (
        whole.length > bytes.length && Buffer.from(bytes).equals(whole.subarray(0, bytes.length))
      );
    } catch (error) {
      if (error instanceof ProtocolError) return false;
      throw error;
    }
  });
}

const isTelling = (start: Uint8Array): boolean =>
  start.length > start.indexOf(LINE_FEED) + MIN_TELLING_BYTES;

/** Whether a longer bank export that begins with these bytes is booked, and not withdrawn. */
export function isStartOfBooked(register: Register, { bytes }: DataFile): boolean {
  const start = Buffer.from(trimZeros(bytes));
  const sql = `SELECT * FROM inbox_files WHERE ${IS_BOOKED} AND copyBytes > ?
    AND lower(hex(hash)) IN (SELECT bank_imports.digest FROM bank_imports)`;
  return (
    isTelling(start) &&
    register.all<InboxFile>(sql, start.length).some((file) => {
      const whole = readCopy(register, file);
      return whole !== undefined && start.equals(whole.subarray(0, start.length));
    })
  );
}

export function describeStart(bytes: Uint8Array | undefined): Start {
  const start = bytes && trimZeros(bytes);
  if (!start?.length) return { startBytes: undefined, startHash: undefined };
  return { startBytes: start.length, startHash: createHash('sha256').update(start).digest() };
}

function markReplaced(register: Register, file: InboxFile): void {
  const sql = `UPDATE inbox_files SET state = 'ignored', reason = ?, copyBytes = 0,
    startBytes = NULL, startHash = NULL WHERE id = ?`;
  register.transact(() => register.run(sql, JSON.stringify(REPLACED), file.id));
  rmSync(locateCopy(register, file), { force: true });
}

/** Its cut row may have named another point or time. False if billed values depend on it. */
function withdrawValues(register: Register, { hash, name }: InboxFile): boolean {
  const ids = (hash === undefined ? [] : listSourcesOfHash(register, hash))
    .filter((source) => source.withdrawnMs === undefined && source.name === name)
    .map(({ id }) => id);
  try {
    if (ids.length > 0) withdrawImports(register, ids);
    return true;
  } catch (error) {
    if (error instanceof ProtocolError && error.code === 'CONFLICT') return false;
    throw error;
  }
}

/**
 * Replaces the files that this one continues: those that wait and, if it `isImported`, those that
 * were imported with a cut row. The bank's import has corrected its own entries. Not inside a
 * transaction; after an interruption, the file is delivered again.
 */
export function replaceStarts(register: Register, file: DataFile, isImported: boolean): void {
  const bytes = trimZeros(file.bytes);
  const lengths = register
    .all<Start>('SELECT DISTINCT startBytes FROM inbox_files WHERE startBytes < ?', bytes.length)
    .map(({ startBytes = 0 }) => startBytes);
  const sql = `SELECT * FROM inbox_files
    WHERE startBytes = ? AND startHash = ? AND +state != 'dismissed'`;
  for (const [length, hash] of hashStarts(bytes, lengths))
    for (const start of register.all<InboxFile>(sql, length, hash)) {
      // Two flats without use get equal tables, and only their names state their points.
      const dependsOnName =
        start.hash !== undefined && !Buffer.from(start.digest).equals(start.hash);
      const needsName = dependsOnName || !isTelling(bytes.subarray(0, length));
      if (basename(start.name) !== basename(file.name) && needsName) continue;
      const hasImported = start.state === 'imported' || start.kind === 'points';
      if (hasImported && !isImported) continue;
      const isCut = hasImported && splitsRow(bytes, length);
      if (isCut ? withdrawValues(register, start) : start.state === 'waiting')
        markReplaced(register, start);
    }
}

/** A file of a folder has been loaded, which was empty or unreadable before. */
export function replaceUnread(register: Register, source: number, path: string): void {
  const sql = `SELECT * FROM inbox_files WHERE state = 'waiting' AND kind = 'other' AND source = ?
    AND name = ? AND hash IS NULL AND startBytes IS NULL`;
  for (const file of register.all<InboxFile>(sql, source, path)) markReplaced(register, file);
}

/**
 * An unknown file in a folder gives way to the next one of its name. An incomplete one goes on
 * waiting, because the next may be another day's.
 */
export function dismissEarlier(
  register: Register,
  { source, name, hash }: Pick<InboxFile, 'source' | 'name' | 'hash'>,
): void {
  const where = `state = 'waiting' AND kind = 'other' AND source = ? AND name = ? AND hash != ?
    AND reason != ?`;
  const values = [source, name, hash, JSON.stringify(INCOMPLETE)];
  if (register.get(`SELECT 1 FROM inbox_files WHERE ${where}`, ...values) === undefined) return;
  const sql = `UPDATE inbox_files SET state = 'dismissed' WHERE ${where}`;
  register.transact(() => register.run(sql, ...values));
}
