// Sends queued mails, and pauses while the mail server defers them or refuses them all alike. A
// mail leaves the queue in the transaction that records its attempt, so none leaves twice
// (docs/operators/invoices.md).
import { MINUTE_MS } from '../../../core/src/time.js';
import {
  clearQueue,
  countQueued,
  listQueued,
  type NewMail,
  PAUSE_META,
  queueMail,
  REFUSAL_META,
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
/** So many members in a row with an equal refusal end the pass. Two may have wrong addresses. */
const MAX_EQUAL_REFUSALS = 3;

interface Tried {
  readonly mail: NewMail;
  readonly prepared: Attempt;
  readonly delivery: Delivery;
}

const isGivenUp = (register: Register): boolean =>
  (register.readMeta(PAUSE_META)?.count ?? 0) >= MAX_PAUSES;

async function attempt(
  { register, mailer }: { readonly register: Register; readonly mailer: Mailer },
  mail: NewMail,
  prepare: PrepareMail,
): Promise<Tried | undefined> {
  const prepared = await prepare(mail).catch((error: unknown) => {
    // A mail that cannot be prepared must not stand before the others next time.
    register.transact(() => takeMail(register, mail) && queueMail(register, mail));
    throw error;
  });
  const message = register.transact(() => takeMail(register, mail) && prepared?.begin());
  if (!message || !prepared) return undefined;
  const sent = await mailer.send(message);
  return register.transact(() => {
    const isLast = sent.state === 'deferred' && sent.cause === 'recipient' && isGivenUp(register);
    const delivery: Delivery = isLast ? { ...sent, state: 'failed' } : sent;
    prepared.end(delivery);
    if (delivery.state === 'deferred') queueMail(register, mail);
    // The next mailbox gets its own two days, so a provider that blocks all refuses nobody else.
    if (delivery.state === 'mailed' || isLast) register.writeMeta(PAUSE_META, null);
    return { mail, prepared, delivery };
  });
}

/** Records the refusals of queued mails as their own. They wait until then, also over a crash. */
function failMails(register: Register, refused: readonly Tried[]): void {
  register.transact(() => {
    for (const { mail, prepared, delivery } of refused)
      if (takeMail(register, mail) && prepared.begin())
        prepared.end({ ...delivery, state: 'failed' });
  });
}

/** How many members have got the same refusal as `one`. */
function countEqual(refused: readonly Tried[], { delivery }: Tried): number {
  const equal = refused.filter(
    (other) => other.delivery.refusal?.signature === delivery.refusal?.signature,
  );
  return new Set(equal.map(({ mail }) => mail.member)).size;
}

/** A refusal that has paused the queue before stays a quota, even if that lets a mail through. */
const isNew = (register: Register, { delivery }: Tried): boolean =>
  delivery.refusal?.signature !== register.readMeta(REFUSAL_META);

/**
 * No mail has followed the last refusals of a pass. One that a single member has got is theirs if
 * it is new and answered their address, or has lasted two days. Any other may be a quota.
 */
function selectOwnRefusals(register: Register, refused: readonly Tried[]): Tried[] {
  return refused.filter((one) => {
    const isOwn =
      (one.delivery.refusal?.isOfAddress && isNew(register, one)) || isGivenUp(register);
    return isOwn && countEqual(refused, one) === 1;
  });
}

function pauseQueue(register: Register, { cause, message, refusal }: Delivery): void {
  const count = (register.readMeta(PAUSE_META)?.count ?? 0) + 1;
  const untilMs = register.now() + (PAUSE_MINUTES[count - 1] ?? LONGEST_PAUSE_MINUTES) * MINUTE_MS;
  const reply = message.replace(/\S+@\S+/g, '…');
  register.writeMeta(PAUSE_META, { untilMs, count, cause, reply });
  if (refusal) register.writeMeta(REFUSAL_META, refusal.signature);
}

interface Pass {
  readonly prepare: PrepareMail;
  /** Returns the mails to try. It runs once the server has been reached. */
  listMails(): readonly NewMail[];
  readonly hasTime?: () => boolean;
}

/** Returns the delivery that calls for a pause, if there is one. */
async function sendEach(
  { register, onProgress, mailer }: QueueOffice & { readonly mailer: Mailer },
  pass: Pass,
  report: { -readonly [Key in keyof SendReport]: SendReport[Key] },
): Promise<Delivery | undefined> {
  const mails = pass.listMails();
  report.left = mails.length;
  /** The refusals without a clear cause since the server last accepted a mail. */
  const refused: Tried[] = [];
  const fail = (own: readonly Tried[]): void => {
    if (own.length > 0) failMails(register, own);
    report.failed += own.length;
    report.left -= own.length;
  };
  let [deferrals, deferred]: [number, Delivery | undefined] = [0, undefined];
  for (const [done, mail] of mails.entries()) {
    const tried = await attempt({ register, mailer }, mail, pass.prepare);
    onProgress?.('sending mails', done + 1, mails.length);
    if (tried?.delivery.state !== 'deferred') report.left--;
    if (tried === undefined) continue;
    const { delivery } = tried;
    if (delivery.state !== 'deferred') report[delivery.state]++;
    report.error = delivery.message || report.error;
    if (delivery.cause === 'refusal') {
      refused.push(tried);
      if (countEqual(refused, tried) >= MAX_EQUAL_REFUSALS) return delivery;
      continue;
    }
    if (delivery.cause !== 'recipient') return delivery;
    if (delivery.state === 'mailed') fail(refused.splice(0).filter((one) => isNew(register, one)));
    deferrals = delivery.state === 'deferred' ? deferrals + 1 : 0;
    if (deferrals >= MAX_DEFERRALS) return { ...delivery, cause: 'limit' };
    if (deferrals > 0) deferred = delivery;
    const isSettled = deferrals + refused.length === 0;
    if (pass.hasTime?.() === false && isSettled && done + 1 < mails.length) return undefined;
  }
  const own = selectOwnRefusals(register, refused);
  fail(own);
  return refused.findLast((one) => !own.includes(one))?.delivery ?? deferred;
}

async function sendMails(office: QueueOffice, pass: Pass): Promise<SendReport> {
  const { register, onProgress } = office;
  const mailer = await openMailer(readMailSettings(register), readCommunity(register));
  try {
    const report = { ...NOTHING_SENT };
    const stop = await sendEach({ register, onProgress, mailer }, pass, report);
    register.transact(() => {
      if (countQueued(register) === 0) clearQueue(register);
      else if (stop !== undefined) pauseQueue(register, stop);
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
