// Tells members of a payment plan that changed after their last letter (docs/operators/bank.md).
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';
import { listNotices, recordTold } from '../letters/told.js';
import type { Register } from '../register/database.js';
import type { Office } from '../register/office.js';
import { composeNotice } from './letter.js';
import { NOTHING_SENT, type SendReport, sendEach } from './send.js';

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

/** A notice stays listed until the server accepts it: a repeat does no harm. Throws NOT_READY. */
export async function sendNotices(
  office: Pick<Office, 'register' | 'onProgress'>,
): Promise<SendReport> {
  const { register } = office;
  const due = listNotices(register).filter(({ member }) => member.mail !== '');
  if (due.length === 0) return NOTHING_SENT;
  return sendEach(office, due, async (mailer, notice) => {
    const { id, name, mail } = notice.member;
    const text = composeNotice(register, notice);
    const delivery = await mailer.send({ to: { name, address: mail }, pdfs: [], ...text });
    if (delivery.state === 'mailed') register.transact(() => recordTold(register, id, notice.plan));
    return delivery;
  });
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
