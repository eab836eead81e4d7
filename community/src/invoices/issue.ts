// Completes what a market has computed into documents, and stores those of a run.
import { largest, sumOf } from '../../../core/src/amount.js';
import { formatDay } from '../../../bills/src/sharing/calendar.js';
import type { Language } from '../../../bills/src/statement/words.js';
import type { DocumentPosting } from '../ledger/document.js';
import { selectMeans } from './hindrance.js';
import { createReference } from '../../../formats/src/bank/reference.js';
import { listOpenLedgerItems } from '../ledger/balances.js';
import { selectItemsInFile } from '../ledger/inFile.js';
import { renewHold } from '../register/restoreHold.js';
import { type Community, readCommunity } from '../register/community.js';
import type { Register } from '../register/database.js';
import type { Member } from '../register/members.js';
import { saveDocuments } from './documents.js';
import type { BillingDocument, ChartDay } from '../../../bills/src/document/model.js';
import { type DocumentRun, saveDocumentRun } from './runTable.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';

/** The part of a document that depends on the market. */
export type Draft = Pick<
  BillingDocument,
  | ('number' | 'side' | 'corrects' | 'from' | 'to' | 'lines' | 'vat' | 'remarks')
  | ('netCents' | 'grossCents' | 'prepaidCents' | 'savingCents' | 'source')
>;

export interface Issuing {
  readonly register: Register;
  readonly community: Community;
  readonly run: number;
  /** The date of the documents. */
  readonly day: number;
  readonly currency: string;
}

/** The documents of one invoice, or of one correction. */
export interface Issued {
  readonly member: Member;
  readonly isCorrection: boolean;
  readonly documents: readonly BillingDocument[];
  readonly days: readonly ChartDay[];
}

export const selectLanguage = (community: Community, member: Member): Language =>
  member.language || community.language;

/** What the community owes the member is set against it. */
function computeArrears({ register, run }: Issuing, member: Member): bigint {
  const sql = 'SELECT 1 FROM documents WHERE number = ? AND run >= ?';
  const earlier = listOpenLedgerItems(register, { member: member.id }).filter(
    ({ item, kind }) => kind !== 'payout' && register.get(sql, item, run) === undefined,
  );
  const inFile = selectItemsInFile(
    register,
    earlier.map(({ item }) => item),
  );
  return largest(sumOf(earlier.map((one) => (inFile.has(one.item) ? 0n : one.openCents))), 0n);
}

/** Arrears appear on the first document only, and not on a correction. */
export function completeDrafts(
  issuing: Issuing,
  { member, isCorrection }: Pick<Issued, 'member' | 'isCorrection'>,
  drafts: readonly Draft[],
): BillingDocument[] {
  const { community, run, day, currency } = issuing;
  const { name, address, country, vatId, iban, mail, creditorId, holder } = community;
  const common = {
    run,
    currency,
    date: formatDay(day),
    dueDate: formatDay(day + community.dueDays),
    language: selectLanguage(community, member),
    community: {
      name,
      address,
      country,
      vatId,
      iban,
      mail,
      creditorId,
      ...(holder && { holder }),
      ...(community.isSmallBusiness && { isSmallBusiness: true }),
    },
  };
  // Neighbours share their country. A document outlives an erasure, so it holds no mail address,
  // and only the bank details that its payment uses.
  const party = {
    number: member.number,
    name: member.name,
    address: member.address,
    country,
    vat: member.vat,
    vatId: member.vatId,
    mail: '',
  };
  return drafts.map((draft, place): BillingDocument => {
    const dueCents = draft.grossCents - draft.prepaidCents;
    const means = selectMeans(issuing.register, member, { cents: dueCents, currency });
    const { mandate = '', mandateDate = '' } = means === 'debit' ? member : {};
    const payment = {
      means,
      reference: createReference(draft.number),
      mandate,
      mandateDate,
      offsetCents: 0n,
    } as const;
    const own = { ...party, iban: means === 'debit' || means === 'payout' ? member.iban : '' };
    const arrearsCents = place === 0 && !isCorrection ? computeArrears(issuing, member) : 0n;
    return { ...draft, ...common, member: own, dueCents, arrearsCents, payment };
  });
}

export const listPostings = (issued: readonly Issued[]): DocumentPosting[] =>
  issued.flatMap(({ member, documents }) =>
    documents.map((document) => ({ member: member.id, document })),
  );

const MAX_NAMED_MEMBERS = 10;

/** Inside the caller's transaction. Throws CHECK_FAILED if a document is addressed to nobody. */
export function saveRunDocuments(
  register: Register,
  run: Omit<DocumentRun, 'zone' | 'footer'>,
  issued: readonly Issued[],
): void {
  const nameless = issued.filter(({ member }) => member.name.trim() === '');
  if (nameless.length > 0) {
    const some = nameless.slice(0, MAX_NAMED_MEMBERS);
    const who = some.map(({ member }) => member.account || member.number).join(', ');
    throw new ExplainedError('CHECK_FAILED', explain('errors.invoices.nameless', { who }));
  }
  const { zone, footer } = readCommunity(register);
  saveDocumentRun(register, { ...run, zone, footer });
  renewHold(register, run.lastDay);
  saveDocuments(register, listPostings(issued));
}
