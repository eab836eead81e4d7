// Orders are the transactions of the files that go to the bank. An order is pending until a
// statement settles or returns it; its payments on the document follow from these two entries.
import { sumCents } from '../../../formats/src/bank/cents.js';
import type { Register, SqlValue } from '../register/database.js';
import type { BankAddress } from '../mandates/address.js';
import { recordReturn } from '../mandates/changes.js';
import { findEntry } from './entries.js';
import { type OrderPart, saveOrderParts } from './orderParts.js';
import { postOrder } from './orderPostings.js';

/** The earlier values of what has changed about a mandate. */
export interface Amendment {
  readonly hasNewAccount?: boolean;
  readonly reference?: string;
  readonly creditorId?: string;
  readonly creditorName?: string;
}

export interface OrderDetails {
  readonly address?: BankAddress | undefined;
  readonly bic?: string | undefined;
  readonly amendment?: Amendment | undefined;
}

export interface Order {
  readonly endToEndId: string;
  readonly batch: number;
  /** The item after which it is named. It may settle more (orderParts.ts). */
  readonly item: string;
  readonly member: number;
  /** Positive for a direct debit. */
  readonly cents: bigint;
  /** Empty after an erasure. */
  readonly name: string;
  readonly iban: string;
  readonly mandate: string;
  readonly mandateDate: string;
  readonly text: string;
  /** The ids of bank entries, or BY_HAND. */
  readonly settledBy: number | undefined;
  readonly returnedBy: number | undefined;
  /** The bank's reason for a return, such as AM04; may be empty. */
  readonly returnCode: string;
  /** `OrderDetails` as JSON. */
  readonly details: string;
  /** The day of its batch. */
  readonly day: number;
  /** Its batch was cancelled, and no statement has shown this order. */
  readonly isCancelled: 0 | 1;
}

/** The operator confirmed the batch without a statement. */
export const BY_HAND = 0;

/** SQL for an aggregate over the statements of the account of a row of `bank_batches`. */
export const selectStatementDay = (aggregate: string): string => `(SELECT ${aggregate}
  FROM bank_statements JOIN bank_accounts ON bank_accounts.id = bank_statements.account
  WHERE bank_accounts.iban = bank_batches.community ->> '$.iban')`;

/** In the order of creation. */
export const listOrders = (register: Register, where: string, ...values: SqlValue[]): Order[] =>
  register
    .all<Order>(
      `SELECT * FROM (
         SELECT bank_orders.*, bank_orders.rowid AS place, day,
           isCancelled AND settledBy IS NULL AND returnedBy IS NULL AS isCancelled
         FROM bank_orders JOIN bank_batches ON id = batch
       ) WHERE ${where} ORDER BY place`,
      ...values,
    )
    .map((order) => ({ ...order, cents: BigInt(order.cents) }));

/** The item's number and the attempt. That is no count: restores and retention remove attempts. */
export function createOrderId(register: Register, item: string): string {
  const stem = item.replace(' ', '-');
  // An order that was recovered after a restore may settle another item than the one in its id.
  const where = "item = ?1 OR (endToEndId > ?2 || '.' AND endToEndId < ?2 || '/')";
  const attempts = listOrders(register, where, item, stem).map(({ endToEndId }) =>
    Number(endToEndId.split('.').at(-1)),
  );
  return `${stem}.${Math.max(0, ...attempts) + 1}`;
}

type NewOrder = Pick<
  Order,
  | ('endToEndId' | 'batch' | 'item' | 'member' | 'text' | 'details')
  | ('name' | 'iban' | 'mandate' | 'mandateDate')
>;

export function saveOrder(register: Register, order: NewOrder, parts: readonly OrderPart[]): void {
  const { endToEndId, batch, member, name, iban, mandate, mandateDate, text, details } = order;
  register.run(
    `INSERT INTO bank_orders
       (endToEndId, batch, item, member, cents, name, iban, mandate, mandateDate, text, details)
     VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)`,
    ...[endToEndId, batch, order.item, member, sumCents(parts)],
    ...[name, iban, mandate, mandateDate, text, details],
  );
  saveOrderParts(register, endToEndId, parts);
}

export const isPending = ({ isCancelled, settledBy, returnedBy }: Order): boolean =>
  isCancelled === 0 && settledBy === undefined && returnedBy === undefined;

function updateReturnCode(register: Register, before: Order, changes: Partial<Order>): void {
  const { returnedBy } = { ...before, ...changes };
  if (returnedBy === before.returnedBy && !changes.returnCode) return;
  const given = changes.returnCode || findEntry(register, returnedBy ?? BY_HAND)?.returnCode;
  const code = returnedBy === undefined ? undefined : (given || before.returnCode).toUpperCase();
  const sql = 'UPDATE bank_orders SET returnCode = ? WHERE endToEndId = ?';
  register.run(sql, code ?? '', before.endToEndId);
  recordReturn(register, before, code);
}

/** Changes the entries that settled and returned an order, and books its payments again. */
export function updateOrder(
  register: Register,
  before: Order,
  changes: Partial<Pick<Order, 'settledBy' | 'returnedBy' | 'returnCode'>>,
): void {
  updateReturnCode(register, before, changes);
  const order = { ...before, ...changes };
  register.run(
    'UPDATE bank_orders SET settledBy = ?, returnedBy = ? WHERE endToEndId = ?',
    ...[order.settledBy, order.returnedBy, order.endToEndId],
  );
  postOrder(register, before, order);
}
