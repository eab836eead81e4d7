// Merges a list of members into the register. An empty cell changes nothing, and nobody is removed
// for being absent from the list.
import { z } from 'zod';
import { ProtocolError } from '../../../core/src/errors.js';
import { DAY_MS } from '../../../core/src/time.js';
import { ExplainedError, explainError } from '../../../messages/src/explainedError.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import { defineMeta, locateRegister, type Register } from '../register/database.js';
import { listEditedHolds, planHoldEdit } from '../register/editHolds.js';
import { findErasures } from '../register/erasureList.js';
import { MAX_NAMESAKES } from '../register/limits.js';
import { explainField, HOLDER_PARTS } from '../register/memberFields.js';
import type { Findings, ListEntry, ListedHolder, ListedPoint, MemberList } from './memberList.js';
import {
  addMember,
  DETAIL_NAMES,
  listMembers,
  type Member,
  type MemberDetails,
  updateMember,
} from '../register/members.js';
import { normaliseName } from '../register/normaliseName.js';
import { explainInLine, explainOmission, type Omission, Omissions } from './omissions.js';
import {
  listMemberPoints,
  listPoints,
  type NewPoint,
  normalisePoint,
  type Point,
  savePoint,
  WHOLE_PPM,
  listPendingPoints,
} from '../register/points.js';

export interface MemberChange {
  readonly number: string;
  readonly name: string;
  readonly status: 'new' | 'changed' | 'unchanged';
  /** The fields that change, `points` among them. */
  readonly changes: readonly string[];
}

export interface MemberImport extends Findings {
  readonly members: readonly MemberChange[];
  readonly notes: readonly Explanation[];
  /** What the list leaves open. It stops no import. */
  readonly questions: readonly Explanation[];
  readonly omitted: readonly Omission[];
}

/** The rows of one member. */
interface Person {
  readonly line: number;
  details: Partial<MemberDetails>;
  holder: ListedHolder;
  /** Of the row that gave the address. */
  addressCells: ListEntry['addressCells'];
  readonly points: (ListedPoint & { readonly line: number })[];
}

const listDifferences = (a: Partial<MemberDetails>, b: Partial<MemberDetails>) =>
  DETAIL_NAMES.filter((name) => a[name] && b[name] && a[name] !== b[name]);

const isSameHolder = (listed: ListedHolder, holder: ListedHolder): boolean =>
  HOLDER_PARTS.every(
    (part) => !listed[part] || normaliseName(listed[part]) === normaliseName(holder[part]),
  );

const identifyPoint = ({ id, direction }: ListedPoint): string =>
  `${direction} ${normalisePoint(id)}`;

/** A member can have metering points at several addresses. The first is the one for invoices. */
function dropOtherAddress(entry: ListEntry, person: Person | undefined, omissions: Omissions) {
  const { line, details, points, addressCells } = entry;
  if (!details.number || !details.address || !person?.details.address || points.length === 0)
    return details;
  if (details.address !== person.details.address)
    for (const [column, cell] of addressCells)
      if (cell !== person.addressCells.get(column)) omissions.add(column, 'otherAddress', line);
  return { ...details, address: person.details.address };
}

/** Rows belong together if they have one number, or else one name, and nothing differs. */
function groupRows(
  entries: readonly ListEntry[],
  { warnings, errors }: Findings,
  omissions: Omissions,
): Person[] {
  const groups = new Map<string, Person[]>();
  const people: Person[] = [];
  for (const entry of entries) {
    const { line, points, addressCells } = entry;
    const { number, name } = entry.details;
    const key = number ? `#${number}` : ` ${normaliseName(name)}`;
    const alike = groups.get(key) ?? [];
    const [first] = alike;
    const details = dropOtherAddress(entry, first, omissions);
    if (details.name === undefined && (first === undefined || !details.number)) {
      errors.push(explainInLine(line, explain('errors.members.nameMissing')));
      continue;
    }
    const fitting = alike.filter((other) => listDifferences(other.details, details).length === 0);
    let [person] = fitting;
    const isCrowded = person === undefined && alike.length === MAX_NAMESAKES;
    if (fitting.length > 1 || isCrowded)
      errors.push(explainInLine(line, explain('errors.members.nameAmbiguous')));
    if (isCrowded) break;
    if (first !== undefined && person === undefined) {
      const fields = listDifferences(first.details, details)
        .map(explainField)
        .reduce((first, next) => explain('errors.members.comma', { first, next }));
      const values = { first: first.line, line, fields };
      if (details.number) {
        errors.push(explain('errors.members.numberDiffers', values));
        continue;
      }
      warnings.push(explain('errors.members.nameDiffers', values));
    }
    if (person === undefined) {
      person = { line, details, holder: {}, addressCells, points: [] };
      groups.set(key, [...alike, person]);
      people.push(person);
    }
    if (!person.details.address) person.addressCells = addressCells;
    const holder = { ...entry.holder, ...person.holder };
    if (isSameHolder(entry.holder, holder)) person.holder = holder;
    else {
      const name = holder.name ?? person.details.name ?? '';
      warnings.push(explainInLine(line, explain('errors.members.otherHolder', { name })));
    }
    person.details = { ...person.details, ...details };
    person.points.push(...points.map((point) => ({ ...point, line })));
  }
  return people;
}

/** Among members of the same name, the one who has most in common with the rows. */
function findNamesake(register: Register, person: Person, namesakes: readonly Member[]) {
  const { details } = person;
  const scored = namesakes
    .filter(({ number }) => details.number === undefined || /^M\d+$/.test(number))
    .map((member) => {
      const held = new Set(listMemberPoints(register, member.id).map(identifyPoint));
      const points = person.points.filter((point) => held.has(identifyPoint(point)));
      const marks = ['address', 'mail', 'iban', 'account'] as const;
      const shared = marks.filter((name) => details[name] === member[name]).length + points.length;
      const differing = listDifferences(member, details).filter((name) =>
        marks.some((mark) => mark === name),
      );
      return { member, shared, differing: differing.length };
    })
    .filter(({ shared, differing }) => shared > 0 || differing === 0)
    .sort((a, b) => b.shared - a.shared || a.differing - b.differing);
  return scored[0]?.member;
}

/** A hold that is new, or with its `row` one that changes or goes. */
interface PointPlan {
  readonly line: number;
  readonly point: NewPoint;
  readonly isRemoved?: boolean;
}

/** The holds that a row changes. `others` are the member's other rows for the same point. */
function selectHolds(
  register: Register,
  same: readonly Point[],
  { listed, others }: { readonly listed: ListedPoint; readonly others: readonly ListedPoint[] },
): Point[] {
  const named = same.find(({ firstDay }) => firstDay === listed.firstDay);
  const unlisted = same.filter((hold) => !others.some((row) => row.firstDay === hold.firstDay));
  if (named !== undefined) return listEditedHolds(register, unlisted, named, listed);
  const last = same.at(-1);
  if (last === undefined || others.length > 0) return [];
  // A hold that has ended stays when the same point is listed from a later day.
  if ((listed.firstDay ?? -Infinity) > (last.lastDay ?? Infinity)) return [];
  const holds = listEditedHolds(register, same, last, listed);
  return holds.length === same.length ? holds : [];
}

function planPoints(
  register: Register,
  person: Person,
  member: number,
  notes: Explanation[],
): PointPlan[] {
  const held = Map.groupBy(listMemberPoints(register, member), identifyPoint);
  const rows = Map.groupBy(person.points, identifyPoint);
  const pending = listPendingPoints(register, member);
  return person.points.flatMap((row): PointPlan[] => {
    const { line, ...listed } = row;
    if (pending.includes(normalisePoint(row.id))) {
      notes.push(explainInLine(line, explain('errors.eda.pendingRow', { id: row.id })));
      return [];
    }
    const same = held.get(identifyPoint(row));
    if (same === undefined) return [{ line, point: { ...listed, member } }];
    const others = rows.get(identifyPoint(row))?.filter((other) => other !== row) ?? [];
    const holds = selectHolds(register, same, { listed, others });
    if (holds.length === 0) return [{ line, point: { ...listed, member } }];
    // Among several rows, an empty first day is meant as it stands.
    const edit = others.length > 0 ? { firstDay: undefined, ...listed } : listed;
    const { saved, removed } = planHoldEdit(register, holds, edit);
    return [
      ...removed.map((point) => ({ line, point, isRemoved: true })),
      ...saved.map((point) => ({ line, point })),
    ];
  });
}

function savePoints(register: Register, plans: readonly PointPlan[], errors: Explanation[]) {
  const changed = plans.filter(({ point }) => point.row !== undefined);
  const rows = new Set<number | undefined>();
  // Changed holds are removed first, so that a point can change hands in any order of the rows.
  for (const { point } of changed) register.run('DELETE FROM points WHERE row = ?', point.row);
  const added = plans.filter(({ point }) => point.row === undefined);
  for (const { line, point } of [...changed.filter(({ isRemoved }) => !isRemoved), ...added]) {
    try {
      if (point.row !== undefined && rows.has(point.row))
        throw new ExplainedError(
          'CONFLICT',
          explain('errors.members.pointTwice', { id: point.id }),
        );
      rows.add(point.row);
      savePoint(register, point);
    } catch (error) {
      if (!(error instanceof ProtocolError) || !/^(USAGE|CONFLICT)$/.test(error.code)) throw error;
      errors.push(explainInLine(line, explainError(error)));
    }
  }
}

const explainSharedAccount = (numbers: readonly (string | Explanation)[]): Explanation =>
  explain('errors.members.sameAccount', {
    numbers: numbers.reduce((first, next) => explain('errors.members.and', { first, next })),
  });

/** What is implausible in the register as a whole. */
export function checkRegister(register: Register): Findings {
  const today = Math.floor(register.now() / DAY_MS);
  const sum = listPoints(register, today).reduce((ppm, point) => ppm + point.fractionPpm, 0n);
  const shared = register.all<{ numbers: string }>(
    `SELECT json_group_array(number) AS numbers FROM members WHERE account != ''
     GROUP BY account HAVING count(*) > 1`,
  );
  return {
    warnings: sum > WHOLE_PPM ? [explain('errors.members.excessFractions')] : [],
    errors: shared.map(({ numbers }) => explainSharedAccount(JSON.parse(numbers))),
  };
}

export interface HolderChange {
  readonly isChanged: boolean;
  /** Why a part of the listed holder is left out. */
  readonly faults: readonly Explanation[];
}

/** A member is private by default, which is seldom right for one with a VAT number. */
function askVatStatus({ line, details }: Person, old: Member | undefined): Explanation[] {
  const isNewId = details.vatId !== undefined && details.vatId !== old?.vatId;
  if (!isNewId || details.vat !== undefined || (old?.vat ?? 'private') !== 'private') return [];
  return [
    explainInLine(line, explain('errors.members.vatStatusOpen', { name: details.name ?? '' })),
  ];
}

const ERASURES_META = defineMeta('erasuresBeforeList', z.number());

/** Only invoices keep an erased member's name, so the next list doubts every new one. */
function openErasedTest(register: Register): (name: string) => boolean {
  const { length } = findErasures(locateRegister(register.dir).erasures);
  const isNextList = length > (register.readMeta(ERASURES_META) ?? 0);
  register.writeMeta(ERASURES_META, length);
  const rows = register.all<{ name: string }>(`SELECT DISTINCT data ->> '$.member.name' AS name
    FROM documents WHERE member NOT IN (SELECT id FROM members)`);
  return (name) => isNextList || rows.some((row) => normaliseName(row.name) === name);
}

/** The register's part of `applyList`. */
export function mergeMembers(
  register: Register,
  list: MemberList,
  changeHolder?: (member: Member, listed: ListedHolder) => HolderChange,
): MemberImport {
  const [warnings, errors] = [[...list.warnings], [...list.errors]];
  const omissions = new Omissions();
  const people = groupRows(list.entries, { warnings, errors }, omissions);
  const numbers = new Set(people.map(({ details }) => details.number));
  const existing = listMembers(register);
  const byNumber = new Map(existing.map((member) => [member.number, member]));
  const unlisted = existing.filter(({ number }) => !numbers.has(number));
  const byName = Map.groupBy(unlisted, ({ name }) => normaliseName(name));
  const plans: PointPlan[] = [];
  const questions: Explanation[] = [];
  const notes = [...list.notes];
  const mayBeErased = openErasedTest(register);
  const merge = (person: Person): MemberChange => {
    const { line, details } = person;
    const key = normaliseName(details.name);
    const namesakes = byName.get(key) ?? [];
    const old = byNumber.get(details.number ?? '') ?? findNamesake(register, person, namesakes);
    const others = namesakes.filter((member) => member !== old);
    byName.set(key, others);
    if (old === undefined && others[0] !== undefined)
      warnings.push(
        explainInLine(line, explain('errors.members.namesake', { number: others[0].number })),
      );
    if (old === undefined && mayBeErased(key))
      warnings.push(explainInLine(line, explain('errors.members.mayBeErased')));
    if (old !== undefined && normaliseName(old.name) !== key)
      warnings.push(
        explainInLine(
          line,
          explain('errors.members.renamed', { number: old.number, name: old.name }),
        ),
      );
    questions.push(...askVatStatus(person, old));
    const member = old ? { ...old, ...details } : addMember(register, { name: '', ...details });
    const fields = DETAIL_NAMES.filter((name) => old !== undefined && old[name] !== member[name]);
    if (fields.length > 0) updateMember(register, member);
    const points = planPoints(register, person, member.id, notes);
    for (const plan of points) plans.push(plan);
    const changes: string[] = old && points.length > 0 ? [...fields, 'points'] : fields;
    const holder = changeHolder?.(member, person.holder);
    if (holder?.isChanged && old) changes.push('holder');
    for (const why of holder?.faults ?? []) warnings.push(explainInLine(line, why));
    const status = old === undefined ? 'new' : changes.length > 0 ? 'changed' : 'unchanged';
    return { number: member.number, name: member.name, status, changes };
  };
  // Listed numbers are taken before Busbar gives out any of its own.
  const members = people.toSorted((a, b) => +!a.details.number - +!b.details.number).map(merge);
  savePoints(register, plans, errors);
  const whole = checkRegister(register);
  return {
    members,
    notes: [...notes, ...omissions.list().map(explainOmission)],
    questions,
    omitted: [...list.omitted, ...omissions.list()],
    warnings: [...warnings, ...whole.warnings],
    errors: [...errors, ...whole.errors],
  };
}
