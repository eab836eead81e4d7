// Drafts the documents of a closed prepaid run again, with today's names, addresses and VAT
// (docs/operators/invoices.md). The points are settled, so their amounts stay as they are.
import { parseDay } from '../../../bills/src/sharing/calendar.js';
import { sumOf } from '../../../core/src/amount.js';
import { printMinimal } from '../../../core/src/decimal.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { createDraft } from '../fees/drafts.js';
import { addFreeLine, markLineBilled } from '../fees/freeLines.js';
import type { Redraft, Redrafting } from '../invoices/cancellations.js';
import type { Draft, Issuing } from '../invoices/issue.js';
import type { DocumentRun } from '../invoices/runTable.js';
import { readCommunity } from '../register/community.js';
import type { Register } from '../register/database.js';
import { openMemberFacts } from '../register/memberFacts.js';
import type { Member } from '../register/members.js';
import type { Office } from '../register/office.js';
import { findUnconfirmed } from './confirmation.js';
import { draftDocuments } from './documents.js';
import { readTerms, type Terms } from './terms.js';
import { removeFeeLines } from '../../../bills/src/document/feeLines.js';
import { fetchBilledHomes, listBilledHomes } from './proofs.js';
import { toldBy } from '../../../bills/src/statement/known.js';
import { isPruned } from '../../../core/src/errors.js';

const PERCENT_DECIMALS = 4;

/** The chain settles a home's days as one sum, so they get the VAT of the last one, `to`. */
export function selectVat(
  register: Register,
  member: Member,
  to: string,
): { member: Member; terms: Terms } {
  const { vat, creditVatPpm } = openMemberFacts(register, member).findOn(parseDay(to));
  const terms = readTerms(register);
  const creditVatPercent =
    creditVatPpm === undefined
      ? terms.creditVatPercent
      : printMinimal(creditVatPpm, PERCENT_DECIMALS);
  return { member: { ...member, vat }, terms: { ...terms, creditVatPercent } };
}

const sumPrepaid = (documents: readonly { readonly prepaidCents: bigint }[]): bigint =>
  sumOf(documents.map(({ prepaidCents }) => prepaidCents));

/**
 * Release 0.7.0 billed the monthly fee with the energy, and the fee list begins after its runs. The
 * fee therefore becomes a free line, on a document of its own.
 */
function redraftOldFees(
  { register, community, run }: Issuing,
  member: Member,
  { cancelled, takeNumber }: Pick<Redrafting, 'cancelled' | 'takeNumber'>,
): Draft[] {
  const lines = cancelled.flatMap((document) => {
    const span = { firstDay: parseDay(document.from), lastDay: parseDay(document.to) };
    return removeFeeLines(document)
      .lines.filter(({ unit, netCents }) => (unit === 'month' || unit === 'day') && netCents !== 0n)
      .map(({ vatCategory: _, ...line }) => ({ ...line, span }));
  });
  if (lines.length === 0) return [];
  const number = takeNumber();
  for (const { text, netCents: cents, vatPpm } of lines) {
    const id = addFreeLine(register, { member: member.id, text, cents, vatPpm });
    markLineBilled(register, id, { run, number });
  }
  return [createDraft(lines, { community, member }, { number, corrects: [], remarks: [] })];
}

/** The returned function throws CONFLICT where the chain no longer gives the settled amounts. */
export async function prepareRedraft(
  office: Pick<Office, 'register' | 'client' | 'onProgress'>,
  closed: DocumentRun,
): Promise<Redraft> {
  const [{ register, client }, { run, firstDay, lastDay, zone }] = [office, closed];
  const memberships = await fetchBilledHomes(office, closed).catch((error: unknown) => {
    const stored = isPruned(error) ? listBilledHomes(register, run) : [];
    if (stored.length === 0) throw error;
    return stored;
  });
  const { currency, moneyDecimals } = toldBy(await client.call('chain_parameters', {})).community;
  const isUnconfirmed = (await findUnconfirmed(client, { firstDay, lastDay, zone })) !== undefined;
  return (member, { day, takeNumber, cancelled }) => {
    const [first] = cancelled;
    if (first === undefined) return { member, drafts: [] };
    const sql = 'SELECT account FROM document_accounts WHERE member = ? AND run = ?';
    const account = register.get<{ account: string }>(sql, member.id, run)?.account;
    const membership = memberships.find(({ home }) => home.account === account);
    const named = { ...member, name: member.name || first.member.name };
    const taxed = selectVat(register, named, first.to);
    const issuing = { register, community: readCommunity(register), run, day, currency };
    const drafts =
      membership &&
      draftDocuments(issuing, {
        ...membership,
        ...taxed,
        takeNumber,
        isUnconfirmed,
        moneyDecimals: Number(moneyDecimals),
      });
    if (drafts === undefined || sumPrepaid(drafts) !== sumPrepaid(cancelled))
      throw new ExplainedError(
        'CONFLICT',
        explain('errors.reissue.historyGone', { number: first.number }),
      );
    const fees = redraftOldFees(issuing, taxed.member, { cancelled, takeNumber });
    return { member: taxed.member, drafts: [...drafts, ...fees] };
  };
}
