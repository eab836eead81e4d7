// Words reminders in each member's language, and mails or prints them (docs/operators/invoices.md).
import { present } from '../../../core/src/assert.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { dayWritten } from '../../../bills/src/statement/dates.js';
import { sumCents } from '../../../formats/src/bank/cents.js';
import { mailMessages } from '../../../messages/generated/all/mail.js';
import {
  prepareReminders,
  recordReminder,
  requireReminder,
  withdrawReminder,
} from '../bank/reminders.js';
import type { PdfFile } from '../billing/write.js';
import type { ReminderLetter } from '../invoicePdf/reminder.js';
import { selectLanguage } from '../invoices/issue.js';
import type { NewMail } from '../invoices/mailQueue.js';
import type { Reminder } from '../invoices/reminderTable.js';
import { formatMoney } from '../invoices/words.js';
import { findLogo, readCommunity } from '../register/community.js';
import type { Register } from '../register/database.js';
import { findMember, type Member } from '../register/members.js';
import type { Office } from '../register/office.js';
import { type Attempt, type PrepareMail, queueAndSend, type SendReport } from './queue.js';
import { readMailSettings } from '../register/mailSettings.js';
import type { Mail } from './smtp.js';
import { fillMailTexts } from './texts.js';

/** It has today's address and account, also when it is printed again. */
function wordReminder(register: Register, reminder: Reminder, member: Member): ReminderLetter {
  const { level, date, dueDate, currency, reference, items } = reminder;
  const community = readCommunity(register);
  const language = selectLanguage(community, member);
  const { greeting, reminder: words } = mailMessages[language];
  const { number, name, address, vat } = member;
  const { country } = community;
  const texts = fillMailTexts(register, language, { name, community: community.name, period: '' });
  return {
    number: items[0]?.label ?? '',
    language,
    currency,
    date,
    dueDate,
    dueCents: sumCents(items),
    community,
    member: { number, name, address, vat, country, vatId: '', iban: '', mail: '' },
    payment: { means: 'transfer', reference, mandate: '', mandateDate: '' },
    title: words.title({ level: String(level) }),
    opening: [
      greeting({ name }),
      words.opening({ level: String(level) }),
      ...(reminder.hasReturn ? [words.returned] : []),
    ],
    closing: [words.crossed, texts.reminder, texts.closing].filter(Boolean),
    items,
  };
}

function composeMail(letter: ReminderLetter): Pick<Mail, 'subject' | 'text'> {
  const { language, currency, community, payment } = letter;
  const { holder, reference, reminder: words } = mailMessages[language];
  const format = (cents: bigint): string => formatMoney(language, cents, currency);
  const items = letter.items.map(({ label, dueDate, cents }) =>
    words.item({ number: label, day: dayWritten(language, dueDate), amount: format(cents) }),
  );
  const request = [
    words.transfer({ amount: format(letter.dueCents), day: dayWritten(language, letter.dueDate) }),
    ...(community.holder ? [`${holder}: ${community.holder}`] : []),
    `IBAN: ${community.iban}`,
    `${reference}: ${payment.reference}`,
  ];
  const paragraphs = [...letter.opening, items.join('\n'), request.join('\n'), ...letter.closing];
  return { subject: `${community.name}: ${letter.title}`, text: `${paragraphs.join('\n\n')}\n` };
}

async function renderLetters(
  register: Register,
  letters: readonly ReminderLetter[],
): Promise<PdfFile> {
  const { createReminderPdf } = await import('../invoicePdf/reminder.js');
  const name = `reminder${letters.length > 1 ? 's' : ''}-${letters[0]?.date}.pdf`;
  return { name, bytes: await createReminderPdf(letters, findLogo(register)) };
}

/** As with an invoice, the attempt is on disk before its mail leaves. */
async function prepareReminder(
  register: Register,
  reminder: Reminder,
): Promise<Attempt | undefined> {
  const member = findMember(register, reminder.member);
  if (!member?.mail) return undefined;
  const letter = wordReminder(register, reminder, member);
  const pdfs = [await renderLetters(register, [letter])];
  const to = { name: member.name, address: member.mail };
  let id: number | undefined;
  return {
    begin() {
      id = recordReminder(register, reminder, 'uncertain');
      return id === undefined ? undefined : { to, pdfs, ...composeMail(letter) };
    },
    end({ state }) {
      if (state === 'mailed')
        register.run("UPDATE reminders SET delivery = 'mailed' WHERE id = ?", id);
      else if (state !== 'uncertain') withdrawReminder(register, present(id, 'the mail was begun'));
    },
  };
}

/**
 * Prepares queued reminders as the books stand now. One that the books no longer allow is dropped,
 * and is listed again once they do.
 */
export function openReminders(register: Register): PrepareMail {
  return async ({ member, isForced }) => {
    let due: Reminder | undefined;
    try {
      [due] = prepareReminders(register, (one) => one.member === member, isForced === 1);
    } catch (error) {
      if (!(error instanceof ProtocolError) || error.code === 'STORE_WRITE') throw error;
    }
    return due && prepareReminder(register, due);
  };
}

interface ReminderOptions {
  /** Otherwise all members. */
  readonly member?: number | undefined;
  /** As for a bank file. */
  readonly acceptsObstacles?: boolean | undefined;
}

/** To one member, or to all who have a mail address. Throws NOT_FOUND, NOT_READY. */
export async function sendReminders(
  office: Pick<Office, 'register' | 'onProgress'>,
  { member: only, acceptsObstacles }: ReminderOptions = {},
): Promise<SendReport> {
  const { register } = office;
  readMailSettings(register);
  const due = prepareReminders(
    register,
    ({ member, hasMail }) => hasMail && member === (only ?? member),
    acceptsObstacles,
  );
  const isForced = Number(acceptsObstacles === true);
  const mails = due.map(
    ({ member }): NewMail => ({ kind: 'reminder', member, item: '', isForced }),
  );
  return queueAndSend(office, mails, ({ member }) =>
    prepareReminder(register, due.find((one) => one.member === member) as Reminder),
  );
}

/** Records reminders that go by post, and returns their ids. Throws NOT_FOUND, NOT_READY. */
export function recordPrinted(
  register: Register,
  options: ReminderOptions & { readonly isWithoutMail?: boolean | undefined },
): number[] {
  return register.transact(() =>
    prepareReminders(
      register,
      ({ member, hasMail }) =>
        member === (options.member ?? member) && !(hasMail && options.isWithoutMail),
      options.acceptsObstacles,
    ).flatMap((reminder) => recordReminder(register, reminder, 'printed') ?? []),
  );
}

/** There is at least one id. Throws NOT_FOUND. */
export async function printReminders(register: Register, ids: readonly number[]): Promise<PdfFile> {
  const letters = ids.map((id) => {
    const reminder = requireReminder(register, id);
    const member = present(findMember(register, reminder.member), 'erasure deletes reminders');
    return wordReminder(register, reminder, member);
  });
  return renderLetters(register, letters);
}
