// The text of the mail that carries a member's documents. It is plain text, so names stay text.
import { magnitude, sumOf } from '../../../core/src/amount.js';
import { dayWritten, spanWritten } from '../../../bills/src/statement/dates.js';
import { type BillingDocument, computePayableCents } from '../../../bills/src/document/model.js';
import { mailMessages } from '../../../messages/generated/all/mail.js';
import type { Language } from '../../../messages/generated/languages.js';
import { fillMessage } from '../../../messages/src/lookup.js';
import { formatMoney } from '../invoices/words.js';
import type { Mail } from './smtp.js';
import type { Register } from '../register/database.js';
import { fillMailTexts } from './texts.js';
import { readOpenCents, findItem, listOpenLedgerItems } from '../ledger/balances.js';
import { readSetting } from '../register/settingTable.js';
import { selectItemsInFile } from '../ledger/inFile.js';

type Letter = Pick<Mail, 'subject' | 'text'>;

const formatAmount = ({ language, currency }: BillingDocument, cents: bigint): string =>
  formatMoney(language, magnitude(cents), currency);

function nameDocument({ language, number, corrects, side }: BillingDocument): string {
  return `${mailMessages[language][corrects.length > 0 ? 'correction' : side]} ${number}`;
}

/** What is paid of one document, or of the `total` that it states. */
function describePayment(
  document: BillingDocument,
  total?: BillingDocument['payment']['total'],
): string {
  const { language, payment, community } = document;
  const { cents, means } = total ?? { cents: computePayableCents(document), means: payment.means };
  const words = mailMessages[language];
  const values = {
    amount: formatAmount(document, cents),
    day: dayWritten(language, document.dueDate),
  };
  const lines = [
    `${total ? words.total : nameDocument(document)}: ${fillMessage(words[means], values)}`,
  ];
  if (!total && payment.offsetCents)
    lines.push(
      words.offset({
        amount: formatAmount(document, payment.offsetCents),
        total: formatAmount(document, document.dueCents),
      }),
    );
  if (means === 'transfer' && community.holder) lines.push(`${words.holder}: ${community.holder}`);
  if (means === 'transfer' && community.iban !== '') lines.push(`IBAN: ${community.iban}`);
  if (means === 'transfer') lines.push(`${words.reference}: ${payment.reference}`);
  return lines.join('\n');
}

/** The mail asks for one amount if its documents are those of a total, and still add up to it. */
function describeDocuments(register: Register, documents: readonly BillingDocument[]): string[] {
  return documents.flatMap((document) => {
    const { number, cancels, language, date } = document;
    if (cancels !== undefined)
      return mailMessages[language].cancels({ number, original: cancels.number });
    const ofDate = documents.filter((other) => other.date === date);
    const cents = sumOf(ofDate.map((other) => readOpenCents(register, other.number)));
    const last = ofDate.at(-1);
    if (last?.payment.total?.cents !== cents) return describePayment(document);
    const amount = formatMoney(language, document.dueCents, document.currency);
    const line = `${nameDocument(document)}: ${amount}`;
    return last === document ? [line, describePayment(last, last.payment.total)] : line;
  });
}

/** A debit file over all runs also takes the member's other open items, earlier or later. */
function describeJointDebit(register: Register, documents: readonly BillingDocument[]): string[] {
  const debited = documents.find(({ payment }) => (payment.total ?? payment).means === 'debit');
  const member = debited && findItem(register, debited.number)?.member;
  if (!debited || member === undefined || !readSetting(register, 'billsByMember')) return [];
  const open = listOpenLedgerItems(register, { member }).filter(({ openCents }) => openCents > 0n);
  const inFile = selectItemsInFile(
    register,
    open.map(({ item }) => item),
  );
  const free = open.filter(({ item }) => !inFile.has(item));
  if (free.every(({ item }) => documents.some(({ number }) => number === item))) return [];
  const amount = formatAmount(debited, sumOf(free.map(({ openCents }) => openCents)));
  return [mailMessages[debited.language].jointDebit({ amount })];
}

/** `documents` are one member's of one run, and there is at least one. */
export function composeLetter(
  register: Register,
  documents: readonly BillingDocument[],
  link: string | undefined,
): Letter {
  const first = documents[0] as BillingDocument;
  const { language, community, member, arrearsCents } = first;
  const words = mailMessages[language];
  const { subject, opening, closing } = fillMailTexts(register, language, {
    name: member.name,
    community: community.name,
    period: spanWritten(language, first.from, first.to),
  });
  const paragraphs = [
    opening,
    ...new Set(documents.flatMap(({ reason }) => (reason ? words.reason({ reason }) : []))),
    ...describeDocuments(register, documents),
    ...(arrearsCents > 0n ? [words.arrears({ amount: formatAmount(first, arrearsCents) })] : []),
    ...describeJointDebit(register, documents),
    ...(link === undefined ? [] : [`${words.link}\n${link}`]),
    closing,
  ];
  return { subject, text: `${paragraphs.join('\n\n')}\n` };
}

export function composeTest(language: Language, community: string): Letter {
  const { testSubject, test } = mailMessages[language];
  return { subject: `${community}: ${testSubject}`, text: `${test}\n` };
}
