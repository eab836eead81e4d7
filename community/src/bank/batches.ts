// The bank files that were created: listing them, writing one again, cancelling and confirming it.
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { formatDay } from '../../../bills/src/sharing/calendar.js';
import type { Register } from '../register/database.js';
import { absCents } from '../../../formats/src/bank/cents.js';
import { settleAccount } from '../ledger/settle.js';
import { IS_OUTDATED } from './holds.js';
import { BY_HAND, isPending, listOrders, updateOrder } from './orders.js';
import { type BatchKind, writePain } from './pain.js';
import { MAX_SHIFT_DAYS } from './repeats.js';
import { findStatementDay } from './statementAge.js';
import { reviewTransit } from './transit.js';

export interface Batch {
  readonly id: number;
  readonly kind: BatchKind;
  /** Of collection or execution. */
  readonly date: string;
  readonly count: number;
  /** Without a sign. */
  readonly cents: bigint;
  readonly pending: number;
  readonly returned: number;
  /** Pending orders whose item was cancelled or settled after the file was made. */
  readonly outdated: number;
  /** The statements reach well past its day, and have settled none of its orders. */
  readonly isMissing: boolean;
  /** `confirmed`: by hand, without a statement. */
  readonly state: 'pending' | 'booked' | 'confirmed' | 'cancelled';
}

export interface BankFile extends Batch {
  /** A name for the file, such as debits-2026-05-18-1.xml. */
  readonly name: string;
  readonly xml: string;
}

interface Row extends Omit<Batch, 'date' | 'state' | 'isMissing'> {
  readonly day: number;
  readonly isCancelled: number;
  readonly confirmed: number;
  readonly settled: number;
}

/** Newest first. With `run`, those that hold a document of that run. */
export function listBatches(register: Register, run?: number): Batch[] {
  const rows = register.all<Row>(
    `SELECT id, kind, day, isCancelled, count(*) AS count, sum(cents) AS cents,
       sum(settledBy IS NULL AND returnedBy IS NULL) AS pending, count(returnedBy) AS returned,
       sum(settledBy IS ${BY_HAND}) AS confirmed, count(settledBy) AS settled,
       sum(CASE WHEN isCancelled OR settledBy IS NOT NULL OR returnedBy IS NOT NULL THEN 0
         ELSE ${IS_OUTDATED} END) AS outdated
     FROM bank_batches JOIN bank_orders ON batch = id
     WHERE ?1 IS NULL OR id IN
       (SELECT batch FROM documents JOIN order_parts ON order_parts.item = number
         JOIN bank_orders ON endToEndId = "order" WHERE run = ?1)
     GROUP BY id ORDER BY id DESC`,
    run,
  );
  const lastShownDay = (findStatementDay(register) ?? -Infinity) - MAX_SHIFT_DAYS;
  return rows.map(({ day, isCancelled, confirmed, settled, ...row }) => {
    const done = confirmed > 0 ? 'confirmed' : 'booked';
    const isSettled = isCancelled === 1 ? settled > 0 : row.pending === 0;
    const state = isSettled ? done : isCancelled === 1 ? 'cancelled' : 'pending';
    const isMissing = state === 'pending' && settled === 0 && day <= lastShownDay;
    return { ...row, cents: absCents(BigInt(row.cents)), date: formatDay(day), state, isMissing };
  });
}

function requireBatch(register: Register, id: number): Batch {
  const batch = listBatches(register).find((one) => one.id === id);
  if (batch === undefined)
    throw new ExplainedError('NOT_FOUND', explain('errors.bank.noFile', { id }));
  if (batch.state !== 'cancelled') return batch;
  throw new ExplainedError('CONFLICT', explain('errors.bank.fileCancelled', { id }));
}

/** The same bytes every time, so that a bank recognises a repeat. Throws NOT_FOUND, CONFLICT. */
export function loadBankFile(register: Register, id: number): BankFile {
  const batch = requireBatch(register, id);
  const orders = listOrders(register, 'batch = ?', id);
  if (orders.some(({ name }) => name === ''))
    throw new ExplainedError('NOT_FOUND', explain('errors.bank.memberErased', { id }));
  type Head = { messageId: string; createdMs: number; day: number; community: string };
  const head = register.get<Head>('SELECT * FROM bank_batches WHERE id = ?', id) as Head;
  const { kind, date } = batch;
  const xml = writePain({ ...head, kind, community: JSON.parse(head.community) }, orders);
  return { ...batch, name: `${kind}s-${date}-${id}.xml`, xml };
}

/** Frees the items that no statement has shown. Throws NOT_FOUND, CONFLICT, CHECK_FAILED. */
export function cancelBatch(register: Register, id: number, isStopped = false): void {
  register.transact(() => {
    if (requireBatch(register, id).state !== 'pending')
      throw new ExplainedError('CONFLICT', explain('errors.bank.fileExecuted', { id }));
    // A file is backed up when it is first downloaded.
    if (!isStopped && register.get('SELECT 1 FROM bank_batches WHERE id = ? AND isBackedUp', id))
      throw new ExplainedError('CHECK_FAILED', explain('errors.bank.fileDownloaded', { id }));
    register.run('UPDATE bank_batches SET isCancelled = 1 WHERE id = ?', id);
    const members = listOrders(register, 'batch = ?', id).map(({ member }) => member);
    for (const member of new Set(members)) settleAccount(register, member);
  });
}

/** Books a file as executed without a statement, or takes that back. Throws NOT_FOUND, CONFLICT. */
export function confirmBatch(register: Register, id: number, isExecuted: boolean): void {
  register.transact(() => {
    requireBatch(register, id);
    for (const order of listOrders(register, 'batch = ?', id))
      if (isExecuted ? isPending(order) : order.settledBy === BY_HAND)
        updateOrder(register, order, { settledBy: isExecuted ? BY_HAND : undefined });
    reviewTransit(register);
  });
}
