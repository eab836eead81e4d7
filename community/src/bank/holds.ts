// Looks at each member's open items together, and finds what a bank file may hold of them: nothing
// while the member's balance is in doubt, and no payout while they owe (docs/operators/bank.md).
import { largest, least } from '../../../core/src/amount.js';
import { formatDay } from '../../../bills/src/sharing/calendar.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import type { Hindrance } from '../invoices/hindrance.js';
import { selectOpenCents } from '../ledger/balances.js';
import type { ItemKind } from '../ledger/entries.js';
import { settleAccount, sumWrittenOff } from '../ledger/settle.js';
import { findToday } from '../register/community.js';
import type { Register } from '../register/database.js';
import { findDoubtfulMembers } from './doubts.js';
import { readSetting } from '../register/settingTable.js';

/** What the rules need of an open item. */
interface Item {
  readonly number: string;
  readonly kind: ItemKind;
  readonly member: number;
  readonly run: number | undefined;
  readonly cents: bigint;
  readonly dueDate: string;
  readonly state: 'open' | 'overdue' | 'inFile' | 'returned';
  readonly hindrance: Hindrance | undefined;
}

export interface Holds {
  /** What is left of `cents` after the set-off that the next file or reminder makes. */
  readonly fileCents: bigint;
  /** The highest level of a reminder that named it; 0 without one. */
  readonly reminderLevel: number;
  /** Why no file could take it even if nothing held or netted the member's items. */
  readonly ownHindrance: Hindrance | undefined;
}

/** SQL for a row of `bank_orders` whose item was cancelled or settled after its file was made. */
export const IS_OUTDATED = `EXISTS (SELECT 1 FROM order_parts AS part WHERE "order" = endToEndId
  AND (sign(part.cents) * ${selectOpenCents('part.item')} < abs(part.cents)
    OR EXISTS (SELECT 1 FROM ledger_items
      WHERE ledger_items.member = bank_orders.member AND cancels = part.item)))`;

/** Why nothing may be collected from, paid to or asked of a member for now. */
function findHeldMembers(register: Register): Map<number, Hindrance> {
  // The plus keeps SQLite from the index of returns, in which nearly all orders have none.
  const outdated = register.all<{ member: number }>(
    `SELECT DISTINCT member FROM bank_orders JOIN bank_batches ON id = batch
     WHERE settledBy IS NULL AND +returnedBy IS NULL AND NOT isCancelled AND ${IS_OUTDATED}`,
  );
  return new Map<number, Hindrance>([
    ...[...findDoubtfulMembers(register)].map((member) => [member, 'unassigned'] as const),

    ...outdated.map(({ member }) => [member, 'outdated'] as const),
  ]);
}

/** `obstacles` come from `listBankObstacles`. Throws NOT_READY unless the operator accepts them. */
export function checkObstacles(obstacles: readonly Explanation[], isAccepted = false): void {
  if (obstacles.length > 0 && !isAccepted)
    throw new ExplainedError('NOT_READY', explain('errors.mandates.obstacles', { obstacles }));
}

export const isHeld = ({ hindrance }: Pick<Item, 'hindrance'>): boolean =>
  hindrance === 'outdated' || hindrance === 'unassigned';

/** A debt that should have been paid. One from former books has no document that was sent. */
export const isLate = ({ cents, state, run, dueDate }: Item, today: string): boolean =>
  cents > 0n && state !== 'inFile' && (state !== 'open' || (run === undefined && dueDate < today));

/** What `settleAccount` with `nets` leaves of items, which it sets off oldest first. */
function computeRests(items: readonly Item[], readWrittenOff: (item: Item) => bigint) {
  const rests = new Map(items.map(({ number, cents }) => [number, cents]));
  const debts = items.filter(({ cents }) => cents > 0n);
  let madeUpCents = 0n;
  for (const credit of items.filter(({ cents }) => cents < 0n)) {
    for (const debt of debts) {
      const [ofCredit = 0n, ofDebt = 0n] = [rests.get(credit.number), rests.get(debt.number)];
      const cents = least(-ofCredit, ofDebt);
      rests.set(credit.number, ofCredit + cents).set(debt.number, ofDebt - cents);
    }
    const rest = rests.get(credit.number) ?? 0n;
    const cents = least(-rest, largest(0n, readWrittenOff(credit) - madeUpCents));
    rests.set(credit.number, rest + cents);
    madeUpCents += cents;
  }
  return rests;
}

function findReminderLevels(register: Register): Map<string, number> {
  const rows = register.all<{ item: string; level: number }>(
    `SELECT item, max(level) AS level FROM reminder_items JOIN reminders ON id = reminder
     GROUP BY item`,
  );
  return new Map(rows.map(({ item, level }) => [item, level]));
}

/** In the order in which `settleAccount` sets them off: by day, whatever their kind. */
export function sortAsLedger<Open extends Item>(
  register: Register,
  items: readonly Open[],
): Open[] {
  const sql = `SELECT key FROM json_each(?) LEFT JOIN ledger_items ON item = value
    ORDER BY day, ledger_items.rowid`;
  const numbers = JSON.stringify(items.map(({ number }) => number));
  return register.all<{ key: number }>(sql, numbers).flatMap(({ key }) => items[key] ?? []);
}

/** `items` are all that are open. */
export function applyHolds<Open extends Item>(
  register: Register,
  items: readonly Open[],
): (Open & Holds)[] {
  const [held, levels] = [findHeldMembers(register), findReminderLevels(register)];
  const [today, netsAll] = [formatDay(findToday(register)), readSetting(register, 'netsDocuments')];
  const free = new Map<number, Item[]>();
  for (const item of sortAsLedger(register, items))
    if (item.state !== 'inFile' && !held.has(item.member))
      free.set(item.member, [...(free.get(item.member) ?? []), item]);
  const readWrittenOff = (item: Item): bigint =>
    item.cents < 0n ? sumWrittenOff(register, item) : 0n;
  const isNetted = (item: Item): boolean => isLate(item, today) || readWrittenOff(item) > 0n;
  const rests = new Map(
    [...free.values()]
      .filter((own) => netsAll || own.some(isNetted))
      .flatMap((own) => [...computeRests(own, readWrittenOff)]),
  );
  const readRest = ({ number, cents }: Item): bigint => rests.get(number) ?? cents;
  // A reminder asks for a transfer, so a debit could come on top of one.
  const selectOwnHindrance = ({ hindrance, cents, number }: Item): Hindrance | undefined =>
    hindrance ?? (cents > 0n && levels.has(number) ? 'transfer' : undefined);
  function selectHindrance(item: Item): Hindrance | undefined {
    if (item.state === 'inFile') return item.hindrance;
    const rest = readRest(item);
    const first = held.get(item.member) ?? (rest === 0n ? 'netted' : selectOwnHindrance(item));
    if (first !== undefined || rest > 0n) return first;
    return free.get(item.member)?.some((other) => readRest(other) > 0n) ? 'owes' : undefined;
  }
  return items.map((item) => ({
    fileCents: readRest(item),
    reminderLevel: levels.get(item.number) ?? 0,
    ownHindrance: selectOwnHindrance(item),
    ...item,
    hindrance: selectHindrance(item),
  }));
}

/** Posts the set-offs that `fileCents` foresees. */
export function postSetOffs(register: Register, items: readonly (Item & Holds)[]): void {
  const netted = items.filter(({ cents, fileCents }) => cents !== fileCents);
  for (const member of new Set(netted.map((item) => item.member)))
    settleAccount(register, member, { nets: true });
}
