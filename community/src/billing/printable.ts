// Collects what the PDF of an issued document shows and embeds, in any market.
import { ProtocolError } from '../../../core/src/errors.js';
import type { Printable } from '../../../bills/src/document/model.js';
import type { StoredDocument } from '../invoices/documents.js';
import { type DocumentRun, selectDocumentRun } from '../invoices/runTable.js';
import { chooseKindOfRun } from '../kinds/choose.js';
import type { Reader } from '../kinds/kind.js';
import { findLogo } from '../register/community.js';
import type { Register } from '../register/database.js';

export interface Printer {
  /** `stored` is a document of the printer's run. */
  load(stored: StoredDocument): Promise<Printable>;
}

/** By default the last run. Throws NOT_FOUND, and NOT_READY until it is published and backed up. */
export function selectReleasedRun(register: Register, number?: number): DocumentRun {
  const run = selectDocumentRun(register, number);
  if (run.stage === 'released') return run;
  const why =
    run.stage === 'frozen'
      ? `the close of run ${run.run} was interrupted: finish it first`
      : `run ${run.run} is closed, but its invoices wait for a backup: make one first`;
  throw new ProtocolError('NOT_READY', why);
}

/** Fetches once what the run's proofs have in common. Throws as `selectReleasedRun`. */
export async function openPrinter(office: Reader, run: number): Promise<Printer> {
  const { register } = office;
  const released = selectReleasedRun(register, run);
  const loadProof = await chooseKindOfRun(register, run).openProofs(office, released);
  const common = { logo: findLogo(register), footer: released.footer };
  return {
    load: async (stored) => ({
      document: stored.document,
      ...common,
      ...(await loadProof(stored)),
    }),
  };
}
