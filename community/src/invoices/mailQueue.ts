// The mails that wait for the mail server, and the pause that its refusals have caused
// (docs/operators/invoices.md). `mail/queue.ts` sends them.
import { z } from 'zod';
import { defineMeta, type Register } from '../register/database.js';
import type { RegisterExtension } from '../register/extension.js';

/** A mail is composed when it leaves, so the queue names only what it is about. */
export interface NewMail {
  /** `letter`: a member's unsent documents of a run. `document`: one that is sent again. */
  readonly kind: 'letter' | 'document' | 'notice' | 'reminder' | 'consent';
  readonly member: number;
  /** The number of the run, document or metering point; otherwise empty. */
  readonly item: string;
  /** 1 if the operator wants it despite a mail that may have arrived, or the bank's obstacles. */
  readonly isForced: number;
}

export interface QueuedMail extends NewMail {
  readonly id: number;
}

export const MAIL_QUEUE: RegisterExtension = {
  name: 'mailQueue',
  migrations: [
    `CREATE TABLE mail_queue (
      id INTEGER PRIMARY KEY AUTOINCREMENT, kind TEXT NOT NULL,
      member INTEGER NOT NULL REFERENCES members ON DELETE CASCADE, item TEXT NOT NULL,
      isForced INTEGER NOT NULL, UNIQUE (member, kind, item)
    ) STRICT;`,
  ],
};

const pauseSchema = z.object({
  untilMs: z.number(),
  /** The pauses since the server last accepted a mail, this one included. */
  count: z.number(),
  /**
   * `limit`: the provider's. `recipient`: one mailbox. `sender`: the community's address.
   * `refusal`: a permanent one that blames neither address. `server`: any other fault.
   */
  cause: z.enum(['limit', 'recipient', 'sender', 'refusal', 'server']),
  /** The server's words, without mail addresses. */
  reply: z.string(),
});
export type MailPause = Readonly<z.infer<typeof pauseSchema>>;
export const PAUSE_META = defineMeta('mailPause', pauseSchema);
/** The refusal that has last paused the queue. It is kept until the queue is empty. */
export const REFUSAL_META = defineMeta('mailRefusal', z.string());

/** Inside the caller's transaction. A mail that is queued already moves to the end. */
export function queueMail(register: Register, { kind, member, item, isForced }: NewMail): void {
  register.run(
    `INSERT OR REPLACE INTO mail_queue (kind, member, item, isForced)
     SELECT ?, id, ?, ? FROM members WHERE id = ?`,
    ...[kind, item, isForced, member],
  );
}

/** Inside the caller's transaction. False if another sending has taken the mail. */
export function takeMail(register: Register, { kind, member, item }: NewMail): boolean {
  const sql = 'DELETE FROM mail_queue WHERE member = ? AND kind = ? AND item = ?';
  return register.run(sql, member, kind, item).changes > 0;
}

export const listQueued = (register: Register): QueuedMail[] =>
  register.all<QueuedMail>('SELECT * FROM mail_queue ORDER BY id');

/** With `run`, only the letters of that run. */
export function countQueued(register: Register, run?: number): number {
  const sql = `SELECT count(*) AS count FROM mail_queue
    WHERE ?1 IS NULL OR (kind = 'letter' AND item = CAST(?1 AS TEXT))`;
  return register.get<{ count: number }>(sql, run)?.count ?? 0;
}

/** Inside the caller's transaction. The documents stay unsent. */
export function clearQueue(register: Register): void {
  register.run('DELETE FROM mail_queue');
  register.writeMeta(PAUSE_META, null);
  register.writeMeta(REFUSAL_META, null);
}
