// The issued documents that no member has got yet, of whichever run.
import { IS_NEEDLESS } from '../invoices/cancellations.js';
import { IS_RELEASED } from '../invoices/held.js';
import type { Register } from '../register/database.js';

export interface UnsentDocument {
  readonly number: string;
  readonly run: number;
  /** Of the member. */
  readonly name: string;
}

/** Oldest first. A mail that failed or may have arrived is reported on its own. */
export const listUnsent = (register: Register): UnsentDocument[] =>
  register.all<UnsentDocument>(
    `SELECT documents.number, run, name FROM documents JOIN members ON members.id = member
     WHERE sentMs IS NULL AND ${IS_RELEASED}
       AND documents.number NOT IN (SELECT document FROM document_mails)
       AND NOT ${IS_NEEDLESS}
     ORDER BY documents.id`,
  );
