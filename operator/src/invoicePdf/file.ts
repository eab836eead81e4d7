// The PDF/A-3 file around a letter: its metadata, the e-invoice and the proof.
import { buffer } from 'node:stream/consumers';
import PDFDocument from 'pdfkit';
import type { Printable } from '../invoices/model.js';
import { E_INVOICE_FILE, FACTUR_X_XMP, PROOF_FILE } from './attachments.js';
import { cleanXmlText, createEInvoice } from './eInvoice.js';
import { drawLetter } from './letter.js';
import { findTitle } from './presentation.js';
import { Sheet } from './sheet.js';
import { PDF_WORDS } from './words.js';

function attachFiles(pdf: PDFKit.PDFDocument, { document, proof }: Printable, date: Date): void {
  const attach = (text: string, about: Readonly<Record<string, string>>): void => {
    pdf.file(Buffer.from(text), { ...about, creationDate: date, modifiedDate: date });
  };
  attach(createEInvoice(document), {
    ...{ name: E_INVOICE_FILE, type: 'text/xml', relationship: 'Alternative' },
    description: 'Factur-X invoice',
  });
  pdf.appendXML(FACTUR_X_XMP);
  if (proof === undefined) return;
  attach(JSON.stringify(proof.kind === 'bill' ? proof.bill : proof.statement), {
    ...{ name: PROOF_FILE, type: 'application/json', relationship: 'Supplement' },
    description: 'The proof that busbar verify checks',
  });
}

export function createPdf(printable: Printable): Promise<Uint8Array> {
  const { document } = printable;
  const { number, language } = document;
  // PDFKit derives the file's identifier from `info`, so nothing depends on the clock.
  const date = new Date(`${document.date}T12:00:00Z`);
  const pdf = new PDFDocument({
    ...{ pdfVersion: '1.7', subset: 'PDF/A-3b', lang: language, displayTitle: true },
    // The default font cannot be embedded.
    ...{ font: '', autoFirstPage: false, bufferPages: true },
    info: {
      Title: `${findTitle(document)} ${number || `(${PDF_WORDS[language].preview})`}`,
      Author: cleanXmlText(document.community.name),
      ...{ Creator: 'Busbar', CreationDate: date },
    },
  });
  drawLetter(new Sheet(pdf), printable);
  // Accounting software must not book a preview.
  if (number !== '') attachFiles(pdf, printable, date);
  pdf.end();
  return buffer(pdf);
}
