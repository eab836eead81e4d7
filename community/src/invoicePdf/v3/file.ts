// The PDF/A-3 file around a letter of template 3: metadata, e-invoice, proof and inputs.
// It is released and never changes.
import PDFDocument from 'pdfkit';
import { listProvedDays } from '../../../../bills/src/document/chart.js';
import { concatBytes, utf8ToBytes } from '../../../../core/src/bytes.js';
import type { Printable } from '../../../../bills/src/document/model.js';
import {
  E_INVOICE_FILE,
  FACTUR_X_XMP,
  INPUTS_FILE,
  PROOF_FILE,
  TEMPLATE_ENTRY,
} from '../attachments.js';
import { cleanXmlText, createEInvoice } from '../v2/eInvoice.js';
import type { Embedded } from '../v2/file.js';
import { drawLetter } from './letter.js';
import { findTitle } from '../v2/presentation.js';
import { Sheet } from '../v2/sheet.js';
import type { PdfTemplate } from './words.js';

interface Attachment {
  readonly name: string;
  readonly type: string;
  readonly relationship: string;
  readonly description: string;
}

type Attaching = Embedded & { readonly date: Date };

/** What PDFKit's `file` writes, less the optional checksum, whose MD5 in JavaScript is slow. */
function attachFile(pdf: PDFKit.PDFDocument, text: string, about: Attachment & Attaching) {
  const { name, type, relationship, description, date } = about;
  const bytes = utf8ToBytes(text);
  const content = pdf.ref({
    Type: 'EmbeddedFile',
    Subtype: type.replace('/', '#2F'),
    Filter: 'FlateDecode',
    Params: { CreationDate: date, ModDate: date, Size: bytes.length },
  });
  content.end(about.deflate(bytes));
  // PDFKit writes a primitive string as a name, and a wrapped one as text.
  const [F, Desc] = [Object(name), Object(description)];
  const file = pdf.ref({
    Type: 'Filespec',
    AFRelationship: relationship,
    F,
    UF: F,
    Desc,
    EF: { F: content },
  });
  file.end(undefined);
  pdf.addNamedEmbeddedFile(name, file);
  const catalogue = (pdf as unknown as { _root: { data: { AF?: unknown[] } } })._root.data;
  catalogue.AF = [...(catalogue.AF ?? []), file];
}

function attachFiles({ pdf, words }: Sheet, { document }: Printable, embedded: Attaching): void {
  const { inputs, proof } = embedded;
  const attach = (text: string, about: Attachment): void =>
    attachFile(pdf, text, { ...about, ...embedded });
  attach(createEInvoice(document, words), {
    name: E_INVOICE_FILE,
    type: 'text/xml',
    relationship: 'Alternative',
    description: 'Factur-X invoice',
  });
  pdf.appendXML(FACTUR_X_XMP);
  const type = 'application/json';
  if (proof !== undefined) {
    const description = 'The proof that busbar verify checks';
    attach(proof, { name: PROOF_FILE, type, relationship: 'Supplement', description });
  }
  if (inputs !== undefined) {
    const description = 'The data from which busbar verify draws this document again';
    attach(inputs, { name: INPUTS_FILE, type, relationship: 'Source', description });
  }
}

function collectBytes(pdf: PDFKit.PDFDocument): Promise<Uint8Array> {
  const chunks: Uint8Array[] = [];
  return new Promise((resolve, reject) => {
    pdf.on('data', (chunk: Uint8Array) => chunks.push(chunk));
    pdf.on('end', () => resolve(concatBytes(...chunks)));
    pdf.on('error', reject);
  });
}

/** `given.logo` is a picture from `prepareLogo`. */
export function drawFile(
  given: Printable,
  embedded: Embedded,
  { version, words }: PdfTemplate,
): Promise<Uint8Array> {
  const printable =
    embedded.inputs === undefined ? given : { ...given, days: listProvedDays(given) };
  const { document } = printable;
  const { number, language } = document;
  // PDFKit derives the file's identifier from `info`, so nothing depends on the clock.
  const date = new Date(`${document.date}T12:00:00Z`);
  const pdf = new PDFDocument({
    pdfVersion: '1.7',
    subset: 'PDF/A-3b',
    lang: language,
    displayTitle: true,
    // The default font cannot be embedded.
    font: '',
    autoFirstPage: false,
    bufferPages: true,
    info: {
      Title: `${findTitle(document, words)} ${number || `(${words.preview})`}`,
      Author: cleanXmlText(document.community.name),
      Creator: 'Busbar',
      CreationDate: date,
      [TEMPLATE_ENTRY as string]: String(version),
    },
  });
  const sheet = new Sheet(pdf, words);
  drawLetter(sheet, printable, words);
  // Accounting software must not book a preview.
  if (number !== '') attachFiles(sheet, printable, { ...embedded, date });
  const bytes = collectBytes(pdf);
  pdf.end();
  return bytes;
}
