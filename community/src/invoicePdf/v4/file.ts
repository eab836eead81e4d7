// The PDF/A-3 file around a letter of template 4: metadata, e-invoice, proof and inputs. It is
// released and never changes.
import PDFDocument from 'pdfkit';
import { listProvedDays } from '../../../../bills/src/document/chart.js';
import { concatBytes, utf8ToBytes } from '../../../../core/src/bytes.js';
import { least } from '../../../../core/src/amount.js';
import { type BillingDocument, computePayableCents } from '../../../../bills/src/document/model.js';
import {
  E_INVOICE_FILE,
  FACTUR_X_XMP,
  INPUTS_FILE,
  PROOF_FILE,
  TEMPLATE_ENTRY,
} from '../attachments.js';
import { cleanXmlText, createEInvoice } from '../v2/eInvoice.js';
import type { Embedded } from '../v2/file.js';
import type { LetterPage } from './account.js';
import { drawLetter, nameTitle } from './letter.js';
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

/** Accounting software must not expect or make a payment that the plan does not have. */
function followPlan({ document, letter, cancellation }: LetterPage): BillingDocument {
  const { payment, dueCents } = document;
  const part = letter.parts.find(({ kind }) => kind === payment.means);
  if (part === undefined || cancellation !== undefined)
    return { ...document, payment: { ...payment, means: 'none' } };
  const ownCents = computePayableCents(document);
  const payableCents = dueCents > 0n ? least(ownCents, part.cents) : ownCents;
  const offsetCents = dueCents - payableCents;
  return { ...document, dueDate: part.date, payment: { ...payment, offsetCents } };
}

function attachFiles({ pdf, words }: Sheet, page: LetterPage, embedded: Attaching): void {
  const { inputs, proof } = embedded;
  const attach = (text: string, about: Attachment): void =>
    attachFile(pdf, text, { ...about, ...embedded });
  attach(createEInvoice(followPlan(page), words), {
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
  given: LetterPage,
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
      Title: `${nameTitle(given, words)} ${number}`,
      Author: cleanXmlText(document.community.name),
      Creator: 'Busbar',
      CreationDate: date,
      [TEMPLATE_ENTRY as string]: String(version),
    },
  });
  const sheet = new Sheet(pdf, words);
  drawLetter(sheet, printable, words);
  attachFiles(sheet, printable, { ...embedded, date });
  const bytes = collectBytes(pdf);
  pdf.end();
  return bytes;
}
