// An invoice, credit note or self-billing note as a PDF (docs/operators/invoices.md).
import { constants, deflateSync } from 'node:zlib';
import type { Printable } from '../../../bills/src/document/model.js';

/** At PDFKit's level of compression, the proof took a third of a PDF's time. */
const deflate = (bytes: Uint8Array): Uint8Array =>
  deflateSync(bytes, { level: constants.Z_BEST_SPEED });

/** The same input gives the same bytes. Throws as `checkLogo` does. */
export async function renderPdf(given: Printable): Promise<Uint8Array> {
  // The libraries and fonts are loaded only by a process that prints.
  const [{ writePdf }, { formatInputs, formatProof }, { prepareLogo }] = await Promise.all([
    import('./newest.js'),
    import('./inputs.js'),
    import('./logo.js'),
  ]);
  const { logo, proof, seal } = given;
  const printable = logo && seal === undefined ? { ...given, logo: prepareLogo(logo) } : given;
  return writePdf(printable, {
    inputs: (proof ?? seal) && formatInputs(printable),
    proof: formatProof(proof),
    deflate,
  });
}
