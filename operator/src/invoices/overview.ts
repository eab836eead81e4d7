// Issued documents and their runs as lists for the console. They read no document in full.
import { sumOf } from '../../../core/src/amount.js';
import { formatDay } from '../../../rpc/src/sharing/calendar.js';
import { findToday } from '../register/community.js';
import type { Register } from '../register/database.js';
import { computeState, type DocumentState, OPEN_CENTS } from './documents.js';
import type { BillingDocument } from './model.js';
import { listDocumentRuns, type RunStage } from './runTable.js';

/**
 * `waiting`: still to be mailed. `print`: the member has no mail address. `failed`: the server
 * refused it, and the next sending tries again. `uncertain`: it may have left.
 */
export const MAIL_STATES = [
  'waiting',
  'print',
  'failed',
  'uncertain',
  'mailed',
  'handedOver',
] as const;
export type MailState = (typeof MAIL_STATES)[number];

/** A corrected document keeps the state of its payment for as long as something is open. */
export type RowState = DocumentState | 'corrected';
const ROW_STATES: readonly RowState[] = ['closed', 'sent', 'overdue', 'paid', 'corrected'];

export interface DocumentRow
  extends Pick<BillingDocument, 'number' | 'run' | 'side' | 'date' | 'dueDate'>,
    Pick<BillingDocument, 'grossCents' | 'dueCents'> {
  /** The member's `id`; number and name are those on the document. */
  readonly member: number;
  readonly memberNumber: string;
  readonly name: string;
  readonly openCents: bigint;
  readonly means: BillingDocument['payment']['means'];
  readonly state: RowState;
  readonly corrects: readonly string[];
  readonly correctedBy: readonly string[];
  readonly mail: MailState;
  /** Why a mail failed or is uncertain: an SMTP code such as 550, an error code, or `restored`. */
  readonly mailReason: string;
  readonly sentMs: number | undefined;
}

interface Row extends Pick<DocumentRow, 'number' | 'run' | 'member' | 'sentMs'> {
  readonly day: number;
  readonly dueDay: number;
  readonly grossCents: number;
  readonly dueCents: number;
  readonly openCents: number;
  /** A JSON array. */
  readonly texts: string;
  readonly corrects: string | undefined;
  readonly correctedBy: string | undefined;
  readonly hasAddress: number | undefined;
  readonly mailState: MailState | undefined;
  readonly reason: string | undefined;
}

const SELECT = `SELECT number, run, member, day, dueDay, grossCents, dueCents, sentMs, reason,
  ${OPEN_CENTS} AS openCents, document_mails.state AS mailState,
  json_extract(data, '$.member.number', '$.member.name', '$.side', '$.payment.means') AS texts,
  (SELECT group_concat(corrected) FROM document_corrections AS c
    WHERE c.document = number) AS corrects,
  (SELECT group_concat(c.document) FROM document_corrections AS c
    WHERE corrected = number) AS correctedBy,
  (SELECT mail != '' FROM members WHERE members.id = member) AS hasAddress
  FROM documents LEFT JOIN document_mails ON document_mails.document = number`;

function selectMailState({ mailState, sentMs, hasAddress }: Row): MailState {
  if (sentMs !== undefined) return mailState ?? 'handedOver';
  return hasAddress === 1 ? (mailState ?? 'waiting') : 'print';
}

function convertRow(row: Row, today: string): DocumentRow {
  const { number, run, member, sentMs } = row;
  const [memberNumber, name, side, means] = JSON.parse(row.texts);
  const [dueDate, openCents] = [formatDay(row.dueDay), BigInt(row.openCents)];
  const state = computeState({ document: { dueDate }, sentMs, openCents }, today);
  return {
    ...{ number, run, member, memberNumber, name, side, means, date: formatDay(row.day), dueDate },
    ...{ grossCents: BigInt(row.grossCents), dueCents: BigInt(row.dueCents), openCents, sentMs },
    state: state === 'paid' && row.correctedBy !== undefined ? 'corrected' : state,
    ...{ corrects: row.corrects?.split(',') ?? [], correctedBy: row.correctedBy?.split(',') ?? [] },
    ...{ mail: selectMailState(row), mailReason: row.reason ?? '' },
  };
}

export interface RowFilter {
  readonly run?: number | undefined;
  readonly member?: number | undefined;
  /** Only those of which something is open. */
  readonly isOpen?: boolean | undefined;
}

/** In the order of issue, with those that wait for a backup. */
export function listDocumentRows(register: Register, filter: RowFilter = {}): DocumentRow[] {
  const fields = (['run', 'member'] as const).filter((field) => filter[field] !== undefined);
  const open = filter.isOpen === true ? `${OPEN_CENTS} != 0` : '1';
  const where = [open, ...fields.map((field) => `${field} = ?`)].join(' AND ');
  const today = formatDay(findToday(register));
  return register
    .all<Row>(`${SELECT} WHERE ${where} ORDER BY id`, ...fields.map((field) => filter[field]))
    .map((row) => convertRow(row, today));
}

export interface RunSummary {
  readonly run: number;
  readonly from: string;
  readonly to: string;
  /** Of its documents. */
  readonly date: string;
  readonly stage: RunStage;
  readonly documents: number;
  readonly states: Readonly<Record<RowState, number>>;
  readonly mails: Readonly<Record<MailState, number>>;
  /** Gross sums. As everywhere, what members get is negative. */
  readonly chargesCents: bigint;
  readonly creditsCents: bigint;
  /** What is still open, each as a positive amount. */
  readonly toCollectCents: bigint;
  readonly toPayOutCents: bigint;
}

function countBy<Key extends string>(keys: readonly Key[], values: readonly Key[]) {
  const counts = keys.map((key) => [key, values.filter((value) => value === key).length]);
  return Object.fromEntries(counts) as Record<Key, number>;
}

/** Newest first; with `only`, just that run. */
export function summariseRuns(register: Register, only?: number): RunSummary[] {
  const runs = listDocumentRuns(register).filter(({ run }) => run === (only ?? run));
  return runs.reverse().map(({ run, firstDay, lastDay, day, stage }) => {
    const rows = listDocumentRows(register, { run });
    const add = (read: (row: DocumentRow) => bigint): bigint => sumOf(rows.map(read));
    return {
      ...{ run, from: formatDay(firstDay), to: formatDay(lastDay), date: formatDay(day), stage },
      documents: rows.length,
      states: countBy(
        ROW_STATES,
        rows.map(({ state }) => state),
      ),
      mails: countBy(
        MAIL_STATES,
        rows.map(({ mail }) => mail),
      ),
      chargesCents: add(({ side, grossCents }) => (side === 'charges' ? grossCents : 0n)),
      creditsCents: add(({ side, grossCents }) => (side === 'credits' ? grossCents : 0n)),
      toCollectCents: add(({ openCents }) => (openCents > 0n ? openCents : 0n)),
      toPayOutCents: add(({ openCents }) => (openCents < 0n ? -openCents : 0n)),
    };
  });
}
