// Goes on with the queued mails of every kind, and says where the queue stands.
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import { countQueued, type NewMail, PAUSE_META } from '../invoices/mailQueue.js';
import type { Register } from '../register/database.js';
import type { Office } from '../register/office.js';
import { openNotices } from './notices.js';
import { type PrepareMail, resumeQueue, type SendReport } from './queue.js';
import { openReminders } from './reminders.js';
import { openLetters } from './send.js';

/** `consent` comes from the conversation with the grid operator. Throws NOT_READY. */
export function sendQueued(
  office: Office,
  hasTime: () => boolean,
  consent: PrepareMail,
): Promise<SendReport> {
  const letters = openLetters(office);
  const kinds: Readonly<Record<NewMail['kind'], PrepareMail>> = {
    letter: letters,
    document: letters,
    notice: openNotices(office.register),
    reminder: openReminders(office.register),
    consent,
  };
  return resumeQueue(office, { prepare: (mail) => kinds[mail.kind](mail), hasTime });
}

export interface QueueStatus {
  readonly waiting: number;
  /** When the next attempt is made, and why not earlier; undefined while mails are leaving. */
  readonly pause: { readonly untilMs: number; readonly why: Explanation } | undefined;
  /** Whether the pause is unlikely to end without the operator. */
  readonly isStalled: boolean;
}

/** So many pauses in a row outlast a daily quota. */
const STALLED_PAUSES = 32;

export function readQueueStatus(register: Register): QueueStatus {
  const waiting = countQueued(register);
  const pause = waiting > 0 ? register.readMeta(PAUSE_META) : undefined;
  if (pause === undefined) return { waiting, pause, isStalled: false };
  const { untilMs, count, cause, reply } = pause;
  return {
    waiting,
    pause: {
      untilMs,
      why: explain('errors.mail.paused', { cause, reply }),
    },
    isStalled: count >= STALLED_PAUSES || ((cause === 'server' || cause === 'sender') && count > 1),
  };
}
