// Decides what happens to each member's balance. It reads the open items from which bank files are
// made, so a plan says what the next files will hold (docs/operators/invoices.md).
import {
  isTransfer,
  PART_KINDS,
  type PartKind,
  type PaymentPlan,
  type PlanPart,
} from '../../../bills/src/document/plan.js';
import { formatDay, parseDay } from '../../../bills/src/sharing/calendar.js';
import { least } from '../../../core/src/amount.js';
import { sumCents } from '../../../formats/src/bank/cents.js';
import { findBankDay } from '../bank/bankDays.js';
import { listBankObstacles } from '../bank/doubts.js';
import { computeDebitDay, openDebitDays, openNoticeDays } from '../bank/fileDates.js';
import { sortAsLedger } from '../bank/holds.js';
import { listOpenItems, type OpenItem } from '../bank/openItems.js';
import { listOrders, type Order } from '../bank/orders.js';
import { findStatementDay, MAX_STATEMENT_AGE_DAYS } from '../bank/statementAge.js';
import { findHindrance } from '../invoices/hindrance.js';
import { findToldParts } from '../invoices/letterTables.js';
import { openMandates } from '../mandates/mandate.js';
import { findToday, readCommunity } from '../register/community.js';
import type { Register } from '../register/database.js';
import { groupByMember } from '../register/byMember.js';
import { findMember } from '../register/members.js';
import { areFilesHeld } from '../register/restoreHold.js';

/** Payouts follow the debits that bring their money. */
const PAYOUT_DAYS = 7;

export interface MemberPlan extends PaymentPlan {
  /** The first bank file that may execute a part of the plan. */
  readonly firstFile: number;
}

/** What holds for all members. */
interface Books {
  readonly register: Register;
  readonly today: number;
  readonly dueDays: number;
  /** After a restore, until the operator has compared the open items with the bank. */
  readonly isHeld: boolean;
  readonly findNoticeDay: (item: OpenItem) => number;
  readonly findDebitDay: (item: OpenItem) => number;
  /** All payments up to this day are known; undefined without a recent, complete statement. */
  readonly knownDay: number | undefined;
}

/** A part of the balance, with the day by which it is due. */
interface Piece extends Pick<PlanPart, 'kind' | 'cents'> {
  readonly day: number;
}

/** One part for each bank file. The member has asked for a payout of points themselves. */
export function listOrderedParts(orders: readonly Order[]): PlanPart[] {
  const parts = new Map<string, PlanPart>();
  for (const { batch, item, cents, day } of orders) {
    const ordered = cents > 0n ? 'orderedDebit' : 'orderedPayout';
    const kind = item.startsWith('PAYOUT') ? 'otherPayout' : ordered;
    const before = parts.get(`${batch} ${kind}`)?.cents ?? 0n;
    parts.set(`${batch} ${kind}`, { kind, cents: before + cents, date: formatDay(day) });
  }
  return [...parts.values()];
}

function selectCreditKind({ hindrance, kind }: OpenItem): PartKind {
  if (hindrance === undefined || hindrance === 'owes')
    return kind === 'payout' ? 'otherPayout' : 'payout';
  return hindrance === 'currency' || hindrance === 'ownAddress' ? 'otherPayout' : 'kept';
}

function selectKind({ isHeld }: Books, item: OpenItem): PartKind {
  if (item.cents > 0n && item.ownHindrance !== undefined)
    return item.isSent ? 'requestedTransfer' : 'transfer';
  if (isHeld || item.hindrance === 'unassigned') return 'unclear';
  return item.cents > 0n ? 'debit' : selectCreditKind(item);
}

function createPiece(books: Books, item: OpenItem, cents: bigint): Piece {
  const kind = selectKind(books, item);
  const findDay = isTransfer({ kind }) ? books.findNoticeDay : books.findDebitDay;
  return { kind, cents, day: findDay(item) };
}

/**
 * A waiting file holds a document that was cancelled or settled since. The member's items are set
 * off once a statement shows the file, so the difference has no date yet.
 */
function divideDifference(
  books: Books,
  member: number,
  { items, orders }: { readonly items: readonly OpenItem[]; readonly orders: readonly Order[] },
): Piece[] {
  const { register, today } = books;
  let rest = sumCents(items) - sumCents(orders);
  const pieces: Piece[] = [];
  // Credit is set off against the oldest debts, so the newest ones remain.
  for (const item of sortAsLedger(register, items).reverse()) {
    const cents = item.state === 'inFile' ? 0n : least(rest, item.cents);
    if (cents <= 0n) continue;
    const piece = createPiece(books, item, cents);
    pieces.push(piece.kind === 'debit' ? { ...piece, kind: 'difference' } : piece);
    rest -= cents;
  }
  const payee = rest < 0n ? findMember(register, member) : undefined;
  const mandate = payee && openMandates(register)(payee);
  const isKept = rest < 0n && findHindrance({ cents: rest, currency: 'EUR' }, mandate);
  return [...pieces, { kind: isKept ? 'kept' : 'difference', cents: rest, day: today }];
}

/** A transfer is asked for again only if a statement shows that it was not made in time. */
function reviewTransfers(books: Books, member: number, pieces: readonly Piece[]): Piece[] {
  const { register, knownDay = Number.NEGATIVE_INFINITY, today, dueDays } = books;
  const requested = pieces.filter(({ kind }) => kind === 'requestedTransfer');
  if (requested.length === 0) return [...pieces];
  const sql = 'SELECT max(dueDay) AS day FROM reminders WHERE member = ?';
  const remindedDay = register.get<{ day?: number }>(sql, member)?.day ?? 0;
  const told = findToldParts(register, member)?.filter(isTransfer) ?? [];
  const toldDays = told.map(({ date }) => parseDay(date));
  const day = Math.max(remindedDay, ...toldDays, ...requested.map((piece) => piece.day));
  const changes: Omit<Piece, 'cents'> =
    knownDay >= day
      ? { kind: 'transfer', day: today + dueDays }
      : { kind: 'requestedTransfer', day };
  return pieces.map((piece) => (requested.includes(piece) ? { ...piece, ...changes } : piece));
}

/** One part of each kind. `lastOrderDay` is that of the member's last waiting order. */
function joinPieces({ today }: Books, given: readonly Piece[], lastOrderDay: number): PlanPart[] {
  const owes = given.some(isTransfer);
  const pieces = given.map(
    (piece): Piece => (owes && piece.kind === 'payout' ? { ...piece, kind: 'waiting' } : piece),
  );
  const listDays = (...kinds: PartKind[]): number[] =>
    pieces.flatMap(({ kind, day }) => (kinds.includes(kind) ? day : []));
  const days: Partial<Record<PartKind, number>> = {
    debit: computeDebitDay(today, listDays('debit')),
    transfer: Math.max(today, ...listDays('transfer')),
    requestedTransfer: Math.max(...listDays('requestedTransfer')),
    payout: findBankDay(
      computeDebitDay(today, [lastOrderDay, ...listDays('debit', 'payout')]) + PAYOUT_DAYS,
    ),
  };
  return PART_KINDS.flatMap((kind) => {
    const cents = sumCents(pieces.filter((piece) => piece.kind === kind));
    return cents === 0n ? [] : [{ kind, cents, date: formatDay(days[kind] ?? today) }];
  });
}

function listParts(
  books: Books,
  member: number,
  own: { readonly items: readonly OpenItem[]; readonly orders: readonly Order[] },
): PlanPart[] {
  const free = own.items.filter(({ state, fileCents }) => state !== 'inFile' && fileCents !== 0n);
  const pieces = free.map((item) => createPiece(books, item, item.fileCents));
  const isOutdated =
    free.some(({ hindrance }) => hindrance === 'outdated') ||
    sumCents(pieces) + sumCents(own.orders) !== sumCents(own.items);
  const all = isOutdated ? divideDifference(books, member, own) : pieces;
  const isInDoubt = books.isHeld || free.some(({ hindrance }) => hindrance === 'unassigned');
  const known = isInDoubt ? { ...books, knownDay: undefined } : books;
  const lastOrderDay = Math.max(0, ...own.orders.map(({ day }) => day));
  return [
    ...listOrderedParts(own.orders),
    ...joinPieces(books, reviewTransfers(known, member, all), lastOrderDay),
  ];
}

const IS_WAITING_ORDER = 'NOT isCancelled AND settledBy IS NULL AND +returnedBy IS NULL';

interface PlanOptions {
  /** By default the open items of released documents. */
  readonly items?: readonly OpenItem[];
  /** Only a new letter gives a member a new day for an overdue transfer. */
  readonly isLetter?: boolean;
}

/** Returns a function for the plan of a member, as the books stand now. */
export function openPlans(
  register: Register,
  { items: all = listOpenItems(register), isLetter = false }: PlanOptions = {},
): (member: number) => MemberPlan {
  const [today, statementDay] = [findToday(register), findStatementDay(register)];
  const isKnown =
    isLetter &&
    today - (statementDay ?? 0) <= MAX_STATEMENT_AGE_DAYS &&
    listBankObstacles(register).length === 0;
  const books = {
    register,
    today,
    dueDays: readCommunity(register).dueDays,
    findNoticeDay: openNoticeDays(register),
    findDebitDay: openDebitDays(register),
    isHeld: areFilesHeld(register),
    knownDay: isKnown ? statementDay : undefined,
  };
  const itemsOf = groupByMember(all);
  const ordersOf = groupByMember(listOrders(register, IS_WAITING_ORDER));
  const lastFile = register.get<{ id?: number }>('SELECT max(id) AS id FROM bank_batches')?.id ?? 0;
  return (member) => {
    const [items, orders] = [itemsOf.get(member) ?? [], ordersOf.get(member) ?? []];
    const oldest = items.find(
      (item) => item.state !== 'inFile' && item.fileCents > 0n && item.ownHindrance !== undefined,
    );
    return {
      date: formatDay(today),
      balanceCents: sumCents(items),
      parts: listParts(books, member, { items, orders }),
      ...(statementDay !== undefined && { statementDate: formatDay(statementDay) }),
      firstFile: Math.min(lastFile + 1, ...orders.map(({ batch }) => batch)),
      ...(oldest && { reference: oldest.reference }),
    };
  };
}
