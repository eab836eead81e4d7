// Applies a member list with its account holders, and withdraws the newest list that changed
// anything (docs/operators/register.md).
import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import { checkHolder, saveHolder } from '../mandates/changes.js';
import { findStoredHolder, type Holder } from '../mandates/mandate.js';
import { defineMeta, type Register } from '../register/database.js';
import { type HolderChange, type MemberImport, mergeMembers } from '../importing/importMembers.js';
import { LAST_LIST_NAME } from '../importing/importTables.js';
import { findLastClosedDay } from '../register/memberFacts.js';
import { dropEmpty, type ListedHolder, type MemberList } from '../importing/memberList.js';
import {
  findMember,
  listMembers,
  type Member,
  type MemberDetails,
  updateMember,
} from '../register/members.js';
import { normaliseName } from '../register/normaliseName.js';
import { listMemberPoints, type Point, savePoint } from '../register/points.js';
import { findLastSource } from '../register/sources.js';

const NO_HOLDER: Holder = { name: '', street: '', postcode: '', town: '', country: '', bic: '' };

/** All that a list can change about a member, as JSON. */
interface Snapshot {
  readonly details: MemberDetails & { readonly id: number };
  readonly holder: Holder;
  readonly points: readonly (Omit<Point, `${string}Ppm`> &
    Record<'factorPpm' | 'fractionPpm', string>)[];
  readonly facts: readonly Record<string, string | number>[];
}

/** Only its outline is checked, because it has the members' fields of the release that took it. */
const snapshotSchema = z.custom<Snapshot>(
  (value) => typeof value === 'object' && value !== null && 'details' in value,
);
const lastListSchema = z.object({
  importedMs: z.number(),
  closedDay: z.number().optional(),
  lastSource: z.number(),
  changes: z.array(z.object({ before: snapshotSchema.optional(), after: snapshotSchema })),
});
type LastList = Readonly<z.infer<typeof lastListSchema>>;
const LAST_LIST_META = defineMeta(LAST_LIST_NAME, lastListSchema);

function takeSnapshot(register: Register, { secret: _, ...details }: Member): Snapshot {
  const { id } = details;
  const snapshot = {
    details,
    holder: findStoredHolder(register, id) ?? NO_HOLDER,
    points: listMemberPoints(register, id),
    facts: register.all('SELECT * FROM member_facts WHERE member = ? ORDER BY name, fromDay', id),
  };
  return JSON.parse(
    JSON.stringify(snapshot, (_key, value) => (typeof value === 'bigint' ? String(value) : value)),
  );
}

/** Lists often repeat the member as the holder, also with the surname first. */
function renameHolder(stored: Holder, member: Member, listed: string | undefined): Holder {
  const sortWords = (name: string): string => normaliseName(name).split(/[ ,]+/).sort().join();
  if (!listed || sortWords(listed) === sortWords(stored.name || member.name)) return stored;
  const name = sortWords(listed) === sortWords(member.name) ? '' : listed;
  // The stored address was the previous holder's.
  return { ...NO_HOLDER, name, bic: stored.bic };
}

/** An address or a BIC that no bank would take is left out, and the rest is saved. */
function changeHolder(register: Register, member: Member, listed: ListedHolder): HolderChange {
  if (Object.keys(listed).length === 0) return { isChanged: false, faults: [] };
  const { name, bic, ...address } = listed;
  const stored = { ...(findStoredHolder(register, member.id) ?? NO_HOLDER) };
  let holder = renameHolder(stored, member, name);
  const faults: Explanation[] = [];
  for (const part of [address, dropEmpty({ bic })])
    try {
      holder = checkHolder({ ...holder, ...part });
    } catch (error) {
      if (!(error instanceof ExplainedError)) throw error;
      faults.push(explain('errors.members.holderLeftOut', { isBic: part !== address }));
    }
  const isChanged = !isDeepStrictEqual(holder, stored);
  if (isChanged) saveHolder(register, member.id, holder);
  return { isChanged, faults };
}

/** Call it inside `rehearse`, or inside `transact` and throw if there are errors. */
export function applyList(register: Register, list: MemberList): MemberImport {
  const takeAll = (): Snapshot[] => listMembers(register).map((one) => takeSnapshot(register, one));
  const old = new Map(takeAll().map((snapshot) => [snapshot.details.id, snapshot]));
  const result = mergeMembers(register, list, (member, listed) =>
    changeHolder(register, member, listed),
  );
  const changes = takeAll()
    .map((after) => ({ before: old.get(after.details.id), after }))
    .filter(({ before, after }) => !isDeepStrictEqual(before, after));
  const last: LastList = {
    importedMs: register.now(),
    closedDay: findLastClosedDay(register),
    lastSource: findLastSource(register),
    changes,
  };
  if (changes.length > 0) register.writeMeta(LAST_LIST_META, last);
  return result;
}

function findLastList(register: Register): LastList | undefined {
  const last = register.readMeta(LAST_LIST_META);
  return last && last.closedDay === findLastClosedDay(register) ? last : undefined;
}

export interface ListSummary {
  readonly importedMs: number;
  /** The names of the members. */
  readonly added: readonly string[];
  readonly changed: readonly string[];
}

/** Undefined if no list was imported since the last close or erasure. */
export function describeLastList(register: Register): ListSummary | undefined {
  const last = findLastList(register);
  if (last === undefined) return undefined;
  return {
    importedMs: last.importedMs,
    added: last.changes.flatMap(({ before, after }) => (before ? [] : after.details.name)),
    changed: last.changes.flatMap(({ before }) => before?.details.name ?? []),
  };
}

/** The members that any table but those of a list refers to, such as the ledger or the fees. */
function listUsedMembers(register: Register): Set<number> {
  const tables = register.all<{ name: string }>(
    `SELECT t.name FROM sqlite_schema AS t, pragma_table_info(t.name) AS c
     WHERE t.type = 'table' AND c.name = 'member'
       AND t.name NOT IN ('points', 'member_facts', 'mandate_holders', 'mandate_events')`,
  );
  const rows = tables.flatMap(({ name }) =>
    register.all<{ member: number }>(`SELECT DISTINCT member FROM "${name}"`),
  );
  return new Set(rows.map(({ member }) => member));
}

function restoreSnapshot(register: Register, { details, holder, points, facts }: Snapshot): void {
  updateMember(register, { ...(findMember(register, details.id) as Member), ...details });
  if (!isDeepStrictEqual(findStoredHolder(register, details.id) ?? NO_HOLDER, holder))
    saveHolder(register, details.id, holder);
  register.run('DELETE FROM member_facts WHERE member = ?', details.id);
  for (const fact of facts)
    register.run('INSERT INTO member_facts VALUES (?, ?, ?, ?, ?)', ...Object.values(fact));
  for (const { row, factorPpm, fractionPpm, ...hold } of points) {
    const isFree = register.get('SELECT 1 FROM points WHERE row = ?', row) === undefined;
    const parts = { factorPpm: BigInt(factorPpm), fractionPpm: BigInt(fractionPpm) };
    savePoint(register, { ...hold, ...parts, ...(isFree && { row }) });
  }
}

/** Values of a point that nobody holds would be beyond the reach of an erasure. */
function countUnheldValues(register: Register, { lastSource }: LastList): number {
  const sql = `SELECT count(*) AS count FROM deliveries
    WHERE source > ? AND point NOT IN (SELECT point FROM points)`;
  return register.get<{ count: number }>(sql, lastSource)?.count ?? 0;
}

/** `importedMs` identifies the list. Throws NOT_FOUND or CONFLICT, and then changes nothing. */
export function withdrawList(register: Register, importedMs: number): void {
  register.transact(() => {
    const last = findLastList(register);
    if (last?.importedMs !== importedMs)
      throw new ExplainedError('NOT_FOUND', explain('errors.members.noLastList'));
    const [used, unheld] = [listUsedMembers(register), countUnheldValues(register, last)];
    for (const { before, after } of last.changes) {
      const { id, name } = after.details;
      const member = findMember(register, id);
      const isUntouched = member && isDeepStrictEqual(takeSnapshot(register, member), after);
      if (!isUntouched || (before === undefined && used.has(id)))
        throw new ExplainedError('CONFLICT', explain('errors.members.listInUse', { name }));
      register.run('DELETE FROM points WHERE member = ?', id);
      if (before === undefined) register.run('DELETE FROM members WHERE id = ?', id);
    }
    for (const { before } of last.changes) if (before) restoreSnapshot(register, before);
    if (countUnheldValues(register, last) > unheld)
      throw new ExplainedError('CONFLICT', explain('errors.members.listHasValues'));
    register.writeMeta(LAST_LIST_META, null);
  });
}
