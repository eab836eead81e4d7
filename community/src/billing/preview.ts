// Presents what a run would issue: one row for each member, and what the operator should fix first.
import type { Explanation } from '../../../messages/src/explanation.js';
import { explainLostFiles } from '../bank/lostFiles.js';
import { sumOf } from '../../../core/src/amount.js';
import { formatDay } from '../../../bills/src/sharing/calendar.js';
import { listDefects, type PdfDefect } from '../invoicePdf/defects.js';
import { hashIssued, listQuestions, type Question } from '../invoices/closeChecks.js';
import { type Community, readCommunity } from '../register/community.js';
import type { Register } from '../register/database.js';
import { readStatementAge, type StatementAge } from '../bank/statementAge.js';
import { readMemberBalances } from '../ledger/balances.js';
import { compareWithLastRun, type RunComparison } from './comparison.js';
import type { ShareDifference } from '../invoices/rehearsal.js';
import type { Issued } from '../invoices/issue.js';
import type { BillingDocument } from '../../../bills/src/document/model.js';
import type { BillingFinding, Rehearsal } from '../invoices/rehearsal.js';
import { listVatQuestions, type VatQuestions } from './vatQuestions.js';

/**
 * `noName` stops the close. `notRegistered`: the close adds the home to the register under its name
 * on the chain. `noIban`: there is money to pay out. `noVatId`: the member's VAT status needs one.
 */
export type MemberWarning = 'noName' | 'notRegistered' | 'noAddress' | 'noIban' | 'noVatId';

/** `noIban`: members are asked to pay. `noVatId`: the documents show VAT, or reverse it. */
export type CommunityWarning = 'noAddress' | 'noCountry' | 'noIban' | 'noVatId';

/** Why a close would be refused. The operator may accept the last four. */
export type CloseObstacle =
  | ('interrupted' | 'notOver' | 'earlierOpen' | 'noName')
  | ('gap' | 'provisional' | 'difference' | 'unvalidated');

/** Amounts are gross. */
export interface PreviewAmounts {
  readonly chargesCents: bigint;
  readonly creditsCents: bigint;
  readonly correctionCents: bigint;
  /** The sum of those three. */
  readonly totalCents: bigint;
  readonly prepaidCents: bigint;
  readonly dueCents: bigint;
  readonly arrearsCents: bigint;
  /** Energy from and to neighbours. */
  readonly boughtWh: number;
  readonly soldWh: number;
}

export interface PreviewRow extends PreviewAmounts {
  /** The member's `id`. */
  readonly member: number;
  readonly number: string;
  readonly name: string;
  readonly hasMail: boolean;
  /** A preview PDF is asked for by its place in this list. */
  readonly documents: readonly (Pick<BillingDocument, 'side' | 'source' | 'grossCents'> & {
    readonly isCorrection: boolean;
    readonly means: BillingDocument['payment']['means'];
  })[];
  readonly warnings: readonly MemberWarning[];
}

export interface BillingPreview {
  readonly from: string;
  /** While the days asked for have not ended, the last one with values. */
  readonly to: string;
  readonly currency: string;
  readonly rows: readonly PreviewRow[];
  readonly sums: PreviewAmounts;
  readonly statement: StatementAge;
  /** The run before, and what is far from it. */
  readonly previous: RunComparison | undefined;
  readonly findings: readonly BillingFinding[];
  readonly differences: readonly ShareDifference[];
  readonly communityWarnings: readonly CommunityWarning[];
  readonly vatQuestions: VatQuestions;
  readonly defects: readonly PdfDefect[];
  /** The unassigned sums of bank files that a restored register lacks. */
  readonly lostFiles: readonly Explanation[];
  readonly obstacles: readonly CloseObstacle[];
  readonly questions: readonly Question[];
  /** A close that is given it issues these documents or none. */
  readonly hash: string;
}

const listTrue = <Kind extends string>(flags: Readonly<Record<Kind, boolean>>): Kind[] =>
  (Object.keys(flags) as Kind[]).filter((kind) => flags[kind]);

const listAll = (issued: readonly Issued[]): BillingDocument[] =>
  issued.flatMap(({ documents }) => documents);

function sumAmounts(issued: readonly Issued[]): PreviewAmounts {
  const all = listAll(issued);
  const originals = listAll(issued.filter(({ isCorrection }) => !isCorrection));
  const add = (
    some: typeof all,
    field: `${'gross' | 'prepaid' | 'due' | 'arrears'}Cents`,
  ): bigint => sumOf(some.map((document) => document[field]));
  const addSide = (side: BillingDocument['side']): bigint =>
    add(
      originals.filter((document) => document.side === side),
      'grossCents',
    );
  const days = issued.flatMap((one) => one.days);
  return {
    chargesCents: addSide('charges'),
    creditsCents: addSide('credits'),
    correctionCents: add(all, 'grossCents') - add(originals, 'grossCents'),
    totalCents: add(all, 'grossCents'),
    prepaidCents: add(all, 'prepaidCents'),
    dueCents: add(all, 'dueCents'),
    arrearsCents: add(all, 'arrearsCents'),
    boughtWh: days.reduce((sum, day) => sum + day.sharedImportWh, 0),
    soldWh: days.reduce((sum, day) => sum + day.sharedExportWh, 0),
  };
}

const hasCategory = (document: BillingDocument, ...categories: readonly string[]): boolean =>
  document.vat.some(({ category }) => categories.includes(category));

function createRow(
  own: readonly Issued[],
  { newMembers }: Rehearsal,
  balanceCents: bigint,
): PreviewRow {
  const { id, number, name, address, mail, iban, vatId } = (own[0] as Issued).member;
  const all = listAll(own);
  const documents = own.flatMap(({ isCorrection, documents: some }) =>
    some.map(({ side, source, grossCents, payment: { means } }) => ({
      side,
      ...(source && { source }),
      grossCents,
      isCorrection,
      means,
    })),
  );
  const warnings = listTrue<MemberWarning>({
    noName: name.trim() === '',
    notRegistered: newMembers.includes(id),
    noAddress: address === '',
    noIban: iban === '' && balanceCents + sumAmounts(own).dueCents < 0n,
    noVatId:
      vatId === '' && all.some((one) => one.side === 'credits' && hasCategory(one, 'S', 'AE')),
  });
  return {
    member: id,
    number,
    name,
    hasMail: mail !== '',
    documents,
    warnings,
    ...sumAmounts(own),
  };
}

function listCommunityWarnings(community: Community, all: readonly BillingDocument[]) {
  const needsVatId = all.some((one) => hasCategory(one, one.side === 'charges' ? 'S' : 'AE'));
  return listTrue<CommunityWarning>({
    noAddress: community.address === '',
    noCountry: community.country === '',
    noIban: community.iban === '' && all.some(({ dueCents }) => dueCents > 0n),
    noVatId: community.vatId === '' && needsVatId,
  });
}

export function presentRehearsal(
  rehearsal: Rehearsal,
  register: Register,
  known: Readonly<Record<'interrupted' | 'earlierOpen', boolean>>,
): BillingPreview {
  const { issued, findings, currency, differences = [] } = rehearsal;
  const community = readCommunity(register);
  const byMember = new Map<number, Issued[]>();
  for (const one of issued)
    byMember.set(one.member.id, [...(byMember.get(one.member.id) ?? []), one]);
  const balances = readMemberBalances(register);
  const rows = [...byMember].map(([id, own]) => createRow(own, rehearsal, balances.get(id) ?? 0n));
  return {
    from: formatDay(rehearsal.firstDay),
    to: formatDay(rehearsal.lastDay),
    currency,
    rows,
    findings,
    sums: sumAmounts(issued),
    statement: readStatementAge(register),
    previous: compareWithLastRun(register, rehearsal),
    differences,
    communityWarnings: listCommunityWarnings(community, listAll(issued)),
    vatQuestions: listVatQuestions(community, issued),
    defects: listDefects(listAll(issued)),
    lostFiles: explainLostFiles(register),
    questions: listQuestions(rehearsal),
    hash: hashIssued(issued),
    obstacles: listTrue<CloseObstacle>({
      ...known,
      notOver: !rehearsal.isOver,
      noName: rows.some(({ warnings }) => warnings.includes('noName')),
      gap: findings.some(({ kind }) => kind === 'gap'),
      provisional: findings.some(({ kind }) => kind === 'provisional'),
      difference: differences.length > 0,
      unvalidated: findings.some(({ kind }) => kind === 'unvalidated'),
    }),
  };
}
