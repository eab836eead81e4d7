// Tells members of a payment plan that changed after their last letter (docs/operators/bank.md).
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import type { NewMail } from '../invoices/mailQueue.js';
import { listNotices, type Notice, recordTold } from '../letters/told.js';
import type { Register } from '../register/database.js';
import type { Office } from '../register/office.js';
import { composeNotice } from './letter.js';
import { type PrepareMail, queueAndSend, type SendReport } from './queue.js';

export interface NoticeRow {
  /** The member's `id`. */
  readonly member: number;
  readonly name: string;
  readonly hasMail: boolean;
  /** In the member's language. */
  readonly text: string;
}

export const listNoticeRows = (register: Register): NoticeRow[] =>
  listNotices(register).map((notice) => ({
    member: notice.member.id,
    name: notice.member.name,
    hasMail: notice.member.mail !== '',
    text: composeNotice(register, notice).text,
  }));

/** Prepares queued notices. One that may have left stays listed, for the operator to repeat. */
export function openNotices(register: Register): PrepareMail {
  let due: readonly Notice[] | undefined;
  return async (mail) => {
    due ??= listNotices(register);
    const notice = due.find(({ member }) => member.id === mail.member && member.mail !== '');
    if (notice === undefined) return undefined;
    const to = { name: notice.member.name, address: notice.member.mail };
    return {
      begin: () => ({ to, pdfs: [], ...composeNotice(register, notice) }),
      end({ state }) {
        if (state === 'mailed') recordTold(register, mail.member, notice.plan);
      },
    };
  };
}

/** Throws NOT_READY. */
export function sendNotices(office: Pick<Office, 'register' | 'onProgress'>): Promise<SendReport> {
  const { register } = office;
  const mails = listNotices(register).flatMap(({ member: { id, mail } }): NewMail[] =>
    mail === '' ? [] : [{ kind: 'notice', member: id, item: '', isForced: 0 }],
  );
  return queueAndSend(office, mails, openNotices(register));
}

/** For a member who was told by post or by phone. Throws NOT_FOUND. */
export function markTold(register: Register, member: number): void {
  register.transact(() => {
    const notice = listNotices(register).find((one) => one.member.id === member);
    if (notice === undefined)
      throw new ExplainedError('NOT_FOUND', explain('errors.mail.noNotice'));
    recordTold(register, member, notice.plan);
  });
}
