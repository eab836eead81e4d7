// An issued document reaches nobody until a backup holds it, so that no restore loses one that a
// member has (docs/operators/invoices.md).
import type { Register } from '../register/database.js';

/** SQL for a row of `documents`. */
export const IS_RELEASED = 'documents.number NOT IN (SELECT document FROM held_documents)';

/** What waits for a backup. A frozen run waits for the chain first. */
export interface Held {
  readonly documents: readonly string[];
  /** Newly closed runs, and those of the documents: 0 for one from before the first run. */
  readonly runs: readonly number[];
}

export function listHeld(register: Register): Held {
  const rows = register.all<{ run: number; number?: string }>(
    `SELECT run, number FROM held_documents CROSS JOIN documents ON number = document
       LEFT JOIN document_runs USING (run) WHERE stage IS NOT 'frozen'
     UNION ALL SELECT run, NULL FROM document_runs WHERE stage = 'closed' ORDER BY run`,
  );
  const runs = [...new Set(rows.map(({ run }) => run))];
  return { runs, documents: rows.flatMap(({ number }) => number ?? []) };
}

export const isDocumentHeld = (register: Register, number: string): boolean =>
  register.get('SELECT 1 FROM held_documents WHERE document = ?', number) !== undefined;

/** A backup passes what was held before it began. */
export function releaseHeld(register: Register, { runs, documents } = listHeld(register)): void {
  if (runs.length === 0) return;
  register.transact(() => {
    for (const run of runs)
      register.run("UPDATE document_runs SET stage = 'released' WHERE run = ?", run);
    for (const number of documents)
      register.run('DELETE FROM held_documents WHERE document = ?', number);
  });
}
