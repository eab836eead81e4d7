// Copies the fonts and the colour profile of invoice PDFs to where the bundled code reads them.
import { cpSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { ASSET_FOLDER, listAssets, resolvePackageFile } from '../operator/src/invoicePdf/assets.js';

/** Returns the source files, whose licences must be passed on. */
export function copyPdfAssets(out: string): string[] {
  const files = listAssets().map(resolvePackageFile);
  for (const file of files) cpSync(file, join(out, ASSET_FOLDER, basename(file)));
  // PDFKit looks for its sRGB profile beside its own code.
  cpSync(join(dirname(resolvePackageFile('pdfkit')), 'data'), join(out, 'data'), {
    recursive: true,
  });
  return files;
}
