// Collects what the PDF of an issued document shows and embeds, in any market.
import { listEnclosed } from '../../../bills/src/document/letter.js';
import type { Enclosure, Printable } from '../../../bills/src/document/model.js';
import { findDocument, type StoredDocument } from '../invoices/documents.js';
import { findLetter } from '../invoices/letterTables.js';
import { type DocumentRun, selectDocumentRun } from '../invoices/runTable.js';
import { chooseKindOfRun } from '../kinds/choose.js';
import type { LoadProof, Reader } from '../kinds/kind.js';
import { findAdoption } from '../invoices/adoptions.js';
import { findLogo, readCommunity } from '../register/community.js';
import type { Register } from '../register/database.js';
import { findCancellation } from '../invoices/cancellations.js';
import { fetchGenesisCopy } from './genesisCopy.js';
import { openSeals } from './sealProofs.js';
import { ExplainedError } from '../../../messages/src/explainedError.js';
import { explain } from '../../../messages/src/explanation.js';

export interface Printer {
  /** `stored` is a document of the printer's run. */
  load(stored: StoredDocument): Promise<Printable>;
}

/** By default the last run. Throws NOT_FOUND, and NOT_READY until it is published and backed up. */
export function selectReleasedRun(register: Register, number?: number): DocumentRun {
  const run = selectDocumentRun(register, number);
  if (run.stage === 'released') return run;
  const reason = run.stage === 'frozen' ? 'errors.billing.runFrozen' : 'errors.billing.runHeld';
  throw new ExplainedError('NOT_READY', explain(reason, { run: run.run }));
}

/** Fetches once what the run's proofs have in common. Throws as `selectReleasedRun`. */
export async function openPrinter(office: Reader, run: number): Promise<Printer> {
  const { register } = office;
  // A free line can be issued before the first run.
  const released = run === 0 ? undefined : selectReleasedRun(register, run);
  const hasProofs = released !== undefined && findAdoption(register, run) === undefined;
  const loadProof =
    hasProofs && (await chooseKindOfRun(register, run).openProofs(office, released));
  const common = { logo: findLogo(register), footer: (released ?? readCommunity(register)).footer };
  const loadOwnProof: LoadProof = async (stored) => {
    const { cancels, source } = stored.document;
    if (!loadProof || source === 'fees') return undefined;
    // A cancellation has the run of its original, and carries that document's proof.
    const original = cancels === undefined ? stored : findDocument(register, cancels.number);
    return original && loadProof(original);
  };
  const loadSeal = openSeals(office, run);
  const genesis = await fetchGenesisCopy(office);
  async function loadSealed(stored: StoredDocument) {
    const [{ document }, proof] = [stored, await loadOwnProof(stored)];
    const hops = (proof?.kind === 'bill' ? proof.bill : proof?.statement)?.proof.hops;
    return { document, proof, hops, ...common, ...(await loadSeal(document, hops)) };
  }
  return {
    async load(stored) {
      const { hops, ...own } = await loadSealed(stored);
      const { document } = stored;
      const letter = findLetter(register, document.number);
      const enclosed: Enclosure[] = [];
      for (const { number } of letter ? listEnclosed(letter, document.number) : []) {
        // Retention may have deleted it, and another run has its proofs under another block.
        const other = findDocument(register, number);
        if (other?.document.run === document.run) enclosed.push(await loadSealed(other));
      }
      const by = findCancellation(register, document.number);
      const cancelling = by === undefined ? undefined : findDocument(register, by)?.document;
      const cancellation = cancelling && {
        document: cancelling,
        letter: findLetter(register, cancelling.number),
        footer: '',
        ...(await loadSeal(cancelling, hops)),
      };
      return { ...own, letter, ...(letter && { enclosed }), days: [], genesis, cancellation };
    },
  };
}
