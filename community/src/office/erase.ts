// Erases a member for good: identity, secret, points, values and source files, and the traces of
// all these in SQLite's free pages and log (docs/operators/register.md).
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { ProtocolError } from '../../../core/src/errors.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { isZip, listZipEntries } from '../../../formats/src/table/zip.js';
import { locateRegister, type Register } from '../register/database.js';
import {
  addErasures,
  computeErasureMark,
  findErasures,
  locateBackupErasures,
} from '../register/erasureList.js';
import type { Obstacle } from '../register/extension.js';
import { forgetFiles, hasCopy, locateCopy, sweepCopies } from '../register/inboxTables.js';
import { REGISTER_BUSY_MS } from '../register/limits.js';
import { NEEDS_SCRUB_META } from '../register/settings.js';
import { EXTENSIONS } from './extensions.js';
import { listRefundObstacles } from './refundPeriod.js';
import { listMailAddresses, listMembers, type Member } from '../register/members.js';
import { listMemberPoints, listPointIds, normalisePoint } from '../register/points.js';
import { listSavedProfiles } from '../importing/savedProfiles.js';
import {
  DROP_SOURCES,
  findKeptHash,
  listSources,
  locateSource,
  type Source,
  sweepSourceFiles,
} from '../register/sources.js';
import { storeExtract } from '../register/extracts.js';
import { findSourceFault } from '../sharing/auditSources.js';
import { recordErasedAccounts } from './erasedAccounts.js';

export interface KnownBackup {
  readonly path: string;
  readonly made: string;
  /** False if it has been moved or deleted. */
  readonly exists: boolean;
}

export interface Erasure {
  readonly points: number;
  readonly days: number;
  readonly sourceFiles: number;
  /** The names of the saved profiles that are deleted. */
  readonly profiles: readonly string[];
  /** What the register keeps, one sentence each. */
  readonly retained: readonly string[];
  /** The files that were imported, where they are still in their place. They are not Busbar's. */
  readonly originals: readonly string[];
}

/** Shorter text would match source files by chance. */
const MIN_SEARCH_CHARS = 6;

/** Deliveries of a member's points, except on days on which somebody else holds them. */
const OF_MEMBER = `deliveries WHERE point IN (SELECT point FROM points WHERE member = ?1)
  AND NOT EXISTS (SELECT 1 FROM points AS other
    WHERE other.member != ?1 AND other.point = deliveries.point
      AND other.direction = deliveries.direction
      AND day BETWEEN coalesce(other.firstDay, day) AND coalesce(other.lastDay, day))`;

/** `onChain` are those of `fetchAccountObstacles`. */
export const listObstacles = (
  register: Register,
  member: Member,
  onChain: Obstacle[] = [],
): Obstacle[] => [
  ...onChain,
  ...EXTENSIONS.flatMap((extension) => extension.listObstacles?.(register, member) ?? []),
  ...listRefundObstacles(register, member.id),
];

export const listBackups = (register: Register): KnownBackup[] =>
  register
    .all<{ path: string; madeMs: number }>('SELECT * FROM backups ORDER BY madeMs')
    .map(({ path, madeMs }) => ({
      path,
      made: new Date(madeMs).toISOString(),
      exists: existsSync(path),
    }));

/** A workbook is searched unpacked, piece by piece. One that is damaged counts as a match. */
function containsAny(path: string, texts: readonly string[]): boolean {
  const bytes = readFileSync(path);
  if (!isZip(bytes)) return texts.some((text) => bytes.includes(text));
  const overlap = Math.max(1, ...texts.map((text) => Buffer.byteLength(text)));
  let window = Buffer.alloc(0);
  try {
    for (const entry of listZipEntries(path, bytes))
      for (const piece of entry.inflate()) {
        window = Buffer.concat([window.subarray(-overlap), piece]);
        if (texts.some((text) => window.includes(text))) return true;
      }
  } catch (error) {
    if (error instanceof ProtocolError) return true;
    throw error;
  }
  return false;
}

/** The texts by which a file mentions the member. */
function listTraces(register: Register, member: Member): string[] {
  const isOwn = (id: string): boolean =>
    register.get(
      'SELECT 1 FROM points WHERE point = ? AND member != ?',
      ...[normalisePoint(id), member.id],
    ) === undefined;
  const ids = listPointIds(register, member.id);
  return [member.name, member.iban, ...listMailAddresses(member), ...ids.filter(isOwn)].filter(
    (text) => text.length >= MIN_SEARCH_CHARS,
  );
}

/** The inbox's copies that mention the member are dropped, and never taken in again. */
function forgetInboxFiles(register: Register, member: Member): void {
  const texts = listTraces(register, member);
  // A successor's point is searched too, because its waiting values may be the member's.
  const ids = listPointIds(register, member.id);
  const all = [...texts, ...ids.filter((id) => id.length >= MIN_SEARCH_CHARS)];
  const sql = `SELECT 1 FROM sources WHERE hash = ?2 AND id IN (SELECT source FROM ${OF_MEMBER})`;
  forgetFiles(register, (file) => {
    const listed = `${file.name} ${file.sender} ${file.reason}`.toLowerCase();
    if (all.some((text) => listed.includes(text.toLowerCase()))) return true;
    if (register.get(sql, member.id, file.hash) !== undefined) return true;
    return hasCopy(register, file) && containsAny(locateCopy(register, file), all);
  });
}

/** Files with the member's values, and those that only mention the member. */
function findSources(register: Register, member: Member): Source[] {
  const rows = register.all<{ source: number }>(
    `SELECT DISTINCT source FROM ${OF_MEMBER}`,
    member.id,
  );
  const withValues = new Set(rows.map(({ source }) => source));
  const texts = listTraces(register, member);
  return listSources(register).filter((source) => {
    if (withValues.has(source.id) || texts.some((text) => source.name.includes(text))) return true;
    const path = locateSource(register, source.hash);
    return existsSync(path) && containsAny(path, texts);
  });
}

/** Files follow in `scrubRegister`. */
function deleteRows(register: Register, member: Member, sources: readonly Source[]): Erasure {
  const points = listMemberPoints(register, member.id).length;
  const sql = `SELECT count(DISTINCT day) AS days FROM ${OF_MEMBER}`;
  const days = register.get<{ days: number }>(sql, member.id)?.days ?? 0;
  const saved = listSavedProfiles(register).map(({ name }) => name);
  recordErasedAccounts(register, member);
  const retained = EXTENSIONS.flatMap((one) => one.eraseMember?.(register, member) ?? []);
  const left = new Set(listSavedProfiles(register).map(({ name }) => name));
  const profiles = saved.filter((name) => !left.has(name));
  register.run(`DELETE FROM ${OF_MEMBER}`, member.id);
  register.run('DELETE FROM members WHERE id = ?', member.id);
  for (const { id } of sources) register.run(`${DROP_SOURCES}, extract = NULL WHERE id = ?`, id);
  register.writeMeta(NEEDS_SCRUB_META, true);
  const sourceFiles = sources.filter(findKeptHash).length;
  const originals = [...new Set(sources.map(({ name }) => findOriginal(name)))];
  return { points, days, sourceFiles, profiles, retained, originals: originals.filter(Boolean) };
}

/** Changes nothing. */
export const previewErasure = (register: Register, member: Member): Erasure =>
  register.rehearse(() => deleteRows(register, member, findSources(register, member)));

/** Inside a transaction. The others' values in the member's source files are kept as extracts. */
export function deleteMember(register: Register, member: Member): Erasure {
  const sources = findSources(register, member);
  // An extract vouches for the register's values, so they must be those of the file.
  const checked = sources.filter(
    (source) => findKeptHash(source) && findSourceFault(register, source) === undefined,
  );
  forgetInboxFiles(register, member);
  const erasure = deleteRows(register, member, sources);
  for (const { id } of checked) storeExtract(register, id);
  return erasure;
}

/** The file, or the archive that held it; empty if it is gone. */
function findOriginal(name: string): string {
  const path = /^.*?\.(zip|gz)(?=\/)/i.exec(name)?.[0] ?? name;
  return path !== '' && existsSync(path) ? path : '';
}

/** Removes deleted data from the disk. False if another process holds on to the log. */
export function scrubRegister(register: Register): boolean {
  sweepSourceFiles(register);
  sweepCopies(register);
  rmSync(locateRegister(register.dir).backupCopy, { recursive: true, force: true });
  register.vacuum();
  // The continuous backup empties the log too, once it is long.
  if (!register.emptyLog(REGISTER_BUSY_MS)) return false;
  register.transact(() => register.writeMeta(NEEDS_SCRUB_META, false));
  return true;
}

/**
 * Adds members to the list of erasures, and copies it beside each backup that is still in its
 * place. Call it last in the transaction: from then on the erasure happens even after a crash.
 */
export function recordErasures(register: Register, members: readonly Member[]): void {
  const { erasures } = locateRegister(register.dir);
  addErasures(erasures, members.map(computeErasureMark));
  const marks = findErasures(erasures);
  for (const { path } of listBackups(register).filter(({ exists }) => exists)) {
    try {
      addErasures(locateBackupErasures(path), marks);
    } catch (error) {
      // A backup on a read-only disk must not prevent the erasure; the command names it.
      if (!(error instanceof ProtocolError)) throw error;
    }
  }
}

/** Throws NOT_READY for an obstacle. `force` overrides those that allow it. */
export function eraseMember(
  register: Register,
  member: Member,
  force = false,
  onChain: Obstacle[] = [],
): Erasure {
  const erasure = register.transact(() => {
    const obstacles = listObstacles(register, member, onChain).filter(
      (one) => !(force && one.canForce),
    );
    if (obstacles.length > 0) {
      const reasons = obstacles
        .map(({ reason }) => reason)
        .reduce((first, next) => explain('errors.office.twoObstacles', { first, next }));
      const values = {
        number: member.number,
        reasons,
        canForce: obstacles.every(({ canForce }) => canForce),
      };
      throw new ExplainedError('NOT_READY', explain('errors.office.notErased', values));
    }
    const deleted = deleteMember(register, member);
    recordErasures(register, [member]);
    return deleted;
  });
  // Files that were dropped on the console in the last hour may name the member.
  rmSync(locateRegister(register.dir).uploads, { recursive: true, force: true });
  if (!scrubRegister(register))
    throw new ExplainedError(
      'NOT_READY',
      explain('errors.office.logNotEmptied', { number: member.number }),
    );
  return erasure;
}

/** Finishes interrupted erasures, and repeats them on a restored database. */
export function applyErasures(register: Register): void {
  const marks = new Set(findErasures(locateRegister(register.dir).erasures));
  const listErased = (): Member[] =>
    listMembers(register).filter((member) => marks.has(computeErasureMark(member)));
  if (marks.size > 0 && listErased().length > 0)
    register.transact(() => {
      for (const member of listErased()) deleteMember(register, member);
    });
  if (register.readMeta(NEEDS_SCRUB_META) === true) scrubRegister(register);
}
