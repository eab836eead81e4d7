// Changes a member as the console's forms do: details and metering points at once, or moving out.
import type { Direction } from '../../../market/src/sharing/model.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { formatDay } from '../../../bills/src/sharing/calendar.js';
import type { Register } from '../register/database.js';
import { editHolds } from '../register/editHolds.js';
import { editMember, removeHold } from './editMember.js';
import {
  createPartReader,
  explainField,
  type FieldReader,
  POINT,
  RANK,
  readDay,
  readFieldText,
} from '../register/memberFields.js';
import { findMember, type Member, type MemberDetails } from '../register/members.js';
import { changeHold, listMemberPoints, type Point, savePoint } from '../register/points.js';
import { savePointName } from '../register/pointNames.js';

/** Like the metering points, these decide what a member pays, or where money and invoices go. */
export const PAYMENT_DETAILS = [
  ...(['iban', 'mandate', 'mandateDate', 'mail', 'account'] as const),
  ...(['vat', 'group'] as const),
];

/** As people type it. Days are written as 2026-04-30 or are empty, and parts are percentages. */
export interface PointForm {
  /** Of the hold that it changes. */
  readonly row?: number | undefined;
  readonly id: string;
  readonly direction: Direction;
  readonly from: string;
  readonly to: string;
  readonly factor: string;
  readonly fraction: string;
  readonly rank: string;
  /** Left out, it stays as it is. */
  readonly name?: string | undefined;
}

export interface MemberForm {
  /** Undefined adds a member. */
  readonly id?: number | undefined;
  /** Only those that change; an empty one is cleared. */
  readonly details: { readonly [Name in keyof MemberDetails | 'creditVat']?: string | undefined };
  /** The first day of a new group, VAT status or rate, factor, fraction or rank. */
  readonly since?: string | undefined;
  readonly points: readonly PointForm[];
  /** The rows of the holds to delete. */
  readonly removed: readonly number[];
}

/** Throws NOT_FOUND. */
export function requireMember(register: Register, id: number): Member {
  const member = findMember(register, id);
  if (member !== undefined) return member;
  throw new ExplainedError('NOT_FOUND', explain('errors.register.noMember'));
}

function readPoint(form: PointForm): Omit<Point, 'row' | 'member'> {
  const id = readFieldText(explain('errors.register.point'), form.id.trim(), POINT);
  const read = <Value>(
    field: 'fraction' | 'factor' | 'rank',
    text: string,
    reader: FieldReader<Value>,
  ): Value =>
    readFieldText(
      explain('errors.register.fieldOfPoint', { id, field: explainField(field) }),
      text.trim(),
      reader,
    );
  const percentage = createPartReader(true);
  const fractionPpm = read('fraction', form.fraction || '0', percentage);
  if (fractionPpm > 0n && form.direction !== 'consumption')
    throw new ExplainedError('USAGE', explain('errors.register.fractionOfGeneration', { id }));
  return {
    id,
    direction: form.direction,
    fractionPpm,
    firstDay: form.from === '' ? undefined : readDay(form.from),
    lastDay: form.to === '' ? undefined : readDay(form.to),
    factorPpm: read('factor', form.factor || '100', percentage),
    rank: read('rank', form.rank || '0', RANK),
  };
}

/** Throws USAGE, CONFLICT, NOT_FOUND, and then changes nothing. */
export function saveMemberForm(register: Register, form: MemberForm): Member {
  return register.transact(() => {
    const pairs = Object.entries({ ...form.details, since: form.since }).flatMap(([name, value]) =>
      value === undefined ? [] : `${name}=${value}`,
    );
    const old = form.id === undefined ? undefined : requireMember(register, form.id);
    const member = editMember(register, { member: old, pairs });
    const holds = listMemberPoints(register, member.id);
    const findHold = (row: number): Point => {
      const hold = holds.find((one) => one.row === row);
      if (hold !== undefined) return hold;
      throw new ExplainedError('CONFLICT', explain('errors.register.pointsChanged'));
    };
    for (const row of form.removed) removeHold(register, findHold(row));
    for (const given of form.points) {
      const point = { ...readPoint(given), member: member.id };
      const hold = given.row === undefined ? undefined : findHold(given.row);
      // The values of a renamed point would belong to nobody, and so escape erasure.
      if (hold !== undefined && (hold.id !== point.id || hold.direction !== point.direction))
        throw new ExplainedError(
          'CONFLICT',
          explain('errors.register.pointRenamed', { id: hold.id }),
        );
      if (given.name !== undefined) savePointName(register, point, given.name);
      if (hold === undefined) savePoint(register, point);
      else if (form.since) changeHold(register, hold, { ...hold, ...point }, readDay(form.since));
      else editHolds(register, [hold], point);
    }
    return member;
  });
}

export interface Move {
  readonly id: number;
  /** The member's last day, as 2026-04-30. */
  readonly day: string;
  /** Takes the metering points from the next day on: a member's `id`, or a new member's name. */
  readonly successor?: number | string | undefined;
  /** That of a new successor. */
  readonly address?: string | undefined;
}

/** Returns the successor. Throws USAGE, CONFLICT, NOT_FOUND, and then changes nothing. */
export function moveOut(register: Register, move: Move): Member | undefined {
  const lastDay = readDay(move.day);
  return register.transact(() => {
    const { id, number } = requireMember(register, move.id);
    if (move.successor === id)
      throw new ExplainedError('USAGE', explain('errors.register.ownSuccessor'));
    const all = listMemberPoints(register, id);
    const holds = all.filter((hold) => (hold.lastDay ?? Infinity) > lastDay);
    if (holds.length === 0)
      throw new ExplainedError('CONFLICT', explain('errors.register.noPointAfter', { number }));
    const successor =
      typeof move.successor === 'string'
        ? editMember(register, {
            member: undefined,
            pairs: [`name=${move.successor}`, `address=${move.address ?? ''}`],
          })
        : move.successor === undefined
          ? undefined
          : requireMember(register, move.successor);
    for (const { row, ...hold } of holds) {
      if (hold.firstDay !== undefined && hold.firstDay > lastDay) {
        // It continues an earlier hold with other settings, and passes on with it.
        const { firstDay } = hold;
        if (
          all.some(
            (one) =>
              one.id === hold.id &&
              one.direction === hold.direction &&
              one.lastDay === firstDay - 1,
          )
        ) {
          if (successor) savePoint(register, { ...hold, row, member: successor.id });
          else register.run('DELETE FROM points WHERE row = ?', row);
          continue;
        }
        const point = { id: hold.id, day: formatDay(hold.firstDay) };
        throw new ExplainedError('CONFLICT', explain('errors.register.pointBeginsLater', point));
      }
      savePoint(register, { ...hold, row, lastDay });
      if (successor) savePoint(register, { ...hold, member: successor.id, firstDay: lastDay + 1 });
    }
    return successor;
  });
}
