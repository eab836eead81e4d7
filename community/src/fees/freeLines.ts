// Amounts that the treasurer charges or credits to one member, with a text of their own
// (docs/operators/tariffs.md).
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { listRestorePoints } from '../invoices/restorePoints.js';
import { findToday } from '../register/community.js';
import type { Register } from '../register/database.js';
import { IS_CANCELLED } from './due.js';

export const MAX_WAITING_LINES = 50;

export interface NewLine {
  /** The member's `id`. */
  readonly member: number;
  readonly text: string;
  /** Before VAT; negative for a credit. */
  readonly cents: bigint;
  readonly vatPpm: bigint;
}

export interface FreeLine extends NewLine {
  readonly id: number;
  /** The day on which it was entered. */
  readonly day: number;
  /** The number of the document that billed it. */
  readonly document: string | undefined;
  /** `lost`: an adopted run has billed it, on a document that the register lacks. */
  readonly state: 'waiting' | 'billed' | 'cancelled' | 'lost';
}

type Filter = Partial<Pick<FreeLine, 'id' | 'member' | 'document' | 'state'>>;

/** In the order of entry. */
export function listFreeLines(register: Register, filter: Filter = {}): FreeLine[] {
  const fields = (['id', 'member', 'document', 'state'] as const).filter(
    (field) => filter[field] !== undefined,
  );
  const rows = register.all<FreeLine>(
    `SELECT id, member, text, cents, vatPpm, day, document,
       CASE WHEN run IS NULL THEN 'waiting' WHEN document IS NULL THEN 'lost'
         WHEN ${IS_CANCELLED} THEN 'cancelled' ELSE 'billed' END AS state
     FROM free_lines WHERE ${['1', ...fields.map((field) => `${field} = ?`)].join(' AND ')}
     ORDER BY id`,
    ...fields.map((field) => filter[field]),
  );
  return rows.map((row) => ({ ...row, cents: BigInt(row.cents), vatPpm: BigInt(row.vatPpm) }));
}

/** Returns the id. Throws TOO_LARGE. */
export function addFreeLine(register: Register, { member, text, cents, vatPpm }: NewLine): number {
  return register.transact(() => {
    if (listFreeLines(register, { member, state: 'waiting' }).length >= MAX_WAITING_LINES) {
      const why = explain('errors.fees.tooManyLines', { most: MAX_WAITING_LINES });
      throw new ExplainedError('TOO_LARGE', why);
    }
    const sql = 'INSERT INTO free_lines (member, text, cents, vatPpm, day) VALUES (?, ?, ?, ?, ?)';
    return register.run(sql, member, text, cents, vatPpm, findToday(register)).id;
  });
}

/** Inside the transaction that stores the document. */
export function markLineBilled(
  register: Register,
  id: number,
  { run, number }: { readonly run: number; readonly number: string },
): void {
  register.run('UPDATE free_lines SET document = ?, run = ? WHERE id = ?', number, run, id);
}

/** A run that was closed after the backup has billed the lines that waited in the backup. */
export function createLostLineTest(register: Register, closingDay: number) {
  const lastId = listRestorePoints(register).at(-1)?.freeLine ?? Number.POSITIVE_INFINITY;
  return ({ id, day }: FreeLine): boolean => day <= closingDay && id <= lastId;
}

export function markLinesLost(
  register: Register,
  { run, closingDay }: { readonly run: number; readonly closingDay: number },
): void {
  const waiting = listFreeLines(register, { state: 'waiting' });
  for (const { id } of waiting.filter(createLostLineTest(register, closingDay)))
    register.run('UPDATE free_lines SET run = ? WHERE id = ?', run, id);
}

/** Throws NOT_FOUND, and CONFLICT once the line is billed. */
export function withdrawFreeLine(register: Register, id: number): void {
  register.transact(() => {
    const [line] = listFreeLines(register, { id });
    if (line === undefined)
      throw new ExplainedError('NOT_FOUND', explain('errors.fees.unknownLine'));
    if (line.document !== undefined) {
      const why = explain('errors.fees.lineBilled', { number: line.document });
      throw new ExplainedError('CONFLICT', why);
    }
    if (line.state === 'lost')
      throw new ExplainedError('CONFLICT', explain('errors.fees.lineLost'));
    register.run('DELETE FROM free_lines WHERE id = ?', id);
  });
}
