// What members owe and are owed: the ledger's items that are not settled, each with the reason, if
// any, why it cannot go into a bank file.
import { z } from 'zod';
import { formatDay, parseDay } from '../../../bills/src/sharing/calendar.js';
import { IS_RELEASED } from '../invoices/held.js';
import { openStates } from '../invoices/state.js';
import { createReference } from '../../../formats/src/bank/reference.js';
import { OPEN_AMOUNTS, selectOpenCents } from '../ledger/balances.js';
import type { ItemKind } from '../ledger/entries.js';
import { recallUntilChange } from '../register/recall.js';
import { findSettings } from '../register/settings.js';
import { findToday } from '../register/community.js';
import { defineMeta, type Register } from '../register/database.js';
import { listMembers, type Member } from '../register/members.js';
import { haveSameSign } from '../../../formats/src/bank/cents.js';
import { openMandates } from '../mandates/mandate.js';
import { applyHolds, type Holds } from './holds.js';
import { findHindrance, type Hindrance } from '../invoices/hindrance.js';
import { isPending, listOrders, type Order } from './orders.js';
import { findPayee } from './payees.js';
import type { PaymentMeans } from '../../../bills/src/document/model.js';
import { listOrderParts } from './orderParts.js';

export interface OpenItem extends Holds {
  /** Of the document or opening item, PAYOUT and 16 characters, or CREDIT and the member's id. */
  readonly number: string;
  readonly kind: ItemKind;
  /** Of an opening item: its number as the former books wrote it. */
  readonly label: string;
  /** Only a document has one. */
  readonly run: number | undefined;
  /** Negative for the other centre of a tie. */
  readonly member: number;
  readonly memberNumber: string;
  readonly name: string;
  /** Positive where the member pays. */
  readonly cents: bigint;
  readonly currency: string;
  readonly reference: string;
  readonly date: string;
  readonly dueDate: string;
  readonly ageDays: number;
  /** False while the member has not been given the document. */
  readonly isSent: boolean;
  readonly sentMs?: number | undefined;
  readonly state: 'open' | 'overdue' | 'inFile' | 'returned';
  /** The bank's reason for a return, such as AM04; may be empty. */
  readonly returnCode: string;
  readonly hindrance: Hindrance | undefined;
}

type Debt = Omit<OpenItem, 'ageDays' | 'returnCode' | keyof Holds>;

interface DocumentRow extends Pick<Debt, 'number' | 'run' | 'member' | 'cents' | 'reference'> {
  readonly day: number;
  readonly dueDay: number;
  readonly sentMs: number | undefined;
  /** A JSON array. */
  readonly texts: string;
}

/** A view makes several requests for this, and parsing whole documents would take too long. */
const selectOpenDocuments = (
  where: string,
): string => `SELECT number, run, member, reference, day, dueDay, sentMs,
  openCents AS cents,
  json_extract(data, '$.currency', '$.payment.means', '$.member.number', '$.member.name',
    '$.side') AS texts
  FROM ${OPEN_AMOUNTS} CROSS JOIN documents ON number = item WHERE ${where} ORDER BY id`;

interface Terms {
  readonly means: PaymentMeans;
  readonly dueDay: number;
}

const OF_LETTER = 'SELECT dueDay, means FROM document_letters WHERE document = ?';
/** Release 0.9.0 stated them in the total of a member's documents of one run and date. */
const OF_TOTAL = `SELECT dueDay, data ->> '$.payment.total.means' AS means FROM documents
  WHERE member = ? AND +run = ? AND day = ? AND means IS NOT NULL ORDER BY id DESC`;

/** How and when the rest of a document is paid that asks for nothing, such as a cancellation. */
const findTerms = (register: Register, row: DocumentRow): Terms | undefined =>
  register.get<Terms>(OF_LETTER, row.number) ??
  register.get<Terms>(OF_TOTAL, row.member, row.run, row.day);

function listDocumentDebts(register: Register, members: Members, where: string): Debt[] {
  const findState = openStates(register);
  const readMandate = openMandates(register);
  return register.all<DocumentRow>(selectOpenDocuments(where)).map((row) => {
    const { number, run, reference, sentMs } = row;
    const [currency, ownMeans, billedNumber, billedName, side] = JSON.parse(row.texts);
    const own: Terms = { means: ownMeans, dueDay: row.dueDay };
    const { means, dueDay } = (ownMeans === 'none' && findTerms(register, row)) || own;
    const [cents, dueDate] = [BigInt(row.cents), formatDay(dueDay)];
    const member = members.get(row.member);
    const state = findState({ day: row.day, dueDay, sentMs, openCents: cents });
    const isTransfer = cents > 0n && means !== 'debit';
    return {
      number,
      kind: side === 'charges' ? 'invoice' : 'selfBilling',
      label: '',
      run,
      member: row.member,
      memberNumber: member?.number ?? billedNumber,
      name: member?.name ?? billedName,
      cents,
      currency,
      reference,
      date: formatDay(row.day),
      dueDate,
      isSent: sentMs !== undefined,
      sentMs,
      state: cents > 0n && state === 'overdue' ? 'overdue' : 'open',
      hindrance:
        findHindrance({ cents, currency }, member && readMandate(member)) ??
        (isTransfer ? 'transfer' : undefined),
    };
  });
}

type Members = ReadonlyMap<number, Member>;

const OTHER_ITEMS = `SELECT item AS number, kind, label, member, day,
  ${selectOpenCents('ledger_items.item')} AS cents,
  (SELECT currency FROM bank_payouts WHERE number = item) AS currency
  FROM ledger_items WHERE kind IN ('payout', 'opening', 'credit')
  AND ${selectOpenCents('ledger_items.item')} != 0 ORDER BY day, rowid`;

/** The register of a prepaid market notes the chain's currency when opening items are entered. */
export const CURRENCY_META = defineMeta('currency', z.string());

export function findCurrency(register: Register): string {
  const sql = "SELECT data ->> '$.currency' AS currency FROM documents ORDER BY id DESC LIMIT 1";
  const billed = register.get<{ currency: string }>(sql)?.currency;
  return findSettings(register)?.currency ?? billed ?? register.readMeta(CURRENCY_META) ?? 'EUR';
}

function listOtherDebts(register: Register): Debt[] {
  type Row = Pick<Debt, 'number' | 'kind' | 'label' | 'member' | 'cents'>;
  const rows = register.all<Row & { day: number; currency?: string }>(OTHER_ITEMS);
  const readMandate = openMandates(register);
  const booksCurrency = rows.length === 0 ? '' : findCurrency(register);
  return rows.map(({ day, currency = booksCurrency, ...row }) => {
    const member = findPayee(register, row.member);
    const own = row.kind === 'payout' ? row.number : createReference(row.number);
    const reference = (row.kind === 'payout' && member?.reference) || own;
    const debt = { ...row, cents: BigInt(row.cents), currency, run: undefined, reference };
    return {
      ...debt,
      memberNumber: member?.number ?? '',
      name: member?.name ?? '',
      date: formatDay(day),
      dueDate: formatDay(day),
      state: 'open',
      isSent: true,
      // No invoice of ours has announced a debit of it.
      hindrance:
        findHindrance(debt, member && readMandate(member)) ??
        (debt.cents > 0n ? 'transfer' : undefined),
    };
  });
}

function computeOpenItems(register: Register, where = IS_RELEASED): readonly OpenItem[] {
  const todayDay = findToday(register);
  const members = new Map(listMembers(register).map((member) => [member.id, member]));
  const debts = [...listDocumentDebts(register, members, where), ...listOtherDebts(register)];
  const ofDebts = `NOT isCancelled AND endToEndId IN
    (SELECT "order" FROM order_parts WHERE item IN (SELECT value FROM json_each(?)))`;
  const byItem = new Map<string, Order[]>(debts.map(({ number }) => [number, []]));
  for (const order of listOrders(register, ofDebts, JSON.stringify([...byItem.keys()])))
    for (const { item } of listOrderParts(register, order.endToEndId))
      byItem.get(item)?.push(order);
  const items = debts.map((debt): Omit<OpenItem, keyof Holds> => {
    const orders = byItem.get(debt.number) ?? [];
    const last = orders.at(-1);
    const isReturned = last?.returnedBy !== undefined && haveSameSign(last.cents, debt.cents);
    const state = isReturned ? 'returned' : debt.state;
    return {
      returnCode: isReturned ? last.returnCode : '',
      ageDays: todayDay - parseDay(debt.date),
      ...debt,
      state: orders.some(isPending) ? 'inFile' : state,
    };
  });
  return applyHolds(register, items);
}

/** With the documents that wait for a backup, as the items will be once those are released. */
export const listComingItems = (register: Register): readonly OpenItem[] =>
  computeOpenItems(register, '1');

const recallOpenItems = recallUntilChange(computeOpenItems);

/** Documents come before the other items, and each kind oldest first. */
export const listOpenItems = (register: Register, run?: number): OpenItem[] =>
  recallOpenItems(register).filter((item) => run === undefined || item.run === run);
