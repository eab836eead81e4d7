// Keeps the payment plan that each member was last told, and finds those for whom the bank is now
// going to do something else (docs/operators/bank.md).
import type { PartKind, PaymentPlan, PlanPart } from '../../../bills/src/document/plan.js';
import { formatDay, parseDay } from '../../../bills/src/sharing/calendar.js';
import { readTaggedJson, writeTaggedJson } from '../../../rpc/src/protocol/taggedJson.js';
import { listOrders } from '../bank/orders.js';
import { IS_CANCELLED, IS_NEEDLESS } from '../invoices/cancellations.js';
import { findLastEntry } from '../invoices/letterTables.js';
import { groupByMember } from '../register/byMember.js';
import type { Register } from '../register/database.js';
import { listMembers, type Member } from '../register/members.js';
import { listOrderedParts, type MemberPlan, openPlans } from './plans.js';

/** A debit is announced for a day "or shortly after", which is at most this much later. */
const MAX_DELAY_DAYS = 5;

/** The kinds that are a later stage of another. */
const EARLIER_KINDS: Partial<Readonly<Record<PartKind, PartKind>>> = {
  orderedDebit: 'debit',
  orderedPayout: 'payout',
  requestedTransfer: 'transfer',
};

const findMeans = ({ kind }: PlanPart): PartKind => EARLIER_KINDS[kind] ?? kind;
const isOfFile = (part: PlanPart): boolean => ['debit', 'payout'].includes(findMeans(part));
const isOrdered = ({ kind }: PlanPart): boolean => kind.startsWith('ordered');

/** Whether a member who was told of `told` expects `part`. A payout is promised by its date. */
function isAnnouncedBy(told: PlanPart, part: PlanPart): boolean {
  if (told.cents !== part.cents || findMeans(told) !== findMeans(part)) return false;
  if (!isOfFile(told)) return true;
  const delay = parseDay(part.date) - parseDay(told.date);
  if (told.kind === 'payout') return delay <= 0;
  return delay >= 0 && delay <= (told.kind === 'debit' ? MAX_DELAY_DAYS : 0);
}

/** A planned payout has days to spare, which a delay uses up before it breaks the promise. */
const takeEarliest = (part: PlanPart): PlanPart =>
  part.kind === 'payout'
    ? { ...part, date: formatDay(parseDay(part.date) - MAX_DELAY_DAYS) }
    : part;

/** What is left of each list once each part has taken the one that announced it. */
function pairOff(told: readonly PlanPart[], parts: readonly PlanPart[]) {
  const left = new Set(told);
  const unannounced = parts.filter((part) => {
    const found = [...left].find((one) => isAnnouncedBy(one, part));
    return found === undefined || !left.delete(found);
  });
  return { left: [...left], unannounced };
}

/** Whether `plan` still does all that `told` says, and nothing else. */
export function isStillTrue(told: PaymentPlan, plan: PaymentPlan): boolean {
  const { left, unannounced } = pairOff(told.parts, plan.parts.map(takeEarliest));
  return left.length + unannounced.length === 0;
}

/** Inside the caller's transaction, once the member has been given the plan. */
export function recordTold(
  register: Register,
  member: number,
  { parts, firstFile }: Pick<MemberPlan, 'parts' | 'firstFile'>,
): void {
  register.run(
    'INSERT OR REPLACE INTO told_plans SELECT id, ?, ?, ? FROM members WHERE id = ?',
    ...[findLastEntry(register), firstFile, writeTaggedJson({ parts }), member],
  );
}

/**
 * Inside the caller's transaction, before the documents are marked as handed over. The member goes
 * by the newest letter among them, even if that is outdated by now. A notice then follows.
 */
export function recordLettersTold(register: Register, numbers: readonly string[]): void {
  register.run(
    `INSERT OR REPLACE INTO told_plans
     SELECT members.id, lastEntry, firstFile, json_object('parts', letter.data -> '$.parts')
     FROM document_letters AS letter JOIN documents ON documents.number = letter.document
       JOIN members ON members.id = member
     WHERE letter.document IN (SELECT value FROM json_each(?)) AND sentMs IS NULL
       AND letter.document = letter.data ->> '$.documents[0].number' AND NOT ${IS_CANCELLED}
     ORDER BY documents.id`,
    JSON.stringify(numbers),
  );
}

interface Row {
  readonly member: number;
  readonly lastEntry: number;
  readonly firstFile: number;
  readonly data: string;
}

const readParts = ({ data }: Row): PlanPart[] =>
  (readTaggedJson(data) as Pick<PaymentPlan, 'parts'>).parts.filter(isOfFile);

/** Oldest first. */
const UNSENT = `SELECT member, lastEntry, firstFile, letter.data FROM documents
  JOIN document_letters AS letter ON letter.document = number
  WHERE sentMs IS NULL AND NOT ${IS_NEEDLESS}
    AND number NOT IN (SELECT document FROM document_mails WHERE state = 'needless') ORDER BY id`;

/** The announced parts that the bank has neither executed nor rejected. */
function listExpected(register: Register, row: Row): PlanPart[] {
  const where = 'batch >= ? AND member = ? AND (settledBy IS NOT NULL OR returnedBy IS NOT NULL)';
  const done = listOrderedParts(listOrders(register, where, row.firstFile, row.member));
  return pairOff(readParts(row), done).left;
}

/**
 * `part` with the date that its member was given. Undefined for a debit or payout that is in no
 * file and was not announced, or can no longer come on that date.
 */
export function findAnnouncement(
  register: Register,
  member: number,
  part: PlanPart,
): PlanPart | undefined {
  if (!isOfFile(part) || isOrdered(part)) return part;
  const sql = `SELECT * FROM (SELECT * FROM (${UNSENT}) UNION ALL SELECT * FROM told_plans)
    WHERE member = ? ORDER BY lastEntry DESC LIMIT 1`;
  const row = register.get<Row>(sql, member);
  const told =
    row &&
    listExpected(register, row).find((one) => one.kind === part.kind && one.cents === part.cents);
  return told && isAnnouncedBy(told, takeEarliest(part)) ? told : undefined;
}

/** The debits and payouts that the member still expects, and that `plan` no longer has. */
export function listReplaced(register: Register, member: number, plan: PaymentPlan): PlanPart[] {
  const told = register.get<Row>('SELECT * FROM told_plans WHERE member = ?', member);
  if (told === undefined || plan.parts.some(({ kind }) => kind === 'unclear')) return [];
  const { left } = pairOff(listExpected(register, told), plan.parts);
  // Without a bank file, the operator may have made the payment by hand.
  return left.filter((part) => isOrdered(part) || part.date >= plan.date);
}

/** A payment that is in no file yet is told when its file is made, with its final date. */
function isDropped(told: PlanPart, plan: PaymentPlan): boolean {
  const isSettled = plan.balanceCents === 0n && (told.cents < 0n || told.date < plan.date);
  const follows = ({ kind }: PlanPart): boolean => kind === 'unclear' || kind === findMeans(told);
  return !isSettled && !plan.parts.some(follows);
}

/** The documents of release 0.9.0 announce their own payments, but no second attempt. */
const HAS_OWN_ANNOUNCEMENT = `SELECT 1 FROM documents WHERE member = ?1 AND sentMs IS NOT NULL
  AND NOT EXISTS (SELECT 1 FROM bank_orders WHERE member = ?1 AND +returnedBy IS NOT NULL) LIMIT 1`;

export interface Notice {
  readonly member: Member;
  readonly plan: MemberPlan;
}

/** The members who must be told their plan again, because of a waiting order or a dropped one. */
export function listNotices(register: Register): Notice[] {
  const readPlan = openPlans(register);
  const toldOf = groupByMember(register.all<Row>('SELECT * FROM told_plans'));
  const unsentOf = groupByMember(register.all<Row>(UNSENT));
  const hasChanged = (id: number, plan: MemberPlan): boolean => {
    const [told, unsent] = [toldOf.get(id)?.[0], unsentOf.get(id)?.at(-1)];
    const orders = plan.parts.filter(isOrdered);
    if (orders.length === 0 && (told === undefined || readParts(told).length === 0)) return false;
    const { left, unannounced } = pairOff(told ? listExpected(register, told) : [], orders);
    // A letter that is still to be sent tells the member anyway.
    if (unsent !== undefined && unsent.lastEntry > (told?.lastEntry ?? -1))
      return pairOff(readParts(unsent), unannounced).unannounced.length > 0;
    if (told === undefined && register.get(HAS_OWN_ANNOUNCEMENT, id) !== undefined) return false;
    return unannounced.length > 0 || left.some((part) => isDropped(part, plan));
  };
  return listMembers(register)
    .map((member) => ({ member, plan: readPlan(member.id) }))
    .filter(({ member, plan }) => hasChanged(member.id, plan));
}
