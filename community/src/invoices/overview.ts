// Issued documents and their runs as lists for the console. They read no document in full.
import { sumOf } from '../../../core/src/amount.js';
import { MINUTE_MS } from '../../../core/src/time.js';
import { formatDay } from '../../../bills/src/sharing/calendar.js';
import { OPEN_AMOUNTS } from '../ledger/balances.js';
import type { Register } from '../register/database.js';
import { CANCELLED_BY, IS_NEEDLESS } from './cancellations.js';
import { OPEN_CENTS } from './documents.js';
import { type DocumentState, openStates } from './state.js';
import type { BillingDocument } from '../../../bills/src/document/model.js';
import { listDocumentRuns, type RunStage } from './runTable.js';
import { selectReminderLevel } from './reminderTable.js';
import { type Adoption, explainAdoption, findAdoption } from './adoptions.js';
import type { Explanation } from '../../../messages/src/explanation.js';

/**
 * `waiting`: still to be mailed. `print`: the member has no mail address. `failed`: the server
 * refused it, and the next sending tries again. `uncertain`: it may have left. `needless`: it was
 * cancelled before it left, cancels such a document and leaves nothing open, or bills nothing.
 */
export const MAIL_STATES = [
  'waiting',
  'print',
  'failed',
  'uncertain',
  'mailed',
  'handedOver',
  'needless',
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
  /** Of a cancellation: its original. Of an original: its cancellation. */
  readonly cancels: string | undefined;
  readonly cancelledBy: string | undefined;
  /** The cancelled documents in whose place it stands. */
  readonly replaces: readonly string[];
  /** The document whose PDF shows this one too, and is sent in its place. */
  readonly shownIn: string | undefined;
  readonly mail: MailState;
  /** Why a mail or one address failed, or is uncertain: a code such as 550, or `restored`. */
  readonly mailReason: string;
  /** The highest level of a reminder that named it; 0 without one. */
  readonly reminderLevel: number;
  readonly sentMs: number | undefined;
}

interface Row
  extends Pick<
    DocumentRow,
    'number' | 'run' | 'member' | 'sentMs' | 'reminderLevel' | 'cancelledBy' | 'shownIn'
  > {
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

const MAIL_STATE = `iif(${IS_NEEDLESS}, 'needless', document_mails.state) AS mailState`;

const SELECT = `SELECT number, run, member, dueCents, reason,
  ${selectReminderLevel('number')} AS reminderLevel,
  json_extract(data, '$.member.number', '$.member.name', '$.side', '$.payment.means',
    '$.cancels.number', '$.replaces') AS texts, ${CANCELLED_BY} AS cancelledBy,
  (SELECT group_concat(corrected) FROM document_corrections AS c
    WHERE c.document = number) AS corrects,
  day, dueDay, grossCents, sentMs, ${OPEN_CENTS} AS openCents,
  (SELECT shownIn FROM document_letters AS letter
    WHERE letter.document = number AND shownIn != number) AS shownIn,
  ${MAIL_STATE},
  (SELECT group_concat(c.document) FROM document_corrections AS c
    WHERE corrected = number) AS correctedBy,
  (SELECT mail != '' FROM members WHERE members.id = member) AS hasAddress
  FROM documents LEFT JOIN document_mails ON document_mails.document = number`;

function selectMailState(row: Pick<Row, 'mailState' | 'sentMs' | 'hasAddress'>): MailState {
  const { mailState, sentMs, hasAddress } = row;
  if (sentMs !== undefined || mailState === 'needless') return mailState ?? 'handedOver';
  return hasAddress === 1 ? (mailState ?? 'waiting') : 'print';
}

type StateField = 'day' | 'dueDay' | 'sentMs' | 'openCents' | 'correctedBy';
type FindState = (row: Pick<Row, StateField>) => RowState;

function openRowStates(register: Register): FindState {
  const findState = openStates(register);
  return ({ day, dueDay, sentMs, openCents, correctedBy }) => {
    const state = findState({ day, dueDay, sentMs, openCents });
    return state === 'paid' && correctedBy !== undefined ? 'corrected' : state;
  };
}

function convertRow(row: Row, findState: FindState): DocumentRow {
  const { number, run, member, sentMs } = row;
  const [memberNumber, name, side, means, cancels, replaces] = JSON.parse(row.texts);
  const [dueDate, openCents] = [formatDay(row.dueDay), BigInt(row.openCents)];
  return {
    number,
    run,
    member,
    memberNumber,
    name,
    side,
    means,
    date: formatDay(row.day),
    dueDate,
    grossCents: BigInt(row.grossCents),
    dueCents: BigInt(row.dueCents),
    openCents,
    sentMs,
    state: findState(row),
    corrects: row.corrects?.split(',') ?? [],
    correctedBy: row.correctedBy?.split(',') ?? [],
    cancels: cancels ?? undefined,
    cancelledBy: row.cancelledBy,
    replaces: (replaces ?? []).map((one: { number: string }) => one.number),
    shownIn: row.shownIn,
    mail: selectMailState(row),
    mailReason: row.reason ?? '',
    reminderLevel: row.reminderLevel,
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
  const findState = openRowStates(register);
  return register
    .all<Row>(`${SELECT} WHERE ${where} ORDER BY id`, ...fields.map((field) => filter[field]))
    .map((row) => convertRow(row, findState));
}

export interface RunSummary {
  readonly run: number;
  readonly from: string;
  readonly to: string;
  /** Of its documents. */
  readonly date: string;
  readonly stage: RunStage;
  /** Present if it was taken from the chain, without documents. */
  readonly adoption: Adoption | undefined;
  /** What marking it as closed means for the operator. */
  readonly notes: readonly Explanation[];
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

// Years of runs have too many documents to read each, so indexes answer these queries.
const COUNTS = `SELECT run, count(*) AS count, sum(grossCents) AS cents, max(sentMs) AS sentMs,
    ${MAIL_STATE},
    iif(sentMs IS NULL, (SELECT mail != '' FROM members WHERE members.id = member), 0) AS hasAddress
  FROM documents INDEXED BY documents_for_sums LEFT JOIN document_mails ON document = number
  WHERE run BETWEEN ? AND ? GROUP BY run, sentMs IS NULL, mailState, hasAddress`;

const CREDITS = `SELECT run, sum(grossCents) AS cents FROM documents INDEXED BY documents_of_credits
  WHERE run BETWEEN ? AND ? AND json_extract(data, '$.side') = 'credits' GROUP BY run`;

/** For one run, that is faster than adding up all items of the ledger. */
const OPEN_OF_RUN = `(SELECT run, day, dueDay, sentMs, ${OPEN_CENTS} AS openCents FROM documents)`;
const OPEN_OF_ALL = `${OPEN_AMOUNTS} CROSS JOIN documents ON number = item`;

/** No quarter hour spans two local days. */
const groupOpen = (rows: string): string => `SELECT run, count(*) AS count,
    sum(openCents) AS cents, day, dueDay, max(sentMs) AS sentMs
  FROM ${rows} WHERE run BETWEEN ? AND ? AND openCents != 0
  GROUP BY run, day, dueDay, sign(openCents), sentMs / ${15 * MINUTE_MS}`;

const CORRECTED = `SELECT run, count(*) AS count
  FROM (SELECT DISTINCT corrected FROM document_corrections) CROSS JOIN documents
  ON number = corrected WHERE run BETWEEN ? AND ? AND ${OPEN_CENTS} = 0 GROUP BY run`;

/** Documents of one run that agree in what a query groups by. It selects only some fields. */
interface Group
  extends Pick<Row, 'run' | 'day' | 'dueDay' | 'sentMs' | 'mailState' | 'hasAddress'> {
  readonly count: number;
  readonly cents: number;
}

const countDocuments = (groups: readonly Group[]): number =>
  groups.reduce((sum, { count }) => sum + count, 0);
const sumCents = (groups: readonly Group[]): bigint =>
  sumOf(groups.map(({ cents }) => BigInt(cents)));

function countBy<Key extends string>(
  keys: readonly Key[],
  groups: readonly Group[],
  select: (group: Group) => Key,
): Record<Key, number> {
  const counts = Object.fromEntries(keys.map((key) => [key, 0])) as Record<Key, number>;
  for (const group of groups) counts[select(group)] += group.count;
  return counts;
}

/** Newest first; with `only`, just that run. */
export function summariseRuns(register: Register, only?: number): RunSummary[] {
  const runs = listDocumentRuns(register).filter(({ run }) => run === (only ?? run));
  const findState = openStates(register);
  const unsettled = groupOpen(only === undefined ? OPEN_OF_ALL : OPEN_OF_RUN);
  const all = [COUNTS, CREDITS, unsettled, CORRECTED].map((sql) =>
    register.all<Group>(sql, runs[0]?.run, runs.at(-1)?.run),
  );
  return runs.reverse().map(({ run, firstDay, lastDay, day, stage }) => {
    const adoption = findAdoption(register, run);
    const [groups = [], credits = [], open = [], corrected = []] = all.map((rows) =>
      rows.filter((row) => row.run === run),
    );
    const documents = countDocuments(groups);
    return {
      run,
      from: formatDay(firstDay),
      to: formatDay(lastDay),
      date: formatDay(day),
      stage,
      adoption,
      notes: adoption ? explainAdoption(adoption) : [],
      documents,
      states: {
        ...countBy(ROW_STATES, open, (group) => findState({ openCents: group.cents, ...group })),
        paid: documents - countDocuments(open) - countDocuments(corrected),
        corrected: countDocuments(corrected),
      },
      mails: countBy(MAIL_STATES, groups, selectMailState),
      chargesCents: sumCents(groups) - sumCents(credits),
      creditsCents: sumCents(credits),
      toCollectCents: sumCents(open.filter(({ cents }) => cents > 0)),
      toPayOutCents: -sumCents(open.filter(({ cents }) => cents < 0)),
    };
  });
}

/** The documents whose mail state is `failed` or `uncertain`. */
export const countTroubledMails = (register: Register): number =>
  register.get<{ count: number }>(
    `SELECT count(*) AS count FROM document_mails CROSS JOIN documents ON number = document
     WHERE state IN ('failed', 'uncertain') AND NOT ${IS_NEEDLESS}
       AND (sentMs IS NOT NULL OR member IN (SELECT id FROM members WHERE mail != ''))`,
  )?.count ?? 0;
