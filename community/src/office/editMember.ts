// Finds the member whom an operator names, and changes single fields of a member or a point.
import { ProtocolError } from '../../../core/src/errors.js';
import { ExplainedError, formatEnglish } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { formatDay } from '../../../bills/src/sharing/calendar.js';
import type { Register } from '../register/database.js';
import { editHolds, listEditedHolds } from '../register/editHolds.js';
import { checkRegister } from '../importing/importMembers.js';
import {
  ACCOUNT,
  createPartReader,
  DIRECTIONS,
  explainField,
  type FieldReader,
  IBAN,
  LANGUAGE,
  MAIL,
  POINT,
  RANK,
  readDay,
  readFieldText,
  TEXT,
  VAT,
} from '../register/memberFields.js';
import { FACT_NAMES, normalisePercent, recordFact } from '../register/memberFacts.js';
import { dropEmpty } from '../importing/memberList.js';
import {
  addMember,
  DETAIL_NAMES,
  findMemberByNumber,
  listMailAddresses,
  listMembers,
  type Member,
  type MemberDetails,
  updateMember,
} from '../register/members.js';
import { normaliseName } from '../register/normaliseName.js';
import { changeHold, coversDay, listHolders, type Point, savePoint } from '../register/points.js';

const DAY: FieldReader<number> = { expected: explain('errors.register.aDate'), read: readDay };
const DETAIL_READERS: Readonly<Partial<Record<keyof MemberDetails, FieldReader<string>>>> = {
  mail: MAIL,
  iban: IBAN,
  vat: VAT,
  account: ACCOUNT,
  language: LANGUAGE,
  mandateDate: {
    expected: explain('errors.register.aDate'),
    read: (text) => formatDay(readDay(text)),
  },
  address: { ...TEXT, read: (text) => TEXT.read(text.replaceAll('\\n', '\n')) },
};
const PERCENT: FieldReader<string> = {
  expected: explain('errors.register.aPercentage'),
  read: normalisePercent,
};
const POINT_FIELDS = ['point', 'direction', 'from', 'to', 'factor', 'fraction', 'rank'] as const;
const REQUIRED = ['number', 'name', 'vat', 'point', 'direction', 'factor', 'fraction', 'rank'];

type Changes = ReadonlyMap<string, string>;

/** The members with this name, mail address, account or metering point. */
export function listMatchingMembers(register: Register, text: string): Member[] {
  const holders = new Set(listHolders(register, text).map(({ member }) => member));
  return listMembers(register).filter(
    ({ id, name, mail, account }) =>
      holders.has(id) ||
      [name, account, ...listMailAddresses({ mail })].some(
        (one) => one !== '' && normaliseName(one) === normaliseName(text),
      ),
  );
}

/** By number, else by name, mail address, account or point. Throws NOT_FOUND, USAGE. */
export function selectMember(register: Register, text: string): Member {
  const numbered = findMemberByNumber(register, text);
  if (numbered !== undefined) return numbered;
  const found = listMatchingMembers(register, text);
  const [first] = found;
  if (first === undefined)
    throw new ProtocolError('NOT_FOUND', `no member "${text}": see \`busbar members list\``);
  if (found.length === 1) return first;
  const numbers = found.map(({ number }) => number).join(', ');
  throw new ProtocolError('USAGE', `"${text}" fits several members; give one of ${numbers}`);
}

function parseChanges(pairs: readonly string[]): Changes {
  const known: readonly string[] = [...DETAIL_NAMES, 'creditVat', ...POINT_FIELDS, 'since'];
  const changes = new Map<string, string>();
  for (const pair of pairs) {
    const [, field = '', value = ''] = /^(\w+)=(.*)$/s.exec(pair) ?? [];
    if (!known.includes(field))
      throw new ProtocolError('USAGE', `"${pair}": expected FIELD=VALUE with ${known.join(', ')}`);
    if (changes.has(field)) throw new ProtocolError('USAGE', `${field} is given twice`);
    if (value.trim() === '' && REQUIRED.includes(field))
      throw new ExplainedError(
        'USAGE',
        explain('errors.register.fieldEmpty', { field: explainField(field) }),
      );
    changes.set(field, value.normalize('NFC').trim());
  }
  return changes;
}

function readField<Value>(changes: Changes, field: string, reader: FieldReader<Value>) {
  const text = changes.get(field);
  if (text === undefined || text === '') return undefined;
  return readFieldText(explainField(field), text, reader);
}

/** The hold that `from` names or `since` lies in; else the latest, unless it ends before `from`. */
function selectHold(holds: readonly Point[], firstDay?: number, since?: number): Point | undefined {
  const latest = holds.at(-1);
  const isLater = (firstDay ?? -Infinity) > (latest?.lastDay ?? Infinity);
  const named = holds.find((hold) =>
    firstDay === undefined
      ? since !== undefined && coversDay(hold, since)
      : hold.firstDay === firstDay,
  );
  return named ?? (isLater ? undefined : latest);
}

function editPoint(register: Register, member: number, changes: Changes, remove: boolean): void {
  const id = readField(changes, 'point', POINT);
  if (id === undefined) throw new ProtocolError('USAGE', 'say which point: point=NUMBER');
  const holds = listHolders(register, id).filter((point) => point.member === member);
  const held = [...new Set(holds.map(({ direction }) => direction))];
  const directions = readField(changes, 'direction', DIRECTIONS) ?? held;
  if (directions.length === 0)
    throw new ProtocolError(
      'USAGE',
      `${id} is new: add direction=${formatEnglish(DIRECTIONS.expected)}`,
    );
  const [firstDay, lastDay] = [readField(changes, 'from', DAY), readField(changes, 'to', DAY)];
  const fractionPpm = readField(changes, 'fraction', createPartReader(false));
  if (fractionPpm && !directions.includes('consumption'))
    throw new ProtocolError('USAGE', 'only a point of consumption has a fraction');
  for (const direction of directions) {
    const same = holds.filter((hold) => hold.direction === direction);
    const since = readField(changes, 'since', DAY);
    const old = selectHold(same, firstDay, since);
    if (remove && old === undefined)
      throw new ProtocolError('NOT_FOUND', `the member does not hold ${id} (${direction})`);
    const { factorPpm, fractionPpm: fractionBefore, rank } = same.at(-1) ?? {};
    const edit = {
      id: old?.id ?? id,
      member,
      direction,
      ...(changes.has('from') && { firstDay }),
      ...(changes.has('to') && { lastDay }),
      ...dropEmpty({
        factorPpm: readField(changes, 'factor', createPartReader(false)),
        fractionPpm: direction === 'consumption' ? fractionPpm : undefined,
        rank: readField(changes, 'rank', RANK),
      }),
    };
    if (old === undefined)
      savePoint(register, {
        ...dropEmpty({ factorPpm, fractionPpm: fractionBefore, rank }),
        ...edit,
      });
    else if (remove) removeHold(register, old);
    else if (since !== undefined) changeHold(register, old, { ...old, ...edit }, since);
    else editHolds(register, listEditedHolds(register, same, old, edit), edit);
  }
}

/** Values that no hold leads to would escape the member's erasure. */
export function removeHold(register: Register, { row, id }: Point): void {
  const sql = `SELECT 1 FROM points JOIN deliveries USING (point, direction) WHERE row = ?1
    AND (day BETWEEN coalesce(firstDay, day) AND coalesce(lastDay, day) OR NOT EXISTS (
      SELECT 1 FROM points AS other
      WHERE other.point = points.point AND other.direction = points.direction AND other.row != ?1
    )) LIMIT 1`;
  if (register.get(sql, row) !== undefined)
    throw new ExplainedError('CONFLICT', explain('errors.register.pointHasValues', { id }));
  register.run('DELETE FROM points WHERE row = ?', row);
}

export interface MemberEdit {
  /** Undefined adds a member. */
  readonly member: Member | undefined;
  /** FIELD=VALUE; an empty value clears the field. */
  readonly pairs: readonly string[];
  readonly removePoint?: boolean | undefined;
}

/** Throws USAGE, CONFLICT, NOT_FOUND, and then changes nothing. */
export function editMember(register: Register, edit: MemberEdit): Member {
  const changes = parseChanges(edit.pairs);
  const details: Partial<MemberDetails> = Object.fromEntries(
    DETAIL_NAMES.filter((name) => changes.has(name)).map((name) => [
      name,
      readField(changes, name, DETAIL_READERS[name] ?? TEXT) ?? '',
    ]),
  );
  const { name = edit.member?.name } = details;
  if (name === undefined) throw new ExplainedError('USAGE', explain('errors.register.nameNeeded'));
  return register.transact(() => {
    const old = edit.member ?? addMember(register, { ...details, name });
    const member = { ...old, ...details };
    const facts = { ...member, creditVat: readField(changes, 'creditVat', PERCENT) ?? '' };
    const fromDay = readField(changes, 'since', DAY);
    for (const fact of FACT_NAMES.filter((one) => changes.has(one)))
      recordFact(register, old, { name: fact, value: facts[fact], fromDay });
    updateMember(register, member);
    const remove = edit.removePoint === true;
    if (remove || POINT_FIELDS.some((field) => changes.has(field)))
      editPoint(register, member.id, changes, remove);
    const [error] = checkRegister(register).errors;
    if (error !== undefined) throw new ExplainedError('CONFLICT', error);
    return member;
  });
}
