// The mails that carry a member's documents or a changed payment plan, as text and as HTML.
import { listProvedDays } from '../../../bills/src/document/chart.js';
import type { BillingDocument, Printable } from '../../../bills/src/document/model.js';
import type { PaymentPlan, PlanPart } from '../../../bills/src/document/plan.js';
import {
  describePart,
  describeStatement,
  type Wording,
} from '../../../bills/src/templates/v4/plan.js';
import { dayWritten, spanWritten } from '../../../bills/src/statement/dates.js';
import { written } from '../../../bills/src/statement/numbers.js';
import { magnitude, sumOf } from '../../../core/src/amount.js';
import { printFixed } from '../../../core/src/decimal.js';
import { mailMessages } from '../../../messages/generated/all/mail.js';
import { planMessages } from '../../../messages/generated/all/plan.js';
import type { Language } from '../../../messages/generated/languages.js';
import { findCurrency } from '../bank/openItems.js';
import { selectLanguage } from '../invoices/issue.js';
import { formatMoney } from '../invoices/words.js';
import type { MemberPlan } from '../letters/plans.js';
import { isStillTrue, listReplaced, type Notice } from '../letters/told.js';
import { readCommunity } from '../register/community.js';
import type { Register } from '../register/database.js';
import type { Member } from '../register/members.js';
import { composeBody, type Paragraph } from './body.js';
import type { Mail } from './smtp.js';
import { fillMailTexts } from './texts.js';

type Text = Pick<Mail, 'subject' | 'text' | 'html'>;
type Locale = Pick<BillingDocument, 'language' | 'currency'>;

const createWording = ({ language, currency }: Locale): Wording => ({
  words: planMessages[language],
  formatMoney: (cents) => formatMoney(language, cents, currency),
  formatDate: (date) => dayWritten(language, date),
});

/** For a debit this is the pre-notification, so it names the mandate and the creditor. */
function describePlan(
  register: Register,
  { member, plan }: { readonly member: Member; readonly plan: Omit<MemberPlan, 'firstFile'> },
  locale: Locale,
): Paragraph[] {
  const [wording, words] = [createWording(locale), mailMessages[locale.language]];
  const { holder, iban, creditorId } = readCommunity(register);
  const has = (kind: RegExp): boolean => plan.parts.some((part) => kind.test(part.kind));
  const sentences = plan.parts.map((part) => describePart(plan, part, wording));
  const transfer = [
    holder && `${words.holder}: ${holder}`,
    iban && `IBAN: ${iban}`,
    `${words.reference}: ${plan.reference}`,
  ];
  const details = [
    has(/debit/i) &&
      member.mandate &&
      words.mandate({ mandate: member.mandate, creditor: creditorId }),
    ...(has(/transfer/i) ? transfer : []),
  ];
  const replaced = listReplaced(register, member.id, plan).map(({ cents, date }) =>
    words.replaced({
      side: cents < 0n ? 'credit' : 'debt',
      amount: wording.formatMoney(magnitude(cents)),
      date: wording.formatDate(date),
    }),
  );
  return [
    { strong: sentences.join('\n') || wording.words.nothing },
    replaced.join(' '),
    details.filter(Boolean).join('\n'),
  ];
}

/** The energy is that of the chart, which only an invoice or a self-billing note has. */
function describeEnergy(pages: readonly Printable[], language: Language): string[] {
  const page = pages.find(({ document, proof }) => proof && document.corrects.length === 0);
  const days = page === undefined ? [] : listProvedDays(page);
  const sums = [
    ['bought', days.reduce((sum, day) => sum + day.sharedImportWh, 0)],
    ['sold', days.reduce((sum, day) => sum + day.sharedExportWh, 0)],
  ] as const;
  return sums
    .filter(([, wh]) => wh > 0)
    .map(([side, wh]) =>
      mailMessages[language][side]({ kwh: written(printFixed(BigInt(wh), 3), 1, language) }),
    );
}

function describeSum(sum: 'run' | 'reissued' | 'balance', cents: bigint, locale: Locale): string {
  const { language, currency } = locale;
  const amount = formatMoney(language, magnitude(cents), currency);
  return mailMessages[language][sum]({ side: cents < 0n ? 'credit' : 'debt', amount });
}

export interface Outgoing {
  readonly member: Member;
  /** What the PDFs show, oldest letter first. There is at least one. */
  readonly pages: readonly Printable[];
  /** As the books stand now. */
  readonly plan: MemberPlan;
  readonly link: string | undefined;
}

/** A reissue's letter can span two runs, and then only one of their mails has its account. */
const showsPlan = ({ letter, document }: Printable): boolean =>
  letter?.documents[0]?.number === document.number;

/** A transfer that an earlier mail has asked for may have been made since. */
const repeatParts = (letter: PaymentPlan, plan: PaymentPlan): PlanPart[] =>
  letter.parts.map((part) =>
    part.kind === 'transfer' && plan.parts.every(({ kind }) => kind !== 'transfer')
      ? { ...part, kind: 'requestedTransfer' }
      : part,
  );

/** The mail repeats the newest plan that it carries, or says that another one applies by now. */
export function composeLetter(register: Register, outgoing: Outgoing): Text & { told: MemberPlan } {
  const { member, pages, plan, link } = outgoing;
  const { letter, document: newest } = (pages.findLast(showsPlan) ?? pages.at(-1)) as Printable;
  const documents = pages.flatMap((page) =>
    [page, ...(page.enclosed ?? [])].map(({ document }) => document),
  );
  const first = documents.find(({ corrects }) => corrects.length === 0) ?? newest;
  const { language, community } = first;
  const words = mailMessages[language];
  const { subject, opening, closing } = fillMailTexts(register, language, {
    name: first.member.name,
    community: community.name,
    period: spanWritten(language, first.from, first.to),
  });
  const isTrue = letter !== undefined && isStillTrue(letter, plan);
  const told = isTrue ? { ...plan, parts: repeatParts(letter, plan) } : plan;
  // A letter counts whole, also where only one of its PDFs is sent again.
  const amounts = pages.flatMap(
    ({ letter: own, document: { number, dueCents } }) =>
      own?.documents ?? { number, cents: dueCents },
  );
  const cents = sumOf([...new Map(amounts.map((one) => [one.number, one.cents])).values()]);
  const cancelled = [...new Set(documents.flatMap(({ cancels }) => cancels?.number ?? []))].join(
    ', ',
  );
  const isPlain = told.parts.length === 1 && cents === plan.balanceCents && cancelled === '';
  // A balance that includes an order would read as if that were still owed.
  const hasOrder = told.parts.some(({ kind }) => kind.startsWith('ordered'));
  const body = composeBody(language, [
    opening,
    [
      cancelled && words.cancels({ numbers: cancelled }),
      ...new Set(documents.flatMap(({ reason }) => (reason ? words.reason({ reason }) : []))),
    ]
      .join(' ')
      .trim(),
    [
      ...describeEnergy(pages, language),
      describeSum(cancelled === '' ? 'run' : 'reissued', cents, first),
      ...(cents === plan.balanceCents || hasOrder
        ? []
        : [describeSum('balance', plan.balanceCents, first)]),
    ].join(' '),
    isTrue || (letter === undefined && isPlain) ? '' : words.changed,
    ...describePlan(register, { member, plan: told }, first),
    isPlain ? '' : describeStatement(told, letter?.previousCents ?? 0n, createWording(first)),
    link === undefined ? '' : { text: words.link, link },
    closing,
  ]);
  return {
    subject: cancelled === '' ? subject : words.reissuedSubject({ subject }),
    ...body,
    told,
  };
}

export function composeNotice(register: Register, notice: Notice): Text {
  const community = readCommunity(register);
  const [language, { name }] = [selectLanguage(community, notice.member), notice.member];
  const words = mailMessages[language];
  const values = { name, community: community.name, period: '' };
  const body = composeBody(language, [
    words.greeting({ name }),
    words.notice,
    ...describePlan(register, notice, { language, currency: findCurrency(register) }),
    fillMailTexts(register, language, values).closing,
  ]);
  return { subject: words.noticeSubject(values), ...body };
}

export function composeTest(language: Language, community: string): Text {
  const { testSubject, test } = mailMessages[language];
  return { subject: `${community}: ${testSubject}`, text: `${test}\n` };
}
