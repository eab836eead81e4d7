// Sends queued mails, and pauses while the mail server defers them. A mail leaves the queue in the
// transaction that records its attempt, so none leaves twice (docs/operators/invoices.md).
import { MINUTE_MS } from '../../../core/src/time.js';
import {
  countQueued,
  listQueued,
  type MailPause,
  type NewMail,
  PAUSE_META,
  queueMail,
  takeMail,
} from '../invoices/mailQueue.js';
import { readCommunity } from '../register/community.js';
import type { Register } from '../register/database.js';
import { readMailSettings } from '../register/mailSettings.js';
import type { Office } from '../register/office.js';
import { type Delivery, type Mail, type Mailer, openMailer } from './smtp.js';

type QueueOffice = Pick<Office, 'register' | 'onProgress'>;

/** It counts mails; a member gets one with all their documents of the run. */
export interface SendReport {
  readonly mailed: number;
  readonly failed: number;
  readonly uncertain: number;
  /** They wait in the queue, and the running console sends them later. */
  readonly left: number;
  /** The server's last complaint; empty if there was none. */
  readonly error: string;
}

export const NOTHING_SENT: SendReport = { mailed: 0, failed: 0, uncertain: 0, left: 0, error: '' };

/** Each method runs inside a transaction. */
export interface Attempt {
  /** Records that the mail may leave. Undefined if it is no longer due. */
  begin(): Mail | undefined;
  /** After a deferral, it must undo `begin`. */
  end(delivery: Delivery): void;
}

/** Does the slow part of one mail, such as its PDFs. Undefined if it is no longer due. */
export type PrepareMail = (mail: NewMail) => Promise<Attempt | undefined>;

/** The first pauses in a row, in minutes. They end soon after an hourly limit does. */
const PAUSE_MINUTES = [1, 5, 15, 15, 15, 15, 30];
const LONGEST_PAUSE_MINUTES = 60;
/** After so many pauses, about two days, a mailbox that still defers its mail has refused it. */
const MAX_PAUSES = 53;
/** So many deferred recipients in a row show that the limit is the provider's. */
const MAX_DEFERRALS = 2;

async function attempt(
  { register, mailer }: { readonly register: Register; readonly mailer: Mailer },
  mail: NewMail,
  prepare: PrepareMail,
): Promise<Delivery | undefined> {
  const prepared = await prepare(mail).catch((error: unknown) => {
    // A mail that cannot be prepared must not stand before the others next time.
    register.transact(() => takeMail(register, mail) && queueMail(register, mail));
    throw error;
  });
  const message = register.transact(() => takeMail(register, mail) && prepared?.begin());
  if (!message) return undefined;
  const sent = await mailer.send(message);
  return register.transact(() => {
    const isGivenUp =
      sent.state === 'deferred' &&
      sent.cause === 'recipient' &&
      (register.readMeta(PAUSE_META)?.count ?? 0) >= MAX_PAUSES;
    const delivery: Delivery = isGivenUp ? { ...sent, state: 'failed' } : sent;
    prepared?.end(delivery);
    if (delivery.state === 'deferred') queueMail(register, mail);
    // The next mailbox gets its own two days, so a provider that blocks all refuses nobody else.
    if (delivery.state === 'mailed' || isGivenUp) register.writeMeta(PAUSE_META, null);
    return delivery;
  });
}

function pauseQueue(register: Register, cause: MailPause['cause'], message: string): void {
  const count = (register.readMeta(PAUSE_META)?.count ?? 0) + 1;
  const untilMs = register.now() + (PAUSE_MINUTES[count - 1] ?? LONGEST_PAUSE_MINUTES) * MINUTE_MS;
  const reply = message.replace(/\S+@\S+/g, '…');
  register.writeMeta(PAUSE_META, { untilMs, count, cause, reply });
}

interface Pass {
  readonly prepare: PrepareMail;
  /** Returns the mails to try. It runs once the server has been reached. */
  listMails(): readonly NewMail[];
  readonly hasTime?: () => boolean;
}

async function sendMails(office: QueueOffice, pass: Pass): Promise<SendReport> {
  const { register, onProgress } = office;
  const mailer = await openMailer(readMailSettings(register), readCommunity(register));
  try {
    const mails = pass.listMails();
    const report = { ...NOTHING_SENT, left: mails.length };
    let [deferrals, stop]: [number, Delivery | undefined] = [0, undefined];
    for (const [done, mail] of mails.entries()) {
      const delivery = await attempt({ register, mailer }, mail, pass.prepare);
      onProgress?.('sending mails', done + 1, mails.length);
      if (delivery?.state !== 'deferred') report.left--;
      if (delivery === undefined) continue;
      if (delivery.state !== 'deferred') report[delivery.state]++;
      report.error = delivery.message || report.error;
      deferrals = delivery.state === 'deferred' ? deferrals + 1 : 0;
      if (delivery.state === 'deferred' || delivery.cause !== 'recipient') stop = delivery;
      if (delivery.cause !== 'recipient' || deferrals >= MAX_DEFERRALS) break;
      if (pass.hasTime?.() === false && deferrals === 0 && done + 1 < mails.length) return report;
    }
    const isLimit = deferrals >= MAX_DEFERRALS && stop?.cause === 'recipient';
    register.transact(() => {
      if (countQueued(register) === 0) register.writeMeta(PAUSE_META, null);
      else if (stop !== undefined)
        pauseQueue(register, isLimit ? 'limit' : stop.cause, stop.message);
    });
    return report;
  } finally {
    mailer.close();
  }
}

/** Tries the mails at once, also during a pause. Throws NOT_READY, and has then queued nothing. */
export async function queueAndSend(
  office: QueueOffice,
  mails: readonly NewMail[],
  prepare: PrepareMail,
): Promise<SendReport> {
  if (mails.length === 0) return NOTHING_SENT;
  const { register } = office;
  const listMails = (): readonly NewMail[] =>
    register.transact(() => {
      for (const mail of mails) queueMail(register, mail);
      return mails;
    });
  return sendMails(office, { prepare, listMails });
}

/** Goes on with the queue for as long as `hasTime` allows. Throws NOT_READY. */
export const resumeQueue = (
  office: QueueOffice,
  pass: Omit<Pass, 'listMails'>,
): Promise<SendReport> =>
  sendMails(office, { ...pass, listMails: () => listQueued(office.register) });
