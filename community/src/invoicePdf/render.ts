// An invoice, credit note or self-billing note as a PDF (docs/operators/invoices.md).
import type { Printable } from '../../../bills/src/document/model.js';

/** The same input gives the same bytes. Throws as `checkLogo` does. */
export async function renderPdf(printable: Printable): Promise<Uint8Array> {
  // The libraries and fonts are loaded only by a process that prints.
  const { createPdf } = await import('./file.js');
  return createPdf(printable);
}
