// The letters that members have not got yet. A member's documents of one run count as one letter.
import { IS_NEEDLESS } from '../invoices/cancellations.js';
import { IS_RELEASED } from '../invoices/held.js';
import type { Register } from '../register/database.js';

export interface UnsentLetter {
  /** Of its first document. */
  readonly number: string;
  readonly run: number;
  /** Of the member. */
  readonly name: string;
}

/** Oldest first. It leaves out mails that are queued, have failed or may have arrived. */
export const listUnsent = (register: Register): UnsentLetter[] =>
  register.all<UnsentLetter>(
    `SELECT documents.number, run, name FROM documents JOIN members ON members.id = member
     WHERE documents.id IN (SELECT min(id) FROM documents WHERE sentMs IS NULL AND ${IS_RELEASED}
       AND documents.number NOT IN (SELECT document FROM document_mails)
       AND NOT EXISTS (SELECT 1 FROM mail_queue AS queued WHERE queued.member = documents.member
         AND kind = 'letter' AND item = CAST(run AS TEXT))
       AND NOT ${IS_NEEDLESS} GROUP BY +run, member)
     ORDER BY documents.id`,
  );
