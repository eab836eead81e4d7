// A run's documents by member, who gets them in one mail or envelope.
import type { ResultOf } from '../../kit/api.js';
import { groupByMember } from '../../kit/byMember.js';
import { sumOf } from '../../../../../core/src/amount.js';

export type DocumentRow = ResultOf<'billing_documents'>[number];

export interface Letter
  extends Pick<
    DocumentRow,
    'member' | 'name' | 'grossCents' | 'openCents' | 'state' | 'mail' | 'reminderLevel'
  > {
  readonly documents: readonly DocumentRow[];
  readonly mailReason: string;
}

export const isStanding = ({ cancels, cancelledBy }: DocumentRow): boolean =>
  (cancels ?? cancelledBy) === undefined;

/** The standing documents, without those that another one's PDF shows. */
export function listPdfs(documents: readonly DocumentRow[]): DocumentRow[] {
  const standing = documents.filter(isStanding);
  return standing.filter(({ shownIn }) => !standing.some(({ number }) => number === shownIn));
}

/** A letter has the first of these states that any of its documents has. */
const STATES = ['overdue', 'closed', 'sent'] as const;
const MAILS = ['failed', 'uncertain', 'waiting', 'print', 'mailed', 'handedOver'] as const;

/** A cancellation gives no term of payment. */
const readState = ({ state, cancels }: DocumentRow): DocumentRow['state'] =>
  cancels !== undefined && state === 'overdue' ? 'sent' : state;

export const listLetters = (rows: readonly DocumentRow[]): Letter[] =>
  groupByMember(rows).map((documents) => ({
    ...(documents.at(-1) as DocumentRow),
    documents,
    grossCents: sumOf(documents.map(({ grossCents }) => grossCents)),
    openCents: sumOf(documents.map(({ openCents }) => openCents)),
    state: STATES.find((state) => documents.map(readState).includes(state)) ?? 'paid',
    mail: MAILS.find((state) => documents.some(({ mail }) => mail === state)) ?? 'needless',
    reminderLevel: Math.max(...documents.map(({ reminderLevel }) => reminderLevel)),
  }));

/** How many members have a document in one of those states. */
export const countLetters = (
  rows: readonly DocumentRow[],
  ...states: DocumentRow['mail'][]
): number =>
  new Set(rows.filter(({ mail }) => states.includes(mail)).map(({ member }) => member)).size;
