// The days on which a member owes fees: those of their membership, meters and price groups
// (docs/operators/tariffs.md).
import { parseDay } from '../../../bills/src/sharing/calendar.js';
import type { DaySpan } from '../../../market/src/fees.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import type { Register } from '../register/database.js';
import { describeFacts, openMemberFacts } from '../register/memberFacts.js';
import { listMembers, type Member } from '../register/members.js';
import { listMemberPoints, listPendingPoints, normalisePoint } from '../register/points.js';
import { findSettings } from '../register/settings.js';
import { NO_END } from './list.js';

/** What the treasurer entered. A day that is absent follows from the member's meters. */
export interface Membership {
  readonly firstDay?: number | undefined;
  readonly lastDay?: number | undefined;
}

export interface MemberDays {
  /** Undefined for a home that has not begun to trade, and while a first point is registered. */
  readonly membership: DaySpan | undefined;
  /** The days of each metering point, in order. A prepaid home's one meter has no name. */
  readonly points: ReadonlyMap<string, readonly DaySpan[]>;
  readonly groups: readonly (DaySpan & { readonly group: string })[];
}

/** Sorted, and joined where they touch or overlap. */
export function joinSpans(spans: readonly DaySpan[]): DaySpan[] {
  const joined: { firstDay: number; lastDay: number }[] = [];
  for (const { firstDay, lastDay } of [...spans].sort((a, b) => a.firstDay - b.firstDay)) {
    const last = joined.at(-1);
    if (last === undefined || firstDay > last.lastDay + 1) joined.push({ firstDay, lastDay });
    else last.lastDay = Math.max(last.lastDay, lastDay);
  }
  return joined;
}

export const readMembership = (register: Register, member: number): Membership =>
  register.get('SELECT firstDay, lastDay FROM memberships WHERE member = ?', member) ?? {};

/** Throws USAGE. */
export function saveMembership(register: Register, member: number, given: Membership): void {
  const { firstDay, lastDay } = given;
  if ((firstDay ?? 0) > (lastDay ?? NO_END))
    throw new ExplainedError('USAGE', explain('errors.fees.endsBeforeStart'));
  const sql = 'INSERT OR REPLACE INTO memberships VALUES (?, ?, ?)';
  register.transact(() => register.run(sql, member, firstDay, lastDay));
}

/** The first day of the first run that found the point, or with '' the member, in the register. */
function findStart(register: Register, member: number, point: string): number | undefined {
  const sql = 'SELECT day FROM fee_starts WHERE member = ? AND point = ?';
  return register.get<{ day: number }>(sql, member, point)?.day;
}

function listPointDays(register: Register, member: number, openDay: number) {
  const points = new Map<string, DaySpan[]>();
  for (const { id, firstDay, lastDay = NO_END } of listMemberPoints(register, member)) {
    const point = normalisePoint(id);
    const span = { firstDay: firstDay ?? findStart(register, member, point) ?? openDay, lastDay };
    const spans = span.firstDay <= lastDay ? [span] : [];
    points.set(point, joinSpans([...(points.get(point) ?? []), ...spans]));
  }
  return points;
}

/** A home that was settled as long as any other is taken to stay. */
function listHomeDays(register: Register, { id, account }: Member): MemberDays['points'] {
  const spans = register.all<DaySpan>(
    `SELECT firstDay, iif(lastDay = (SELECT max(lastDay) FROM home_days), ?, lastDay) AS lastDay
     FROM home_days WHERE member = ?`,
    ...[NO_END, id],
  );
  return new Map(account === '' && spans.length === 0 ? [] : [['', joinSpans(spans)]]);
}

const listBilledGroups = (register: Register, member: number) =>
  register.all<{ day: number; name: string }>(
    'SELECT day, name FROM billed_groups WHERE member = ? ORDER BY day',
    member,
  );

/** A group that was changed without a first day does not reach closed days. */
function listGroupDays(register: Register, member: Member, openDay: number): MemberDays['groups'] {
  const facts = openMemberFacts(register, member);
  const billed = listBilledGroups(register, member.id);
  const dated = describeFacts(register, member.id).map(({ from }) => (from ? parseDay(from) : 0));
  const starts = [...new Set([0, openDay, ...dated, ...billed.map(({ day }) => day)])];
  return starts
    .sort((a, b) => a - b)
    .map((firstDay, i) => {
      const isKept = firstDay < openDay && !facts.isDated('group', firstDay);
      const kept = isKept
        ? (billed.findLast(({ day }) => day <= firstDay) ?? billed[0])
        : undefined;
      const group = kept?.name ?? facts.findOn(firstDay).group;
      return { firstDay, lastDay: (starts[i + 1] ?? NO_END + 1) - 1, group };
    });
}

/** `openDay` is the first day that no run has billed. */
export function readMemberDays(register: Register, member: Member, openDay: number): MemberDays {
  const points =
    findSettings(register) === undefined
      ? listHomeDays(register, member)
      : listPointDays(register, member.id, openDay);
  const held = joinSpans([...points.values()].flat());
  // The membership of one who waits for a registration begins with their point, like any other.
  const hasNoMeter = points.size === 0 && listPendingPoints(register, member.id).length === 0;
  const start = hasNoMeter ? (findStart(register, member.id, '') ?? openDay) : undefined;
  const { firstDay = held[0]?.firstDay ?? start, lastDay = held.at(-1)?.lastDay ?? NO_END } =
    readMembership(register, member.id);
  return {
    membership: firstDay === undefined || firstDay > lastDay ? undefined : { firstDay, lastDay },
    points,
    groups: listGroupDays(register, member, openDay),
  };
}

/** Inside the transaction of a prepaid run, before its fees are computed. `days` is consecutive. */
export function recordHomeDays(register: Register, member: number, days: readonly number[]): void {
  if (days.length > 0)
    register.run('INSERT INTO home_days VALUES (?, ?, ?)', member, days[0], days.at(-1));
}

/** Inside the transaction of a close that begins on `day`. */
export function recordMembers(register: Register, day: number): void {
  register.run('INSERT OR IGNORE INTO fee_starts SELECT member, point, ? FROM points', day);
  for (const member of listMembers(register)) {
    if (listPendingPoints(register, member.id).length === 0)
      register.run("INSERT OR IGNORE INTO fee_starts VALUES (?, '', ?)", member.id, day);
    const { group } = openMemberFacts(register, member).findOn(0);
    if (listBilledGroups(register, member.id).at(-1)?.name !== group)
      register.run('INSERT OR REPLACE INTO billed_groups VALUES (?, ?, ?)', member.id, day, group);
  }
}

/** A member who is billed without a meter keeps their first day when they get one. */
export function keepFirstDay(register: Register, member: number, days: MemberDays): void {
  if (days.points.size > 0 || days.membership === undefined) return;
  const { lastDay } = readMembership(register, member);
  saveMembership(register, member, { firstDay: days.membership.firstDay, lastDay });
}
