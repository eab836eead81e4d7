// The text of the mail that carries a member's documents. It is plain text, so names stay text.
import { dayWritten, spanWritten } from '../../../bills/src/statement/dates.js';
import type { Language } from '../../../bills/src/statement/words.js';
import type { BillingDocument } from '../../../bills/src/document/model.js';
import { formatMoney } from '../invoices/words.js';
import type { Mail } from './smtp.js';

const en = {
  subject: (community: string, days: string): string => `${community}: your bill for ${days}`,
  greeting: (name: string): string => `Dear ${name},`,
  attached: (days: string): string => `Your bill for ${days} is attached.`,
  charges: 'Invoice',
  credits: 'Credit note',
  correction: 'Correction',
  debit: (amount: string, day: string): string =>
    `we will collect ${amount} by direct debit on ${day} or shortly after.`,
  transfer: (amount: string, day: string): string => `please transfer ${amount} by ${day}.`,
  payout: (amount: string): string => `we will pay you ${amount}.`,
  none: (): string => 'there is nothing to pay.',
  reference: 'Reference',
  arrears: (amount: string): string => `${amount} from earlier invoices is still open.`,
  link: 'Your personal page shows your energy and all your invoices. Keep this link to yourself:',
  closing: 'Kind regards',
  testSubject: 'Test mail',
  test: 'The mail settings work. Invoices will be sent in the same way.',
};

const de: typeof en = {
  subject: (community, days) => `${community}: Ihre Abrechnung für ${days}`,
  greeting: (name) => `Guten Tag ${name},`,
  attached: (days) => `im Anhang finden Sie Ihre Abrechnung für ${days}.`,
  charges: 'Rechnung',
  credits: 'Gutschrift',
  correction: 'Korrektur',
  debit: (amount, day) => `Wir ziehen ${amount} am ${day} oder kurz danach per Lastschrift ein.`,
  transfer: (amount, day) => `Bitte überweisen Sie ${amount} bis zum ${day}.`,
  payout: (amount) => `Wir überweisen Ihnen ${amount}.`,
  none: () => 'Es ist nichts zu zahlen.',
  reference: 'Zahlungsreferenz',
  arrears: (amount) => `Aus früheren Rechnungen sind noch ${amount} offen.`,
  link:
    'Ihre persönliche Seite zeigt Ihre Energie und alle Rechnungen. Bitte geben Sie den Link ' +
    'nicht weiter:',
  closing: 'Mit freundlichen Grüßen',
  testSubject: 'Testnachricht',
  test: 'Die E-Mail-Einstellungen funktionieren. Rechnungen werden auf demselben Weg verschickt.',
};

const zh: typeof en = {
  subject: (community, days) => `${community}：您的${days}账单`,
  greeting: (name) => `${name}，您好：`,
  attached: (days) => `附件是您的${days}账单。`,
  charges: '账单',
  credits: '售电结算单',
  correction: '更正单',
  debit: (amount, day) => `我们将于${day}或稍后从您的账户扣款 ${amount}。`,
  transfer: (amount, day) => `请于${day}前转账 ${amount}。`,
  payout: (amount) => `我们将向您支付 ${amount}。`,
  none: () => '无需付款。',
  reference: '付款参考号',
  arrears: (amount) => `以往账单尚有 ${amount} 未付。`,
  link: '您可以在个人页面查看电量和全部账单。请勿将链接转给他人：',
  closing: '此致',
  testSubject: '测试邮件',
  test: '邮件设置正确。账单将以同样的方式发送。',
};

const WORDS: Readonly<Record<Language, typeof en>> = { en, de, zh };

type Letter = Pick<Mail, 'subject' | 'text'>;

function describeDocument(document: BillingDocument): string {
  const { language, currency, dueCents, payment, community } = document;
  const words = WORDS[language];
  const title = words[document.corrects.length > 0 ? 'correction' : document.side];
  const amount = formatMoney(language, dueCents < 0n ? -dueCents : dueCents, currency);
  const what = words[payment.means](amount, dayWritten(language, document.dueDate));
  const lines = [`${title} ${document.number}: ${what}`];
  if (payment.means === 'transfer' && community.iban !== '') lines.push(`IBAN: ${community.iban}`);
  if (payment.means === 'transfer') lines.push(`${words.reference}: ${payment.reference}`);
  return lines.join('\n');
}

/** `documents` are one member's of one run, and there is at least one. */
export function composeLetter(
  documents: readonly BillingDocument[],
  link: string | undefined,
): Letter {
  const first = documents[0] as BillingDocument;
  const { language, community, member, arrearsCents, currency } = first;
  const words = WORDS[language];
  const days = spanWritten(language, first.from, first.to);
  const paragraphs = [
    ...[words.greeting(member.name), words.attached(days), ...documents.map(describeDocument)],
    ...(arrearsCents > 0n ? [words.arrears(formatMoney(language, arrearsCents, currency))] : []),
    ...(link === undefined ? [] : [`${words.link}\n${link}`]),
    `${words.closing}\n${community.name}`,
  ];
  return { subject: words.subject(community.name, days), text: `${paragraphs.join('\n\n')}\n` };
}

export function composeTest(language: Language, community: string): Letter {
  const { testSubject, test } = WORDS[language];
  return { subject: `${community}: ${testSubject}`, text: `${test}\n` };
}
