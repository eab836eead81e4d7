// Verifies a PDF: checks its embedded inputs against the chain's proofs, draws the whole file again
// from them, and compares (docs/households/sharing-bill.md). Commands and browsers both run it.
import { zlibSync } from 'fflate';
import type { BillingDocument } from '../../../bills/src/document/model.js';
import type { CheckedDocument, Trust } from '../../../bills/src/document/verify.js';
import { verifyLetter } from '../../../bills/src/document/verifyLetter.js';
import {
  parseTemplateVersion,
  type TemplateVersion,
} from '../../../bills/src/templates/versions.js';
import { equalBytes } from '../../../core/src/bytes.js';
import { ProtocolError } from '../../../core/src/errors.js';
import { type Explanation, explain } from '../../../messages/src/explanation.js';
import { E_INVOICE_FILE, INPUTS_FILE, PROOF_FILE, TEMPLATE_ENTRY } from './attachments.js';
import { type PdfInputs, readInputs } from './inputs.js';
import { writePdf } from './newest.js';
import { findAttachment, findInformation, type PdfObjects, readObjects } from './objects.js';
import * as v2 from './v2/file.js';
import * as v3 from './v3/write.js';
import * as v4 from './v4/write.js';

/** A PDF of template 1 embeds no inputs. A released writer never changes (CONTRIBUTING.md). */
export const PDF_WRITERS: Readonly<Record<Exclude<TemplateVersion, 1>, typeof writePdf>> = {
  2: v2.writePdf,
  3: v3.writePdf,
  4: v4.writePdf,
  5: writePdf,
};

const NOTHING = new Uint8Array(0);

const isSameFile = (given: PdfObjects, drawn: PdfObjects): boolean =>
  given.frame === drawn.frame &&
  given.objects.length === drawn.objects.length &&
  given.objects.every(({ id, head, stream = NOTHING }, i) => {
    const own = drawn.objects[i];
    return id === own?.id && head === own.head && equalBytes(stream, own.stream ?? NOTHING);
  });

interface Given {
  readonly file: PdfObjects;
  readonly inputs: PdfInputs;
  readonly texts: Pick<v2.Embedded, 'inputs' | 'proof'>;
}

async function compareFile({ file, inputs, texts }: Given, write: typeof writePdf) {
  let drawn: PdfObjects | undefined;
  try {
    const deflate = (bytes: Uint8Array): Uint8Array => zlibSync(bytes, { level: 0 });
    drawn = await readObjects(await write({ ...inputs, days: [] }, { ...texts, deflate }));
  } catch (error) {
    // Libraries refuse impossible data in their own ways, but a missing font is no forgery.
    if (error instanceof ProtocolError || 'syscall' in (error as object)) throw error;
  }
  if (drawn !== undefined && isSameFile(file, drawn)) return [];
  const [given, own] = [file, drawn].map((one) => one && findAttachment(one, E_INVOICE_FILE));
  const isEInvoice = own !== undefined && given !== own;
  return [explain(isEInvoice ? 'errors.verify.otherEInvoice' : 'errors.verify.otherPage')];
}

export interface CheckedPdf extends CheckedDocument {
  readonly document: BillingDocument;
}

/** Why a file cannot be drawn again. `foreign`: it is not as Busbar wrote it, or has no proof. */
export type Undrawable = 'template1' | 'foreign';

export interface OpenedPdf extends Given {
  readonly template: keyof typeof PDF_WRITERS;
}

/** Verifies nothing yet. Throws UNKNOWN_TEMPLATE, FILE_FORMAT and TOO_LARGE. */
export async function openPdf(bytes: Uint8Array): Promise<OpenedPdf | Undrawable> {
  const file = await readObjects(bytes);
  if (file === undefined) return 'foreign';
  const template = parseTemplateVersion(findInformation(file, TEMPLATE_ENTRY));
  const [text, proof] = [findAttachment(file, INPUTS_FILE), findAttachment(file, PROOF_FILE)];
  if (template === 1) return proof !== undefined && text === undefined ? 'template1' : 'foreign';
  if (text === undefined) return 'foreign';
  const inputs = readInputs(text, proof);
  // Template 2 would draw a cancelled invoice with its payment code, and ignore a holder.
  if (template === 2 && (inputs.cancellation ?? inputs.document.community.holder) !== undefined)
    return 'foreign';
  // Both would ignore a letter, and print the document's own amount instead of the plan.
  if (template < 4 && (inputs.letter !== undefined || inputs.enclosed.length > 0)) return 'foreign';
  return { file, template, inputs, texts: { inputs: text, proof } };
}

/** Throws as `verifyDocument` does. */
export async function verifyOpenedPdf(given: OpenedPdf, trust?: Trust): Promise<CheckedPdf> {
  const { inputs, template } = given;
  const checked = verifyLetter(inputs, inputs.enclosed, trust);
  // The chart of a faulty proof could be of any size.
  const page: Explanation[] =
    checked.faults.length > 0 ? [] : await compareFile(given, PDF_WRITERS[template]);
  return { ...checked, faults: [...checked.faults, ...page], document: inputs.document };
}

/** Throws as `openPdf` and `verifyDocument` do. */
export async function verifyPdf(
  bytes: Uint8Array,
  trust?: Trust,
): Promise<CheckedPdf | Undrawable> {
  const opened = await openPdf(bytes);
  return typeof opened === 'string' ? opened : verifyOpenedPdf(opened, trust);
}
